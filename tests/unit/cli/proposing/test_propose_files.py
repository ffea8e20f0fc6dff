"""``propose`` with files, directories, kustomizations and commands that name them."""

import json
from pathlib import Path
from typing import Any

import pytest

from countersign.cli.plugin.inputs.action_source import ActionSource, outline_of
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.operations.bases.manifest import read_manifest
from tests.support.for_each import for_each
from tests.support.harnesses.mcp_tools import connected


def config(name: str, data: str = "{}") -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {data}\n"


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text, "utf-8", newline="")


@pytest.fixture(autouse=True)
def files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("a.yaml", "b.yml", "all/d.yaml", "all/c.yaml", "all/e.txt", "all/sub/f.yaml"):
        write(name, config(Path(name).stem))
    write("all/empty.yaml", "---\n# Nothing yet.\n")


def body(*action: str, namespace: str | None = None, **options: Any) -> Any:
    where = ClusterOptions(namespace=namespace)
    return ActionSource(**options).read(outline_of([*action]), {}, None, where).body


def manifest(*action: str, **options: Any) -> str:
    return str(body(*action, **options)["spec"]["operation"]["apply"]["manifest"])


@for_each(
    ("command", "names"),
    [
        ("kubectl apply -f b.yml -f a.yaml", "ba"),
        ("kubectl apply --filename=a.yaml,b.yml --server-side=true", "ab"),
        ("kubectl -n shop apply -f all", "cd"),
        ("$ kubectl apply \\\n -Rf all/", "cdf"),
    ],
)
def test_a_command_names_files_as_it_does_for_kubectl(command: str, names: str) -> None:
    assert "".join(each["metadata"]["name"] for each in read_manifest(manifest(command))) == names


def test_options_mean_the_same_as_a_command() -> None:
    typed = body("kubectl apply -f a.yaml -f b.yml -n shop --force-conflicts")
    options: dict[str, Any] = {"file": ["a.yaml", "b.yml"], "force_conflicts": True}
    assert typed == body(namespace="shop", **options)
    assert typed == body("kubectl", "apply", namespace="shop", **options)
    assert typed["metadata"]["namespace"] == "shop"
    assert typed["spec"]["operation"]["apply"]["clientSide"] is True


@pytest.mark.slow
@for_each(
    ("command", "says"),
    [
        ("kubectl apply", "either -f FILE or -k"),
        ("kubectl apply -f a.yaml -k all", "either -f FILE or -k"),
        ("kubectl apply -f a.yaml --prune", "--prune is not supported"),
        ("kubectl apply -f a.yaml --as=root", "--as is not supported"),
        ("kubectl apply -f a.yaml && false", "Action 2: The action was rejected"),
        ("kubectl apply -f a.yaml -n other", "for namespace other"),
        ("kubectl apply -f a.yaml -f a.yaml", "twice"),
        ("kubectl apply -f https://example.invalid/a.yaml", "URLs are not supported"),
        ("kubectl apply -k https://example.invalid/a", "local directory"),
        ("kubectl apply -f base", "with -k"),
        ("kubectl apply -f large.yaml", "too large for one request"),
        ("kubectl apply -f a.yaml -f mode.yaml", "mode.yaml: line 4: .* is ambiguous"),
        ("kubectl patch cm a --patch-file", "requires a value"),
    ],
)
def test_what_cannot_be_proposed_is_rejected(command: str, says: str) -> None:
    write("base/kustomization.yaml", "resources: []")
    write("large.yaml", config("large", f"{{a: {'x' * 90_000}}}"))
    write("mode.yaml", config("mode", "{mode: off}"))
    with pytest.raises(ClientError, match=says):
        body(command, namespace="shop")


def test_a_file_from_windows_gives_the_same_request_and_keeps_its_comments() -> None:
    text = "# Why.\n" + config("a", "\n  conf: |\n    one\n    🚀")
    write("a.yaml", "\ufeff" + text.replace("\n", "\r\n"))
    assert manifest(file=["a.yaml"]) == text


def test_joining_files_does_not_change_their_values() -> None:
    write("a.yaml", config("a", "\n  conf: |\n    no newline").rstrip())
    first, _ = read_manifest(manifest(file=["a.yaml", "b.yml"]))
    assert first["data"] == {"conf": "no newline"}


