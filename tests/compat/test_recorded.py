"""What ``scenario.py`` has left with each release continues to work under this version."""

import asyncio
import os
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from countersign.api.approval_request import ApprovalRequest
from devcluster import Cluster, Options, start
from tests.compat.recorded_cluster import Upgrade, release_of, restoring, upgraded_from
from tests.compat.scenario import NEW_BANNER, OLD_BANNER, install_relay
from tests.support.cluster.caller import OWN, Answer, Caller, request_object
from tests.support.cluster.holds import argo_cd_applies, in_git, lines, outcome
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.pipeline import approvable, run_pipeline
from tests.support.cluster.plugin import People
from tests.support.cluster.pod_accounts import run_as_pod, with_token
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.steps import env_of, states
from tests.support.cluster.team import STAMP, TERMINAL, JsonObject, condition
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.objects.workloads import config_map, workload
from tests.support.releases.promises import missing
from tests.support.releases.released import ROOT, is_before
from tests.support.releases.stored import (
    FOLDER,
    RECORDED,
    key_of,
    removing_new_objects,
    restore,
    stored,
)
from tests.support.services import databases

# The first test of a release also removes the previous one, and restores its own.
pytestmark = pytest.mark.timeout(900)


@pytest.fixture(scope="module")
def plane() -> Iterator[Cluster]:
    with start(Options(commands=True)) as cluster:
        install_relay(cluster, ROOT)
        cluster.controller_manager.kill()  # See upgraded_from.
        yield cluster


@pytest.fixture(scope="module")
def postgresql(tmp_path_factory: pytest.TempPathFactory) -> Iterator[databases.Server]:
    with databases.running(str(os.getpid()), tmp_path_factory.mktemp("locks")) as server:
        yield server


@pytest.fixture(scope="module")
def upgrade(request: pytest.FixtureRequest, plane: Cluster) -> Iterator[Upgrade]:
    """It has the namespaces that the release's selected tests name in ``restoring``."""
    tests = (test for test in request.session.items if release_of(test) == request.param)
    namespaces = {*test.get_closest_marker("restores").args for test in tests}
    with upgraded_from(plane, request.param, namespaces) as upgrade:
        yield upgrade


def planned_steps(status: JsonObject) -> list[JsonObject]:
    """The steps of a recorded sequence, without the first, which only stopped older operators."""
    return [step for step in status["plan"]["steps"] if "format" in step]


@pytest.mark.parametrize("release", RECORDED)
def test_the_api_server_returns_stored_objects_unchanged(release: str, plane: Cluster) -> None:
    """It runs before the tests with ``restoring``, so no operator changes the objects."""
    ours = [item for item in stored("objects", release) if item["apiVersion"] == OWN]
    with removing_new_objects(plane):
        restore(plane, ours)
        kinds = {item["kind"] for item in ours}
        served = {key_of(item): item for kind in kinds for item in Caller(plane).every(kind)}
    for item in ours:
        old = {part: item[part] for part in ("spec", "status") if part in item}
        assert list(missing(old, served[key_of(item)])) == [], key_of(item)


# --- Requests that have not ended -----------------------------------------------------------------


@restoring("open", "done", "protected")
@for_each(
    ("name", "targets"),
    [
        ("open/half-approved", ["web"]),
        ("open/half-approved-several", ["cart", "tills"]),
        ("open/unsigned", ["stock"]),
        ("open/long", ["search"]),
        ("done/open-undo", ["cart", "tills"]),
        ("protected/unsigned", ["web"]),
    ],
)
def test_the_last_approval_executes_the_plan_that_the_release_has_made(
    name: str, targets: list[str], upgrade: Upgrade
) -> None:
    namespace, _, short = name.partition("/")
    team, before = upgrade.team(namespace), upgrade.written[f"ApprovalRequest {name}"]
    approved = {each["signer"] for each in before["spec"].get("signatures", ())}
    assert approved == ({"alice"} if short.startswith("half") else set())
    digest = before["status"]["plan"]["digest"]
    team.sign(short, user="carol", plan=digest, comment="The last approval.")
    status = team.ended(short)
    assert (status["phase"], status["plan"]["digest"]) == ("Succeeded", digest), status["message"]
    assert set(status["approval"]["signers"]) == approved | {"carol"}
    assert [upgrade.changes(namespace, each) for each in targets] == [1] * len(targets)


@restoring("moving")
@for_each(
    ("name", "changes"),
    [
        ("claimed", {"claimed": 1}),
        ("changed", {"changed": 0}),
        ("between", {"first": 0, "second": 1}),
        ("executing", {"executing": 0}),
        ("retrying", {"retrying": 1}),
        ("unrecorded", {"unrecorded": 0}),
    ],
)
def test_an_interrupted_execution_is_finished_and_changes_each_target_once(
    name: str, changes: dict[str, int], upgrade: Upgrade
) -> None:
    team = upgrade.team("moving")
    assert "completedOn" not in upgrade.written[f"ApprovalRequest moving/{name}"]["status"]
    status = team.ended(name)
    assert status["phase"] == "Succeeded", status["message"]
    assert {each: upgrade.changes("moving", each) for each in changes} == changes
    for each in changes:
        target = team.get("Deployment", each)
        assert target["spec"]["replicas"] == 2
        assert target["metadata"]["annotations"][STAMP].count(status["uid"]) == 1
    assert eventually(lambda: team.knowledge(status["uid"]), what="its entry")["request"] == name


