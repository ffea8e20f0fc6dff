"""kill -9 before, during and after each step, the observation and each step of a rollback.

Each request has a namespace of its own, and the proxy holds it at another point. One crash then
interrupts all of them.
"""

import asyncio
import json
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass

import pytest

from devcluster import Cluster
from tests.chaos.conftest import SETTINGS
from tests.chaos.twins import leads, open_second_namespace
from tests.support.cluster.own_operators import kill
from tests.support.cluster.results import health_and_change
from tests.support.cluster.steps import env_of, states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, Fits, is_effect, is_final_status, of
from tests.support.network.fault_proxy import Answer, Asked, Exchange, Fault, refused, reset_after
from tests.support.objects.workloads import config_map, pod, workload
from tests.support.tiers import extended_if, selected_cases

pytestmark = pytest.mark.timeout(900)  # The first test sets up all requests.
SCALE = "kubectl scale deployment/web --replicas=2"
SET_ENV = "kubectl set env deployment/web QUEUE=orders"
COMMAND = "kubectl exec pod/lone -- flush"
DELETE = "kubectl delete configmap/settings"
SUCCEEDS = (SCALE, COMMAND, DELETE, SET_ENV)
ROLLS_BACK = (SCALE, SET_ENV, DELETE)
"""The proxy rejects its deletion."""
ENV = {**SETTINGS, "COUNTERSIGN_REQUEST_TIMEOUT": "90", "COUNTERSIGN_PARALLEL": "64"}


@dataclass(frozen=True)
class Point:
    """An API request of the operator. It is held before or ``after`` the server has acted on it.

    It is either a status write that ``records`` something, or the change after ``effects`` others.
    """

    actions: tuple[str, ...]
    after: bool
    records: Fits | None = None
    effects: int = -1

    def fits(self, effects_so_far: Callable[[], int], asked: Asked) -> bool:
        if self.records is not None:
            return self.records(asked)
        is_rejected = self.actions == ROLLS_BACK and asked.method == "DELETE"
        return is_effect(asked) and not is_rejected and effects_so_far() == self.effects


def _progress(asked: Asked) -> JsonObject:
    """The fields of ``status.progress`` that an API request writes."""
    is_status = asked.method == "PATCH" and asked.path.endswith("/status")
    return json.loads(asked.body)["status"].get("progress", {}) if is_status else {}


def sets(field: str) -> Fits:
    return lambda asked: field in _progress(asked)


def reaches(part: str, step: int, state: str) -> Fits:
    """A write after which the last entry of the steps, or of the rollback, is in this state."""

    def fits(asked: Asked) -> bool:
        last = (_progress(asked).get(part) or [{}])[-1]
        return (last.get("step"), last.get("state")) == (step, state)

    return fits


def _around(actions: tuple[str, ...], part: str, step: int, effects: int) -> dict[str, Point]:
    title = f"{'Step' if part == 'steps' else 'Rolling back step'} {step + 1} of {len(actions)}"
    started, applied = (reaches(part, step, state) for state in ("Started", "Applied"))
    return {
        f"{title}, before its record": Point(actions, after=False, records=started),
        f"{title}, before its change": Point(actions, after=False, effects=effects),
        f"{title}, after its change": Point(actions, after=True, effects=effects),
        f"{title}, in verification": Point(actions, after=True, records=applied),
    }


POINTS = {
    **{**_around(SUCCEEDS, "steps", n, n) for n in range(4)},
    "before the observation": Point(SUCCEEDS, after=False, records=sets("observedSince")),
    "in the observation": Point(SUCCEEDS, after=True, records=sets("observedSince")),
    "after the observation": Point(SUCCEEDS, after=False, records=sets("observation")),
    "before the final status": Point(SUCCEEDS, after=False, records=is_final_status),
    **_around(ROLLS_BACK, "rollback", 1, 2),
    **_around(ROLLS_BACK, "rollback", 0, 3),
    "in the wait for the workload": Point(
        ROLLS_BACK, after=True, records=reaches("rollback", 0, "Succeeded")
    ),
    "after the rollback": Point(
        ROLLS_BACK, after=False, records=reaches("rollback", 0, "Succeeded")
    ),
}
del POINTS["Step 2 of 4, in verification"]  # A command has none.
for number in (1, 2):  # The workload is verified once, after its last reverse.
    del POINTS[f"Rolling back step {number} of 3, in verification"]
