"""DrainNode cordons once, evicts pod by pod, and never overrides a user who uncordons the node."""

from dataclasses import replace
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import AbsentError, ApiError, RejectedError, StaleError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.drain_node import DrainNodeParameters
from countersign.operations.model.operation import Polled
from countersign.operations.model.outcome import Outcome, Progress
from tests.support.fakes.api_server import (
    EXECUTOR,
    LostResponse,
    conflict,
    forbidden,
    terminating,
    unavailable,
)
from tests.support.for_each import for_each
from tests.support.harnesses.operation import (
    STAMPED,
    OperationHarness,
    budget,
    node,
    on,
    pod,
    recreated,
)
from tests.support.objects.builders import UID

DAEMON = {"kind": "DaemonSet", "name": "log", "controller": True}
MIRROR = {"kubernetes.io/config.mirror": "x"}
ALL = {"force": True, "delete_empty_dir_data": True, "ignore_daemon_sets": True}


class Harness(OperationHarness):
    """One node with these pods, and DrainNode."""

    def __init__(self, *pods: JsonObject, cordoned: bool = False, **flags: Any) -> None:
        given = DrainNodeParameters(**flags) if flags else None
        of = on("DrainNode", "Node", "node-1", None, parameters=given)
        super().__init__(of)
        self.path = self.cluster.put(node(cordoned=cordoned))
        self.pods = [self.cluster.put(each) for each in pods]

    async def round(self, outcome: Outcome | None = None) -> Progress:
        outcome = outcome or Outcome(changed=True)
        return await self.poll(self.step, outcome)

    async def planned(self) -> Harness:
        self.step = await self.plan()
        return self

    @property
    def left(self) -> int:
        return sum(path in self.cluster.objects for path in self.pods)

    def is_cordoned(self) -> bool:
        return self.cluster.objects[self.path]["spec"].get("unschedulable") is True

    def uncordon(self) -> None:
        self.cluster.change(self.path, lambda live: live["spec"].pop("unschedulable"))


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_tries_the_cordon_and_one_eviction_per_namespace() -> None:
    harness = Harness(pod("a"), pod("b"), pod("c", namespace="other"), pod("x", node="node-2"))
    draft = await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run", "select", "dry-run", "dry-run"]
    evictions = [body["metadata"]["namespace"] for body in harness.cluster.bodies[1:]]
    assert evictions == ["other", "shop"]
    assert [(each.field, each.before, each.after) for each in draft.changes] == [
        ("spec.unschedulable", "false", "true"),
        ("pods", "on the node", "evicted"),
    ]
    assert draft.summary == "Cordon and drain Node node-1: evict 3 pods"
    assert draft.undo is not None
    assert (draft.undo.type, draft.undo.one) == ("UncordonNode", harness.of.one)
    assert harness.left == 4
    assert not harness.is_cordoned()
    assert isinstance(harness.of, Polled)


@for_each(
    ("live", "flag", "words"),
    [
        (pod("log-1", owner=DAEMON), "ignore_daemon_sets", "ignoreDaemonSets"),
        (pod("cache", empty_dir=True), "delete_empty_dir_data", "deleteEmptyDirData"),
        (pod("alone", owner=None), "force", "Set --force"),
    ],
)
async def test_pods_that_would_block_kubectl_are_rejected_by_name(
    live: JsonObject, flag: str, words: str
) -> None:
    with pytest.raises(RejectedError, match=words) as caught:
        await Harness(live).plan()
    assert caught.value.reason == "Invalid"
    assert f"shop/{live['metadata']['name']}" in str(caught.value)
    await Harness(live, **{flag: True}).plan()


@for_each(
    "live",
    [
        pod("ended", owner=None, empty_dir=True, phase="Succeeded"),
        pod("static", owner=None, empty_dir=True, annotations=MIRROR),
        pod("ended-daemon", owner=DAEMON, phase="Failed"),
    ],
)
async def test_pods_that_would_not_block_kubectl_are_accepted(live: JsonObject) -> None:
    await Harness(live).plan()


@for_each(("count", "more"), [(5, ""), (9, " and 4 more")])
async def test_many_blocking_pods_are_not_all_named(count: int, more: str) -> None:
    pods = [pod(f"alone-{number}", owner=None) for number in range(count)]
    with pytest.raises(RejectedError, match=f"shop/alone-4{more} have no controller"):
        await Harness(*pods).plan()