@restoring("steps")
def test_the_last_approval_executes_the_steps_that_the_release_has_planned(
    upgrade: Upgrade,
) -> None:
    team = upgrade.team("steps")
    digest = upgrade.written["ApprovalRequest steps/pending"]["status"]["plan"]["digest"]
    team.sign("pending", user="carol", plan=digest)
    status = team.ended("pending")
    assert (status["phase"], status["plan"]["digest"]) == ("Succeeded", digest), status["message"]
    assert [upgrade.changes("steps", f"pending-{step}") for step in (1, 2, 3)] == [1, 1, 1]


@restoring("steps")
@for_each(
    ("name", "changes", "phase", "replicas"),
    [
        ("before-2", [0, 1, 1], "Succeeded", 2),
        ("after-2", [0, 0, 1], "Succeeded", 2),
        ("before-back", [1, 0, 0], "Failed", 1),
        ("after-back", [0, 0, 0], "Failed", 1),
        ("back", [0, 0, 0], "Failed", 1),
    ],
)
def test_interrupted_steps_and_rollbacks_are_finished_exactly_once(
    name: str, changes: list[int], phase: str, replicas: int, upgrade: Upgrade
) -> None:
    team, targets = upgrade.team("steps"), [f"{name}-{step}" for step in (1, 2, 3)]
    status = team.ended(name)
    assert status["phase"] == phase, status["message"]
    assert [upgrade.changes("steps", target) for target in targets] == changes
    assert {team.get("Deployment", target)["spec"]["replicas"] for target in targets} == {replicas}
    rollback = [(1, "Succeeded"), (0, "Succeeded")] if phase == "Failed" else []
    assert states(status, "rollback") == rollback
    assert People(team).run("alice", "show", name).status == 0


@restoring("steps")
def test_an_interrupted_observation_ends_without_another_change(upgrade: Upgrade) -> None:
    """Its period ends ten minutes after the recording."""
    status = upgrade.team("steps").ended("observing")
    assert status["phase"] == "Succeeded", status["message"]
    assert status["progress"]["observation"]
    assert [upgrade.changes("steps", f"observing-{step}") for step in (1, 2, 3)] == [0, 0, 0]


# --- Waits, copies of ConfigMaps and the namespace index ------------------------------------------


def stored_status(upgrade: Upgrade, name: str) -> JsonObject:
    """The status that the release has left in a request with waits or a rollback."""
    status: JsonObject = upgrade.written[f"ApprovalRequest {name}"]["status"]
    assert {step["format"] for step in planned_steps(status)} == {upgrade.format_of_plans(5)}
    return status


def assert_finishes(upgrade: Upgrade, name: str, changes: list[int]) -> None:
    """A request with waits succeeds with its old plan, and changes each Deployment this often."""
    status = upgrade.team("waits").ended(name)
    assert status["phase"] == "Succeeded", status["message"]
    assert status["plan"]["digest"] == stored_status(upgrade, f"waits/{name}")["plan"]["digest"]
    assert [upgrade.changes("waits", f"{name}-{step}") for step in (1, 2)] == changes


@restoring("waits")
def test_the_last_approval_executes_the_waits_that_the_release_has_planned(
    upgrade: Upgrade,
) -> None:
    team = upgrade.team("waits")
    digest = stored_status(upgrade, "waits/pending")["plan"]["digest"]
    team.sign("pending", user="carol", plan=digest)
    team.when("pending", lambda status: "waitingSince" in str(status.get("progress")), "to wait")
    team.delete("ConfigMap", "pending")
    assert_finishes(upgrade, "pending", [1, 1])


@restoring("waits")
def test_an_interrupted_wait_continues_until_its_condition_is_met(upgrade: Upgrade) -> None:
    team = upgrade.team("waits")
    [before] = stored_status(upgrade, "waits/waiting")["progress"]["steps"]
    [after] = team.request("waiting")["status"]["progress"]["steps"]
    assert after["waitingSince"] == before["waitingSince"]
    team.delete("ConfigMap", "waiting")
    assert_finishes(upgrade, "waiting", [0, 1])


@restoring("waits")
def test_a_suspended_request_continues_when_the_stop_is_lifted(upgrade: Upgrade) -> None:
    team = upgrade.team("waits")
    assert condition(team.request("suspended")["status"], "Executed")["reason"] == "Suspended"
    assert upgrade.changes("waits", "suspended-2") == 0
    team.delete("ApprovalPolicy", "waits-stop")
    assert_finishes(upgrade, "suspended", [0, 1])


@restoring("copies")
def test_an_interrupted_rollback_restores_a_config_map_from_its_copy(upgrade: Upgrade) -> None:
    team = upgrade.team("copies")
    assert (0, "Started") in states(stored_status(upgrade, "copies/rolling-back"), "rollback")
    assert upgrade.written["ConfigMap copies/rolling-back"]["data"] == {"pool": "new"}
    status = team.ended("rolling-back")
    assert status["phase"] == "Failed"
    assert sorted(states(status, "rollback")) == [(0, "Succeeded"), (1, "Succeeded")]
    assert team.get("ConfigMap", "rolling-back")["data"] == {"pool": "old"}
    assert upgrade.changes("copies", "rolling-back") == 1, "one restart loads the old data"


