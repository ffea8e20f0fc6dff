"""kill -9 around the copy of a ConfigMap, its restore, the repeated restart and a stuck pod's deletion.

As in `test_steps.py`, the proxy holds each request at another point, and one crash interrupts all.
"""

import json
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from tests.chaos.conftest import SETTINGS
from tests.support.cluster.own_operators import kill
from tests.support.cluster.results import health_and_change
from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, is_write, of
from tests.support.objects.workloads import config_map, workload

pytestmark = pytest.mark.timeout(900)  # The first test sets up all requests.
ACTIONS = (
    """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'""",
    "kubectl set resources statefulset/db --requests=cpu=9000",
)
"""The second step fails, because its pod fits on no node."""
WRITES = ("copy", "change", "release", "reverse", "restore", "restart", "deletion of the pod")
RECORDS = {"copyUid": "steps", "startedAt": "restarts", "recovered": "recovery"}
ENV = {**SETTINGS, "COUNTERSIGN_REQUEST_TIMEOUT": "120", "COUNTERSIGN_PARALLEL": "64"}
POINTS = [
    (when, what)
    for what in (*WRITES, *RECORDS)
    for when in ("before", "after")
    if what not in ("release", "reverse")
]


def is_at(what, effects, asked) -> bool:
    if what in WRITES:
        return is_write(asked) and effects == WRITES.index(what)
    is_status = asked.method == "PATCH" and asked.path.endswith("/status")
    progress = json.loads(asked.body)["status"].get("progress", {}) if is_status else {}
    return any(what in entry for entry in progress.get(RECORDS[what]) or ())


def planned(cluster, stack) -> Team:
    team, database = Team.new(cluster, "all"), workload("StatefulSet", "db")
    stack.callback(team.clean_up)
    container = database["spec"]["template"]["spec"]["containers"][0]
    container["envFrom"] = [{"configMapRef": {"name": "settings"}}]
    team.create(config_map(pool="5"))
    team.add(database)
    team.propose("fix", **steps(*ACTIONS, rollbackOnFailure=True, verify={"timeout": "20s"}))
    team.planned("fix")
    return team


@pytest.fixture(scope="module")
def crashed(cluster):
    """The proxy, and the namespace for each point after the crash. The next operator runs."""
    with ExitStack() as stack:
        proxy = stack.enter_context(EffectProxy(cluster, is_write))
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        operator = cluster.start_operator(name="rollback", env=env)
        stack.callback(operator.terminate)
        with ThreadPoolExecutor(8) as pool:
            teams = dict(
                zip(POINTS, pool.map(lambda _: planned(cluster, stack), POINTS), strict=True)
            )
            holds = {}
            for (when, what), team in teams.items():

                def fits(asked, what=what, namespace=team.namespace):
                    return is_at(what, proxy.effects[namespace], asked)

                holds[when, what] = proxy.hold(of(team.namespace, fits), acted=when == "after")
            list(pool.map(lambda team: team.approve("fix"), teams.values()))
        for point, hold in holds.items():
            eventually(lambda hold=hold: hold.reached, what=" ".join(point))
        kill(cluster, operator)
        proxy.calm()
        operator.start()
        operator.wait_until_ready()
        yield proxy, teams


@pytest.mark.parametrize("point", POINTS, ids=" ".join)
def test_nothing_runs_twice_and_no_copy_is_left_behind(crashed, point):
    proxy, team = crashed[0], crashed[1][point]
    status = team.ended("fix")
    assert health_and_change(status) == ("Healthy", "RolledBack"), status["message"]
    assert sorted(states(status, "rollback")) == [(0, "Succeeded"), (1, "Succeeded")]
    assert team.get("ConfigMap", "settings")["data"] == {"pool": "5"}
    assert team.get("StatefulSet", "db")["metadata"]["generation"] == 4
    assert proxy.effects[team.namespace] == len(WRITES)

    def names():
        return Counter(c["metadata"]["name"].partition("-")[0] for c in team.every("ConfigMap"))

    assert names()["countersign"] == 1
    team.delete("ApprovalRequest", "fix")
    eventually(lambda: not names()["countersign"], what="the copy to be deleted")
