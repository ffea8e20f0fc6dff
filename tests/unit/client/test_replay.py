"""What policies would have changed for past requests, based on their stored data."""

import random
from datetime import datetime, timedelta
from typing import Any

import pytest

from countersign.client.api import Client
from countersign.client.policy_test.replay import replay
from countersign.client.policy_test.report import ReplayReport
from countersign.errors import ApiError
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.facts import PastApproval
from countersign.policy.replay import ApprovalIndex
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    NOW,
    item,
    plan_step,
    policy,
    policy_body,
    scaled_back,
    signed_by,
)
from tests.support.virtual_time import FakeClock

JsonObject = dict[str, Any]
FORBIDDEN = ApiError("forbidden", code=403, reason="Forbidden")
DAY = 24 * 60
AUTOMATIC = {"riskAtMost": "medium"}
SRE = [{"name": "SRE", "groups": ["sre"]}]


def ago(minutes: float) -> str:
    return (NOW - timedelta(minutes=minutes)).isoformat()


def past(
    name: str = "r",
    *,
    minutes: float = DAY,
    took: float = 10,
    phase: str = "Succeeded",
    signers: tuple[str, ...] = ("alice",),
    target: str = "",
    **status: Any,
) -> JsonObject:
    """A request that was planned so many minutes ago and decided ``took`` minutes later.

    Alice is an SRE. Without signers it was approved automatically.
    """
    groups = {"alice": ["sre"]}
    entries = [signed_by(each, groups=groups.get(each, [])) for each in signers]
    made = item(name=name, phase=phase, spec={"signatures": entries}, metadata={"uid": name})
    made["metadata"]["creationTimestamp"] = ago(minutes)
    made["status"]["plan"] |= {"plannedAt": ago(minutes), "steps": [plan_step(target or name)]}
    decided = ago(minutes - took)
    ended = {"type": "Finished", "status": "True", "reason": phase, "lastTransitionTime": decided}
    made["status"]["conditions"] = [ended]
    if phase in ("Succeeded", "Failed"):
        mode = "Signatures" if signers else "Automatic"
        made["status"] |= {"approvedAt": decided, "approval": {"mode": mode}}
    made["status"] |= status
    return made


def listed(*items: JsonObject) -> JsonObject:
    return {"items": list(items)}


async def replayed(
    *requests: JsonObject,
    present: tuple[JsonObject, ...] = (),
    labels: dict[str, str] | None = None,
    days: float = 90,
    match: JsonObject | None = None,
    **require: Any,
) -> ReplayReport:
    """What one policy would have changed, in a cluster with one namespace."""
    shop = {"metadata": {"name": "shop", "labels": labels or {}}}
    server = Server({"metadata": {}}, listed(*present), listed(shop), listed(*requests))
    client = Client(server, "shop", clock=FakeClock(NOW))  # type: ignore[arg-type]
    return await replay(client, [policy("p", match, **require)], timedelta(days=days))


def names(found: tuple[Any, ...]) -> list[str]:
    return [each.request.removeprefix("shop/") for each in found]


# --- The three questions --------------------------------------------------------------------------


async def test_replay_lists_requests_that_would_have_been_approved_automatically() -> None:
    found = await replayed(
        past("signed"),
        past("denied", phase="Denied", signers=()),
        past("expired", phase="Expired", signers=()),
        past("automatic", signers=(), took=0),
        past("high", riskLevel="high", signers=("alice", "bob")),
        autoApprove=AUTOMATIC,
    )
    assert sorted(names(found.without_people)) == ["denied", "expired", "signed"]
    assert found.more_signatures == found.stopped == ()


async def test_replay_lists_requests_that_would_have_needed_more_approvals() -> None:
    found = await replayed(
        past("by-sre"), past("by-bob", signers=("bob",)), past("automatic", signers=()), from_=SRE
    )
    assert sorted(names(found.more_signatures)) == ["automatic", "by-bob"]
    assert {each.missing[0].groups for each in found.more_signatures} == {("sre",)}
    assert found.without_people == found.stopped == ()


