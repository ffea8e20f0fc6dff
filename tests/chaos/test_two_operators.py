"""Two operators: one leads and one waits or, in the worst case, both act as the leader."""

from collections.abc import Mapping

import httpx
import pytest

from devcluster import Cluster, OperatorProcess
from tests.chaos.conftest import SETTINGS, StartOperator
from tests.chaos.crowd import STAMP, Crowd, is_over, numbered
from tests.chaos.history import APPROVALS, LEASES, History, is_a_life
from tests.chaos.moments import CARRYING_OUT, Footsteps, chance
from tests.chaos.twins import leads, open_second_namespace
from tests.support.eventually import eventually

SYSTEM, LEASE = "countersign-system", "countersign-operator"
LONG = {**SETTINGS, "COUNTERSIGN_LEASE_SECONDS": "60"}


def named(
    start_operator: StartOperator, name: str, env: Mapping[str, str], *, wait: bool = True
) -> OperatorProcess:
    """An operator that has its name in the Lease."""
    return start_operator(name, {**env, "COUNTERSIGN_IDENTITY": name}, wait=wait)


def is_ready(operator: OperatorProcess) -> bool:
    answer = httpx.get(f"http://127.0.0.1:{operator.probe_port}/readyz", trust_env=False)
    return answer.status_code == httpx.codes.OK


def leader_and_waiting(
    start_operator: StartOperator, env: Mapping[str, str], name: str
) -> tuple[OperatorProcess, OperatorProcess]:
    """Both start together, and one of them becomes the leader."""
    names = (f"{name}-one", f"{name}-other")
    both = [named(start_operator, each, env, wait=False) for each in names]
    for each in both:
        each.wait_until_ready()
    eventually(lambda: any(leads(each) for each in both), what="one to lead")
    first, second = sorted(both, key=leads, reverse=True)
    assert is_ready(second)
    assert not leads(second)
    return first, second


def test_a_standby_takes_over_when_the_leader_is_killed(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    names, dice = numbered(20), chance()
    assert cluster.audit_log is not None
    first, second = leader_and_waiting(start_operator, SETTINGS, "killed")
    with Crowd.gathered(cluster, names) as crowd:
        crowd.propose(*names)
        crowd.when_all_planned(*names)
        steps = Footsteps(cluster.audit_log)
        crowd.sign(*names)
        steps.wait_for(dice.randint(1, CARRYING_OUT * len(names) // 2), or_until=lambda: False)
        steps.close()
        first.kill()

        def the_other_lives() -> None:
            assert second.alive(), second.log_path.read_text()[-2000:]

        crowd.when_all_ended(*names, meanwhile=the_other_lives)
        crowd.assert_each_took_effect_once(*names)
        crowd.assert_one_event_each(*names)
    assert leads(second)


@pytest.mark.extended
def test_a_leader_that_gets_sigterm_releases_its_lease_immediately(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    first, second = leader_and_waiting(start_operator, LONG, "hand-over")
    with (
        Crowd.gathered(cluster, ["after"]) as crowd,
        History(cluster, LEASES.format(namespace=SYSTEM)) as history,
    ):
        assert first.terminate() == 0
        crowd.executed("after")
        assert leads(second)
    # The Lease was released and then acquired: the standby did not wait 60 seconds for it.
    kinds = [holder.partition("_")[0] for holder in history.holders(LEASE)]
    assert kinds[-3:] == [first.name, "", second.name]


@pytest.mark.extended
def test_a_leader_that_gets_sigterm_finishes_its_executions(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    names, dice = numbered(20), chance()
    assert cluster.audit_log is not None
    operator = named(start_operator, "drained", SETTINGS)
    with Crowd.gathered(cluster, names) as crowd:
        crowd.propose(*names)
        crowd.when_all_planned(*names)
        steps = Footsteps(cluster.audit_log)
        crowd.sign(*names)
        steps.wait_for(dice.randint(1, CARRYING_OUT * len(names) // 2), or_until=lambda: False)
        steps.close()
        assert operator.terminate() == 0
        begun = {
            name
            for name, live in crowd.deployments().items()
            if STAMP in live["metadata"]["annotations"]
        }
        statuses = crowd.statuses()
        left = {name: statuses[name] for name in begun if not is_over(statuses[name])}
        # An attempt that only watches a slow rollout is handed over to the next leader.
        assert all("waitingSince" in status for status in left.values()), left
        named(start_operator, "drained-next", SETTINGS)
        crowd.when_all_ended(*names)
        crowd.assert_each_took_effect_once(*names)
        crowd.assert_one_event_each(*names)


def test_two_operators_that_both_lead_execute_nothing_twice(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    """Each has a Lease of its own, in a namespace of its own: nothing keeps them apart."""
    names = numbered(30)
    open_second_namespace(cluster, "countersign-second")
    env = {**SETTINGS, "COUNTERSIGN_NAMESPACE": "countersign-second"}
    one = named(start_operator, "twin-one", SETTINGS, wait=False)
    other = named(start_operator, "twin-other", env, wait=False)
    for twin in (one, other):
        twin.wait_until_ready()
    eventually(lambda: leads(one) and leads(other), what="both to lead")
    with (
        Crowd.gathered(cluster, names) as crowd,
        History(cluster, APPROVALS.format(namespace=crowd.namespace)) as history,
    ):
        crowd.propose(*names)
        crowd.when_all_planned(*names)
        crowd.sign(*names)
        crowd.when_all_ended(*names)
        # Run one more request to its end, so that the slower operator finishes its writes.
        crowd.deploy("marker")
        crowd.executed("marker")
        crowd.assert_each_took_effect_once(*names)
        crowd.assert_one_event_each(*names)
    assert [name for name in names if not is_a_life(history.phases(name))] == []
    for name in names:
        decided = [v["status"]["approvedAt"] for v in history.versions(name) if _approved_at(v)]
        assert len(set(decided)) == 1, name
    assert one.alive()
    assert other.alive()


def _approved_at(request: dict[str, dict[str, str]]) -> str | None:
    return request.get("status", {}).get("approvedAt")
