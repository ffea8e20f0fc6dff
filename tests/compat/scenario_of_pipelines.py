"""The part of the scenario in which pipelines and Git propose the changes: see ``record.py``."""

from pathlib import Path

from tests.compat.scenario import ALWAYS, Users, never_sent
from tests.support.cluster.pipeline import (
    answer_until_end,
    approvable,
    ended,
    run_pipeline,
    started_pipeline,
)
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.network.fault_proxy import Asked, Fault
from tests.support.objects.workloads import cron_job, workload
from tests.support.releases import released
from tests.support.services.gitops import merged, request_in_git


def approval_from_git(users: Users) -> None:
    """A request that has used a dated approval, which the operator therefore remembers."""
    team = users.namespace("git", "web")
    body = request_in_git("restart", signatures=[merged("alice")], submittedBy="gitops")
    team.by("gitops").apply(body, team.namespace, manager="git").accepted()
    status = team.when("restart", lambda status: status.get("completedOn"), "to be complete")
    assert status["phase"] == "Succeeded", status["message"]


def deletions_of_pipelines(users: Users, scratch: Path) -> None:
    """Two pipelines whose files have lost a CronJob. One deletion is pending, and one is denied."""
    programs = released.install(users.release)

    def without_cron_job(namespace: str) -> tuple[Team, Path]:
        team, folder = users.namespace(namespace), scratch / namespace
        users.run(team, "admin", "setup", "--allow", "objects")
        folder.mkdir()
        said = run_pipeline(team, folder, workload("Deployment"), cron_job(), programs=programs)
        assert said.status == 0, said
        (folder / "release/CronJob.json").unlink()
        return team, folder

    team, folder = without_cron_job("deletion-denied")
    with started_pipeline(team, folder, programs=programs) as run:
        answer_until_end(team, run, lambda name: users.run(team, "alice", "deny", name, "-y"))
        assert ended(run).status == 0
    team, folder = without_cron_job("deletion-pending")
    with started_pipeline(team, folder, programs=programs):
        [name] = eventually(lambda: approvable(team), what="the deletion")
        team.when(name, lambda status: "missingSignatures" in status, "to wait for approvers")


def release_between_hooks(users: Users, scratch: Path) -> None:
    """A release whose hook ``first`` has succeeded, and whose hook ``second`` does not exist yet."""
    team, folder = users.namespace("hooks"), scratch / "hooks"
    users.run(team, "admin", "setup", "--allow", "objects")
    folder.mkdir()
    programs, web = released.install(users.release), workload("Deployment")
    assert run_pipeline(team, folder, web, programs=programs).status == 0

    def creates_second(asked: Asked) -> bool:
        is_write = asked.method in ("POST", "PATCH") and "dryRun" not in asked.query
        is_second = asked.path.endswith("/second") or b"second" in asked.body
        return is_write and "/namespaces/hooks/jobs" in asked.path and is_second

    fault = users.proxy.inject(Fault(creates_second, never_sent, ALWAYS))
    web["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    hooks = {"apiVersion": "v1", "kind": "List", "items": [_hook("first", 1), _hook("second", 2)]}
    with started_pipeline(team, folder, web, hooks, programs=programs, extra=["--name=release"]):
        eventually(lambda: "release" in approvable(team), what="the release")
        team.approve("release")
        eventually(lambda: fault.met, what="the second hook")


def _hook(name: str, weight: int) -> JsonObject:
    annotations = {"helm.sh/hook": "pre-upgrade", "helm.sh/hook-weight": str(weight)}
    pod = {"restartPolicy": "Never", "containers": [{"name": name, "image": "example/passes"}]}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": name, "annotations": annotations},
        "spec": {"template": {"spec": pod}},
    }
