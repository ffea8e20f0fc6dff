"""kill -9 at each boundary of each operation: it runs once, ends correctly and overwrites nothing.

One run takes all operations to the same boundary, where the proxy holds them. The operator is
killed, and a new one has to recover from that state.
"""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any

import pytest

from devcluster import Cluster, OperatorProcess
from tests.chaos.conftest import SETTINGS
from tests.chaos.stays import EXEC, OPERATIONS, REPEATABLE, REQUEST, Stay, named, wait_for_the_end
from tests.support.cases import Case, state_of
from tests.support.cluster.own_operators import kill
from tests.support.cluster.team import TERMINAL, Team, condition
from tests.support.eventually import eventually
from tests.support.network.effect_proxy import EffectProxy, is_effect, is_final_status, is_watch, of
from tests.support.network.fault_proxy import Fault, refused
from tests.support.tiers import extended_if, selected_cases

RETRY = {"limit": 2, "delay": "3s"}
BOUNDARIES = ("before-the-effect", "after-the-effect", "in-verification", "in-a-retry-delay")
ENV = {
    **SETTINGS,
    "COUNTERSIGN_REQUEST_TIMEOUT": "90",  # Held requests must not time out.
    "COUNTERSIGN_PARALLEL": "64",
}
TOUCHED = tuple(
    case for case in REPEATABLE if isinstance(case.later_change, tuple) and case.name != "run-job"
)
"""Operations whose effect a user can change by hand afterwards."""
AT_EACH_BOUNDARY = ("scale-Deployment", "run-job", "delete-Pod", "drain")
"""A patch, a creation, a deletion and several effects. CI kills the others only after the effect,
where each has to recognize its own change."""
CRASHES = [
    extended_if(
        boundary != "after-the-effect" and case.name not in AT_EACH_BOUNDARY,
        boundary,
        case,
        name=f"{boundary}-{case.name}",
    )
    for boundary in BOUNDARIES
    for case in REPEATABLE
]


@dataclass(frozen=True)
class Crash:
    """All of them, after the crash and the next start."""

    boundary: str
    stays: dict[str, Stay]
    operator: OperatorProcess

    def of(self, case: Case, *, touched: bool = False) -> Stay:
        return self.stays[_key(case, touched=touched)]


def _key(case: Case, *, touched: bool) -> str:
    return f"{case.name}-touched" if touched else case.name


def _arrived_at(boundary: str, proxy: EffectProxy, stays: list[Stay]) -> Any:
    """Arm the proxy. The result reports when every operation has reached the boundary."""
    teams = {stay.team.namespace for stay in stays}
    if boundary == "in-a-retry-delay":
        for stay in stays:
            proxy.inject(Fault(of(stay.team.namespace, is_effect), refused(503)))

        def failed_once() -> bool:
            statuses = [stay.team.request(REQUEST).get("status") or {} for stay in stays]
            return all(each.get("attempts") for each in statuses)

        return failed_once
    fits = {
        "before-the-effect": is_effect,
        "after-the-effect": is_effect,
        "in-verification": lambda asked: is_watch(asked) or is_final_status(asked),
    }[boundary]
    hold = proxy.hold(fits, acted=boundary == "after-the-effect")
    return lambda: teams <= hold.reached


def _standing(stays: list[Stay], operator: OperatorProcess) -> str:
    """The state of each operation, and the operator's last output."""
    statuses = {stay.case.name: stay.team.request(REQUEST).get("status") or {} for stay in stays}
    lines = [
        f"{name}: {status.get('phase')}, {len(status.get('attempts') or [])} attempts, "
        f"{status.get('message')}"
        for name, status in statuses.items()
    ]
    return "\n".join(["they are:", *lines, "its log ends:", operator.log_path.read_text()[-6000:]])


@pytest.fixture(scope="module")
def crash(request: pytest.FixtureRequest, cluster: Cluster) -> Iterator[Crash]:
    boundary: str = request.param
    selected = [test.get("case") for test in selected_cases(request) if test["crash"] == boundary]
    wanted = [(case, False) for case in OPERATIONS if case is EXEC or case in selected]
    if boundary == "after-the-effect":
        wanted += [(case, True) for case in TOUCHED]
    with ExitStack() as stack:
        proxy = stack.enter_context(EffectProxy(cluster))
        direct = cluster.service_account_kubeconfig("countersign-system", "countersign-operator")
        env = {**ENV, "KUBECONFIG": str(proxy.kubeconfig(direct))}
        operator = cluster.start_operator(name=f"crash-{boundary}", env=env)
        stack.callback(operator.terminate)
        pool = stack.enter_context(ThreadPoolExecutor(8))
        teams = list(pool.map(lambda _: Team.new(cluster, account="all"), wanted))
        stack.callback(lambda: list(pool.map(Team.clean_up, teams)))
        stays = [
            Stay(case, team, RETRY, touched)
            for (case, touched), team in zip(wanted, teams, strict=True)
        ]
        list(pool.map(Stay.begin, stays))
        arrived = _arrived_at(boundary, proxy, stays)
        list(pool.map(Stay.sign, stays))
        try:
            eventually(arrived, what=f"every operation to be {boundary}")
        except AssertionError as error:
            raise AssertionError(f"{error}; {_standing(stays, operator)}") from None
        kill(cluster, operator)
        list(pool.map(Stay.touch, stays))
        proxy.calm()
        operator.start()
        operator.wait_until_ready()
        wait_for_the_end(cluster, stays, proxy.effects)
        yield Crash(boundary, {_key(s.case, touched=s.touched): s for s in stays}, operator)


@pytest.mark.parametrize(("crash", "case"), CRASHES, indirect=["crash"], scope="module")
def test_an_operation_is_executed_once_and_succeeds(crash: Crash, case: Case) -> None:
    stay = crash.of(case)
    stay.assert_done_once(retries=int(crash.boundary == "in-a-retry-delay"))
    assert crash.operator.alive()


@pytest.mark.parametrize("crash", BOUNDARIES, indirect=True)
def test_a_command_never_runs_twice_and_an_unknown_outcome_is_reported(crash: Crash) -> None:
    stay = crash.of(EXEC)
    assert stay.status["phase"] == "Failed"
    ran = {"after-the-effect": 1, "in-verification": 1}.get(crash.boundary, 0)
    assert stay.effects == ran
    reason = condition(stay.status, "Executed")["reason"]
    if crash.boundary == "in-a-retry-delay":
        # Rejected before it began: it is known not to have run, and cannot be repeated.
        assert reason != "OutcomeUnknown"
    else:
        assert reason == "OutcomeUnknown"
        assert "It is unknown whether the command has run" in stay.status["message"]


@pytest.mark.parametrize("crash", ["after-the-effect"], indirect=True)
@pytest.mark.parametrize("case", TOUCHED, ids=named)
def test_a_later_change_by_a_user_is_not_overwritten(crash: Crash, case: Case) -> None:
    stay = crash.of(case, touched=True)
    assert stay.status["phase"] in TERMINAL
    assert state_of(case.seen(stay.team)) == stay.by_hand
    assert stay.effects == 1
