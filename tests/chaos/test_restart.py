"""A new operator process finds what is unfinished and leaves alone what is finished."""

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from countersign.api.approval_request_status import (
    OBSERVED_GENERATION,
    OLD_VALUES_STATE,
    SETBACK_STATE,
    TEMPORARY,
    WITHOUT_COMMANDS,
)
from countersign.policy.facts import history_selectors
from countersign.policy.requirements.limits import FLAPPING_WITHIN
from devcluster import Cluster, OperatorProcess
from tests.chaos.conftest import SETTINGS, StartOperator
from tests.chaos.crowd import Crowd, numbered
from tests.chaos.webhook import cut_off_writes, open_writes
from tests.support.cluster.audit_trail import AuditTrail, is_measuring, now
from tests.support.cluster.caller import place
from tests.support.cluster.own_operators import kill
from tests.support.cluster.policies import delete_policies, name_of, policy_object
from tests.support.cluster.results import step_report
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map

JsonObject = dict[str, Any]


RESTART = "kubectl rollout restart deployment/web"
LONG_AGO = {"status": {"completedOn": "2026-01-01"}}


def is_for_expiry(asked) -> bool:
    fields = (OLD_VALUES_STATE, SETBACK_STATE, OBSERVED_GENERATION, TEMPORARY)
    return any(field in asked.uri for field in fields)


def asked_for(audit: AuditTrail, since_: str) -> list[str]:
    """Field selectors of the requests that the operator has listed or watched since a moment.

    The search for what has expired is left out, because it runs on a timer of its own.
    """
    return [
        parse_qs(urlsplit(asked.uri).query)["fieldSelector"][0].removesuffix(f",{WITHOUT_COMMANDS}")
        for asked in audit.everything_by_operator()
        if asked.resource == "approvalrequests"
        and asked.verb in ("list", "watch")
        and asked.at > since_
        and not is_measuring(asked)
        and not is_for_expiry(asked)
    ]


def waits_for(reason: str, status: JsonObject) -> bool:
    return bool(condition(status, "Approved").get("reason") == reason)


@pytest.mark.extended
def test_a_new_operator_reads_no_request_that_was_complete_long_before(
    cluster: Cluster, start_operator: StartOperator, audit: AuditTrail
) -> None:
    team = Team.new(cluster)
    first = start_operator("first")
    team.deploy("web", replicas=1)
    team.settled()
    assert team.executed("done", action=RESTART)["phase"] == "Succeeded"
    team.propose("refused", action="make it so")
    assert team.ended("refused")["phase"] == "Failed"
    team.propose("waits", action=RESTART)
    team.planned("waits")
    assert first.terminate() == 0
    for name in ("done", "refused"):
        team.by("admin").merge(
            "ApprovalRequest", team.namespace, name, LONG_AGO, sub="status"
        ).accepted()
    moment = now()
    expected = {history_selectors(FLAPPING_WITHIN, datetime.now(UTC))}
    second = start_operator("second")
    expected.add(history_selectors(FLAPPING_WITHIN, datetime.now(UTC)))
    # A new request goes through the same watch: once it is planned, all older ones were seen.
    team.propose("marker", action="make it so")
    assert team.ended("marker")
    second.terminate()
    selectors = asked_for(audit, moment)
    assert tuple(dict.fromkeys(sorted(selectors))) in expected
    answers = {
        item["metadata"]["name"]
        for selector in selectors
        for item in team.by("admin")
        .ask("GET", place("ApprovalRequest", team.namespace), fieldSelector=selector)
        .accepted()["items"]
    }
    assert answers == {"waits", "marker"}
    others = [a for a in audit.by_operator(since=moment) if "marker" not in a.uri]
    others = [a for a in others if not is_for_expiry(a)]
    # Once per start: the open requests, the policies, the recent approvals, and the knowledge.
    started = [a for a in others if "/events" not in a.uri]
    assert sorted({(a.verb, a.resource) for a in started}) == [
        ("list", "approvalpolicies"),
        ("list", "approvalrequests"),
        ("list", "configmaps"),
        ("list", "incidents"),
    ]
    # Those, the compressed knowledge for trust and for the census, and the marker's own Event.
    # Around midnight UTC, there is one more day to list.
    assert len(others) <= 7 + len(set(selectors))


