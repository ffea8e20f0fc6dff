"""The chart's pods, in a namespace that enforces the restricted Pod Security Standard."""

from tests.node.suite import AS_ON_OPENSHIFT
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team
from tests.support.objects.workloads import is_ready


def test_all_pods_of_the_chart_run_without_a_restart_and_status_finds_no_problem(
    team: Team,
) -> None:
    pods = Team(team.cluster, "countersign-system").every("Pod")

    assert len(pods) == 4
    assert all(map(is_ready, pods))
    assert {pod["status"]["containerStatuses"][0]["restartCount"] for pod in pods} == {0}
    status = People(team).kubectl("admin", "status")
    assert status.status == 0, status.out + status.err


def test_they_run_as_a_user_that_the_image_does_not_know_and_listen_on_all_addresses(
    team: Team,
) -> None:
    program = (
        "import os, socket; print(os.getuid(), os.getgid()); "
        "[socket.create_connection((host, 8080)).close() for host in ('127.0.0.1', '::1')]"
    )
    system = Team(team.cluster, "countersign-system")
    for component in ("operator", "server"):
        done = system.kubectl(
            "exec", f"deploy/countersign-{component}", "--", "python", "-c", program
        )
        assert done.stdout.split() == [str(AS_ON_OPENSHIFT["runAsUser"]), "0"]