def in_steps(name: str, **safeguards: Any) -> JsonObject:
    """A past request that has scaled db and then, at a low risk, web."""
    made = past(name)
    steps = [
        plan_step("db") | {"format": 3, "risk": "medium"},
        plan_step("web", undo=scaled_back()) | {"format": 3, "risk": "low"},
    ]
    made["status"]["plan"] |= {"steps": steps, "safeguards": safeguards}
    return made


async def test_replay_lists_plans_that_would_have_had_a_rollback() -> None:
    having = in_steps("had", rollback=True, observeSeconds=120)
    found = await replayed(past("one"), in_steps("two"), having, rollbackOnFailure=True)
    assert sorted(names(found.more_safeguards)) == ["one", "two"]
    assert [each.irreversible_steps for each in found.more_safeguards] == [1, 1]
    longer = await replayed(having, rollbackOnFailure=True, observeFor="5m")
    assert longer.more_safeguards[0].safeguards == Safeguards(rollback=True, observe_seconds=300)


async def test_replay_lists_the_requests_that_an_entry_for_own_requests_would_have_covered():
    def changing(name, field):
        made = past(name)
        step = plan_step(name, undo=scaled_back(name)) | {"dangers": [], "reachesNode": False}
        step["changes"] = [{"field": field, "before": "1", "after": "2"}]
        made["status"]["plan"]["steps"] = [step]
        return made

    requests = changing("named", "spec.minReadySeconds"), changing("other", "spec.paused")
    for fields, expected in ((["spec.minReadySeconds"], ["named"]), (["spec.a"], [])):
        own = {"riskAtMost": "high", "also": [{"kind": "Deployment", "fields": fields}]}
        rules = {"groups": ["on-call"], "ownRequests": own, "reviewWithin": "72h"}
        found = await replayed(*requests, rollbackOnFailure=True, breakGlass=rules)
        assert names(found.own_requests) == expected


async def test_replay_lists_plans_that_would_have_had_a_check_of_matching_targets() -> None:
    check = {"name": "errors", "query": 'e{app="$(name)"}', "atMost": 0}
    found = await replayed(in_steps("r"), match={"targetNames": ["web"]}, checks=[check])
    [one] = found.more_safeguards
    assert [each.query for each in one.safeguards.checks] == ['e{app="web"}']


async def test_one_matching_step_adds_requirements_but_no_automatic_approval() -> None:
    web = {"targetNames": ["web"]}
    strict = await replayed(in_steps("r"), match=web, signatures=2)
    assert names(strict.more_signatures) == ["r"]
    lax = await replayed(in_steps("r"), past("web", minutes=60), match=web, autoApprove=AUTOMATIC)
    assert names(lax.without_people) == ["web"]


def unapproved(
    name: str, phase: str = "Denied", *, signed: float | None = 2, role: str = "signer"
) -> JsonObject:
    """Alice approved it after ``signed`` minutes. After ten, an approver or a policy ended it."""
    made = past(name, phase=phase, signers=("alice",) if signed else ())
    event = {"status": "success", "title": "x", "actor": "x"}
    events = [("sign", "signer", signed)] if signed else []
    made["status"]["timeline"] = [
        {**event, "type": type_, "actorRole": by, "time": ago(DAY - minutes)}
        for type_, by, minutes in (*events, ("decide", role, 10))
    ]
    planned = {"type": "Planned", "status": "True", "reason": "x", "lastTransitionTime": ago(DAY)}
    made["status"]["conditions"].append(planned)
    if (phase, role) == ("Denied", "signer"):
        made["spec"]["signatures"].append(signed_by("bob", decision="Deny"))
    return made


