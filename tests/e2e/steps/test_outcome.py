"""The outcome as a pipeline reads it, with a real API server, operator and web server."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import FAILING_ROLLOUT, env_of, steps
from tests.support.cluster.team import condition
from tests.support.objects.linked_incidents import report
from tests.support.objects.workloads import workload
from tests.support.services.shop_page import shop_page

GUIDE = Path(__file__).parents[3] / "docs/guides/plugin.md"
FIX = "kubectl set env deployment/web POOL=50"


@pytest.fixture
def shop(team):
    team.add(workload("Deployment"))
    yield team
    delete_policies(team)


def passes_pipelines(team, name):
    """Whether `--for healthy` exits with 0. The guide's example for kubectl agrees with `wait`."""
    blocks = re.findall(r"```sh\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    [example] = (block for block in blocks if "condition=Finished" in block)
    script = example.replace("approval/restart", f"approval/{name} -n {team.namespace}")
    with_kubectl = subprocess.run(["sh", "-ec", script], env=People(team).env, check=False)
    with_plugin = People(team).run("agent", "wait", name)
    assert with_kubectl.returncode == with_plugin.status, with_plugin.err
    return People(team).run("agent", "wait", name, "--for", "healthy").status == 0


def columns(team, name):
    row = team.wide_row(name)
    return row["PHASE"], row["HEALTH"], row["CHANGE"]


def test_only_a_healthy_success_passes_a_pipeline(shop):
    shop.executed("works", **steps(FIX))
    shop.executed("again", **steps(FIX))
    shop.executed("breaks", **steps(FAILING_ROLLOUT, rollbackOnFailure=True))
    assert columns(shop, "works") == ("Succeeded", "Healthy", "Applied")
    assert columns(shop, "again") == ("Succeeded", "", "None")
    assert columns(shop, "breaks") == ("Failed", "Healthy", "RolledBack")
    assert [passes_pipelines(shop, name) for name in ("works", "again", "breaks")] == [
        True,
        True,
        False,
    ]

    unwaited = People(shop).run("agent", "propose", FIX, "--for", "healthy")
    assert (unwaited.status, "requires --wait" in unwaited.err) == (2, True)


@pytest.mark.extended
@pytest.mark.parametrize(("answer", "health"), [(503, "Failing"), (302, "Unknown")])
def test_a_page_that_stays_down_leaves_the_incident_open_unless_its_url_is_wrong(
    shop, answer, health
):
    is_failing = health == "Failing"
    report(shop, "inc-1")
    with shop_page(lambda: answer) as page:
        checks = [{"name": "cart", "url": page.url, "timeout": "10s"}]
        apply_policy(shop, rollbackOnFailure=True, observeFor="1s", urlChecks=checks)
        shop.executed("guess", **steps(FIX, incident="inc-1"))
    assert columns(shop, "guess") == ("Succeeded", health, "Applied")
    assert shop.get("Incident", "inc-1")["status"]["phase"] == (
        "Open" if is_failing else "Resolved"
    )
    assert len(shop.every("Playbook")) == (not is_failing)
    assert not passes_pipelines(shop, "guess")
    waited = People(shop).run("agent", "wait", "guess")
    assert (waited.status, "its health is Failing" in waited.err) == (is_failing, is_failing)


@pytest.mark.extended
def test_a_failed_job_says_so_first_and_names_its_log(shop):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/fails"}]}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "migrate"}}
    job["spec"] = {"backoffLimit": 0, "template": {"spec": pod}}
    with shop_page() as page:
        apply_policy(shop, urlChecks=[{"name": "cart", "url": page.url, "timeout": "10s"}])
        apply = {"type": "Apply", "apply": {"manifest": json.dumps(job)}}
        message = shop.executed("migrate", operation=apply)["message"]
    assert message.startswith("Job migrate failed with exit code 22. The service still passes")
    command = message.partition("To read its log: kubectl ")[2]
    assert "kwok plays this pod" in shop.kubectl(*command.split()).stdout

    shop.propose("again", steps=[{"operation": apply}, {"action": FIX}])
    assert "applying it does not run it again" in shop.ended("again", recorded=False)["message"]
    shop.propose("anew", steps=[{"action": "kubectl delete job/migrate"}, {"operation": apply}])
    assert shop.planned("anew")["phase"] == "Pending"


@pytest.mark.extended
def test_the_result_says_how_many_pods_a_partition_has_updated(team):
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    team.add(workload("StatefulSet", "db", replicas=3, updateStrategy=strategy))
    team.settled("db", "StatefulSet")
    message = team.executed("canary", action="kubectl set env statefulset/db POOL=50")["message"]
    assert "The strategy of db has updated only 1 of 3 pods." in message
    rest = """kubectl patch sts/db -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'"""
    assert "strategy" not in team.executed("rest", action=rest)["message"]


@pytest.mark.extended
@pytest.mark.parametrize(("quota", "health"), [(5, "Healthy"), (2, "Unknown")])
def test_an_autoscaler_is_judged_by_the_pods_of_its_target(team, quota, health):
    team.add(workload("Deployment", replicas=2))
    team.settled()
    team.kubectl("create", "quota", "pods", f"--hard=pods={quota}")
    team.kubectl("autoscale", "deployment/web", "--min=2", "--max=8")
    verify = {"timeout": "60s" if health == "Healthy" else "25s"}
    team.executed("more", action="kubectl set bounds hpa/web --min=5 --max=8", verify=verify)
    assert columns(team, "more") == ("Succeeded", health, "Applied")
    assert ("exceeded quota" in team.request("more")["status"]["message"]) == (health == "Unknown")
    assert passes_pipelines(team, "more") == (health == "Healthy")


@pytest.mark.extended
def test_a_second_request_overwrites_the_first_without_a_rollback(shop):
    shop.propose("on", **steps(FIX, rollbackOnFailure=True, observeFor="10m"))
    shop.planned("on")
    shop.approve("on")
    shop.when("on", lambda status: (status.get("progress") or {}).get("observedSince"))
    shop.executed("off", action="kubectl set env deployment/web POOL-")
    status = shop.ended("on")
    assert (status["outcome"]["change"], status["outcome"]["by"]) == ("Overwritten", "off")
    assert (status["progress"]["rollback"], condition(status, "Verified")["reason"]) == (
        [],
        "Superseded",
    )
    assert not env_of(shop.get("Deployment", "web"))
