"""kill -9 around each write for the test of a repair. Its command runs exactly once."""

import asyncio
import json
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from threading import Event

import pytest

from tests.chaos.conftest import SETTINGS
from tests.chaos.twins import leads, open_second_namespace
from tests.support.cluster.own_operators import kill
from tests.support.cluster.steps import env_of, pod_of_test, smoke, steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, Fits, is_effect, of
from tests.support.network.fault_proxy import Asked, Fault
from tests.support.objects.workloads import workload
from tests.support.tiers import extended_if, selected_cases

pytestmark = pytest.mark.timeout(900)  # The first test sets up all requests.
ENV = {**SETTINGS, "COUNTERSIGN_REQUEST_TIMEOUT": "90", "COUNTERSIGN_PARALLEL": "64"}


def records(has: Callable[[JsonObject], object]) -> Fits:
    """A write of the status with such an entry for the test."""

    def fits(asked: Asked) -> bool:
        if asked.method != "PATCH" or not asked.path.endswith("/status"):
            return False
        entries = json.loads(asked.body)["status"].get("progress", {}).get("steps", [])
        return len(entries) == 2 and bool(has(entries[1]))

    return fits


def sends(method: str) -> Fits:
    return lambda asked: is_effect(asked) and asked.method == method and "/pods" in asked.path


WRITES = {
    "the record of the start": records(lambda entry: entry["state"] == "Started"),
    "the creation": sends("POST"),
    "the record of the pod": records(lambda entry: entry["state"] == "Applied"),
    "the removal of the gate": sends("PATCH"),
    "the record of the exit": records(lambda entry: entry["state"] in ("Succeeded", "Failed")),
    "the deletion": sends("DELETE"),
    "the record of the deletion": records(lambda entry: entry.get("removed")),
}
POINTS = [
    (moment, write, result)
    for write in WRITES
    for moment, result in (("before", "passes"), ("after", "passes"), ("after", "fails"))
]


@pytest.fixture(scope="module")
def stack():
    with ExitStack() as stack:
        yield stack


@pytest.fixture(scope="module")
def proxy(cluster, stack):
    return stack.enter_context(EffectProxy(cluster))


def start_operator(cluster, stack, proxy, name, **env):
    direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
    env |= {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
    operator = cluster.start_operator(name=name, env=env)
    stack.callback(operator.terminate)
    return operator


def planned(cluster, stack, result: str) -> Team:
    team = Team.new(cluster, "all")
    stack.callback(team.clean_up)
    team.add(workload("Deployment"))
    actions = ("kubectl set env deployment/web QUEUE=orders", smoke(f"example/{result}"))
    team.propose("fix", **steps(*actions, rollbackOnFailure=True, observeFor="1s"))
    team.planned("fix")
    return team


def runs(team: Team) -> int:
    """The scheduler reports each pod that it gives to a node."""
    events = (e for e in team.every("Event") if e["regarding"]["name"].startswith("smoke-"))
    return len({e["regarding"]["uid"] for e in events if e["reason"] == "Scheduled"})


@pytest.fixture(scope="module")
def crashed(request, cluster, stack, proxy):
    points = [test["point"] for test in selected_cases(request) if "point" in test]
    operator = start_operator(cluster, stack, proxy, "tests")
    with ThreadPoolExecutor(8) as pool:
        teams = list(pool.map(lambda point: planned(cluster, stack, point[2]), points))
        holds = [
            proxy.hold(of(team.namespace, WRITES[write]), acted=moment == "after")
            for team, (moment, write, _) in zip(teams, points, strict=True)
        ]
        list(pool.map(lambda team: team.approve("fix"), teams))
    for point, hold in zip(points, holds, strict=True):
        eventually(lambda hold=hold: hold.reached, what=str(point))
    kill(cluster, operator)
    proxy.calm()
    operator.start()
    operator.wait_until_ready()
    return dict(zip(points, teams, strict=True))


def is_like_a_passing_one(point):
    """Until its exit is recorded, the result of the command makes no difference."""
    _, write, result = point
    order = list(WRITES)
    return result == "fails" and order.index(write) < order.index("the record of the exit")


@pytest.mark.parametrize(
    "point", [extended_if(is_like_a_passing_one(point), point) for point in POINTS], ids=" ".join
)
def test_the_command_runs_once_and_its_exit_code_decides(crashed, point):
    team, passes = crashed[point], point[2] == "passes"
    status = team.ended("fix")
    assert status["phase"] == ("Succeeded" if passes else "Failed"), status["message"]
    assert env_of(team.get("Deployment", "web")) == ({"QUEUE": "orders"} if passes else {})
    assert status["result"]["output"].count("kwok plays this pod") == 1
    assert not pod_of_test(team)
    assert eventually(lambda: runs(team), what="the Event") == 1


@pytest.mark.usefixtures("crashed")
def test_a_pod_that_a_stalled_operator_creates_afterward_never_starts(cluster, stack, proxy):
    team, has_ended = planned(cluster, stack, "passes"), Event()

    async def after_the_end(exchange):
        await asyncio.to_thread(has_ended.wait, 80)
        return await exchange.passed_on()

    creation = proxy.inject(Fault(of(team.namespace, sends("POST")), after_the_end))
    team.approve("fix")
    eventually(lambda: creation.met, what="the creation to be under way")
    open_second_namespace(cluster, "countersign-tests")
    twin = start_operator(cluster, stack, proxy, "twin", COUNTERSIGN_NAMESPACE="countersign-tests")
    eventually(lambda: leads(twin), what="both to lead")
    assert team.ended("fix")["phase"] == "Succeeded"
    has_ended.set()
    name = eventually(lambda: pod_of_test(team), what="the late pod")["metadata"]["name"]
    late = team.becomes("Pod", name, lambda live: "SchedulingGated" in str(live), "to wait")
    assert "nodeName" not in late["spec"]
    assert runs(team) == 1
