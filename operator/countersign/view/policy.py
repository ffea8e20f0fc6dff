"""A policy in sentences, with its exact values, for the web UI and the plugin."""

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.duration import format_duration
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy, PolicyRequire
from countersign.policy.match import ActionMatch, NamespaceSelector
from countersign.policy.requirements.break_glass import BreakGlassConditions
from countersign.policy.requirements.checks import MetricCheck
from countersign.policy.requirements.exemptions import AutoApproveConditions
from countersign.policy.requirements.time_windows import TimeWindow, Weekday
from countersign.policy.requirements.url_checks import UrlCheck
from countersign.text.quoting import command_text

_NAME = "kubernetes.io/metadata.name"
_RISKS = {
    Risk.LOW: Phrase("low risk"),
    Risk.MEDIUM: Phrase("medium risk"),
    Risk.HIGH: Phrase("high risk"),
    Risk.CRITICAL: Phrase("critical risk"),
}
_DAYS = {
    Weekday.MONDAY: Phrase("Monday"),
    Weekday.TUESDAY: Phrase("Tuesday"),
    Weekday.WEDNESDAY: Phrase("Wednesday"),
    Weekday.THURSDAY: Phrase("Thursday"),
    Weekday.FRIDAY: Phrase("Friday"),
    Weekday.SATURDAY: Phrase("Saturday"),
    Weekday.SUNDAY: Phrase("Sunday"),
}
_SELECTIONS = {
    "In": Phrase("namespaces whose label {key} is {values}"),
    "NotIn": Phrase("namespaces whose label {key} is not {values}"),
    "Exists": Phrase("namespaces with the label {key}"),
    "DoesNotExist": Phrase("namespaces without the label {key}"),
}
type _Rule = list[Phrase | None]
"""The sentences of one rule. None stands for one that does not apply."""


def scope_of(policy: ParsedPolicy, language: Language = ENGLISH) -> str:
    """Say which requests a policy is for; empty if it is for all."""
    if (match := policy.match) is None:
        return ""
    kinds, names = language.listed(match.target_kinds), language.listed(match.target_names)
    parts = (
        *_namespaces(match.namespace_selector, language),
        *_actions(match, language),
        kinds and Phrase("objects of the kind {names}").of(names=kinds),
        names and Phrase("objects named {names}").of(names=names),
    )
    risks = language.listed(language.word(_RISKS[risk]) for risk in match.risk_levels)
    return " · ".join(filter(None, (*(language.word(part) for part in parts if part), risks)))


def rules_of(policy: ParsedPolicy, language: Language = ENGLISH) -> list[str]:
    """Return a text for each thing that a policy requires or allows, the strictest first."""
    require = policy.require
    groups = (_restrictions, _approvers, _exemptions, _safeguards, _times)
    rules = (*group(require, language) for group in groups)
    return [language.sentences(language.word(own) for own in rule if own) for rule in rules]


def _namespaces(selector: NamespaceSelector | None, language: Language) -> Iterator[Phrase]:
    if selector is None:
        return
    wanted = [(key, "In", value) for key, value in selector.match_labels.items()]
    wanted += ((e.key, e.operator, language.listed(e.values)) for e in selector.match_expressions)
    for key, operator, values in wanted:
        if (key, operator) == (_NAME, "In"):
            yield Phrase("namespace {values}").of(values=values)
        elif (key, operator) == (_NAME, "NotIn"):
            yield Phrase("all namespaces but {values}").of(values=values)
        else:
            yield _SELECTIONS[operator].of(key=key, values=values)


def _actions(match: ActionMatch, language: Language) -> Iterator[Phrase]:
    if match.operations:
        yield Phrase("operation {names}").of(names=language.listed(match.operations))
    if match.requesters is not None:
        yield Phrase("proposed by {names}").of(names=language.listed(match.requesters.users))


def _restrictions(require: PolicyRequire, _: Language) -> Iterator[_Rule]:
    if require.suspend:
        reason = require.suspend_message
        yield [
            Phrase("Execution is suspended."),
            Phrase("Reason: {text}").of(text=reason) if reason else None,
        ]
    if require.deny is not None:
        yield [Phrase("Requests are denied: {text}").of(text=require.deny.message)]
    if require.description:
        yield [Phrase("Requests without a description are denied.")]
    for link in require.links:
        denied = Phrase("Requests without a link named {name} to a page under {url} are denied.")
        yield [denied.of(name=link.name, url=link.url_prefix)]
    if require.max_hold is not None:
        yield [
            _timed(Phrase("Requests with a hold of more than {time} are denied."), require.max_hold)
        ]


def _approvers(require: PolicyRequire, language: Language) -> Iterator[_Rule]:
    if (count := require.signatures) is not None:
        yield [Phrase("Requires {count} approval.", "Requires {count} approvals.").of(count=count)]
    for each in require.thresholds:
        who = language.listed((*each.groups, *each.users))
        needed = Phrase("{name}: requires approval from {count} of {who}.")
        yield [needed.of(name=each.name, count=each.count, who=who)]
    if require.comment:
        yield [Phrase("Approvals require a comment.")]
    if require.digest:
        yield [Phrase("An approval counts only if it names the plan's digest.")]
    elif require.digest is not None:
        yield [Phrase("An approval need not name the plan's digest, even at high risk.")]
    if require.chat_operations:
        allowed = Phrase(
            "These operations can be approved in chat, although they can run code: {names}."
        )
        yield [allowed.of(names=language.listed(require.chat_operations))]
    elif require.chat_operations is not None:
        yield [Phrase("No operation that can run code can be approved in chat.")]
    if (rules := require.break_glass) is not None:
        yield _emergency(rules, language)
        further = Phrase("Own requests can also change these fields of the kind {kind}: {names}.")
        for entry in require.own_fields:
            yield [further.of(kind=entry.kind, names=language.listed(entry.fields))]