async def test_the_affected_classes_of_pods_are_in_the_plan_and_counted_in_the_summary() -> None:
    harness = Harness(
        pod("a"),
        pod("b", empty_dir=True),
        pod("c", owner=None),
        pod("d", owner=DAEMON),
        pod("e", annotations=MIRROR),
        **ALL,
    )
    step = (await harness.planned()).step
    assert step.changes[1].before == (
        "on the node; emptyDir data is lost; no controller makes them again"
    )
    assert step.summary.endswith(
        "evict 3 pods (1 with emptyDir data that is lost, 1 without a controller), 2 skipped"
    )


async def test_a_budget_that_holds_a_pod_now_does_not_stop_the_plan() -> None:
    harness = Harness(pod("a"))
    harness.cluster.put(budget())
    assert (await harness.plan()).changes


async def test_a_missing_permission_to_evict_stops_the_plan() -> None:
    harness = Harness(pod("a"))
    harness.cluster.faults["dry-run"].extend([None, forbidden()])
    with pytest.raises(ApiError) as caught:
        await harness.plan()
    assert caught.value.code == 403


async def test_only_pods_that_match_the_selector_are_evicted() -> None:
    harness = Harness(pod("a"), pod("b", labels={"app": "db"}, owner=None), pod_selector="app=web")
    await harness.planned()
    await harness.execute(harness.step)
    assert [path.name for path in harness.pods if path in harness.cluster.objects] == ["b"]


async def test_an_empty_node_that_is_cordoned_needs_nothing() -> None:
    harness = await Harness(cordoned=True).planned()
    assert (harness.step.changes, harness.step.undo) == ((), None)
    assert not (await harness.execute(harness.step)).changed
    assert harness.effects() == 0
    assert (await harness.round()).state == "done"


# --- Execution ------------------------------------------------------------------------------------


async def test_cordon_and_stamp_are_one_write_before_the_evictions() -> None:
    harness = await Harness(pod("a"), pod("b"), grace_period_seconds=9).planned()
    outcome = await harness.execute(harness.step)
    assert harness.cluster.calls == ["get", "select", "patch", "select", "evict", "evict"]
    live = harness.cluster.objects[harness.path]
    assert (live["spec"]["unschedulable"], live["metadata"]["annotations"][STAMP]) == (True, UID)
    assert all(
        body["deleteOptions"]["gracePeriodSeconds"] == 9
        and body["deleteOptions"]["preconditions"]["uid"]
        for body in harness.cluster.bodies[1:]
    )
    assert (outcome.changed, outcome.watched, outcome.message, harness.left) == (True, None, "", 0)
    assert (await harness.round(outcome)).state == "done"


async def test_pods_that_are_left_alone_stay() -> None:
    harness = await Harness(pod("d", owner=DAEMON), pod("e", annotations=MIRROR), **ALL).planned()
    assert [change.field for change in harness.step.changes] == ["spec.unschedulable"]
    await harness.execute(harness.step)
    assert harness.left == 2
    assert (await harness.round()).state == "done"


async def test_a_pod_that_a_budget_holds_is_named_and_asked_again() -> None:
    harness = await Harness(pod("a"), pod("db-0", labels={"app": "db"})).planned()
    held = harness.cluster.put(budget("db", app="db"))
    outcome = await harness.execute(harness.step)
    assert outcome.changed
    assert outcome.message.startswith(
        "initially, 2 pods are left; shop/db-0 is blocked by PodDisruptionBudget shop/db (0 "
        "disruptions"
    )
    progress = await harness.round(outcome)
    assert progress.state == "underway"
    assert progress.message.startswith("1 pod is left; shop/db-0 is blocked by PodDisruptionBudget")
    harness.cluster.change(held, lambda live: live["status"].update(disruptionsAllowed=1))
    assert (await harness.round(outcome)).state == "underway"
    assert (await harness.round(outcome)).state == "done"


async def test_only_a_few_of_many_blocked_pods_are_named() -> None:
    harness = await Harness(*(pod(f"db-{number}") for number in range(6))).planned()
    harness.cluster.put(budget())
    message = (await harness.execute(harness.step)).message
    assert message.count("PodDisruptionBudget") == 3
    assert message.endswith("; 3 more are blocked")


