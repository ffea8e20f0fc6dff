"""A repair that ends with `kubectl run --rm -i`. tests/node runs it with a real kubelet."""

import json
import re
import shlex
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from countersign.client import split_steps
from countersign.operations.bases.manifest import TEST
from countersign.parsing import parse
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.results import final_pods, health_and_change
from tests.support.cluster.steps import env_of, planned_steps, pod_of_test, smoke, states, steps
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, pod, workload

FIX = "kubectl set env deployment/web QUEUE=orders"
PASSES, FAILS, HANGS = map(smoke, ("example/passes", "example/fails", "example/hangs"))
NEVER_STARTS = smoke("example/passes", """--overrides='{"spec":{"nodeSelector":{"no":"node"}}}'""")
WORKING_DIRECTORY = {"spec": {"containers": [{"name": "smoke", "workingDir": "/data"}]}}
ROLLBACK = {"rollbackOnFailure": True, "observeFor": "1s"}


@pytest.fixture
def shop(cluster, operator):
    team = Team.new(cluster, "all")
    team.add(workload("Deployment"))
    yield team
    delete_policies(team)
    team.clean_up()


def is_fixed(team: Team) -> bool:
    return env_of(team.get("Deployment", "web")) == {"QUEUE": "orders"}


def assert_pod_is_removed(team: Team) -> None:
    eventually(lambda: not pod_of_test(team), what="the pod of the test to be gone")


def running(team: Team, **spec) -> None:
    team.propose("fix", **steps(FIX, HANGS, **spec))
    team.planned("fix")
    team.approve("fix")
    eventually(lambda: "Running" in str(pod_of_test(team)), what="the test to run")


def rejection(team: Team, **spec) -> str:
    team.propose("fix", **spec)
    status = team.ended("fix", recorded=False)
    assert (status["phase"], "plan" in status) == ("Failed", False)
    return status["message"]


def failure(status: JsonObject) -> tuple[str, bool]:
    return status["progress"]["failure"]["reason"], status["progress"]["failure"]["rollBack"]


def test_a_repair_that_passes_its_test_stays_and_only_the_repair_can_be_undone(shop):
    people = People(shop)
    text = f"{PASSES}\n{FIX}\n{PASSES.replace(' -i ', ' -it ')}"
    options = ("--name", "fix", "--rollback-on-failure", "--observe-for", "1s")
    assert people.run("agent", "propose", text, *options).status == 0
    planned = planned_steps(shop.planned("fix"))
    assert ["undo" in step for step in planned] == [False, True, False]
    shown = people.run("alice", "show", "fix").out
    assert shown.count("runs once:") == 2
    assert "runs once, is stopped after 5m, and is not rolled back." in " ".join(shown.split())
    shop.approve("fix")
    status = shop.ended("fix")
    assert (status["phase"], condition(status, "Verified")["status"]) == ("Succeeded", "True")
    assert status["result"]["output"].count("kwok plays this pod") == 2
    assert is_fixed(shop)
    assert not pod_of_test(shop)
    assert people.run("agent", "undo", "fix", "--name", "back").status == 0
    [undo] = planned_steps(shop.planned("back"))
    assert undo["target"]["name"] == "web"


def test_a_failed_test_rolls_back_everything(shop):
    status = shop.executed("fix", **steps(FIX, FAILS, **ROLLBACK))
    assert failure(status) == ("CheckFailed", True)
    assert status["result"]["note"]["cause"] == "The test failed with exit code 22."
    assert "No pro" in status["result"]["output"]
    assert "No pro" not in f"{status['message']} {shop.events('fix')}"
    assert "  | No pro" in People(shop).run("agent", "wait", "fix").err
    assert (health_and_change(status), final_pods(status)) == (("Unknown", "RolledBack"), [(1, 1)])
    assert status["result"]["note"]["state"].endswith(
        "The health of web is unknown. The test was neither repeated nor rolled back."
    )
    assert "Step 2 (Failed): Run" in People(shop).run("alice", "show", "fix").out
    # The test has not run since the rollback, so a person has to look.
    assert status["result"]["note"]["needsAttention"]
    assert [advice["text"] for advice in status["result"]["note"]["advice"]] == [
        "Check whether it works."
    ]
    assert not is_fixed(shop)
    assert not pod_of_test(shop)


