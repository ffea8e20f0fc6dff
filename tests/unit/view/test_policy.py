"""Each field of a policy shows in its description, with its exact value."""

from dataclasses import replace
from typing import TypeAliasType, get_args

import pytest
from pydantic import BaseModel

from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.policy.approval_policy import ParsedPolicy, PolicyRequire
from countersign.policy.match import PolicyMatch
from countersign.view.policy import rules_of, scope_of

WEEKLY = {"days": ["Friday"], "from": "18:00", "to": "23:00"}
ONCE = {"from": "2027-01-01T00:00:00Z", "to": "2027-01-02T00:00:00Z"}
WINDOWS = [
    {"name": "evening", "timeZone": "Asia/Taipei", "weekly": WEEKLY},
    {"name": "holiday", "absolute": ONCE},
]
ACTIONS = {"operations": ["Scale"], "requesters": {"users": ["bot-*"]}}
SELECTOR = {
    "matchLabels": {"team": "shop"},
    "matchExpressions": [{"key": "tier", "operator": "In", "values": ["prod"]}],
}
MATCH = ACTIONS | {"namespaceSelector": SELECTOR, "riskLevels": ["low"]}
MATCH |= {"targetKinds": ["Deployment"], "targetNames": ["pay-*"]}
URL = {"name": "cart", "url": "http://web/cart", "expectStatus": 302, "timeout": "3s"}
URL |= {"initialDelay": "7s", "httpHeaders": [{"name": "Host", "value": "shop.example.com"}]}
METRIC = {"name": "errors", "query": "up", "atLeast": 0.0, "atMost": 0.5}
METRIC |= {"initialDelay": "9s", "duration": "61s", "interval": "11s"}
AUTOMATIC = ACTIONS | {"riskAtMost": "low", "confidenceAtLeast": 0.8, "trustAtLeast": 0.7}
AUTOMATIC |= {"holdAtMost": "20m", "limitPerHour": 3, "during": WINDOWS}
REQUIRE = {
    "signatures": 3,
    "thresholds": [{"name": "SRE", "count": 2, "users": ["dana"], "groups": ["sre"]}],
    "comment": True,
    "digest": True,
    "description": True,
    "links": [{"name": "ticket", "urlPrefix": "https://tickets.example.com/"}],
    "expiresAfter": "90m",
    "freezeWindows": [window | {"overrideGroups": ["leads"]} for window in WINDOWS],
    "cooldown": "100s",
    "rateLimit": {"count": 5, "per": "36h"},
    "rollbackOnFailure": True,
    "observeFor": "150s",
    "checks": [METRIC],
    "urlChecks": [URL],
    "maxHold": "4h",
    "autoApprove": AUTOMATIC,
    "approvedCommands": [["df", "-h"]],
    "undoAlone": {"within": "45m"},
    "deny": {"message": "Use Git."},
    "suspend": True,
    "suspendMessage": "Incident 7.",
    "breakGlass": {
        "groups": ["oncall"],
        "ownRequests": {"riskAtMost": "low", "also": [{"kind": "Ingress", "fields": ["spec.a"]}]},
        "reviewWithin": "36h",
    },
    "chatOperations": ["SetImage"],
}


def fields(annotation, path=()):
    """Yield the path of each field that has no fields of its own."""
    if isinstance(annotation, TypeAliasType):
        annotation = annotation.__value__
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        for name, field in annotation.model_fields.items():
            yield from list(fields(field.annotation, (*path, name))) or [(*path, name)]
    for argument in get_args(annotation):
        yield from fields(argument, path)


def whole():
    match, require = PolicyMatch.model_validate(MATCH), PolicyRequire.model_validate(REQUIRE)
    return ParsedPolicy("all", "", match, require)


def with_another(value, path):
    """Return a copy in which one field has another value, wherever it is set."""
    if not path:
        return value and other_than(value) if not isinstance(value, float) else value + 1
    if isinstance(value, tuple):
        return tuple(with_another(each, path) for each in value)
    if value is None:
        return None
    return value.model_copy(update={path[0]: with_another(getattr(value, path[0]), path[1:])})


def other_than(value):
    if isinstance(value, bool | tuple | dict):
        return type(value)()
    if isinstance(value, str):
        return {"low": "high", "In": "NotIn"}.get(value, f"{value}0")
    return value.replace(year=2030) if hasattr(value, "year") else value * 2


def described(policy, language=ENGLISH):
    return "\n".join((scope_of(policy, language), *rules_of(policy, language)))


PATHS = [("match", *p) for p in fields(PolicyMatch)] + [
    ("require", *p) for p in fields(PolicyRequire)
]


@pytest.mark.parametrize("path", PATHS, ids=".".join)
def test_each_field_has_a_sentence(path):
    policy, (part, *rest) = whole(), path
    changed = replace(policy, **{part: with_another(getattr(policy, part), tuple(rest))})
    assert described(changed) != described(policy)


@pytest.mark.parametrize("locale", Locale)
def test_durations_are_exact(locale):
    text = described(whole(), Language(locale))
    assert all(value in text for value in ("1h30m", "1m40s", "36h", "2m30s"))
