"""kill -9 at each boundary of a sync and of a rollback, as in ``chaos/test_crash_matrix.py``."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from itertools import product
from pathlib import Path

from devcluster import Cluster, OperatorProcess
from devcluster.argocd import ArgoCD
from tests.argocd.syncing import ManualSync, settings
from tests.support.cluster.own_operators import kill, without_operator
from tests.support.cluster.team import STAMP, Team
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, is_effect, is_final_status, of
from tests.support.network.fault_proxy import Fault, refused
from tests.support.services.gitops import Repository

BOUNDARIES = ("before-the-effect", "after-the-effect", "in-verification", "in-a-retry-delay")
ENV = {"COUNTERSIGN_REQUEST_TIMEOUT": "90", "COUNTERSIGN_PARALLEL": "64"}


@dataclass(frozen=True)
class Interrupted:
    verb: str
    boundary: str
    manual: ManualSync

    @property
    def team(self) -> Team:
        return self.manual.team

    def begin(self, blue: str, green: str) -> None:
        self.manual.create()
        self.manual.allow()
        self.manual.sync_by_hand(blue)
        self.manual.compared(green)
        back = " 0" if self.verb == "rollback" else ""
        action = f"argocd app {self.verb} {self.team.namespace}{back}"
        self.team.propose("r", action=action, retry={"limit": 2, "delay": "3s"})
        self.team.planned("r")

    def interrupt(self, proxy: EffectProxy) -> Callable[[], object]:
        """Approve the request; the result reports whether it has reached its boundary."""
        name = self.team.namespace
        if self.boundary == "in-a-retry-delay":
            proxy.inject(Fault(of(name, is_effect), refused(503)))
            self.team.approve("r")
            return lambda: self.team.request("r")["status"].get("attempts")
        fits = is_final_status if self.boundary == "in-verification" else is_effect
        hold = proxy.hold(of(name, fits), acted=self.boundary == "after-the-effect")
        self.team.approve("r")
        return lambda: hold.reached


def test_a_sync_and_a_rollback_run_once_through_a_crash(
    cluster: Cluster, operator: OperatorProcess, argocd: ArgoCD, tmp_path: Path
) -> None:
    argocd.check()
    repository = Repository(tmp_path / "repository")
    blue, green = (repository.commit(settings(each)) for each in ("blue", "green"))
    with ExitStack() as stack:
        stack.enter_context(without_operator(cluster))
        proxy = stack.enter_context(EffectProxy(cluster))
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        crashing = cluster.start_operator(name="crash-argocd", env=env)
        stack.callback(crashing.terminate)
        cases = [
            Interrupted(verb, boundary, ManualSync(Team.new(cluster, account="none"), repository))
            for boundary, verb in product(BOUNDARIES, ("sync", "rollback"))
        ]
        with ThreadPoolExecutor(len(cases)) as pool:
            list(pool.map(lambda each: each.begin(blue, green), cases))
        for group in (cases[:-2], cases[-2:]):  # The retry delay must not pass before the crash.
            for arrived in [each.interrupt(proxy) for each in group]:
                eventually(arrived, what="a request to reach its boundary")
        kill(cluster, crashing)
        for each in cases:  # As an ApplicationSet does.
            each.manual.patch({"metadata": {"annotations": {STAMP: None}}})
        proxy.calm()
        crashing.start()
        crashing.wait_until_ready()
        for each in cases:
            status, what = each.team.ended("r"), (each.verb, each.boundary)
            assert status["phase"] == "Succeeded", (what, status["message"])
            assert proxy.effects[each.team.namespace] == 1, what
            assert each.manual.history() == [blue, green if each.verb == "sync" else blue], what
            assert status["result"]["changed"] is True, what
            each.manual.argocd.delete("Application", each.team.namespace)
