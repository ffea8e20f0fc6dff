"""A leader that stalls in the middle of a step, and continues after another has taken over."""

import signal
from contextlib import ExitStack
from pathlib import Path

from devcluster import Cluster
from tests.chaos.conftest import SETTINGS, StartOperator
from tests.support.cases.objects import apply
from tests.support.cluster.steps import states
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, of
from tests.support.network.fault_proxy import Answer, Asked, Exchange, Fault

SERVICE = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"name": "temporary"},
    "spec": {"ports": [{"port": 80}]},
}
STEPS = [{"operation": apply(SERVICE)}, {"action": "kubectl delete service/temporary"}]
WITHOUT_EXIT = "import os; os._exit = lambda status: None"
"""The step races with the thread that exits after the Lease is lost. This lets the step win."""


def is_last_read_before_a_change(asked: Asked) -> bool:
    return asked.path.endswith("/serviceaccounts/countersign-executor")


def test_a_former_leader_does_not_create_what_a_later_step_has_deleted(
    cluster: Cluster, start_operator: StartOperator, tmp_path: Path
) -> None:
    (tmp_path / "sitecustomize.py").write_text(WITHOUT_EXIT)
    direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
    with EffectProxy(cluster) as proxy, ExitStack() as stack:
        env = {
            "KUBECONFIG": str(proxy.kubeconfig(direct)),
            "PYTHONPATH": str(tmp_path),
            "COUNTERSIGN_REQUEST_TIMEOUT": "300",
        }
        leader, team = start_operator("stalled", SETTINGS | env), Team.new(cluster, "all")
        stack.callback(team.clean_up)
        stack.callback(leader.kill)
        team.propose("fix", steps=STEPS)
        team.planned("fix")

        async def stall(exchange: Exchange) -> Answer:
            leader.signal(signal.SIGSTOP)
            return await exchange.passed_on()

        read = proxy.inject(Fault(of(team.namespace, is_last_read_before_a_change), stall))
        team.approve("fix")
        eventually(lambda: read.met, what="the leader to stall")
        assert states(team.request("fix")["status"]) == [(0, "Started")]
        start_operator("successor")
        status = team.ended("fix")
        assert status["phase"] == "Succeeded"

        leader.signal(signal.SIGCONT)
        assert leader.terminate() == 0  # It first finishes its attempt.
        assert proxy.effects[team.namespace] == 0
        assert team.find("Service", "temporary") is None
        assert team.request("fix")["status"] == status
