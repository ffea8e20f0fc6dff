"""Runbooks as they are pasted: waits, lines that only read, here-documents and ``--all``."""

import subprocess
import textwrap

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from countersign.client import split_steps
from countersign.client.errors import ClientError
from countersign.client.steps import read_steps, steps_body
from countersign.operations.model.target import ALL
from countersign.parsing import Rejection, parse
from countersign.parsing.pasted.variables import Variables
from countersign.parsing.rejection import ParseError
from countersign.parsing.render import render
from countersign.parsing.script import read_line

SCALE = "kubectl scale deployment/web --replicas=0"
RESTART = "kubectl rollout restart deployment/web"
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\ndata:\n  a: b\n"
WEB = {"kind": "Deployment", "name": "web"}


def body(text, **options):
    return steps_body(read_steps([text]), {}, **options)


def applied(step):
    return step["operation"]["apply"]


# --- Waits ----------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("line", "wait"),
    [
        ("sleep 30", {"until": "time", "seconds": 30}),
        ("$ sleep 2m  # Let it settle.", {"until": "time", "seconds": 120}),
        ("sleep 0.5", {"until": "time", "seconds": 1}),
        (
            "kubectl wait --for=condition=Available deploy/web",
            {"until": "condition", "seconds": 30, "objects": [WEB], "condition": "Available=True"},
        ),
        (
            "kubectl -n shop wait --for condition=ready=false pod --all --timeout=1m30s",
            {
                "until": "condition",
                "seconds": 90,
                "objects": [{"kind": "Pod", "selector": ALL, "namespace": "shop"}],
                "condition": "ready=false",
            },
        ),
        (
            "kubectl wait --for=delete pod -l app=web --timeout=0",
            {"until": "deleted", "seconds": 0, "objects": [{"kind": "Pod", "selector": "app=web"}]},
        ),
        (
            "kubectl rollout status deployment web -w",
            {"until": "rolledOut", "seconds": 300, "objects": [WEB]},
        ),
    ],
)
def test_a_wait_is_sent_as_written(line, wait):
    _, step = read_steps([f"{SCALE}\n{line}"]).steps
    assert (step.written, step.meaning.to_json()) == ({"action": line}, wait)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("kubectl wait --for=delete pod/web-0", "changes nothing"),
        ("kubectl get pods\nkubectl rollout status deploy/web", "changes nothing"),
        (f"{SCALE}\nsleep infinity", "Line 2: .* one duration"),
        (f"{SCALE}\nsleep $DELAY", "is a variable"),
        ('kubectl create job "$JOB" --from=cronjob/a', '"[$]JOB" is a variable'),
        (f"NS=shop {SCALE}", "write each value where its variable is used"),
        (f"PV=$(kubectl get pv -o name)\n{SCALE}", "Line 1: .* command substitution"),
        (f"{SCALE}\nkubectl wait --for=delete role/a_b", "Line 2: .*a_b.* is not valid"),
        (f"{SCALE}\nkubectl wait --for=ready pod/a", "requires --for=condition=NAME"),
        (f"{SCALE}\nkubectl wait --for=delete pod/a --timeout=-1s", "not a valid duration"),
        (f"{SCALE}\nkubectl wait --for=delete pod -A --all", "--all-namespaces"),
        (f"{SCALE}\nkubectl rollout status job/a", "only on a Deployment"),
        (f"{SCALE}\nargocd app wait shop", "is verified without it"),
        (f"{SCALE}\nkubectl auth reconcile -f roles.yaml", "not supported"),
        (f"{SCALE}\necho done > /tmp/state", "writes a file"),
        (f"{SCALE}\nkubectl get cm a -o yaml > a.yaml", "writes a file"),
        ("kubectl annotate pods --all -l app=web a=b", "Both a selector and --all"),
        (f"for d in a b; do\n  {RESTART}\ndone", "Line 1: .* select them with -l or --all"),
    ],
)
def test_what_cannot_run_as_written_is_rejected(text, message):
    with pytest.raises(ClientError, match=message):
        read_steps([text])


def test_lines_that_only_read_are_left_out_and_do_not_count():
    reads = ["kubectl get pods -o wide", "echo 'Scaling'", f"{SCALE} --dry-run=server"] * 5
    assert body("\n".join((*reads[:5], SCALE, *reads[5:])))["spec"] == {
        "action": SCALE,
        "leftOut": [
            {"lines": "1, 4, 8, 11, 14", "reason": "Read", "command": reads[0]},
            {"lines": "2, 5, 9, 12, 15", "reason": "Read", "command": "echo"},
            {"lines": "3, 7, 10, 13, 16", "reason": "Read", "command": reads[2]},
        ],
    }


# --- All objects of a kind ------------------------------------------------------------------------


@pytest.mark.parametrize(
    "command",
    [
        "kubectl rollout restart deployment",
        "kubectl rollout restart sts --all -n shop",
        "kubectl scale deploy --all --replicas=0",
        "kubectl set env deployment --all A-",
        "kubectl annotate pods --all a=b",
    ],
)
def test_all_objects_of_a_kind_are_selected(command):
    operation = parse(command)
    assert operation.one.selector == ALL
    assert "--all" in render(operation)
    assert parse(render(operation)) == operation


