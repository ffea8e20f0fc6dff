"""During an upgrade, the real operator of a release and this one take turns as leader."""

import json
from collections.abc import Iterator

import pytest

from devcluster import Cluster, Options, start
from devcluster.install import USERS_MANIFEST
from tests.conftest import OPERATOR_ENV
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import Team, condition
from tests.support.releases import released

WITHOUT_CONDITIONS = "0.11.0"
"""The last release whose requests lack the condition Ready, and whose plans show old variables."""


@pytest.fixture
def bare() -> Iterator[Cluster]:
    with start(Options(install=False)) as cluster:
        cluster.kubectl("apply", "--filename", USERS_MANIFEST)
        yield cluster


def scale(name):
    return f"kubectl scale deployment/{name} --replicas=2"


def summing_up(team, name):
    """Wait for a request's conditions, and return those that Helm and Flux read and are true."""
    status = team.when(name, lambda status: condition(status, "Ready"), "to have its conditions")
    assert "observedGeneration" not in status
    kinds = ("Ready", "Reconciling", "Stalled")
    return [kind for kind in kinds if condition(status, kind).get("status") == "True"]


def test_each_request_runs_once_while_the_latest_release_and_this_version_take_turns(
    bare, tmp_path
):
    names = ("before", "half", "during", "new")
    bare.install(released.check_out(tmp_path / "old", released.LATEST) / "manifests/cluster")
    team = Team.new(bare)
    for name in names:
        team.deploy(name, replicas=1)
    quick = {"COUNTERSIGN_CHECK_HELPED": "false", "COUNTERSIGN_OBSERVE_SECONDS": "0"}

    with released.operator(bare, released.LATEST, **quick):
        apply_policy(team, signatures=2, match={"targetNames": ["half"]})
        team.executed("before", action=scale("before"))
        before = team.when("before", lambda status: status.get("completedOn"), "to be complete")
        team.propose("half", action=scale("half"))
        digest = team.planned("half")["plan"]["digest"]
        team.sign("half")
        bare.install(released.ROOT / "manifests/cluster")
        assert team.executed("during", action=scale("during"))["phase"] == "Succeeded"

    bare.start_operator(env=OPERATOR_ENV)
    team.sign("half", user="bob")
    half = team.ended("half")
    assert (half["plan"]["digest"], half["approval"]["signers"]) == (digest, ["alice", "bob"])
    assert {half["phase"], team.executed("new", action=scale("new"))["phase"]} == {"Succeeded"}
    assert team.request("before")["status"] == before
    assert [team.get("Deployment", name)["metadata"]["generation"] for name in names] == [2] * 4


@pytest.mark.extended
def test_each_request_runs_once_and_the_old_operator_runs_no_new_plan(bare, tmp_path):
    names = ("before", "half", "during", "denied", "new")
    bare.install(released.check_out(tmp_path / "old", WITHOUT_CONDITIONS) / "manifests/cluster")
    team = Team.new(bare)
    for name in names:
        team.deploy(name, replicas=1)

    def complete(name):
        return team.when(name, lambda status: status.get("completedOn"), "to be complete")

    with released.operator(bare, WITHOUT_CONDITIONS, COUNTERSIGN_CHECK_HELPED="false"):
        apply_policy(team, signatures=2, match={"targetNames": ["half"]})
        team.executed("before", action=scale("before"))
        before = complete("before")
        team.propose("half", action=scale("half"))
        digest = team.planned("half")["plan"]["digest"]
        team.sign("half")
        bare.install(released.ROOT / "manifests/cluster")
        team.executed("during", action=scale("during"))
        team.propose("denied", action=scale("denied"))
        team.planned("denied")
        team.sign("denied", decision="Deny")
        assert [complete(name)["observedGeneration"] for name in ("during", "denied")] == [-1, -1]

    bare.start_operator(env=OPERATOR_ENV)
    team.propose("new", action=scale("new"), rollbackOnFailure=True, observeFor="1s")
    assert {name: summing_up(team, name) for name in names[1:]} == {
        "half": ["Reconciling"],
        "during": ["Ready"],
        "denied": ["Stalled"],
        "new": ["Reconciling"],
    }

    with released.operator(bare, WITHOUT_CONDITIONS):  # A standby takes the Lease.
        for name in ("half", "new"):
            team.sign(name, user="bob")
            team.assert_event(name, "Unreadable")
        # It plans a later request, so it has seen those approvals.
        team.propose("later", action=scale("denied"))
        team.planned("later")
        assert {team.request(name)["status"]["phase"] for name in ("half", "new")} == {"Pending"}

    half = team.ended("half")
    assert (half["plan"]["digest"], half["approval"]["signers"]) == (digest, ["alice", "bob"])
    assert (half["phase"], team.ended("new")["phase"]) == ("Succeeded", "Succeeded")
    assert team.request("before")["status"] == before
    changes = [team.get("Deployment", name)["metadata"]["generation"] - 1 for name in names]
    assert changes == [1, 1, 1, 0, 1]


@pytest.mark.extended
def test_a_plan_that_shows_what_is_now_hidden_keeps_its_approval(bare, tmp_path):
    bare.install(released.check_out(tmp_path / "old", WITHOUT_CONDITIONS) / "manifests/cluster")
    team = Team.new(bare, account="all")
    main = {"name": "main", "args": ["--url=https://new"], "env": [{"name": "A", "value": "b"}]}
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [main]}}}})
    actions = {
        "variable": "kubectl set env deployment/variable A=b",
        "patched": f"kubectl patch deployment/patched -p '{patch}'",
        "returned": "kubectl rollout undo deployment/returned",
        "hotfixed": "kubectl set env deployment/hotfixed A=b",
    }
    for name in actions:
        team.deploy(name, replicas=1)
        for value in ("https://older", f"sk_{'live'}_{'a1' * 12}"):
            team.kubectl("set", "env", f"deployment/{name}", f"A={value}")
            team.settled(name)

    with released.operator(bare, WITHOUT_CONDITIONS):
        for name, action in actions.items():
            team.propose(name, action=action)
            assert "sk_live_" in str(team.planned(name)["plan"])

    bare.install(released.ROOT / "manifests/cluster")
    bare.start_operator(env=OPERATOR_ENV)
    team.kubectl("set", "env", "deployment/hotfixed", "A=https://hotfix")
    for name in actions:
        team.approve(name)
    for name in ("variable", "patched", "returned"):
        status = team.ended(name)
        assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1)
    assert team.planned("hotfixed", revision=2)["phase"] == "Pending"
