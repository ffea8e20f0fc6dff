"""Which checks on metrics a policy adds to a plan, and which it rejects."""

from dataclasses import replace
from functools import reduce
from itertools import permutations
from typing import Any

import pytest
import yaml

from countersign.client.errors import ClientError
from countersign.client.policy_test.policy_files import policies_of
from countersign.errors import RejectedError
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.model.safeguards import NO_SAFEGUARDS, Safeguards, rollback_after
from countersign.policy.assessment import assess
from countersign.policy.explain import explain
from countersign.policy.facts import TargetRef, facts_of
from countersign.policy.match import NamespaceLabels
from countersign.policy.requirements.checks import filled
from countersign.policy.summary import added_safeguards
from tests.support.cluster.policies import policy_object
from tests.support.for_each import for_each
from tests.support.objects.builders import after, plan, planned, policy, request, under

ERRORS = {"name": "errors", "query": 'e{ns="$(namespace)", app="$(name)"}', "atMost": 0.01}
WEB, DB = (TargetRef("Deployment", "shop", each) for each in ("web", "db"))
SETTINGS = TargetRef("ConfigMap", "shop", "settings")


def required(*targets: TargetRef, match: Any = None, **check: Any) -> Safeguards:
    facts = replace(facts_of(request(), plan()), targets=targets)
    return policy(match=match, checks=[ERRORS | check]).safeguards(facts, NamespaceLabels())


def test_there_is_one_check_for_each_matching_target_and_different_query() -> None:
    found = required(WEB, SETTINGS, DB, WEB, match={"targetKinds": ["Deployment"]}).checks
    assert [(each.target, each.query) for each in found] == [
        ("Deployment shop/db", 'e{ns="shop", app="db"}'),
        ("Deployment shop/web", 'e{ns="shop", app="web"}'),
    ]
    [shared] = required(WEB, DB, query='e{ns="$(namespace)"}').checks
    assert shared.label == "errors (Namespace shop)"
    assert (shared.time_of(0, after(0)), shared.end(after(0))) == (after(60), after(360))
    assert shared.measurements == 21


def test_combining_is_idempotent_and_independent_of_order() -> None:
    parts = (required(WEB), required(DB, WEB), required(WEB, atMost=1), rollback_after(None))
    [whole] = {reduce(Safeguards.combined, each) for each in permutations(parts)}
    assert len(whole.checks) == 3
    stored = Safeguards.model_validate(whole.to_json())
    assert all(stored.combined(each) == whole for each in (*parts, whole, NO_SAFEGUARDS))


def test_the_digest_covers_everything_about_a_check() -> None:
    changes: list[dict[str, Any]] = [{}, {"name": "x"}, {"query": "x"}, {"atMost": 1}]
    changes += [{"atLeast": 0}, {"duration": "1m"}, {"interval": "1m"}, {"initialDelay": "0s"}]
    digests = {plan_digest(plan().steps, 1, required(WEB, **each)) for each in changes}
    assert len(digests) == len(changes)


@for_each(
    ("query", "name", "expected"),
    [
        ('e{a="$(name)"}', "a.b", 'e{a="a.b"}'),
        ('e{a=~"$(name)-.*"}', "a.b|c", r'e{a=~"a\\.b\\|c-.*"}'),
        ('e{a="$(name)"}', '"}\\', r'e{a="\U00000022}\\"}'),
        ("e{a!='$(name)'}", "'\n", r"e{a!='\U00000027\U0000000a'}"),
        ('e{a="$(name)"}', "$(namespace)", 'e{a="$(namespace)"}'),
        ('e{a !~ # it\'s $(x)\r\n "#  $(name)"}\r\n', "*", r'e{a !~ "#  \\*"}'),
    ],
)
def test_a_name_stays_text(query: str, name: str, expected: str) -> None:
    assert policy(checks=[ERRORS | {"query": query}]).problem is None
    assert filled(query, {"namespace": "shop", "name": name}) == expected


@for_each(
    ("check", "problem"),
    [
        ({"query": "$(name)_total"}, "quoted value"),
        ({"query": "e{a=$(name)}"}, "quoted value"),
        ({"query": "e{a=`$(name)`}"}, "quoted value"),
        ({"query": 'label_replace(e, "a", "b", "c", "$(name)")'}, "quoted value"),
        ({"query": r'e{a="\$(name)"}'}, "backslash"),
        ({"query": 'e{a="$(name)}'}, "no closing"),
        ({"query": 'e{a="$(pod)"}'}, "is unknown"),
        ({"query": "# nothing"}, "is empty"),
        ({"atMost": None}, "atMost or both"),
        ({"atLeast": 1}, "must not be greater"),
        ({"duration": "0s"}, "from 1s to 1h"),
        ({"initialDelay": "61m"}, "from 0s to 1h"),
    ],
)
def test_an_invalid_check_makes_the_policy_invalid(check: dict[str, Any], problem: str) -> None:
    assert problem in (policy(checks=[ERRORS | check]).problem or "")
    with pytest.raises(ClientError, match=problem):
        policies_of(yaml.safe_dump(policy_object("p", "shop", checks=[ERRORS | check])))


def test_a_plan_holds_a_limited_number_of_checks() -> None:
    targets = [replace(WEB, name=f"web-{each}") for each in range(65)]
    required(*targets[:64]).ensure_fits()
    with pytest.raises(RejectedError, match="65 metric checks"):
        required(*targets).ensure_fits()
    with pytest.raises(RejectedError, match="too long"):
        required(replace(WEB, name="x" * 253), query=f'e{{a="{"$(name)" * 40}"}}').ensure_fits()


def test_the_status_of_the_policy_and_the_explanation_name_the_checks() -> None:
    body = policy_object("p", "shop", checks=[ERRORS], rollbackOnFailure=True)
    del body["spec"]["match"]
    [strict] = policies_of(yaml.safe_dump(body))
    assert added_safeguards(strict) == "rollback; checks errors"
    assert added_safeguards(policy(signatures=1)) is None
    assert explain(planned(), under(strict), after(1)).safeguards == (
        "a rollback on failure, with an observation period of 2m",
        "check errors (Deployment shop/web): at most 0.01 for 5m",
    )


def test_the_explanation_promises_no_rollback_that_the_plan_lacks() -> None:
    request, required = planned(), under(policy(rollbackOnFailure=True))
    safeguards = assess(request, request.status.plan, required, after(1)).safeguards
    plan = request.status.plan.model_copy(update={"safeguards": safeguards})
    request = request.with_status(request.status.model_copy(update={"plan": plan}))
    assert explain(request, required, after(1)).safeguards == ("an observation period of 2m",)
