"""``setup``: the executor service account of a namespace, and its roles."""

import asyncio
import json
from pathlib import Path
from typing import get_args

import pytest
import yaml

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands.access import accounts, setup
from countersign.cli.plugin.commands.access.grant_options import meaning_of, read_allow
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.cluster.objects import ALLOWED_OPERATIONS
from countersign.cluster.transport.credentials import load_context
from countersign.operations.grants.grants import Grants
from countersign.operations.model.permissions import all_roles
from countersign.operations.model.risk import Risk
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.objects.manifests import MANIFESTS, documents

RESTART_AND_SCALE = Grants(("restart", "scale"))
WORDS = {
    "restart,scale": ["RestartRollout", "Scale"],
    "undo, RollbackRollout": ["RollbackRollout"],
    "image": ["SetImage"],
    "pods": ["DeletePod", "EvictPod"],
    "resume": ["ResumeRollout"],
    "quotas": ["Apply", "DeleteResource", "Label", "Annotate", "Patch"],
    "flux": ["SuspendFlux", "ResumeFlux", "ReconcileFlux"],
}


@for_each("allow", WORDS)
def test_operations_are_chosen_by_type_by_command_or_by_role(allow: str) -> None:
    operations = meaning_of(Grants(read_allow([allow]))).operations
    assert [of.__name__ for of in operations] == WORDS[allow]


@for_each(("allow", "says"), [("", "Specify what to allow"), ("root", "'root': there is no")])
def test_unknown_operations_are_rejected(allow: str, says: str) -> None:
    with pytest.raises(ClientError, match=says):
        read_allow([allow])


def test_the_roles_of_all_operations_are_installed_and_in_the_help() -> None:
    roles = documents(MANIFESTS / "cluster" / "executors.yaml")
    there = {each["metadata"]["name"] for each in roles}
    assert there == {each.cluster_role for each in all_roles().values()}
    words = str(setup.setup.__doc__).replace(",", " ").split()
    assert set(all_roles()) <= set(words), "the help lacks a role"


def test_setup_applies_the_same_objects_as_the_sample() -> None:
    sample = documents(MANIFESTS / "samples" / "executor.yaml")
    ours = accounts.executor("team", RESTART_AND_SCALE)
    for wanted, made in zip(sample, ours, strict=True):
        assert made["metadata"].pop("namespace") == "team"
        for subject in made.get("subjects", []):
            assert subject.pop("namespace") == "team"
        assert made == wanted


@for_each(
    ("before", "after"),
    [
        ({ALLOWED_OPERATIONS: "Exec,Scale"}, {ALLOWED_OPERATIONS: "Exec, Scale, RestartRollout"}),
        ({ALLOWED_OPERATIONS: ""}, {ALLOWED_OPERATIONS: "RestartRollout, Scale"}),
        ({}, {ALLOWED_OPERATIONS: "RestartRollout, Scale"}),
    ],
)
def test_setup_keeps_operations_that_are_allowed_already(
    before: dict[str, str], after: dict[str, str] | None
) -> None:
    live = {"metadata": {"annotations": before}}
    [account, _] = accounts.executor("team", RESTART_AND_SCALE, live)
    assert account["metadata"].get("annotations") == after


def test_operations_on_nodes_need_a_cluster_role_binding() -> None:
    [_, binding] = accounts.executor("team", Grants(("DrainNode",)))
    assert binding["kind"] == "ClusterRoleBinding"
    assert binding["metadata"]["name"] == "countersign-can-nodes.team"
    assert "namespace" not in binding["metadata"]


def test_an_equivalent_binding_of_another_manager_is_kept() -> None:
    [_, wanted] = accounts.executor("team", Grants(("EvictPod",)))
    live = {**wanted, "subjects": [{"kind": "ServiceAccount", "name": "countersign-executor"}]}
    assert accounts.binds_the_same(live, wanted)
    assert not accounts.binds_the_same({**live, "subjects": []}, wanted)
    assert not accounts.binds_the_same({**live, "roleRef": {"name": "admin"}}, wanted)


def test_up_to_knows_every_risk_in_order() -> None:
    assert list(get_args(setup.RiskName)) == list(Risk)


def test_groups_with_similar_names_get_different_bindings() -> None:
    groups = ["sre", "SRE", "/sre", "%sre", "-sre", "維運", "開發", "a" * 300, "a" * 301]
    names = {accounts.group_binding("shop", "role", each)["metadata"]["name"] for each in groups}
    assert len(names) == len(groups)
    assert all(len(each) <= 253 and not {"/", "%"} & set(each) for each in names)