async def test_replay_lists_requests_that_would_have_run_with_their_existing_approvals() -> None:
    ended = [unapproved(phase.lower(), phase) for phase in ("Denied", "Expired", "Cancelled")]
    found = await replayed(*ended, unapproved("unsigned", signed=None), signatures=1)
    assert sorted(names(found.enough_signatures)) == ["cancelled", "denied", "expired"]


@for_each(
    "require",
    [
        {"signatures": 2},
        {"suspend": True},
        {"expiresAfter": "1m"},
        {"freezeWindows": [{"name": "x", "absolute": {"from": ago(DAY), "to": ago(DAY - 11)}}]},
    ],
)
async def test_approvals_are_not_enough_if_it_could_not_have_started(require: JsonObject) -> None:
    assert (await replayed(unapproved("denied"), **require)).enough_signatures == ()


async def test_replay_lists_requests_that_a_policy_would_not_have_denied() -> None:
    both = unapproved("by-policy", signed=None, role="policy"), unapproved("by-bob", signed=None)
    assert names((await replayed(*both, signatures=2)).not_denied) == ["by-policy"]
    assert (await replayed(*both, deny={"message": "No."})).not_denied == ()


async def test_waiting_requests_that_the_policy_matches_are_counted() -> None:
    waiting = past(phase="Pending")
    assert (await replayed(waiting, signatures=1)).left_out.waiting == 1
    other = await replayed(waiting, match={"operations": ["Exec"]}, signatures=1)
    assert other.left_out.waiting == 0


async def test_requests_that_ended_badly_are_marked() -> None:
    reverted = {"type": "Reverted", "status": "True", "reason": "Reverted", "message": "HPA: 3."}
    back = past("reverted")
    back["status"]["conditions"].append({**reverted, "lastTransitionTime": ago(5)})
    found = await replayed(
        past("fine"),
        past("denied", phase="Denied", message="Denied by bob: not now."),
        past("failed", phase="Failed"),
        past("cancelled", phase="Cancelled"),
        back,
        autoApprove=AUTOMATIC,
    )
    badly = {each.request[5:]: each.message for each in found.without_people if each.ended_badly}
    assert badly.keys() == {"denied", "failed", "reverted"}
    assert (badly["denied"], badly["reverted"]) == ("Denied by bob: not now.", "HPA: 3.")


@for_each(
    ("require", "reason", "hours"),
    [
        ({"deny": {"message": "No."}}, "Denied", None),
        ({"suspend": True}, "Suspended", None),
        ({"expiresAfter": "5m"}, "Expired", None),
        ({"cooldown": "2h"}, "Cooldown", 2),
        ({"rateLimit": {"count": 1, "per": "3h"}}, "RateLimited", 3),
    ],
)
async def test_replay_lists_requests_that_would_have_been_denied_or_delayed(
    require: JsonObject, reason: str, hours: int | None
) -> None:
    first = past("first", target="web", took=1)
    second = past("second", target="web", minutes=DAY - 10)
    found = await replayed(second, first, **require)
    stopped = {each.request[5:]: each for each in found.stopped}
    assert stopped["second"].reason == reason
    if hours is not None:
        assert stopped.keys() == {"second"}
        assert stopped["second"].until == datetime.fromisoformat(ago(DAY - 1 - hours * 60))


async def test_a_freeze_window_holds_up_what_was_approved_in_it() -> None:
    times = {"from": ago(DAY), "to": ago(DAY - 60)}
    window = {"name": "release", "absolute": times, "overrideGroups": ["sre"]}
    found = await replayed(
        past("by-sre"),
        past("by-bob", signers=("bob",)),
        past("later", signers=("bob",), minutes=DAY - 61),
        freezeWindows=[window],
    )
    assert names(found.stopped) == ["by-bob"]
    assert found.stopped[0].until == datetime.fromisoformat(times["to"])


# --- The approvals of the replay itself count -----------------------------------------------------


