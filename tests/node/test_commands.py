"""Commands in containers, and Jobs with their logs."""

import json

import pytest

from tests.node.workloads import deployment
from tests.support.cluster.steps import pod_of_test, steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import cron_job


def test_a_command_runs_once_in_the_container_and_reports_its_output_and_status(team: Team) -> None:
    team.add(deployment())
    pod = team.every("Pod")[0]["metadata"]["name"]
    script = "echo ran >> /dev/shm/runs; cat /etc/hostname"

    good = team.executed("good", action=f"kubectl exec {pod} -- sh -c '{script}'")
    bad = team.executed("bad", action=f"kubectl exec {pod} -- cat /absent")

    assert good["phase"] == "Succeeded", good["message"]
    assert pod in good["result"]["output"]
    assert team.kubectl("exec", pod, "--", "cat", "/dev/shm/runs").stdout == "ran\n"
    assert bad["phase"] == "Failed", bad["message"]
    assert "No such file or directory" in json.dumps(bad)


def test_a_silent_command_outlasts_the_heartbeat_of_its_connection(team: Team) -> None:
    """The operator sends a ping after 30 seconds, and gives up 15 seconds later without a pong."""
    team.add(deployment())

    status = team.executed("slow", action="kubectl exec deploy/web -- sh -c 'sleep 50; exit 7'")

    assert status["result"]["command"]["exitCode"] == 7, status["message"]


@pytest.mark.parametrize(("exit_code", "phase"), [(0, "Succeeded"), (1, "Failed")])
def test_a_job_ends_as_its_container_does_and_its_log_is_not_stored(
    team: Team, exit_code: int, phase: str
) -> None:
    report = cron_job("report")
    report["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0] |= {
        "image": "localhost/web:1",
        "command": ["sh", "-c", f"echo $((6 * 7)) rows; exit {exit_code}"],
        "terminationMessagePolicy": "FallbackToLogsOnError",
    }
    team.create(report)

    status = team.executed("report", action="kubectl create job report-1 --from=cronjob/report")

    assert status["phase"] == phase, status["message"]
    assert "42 rows" not in json.dumps(status)
    assert "42 rows" in team.kubectl("logs", "job/report-1").stdout


def _test(command: str, image: str = "localhost/web:1") -> str:
    return f"kubectl run smoke --rm -it --restart=Never --image={image} --command -- {command}"


@pytest.mark.parametrize(
    ("test", "reason", "output"),
    [
        (_test("sh -c 'cat; echo $((6 * 7)) rows'"), None, "42 rows"),
        (_test("sh -c 'echo $((6 * 7)) rows >&2; exit 3'"), "CheckFailed", "42 rows"),
        (_test("curl http://web"), "OutcomeUnknown", ""),
        (_test("cat", image="localhost/missing:1"), "OutcomeUnknown", ""),
    ],
    ids=["passes", "fails", "no such program", "no such image"],
)
def test_only_a_test_that_has_run_and_failed_causes_the_rollback(team, test, reason, output):
    team.add(deployment())
    safeguards = {"rollbackOnFailure": True, "observeFor": "1s", "verify": {"timeout": "30s"}}

    status = team.executed("fix", **steps("kubectl label deploy/web fix=1", test, **safeguards))

    assert status["progress"].get("failure", {}).get("reason") == reason, status["message"]
    assert output in status["result"].get("output", "")
    is_applied = "fix" in team.get("Deployment", "web")["metadata"].get("labels", {})
    assert is_applied == (reason != "CheckFailed")
    eventually(lambda: not pod_of_test(team), what="the pod to be gone")


def test_a_failed_test_reports_its_output_without_the_permission_to_read_logs(cluster):
    team = Team.new(cluster, "none")
    team.create(team.binding("RoleBinding", "countersign-can-objects"))
    eventually(team.has_rights, what="the permissions")

    status = team.executed("fix", action=_test("sh -c 'echo $((6 * 7)) rows; exit 3'"))

    assert status["result"]["output"] == "42 rows", status["message"]