@restoring("copies")
def test_an_undo_uses_the_copy_that_the_release_has_saved(upgrade: Upgrade) -> None:
    team = upgrade.team("copies")
    assert team.get("ConfigMap", "succeeded")["data"] == {"pool": "new"}
    said = People(team).run("agent", "undo", "succeeded", "--name", "undo")
    assert said.status == 0, said.err
    team.planned("undo")
    team.approve("undo")
    assert team.ended("undo")["phase"] == "Succeeded"
    assert team.get("ConfigMap", "succeeded")["data"] == {"pool": "old"}


@restoring("copies", "done")
def test_the_namespace_index_still_leads_a_team_to_its_requests(upgrade: Upgrade) -> None:
    written = upgrade.written["ConfigMap countersign-system/countersign-namespaces"]
    index = upgrade.team("countersign-system").get("ConfigMap", "countersign-namespaces")
    assert index["metadata"]["uid"] == written["metadata"]["uid"]
    set_cluster_wide_roles(upgrade.cluster, granted=False)
    try:
        users = People(upgrade.team("open"))
        listed = users.run("alice", "list", "-A", "--phase=Succeeded", "-o", "name")
    finally:
        set_cluster_wide_roles(upgrade.cluster, granted=True)
    assert {"done/scaled", "copies/succeeded"} <= set(listed.out.split()), listed.err


# --- Checks and baselines -------------------------------------------------------------------------


def ended_with_its_plan(upgrade: Upgrade, name: str, phase: str) -> JsonObject:
    """Wait until a request has ended with the plan of format 5 that the release has stored."""
    namespace, _, short = name.partition("/")
    team, plan = upgrade.team(namespace), stored_status(upgrade, name)["plan"]
    status = team.ended(short)
    assert status["phase"] == phase, status["message"]
    assert list(missing(plan, status["plan"])) == []
    assert People(team).run("alice", "show", short).status == 0
    return status


def baselines(status: JsonObject) -> dict[str, JsonObject]:
    """The baseline of each workload, by the name of its Deployment."""
    return {each["name"].rpartition("/")[2]: each["baseline"] for each in status["workloads"]}


@restoring("checks")
def test_the_last_approval_executes_the_check_that_the_release_has_planned(
    upgrade: Upgrade,
) -> None:
    team, before = upgrade.team("checks"), stored_status(upgrade, "checks/pending")
    [check] = planned_steps(before)[0]["waitsBefore"]
    assert before["phase"] == "Pending"
    assert check.get("exists") or check["until"] == "exists"
    team.create(config_map("pending"))
    team.sign("pending", user="carol", plan=before["plan"]["digest"])
    status = ended_with_its_plan(upgrade, "checks/pending", "Succeeded")
    assert set(status["approval"]["signers"]) == {"alice", "carol"}
    assert baselines(status)["pending"]["ready"] == 1
    assert upgrade.changes("checks", "pending") == 1


@restoring("checks")
def test_an_interrupted_check_holds_back_the_first_step_until_it_passes(upgrade: Upgrade) -> None:
    team, before = upgrade.team("checks"), stored_status(upgrade, "checks/checking")
    waiting = team.request("checking")["status"]
    assert (before["phase"], waiting["phase"]) == ("Approved", "Approved")
    assert upgrade.changes("checks", "checking") == 0
    team.create(config_map("checking"))
    status = ended_with_its_plan(upgrade, "checks/checking", "Succeeded")
    assert status["approvedAt"] == waiting["approvedAt"]
    assert upgrade.changes("checks", "checking") == 1


@restoring("checks")
def test_an_interrupted_check_holds_back_the_next_step_until_it_passes(upgrade: Upgrade) -> None:
    team = upgrade.team("checks")
    [before] = stored_status(upgrade, "checks/between")["progress"]["steps"]
    [after] = team.request("between")["status"]["progress"]["steps"]
    assert after["waitingSince"] == before["waitingSince"]
    team.create(config_map("between"))
    ended_with_its_plan(upgrade, "checks/between", "Succeeded")
    assert [upgrade.changes("checks", target) for target in ("first", "between")] == [0, 1]


@restoring("baselines")
def test_an_interrupted_observation_keeps_the_baseline_from_before_the_repair(
    upgrade: Upgrade,
) -> None:
    """Its period ends ten minutes after the recording."""
    before = stored_status(upgrade, "baselines/observing")
    baseline = baselines(before)["observing"]
    assert (baseline["ready"], baseline["fault"]) == (0, "Unschedulable")
    assert (before["phase"], before["progress"].get("observation")) == ("Executing", None)
    status = ended_with_its_plan(upgrade, "baselines/observing", "Succeeded")
    assert status["progress"]["observedSince"] == before["progress"]["observedSince"]
    assert status["progress"]["observation"]
    assert (baselines(status), status["workloads"][0]["ready"]) == (baselines(before), 1)
    assert upgrade.changes("baselines", "observing") == 0


# --- Tests and timeouts ---------------------------------------------------------------------------


def pod_of_test(upgrade: Upgrade, request: str) -> str:
    """The name of the pod in which a request runs its test. Since 0.7.0, it has a suffix."""
    status = upgrade.written[f"ApprovalRequest tests/{request}"]["status"]
    return str(planned_steps(status)[-1]["target"]["name"])


