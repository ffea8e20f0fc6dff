"""An operator on a machine whose clock is a month ahead, and the one that comes after it."""

import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from devcluster import Cluster, OperatorProcess
from tests.chaos.conftest import SETTINGS, StartOperator
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team

_SOURCE = """
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now) {
    int failed = syscall(SYS_clock_gettime, clock, now);
    if (!failed && clock == CLOCK_REALTIME) now->tv_sec += AHEAD;
    return failed;
}
"""


def clock_ahead(by: timedelta, folder: Path) -> dict[str, str]:
    """Environment variables that put the wall clock of a program ahead; the monotonic one is right."""
    library = folder / "clock.so"
    flags = ("-shared", "-fPIC", f"-DAHEAD={int(by.total_seconds())}")
    subprocess.run(
        ["cc", *flags, "-x", "c", "-", "-o", library], input=_SOURCE, text=True, check=True
    )
    return {"LD_PRELOAD": str(library)}


MONTH = timedelta(days=30)
RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def team(cluster: Cluster) -> Iterator[Team]:
    """A Deployment. Policies are deleted after the test."""
    team = Team.new(cluster)
    team.deploy("web", replicas=1)
    team.settled()
    yield team
    delete_policies(team)


@pytest.fixture
def ahead(start_operator: StartOperator, tmp_path: Path) -> OperatorProcess:
    return start_operator("ahead", SETTINGS | clock_ahead(MONTH, tmp_path))


def test_cooldown_and_rate_limit_are_counted_from_the_real_time_of_an_execution(
    team: Team, ahead: OperatorProcess, start_operator: StartOperator
) -> None:
    apply_policy(team, cooldown="5s", rateLimit={"count": 1, "per": "5s"})
    status = team.executed("first", action=RESTART)
    assert status["phase"] == "Succeeded"
    since = datetime.now(UTC) - datetime.fromisoformat(status["approvedAt"])
    assert timedelta(seconds=-2) < since < timedelta(minutes=1)
    assert ahead.terminate() == 0
    start_operator("right")
    assert team.executed("second", action=RESTART)["phase"] == "Succeeded"


@pytest.mark.extended
def test_a_pending_request_does_not_expire_before_its_time(
    team: Team, ahead: OperatorProcess, start_operator: StartOperator
) -> None:
    team.propose("restart", action=RESTART, expiresAfter="1h")
    team.planned("restart")
    assert ahead.terminate() == 0
    start_operator("right")
    team.sign("restart")
    assert team.ended("restart")["phase"] == "Succeeded"
