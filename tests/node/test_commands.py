"""Commands in containers, and Jobs with their logs."""

from __future__ import annotations

import json

import pytest

from tests.node.workloads import deployment
from tests.support.cluster.team import Team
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


@pytest.mark.parametrize(("exit_code", "phase"), [(0, "Succeeded"), (1, "Failed")])
def test_a_job_ends_as_its_container_does_and_reports_the_log(
    team: Team, exit_code: int, phase: str
) -> None:
    report = cron_job("report")
    report["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0] |= {
        "image": "localhost/web:1",
        "command": ["sh", "-c", f"echo $((6 * 7)) rows; exit {exit_code}"],
    }
    team.create(report)

    status = team.executed("report", action="kubectl create job report-1 --from=cronjob/report")

    assert status["phase"] == phase, status["message"]
    assert "42 rows" in status["result"]["output"]