async def test_a_pod_that_is_leaving_is_not_evicted_twice() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.lingering = True
    await harness.execute(harness.step)
    harness.cluster.calls.clear()
    assert (await harness.round()).state == "underway"
    assert harness.cluster.calls == ["get", "select", "dry-run"]
    harness.cluster.vanish(harness.pods[0])
    assert (await harness.round()).state == "done"


async def test_a_pod_that_is_deleted_or_replaced_meanwhile_causes_no_error() -> None:
    harness = await Harness(pod("a"), pod("b")).planned()
    harness.cluster.faults["evict"].append(lambda: harness.cluster.vanish(harness.pods[0]))
    harness.cluster.faults["evict"].append(lambda: recreated(harness.pods[1], harness.cluster))
    await harness.execute(harness.step)
    assert (
        harness.pods[1] in harness.cluster.objects
    )  # It is a new pod, which the next round handles.
    await harness.round()
    assert harness.left == 0


async def test_one_pod_whose_eviction_fails_does_not_stop_the_others() -> None:
    harness = await Harness(pod("a"), pod("b")).planned()
    harness.cluster.faults["evict"].append(unavailable())
    outcome = await harness.execute(harness.step)
    assert harness.left == 1
    assert "is blocked by service unavailable" in outcome.message
    await harness.round(outcome)
    assert harness.left == 0


async def test_a_lost_permission_ends_the_drain() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.faults["evict"].append(forbidden())
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert caught.value.code == 403
    harness.cluster.faults["evict"].append(forbidden())
    assert (await harness.round()).state == "degraded"


async def test_a_namespace_that_is_being_deleted_holds_no_drain() -> None:
    harness = Harness(pod("a"), pod("b", namespace="other"))
    harness.cluster.faults["dry-run"].extend([None, terminating()])
    await harness.planned()
    harness.cluster.faults["evict"].append(terminating())
    outcome = await harness.execute(harness.step)
    assert (outcome.message, harness.left) == ("", 1)
    stuck = next(path for path in harness.pods if path in harness.cluster.objects)
    harness.cluster.change(
        stuck, lambda live: live["metadata"].update(deletionTimestamp="2025-01-01T00:00:00Z")
    )
    harness.cluster.faults["dry-run"].append(terminating())
    progress = await harness.round(outcome)
    assert (progress.state, harness.left) == ("done", 1)


async def test_no_pod_is_evicted_once_the_account_is_deleted() -> None:
    harness = await Harness(pod("a"), pod("db-0", labels={"app": "db"})).planned()
    held = harness.cluster.put(budget("db", app="db"))
    outcome = await harness.execute(harness.step)
    harness.cluster.change(held, lambda live: live["status"].update(disruptionsAllowed=1))
    harness.cluster.deleted_accounts.add(EXECUTOR)
    progress = await harness.round(outcome)
    assert progress.state == "degraded"
    assert progress.message == "service account shop/countersign-executor does not exist"
    assert harness.left == 1


# --- What may have changed ------------------------------------------------------------------------


async def test_pods_that_come_and_go_do_not_make_the_plan_stale() -> None:
    harness = await Harness(pod("a"), pod("b")).planned()
    harness.cluster.vanish(harness.pods[0])
    harness.pods.append(harness.cluster.put(pod("c")))
    await harness.execute(harness.step)
    assert harness.left == 0


@for_each(
    ("new", "flags", "words"),
    [
        (pod("new", empty_dir=True), {}, "shop/new have emptyDir data"),
        (pod("new", empty_dir=True), ALL, "pods: on the node; emptyDir data is lost"),
        (pod("new", owner=None), ALL, "pods: on the node; no controller makes them again"),
    ],
)
async def test_another_class_of_pods_needs_a_new_approval(
    new: JsonObject, flags: dict[str, bool], words: str
) -> None:
    harness = await Harness(pod("a"), **flags).planned()
    harness.cluster.put(new)
    with pytest.raises(StaleError, match=words):
        await harness.execute(harness.step)
    assert harness.effects() == 0


async def test_a_node_that_is_cordoned_meanwhile_needs_a_new_approval() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.change(harness.path, lambda live: live["spec"].update(unschedulable=True))
    with pytest.raises(StaleError):
        await harness.execute(harness.step)


