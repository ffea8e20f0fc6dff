"""An auditor with the roles and the query of docs/guides/audit.md sees what has bypassed approval."""

import json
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
    start = len(log.read_text().splitlines())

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


def queried(folder, *events):
    (folder / "audit.log").write_text("".join(f"{json.dumps(event)}\n" for event in events))
    command = ["bash", "-ec", QUERY]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def event(user, verb="patch", minute=0, **target):
    target = target or {"resource": "deployments", "namespace": "shop", "name": "web"}
    return {
        "stage": "ResponseComplete",
        "verb": verb,
        "user": {"username": user},
        "responseStatus": {"code": 200},
        "requestReceivedTimestamp": f"2027-01-31T09:{minute:02}:00Z",
        "requestURI": f"/{target['name']}",
        "objectRef": target,
    }


@pytest.mark.skipif(not shutil.which("jq"), reason="the query requires jq")
def test_the_query_omits_only_built_in_controllers_and_folds_an_upgrade(cluster, tmp_path):
    bindings = cluster.kubectl("get", "clusterrolebindings", "-o=name").stdout
    controllers = re.findall(r"/system:controller:(.+)", bindings)
    accounts = [*controllers, "eks-admin", "aws-load-balancer-controller"]
    policy = {"apiGroup": "admissionregistration.k8s.io", "resource": "validatingadmissionpolicies"}
    upgrade = [event("helm", minute=n, **policy, name=f"countersign-{n}") for n in range(1, 30)]
    removal = event("helm", "delete", 31, **policy, name="countersign-protection")
    changes = [event(f"system:serviceaccount:kube-system:{name}") for name in accounts]

    rows = [
        row.split("\t")
        for row in queried(tmp_path, *changes, *upgrade, removal).stdout.splitlines()
    ]

    shown = {row[2].rpartition(":")[2] for row in rows}
    assert shown >= {"eks-admin", "aws-load-balancer-controller"}
    assert shown.isdisjoint(
        {"deployment-controller", "job-controller", "generic-garbage-collector"}
    )
    assert set(accounts) - shown <= set(controllers)
    assert [row[5] for row in rows if row[2] == "helm"] == [
        "29 writes to the admission policies of Countersign",
        "/countersign-protection",
    ]


@pytest.mark.skipif(not shutil.which("jq"), reason="the query requires jq")
@pytest.mark.parametrize(
    "events",
    [[{"protoPayload": {"methodName": "patch"}}], [{"Stage": "ResponseComplete"}], []],
    ids=["GKE", "AKS", "empty"],
)
def test_the_query_fails_on_a_log_that_it_cannot_read(tmp_path, events):
    assert queried(tmp_path, *events).returncode != 0