UNKNOWN = {
    "Step 2 of 4, before its change": 0,
    "Step 2 of 4, after its change": 1,
    "Step 3 of 4, before its record": 1,
}
"""Where the command is recorded as started but not as finished, and how often it has run."""
LIKE_OTHERS = ("Step 1 of 4", "Rolling back step 2", "before the observation")
"""CI leaves these points out. Step 4 is a patch too, and so is the rollback of step 1."""


@dataclass(frozen=True)
class Stage:
    """The proxy, the operator behind it, and the namespaces of the requests."""

    cluster: Cluster
    proxy: EffectProxy
    env: dict[str, str]
    stack: ExitStack

    def planned(self, actions: tuple[str, ...], *, rejects_after: float = 0) -> Team:
        team = Team.new(self.cluster, "all")
        self.stack.callback(team.clean_up)
        # A rollback would keep an added pod that has served for 30 seconds, so it gets a scale-down.
        replicas = 3 if actions == ROLLS_BACK else 1
        team.create(workload("Deployment", replicas=replicas), config_map())
        if COMMAND in actions:
            team.add(pod("lone"))
        team.settled()
        team.propose("fix", **steps(*actions, rollbackOnFailure=True, observeFor="1s"))
        team.planned("fix")
        if actions == ROLLS_BACK:
            self.reject_deletion(team, rejects_after)
        return team

    def reject_deletion(self, team: Team, seconds: float = 0) -> None:
        async def rejects(exchange: Exchange) -> Answer:
            await asyncio.sleep(seconds)
            return await refused(403)(exchange)

        deletion = of(team.namespace, lambda asked: is_effect(asked) and asked.method == "DELETE")
        self.proxy.inject(Fault(deletion, rejects, times=100))

    def hold(self, team: Team, point: Point) -> Callable[[], bool]:
        """Returns whether the request has come to the point."""

        def fits(asked: Asked) -> bool:
            return point.fits(lambda: self.proxy.effects[team.namespace], asked)

        hold = self.proxy.hold(of(team.namespace, fits), acted=point.after)
        return lambda: bool(hold.reached)

    def assert_ran_once(self, team: Team, actions: tuple[str, ...]) -> None:
        """Each change was made once, and the status is that of an undisturbed request."""
        status = team.ended("fix")
        message, web = status["message"], team.get("Deployment", "web")
        state = (web["spec"]["replicas"], env_of(web), bool(team.find("ConfigMap", "settings")))
        changed = [each["changed"] for each in status["progress"]["steps"]]
        if actions == SUCCEEDS:
            assert health_and_change(status) == ("Healthy", "Applied"), message
            assert status["progress"]["observation"].startswith("Observed for 1s")
            assert (status["phase"], changed) == ("Succeeded", [True] * 4)
            assert (state, web["metadata"]["generation"]) == ((2, {"QUEUE": "orders"}, False), 3)
            assert status["result"]["output"].count("it ran") == 1
        else:
            assert health_and_change(status) == ("Healthy", "RolledBack"), message
            assert "The change was rolled back. Step 3 failed." in message
            assert (status["phase"], changed) == ("Failed", [True, True, False])
            assert states(status, "rollback") == [(1, "Succeeded"), (0, "Succeeded")]
            assert (state, web["metadata"]["generation"]) == ((3, {}, True), 5)
        assert self.proxy.effects[team.namespace] == 4
        assert status["plan"]["revision"] == 1


@pytest.fixture(scope="module")
def stage(cluster: Cluster) -> Iterator[Stage]:
    with ExitStack() as stack:
        proxy = stack.enter_context(EffectProxy(cluster))
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        yield Stage(cluster, proxy, {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}, stack)