def _emergency(rules: BreakGlassConditions, language: Language) -> _Rule:
    alone = Phrase(
        "In an emergency, a member of {groups} with the break-glass role can approve alone."
    )
    own = Phrase("That includes their own requests, up to {risk}.")
    return [
        alone.of(groups=language.listed(rules.groups)),
        own.of(risk=_RISKS[rules.own_requests.risk_at_most]) if rules.own_requests else None,
        _timed(Phrase("Another approver has to review it within {time}."), rules.review_within),
    ]


def _exemptions(require: PolicyRequire, language: Language) -> Iterator[_Rule]:
    if require.auto_approve is not None:
        yield _automatic(require.auto_approve, language)
    for words in require.approved_commands:
        yield [Phrase("This command needs no approver: {text}").of(text=command_text(words))]
    if require.undo_alone is not None:
        undo = Phrase("The sole approver of a request can undo it alone within {time}.")
        yield [_timed(undo, require.undo_alone.within)]


def _automatic(rules: AutoApproveConditions, language: Language) -> _Rule:
    only = " · ".join(map(language.word, _actions(rules, language)))
    windows = "; ".join(_window(window, language) for window in rules.during)
    return [
        Phrase("Requests up to {risk} are approved automatically.").of(
            risk=_RISKS[rules.risk_at_most]
        ),
        _valued(Phrase("That is only for: {value}."), only or None),
        _valued(Phrase("The confidence must be at least {value}."), rules.confidence_at_least),
        _valued(Phrase("The trust must be at least {value}."), rules.trust_at_least),
        _timed(Phrase("A hold can last up to {time}."), rules.hold_at_most),
        _valued(Phrase("The limit is {value} changed objects per hour."), rules.limit_per_hour),
        _valued(Phrase("That is only during: {value}."), windows or None),
    ]


def _safeguards(require: PolicyRequire, language: Language) -> Iterator[_Rule]:
    observed = _timed(Phrase("A change is observed for at least {time}."), require.observe_for)
    if require.rollback_on_failure or observed:
        rollback = Phrase("A change that fails is rolled back.")
        yield [rollback if require.rollback_on_failure else None, observed]
    yield from (_url_check(check, language) for check in require.url_checks)
    yield from map(_metric_check, require.checks)


def _url_check(check: UrlCheck, language: Language) -> _Rule:
    headers = language.listed(f"{own.name}: {own.value}" for own in check.http_headers or ())
    return [
        Phrase("Checks the URL {name} after a change ({url}).").of(name=check.name, url=check.url),
        _valued(Phrase("It sends {value}."), headers or None),
        _valued(Phrase("It expects the status {value}."), check.expect_status),
        _timed(Phrase("The answer can take {time}."), check.timeout),
        _timed(Phrase("It begins after {time}."), check.initial_delay),
    ]


def _metric_check(check: MetricCheck) -> _Rule:
    return [
        Phrase("Checks the metric {name} after a change.").of(name=check.name),
        _valued(Phrase("It must be at least {value}."), check.at_least),
        _valued(Phrase("It must be at most {value}."), check.at_most),
        _timed(Phrase("It begins after {time}."), check.initial_delay),
        _timed(Phrase("It lasts {time}."), check.duration),
        _timed(Phrase("It measures every {time}."), check.interval),
        Phrase("Query: {text}").of(text=check.query),
    ]


def _times(require: PolicyRequire, language: Language) -> Iterator[_Rule]:
    for window in require.freeze_windows:
        groups = language.listed(window.override_groups)
        yield [
            Phrase("No request starts during {window}.").of(window=_window(window, language)),
            _valued(Phrase("An approval from {value} overrides that."), groups or None),
        ]
    if require.expires_after is not None:
        yield [_timed(Phrase("Expires after {time}."), require.expires_after)]
    if require.cooldown is not None:
        yield [_timed(Phrase("Cooldown for the same object: {time}."), require.cooldown)]
    if (rate := require.rate_limit) is not None:
        limit = Phrase("At most {count} objects are changed in {time}.").of(count=rate.count)
        yield [_timed(limit, rate.per)]


def _window(window: TimeWindow, language: Language) -> str:
    if (weekly := window.weekly) is not None:
        days = language.listed(language.word(_DAYS[day]) for day in weekly.days)
        phrase = Phrase("{name} ({days}, from {begins} to {ends} in {zone})")
        phrase = phrase.of(days=days, begins=weekly.begins, ends=weekly.ends, zone=window.time_zone)
    elif (once := window.absolute) is not None:
        phrase = Phrase("{name} (from {begins} to {ends})")
        phrase = phrase.of(begins=language.time(once.begins), ends=language.time(once.ends))
    else:
        return window.name
    return language.word(phrase.of(name=window.name))


def _timed(phrase: Phrase, time: timedelta | None) -> Phrase | None:
    """Write a duration as policies do, so that nothing is rounded."""
    return None if time is None else phrase.of(time=format_duration(time))


def _valued(phrase: Phrase, value: object) -> Phrase | None:
    return None if value is None else phrase.of(value=value)