@for_each(
    "text",
    [
        "resources: [https://example.invalid/a.yaml]",
        "Resources: [example.invalid/org/repo//base]",
        "components: ['git@example.invalid:org/repo']",
        "patches: [{path: 'http://example.invalid/a.yaml'}]",
        "configMapGenerator: [{name: a, files: ['key=https://example.invalid/a']}]",
        "transformers: [plugin.yaml]",
        "transformers: ['{kind: PatchTransformer, path: \"https://example.invalid/a\"}']",
    ],
)
def test_a_kustomization_cannot_include_anything_remote(
    text: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", "")  # Nothing can be downloaded, even if the check fails.
    write("prod/kustomization.yaml", "resources: [../base, ../prod]")
    write("base/kustomization.yaml", text)
    write("base/plugin.yaml", "kind: PatchTransformer\npath: https://example.invalid/a.yaml")
    with pytest.raises(ClientError, match="is not a local file or directory"):
        body(kustomize="prod")


@pytest.mark.slow
@for_each("command", ["kubectl apply -f a.yaml", "kubectl patch cm a --patch-file a.yaml"])
async def test_the_mcp_server_does_not_read_the_file_of_a_command(command: str) -> None:
    write("a.yaml", config("a", "{only: in-the-file}"))
    assert "in-the-file" in json.dumps(body(command))
    async with connected() as (agent, server):
        text = await agent.refused("propose_action", action=command, reason="Because.")
    assert "in-the-file" not in text
    assert not server.calls


def test_steps_can_name_files() -> None:
    write("patch.yaml", "data: {a: b}")
    sent = body(
        "kubectl apply -f a.yaml -n shop # It's new.\r\n"
        "kubectl patch cm a -n shop --patch-file patch.yaml && kubectl cordon a"
    )
    applied, patched, _ = sent["spec"]["steps"]
    assert applied == body("kubectl apply \\\n -f a.yaml")["spec"]
    assert patched["action"].endswith("""-p '{"data":{"a":"b"}}' --namespace=shop""")
    assert sent["metadata"] == {"generateName": "apply-a-", "namespace": "shop"}


def test_the_namespace_of_one_step_does_not_become_that_of_another() -> None:
    restart = "kubectl rollout restart deployment/web"
    assert "namespace" not in body(f"{restart} -n pay && {restart}")["metadata"]
    for chosen in (None, "shop"):
        with pytest.raises(ClientError, match="Action 1 applies files in namespace pay"):
            body(f"kubectl apply -f a.yaml -n pay && {restart}", namespace=chosen)
    with pytest.raises(ClientError, match="With several steps"):
        body(f"kubectl apply && {restart}", file=["a.yaml"])


@for_each("text", ["", "---\n# Nothing yet.\n", "null\n"])
def test_an_empty_file_is_reported_as_empty(text: str) -> None:
    write("nothing.yaml", text)
    with pytest.raises(ClientError, match="There is nothing to propose: the input is empty"):
        body(file=["nothing.yaml"])


@for_each("form", ["merge", "json"])
def test_a_patch_file_can_be_longer_than_a_command(form: str) -> None:
    def proposed(size: int):
        patch = {"data": {"a": "x" * size}}
        patch = patch if form == "merge" else [{"op": "add", "path": "", "value": patch}]
        write("patch.json", json.dumps(patch))
        return patch, body(f"kubectl patch cm a -n shop --type={form} --patch-file patch.json")

    patch, sent = proposed(60_000)
    written = sent["spec"]["operation"]["patch"]
    assert (written["type"], json.loads(written["patch"])) == (form, patch)
    assert sent["metadata"]["namespace"] == "shop"
    with pytest.raises(ClientError, match="65536"):
        proposed(66_000)


@for_each("decision", [None, "Deny", "Approve"])
def test_an_exported_request_is_a_new_proposal_unless_it_has_approvals(decision) -> None:
    entries = {"signatures": [{"signer": "alice", "decision": decision}]} if decision else {}
    exported = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": {"name": "again", "uid": "1", "annotations": {"countersign.dev/original": "1"}},
        "spec": {"action": "kubectl cordon a", "cancelled": True, "requestedBy": "bob", **entries},
        "status": {"phase": "Cancelled"},
    }
    write("request.json", json.dumps(exported))
    if decision == "Approve":
        with pytest.raises(ClientError, match=r"Remove spec\.signatures, and choose a new name"):
            body(file=["request.json"])
    else:
        sent = body(file=["request.json"])
        assert sent["metadata"] == {"name": "again", "annotations": {}}
        assert (sent["spec"], sent.get("status")) == ({"action": "kubectl cordon a"}, None)