@pytest.mark.extended
def test_a_failed_test_rolls_back_even_replicas_that_serve(shop):
    scale = "kubectl scale deployment/web --replicas=3"
    status = shop.executed("fix", **steps(scale, FAILS, **ROLLBACK))
    assert states(status, "rollback") == [(0, "Succeeded")]
    assert shop.get("Deployment", "web")["spec"]["replicas"] == 1


@pytest.mark.extended
def test_a_test_gives_services_time_to_notice_the_step_before_it(shop):
    running(shop)
    live = pod_of_test(shop)
    times = (live["metadata"]["creationTimestamp"], live["status"]["startTime"])
    created, started = map(datetime.fromisoformat, times)
    assert started - created >= timedelta(seconds=4)


@pytest.mark.extended
def test_a_failed_test_stops_the_later_steps_even_without_verification(shop):
    status = shop.executed("fix", **steps(FAILS, FIX, verify={"enabled": False}))
    assert (failure(status), states(status)) == (("CheckFailed", False), [(0, "Failed")])
    assert "only the test has run." in status["message"].lower()


@pytest.mark.extended
@pytest.mark.parametrize(("action", "phase"), [(PASSES, "Succeeded"), (FAILS, "Failed")])
def test_a_test_can_be_the_only_action(shop, action, phase):
    status = shop.executed("fix", action=action)
    assert status["phase"] == phase
    assert "undo" not in status
    assert not pod_of_test(shop)


@pytest.mark.extended
def test_a_test_that_does_not_finish_has_failed(shop):
    status = shop.executed("fix", **steps(HANGS, verify={"timeout": "5s"}))
    assert failure(status)[0] == "CheckFailed"
    assert_pod_is_removed(shop)


@pytest.mark.extended
@pytest.mark.parametrize("is_required", [False, True])
def test_a_test_that_cannot_start_causes_only_a_required_rollback(shop, is_required):
    if is_required:
        apply_policy(shop, rollbackOnFailure=True)
    label = "kubectl label deployment/web tier=front"  # It is complete within any timeout.
    status = shop.executed(
        "fix", **steps(label, NEVER_STARTS, verify={"timeout": "4s"}, **ROLLBACK)
    )
    assert failure(status) == ("OutcomeUnknown", is_required)
    assert "could not start" in status["message"]
    assert ("tier" in shop.get("Deployment", "web")["metadata"].get("labels", {})) != is_required
    assert not pod_of_test(shop)


def test_deleting_the_pod_of_a_test_does_not_avoid_a_required_rollback(shop):
    apply_policy(shop, rollbackOnFailure=True)
    running(shop)
    shop.delete("Pod", pod_of_test(shop)["metadata"]["name"])
    assert failure(shop.ended("fix")) == ("OutcomeUnknown", True)
    assert not is_fixed(shop)
    assert not pod_of_test(shop)


@pytest.mark.extended
def test_a_cancellation_deletes_the_running_pod(shop):
    running(shop, **ROLLBACK)
    shop.patch("ApprovalRequest", "fix", {"spec": {"cancelled": True}}, user="agent")
    assert "The change is still in place." in shop.ended("fix")["message"]
    assert_pod_is_removed(shop)


@pytest.mark.extended
def test_deleting_the_request_deletes_the_running_pod(shop):
    running(shop)
    shop.delete("ApprovalRequest", "fix")
    assert_pod_is_removed(shop)


@pytest.mark.extended
def test_a_repair_with_a_test_becomes_a_playbook_that_can_be_proposed_again(shop):
    about = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "Incident",
        "metadata": {"name": "errors"},
    }
    shop.create(about | {"spec": {"summary": "web answers with errors"}})
    assert shop.executed("fix", **steps(FIX, PASSES, incident="errors"))["phase"] == "Succeeded"
    [playbook] = eventually(lambda: shop.every("Playbook"), what="the playbook")
    shop.propose("again", steps=playbook["spec"]["steps"])
    assert planned_steps(shop.planned("again"))[1]["summary"].startswith("Run Pod")


