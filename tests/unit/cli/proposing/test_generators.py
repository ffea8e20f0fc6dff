"""Which commands become manifests, and the arguments that kubectl gets for them."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from countersign.cli.plugin.inputs import kubectl
from countersign.cli.plugin.inputs.generators import generate
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.parsing import parse
from tests.support.for_each import for_each

DRY_RUN = ["--dry-run=client", "--output=json"]
PIPED = "kubectl create cm a --dry-run=client -o yaml |"


@pytest.fixture
def calls(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[list[str]]:
    """The arguments of each run of kubectl, which is not really run."""
    calls: list[list[str]] = []

    def output_of(arguments: Sequence[str], *_: Any, **__: Any) -> str:
        calls.append(list(arguments))
        return '{"kind": "Pod"}'

    monkeypatch.setattr(kubectl, "output_of", output_of)
    monkeypatch.chdir(tmp_path)
    return calls


@for_each(
    "text",
    [
        "",
        "create a deployment",
        "kubectl create",
        "kubectl create -f a.yaml",
        "kubectl create -n shop --filename=a.yaml",
        "kubectl -n shop create -f - <<EOF\nkind: Pod\nEOF",
        "kubectl create --raw /api/v1/namespaces -f a.json",
        "kubectl create --edit -f a.yaml",
        "kubectl create job now --from=cronjob/report",
        "kubectl create job --from cronjob/report now --context other",
        "kubectl -n run get pods",
        "kubectl exec web -- kubectl create cm a",
        "kubectl runs a",
        "kubectl get cm a -o yaml | kubectl apply -f -",
    ],
)
def test_other_texts_are_left_to_the_parser(text: str, calls: list[list[str]]) -> None:
    assert generate(text, ClusterOptions()) is None
    assert not calls


@for_each(
    ("text", "message"),
    [
        ("kubectl create secret generic a --from-literal=a=b", "Secrets cannot be proposed"),
        ("kubectl create token default", "Ask an administrator"),
        ("kubectl create pvc a", "followed by clusterrole, .* propose kubectl apply -f"),
        ("kubectl create svc a", "followed by clusterip, externalname"),
        ("kubectl create cm a --dry-run=client -o yaml", "changes nothing. Remove --dry-run"),
        ("kubectl create cm a --dry-run", "changes nothing"),
        ("kubectl create cm a --dry-run=server --dry-run=none", "changes nothing"),
        ("kubectl create cm a -o yaml | kubectl apply -f -", "requires --dry-run=client"),
        ("kubectl create cm a --dry-run=client | kubectl apply -f -", "requires --dry-run=client"),
        (f"{PIPED[:-1]} --dry-run=none | kubectl apply -f -", "requires --dry-run=client"),
        (f"{PIPED} kubectl replace -f -", "only be piped to kubectl apply"),
        (f"{PIPED} kubectl apply -f a.yaml", "only be piped to kubectl apply"),
        (f"{PIPED} sed s/a/b/ | kubectl apply -f -", "only be piped to kubectl apply"),
        (f"{PIPED} kubectl apply -f - | tee log", "only be piped to kubectl apply"),
        (PIPED, "only be piped to kubectl apply"),
        (f"{PIPED} kubectl apply -f - --dry-run=server", '"--dry-run" is not supported'),
        (f"{PIPED} kubectl apply -f - --prune", '"--prune" is not supported'),
        (f"{PIPED} kubectl apply --force-conflicts -f -", "apply -f FILE --force-conflicts"),
        (f"{PIPED} kubectl apply -f - -n a -n b", "several namespaces"),
        ("kubectl create cm a --context=other", "Pass it to kubectl countersign propose"),
        ("kubectl create cm a --server=other", '"--server" is not supported'),
        ("kubectl create cm a -s other", '"-s" is not supported'),
        ("kubectl create cm a --user=admin", '"--user" is not supported'),
        ("kubectl create cm a --profile=cpu", '"--profile" is not supported'),
        ("kubectl create cm a --kuberc=mine", '"--kuberc" is not supported'),
        ("kubectl create cm a --edit", '"--edit" is not supported'),
        ("kubectl expose -f web.yaml", '"--filename" is not supported'),
        ("kubectl run a --image=a --expose", '"--expose" is not supported'),
        ("kubectl create cm a --from-file=missing", "is not a file or directory"),
        ("kubectl create cm a --from-file=a=/dev/stdin,", "is not a file or directory"),
        ("kubectl create cm a --from-file='\"a,b\"'", "has a quote"),
        (f"kubectl create cm a --from-file={'a' * 300}", "Check"),
    ],
)
def test_a_rejected_command_runs_nothing(text: str, message: str, calls: list[list[str]]) -> None:
    with pytest.raises(ClientError, match=message):
        generate(text, ClusterOptions())
    assert not calls


@for_each(
    ("text", "message"),
    [
        ("kubectl run a --image=a -it", "interactive shell"),
        ("kubectl run a --image=a --rm", "requires -i, --restart=Never."),
        ("kubectl run a --image", "--image requires a value"),
        ("kubectl run a --image=$IMAGE", "is a variable"),
        ('kubectl run a --image="$(cat image)"', "command substitution"),
        ("kubectl run a --image=a > log", "shell operator"),
        ("kubectl run a --image=a || true", "shell operator"),
        ("kubectl run a --image=a\0", "invisible character"),
    ],
)
def test_the_parser_rejects_what_is_wrong_with_any_command(text, message, calls):
    assert generate(text, ClusterOptions()) is None
    assert message in parse(text).message
    assert not calls


@for_each(
    ("text", "arguments"),
    [
        ("kubectl run a --image --dry-run=none", ["a", "--image=--dry-run=none"]),
        ("kubectl run a --dry-run=none -o wide", ["a"]),
        (
            "kubectl run a --command -- --dry-run=none",
            ["a", "--command=true", "--", "--dry-run=none"],
        ),
        ("kubectl run a -- sh -c 'a | b' \\|", ["a", "--", "sh", "-c", "a | b", "|"]),
        (
            "$ kubectl -n shop \\\n\trun a -lb=c # It's a | b.",
            ["a", "--labels=b=c", "--namespace=shop"],
        ),
    ],
)
def test_no_word_can_turn_off_the_dry_run(
    text: str, arguments: list[str], calls: list[list[str]]
) -> None:
    generate(text, ClusterOptions())
    assert calls[-1] == ["run", *DRY_RUN, *arguments]


def test_kubectl_gets_the_cluster_and_user_of_the_plugin(calls: list[list[str]]) -> None:
    generated = generate(
        "kubectl run a -- b", ClusterOptions("shop", "prod", "conf", "al", ["ops"])
    )
    flags = ["--context=prod", "--kubeconfig=conf", "--as=al", "--as-group=ops", "--namespace=shop"]
    assert calls == [["run", *DRY_RUN, "a", *flags, "--", "b"]]
    assert generated is not None
    assert generated.namespace is None


@for_each(
    ("text", "namespace", "create_only"),
    [
        ("kubectl create -n shop cm a", "shop", True),
        (f"{PIPED} kubectl create -f -", None, True),
        (f"{PIPED} \\\n kubectl -n shop apply -f-", "shop", False),
        (
            "kubectl run a -nshop --dry-run -ojson|kubectl apply --server-side -f - -n shop",
            "shop",
            False,
        ),
    ],
)
@pytest.mark.usefixtures("calls")
def test_only_a_pipe_to_apply_may_change_an_existing_object(
    text: str, namespace: str | None, create_only: bool
) -> None:
    generated = generate(text, ClusterOptions())
    assert generated is not None
    assert (generated.namespace, generated.create_only) == (namespace, create_only)