async def test_the_plan_is_stale_if_the_node_is_gone_or_replaced() -> None:
    harness = await Harness(pod("a")).planned()
    recreated(harness.path, harness.cluster)
    with pytest.raises(StaleError, match="recreated"):
        await harness.execute(harness.step)
    progress = await harness.round()
    assert (progress.state, "recreated" in progress.message) == ("degraded", True)
    harness.cluster.vanish(harness.path)
    with pytest.raises(ApiError) as gone:
        await harness.execute(harness.step)
    assert isinstance(gone.value, AbsentError)
    assert (await harness.round()).state == "degraded"
    assert harness.left == 1


async def test_heartbeats_are_not_a_change() -> None:
    harness = await Harness(pod("a")).planned()

    def beat() -> None:
        harness.cluster.change(harness.path, lambda live: live["status"].update(beat=1))

    beat()
    harness.cluster.faults["patch"].append(beat)
    assert (await harness.execute(harness.step)).changed
    assert harness.is_cordoned()


async def test_an_uncordon_stops_the_drain() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.put(budget())
    outcome = await harness.execute(harness.step)
    harness.uncordon()
    progress = await harness.round(outcome)
    assert (progress.state, harness.left) == ("degraded", 1)
    assert "uncordoned" in progress.message


async def test_a_pod_that_the_flags_do_not_allow_stops_the_drain() -> None:
    harness = await Harness(pod("a")).planned()
    outcome = await harness.execute(harness.step)
    harness.cluster.put(pod("new", owner=None))
    progress = await harness.round(outcome)
    assert (progress.state, "shop/new" in progress.message) == ("degraded", True)


# --- After a crash --------------------------------------------------------------------------------


@for_each("verb", ["get", "select", "patch", "evict"])
@for_each("lost", [False, True])
async def test_a_run_that_was_cut_off_anywhere_is_finished_by_the_next(
    verb: str, lost: bool
) -> None:
    harness = await Harness(pod("a"), pod("b", empty_dir=True), **ALL).planned()
    harness.cluster.faults[verb].append(LostResponse() if lost else unavailable())
    try:
        await harness.execute(harness.step)
    except ApiError:
        outcome = await harness.execute(harness.step)
        assert outcome.changed
    await harness.round()
    assert (harness.left, harness.is_cordoned()) == (0, True)
    assert harness.effects() == 3


async def test_a_run_that_was_cut_off_after_the_cordon_goes_on_without_comparing() -> None:
    harness = await Harness(pod("a"), pod("b", empty_dir=True), **ALL).planned()
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(harness.step)
    harness.cluster.vanish(harness.pods[1])  # The classes of pods now differ from the plan.
    outcome = await harness.execute(harness.step)
    assert (outcome.changed, outcome.earlier, harness.left) == (True, True, 0)


async def test_a_run_that_was_cut_off_does_not_overrule_an_uncordon() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(harness.step)
    harness.uncordon()
    outcome = await harness.execute(harness.step)
    assert (harness.is_cordoned(), harness.left) == (False, 1)
    assert "uncordoned" in outcome.message
    assert (await harness.round(outcome)).state == "degraded"


async def test_a_node_whose_cordon_and_stamp_were_reverted_is_left_alone() -> None:
    harness = await Harness(pod("a")).planned()
    with pytest.raises(StaleError, match="has since been reverted"):
        await harness.execute(harness.step, replace(STAMPED, applied=True))
    assert harness.effects() == 0


async def test_a_cordoned_node_is_stamped_all_the_same() -> None:
    harness = await Harness(pod("a"), cordoned=True).planned()
    others = {STAMP: "another-request"}
    harness.cluster.change(harness.path, lambda live: live["metadata"].update(annotations=others))
    assert [change.field for change in harness.step.changes] == ["pods"]
    assert harness.step.undo is None
    assert harness.step.summary == "Drain Node node-1: evict 1 pod"
    await harness.execute(harness.step)
    assert (
        harness.cluster.objects[harness.path]["metadata"]["annotations"][STAMP]
        == f"{UID},another-request"
    )
    assert harness.left == 0


async def test_a_conflict_that_never_ends_is_passed_on() -> None:
    harness = await Harness(pod("a")).planned()
    harness.cluster.faults["patch"].extend([conflict()] * 9)
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert (caught.value.code, harness.left) == (409, 1)