@pytest.mark.parametrize(
    "text",
    [
        "kubectl delete deployment --all",
        "kubectl rollout undo deployment --all",
        "kubectl rollout restart pods",
        "kubectl rollout restart pods --all",
        "kubectl scale deployment --replicas=0",
        "restart deployment",
    ],
)
def test_nothing_else_selects_all_objects(text):
    rejection = parse(text)
    assert isinstance(rejection, Rejection)
    assert ALL not in rejection.message


# --- Here-documents -------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "text",
    [
        f"kubectl apply -f - <<EOF\n{MANIFEST}EOF",
        f"kubectl apply -f- << 'END'  # The settings.\n{MANIFEST}END\n",
        f'cat <<"EOF" | kubectl apply --filename=-\n{MANIFEST}EOF',
        f"$ cat << EOF | kubectl apply \\\n  -f -\n{MANIFEST}EOF",
        f"kubectl apply -f - <<-EOF\n{textwrap.indent(MANIFEST, chr(9))}\tEOF",
        textwrap.indent(f"\nkubectl apply -f - <<EOF\n{MANIFEST}EOF\n", "    "),
        f"\ufeff```sh\nkubectl apply -f - <<EOF\n{MANIFEST}EOF\n```\n".replace("\n", "\r\n"),
    ],
)
def test_a_here_document_is_the_manifest(text):
    assert applied(body(text)["spec"]) == {"manifest": MANIFEST, "clientSide": True}


def test_a_here_document_belongs_to_its_command_whatever_it_contains():
    script = f"{MANIFEST}  run: |\n    it's a && b # c\n    EOF\n    {SCALE}\n"
    first, second, third = split_steps(
        f"kubectl create -f - <<EOF && {RESTART}\n{script}EOF\n{SCALE}"
    )
    assert applied(first) == {"manifest": script, "clientSide": True, "createOnly": True}
    assert (second, third) == ({"action": RESTART}, {"action": SCALE})


def test_the_request_is_in_the_namespace_of_the_command():
    text = f"kubectl apply -n shop -f - <<EOF\n{MANIFEST}EOF"
    assert body(text)["metadata"]["namespace"] == "shop"
    with pytest.raises(ClientError, match="must be created there"):
        body(text, namespace="other")
    with pytest.raises(ClientError, match="is for namespace other"):
        body(text.replace("name: web", "name: web\n  namespace: other"))


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (f"kubectl apply -f - <<EOF\n{MANIFEST}  c: $NAME\nEOF", "would expand .*quote the"),
        (f"kubectl apply -f - <<EOF\n{MANIFEST}  c: `date`\nEOF", "would expand"),
        (f"kubectl apply -f - <<EOF\n{MANIFEST}", 'Add a line with only "EOF"'),
        (f"kubectl apply -f - -f /etc/passwd <<EOF\n{MANIFEST}EOF", "can only be the manifest"),
        (f"kubectl apply -k . -f - <<EOF\n{MANIFEST}EOF", "can only be the manifest"),
        (f"kubectl apply --prune -f - <<EOF\n{MANIFEST}EOF", "--prune is not supported"),
        ("kubectl exec -i db-0 -- psql <<EOF\nVACUUM;\nEOF", "psql -c"),
        (
            f"kubectl apply -f - <<EOF\n{MANIFEST.replace('ConfigMap', 'Secret')}EOF",
            "Secret web has data",
        ),
        (f"kubectl apply -n $NS -f - <<EOF\n{MANIFEST}EOF", "is a variable"),
        (f"kubectl apply -f - <<EOF\n{MANIFEST}  c: $[1+2]\nEOF", "would expand"),
        (f"kubectl replace --force -f - <<EOF\n{MANIFEST}EOF", "run kubectl delete"),
        (f"kubectl apply -n ../a -f - <<EOF\n{MANIFEST}EOF", "not a valid namespace"),
        ("kubectl apply -f - <<EOF\nEOF", "only objects"),
        ("kubectl create configmap web --from-file=/etc/hostname", "needs kubectl or files"),
    ],
)
def test_other_here_documents_and_generators_are_rejected(text, message):
    with pytest.raises(ClientError, match=message):
        read_steps([text])


_PIECES = st.sampled_from([*"a \t\n'\"#\\$`&|;()", "EOF", "\\$", "\\\\", "$a", "&&", "<<"])


@example("EOF", ["$", "\\", "\n"])
@given(st.sampled_from(["EOF", "'EOF'", "\\EOF", "-EOF"]), st.lists(_PIECES, max_size=12))
def test_a_here_document_that_is_accepted_has_the_content_that_bash_reads(delimiter, pieces):
    script = f"cat <<{delimiter}\nx{''.join(pieces)}x\nEOF"
    variables = Variables()
    variables.assign(read_line("a='$b \\\\'", 0)[0])
    try:
        tokens, end = read_line(script, 0)
        [content] = (t.content for t in variables.expand(tokens) if t.kind == "document")
    except ParseError:
        return
    if end == len(script):
        command = ["bash", "-c", f"a='$b \\\\'; {script}"]
        assert content == subprocess.run(command, capture_output=True, text=True, check=True).stdout