def ended_with_format_6(upgrade: Upgrade, name: str, phase: str) -> JsonObject:
    """Wait until a request has ended with the plan of format 6 that the release has stored."""
    team, before = upgrade.team("tests"), upgrade.written[f"ApprovalRequest tests/{name}"]["status"]
    is_plain = name == "timeout" and not is_before(upgrade.release, "0.12.0")
    expected = 2 if is_plain else upgrade.format_of_plans(6)
    assert {step["format"] for step in planned_steps(before)} == {expected}
    assert before["phase"] not in TERMINAL
    status = team.ended(name)
    assert status["phase"] == phase, status["message"]
    assert list(missing(before["plan"], status["plan"])) == []
    assert People(team).run("alice", "show", name).status == 0
    pod = pod_of_test(upgrade, name)
    eventually(lambda: not team.find("Pod", pod), what="the pod of the test to be gone")
    return status


def scheduled_pods(upgrade: Upgrade, request: str) -> set[str]:
    """The UIDs of the pods of a request's test that were given to a node since the upgrade."""
    team, name = upgrade.team("tests"), pod_of_test(upgrade, request)
    events = (event for event in team.every("Event") if event["reason"] == "Scheduled")
    return {event["regarding"]["uid"] for event in events if event["regarding"]["name"] == name}


def give_last_approval(upgrade: Upgrade, name: str) -> None:
    before = upgrade.written[f"ApprovalRequest tests/{name}"]["status"]
    assert before["phase"] == "Pending"
    upgrade.team("tests").sign(name, user="erin", plan=before["plan"]["digest"])


@restoring("tests")
def test_the_last_approval_runs_the_test_that_the_release_has_planned(upgrade: Upgrade) -> None:
    give_last_approval(upgrade, "pending")
    status = ended_with_format_6(upgrade, "pending", "Succeeded")
    assert set(status["approval"]["signers"]) == {"carol", "erin"}
    assert len(eventually(lambda: scheduled_pods(upgrade, "pending"), what="the Event")) == 1
    assert upgrade.changes("tests", "pending") == 1


@restoring("tests")
def test_the_last_approval_executes_a_deletion_with_a_timeout(upgrade: Upgrade) -> None:
    assert upgrade.team("tests").find("Deployment", "timeout")
    give_last_approval(upgrade, "timeout")
    ended_with_format_6(upgrade, "timeout", "Succeeded")
    assert not upgrade.team("tests").find("Deployment", "timeout")


@restoring("tests")
@for_each("name", ["created", "gated"])
def test_a_test_that_had_not_started_runs_in_the_pod_that_the_release_has_created(
    name: str, upgrade: Upgrade
) -> None:
    pod = upgrade.written[f"Pod tests/{pod_of_test(upgrade, name)}"]
    assert pod["spec"]["schedulingGates"]
    ended_with_format_6(upgrade, name, "Succeeded")
    scheduled = eventually(lambda: scheduled_pods(upgrade, name), what="the Event")
    assert scheduled == {pod["metadata"]["uid"]}
    assert upgrade.changes("tests", name) == 0


@restoring("tests")
@for_each(
    ("name", "image", "phase", "replicas"),
    [("passing", "example/passes", "Succeeded", 2), ("failing", "example/fails", "Failed", 1)],
)
def test_the_exit_code_of_a_running_test_decides_whether_the_change_stays(
    name: str, image: str, phase: str, replicas: int, upgrade: Upgrade
) -> None:
    team = upgrade.team("tests")
    assert (
        upgrade.written[f"Pod tests/{pod_of_test(upgrade, name)}"]["status"]["phase"] == "Running"
    )
    assert team.request(name)["status"]["phase"] == "Executing"
    # kwok then ends the container.
    team.kubectl("set", "image", f"pod/{pod_of_test(upgrade, name)}", f"{name}={image}")
    ended_with_format_6(upgrade, name, phase)
    assert team.get("Deployment", name)["spec"]["replicas"] == replicas
    assert scheduled_pods(upgrade, name) == set()


@restoring("tests")
def test_a_test_that_had_exited_does_not_run_again(upgrade: Upgrade) -> None:
    assert (
        upgrade.written[f"Pod tests/{pod_of_test(upgrade, 'exited')}"]["status"]["phase"]
        == "Succeeded"
    )
    ended_with_format_6(upgrade, "exited", "Succeeded")
    assert scheduled_pods(upgrade, "exited") == set()
    assert upgrade.changes("tests", "exited") == 0


# --- URL checks, statements, early keeping and listed commands ------------------------------------


def ended_with_format(number: int, upgrade: Upgrade, name: str, phase: str) -> JsonObject:
    """Wait until a request has ended with the plan of that format that the release has stored."""
    namespace, _, short = name.partition("/")
    team, before = upgrade.team(namespace), upgrade.written[f"ApprovalRequest {name}"]["status"]
    assert {step["format"] for step in planned_steps(before)} == {upgrade.format_of_plans(number)}
    assert before["phase"] not in TERMINAL
    status = team.ended(short)
    assert status["phase"] == phase, status["message"]
    assert list(missing(before["plan"], status["plan"])) == []
    assert People(team).run("alice", "show", short).status == 0
    return status


@restoring("urls")
def test_the_last_approval_executes_the_plans_of_format_7(upgrade: Upgrade) -> None:
    """``upgraded_from`` has given these approvals."""
    ended_with_format(7, upgrade, "urls/stated", "Succeeded")
    [url] = ended_with_format(7, upgrade, "urls/pending", "Succeeded")["progress"]["urlChecks"]
    assert (url["result"], url["rounds"][-1]["failures"]) == ("Same", 0)
    assert [upgrade.changes("urls", name) for name in ("pending", "stated")] == [1, 1]