@pytest.fixture(scope="module")
def crashed(request: pytest.FixtureRequest, stage: Stage) -> dict[str, Team]:
    """The namespace for each point, after the crash. The next operator runs."""
    operator = stage.cluster.start_operator(name="steps", env=stage.env)
    stage.stack.callback(operator.terminate)
    with ThreadPoolExecutor(8) as pool:
        points = [test["point"] for test in selected_cases(request)]
        made = pool.map(stage.planned, (POINTS[point].actions for point in points))
        teams = dict(zip(points, made, strict=True))
        arrivals = {name: stage.hold(team, POINTS[name]) for name, team in teams.items()}
        list(pool.map(lambda team: team.approve("fix"), teams.values()))
    for name, has_arrived in arrivals.items():
        eventually(has_arrived, what=name)
    kill(stage.cluster, operator)
    stage.proxy.calm()
    for name, team in teams.items():
        if POINTS[name].actions == ROLLS_BACK:
            stage.reject_deletion(team)
    operator.start()
    operator.wait_until_ready()
    return teams


@pytest.mark.parametrize(
    "point",
    [extended_if(each.startswith(LIKE_OTHERS), each) for each in POINTS if each not in UNKNOWN],
)
def test_nothing_runs_twice_or_is_skipped(
    stage: Stage, crashed: dict[str, Team], point: str
) -> None:
    stage.assert_ran_once(crashed[point], POINTS[point].actions)


@pytest.mark.parametrize("point", UNKNOWN)
def test_an_interrupted_command_ends_the_request_without_a_rollback(
    stage: Stage, crashed: dict[str, Team], point: str
) -> None:
    team = crashed[point]
    status = team.ended("fix")
    assert condition(status, "Executed")["reason"] == "OutcomeUnknown"
    note = status["result"]["note"]
    assert "The command of step 2 may still be running. Step 1 is still in place." in note["state"]
    assert note["happened"].startswith("Step 2 failed.")
    assert note["happened"].endswith("Steps 3 and 4 did not run.")
    assert status["result"]["change"] == "Unknown"
    assert stage.proxy.effects[team.namespace] == 1 + UNKNOWN[point]


@pytest.mark.usefixtures("crashed")
def test_a_command_runs_although_the_responses_to_its_records_are_lost(stage: Stage) -> None:
    team = stage.planned(SUCCEEDS)
    faults = [
        Fault(of(team.namespace, lambda asked, each=each: each.fits(int, asked)), reset_after)
        for each in (POINTS[f"Step {number} of 4, before its record"] for number in (2, 3))
    ]
    for fault in faults:
        stage.proxy.inject(fault)
    team.approve("fix")
    stage.assert_ran_once(team, SUCCEEDS)
    assert [each.met for each in faults] == [1, 1]


@pytest.mark.usefixtures("crashed")
def test_an_operator_that_lags_behind_another_one_changes_nothing(stage: Stage) -> None:
    """Both lead. One is held in its last check, where it would find the changes of the other.

    In a slow step, each has the time to take the request from the other, which must not go on forever.
    """
    open_second_namespace(stage.cluster, "countersign-steps")
    env = {**stage.env, "COUNTERSIGN_NAMESPACE": "countersign-steps"}
    twin = stage.cluster.start_operator(name="steps-twin", env=env)
    stage.stack.callback(twin.terminate)
    eventually(lambda: leads(twin), what="both to lead")
    racing, late = stage.planned(ROLLS_BACK, rejects_after=1.5), stage.planned(ROLLS_BACK)

    async def once_the_other_has_begun(exchange: Exchange) -> Answer:
        await asyncio.to_thread(
            eventually, lambda: stage.proxy.effects[late.namespace], what="the other to begin"
        )
        return await exchange.passed_on()

    read = of(late.namespace, lambda asked: asked.path.endswith("/deployments/web"))
    fault = stage.proxy.inject(Fault(read, once_the_other_has_begun))
    for team in (racing, late):
        team.approve("fix")
    for team in (racing, late):
        stage.assert_ran_once(team, ROLLS_BACK)
    assert fault.met == 1
