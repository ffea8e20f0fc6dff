"""The value `teams` creates what `kubectl countersign setup` and `protect` create."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from countersign.cli.plugin.commands import accounts, setup
from countersign.client.errors import ClientError
from countersign.client.protection.writers import Writer
from devcluster import Cluster
from tests.support.cluster.team import Team
from tests.support.services.helm import CHART, RELEASE, Helm, JsonObject

GROUPS = ["/sre", "-sre", "oidc:On Call", "維運", "true", "a\nkind: {{ x }}", "g" * 200]


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})


def rendered(helm: Helm, teams: JsonObject) -> list[JsonObject]:
    return helm.template("--show-only=templates/teams.yaml", values={"teams": teams})


def by_name(objects: list[JsonObject]) -> dict[tuple[str, str, str], JsonObject]:
    found = {
        (each["kind"], each["metadata"].get("namespace", ""), each["metadata"]["name"]): each
        for each in objects
    }
    assert len(found) == len(objects)
    return found


def plugin(cluster: Cluster, *arguments: str) -> None:
    command = [Path(sys.executable).with_name("kubectl-countersign"), *arguments]
    env = {**os.environ, **cluster.env}
    done = subprocess.run(command, env=env, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, done.stderr


def test_a_team_gets_the_objects_that_the_commands_create(cluster: Cluster, helm: Helm) -> None:
    team = Team.new(cluster, None)
    name, writers = team.namespace, ["countersign-system/countersign-operator", "user:pipeline"]
    values = {
        "allow": ["restart", "Scale", "pods", "cordon", "undo"],
        "proposers": [*GROUPS, "/sre"],
        "approvers": [{"group": "/sre", "upTo": "critical"}, {"group": "leads"}, {"group": "/sre"}],
        "agents": [{"name": "claude", "view": True}, {"name": "bot"}],
        "protection": {"mode": "warn", "writers": writers},
    }
    proposers = [f"--proposers={each}" for each in GROUPS]
    for options in (
        ["--allow=restart,Scale,pods,cordon,undo", "--approvers=/sre", "--up-to=critical"],
        [*proposers, "--approvers=leads"],
        ["--agent=claude", "--view"],
        ["--agent=bot"],
    ):
        plugin(cluster, "setup", "-n", name, *options)
    plugin(cluster, "protect", name, "--warn", "--force", *(f"--writer={w}" for w in writers))

    wanted = by_name(rendered(helm, {name: values}))
    namespace, live = wanted.pop(("Namespace", "", name)), team.get("Namespace", name)
    for field in ("labels", "annotations"):
        assert own(namespace["metadata"][field]) == own(live["metadata"][field]) != {}
    kinds = "serviceaccounts,rolebindings,clusterrolebindings"
    labels = (
        "app.kubernetes.io/name=countersign,app.kubernetes.io/component in (executor,group,agent)"
    )
    created = json.loads(team.kubectl("get", kinds, "-l", labels, "-o", "json").stdout)["items"]
    for each in created:
        for field in ("uid", "resourceVersion", "creationTimestamp"):
            del each["metadata"][field]
    assert wanted == by_name(created)


def own(entries: dict[str, str]) -> dict[str, str]:
    return {key: value for key, value in entries.items() if key.startswith("countersign.dev/")}


def test_every_name_of_an_operation_means_the_same_as_for_setup(helm: Helm) -> None:
    names = list(setup.operation_names())
    teams = {name: {"allow": [name], "manageNamespace": False} for name in names}
    expected = [
        each for name in names for each in accounts.executor(name, setup.operations([name]))
    ]
    assert by_name(rendered(helm, teams)) == by_name(expected)


def test_an_empty_team_gets_only_a_namespace_that_an_uninstall_keeps(helm: Helm) -> None:
    [namespace] = rendered(helm, {"123": {}})
    assert namespace["metadata"]["name"] == "123"
    assert namespace["metadata"]["annotations"]["helm.sh/resource-policy"] == "keep"


@pytest.mark.parametrize("writer", ["argocd", "user:a,user:b", "user: a", "namespace:"])
def test_a_writer_that_protect_rejects_is_rejected(helm: Helm, writer: str) -> None:
    with pytest.raises(ClientError):
        Writer.parse(writer)
    values = {"teams": {"shop": {"protection": {"mode": "warn", "writers": [writer]}}}}
    answer = helm.run("lint", str(CHART), values=values, check=False)
    assert "at '/teams/shop/protection/writers/0'" in answer.stdout + answer.stderr


@pytest.mark.parametrize(
    ("teams", "message"),
    [
        ({"shop": {"allow": ["restrat"]}}, 'teams.shop.allow: unknown operation "restrat"'),
        ({"shop": {"approvers": [{"group": "sre", "upTo": "all"}]}}, "/approvers/0/upTo"),
        ({"shop": {"proposers": [" "]}}, "/teams/shop/proposers/0"),
        ({"shop": {"agents": [{"name": "countersign-executor"}]}}, "/agents/0/name"),
        ({"shop": {"agents": [{"name": "bot"}, {"name": "bot"}]}}, "bot is listed twice"),
        (
            {"shop": {"labels": {"countersign.dev/protection": "warn"}}},
            "countersign.dev/protection",
        ),
        ({"shop": {"protection": {"writers": []}}}, "missing property 'mode'"),
        (
            {"shop": {"manageNamespace": False, "protection": {"mode": "refuse"}}},
            "require manageNamespace: true",
        ),
        ({"kube-system": {"protection": {"mode": "warn"}}}, "cannot be protected"),
        ({"countersign-system": {}}, "invalid propertyName 'countersign-system'"),
    ],
)
def test_an_invalid_team_is_rejected(helm: Helm, teams: JsonObject, message: str) -> None:
    answer = helm.run("template", *RELEASE, values={"teams": teams}, check=False)
    assert answer.returncode
    assert message in answer.stderr