@restoring("urls")
@for_each(
    ("name", "phase", "result", "replicas"),
    [("healthy", "Succeeded", "Same", 2), ("harmful", "Failed", "Worse", 1)],
)
def test_an_interrupted_observation_compares_a_url_with_the_baseline_of_the_release(
    name: str, phase: str, result: str, replicas: int, upgrade: Upgrade
) -> None:
    """Its period ends ten minutes after the recording."""
    before = upgrade.written[f"ApprovalRequest urls/{name}"]["status"]["progress"]
    assert before["observedSince"]
    [url] = ended_with_format(7, upgrade, f"urls/{name}", phase)["progress"]["urlChecks"]
    assert (url["rounds"][0], url["result"]) == (before["urlChecks"][0]["rounds"][0], result)
    assert upgrade.team("urls").get("Deployment", name)["spec"]["replicas"] == replicas


@restoring("url-waits")
def test_a_worse_url_ends_the_wait_that_the_release_has_begun(upgrade: Upgrade) -> None:
    [url] = ended_with_format(7, upgrade, "url-waits/sleeping", "Failed")["progress"]["urlChecks"]
    assert url["result"] == "Worse"
    assert upgrade.team("url-waits").get("Deployment", "sleeping")["spec"]["replicas"] == 1


@restoring("urls")
def test_a_request_that_was_kept_early_still_shows_who_kept_it(upgrade: Upgrade) -> None:
    team, old = upgrade.team("urls"), upgrade.written["ApprovalRequest urls/kept"]["status"]
    assert (old["phase"], old["progress"]["keptBy"]) == ("Succeeded", "alice")
    assert list(missing(old, team.request("kept")["status"])) == []
    assert "Kept by alice (Looks good.)" in People(team).run("bob", "show", "kept").out
    assert upgrade.changes("urls", "kept") == 0


@restoring("commands")
def test_a_listed_command_keeps_its_output_and_its_policy_still_lists_it(upgrade: Upgrade) -> None:
    team = upgrade.team("commands")
    old = upgrade.written["ApprovalRequest commands/listed"]["status"]
    assert old["approval"]["listedCommand"]
    assert [old["result"]["command"][key] for key in ("exitCode", "stdout")] == [0, "hello\n"]
    assert list(missing(old, team.request("listed")["status"])) == []
    assert "echo hello" in People(team).run("agent", "history", "--commands").out
    again = People(team).run("agent", "exec", "deployment/web", "--", "echo", "hello")
    assert (again.status, again.out) == (0, "hello\n"), again.err


# --- Headers of URL checks, own approvals and reviews ---------------------------------------------


@restoring("headers")
def test_the_last_approval_executes_the_plans_of_format_8(upgrade: Upgrade) -> None:
    """The plan of ``file`` is only shown: the recording lacks the field managers of its target.

    ``upgraded_from`` has given the approval.
    """
    team = upgrade.team("headers")
    assert "colour" in People(team).run("alice", "show", "file").out
    [url] = ended_with_format(8, upgrade, "headers/pending", "Succeeded")["progress"]["urlChecks"]
    assert (url["result"], upgrade.changes("headers", "pending")) == ("Same", 1)
    assert any(b"host: www.pending.example" in request.lower() for request in upgrade.page.requests)


@restoring("headers")
@for_each(
    ("name", "phase", "result", "replicas"),
    [("healthy", "Succeeded", "Same", 2), ("harmful", "Failed", "Worse", 1)],
)
def test_an_interrupted_observation_still_sends_the_headers_of_its_url_check(
    name: str, phase: str, result: str, replicas: int, upgrade: Upgrade
) -> None:
    """Its period ends ten minutes after the recording."""
    before = upgrade.written[f"ApprovalRequest headers/{name}"]["status"]["progress"]
    assert before["observedSince"]
    [url] = ended_with_format(8, upgrade, f"headers/{name}", phase)["progress"]["urlChecks"]
    assert (url["rounds"][0], url["result"]) == (before["urlChecks"][0]["rounds"][0], result)
    assert any(
        f"host: www.{name}.".encode() in request.lower() for request in upgrade.page.requests
    )
    assert upgrade.team("headers").get("Deployment", name)["spec"]["replicas"] == replicas


@restoring("reviews")
def test_a_colleague_closes_the_review_that_the_release_has_opened(upgrade: Upgrade) -> None:
    team, old = upgrade.team("reviews"), upgrade.written["ApprovalRequest reviews/open"]["status"]
    assert (old["approval"]["ownRequest"], old["review"]["state"]) == (True, "Open")
    assert "reviews/open" in People(team).run("alice", "list", "--to-sign", "-o", "name").out
    said = People(team).run("alice", "review", "open", "--accept")
    assert said.status == 0, said.err
    status = team.when("open", lambda status: status.get("completedOn"), "to be complete")
    assert (status["review"]["state"], status["approval"]) == ("Accepted", old["approval"])
    assert upgrade.changes("reviews", "open") == 0


@restoring("reviews")
def test_a_closed_review_still_shows_the_objection(upgrade: Upgrade) -> None:
    team, old = upgrade.team("reviews"), upgrade.written["ApprovalRequest reviews/closed"]["status"]
    assert old["review"]["state"] == "Objected"
    assert list(missing(old, team.request("closed")["status"])) == []
    assert "It could wait." in " ".join(People(team).run("bob", "show", "closed").out.split())