def test_the_command_for_an_agent_does_not_depend_on_its_environment(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("KUBECONFIG", "/home/alice/clusters")
    command = accounts.server_command(ClusterOptions(context="prod"), "shop", "claude", None)
    assert command == (
        "kubectl countersign mcp --kubeconfig /home/alice/clusters --context prod --namespace shop "
        "--as system:serviceaccount:shop:claude"
    )
    monkeypatch.delenv("KUBECONFIG")
    assert "--kubeconfig" not in accounts.server_command(ClusterOptions(), "shop", "claude", None)


# --- The command ----------------------------------------------------------------------------------

ACCOUNT = "/api/v1/namespaces/shop/serviceaccounts/countersign-executor"
BINDING = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings/"
BINDING += "countersign-can-restart-and-scale"


def test_print_shows_what_would_be_applied(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.targets_exist = False
    assert invoke(["setup", "--allow", "scale", "--print"]) == Exit.DONE
    printed = capsys.readouterr()
    assert printed.err.startswith("Allowed in namespace shop once this is applied: Scale. To forb")
    assert api.patches == []
    assert invoke(["setup", "--allow", "scale"]) == Exit.DONE
    applied = capsys.readouterr()
    assert applied.out == (
        "serviceaccount/countersign-executor applied\n"
        "rolebinding.rbac.authorization.k8s.io/countersign-can-restart-and-scale applied\n"
    )
    assert applied.err.startswith("Allowed in namespace shop now: Scale. To forbid one again,")
    assert api.patches == list(yaml.safe_load_all(printed.out))


@for_each(
    ("options", "says"),
    [
        (["--up-to", "high", "--proposers", "dev"], "--up-to requires --approvers"),
        (["--approvers", "sre", "--up-to", "all"], "--up-to"),
        (["--approvers", ""], "requires the name of a group"),
        (
            ["--approvers", "sre", "--agent", "claude"],
            "--approvers cannot be combined with --agent",
        ),
        (["--allow-kind", "lease", "--agent", "claude"], "--allow-kind cannot be combined"),
        (["--allow", "scale", "--view"], "--view requires --agent"),
    ],
)
def test_options_that_do_not_fit_together_change_nothing(
    options: list[str], says: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(["setup", *options]) == Exit.REFUSED
    assert says in capsys.readouterr().err
    assert api.patches == []


@pytest.mark.slow
def test_objects_of_other_managers_are_not_overwritten(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    account, binding = accounts.executor("shop", RESTART_AND_SCALE)
    api.objects |= {ACCOUNT: account, BINDING: binding}
    assert invoke(["setup", "--allow", "scale"]) == Exit.DONE
    assert capsys.readouterr().out == (
        "serviceaccount/countersign-executor already exists\n"
        "rolebinding.rbac.authorization.k8s.io/countersign-can-restart-and-scale already exists\n"
    )
    assert invoke(["setup", "--allow", "image"]) == Exit.REFUSED
    assert capsys.readouterr().err == (
        "error: serviceaccount/countersign-executor is managed by another program. Add the output of "
        "this command to its source: kubectl countersign setup -n shop --allow image "
        "--print\n"
    )
    del account["metadata"]["annotations"]
    assert invoke(["setup", "--allow", "scale"]) == Exit.REFUSED  # It cannot be limited.
    account["metadata"]["annotations"] = {"countersign.dev/operations": "Scale"}
    api.objects[BINDING] = {**binding, "subjects": []}
    assert invoke(["setup", "--allow", "scale"]) == Exit.REFUSED
    assert "already exists with a different role or subject." in capsys.readouterr().err


def test_an_agent_gets_a_kubeconfig_that_only_the_user_can_read(
    api: StoringApi, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    file = tmp_path / "claude.yaml"
    command = ["setup", "--agent", "claude", "--save", str(file)]
    assert invoke(command) == Exit.DONE
    said = capsys.readouterr()
    assert said.err.startswith("claude may propose in namespace shop now. To let it read pods, lo")
    assert said.out == (
        "serviceaccount/claude applied\n"
        "rolebinding.rbac.authorization.k8s.io/countersign-proposer.claude applied\n"
        "rolebinding.rbac.authorization.k8s.io/countersign-namespace-reader:shop.claude applied\n"
        f"kubectl countersign mcp --kubeconfig {file}\n"
    )
    [_, binding, _] = api.patches
    assert binding["roleRef"]["name"] == "countersign-proposer"
    assert binding["subjects"] == [
        {"kind": "ServiceAccount", "name": "claude", "namespace": "shop"}
    ]
    assert api.created[0]["spec"] == {"expirationSeconds": 24 * 60 * 60}
    assert file.stat().st_mode & 0o777 == 0o600
    assert asyncio.run(load_context(str(file))).namespace == "shop"
    assert json.loads(file.read_text())["users"] == [{"name": "claude", "user": {"token": "t0ken"}}]

    for path, why in {file: "already exists. To renew it", tmp_path / "x/y/z": "No such"}.items():
        assert invoke([*command[:-1], str(path)]) == Exit.REFUSED
        assert f"error: {path} " in (err := capsys.readouterr().err)
        assert why in err


def test_setup_warns_if_the_server_rejects_the_saved_kubeconfig(
    api: StoringApi, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    api.unknown_tokens, file = {"t0ken"}, tmp_path / "claude.yaml"
    assert invoke(["setup", "--agent", "claude", "--save", str(file)]) == Exit.DONE
    said = capsys.readouterr().err
    assert said.startswith(f"warning: A request with {file} failed: must authenticate. ")
    assert "omit --save" in said
    assert file.is_file()
