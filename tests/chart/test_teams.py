"""The value `teams` creates what `kubectl countersign setup` and `protect` create."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from countersign.cli.plugin.commands.access import accounts
from countersign.cli.plugin.commands.access.grant_options import meanings
from countersign.client.errors import ClientError
from countersign.client.protection.writers import Writer
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.operations.grants.grants import Grants, ResourceGrant
from countersign.operations.grants.limits import why_never
from devcluster import Cluster
from tests.support.cluster.grants import GROUP, install_kind
from tests.support.cluster.team import Team
from tests.support.services.helm import CHART, RELEASE, Helm, JsonObject

GROUPS = ["/sre", "-sre", "oidc:On Call", "維運", "true", "a\nkind: {{ x }}", "g" * 200]


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})


def rendered(helm: Helm, teams: JsonObject) -> list[JsonObject]:
    """The objects, without the label by which errors know that the chart manages an account."""
    objects = helm.template("--show-only=templates/teams.yaml", values={"teams": teams})
    for body in objects:
        if body["metadata"]["name"] == "countersign-executor":
            assert body["metadata"]["labels"].pop("app.kubernetes.io/managed-by") == "Helm"
    return objects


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
    install_kind(team, "Depot")
    install_kind(team, "Region", "Cluster")
    allowed_kinds = ["Role", "roles", f"depots.{GROUP}"]
    objects = [f"ns/{name}", "namespace/default", "pv/books", f"regions.{GROUP}/eu"]
    values = {
        "allow": ["restart", "Scale", "pods", "cordon", "undo", "storage"],
        "allowKinds": allowed_kinds,
        "allowObjects": objects,
        "proposers": [*GROUPS, "/sre"],
        "approvers": [{"group": "/sre", "upTo": "critical"}, {"group": "leads"}, {"group": "/sre"}],
        "ownRequests": ["on-call"],
        "gitApprovals": True,
        "agents": [{"name": "claude", "view": True}, {"name": "bot"}],
        "protection": {"mode": "warn", "writers": writers},
    }
    proposers = [f"--proposers={each}" for each in GROUPS]
    for options in (
        ["--allow=restart,Scale,pods,cordon,undo", "--approvers=/sre", "--up-to=critical"],
        ["--allow=storage", f"--allow-kind={','.join(allowed_kinds)}"],
        [f"--allow-object={','.join(objects)}"],
        [*proposers, "--approvers=leads", "--own-requests=on-call"],
        ["--agent=claude", "--view"],
        ["--agent=bot"],
        ["--git-approvals"],
    ):
        plugin(cluster, "setup", "-n", name, *options)
    plugin(cluster, "protect", name, "--warn", "--force", *(f"--writer={w}" for w in writers))

    wanted = by_name(rendered(helm, {name: values}))
    namespace, live = wanted.pop(("Namespace", "", name)), team.get("Namespace", name)
    for field in ("labels", "annotations"):
        assert own(namespace["metadata"][field]) == own(live["metadata"][field]) != {}
    kinds = "serviceaccounts,rolebindings,clusterrolebindings"
    labels = "app.kubernetes.io/name=countersign,app.kubernetes.io/component in (executor,group,agent,grant)"
    created = json.loads(team.kubectl("get", kinds, "-A", "-l", labels, "-o", "json").stdout)[
        "items"
    ]
    roles = team.kubectl("get", "clusterroles", "-l", "app.kubernetes.io/component=grant", "-ojson")
    created += json.loads(roles.stdout)["items"]
    created = [body for body in created if name in str(body)]  # Other tests share the cluster.
    for each in created:
        for field in ("uid", "resourceVersion", "creationTimestamp"):
            del each["metadata"][field]
    assert wanted == by_name(created)


def own(entries: dict[str, str]) -> dict[str, str]:
    return {key: value for key, value in entries.items() if key.startswith("countersign.dev/")}


def test_every_name_of_an_operation_means_the_same_as_for_setup(helm: Helm) -> None:
    names = list(meanings())
    teams = {name: {"allow": [name], "manageNamespace": False} for name in names}
    expected = [*accounts.executor(name, Grants((name,))) for name in names]
    assert by_name(rendered(helm, teams)) == by_name(expected)


def entry(resource: Resource, word: str) -> JsonObject:
    return {"allowKinds": [word]} if resource.namespaced else {"allowObjects": [f"{word}/a"]}


def test_every_built_in_kind_means_the_same_as_for_setup(helm: Helm) -> None:
    teams, expected = {}, []
    for resource in BUILT_IN:
        if why_never(resource, None, "shop") is None:
            teams[resource.plural] = entry(resource, resource.kind) | {"manageNamespace": False}
            grant = ResourceGrant(resource, None if resource.namespaced else "a")
            expected += accounts.executor(resource.plural, Grants(resources=(grant,)))
    assert by_name(rendered(helm, teams)) == by_name(expected)


def test_every_kind_that_setup_rejects_is_rejected(helm: Helm) -> None:
    for resource in BUILT_IN:
        if why_never(resource, None, "shop") is not None:
            teams = {"shop": entry(resource, (*resource.names, resource.kind)[0])}
            answer = helm.run("template", *RELEASE, values={"teams": teams}, check=False)
            assert "bypass approvals" in answer.stderr, resource


def test_the_chart_knows_the_scope_of_every_resource_of_kubernetes(
    cluster: Cluster, helm: Helm
) -> None:
    team = Team.new(cluster, None)
    custom = team.kubectl("get", "crds", "-ojsonpath={.items[*].metadata.name}").stdout.split()
    known, wrong = {*custom, *(resource.full_name for resource in BUILT_IN)}, []
    for namespaced, key, suffix in (("true", "allowObjects", "/a"), ("false", "allowKinds", "")):
        names = team.kubectl("api-resources", f"--namespaced={namespaced}", "-oname").stdout.split()
        for name in set(names) - known:
            values = {"teams": {"shop": {key: [name + suffix]}}}
            if not helm.run("template", *RELEASE, values=values, check=False).returncode:
                wrong.append(name)
    assert wrong == []


def test_helm_rejects_a_namespaced_custom_kind_as_an_object(
    cluster: Cluster, tmp_path: Path
) -> None:
    install_kind(Team.new(cluster, None), "Depot")
    values = {"teams": {"shop": {"allowObjects": [f"depots.{GROUP}/main"]}}}
    command = ("template", *RELEASE, "--dry-run=server")
    answer = Helm(tmp_path, cluster.env).run(*command, values=values, check=False)
    assert "is namespaced" in answer.stderr


def test_viewers_get_only_the_viewer_role_in_their_namespace(helm: Helm) -> None:
    teams = {"shop": {"viewers": ["auditors"], "manageNamespace": False}}
    expected = accounts.group_binding("shop", "countersign-viewer", "auditors")
    assert rendered(helm, teams) == [
        expected,
        accounts.index_binding("shop", *expected["subjects"]),
    ]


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
        ({"shop": {"allowKinds": ["*"]}}, "/allowKinds/0"),
        ({"shop": {"allowKinds": ["pods/exec"]}}, "/allowKinds/0"),
        ({"shop": {"allowKinds": ["playbooks.countersign.dev"]}}, "bypass approvals"),
        ({"shop": {"allowKinds": ["Depot.example.org"]}}, "PLURAL.GROUP"),
        ({"shop": {"allowKinds": ["depots"]}}, "PLURAL.GROUP"),
        ({"shop": {"allowKinds": ["ns"]}}, "is cluster-scoped"),
        ({"shop": {"allowObjects": ["pv/"]}}, "/allowObjects/0"),
        ({"shop": {"allowObjects": ["cm/settings"]}}, "is namespaced"),
        ({"shop": {"allowObjects": ["ns/countersign-system"]}}, "belongs to Countersign"),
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