@restoring("reviews")
def test_the_requester_approves_alone_what_the_release_has_planned(upgrade: Upgrade) -> None:
    team = upgrade.team("reviews")
    digest = upgrade.written["ApprovalRequest reviews/pending"]["status"]["plan"]["digest"]
    OnCall(team).sign("pending", plan=digest).accepted()
    status = team.ended("pending")
    assert (status["phase"], status["plan"]["digest"]) == ("Succeeded", digest), status["message"]
    assert (status["review"]["state"], upgrade.changes("reviews", "pending")) == ("Open", 1)


# --- Waits for later requests, and reports of controllers -----------------------------------------


@restoring("later")
def test_a_request_that_waits_for_a_later_one_is_observed_again_after_its_rollback(
    upgrade: Upgrade,
) -> None:
    team = upgrade.team("later")
    before = upgrade.written["ApprovalRequest later/first"]["status"]["progress"]
    assert before["laterRequests"]["running"] == ["second"]
    assert team.request("first")["status"]["progress"]["laterRequests"]["running"] == ["second"]
    assert People(team).run("alice", "cancel", "second", "--roll-back").status == 0
    assert team.ended("second")["outcome"]["change"] == "RolledBack"

    def is_observed_again(status: JsonObject) -> bool:
        return status["progress"].get("observedSince", "") > before["laterRequests"]["since"]

    status = team.when("first", is_observed_again, "to be observed again")
    assert (status["phase"], status["outcome"]["change"]) == ("Executing", "Applied")
    assert env_of(team.get("Deployment", "web")) == {"ATTEMPT": "first"}


@restoring("reports")
@for_each("name", ["ended", "observed"])
def test_the_report_of_a_controller_still_counts_toward_the_health(
    name: str, upgrade: Upgrade
) -> None:
    team = upgrade.team("reports")
    [before] = upgrade.written[f"ApprovalRequest reports/{name}"]["status"]["controllerReports"]
    status = team.ended(name)
    [report] = status["controllerReports"]
    assert (report["since"], report["health"]) == (before["since"], "Healthy")
    assert (status["phase"], status["outcome"]["health"]) == ("Succeeded", "Healthy")
    assert People(team).run("alice", "wait", name, "--for=healthy").status == 0
    assert upgrade.changes("reports", name) == 0


# --- Pipelines ------------------------------------------------------------------------------------


@restoring("pipeline")
def test_the_dry_run_of_an_unchanged_release_keeps_its_health(upgrade: Upgrade) -> None:
    requests = upgrade.team("pipeline").requests().values()
    plans = [ApprovalRequest.model_validate(item).status.plan for item in requests]
    [seen] = (plan.present_health for plan in plans if not plan.does_more_than_hooks)
    assert seen.health == "Healthy"
    assert seen.message == "Deployment pipeline/web has 1 of 1 pods ready."


@restoring("pipeline")
def test_the_pending_request_of_a_run_is_executed_on_its_first_plan(upgrade: Upgrade) -> None:
    team = upgrade.team("pipeline")
    assert People(team).run("alice", "approve", "release", "-y").status == 0
    status = team.ended("release")
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1)
    assert upgrade.changes("pipeline", "web") == 1


@restoring("deletion-pending")
def test_the_deletion_that_a_pipeline_has_proposed_is_executed_on_its_first_plan(
    upgrade: Upgrade,
) -> None:
    team = upgrade.team("deletion-pending")
    [name] = approvable(team)
    team.approve(name)
    status = team.ended(name)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]
    assert (team.find("CronJob", "report"), upgrade.changes("deletion-pending", "web")) == (None, 0)


@restoring("deletion-denied")
def test_a_pipeline_keeps_its_command_and_is_told_apart_from_another_application(
    upgrade: Upgrade, tmp_path: Path
) -> None:
    team, web = upgrade.team("deletion-denied"), workload("Deployment")
    before = set(team.requests())

    def run(application: str, *objects: JsonObject):
        (tmp_path / application).mkdir(exist_ok=True)
        options = {"release": None, "extra": ["--observe-for=1s"]}
        said = run_pipeline(team, tmp_path / application, *objects, **options)
        new = {name for name in team.requests().keys() - before if not name.startswith("dry-run-")}
        return said, len(new)

    for _ in range(2):
        said, proposed = run("web", web)
        assert (said.status, proposed) == (0, 1), said
    assert team.find("CronJob", "report")  # Its deletion was denied.
    said, proposed = run("api", workload("Deployment", "api"))
    assert (said.status, proposed, "--release NAME" in said.err) == (1, 1, True), said


@restoring("hooks")
def test_a_release_that_has_stopped_between_two_hooks_runs_only_the_second(
    upgrade: Upgrade,
) -> None:
    team, first = upgrade.team("hooks"), upgrade.written["Job hooks/first"]
    assert "Job hooks/second" not in upgrade.written
    status = team.ended("release")
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]
    assert team.get("Job", "first")["metadata"]["uid"] == first["metadata"]["uid"]
    assert team.get("Job", "second")["status"]["succeeded"] == 1
    assert upgrade.changes("hooks", "web") == 1


