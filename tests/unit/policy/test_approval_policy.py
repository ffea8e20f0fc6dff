"""Parsing of policies. Nothing is approved under one that is not valid."""

from datetime import time, timedelta
from typing import Any

import pytest
from pydantic import ValidationError

from countersign.policy.approval_policy import (
    ApprovalPolicySpec,
    PolicyRequire,
    parse_policies,
    parse_policy,
)
from countersign.policy.facts import RequestFacts
from countersign.policy.match import NamespaceLabels
from countersign.policy.requirements.time_windows import WeeklyWindow
from tests.support.for_each import for_each
from tests.support.objects.builders import FACTS, absolute, policy, policy_body

DB_ONLY = {"targetNames": ["only-db"]}
WEEKLY = {"days": ["Friday"], "from": "18:00", "to": "24:00"}


def of_zone(zone: str) -> dict[str, Any]:
    return policy_body(freezeWindows=[{"name": "w", "timeZone": zone, "weekly": WEEKLY}])


@for_each("zone", ["Europe/Berlin", "UTC", "Asia/Kolkata", "America/New_York"])
def test_existing_time_zones_are_valid(zone: str) -> None:
    assert parse_policy(of_zone(zone)).problem is None


@for_each("zone", ["Europe/Atlantis", "Europe", "../../etc/passwd", "/etc/passwd", "x"])
def test_unknown_time_zones_are_a_problem(zone: str) -> None:
    problem = parse_policy(of_zone(zone)).problem
    assert problem is not None
    assert "freezeWindows" in problem or "freeze window w" in problem


def test_a_freeze_window_without_times_is_a_problem() -> None:
    problem = parse_policy(policy_body(freezeWindows=[{"name": "w"}])).problem
    assert problem is not None
    assert "exactly one" in problem


@for_each(
    "body",
    [
        policy_body(newSafeguard=True),
        policy_body(match={"newSelector": ["a"]}),
        policy_body(freezeWindows=[{"name": "w", "weekly": WEEKLY, "newException": True}]),
    ],
)
def test_a_field_of_a_newer_release_is_a_problem(body: dict[str, Any]) -> None:
    assert ".new" in (parse_policy(body).problem or "")


def test_an_invalid_requirement_blocks_only_what_the_policy_matches() -> None:
    read = parse_policy(policy_body(match=DB_ONLY, signatures="many"))
    assert read.problem is not None
    assert "spec.require.signatures" in read.problem
    assert not read.matches(FACTS, NamespaceLabels())


@for_each(
    "spec",
    [
        {"match": {"operations": ["Explode"]}, "require": {"signatures": 1}},
        {"match": [], "require": {}, "x": 1},
    ],
)
def test_an_invalid_match_matches_everything(spec: dict[str, Any]) -> None:
    read = parse_policy({"metadata": {"name": "p"}, "spec": {"match": {"operations": 1}, **spec}})
    if read.match is None:
        assert read.problem is not None
    assert read.matches(FACTS, NamespaceLabels())


@for_each("body", [{}, {"metadata": None}, {"spec": "x"}, {"spec": {"require": 3}}])
def test_an_object_that_is_not_a_policy_matches_everything(body: dict[str, Any]) -> None:
    read = parse_policy(body)
    assert read.problem is not None
    assert read.matches(RequestFacts("u", "shop", "r", "", FACTS.risk, (), ()), NamespaceLabels())


def test_the_digest_covers_only_the_spec() -> None:
    one, same = policy_body("one", signatures=2), policy_body("two", signatures=2)
    same["status"] = {"conditions": []}
    assert parse_policy(one).digest == parse_policy(same).digest
    assert parse_policy(one).digest != parse_policy(policy_body("one", signatures=3)).digest


def test_policies_are_sorted_by_name() -> None:
    bodies = [policy_body("b", signatures=1), policy_body("a", signatures=1)]
    assert [each.name for each in parse_policies(bodies)] == ["a", "b"]


LOOKS_BACK = {
    "a cooldown": ({"cooldown": "3h"}, 3),
    "a rate": ({"rateLimit": {"count": 1, "per": "2h"}}, 2),
    "both": ({"cooldown": "3h", "rateLimit": {"count": 1, "per": "4h"}}, 4),
    "automatic approval, for a request of two hours": ({"autoApprove": {"riskAtMost": "low"}}, 2),
    "a window": ({"freezeWindows": [absolute(0, 1)]}, 0),
}


@for_each("what", LOOKS_BACK)
def test_the_longest_limit_decides_how_much_history_is_needed(what: str) -> None:
    require, hours = LOOKS_BACK[what]
    assert policy(**require).require.history(timedelta(hours=2)) == timedelta(hours=hours)


# --- Policies as users write them -----------------------------------------------------------------


def test_a_spec_is_unchanged_after_parsing_and_writing() -> None:
    spec = {
        "match": {"namespaceSelector": {"matchLabels": {"tier": "prod"}}, "operations": ["Scale"]},
        "require": {
            "from": [{"name": "SRE", "groups": ["sre"]}],
            "cooldown": "10m",
            "freezeWindows": [
                {"name": "w", "weekly": {"days": ["Friday"], "from": "18:00", "to": "24:00"}}
            ],
            "autoApprove": {"riskAtMost": "low"},
        },
    }
    assert ApprovalPolicySpec.model_validate(spec).to_json() == spec


def test_requirements_are_unset_by_default() -> None:
    require = PolicyRequire()
    assert {name for name in type(require).model_fields if getattr(require, name)} == set()


def test_durations_have_the_format_of_go() -> None:
    require = PolicyRequire.model_validate({"rateLimit": {"count": 2, "per": "1h30m"}})
    assert require.rate_limit is not None
    assert require.rate_limit.per == timedelta(minutes=90)


@for_each(
    ("begins", "ends", "past_midnight", "last"),
    [
        ("18:00", "20:00", False, time(20)),
        ("22:00", "06:00", True, time(6)),
        ("18:00", "24:00", True, time(0)),
        ("00:00", "24:00", True, time(0)),
    ],
)
def test_a_window_that_ends_before_it_begins_ends_the_next_day(
    begins: str, ends: str, past_midnight: bool, last: time
) -> None:
    window = WeeklyWindow.model_validate({"days": ["Monday"], "from": begins, "to": ends})
    assert window.past_midnight == past_midnight
    assert window.clock == (time.fromisoformat(begins), last)


@for_each(
    "require",
    [
        {"signatures": 0},
        {"autoApprove": {"riskAtMost": "critical"}},
        {"autoApprove": {"riskAtMost": "low", "confidenceAtLeast": float("nan")}},
        {"cooldown": "soon"},
        {"freezeWindows": [{"name": "w", "weekly": {"days": ["Caturday"]}}]},
    ],
)
def test_invalid_values_are_rejected(require: dict[str, object]) -> None:
    with pytest.raises(ValidationError):
        PolicyRequire.model_validate(require)
