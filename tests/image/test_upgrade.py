"""From the first and the latest release to this version, while requests are open."""

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from devcluster import Cluster, Options, start
from devcluster.controllers import NODE_NAME
from devcluster.install import USERS_MANIFEST
from tests.support.cluster.policies import apply_policy, name_of
from tests.support.cluster.team import TERMINAL, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.releases.released import FIRST, LATEST, ROOT, check_out
from tests.support.services.containers import Pod, running
from tests.support.services.images import build_released

HALF_SIGNED, FROZEN, ROLLING, DONE = "half-signed", "frozen", "rolling", "done"
OPEN = {HALF_SIGNED: "Pending", FROZEN: "Pending", ROLLING: "Executing"}
SIGNERS = ("alice", "bob")
NEW = "new"


@dataclass(frozen=True)
class Version:
    """A version of Countersign: its manifests and its image."""

    source: Path
    image: str

    def install(self, cluster: Cluster) -> None:
        cluster.install(self.source / "manifests" / "cluster")


@pytest.fixture(scope="module")
def versions(image: str, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Version]:
    folder = tmp_path_factory.mktemp("released")
    released = {
        each: Version(check_out(folder / each, each), build_released(each))
        for each in (FIRST, LATEST)
    }
    return released | {NEW: Version(ROOT, image)}


@pytest.fixture
def bare() -> Iterator[Cluster]:
    """A cluster in which only the users have their roles."""
    with start(Options(install=False)) as cluster:
        cluster.kubectl("apply", "--filename", USERS_MANIFEST)
        yield cluster


def lead(stack: ExitStack, cluster: Cluster, version: Version) -> Pod:
    """Start an operator, which leads as soon as no other does."""
    deployment = version.source / "manifests" / "operator" / "deployment.yaml"
    # Without POD_ID, the first release does not start in a container.
    return stack.enter_context(running(cluster, deployment, version.image, POD_ID="operator"))


@pytest.mark.parametrize("release", [FIRST, LATEST])
def test_open_requests_are_finished_by_this_version_and_nothing_runs_twice(
    bare: Cluster, versions: dict[str, Version], release: str
) -> None:
    with ExitStack() as stack:
        versions[release].install(bare)
        old = lead(stack, bare, versions[release])
        team = with_open_requests(bare)
        versions[NEW].install(bare)
        new = lead(stack, bare, versions[NEW])
        assert old.stop() == 0
        when_all_requests_are_read(team, new)
        assert phases(team) == {**OPEN, DONE: "Succeeded"}
        bare.kubectl("uncordon", NODE_NAME)
        team.delete("ApprovalPolicy", name_of(team, FROZEN))
        for name in OPEN:
            ended = signed_until_it_ends(team, name)
            assert ended["phase"] == "Succeeded", ended
        revisions = {name: team.revisions(name) for name in (*OPEN, DONE)}
        assert revisions == dict.fromkeys(revisions, 2)


def with_open_requests(cluster: Cluster) -> Team:
    """A namespace with a request in each phase of ``OPEN``, and one that is done."""
    team = Team.new(cluster)
    for name in (*OPEN, DONE):
        team.deploy(name, replicas=1)
    for name in (*OPEN, DONE):
        team.settled(name)
    now = datetime.now(UTC)
    window = {"from": now.isoformat(), "to": (now + timedelta(days=1)).isoformat()}
    apply_policy(team, HALF_SIGNED, signatures=2, match={"targetNames": [HALF_SIGNED]})
    apply_policy(
        team,
        FROZEN,
        freezeWindows=[{"name": "release", "absolute": window}],
        match={"targetNames": [FROZEN]},
    )
    assert team.executed(DONE, action=restart(DONE))["phase"] == "Succeeded"
    cluster.kubectl("cordon", NODE_NAME)  # New pods wait, and with them the rollout.
    for name in OPEN:
        team.propose(name, action=restart(name))
        team.planned(name)
        team.sign(name)
    team.when(HALF_SIGNED, lambda status: status["signed"] == "1/2")
    team.when(FROZEN, lambda status: condition(status, "Approved")["reason"] == "FreezeWindow")
    team.when(ROLLING, lambda status: status["phase"] == "Executing")
    return team


def restart(name: str) -> str:
    return f"kubectl rollout restart deployment/{name}"


def phases(team: Team) -> dict[str, str]:
    requests = team.requests().items()
    return {name: each["status"]["phase"] for name, each in requests if name in (*OPEN, DONE)}


def when_all_requests_are_read(team: Team, leader: Pod) -> None:
    """A new one is planned after those that were there when the leader began."""
    team.propose(leader.name, action=restart(DONE), dryRun=True)
    team.ended(leader.name)


def signed_until_it_ends(team: Team, name: str) -> JsonObject:
    """Approve each plan that waits for approval, and return the last status."""

    def look() -> JsonObject | None:
        request = team.request(name)
        status: JsonObject = request["status"]
        if status["phase"] in TERMINAL:
            return status
        if condition(status, "Approved").get("reason") == "SignaturesMissing":
            signed = {
                each["signer"]
                for each in request["spec"].get("signatures", [])
                if each.get("plan") == status["plan"]["digest"]
            }
            for user in SIGNERS[: status["requiredSignatures"]]:
                if user not in signed:
                    team.sign(name, user=user)
        return None

    return eventually(look, what=f"{name} to end")