@restoring("memory")
def test_a_new_plan_is_warned_of_what_the_release_has_rolled_back(upgrade: Upgrade) -> None:
    team = upgrade.team("memory")
    action = "kubectl set env deployment/web LEVEL=debug"
    team.propose("again", steps=[{"action": action}, {"action": "scale deployment rejected to 2"}])
    assert "rolled-back" in team.planned("again")["plan"]["flapping"]


# --- Variables with long values -------------------------------------------------------------------


@restoring("variables")
@for_each(
    ("name", "changes", "phase", "value"),
    [
        ("plain-pending", 1, "Succeeded", NEW_BANNER),
        ("plain-half-approved", 1, "Succeeded", NEW_BANNER),
        ("pending", 1, "Succeeded", NEW_BANNER),
        ("half-approved", 1, "Succeeded", NEW_BANNER),
        ("plain-claimed", 1, "Succeeded", NEW_BANNER),
        ("claimed", 1, "Succeeded", NEW_BANNER),
        ("plain-changed", 0, "Succeeded", NEW_BANNER),
        ("changed", 0, "Succeeded", NEW_BANNER),
        ("observed", 0, "Succeeded", NEW_BANNER),
        ("rolling-back", 1, "Failed", OLD_BANNER),
    ],
)
def test_a_long_value_is_changed_or_restored_once_with_the_approvals_of_the_release(
    name: str, changes: int, phase: str, value: str, upgrade: Upgrade
) -> None:
    team, before = upgrade.team("variables"), upgrade.written[f"ApprovalRequest variables/{name}"]
    signers = {each["signer"] for each in before["spec"].get("signatures", ())}
    digest = before["status"]["plan"]["digest"]
    if before["status"]["phase"] == "Pending":
        team.sign(name, user="carol", plan=digest)
        signers.add("carol")
    status = team.ended(name)
    assert (status["phase"], status["plan"]["digest"]) == (phase, digest), status["message"]
    assert set(status["approval"]["signers"]) == signers
    assert upgrade.changes("variables", name) == changes
    assert env_of(team.get("Deployment", name)) == {"BANNER": value}
    had_finished = before["status"]["phase"] == phase  # It then keeps its status.
    ready = None if had_finished else str(phase == "Succeeded")
    assert condition(status, "Ready").get("status") == ready


# --- Holds and chat links -------------------------------------------------------------------------


@restoring("held")
def test_a_hold_keeps_its_value_until_git_has_it(upgrade: Upgrade) -> None:
    team = upgrade.team("held")

    def sync(replicas: int) -> JsonObject:
        options = {"manager": "kustomize-controller", "force": "true"}
        return team.by("admin").apply(in_git(replicas), "held", **options).accepted()

    live = sync(1)
    assert (live["spec"]["replicas"], lines(live)) == (2, [["spec/replicas", "1", "2"]])
    assert lines(sync(2)) == []
    assert outcome(team, "hold") == "Persisted"


@restoring("held-client-side")
def test_a_hold_against_client_side_apply_ends_for_each_field_that_git_has(
    upgrade: Upgrade,
) -> None:
    team = upgrade.team("held-client-side")
    live = argo_cd_applies(team, in_git(QUEUE="old"))
    assert (live["spec"]["replicas"], env_of(live), len(lines(live))) == (2, {"QUEUE": "new"}, 2)
    assert lines(argo_cd_applies(team, in_git(QUEUE="new"))) == [["spec/replicas", "1", "2"]]
    assert lines(argo_cd_applies(team, in_git(2, QUEUE="new"))) == []
    assert outcome(team, "hold") == "Persisted"


@restoring("chat")
def test_an_approval_through_a_chat_link_counts(upgrade: Upgrade) -> None:
    team, relay = upgrade.team("chat"), "system:serviceaccount:countersign-system:countersign-relay"
    [link] = [item for item in team.every("ChatLink") if item["spec"]["user"] == "alice"]
    entry = {
        "signer": "alice",
        "groups": link["spec"]["groups"],
        "plan": team.request("unsigned")["status"]["plan"]["digest"],
        "recordedBy": relay,
        "chatLink": link["metadata"]["name"],
    }
    body = request_object("unsigned", signatures=[entry])
    team.by("admin").acting_as(relay).apply(body, "chat", manager="alice").accepted()
    status = team.ended("unsigned")
    assert (status["phase"], status["approval"]["signers"]) == ("Succeeded", ["alice"])


# --- New requests ---------------------------------------------------------------------------------


@restoring("open")
def test_a_policy_approves_automatically_only_at_its_times(upgrade: Upgrade) -> None:
    team = upgrade.team("open")
    for name in ("night", "day"):
        team.propose(name, action=f"kubectl rollout restart deployment/{name}")
    assert team.ended("day")["approval"]["mode"] == "Automatic"
    waiting = team.when("night", lambda status: condition(status, "Approved"))
    assert condition(waiting, "Approved")["reason"] == "SignaturesMissing"


@restoring("done")
def test_what_the_release_has_executed_can_be_undone(upgrade: Upgrade) -> None:
    team = upgrade.team("done")
    said = People(team).run("agent", "undo", "scaled", "--name", "new-undo")
    assert said.status == 0, said.err
    team.planned("new-undo")
    team.approve("new-undo")
    assert team.ended("new-undo")["phase"] == "Succeeded"
    assert team.get("Deployment", "stock")["spec"]["replicas"] == 1
    team.when("scaled", lambda status: status.get("undoneBy"), "to be marked as undone")


# --- Protected namespaces -------------------------------------------------------------------------