@pytest.mark.extended
def test_executions_before_a_restart_count_for_flapping_cooldowns_and_rates(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    team = Team.new(cluster)
    first = start_operator("before")
    for name in ("web", "db"):
        team.deploy(name, replicas=1)
        team.settled(name)
    for number in range(3):
        assert team.executed(f"r{number}", action=RESTART)["phase"] == "Succeeded"
    assert first.terminate() == 0
    limits = {
        "cooldown": {"match": {"targetNames": ["web"]}, "cooldown": "2h"},
        "rate": {"rateLimit": {"count": 3, "per": "1h"}},
    }
    for name, spec in limits.items():
        team.create(policy_object(name_of(team, name), team.namespace, **spec))
    start_operator("after")
    for name, reason in (("web", "Cooldown"), ("db", "RateLimited")):
        team.propose(name, action=f"kubectl rollout restart deployment/{name}")
        flapping = team.planned(name)["plan"].get("flapping")
        assert (flapping is not None and "web 3 times" in flapping) == (name == "web")
        team.sign(name)
        team.when(name, partial(waits_for, reason))
    delete_policies(team)


# --- Three requests that one crash met at different points ----------------------------------------


@dataclass(frozen=True)
class Crashed:
    """Their outcomes after the next start."""

    crowd: Crowd
    before: dict[str, JsonObject]

    def after(self, name: str) -> JsonObject:
        self.crowd.when_all_ended(name)
        status: JsonObject = self.crowd.request(name)["status"]
        return status


@pytest.fixture(scope="module")
def crashed(cluster: Cluster) -> Iterator[Crashed]:
    with ExitStack() as stack:
        operator = cluster.start_operator(name="crashes", env=SETTINGS)
        stack.callback(operator.terminate)
        crowd = stack.enter_context(Crowd.gathered(cluster, ["retried", "expires"]))
        crowd.deploy("changed", replicas=1, minReadySeconds=500)  # Its verification lasts.
        crowd.propose("changed", action="kubectl scale deployment/changed --replicas=3")
        crowd.propose("retried", retry={"limit": 1, "delay": "3s"})
        crowd.when_all_planned("changed", "retried")
        cut_off_writes(crowd.team, "retried")
        stack.callback(open_writes, crowd.team)
        crowd.sign("changed", "retried")
        eventually(lambda: crowd.statuses()["changed"]["phase"] == "Executing", what="Executing")
        eventually(lambda: crowd.statuses()["retried"].get("attempts"), what="a failed attempt")
        crowd.propose("expires", expiresAfter="12s")
        crowd.when_all_planned("expires")
        kill(cluster, operator)
        crowd.team.kubectl("scale", "deployment/changed", "--replicas=5")
        expires = datetime.fromisoformat(crowd.statuses()["expires"]["expiresAt"])
        eventually(lambda: datetime.now(UTC) > expires, what="its time to be over")
        before = crowd.statuses()
        operator.start()
        yield Crashed(crowd, before)


@pytest.mark.extended
def test_what_expired_while_no_operator_ran_is_found(crashed: Crashed) -> None:
    assert crashed.before["expires"]["phase"] == "Pending"
    assert crashed.after("expires")["phase"] == "Expired"


def test_a_later_change_by_a_user_is_not_overwritten(crashed: Crashed) -> None:
    assert crashed.before["changed"]["phase"] == "Executing"
    status = crashed.after("changed")
    assert crashed.crowd.deployments()["changed"]["spec"]["replicas"] == 5
    assert status["phase"] == "Succeeded"
    assert condition(status, "Verified") == {}
    assert "it was scaled to 5 since" in step_report(status)


def test_a_crash_gives_no_one_more_attempts(crashed: Crashed) -> None:
    assert len(crashed.before["retried"]["attempts"]) == 1
    status = crashed.after("retried")
    assert status["phase"] == "Failed"
    assert condition(status, "Executed")["reason"] == "RetriesExhausted"
    assert len(status["attempts"]) == 2
    assert crashed.crowd.revisions()["retried"] == 1


TOGETHER = 200
MOST_MEGABYTES = 35
"""The growth over an idle process. Without any limits it is 60."""


def peak_megabytes(operator: OperatorProcess) -> int:
    """The most memory (RSS) that the process has held so far."""
    status = Path(f"/proc/{operator.pid}/status").read_text()
    kilobytes = next(line.split()[1] for line in status.splitlines() if line.startswith("VmHWM"))
    return int(kilobytes) // 1024


@pytest.mark.extended
def test_hundreds_of_simultaneous_approvals_use_little_memory(
    cluster: Cluster, start_operator: StartOperator
) -> None:
    names = numbered(TOGETHER)
    with Crowd.gathered(cluster, names) as crowd:
        planner = start_operator("planner")
        idle = peak_megabytes(planner)
        crowd.propose(*names, verify={"enabled": False})
        crowd.when_all_planned(*names)
        assert planner.terminate() == 0
        crowd.sign(*names)
        operator = start_operator("finds them")
        crowd.when_all_ended(*names)
        assert peak_megabytes(operator) - idle < MOST_MEGABYTES


@pytest.mark.extended
def test_a_wait_outlives_its_operator(cluster: Cluster, start_operator: StartOperator) -> None:
    team = Team.new(cluster, "all")
    first = start_operator("first")
    team.deploy("web", replicas=1)
    team.create(config_map("gate"))
    wait = "kubectl wait --for=delete configmap/gate --timeout=5m"
    team.propose("fix", **steps(RESTART, wait, "kubectl scale deployment/web --replicas=2"))
    team.planned("fix")
    team.approve("fix")
    team.when("fix", lambda status: "waitingSince" in str(status.get("progress")))
    kill(cluster, first)
    start_operator("second")
    assert team.get("Deployment", "web")["spec"]["replicas"] == 1
    team.delete("ConfigMap", "gate")
    assert team.ended("fix")["phase"] == "Succeeded"
    assert (team.get("Deployment", "web")["spec"]["replicas"], team.revisions()) == (2, 2)
