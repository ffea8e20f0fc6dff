"""An auditor with the roles and the query of docs/guides/audit.md sees what has bypassed approval."""

from __future__ import annotations

import re
import shutil
import subprocess

import pytest

from tests.e2e.protection.conftest import binding, protect
from tests.support.cluster.kubernetes import needs_commands
from tests.support.cluster.plugin import People
from tests.support.cluster.recommended_team import GUIDES
from tests.support.cluster.team import temporary_team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.objects.workloads import pod

[QUERY] = re.findall(r"(?s)```sh\n(jq -r --arg ns shop .*?)```", (GUIDES / "audit.md").read_text())
ROOT = "--as-group=system:masters"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@needs_commands
@pytest.mark.skipif(not shutil.which("jq"), reason="the query requires jq")
def test_the_query_lists_each_bypass_and_no_approved_change(team, tmp_path):
    team.deploy(replicas=1)
    team.add(pod("app"))
    protect(team, "refuse", writers="user:deployer")
    log = team.cluster.audit_log
    start = len(log.read_text("utf-8").splitlines())

    assert team.executed("approved", action="kubectl scale deployment/web --replicas=2")["result"]
    team.kubectl("--as=mallory", ROOT, "scale", "deployment/web", "--replicas=3", check=False)
    team.kubectl("--as=deployer", ROOT, "label", "deployment/web", "by=writer")
    lower = ("label", "namespace", team.namespace, "countersign.dev/protection=warn", "--overwrite")
    team.kubectl("--as=lowerer", ROOT, *lower)
    eventually(
        lambda: (
            not team.kubectl(
                "--as=typist", ROOT, "exec", "app", "--", "true", check=False
            ).returncode
        ),
        what="the lower protection to take effect",
    )
    team.kubectl("--as=editor", ROOT, "scale", "deployment/web", "--replicas=1")
    team.kubectl("--as=eraser", ROOT, "delete", "approval/approved")

    def found():
        team.get("Deployment", "web")  # The last line can be incomplete, so add another.
        (tmp_path / "audit.log").write_text("\n".join(log.read_text().splitlines()[start:-1]))
        command = ["bash", "-ec", QUERY.replace("--arg ns shop", f"--arg ns {team.namespace}")]
        output = subprocess.check_output(command, cwd=tmp_path, text=True)
        rows = [line.split("\t") for line in output.splitlines() if team.namespace in line]
        seen = {(what, acting_as or user) for _, what, user, acting_as, *_ in rows}
        return seen if {"shell", "deleted record"} <= {what for what, _ in seen} else None

    assert eventually(found, what="the last audit events") == {
        ("direct change", "deployer"),
        ("protection", "lowerer"),
        ("shell", "typist"),
        ("direct change", "editor"),
        ("deleted record", "eraser"),
    }


def test_an_auditor_runs_changes_which_folds_only_the_setup_of_our_own_objects(team):
    people, auditors = People(team), {"apiGroup": RBAC, "kind": "Group", "name": "auditors"}
    team.create(binding("auditors", "view", auditors))
    assert people.run("admin", "setup", "--agent=bot").status == 0
    team.deploy(replicas=1)

    def changes(*options):
        return people.run("admin", "changes", "--as=ada", "--as-group=auditors", *options)

    said = eventually(lambda: (said := changes()).status == 0 and said, what="the auditor's role")
    assert ("deployment/web" in said.out, "serviceaccount/bot" in said.out) == (True, False)
    assert "Not shown: 1 of Countersign's own" in said.err
    assert "serviceaccount/bot" in changes("-o=wide").out
    team.kubectl("annotate", "serviceaccount/bot", "edited=by-hand")
    assert "serviceaccount/bot" in changes().out
