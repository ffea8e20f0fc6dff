"""kill -9 at each boundary of each operation on an Argo Rollout: its command is given once."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from devcluster import Cluster
from devcluster.system.processes import Process
from tests.support.cluster.own_operators import kill, without_operator
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, is_effect, is_final_status, is_watch, of
from tests.support.network.fault_proxy import Asked, Fault, refused
from tests.support.services.argo_rollouts import paused_canary, reaches

REQUEST = "do-it"
ENV = {"COUNTERSIGN_REQUEST_TIMEOUT": "200", "COUNTERSIGN_PARALLEL": "64"}
AFTERWARD = {
    "abort": {"phase": "Degraded", "abort": True},
    "retry": {"phase": "Paused", "currentStepIndex": 1},
    "promote": {"phase": "Paused", "currentStepIndex": 2},
    "restart": {"phase": "Paused", "currentStepIndex": 1},
}


def is_command(asked: Asked) -> bool:
    """The write that the controller acts on."""
    return is_effect(asked) and (asked.path.endswith("/status") or b"restartAt" in asked.body)


BOUNDARIES: dict[str, tuple[Callable[[Asked], bool], bool]] = {
    "before-the-stamp": (is_effect, False),
    "before-the-command": (is_command, False),
    "after-the-command": (is_command, True),
    "in-verification": (lambda asked: is_watch(asked) or is_final_status(asked), False),
}
"""The request to hold, and whether the API server executes it first."""
RETRYING = "in-a-retry-delay"
Key = tuple[str, str, bool]
KEYS: list[Key] = [
    *((verb, boundary, False) for verb in AFTERWARD for boundary in (*BOUNDARIES, RETRYING)),
    *(("promote", boundary, True) for boundary in ("before-the-command", "after-the-command")),
]
"""The verb, the boundary, and whether the operation is a step."""
OVERTAKEN: Key = ("abort", "after-the-command", True)
"""A user retries this one while no operator runs."""


def _begin(cluster: Cluster, key: Key) -> Team:
    verb, _, is_step = key
    team = Team.new(cluster, account="all")
    paused_canary(team)
    if verb == "retry":
        team.patch("Rollout", "web", {"status": {"abort": True}}, sub="status")
        reaches(team, "Degraded", replicas=2)
    action = f"kubectl argo rollouts {verb} web"
    spec = steps(action) if is_step else {"action": action}
    team.propose(REQUEST, retry={"limit": 2, "delay": "30s"}, **spec)
    team.planned(REQUEST)
    return team


def _arm(proxy: EffectProxy, boundary: str, team: Team) -> Callable[[], object]:
    """Returns whether the operation has reached the boundary."""
    if boundary == RETRYING:
        proxy.inject(Fault(of(team.namespace, is_command), refused(503)))
        return lambda: team.request(REQUEST)["status"].get("attempts")
    fits, acted = BOUNDARIES[boundary]
    hold = proxy.hold(of(team.namespace, fits), acted=acted)
    return lambda: hold.reached


@pytest.fixture(scope="module")
def crashed(
    cluster: Cluster, rollouts_controller: Process
) -> Iterator[tuple[dict[Key, Team], EffectProxy]]:
    """All requests after the crash and the next start."""
    keys = [*KEYS, OVERTAKEN]
    with without_operator(cluster), EffectProxy(cluster) as proxy, ThreadPoolExecutor(8) as pool:
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        operator = cluster.start_operator(name="crash", env=env)
        try:
            teams = dict(zip(keys, pool.map(lambda key: _begin(cluster, key), keys), strict=True))
            arrived = [_arm(proxy, key[1], team) for key, team in teams.items()]
            list(pool.map(lambda team: team.approve(REQUEST), teams.values()))
            eventually(lambda: all(each() for each in arrived), what="all to reach their boundary")
            kill(cluster, operator)
            reaches(teams[OVERTAKEN], "Degraded", replicas=2)
            teams[OVERTAKEN].patch("Rollout", "web", {"status": {"abort": False}}, sub="status")
            reaches(teams[OVERTAKEN], "Paused", currentStepIndex=1)
            proxy.calm()
            operator.start()
            operator.wait_until_ready()
            yield teams, proxy
        finally:
            operator.terminate()


@pytest.mark.parametrize("key", KEYS, ids=lambda key: f"{key[0]}-{key[1]}{'-step' * key[2]}")
def test_an_operation_is_executed_once_and_succeeds(
    crashed: tuple[dict[Key, Team], EffectProxy], key: Key
) -> None:
    teams, proxy = crashed
    status = teams[key].ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert status["result"]["changed"] is True
    # The stamp and the command are separate writes, except in a restart.
    assert proxy.effects[teams[key].namespace] == (1 if key[0] == "restart" else 2)
    assert AFTERWARD[key[0]].items() <= teams[key].get("Rollout", "web")["status"].items()


def test_a_later_retry_by_a_user_is_not_aborted_again(
    crashed: tuple[dict[Key, Team], EffectProxy],
) -> None:
    teams, proxy = crashed
    team = teams[OVERTAKEN]
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    assert "It is unknown whether the change was applied" in status["message"]
    assert proxy.effects[team.namespace] == 2
    assert not team.get("Rollout", "web")["status"].get("abort")