async def test_a_limit_counts_what_the_policy_would_have_approved() -> None:
    """All were approved before the limit would have allowed another one."""
    some = [past(f"r{number}", minutes=DAY - number, took=50) for number in range(5)]
    found = await replayed(*some, autoApprove={**AUTOMATIC, "limitPerHour": 2})
    assert sorted(names(found.without_people)) == ["r0", "r1"]


async def test_an_unapproved_request_runs_once_the_limit_allows_it() -> None:
    some = [past(f"r{number}", minutes=DAY - number, took=90) for number in range(5)]
    found = await replayed(*some, autoApprove={**AUTOMATIC, "limitPerHour": 2})
    assert sorted(names(found.without_people)) == ["r0", "r1", "r2", "r3"]


async def test_a_rate_limit_lets_requests_go_on_one_after_the_other() -> None:
    some = [past(f"r{number}", minutes=DAY - number) for number in range(4)]
    found = await replayed(*some, rateLimit={"count": 1, "per": "1h"})
    waits = [each.until for each in reversed(found.stopped)]
    first = datetime.fromisoformat(ago(DAY - 10))
    assert waits == [first + timedelta(hours=number) for number in (1, 2, 3)]


async def test_a_request_that_repeats_a_recent_one_needs_manual_approval() -> None:
    done = past("done", target="web", minutes=DAY - 1, took=1)
    again = past("again", target="web", minutes=DAY - 5, took=20)
    again["metadata"]["creationTimestamp"] = ago(DAY)
    found = await replayed(done, again, autoApprove=AUTOMATIC)
    assert names(found.without_people) == ["done"]


@pytest.mark.slow
@for_each(
    "require",
    [
        {"autoApprove": {**AUTOMATIC, "limitPerHour": 2}, "rateLimit": {"count": 5, "per": "4h"}},
        {"autoApprove": AUTOMATIC, "cooldown": "2h"},
        {"from_": SRE, "cooldown": "30m", "rateLimit": {"count": 3, "per": "1h"}},
    ],
)
async def test_a_decision_looks_at_few_approvals_and_is_the_same_as_with_all(
    require: JsonObject,
) -> None:
    chance = random.Random(1)
    some = [
        past(
            f"r{number}",
            minutes=chance.randrange(60, DAY // 2),
            took=chance.randrange(60),
            target=f"web-{chance.randrange(6)}",
            signers=chance.choice([(), ("alice",), ("bob",)]),
        )
        for number in range(80)
    ]
    present = (policy_body("q", {"targetNames": ["web-1"]}, rateLimit={"count": 2, "per": "3h"}),)
    found = await replayed(*some, present=present, **require)
    everything: list[PastApproval] = []

    def add(self: ApprovalIndex, approval: PastApproval) -> None:
        everything.append(approval)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ApprovalIndex, "add", add)
        patch.setattr(ApprovalIndex, "relevant", lambda *_: everything)
        assert await replayed(*some, present=present, **require) == found
    assert found.stopped


async def test_earlier_approvals_count_but_are_not_shown() -> None:
    before = past("before", target="web", minutes=DAY + 30)
    found = await replayed(before, past("r", target="web", minutes=DAY - 30), days=1, cooldown="3h")
    assert (found.requests, names(found.stopped)) == (1, ["r"])
    assert (found.policies[0].requests, found.unseen) == (1, ())


# --- Which policies -------------------------------------------------------------------------------


async def test_policies_of_the_cluster_take_part_unless_they_are_replaced() -> None:
    strict = policy_body("strict", from_=SRE)
    found = await replayed(past(), present=(strict,), autoApprove=AUTOMATIC)
    assert (found.without_people, found.other_policies) == ((), ("strict",))
    found = await replayed(past(), present=(policy_body("p", from_=SRE),), autoApprove=AUTOMATIC)
    assert names(found.without_people) == ["r"]
    assert (found.other_policies, found.policies[0].replaces) == ((), True)