def label(caller: Caller, namespace: str) -> Answer:
    return caller.merge("Deployment", namespace, "web", {"metadata": {"labels": {"by": "hand"}}})


@restoring("protected", "programs")
def test_in_a_protected_namespace_only_the_pod_of_its_writer_writes(upgrade: Upgrade) -> None:
    cluster = upgrade.cluster
    pods = {
        account: with_token(cluster, run_as_pod(cluster, "programs", account))
        for account in ("writer", "other")
    }
    for caller in (Caller(cluster), pods["other"]):
        assert caller.may("patch", "deployments", namespace="protected")
        assert label(caller, "protected").code == 403
    assert label(pods["writer"], "protected").accepted()["metadata"]["labels"]["by"] == "hand"


@restoring("warned")
def test_a_namespace_that_warned_still_warns(upgrade: Upgrade) -> None:
    answer = label(Caller(upgrade.cluster), "warned")
    assert answer.accepted()
    assert answer.warnings


# --- Knowledge bases and archives -----------------------------------------------------------------


def assert_same_answers(upgrade: Upgrade, store: str, *of_history: str) -> None:
    """The plugin prints what that of the release has printed, possibly with more fields."""
    [answers] = stored("answers", upgrade.release)
    for command, old in answers[store].items():
        options = of_history if command.startswith("history") else ()
        said = People(upgrade.team(store)).run("admin", *command.split(), *options)
        assert said.status == 0, said.err
        old_items, new_items = items_of(old), items_of(said.json)
        assert len(new_items) == len(old_items) > 0, command
        for was, now in zip(old_items, new_items, strict=True):
            assert list(missing(was, now)) == [], command


def items_of(answer: JsonObject | list[JsonObject]) -> list[JsonObject]:
    return answer if isinstance(answer, list) else answer.get("items", [answer])


def dump(upgrade: Upgrade, store: str) -> str:
    return (FOLDER / upgrade.release / f"{store}.sql").read_text()


@restoring()
def test_config_maps_and_an_archive_file_give_the_same_answers(upgrade: Upgrade) -> None:
    archive = FOLDER / upgrade.release / "archive.jsonl"
    assert_same_answers(upgrade, "configmap", "--archive", str(archive))


@restoring(since="0.8.0")
def test_the_archive_s_report_tells_an_export_what_it_lacks(upgrade: Upgrade) -> None:
    """The release has moved requests to a file, and to two databases."""
    archive, people = FOLDER / upgrade.release / "archive.jsonl", People(upgrade.team("configmap"))
    without = people.run("admin", "history", "-A", "-o", "csv").err
    with_file = people.run("admin", "history", "-A", "-o", "csv", "--archive", str(archive)).err
    assert ("archive.jsonl" in without, "archive.jsonl" in with_file) == (True, False)
    assert "the table countersign_request" in with_file


@restoring()
def test_sqlite_gives_the_same_answers(
    upgrade: Upgrade, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with closing(sqlite3.connect(tmp_path / "knowledge.db")) as connection:
        connection.executescript(dump(upgrade, "sqlite"))
    url = f"sqlite:///{tmp_path}/knowledge.db"
    databases.migrated(url)
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", url)
    assert_same_answers(upgrade, "sqlite")


@restoring()
def test_postgresql_gives_the_same_answers(
    upgrade: Upgrade, postgresql: databases.Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    name = postgresql.create()
    asyncio.run(postgresql.execute(dump(upgrade, "postgresql"), database=name))
    databases.migrated(postgresql.url(name))
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", postgresql.url(name))
    assert_same_answers(upgrade, "postgresql")


# --- Last, after all that the operator has done ---------------------------------------------------


@restoring("baselines")
def test_an_interrupted_weighing_keeps_the_repair_and_the_step_before_it(upgrade: Upgrade) -> None:
    """The repaired pod has to stay ready for 30 seconds, which pass during the other tests."""
    team, before = upgrade.team("baselines"), stored_status(upgrade, "baselines/weighing")
    failure = before["progress"]["failure"]
    assert (failure["step"], failure["rollBack"]) == (2, True)
    assert (before["progress"].get("improved"), states(before, "rollback")) == (None, [])
    status = ended_with_its_plan(upgrade, "baselines/weighing", "Failed")
    assert (status["progress"]["failure"], baselines(status)) == (failure, baselines(before))
    improved = status["progress"]["improved"][-1]
    assert (improved["readyBefore"], improved["ready"], improved["keptSteps"]) == (0, 1, [0, 1])
    assert states(status, "rollback") == []
    targets = ("healthy", "weighing", "rejected")
    assert [upgrade.changes("baselines", target) for target in targets] == [0, 0, 0]
    assert team.get("Deployment", "healthy")["spec"]["replicas"] > 1


@restoring("done")
def test_what_had_ended_stays_as_it_was(upgrade: Upgrade) -> None:
    team = upgrade.team("done")
    for name in ("undone", "undo", "several", "scaled"):
        old = upgrade.written[f"ApprovalRequest done/{name}"]["status"]
        assert old["phase"] in TERMINAL
        if "outcome" in old and name in ("several", "scaled"):
            # Other tests undo these, which changes their outcome and their knowledge entry.
            old = {field: old[field] for field in ("phase", "plan", "approval", "result")}
        assert list(missing(old, team.request(name)["status"])) == [], name
    assert upgrade.changes("done", "web") == 0