def test_a_pod_that_takes_the_name_meanwhile_is_neither_trusted_nor_deleted(shop):
    wait = "kubectl wait --for=create configmap/go"
    shop.propose("fix", **steps(FIX, wait, PASSES, **ROLLBACK))
    name = planned_steps(shop.planned("fix"))[-1]["target"]["name"]
    shop.approve("fix")
    eventually(lambda: is_fixed(shop), what="the first step")
    other = shop.create(pod(name))
    shop.create(config_map("go"))
    assert failure(shop.ended("fix")) == ("OutcomeUnknown", False)
    assert shop.get("Pod", name)["metadata"]["uid"] == other["metadata"]["uid"]


@pytest.mark.extended
def test_two_requests_run_tests_of_the_same_name_together_and_beside_a_pod_of_that_name(shop):
    shop.add(pod("smoke"))
    for name in ("one", "two"):
        shop.propose(name, action=HANGS)
        shop.planned(name)
        shop.approve(name)

    def running_pods():
        return [pod for pod in shop.every("Pod") if pod["status"]["phase"] == "Running"]

    eventually(lambda: len(running_pods()) == 4, what="web, smoke and both tests to run")


@pytest.mark.extended
def test_restricted_pod_security_leads_to_the_example_of_the_manual_which_it_admits(shop):
    shop.kubectl(
        "label", "namespace", shop.namespace, "pod-security.kubernetes.io/enforce=restricted"
    )
    assert "use --overrides. docs/reference/actions.md#tests" in rejection(shop, action=PASSES)
    manual = (Path(__file__).parents[3] / "docs/reference/actions.md").read_text()
    [example] = re.findall(r"```sh\n(kubectl run smoke .*?)\n```", manual, re.DOTALL)
    [step] = split_steps(example.replace("curlimages/curl", "example/passes"))
    assert shop.executed("restricted", **step)["phase"] == "Succeeded"


def test_a_test_has_the_risk_and_the_policies_of_its_pod(shop):
    privileged = smoke("example/passes", "--privileged")
    manifest = json.loads(parse(privileged).manifest)
    del manifest["metadata"]["annotations"]
    shop.propose("pod", operation={"type": "Apply", "apply": {"manifest": json.dumps(manifest)}})
    shop.propose("test", action=privileged)
    plain, test = shop.planned("pod"), shop.planned("test")
    assert test["riskLevel"] == plain["riskLevel"]
    assert test["plan"]["riskReasons"] == plain["plan"]["riskReasons"]
    apply_policy(shop, deny={"message": "No new pods."}, match={"operations": ["Apply"]})
    assert shop.ended("test", recorded=False)["phase"] == "Denied"


def test_a_test_requires_the_permissions_of_a_pod(shop):
    shop.allow("SetEnv")
    assert "--allow Apply" in rejection(shop, **steps(FIX, PASSES))


def test_a_command_in_a_restarted_workload_is_led_to_the_test(shop):
    message = rejection(shop, **steps(FIX, "kubectl exec deploy/web -- curl -fsS localhost"))
    assert "kubectl run smoke --rm -i --restart=Never" in message


@pytest.mark.extended
@pytest.mark.parametrize(
    "flags",
    [
        "-- curl -fsS 'http://web/a b'",
        "--command --env A=1 --env=B=x=y --port 80 -l app=check,tier=test -- sh -c 'exit 0'",
        "--annotations=sidecar.istio.io/inject=false --image-pull-policy Never --privileged ping",
        """--overrides='{"spec":{"containers":[{"name":"own","image":"a"}],"hostNetwork":true}}'""",
        f"--override-type=strategic --overrides='{json.dumps(WORKING_DIRECTORY)}' -- date",
    ],
)
def test_the_pod_is_the_one_that_kubectl_creates(shop, flags):
    start = "run smoke --restart=Never --image=example/curl:1"
    ours = json.loads(parse(f"kubectl {start} --rm --attach {flags}").manifest)
    del ours["metadata"]["annotations"][TEST]
    stored = (
        shop.kubectl("create", "-f-", "--dry-run=server", "-ojson", input=json.dumps(ours)),
        shop.kubectl(*shlex.split(f"{start} --dry-run=server -ojson {flags}")),
    )
    first, second = (json.loads(done.stdout) for done in stored)
    for live in (first, second):
        del live["metadata"]["uid"], live["metadata"]["creationTimestamp"], live["status"]
        live["spec"].pop("volumes", None)  # The name of the token's volume is random.
        live["spec"]["containers"][0].pop("volumeMounts", None)
    assert first == second