async def test_requests_that_a_replaced_policy_matched_are_replayed_too() -> None:
    """The policy no longer matches it, so nothing requires manual approval."""
    present = (policy_body("p", signatures=2), policy_body("other", autoApprove=AUTOMATIC))
    found = await replayed(past(), present=present, match={"targetNames": ["x"]}, signatures=2)
    assert names(found.without_people) == ["r"]
    assert found.policies[0].requests == 0


async def test_a_policy_that_matches_no_request_or_no_namespace_is_named() -> None:
    selector = {"namespaceSelector": {"matchLabels": {"tier": "production"}}}
    found = await replayed(past(), match=selector, signatures=2, labels={"env": "production"})
    assert (found.policies[0].requests, found.policies[0].namespaces) == (0, 0)
    found = await replayed(past(), match=selector, signatures=2, labels={"tier": "production"})
    assert (found.policies[0].requests, found.policies[0].namespaces) == (1, 1)
    assert names(found.more_signatures) == ["r"]


# --- What cannot be known -------------------------------------------------------------------------


async def test_what_cannot_be_replayed_is_counted() -> None:
    unplanned, dry = past("unplanned", phase="Failed"), past("dry", signers=())
    just_proposed = past("new") | {"status": {}}
    del unplanned["status"]["plan"]
    dry["spec"]["dryRun"] = True
    strange = past("strange")
    strange["spec"]["signatures"] = 3
    found = await replayed(
        *(past(), unplanned, dry, just_proposed, strange),
        autoApprove={**AUTOMATIC, "trustAtLeast": 0.8},
    )
    assert found.left_out.to_json() == {
        "withoutPlan": 1,
        "trustUnknown": 1,
        "undoUnknown": 0,
        "namespaceUnknown": 0,
        "unreadable": 1,
        "waiting": 0,
    }
    assert (found.requests, found.without_people) == (2, ())


async def test_an_undo_that_one_user_may_have_approved_alone_is_left_out() -> None:
    undo = past("undo", signers=())
    undo["spec"]["undoes"] = "r"
    found = await replayed(undo, past(), undoAlone={"within": "1h"})
    assert (found.left_out.undo_unknown, found.more_signatures) == (1, ())
    found = await replayed(undo, past(), signatures=1)
    assert names(found.more_signatures) == ["undo"]


async def test_replay_reports_the_period_that_it_covers() -> None:
    times = {"first": 90 * DAY, "before": 90 * DAY + 1}
    ended = [past(name, minutes=minutes, took=0) for name, minutes in times.items()]
    found = await replayed(past(), *ended, signatures=1)
    assert found.oldest == datetime.fromisoformat(ago(times["before"]))
    assert (found.since, found.requests) == (NOW - timedelta(days=90), 2)


async def test_anyone_who_may_not_read_everything_gets_their_own_namespace() -> None:
    shop = {"metadata": {"name": "shop", "labels": {"tier": "production"}}}
    server = Server(FORBIDDEN, FORBIDDEN, FORBIDDEN, shop, listed(past()))
    client = Client(server, "shop", clock=FakeClock(NOW))  # type: ignore[arg-type]
    match = {"namespaceSelector": {"matchLabels": {"tier": "production"}}}
    found = await replay(client, [policy("p", match, cooldown="1h", signatures=2)], timedelta(90))
    assert (
        server.calls[-1].path == "/apis/countersign.dev/v1alpha1/namespaces/shop/approvalrequests"
    )
    assert names(found.more_signatures) == ["r"]
    assert found.policies[0].namespaces is None
    assert found.unseen == (
        "You may not read requests outside of namespace shop.",
        "You may not read ApprovalPolicies.",
        "You may not read the labels of namespaces.",
        "Cooldowns and rate limits are calculated from namespace shop only.",
    )


async def test_errors_of_the_connection_are_raised() -> None:
    with pytest.raises(ApiError, match="connection refused"):
        await replay(Server(ApiError("connection refused")).client, [], timedelta(1))
