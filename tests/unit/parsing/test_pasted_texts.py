"""Each line of a pasted text becomes a step or a check, is listed as left out, or is rejected."""

import json
import re
import subprocess

import pytest
from hypothesis import assume, example, given
from hypothesis import strategies as st

from countersign.api.approval_request_spec import ApprovalRequestSpec
from countersign.client import ClientError, split_steps
from countersign.client.steps import read_outline, read_steps, steps_body
from countersign.parsing import Rejection, parse
from countersign.parsing.request_secrets import secret_problem
from countersign.parsing.runbook import parse_step, parse_steps
from tests.support.for_each import for_each
from tests.support.properties import examples
from tests.twin.runbooks import runbook_of

A, B = "kubectl delete cm a", "kubectl delete cm b"
GET, STATUS = "kubectl get cm backup", "kubectl rollout status deploy/green"
MANIFEST = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
KINDS = {"sleep": "check", "variable": "setting"}


def spec_of(text):
    return steps_body(read_steps([text]), {})["spec"]


@pytest.mark.slow
@examples(300)
@given(st.integers(1, 1_000_000))
def test_each_line_becomes_what_its_author_meant_or_is_listed_with_that_reason(seed):
    runbook = runbook_of(seed)
    try:
        outline = read_outline([runbook.text])
    except ClientError:
        assert runbook.doubts, runbook.text
        return
    parts = [(c.lines, "change" if c.is_change else "check") for c in outline.commands]
    parts += [(own.lines, own.reason.lower()) for own in outline.left_out]
    for number, line in enumerate(runbook.lines, start=1):
        became = {KINDS.get(kind, kind) for lines, kind in parts if number in lines}
        meant = {KINDS.get(kind, kind) for kind in line.kinds} - {"blank", "unsupported"}
        assert meant <= became, (number, runbook.text)


@for_each(
    ("text", "steps"),
    [
        (f"{STATUS} && {A}", [STATUS, A]),
        (f"{GET}\n{A}\n{GET}", [GET, A]),
        (f"{A}; {GET} >/dev/null 2>&1 || exit 1; {B}", [A, f"{GET} &&", B]),
        (f"{GET} | head\n{A}", [A]),
        (f"set -euo pipefail\n{GET} | head\n{A}", [GET, A]),
        (f"{GET} || true\n{GET} --ignore-not-found\n{A}", [A]),
        (f"kubectl get pods --sort-by .metadata.name -L app && echo go && {A}", [A]),
        (f"kubectl logs job/x -f\nkubectl logs web-0 -p\n{A}\nkubectl get pods | grep a", [A]),
        (f"{A} 2>/dev/null || true", [f"{A} --ignore-not-found"]),
        (f"{A} 2>&1 # INC-7", [f"{A} # INC-7"]),
        (f"$ {A}\nit's \"deleted\n$ {B}\n-rw-r--r-- 1 a", [f"$ {A}", f"$ {B}"]),
        (f"$ {A}\n{B}", [f"$ {A}", B]),
        (f"# {A}", [f"# {A}"]),
        ("set -Eeuo pipefail\nIFS=$'\\n\\t'\nreadonly N=a\nkubectl delete cm $N\nexit 0", [A]),
        (f"$ {A}\nevicting pod a/b\n$ kubectl get ns\nvelero   Active   3d", [f"$ {A}"]),
        (f"# {A}\n{B}", [B]),
        ('K="kubectl delete"; export N=a\n$K cm ${N}\nN=b\n$K cm $N', [A, B]),
        (f"kubectl delete -f - <<EOF\n{MANIFEST}\nEOF", ["kubectl delete configmap/a"]),
        (f"echo '{MANIFEST}' | k delete -n x -f -", ["kubectl delete configmap/a --namespace=x"]),
    ],
)
def test_everyday_shell_is_accepted(text, steps):
    assert split_steps(text) == [{"action": step} for step in steps]


@pytest.mark.slow
@for_each(
    ("text", "message"),
    [
        (f"# {A}\n# {B}", "root's prompt"),
        (f"# {A} && {B}", "root's prompt"),
        (f'# {A}\nconfigmap "a" deleted', "root's prompt"),
        (f"$ # {A}", "starts a comment"),
        (f"$ {A}\nops git:(main) {B}", "^Line 2: "),
        (f"$ {A}\n\u200b$ {B}", "^Line 2: .* has no prompt"),
        (f"# First:\r{A}\n{B}", "CR alone"),
        (f"$ {A}\ntime {B}", "^Line 2: .* without time"),
        (f'$ {A}\nconfigmap "a" deleted\nmake backup\n$ {B}', "^Line 3: .* has no prompt"),
        (f"$ kubectl get pods\npg_dump shop > shop.sql\n$ {B}", "^Line 2: .* has no prompt"),
        (f"readonly N=a; N=b; {A}", "read-only"),
        (f"{A}\nexit 0\n{B}", "^Line 2: "),
        (f"{A} &\nwait", '^Line 1: .* operator "&"'),
        (f"{GET} | awk '{{print > f}}'\n{A}", 'pipe to "awk"'),
        (f"$ cat fix.sh\n{A}", "^Line 2: .* has no prompt"),
        (f"$ {A}\n./backup.sh\n$ {B}", '^Line 2: .*backup.sh" cannot be proposed'),
        (f"{A}\n\ncloudlogin prod", '^Line 3: .*"cloudlogin" cannot be proposed'),
        (f"kubectl get pods | grep web\n{A}", "^Line 1: .* finds nothing"),
        (f"kubectl get cm a -o json | jq -e .data\n{A}", "finds nothing"),
        (f"kubectl logs web-0 && echo ok && {A}", "cannot evaluate"),
        (f"kubectl get widgets && {A}", "cannot evaluate"),
        (f"kubectl auth can-i delete cm || exit\necho ok\n{A}", "cannot evaluate"),
        (f"kubectl get cm NAME\n{A}", "^Line 1: "),
        (f"{GET} && {A} || true", "hides a failure"),
        (f"{STATUS} || true\n{A}", "A failure stops the request"),
        (f"set +e\n{A}", "always stops"),
        (f"export KUBECONFIG=/tmp/prod\n{A}", "changes how a shell or kubectl works"),
        ("kubectl delete cm $HOME", "environment is not read"),
        ("N=a\nkubectl delete cm ${M:-$N}", "is a variable"),
        ("PASSWORD=hunter2\nkubectl exec a -- login $PASSWORD", "looks like a password"),
        ("A=aaaaaaaa\n" + "A=$A$A$A$A\n" * 50 + A, "variables add more than"),
        (f"{A}\nkubectl get pods | tee pods.txt", 'pipe to "tee"'),
        (f"{A}\nkubectl get pods | awk '{{system($1)}}'", 'pipe to "awk"'),
        (f"{A}\nkubectl get pods | grep $(rm a)", "substitution"),
        (f"{A}\n$(kubectl get pods)", "substitution"),
        ("cat /etc/hostname | kubectl apply -f -", "not read here"),
        ("kubectl delete -f /etc/hostname", "not read here"),
        ("kubectl edit cm a", "is interactive"),
        ("kubectl create cm a --dry-run=client -o yaml | kubectl replace -f -", "only be piped"),
        ("kubectl set env deploy/web HOST=db ADDRESS='$(HOST):80'", "order matters"),
        (f"{A} --context prod", "Remove --context"),
        ("echo\n" * 101 + A, "more than 100 commands"),
    ],
)
def test_the_rest_is_rejected_with_its_line_and_cause(text, message):
    with pytest.raises(ClientError, match=message):
        split_steps(text)


def test_the_operator_takes_no_commented_runbook_for_an_action():
    assert isinstance(parse(f"# {A}\n# {B}"), Rejection)


def test_a_selector_and_a_config_map_need_no_kubectl():
    text = "kubectl set selector svc web a=1,b=x\nkubectl create cm a --from-literal 'k=no,v=1'"
    selector, created = read_steps([text]).steps
    assert json.loads(selector.meaning.parameters.patch)[0]["value"] == {"a": "1", "b": "x"}
    assert json.loads(created.meaning.manifest)["data"] == {"k": "no,v=1"}


def test_checks_do_not_count_toward_the_ten_steps():
    lines = [line for at in range(10) for line in (f"{GET}{at}", f"{A}{at}", "sleep 1")]
    entries = [step["action"] for step in split_steps("\n".join(f"$ {own} # x" for own in lines))]
    assert len(entries) == 10
    assert [action.meaning for action in parse_steps(entries)] == list(map(parse_step, lines))


@for_each("entry", [f"{A}; {B}", f"kubectl logs a && {A}", f"{GET} && {A}\n{B}", f"&& {A}"])
def test_an_entry_has_only_checks_and_one_change(entry):
    assert any(isinstance(action.meaning, Rejection) for action in parse_steps([entry, B]))


def test_a_check_in_its_entry_does_not_hide_the_data_of_a_secret():
    patch = """kubectl patch secret a -p '{"\\u0064ata": {"k": "dg=="}}'"""
    assert "Secrets cannot" in secret_problem({"steps": [{"action": f"{GET}; {patch}"}]})


def test_the_request_has_no_text_of_comments_output_or_secrets():
    text = f"# hunter2\n$ echo hunter2\nhunter2\n# kubectl set env deploy/a PASSWORD=hunter2\n$ {A}"
    assert spec_of(text)["leftOut"] == [
        {"lines": "1, 4", "reason": "Comment"},
        {"lines": "2", "reason": "Read", "command": "echo"},
        {"lines": "3", "reason": "Output"},
    ]


def test_many_lines_that_are_left_out_still_fit():
    text = "".join(f"$ kubectl logs web-{at}\nok\n# {B}{at}\n" for at in range(99))
    assert ApprovalRequestSpec.model_validate(spec_of(f"{text}$ {A}")).left_out


@for_each(
    "wait",
    [
        "'{.spec.replicas}'=1 deploy/a",
        "'{.status.a}' secret/a",
        "'{.status.a}' cm/a",
        "'{.status..a}' deploy/a",
        "'{.status.a}{.spec.b}' deploy/a",
        "'{.status.a[?($.spec.b==\"c\")]}' deploy/a",
        "'{.status\\.a}' deploy/a",
    ],
)
def test_jsonpath_reads_nothing_but_a_status(wait):
    assert "below .status" in parse_step(f"kubectl wait --for=jsonpath={wait}").message


_PIECES = st.sampled_from([*"x '\"\\$#;=", "$A", "${A}", "$B", '"$A"', "'$A'", "\\$A", "$E"])


@examples(300)
@given(st.lists(_PIECES, max_size=4), st.lists(_PIECES, max_size=6))
@example([], ["$A", "$"])
@example([], ["$E", "#"])
def test_a_command_gets_the_arguments_that_bash_gives_it(value, words):
    text = f"E=; A=' a;\"$b  #c\\'; B={''.join(value)}\nkubectl exec web -- run {''.join(words)}"
    # Quotes around a whole command are removed on purpose, whereas bash would not find it.
    assume(not re.search(r"""; *['"] *\nkubectl""", text))
    try:
        [step] = read_steps([text]).steps
    except ClientError:
        return
    script = f"kubectl() {{ printf '%s\\0' \"${{@:4}}\"; }}\n{text}"
    bash = subprocess.run(["bash", "-ec", script], capture_output=True, text=True, check=True)
    assert list(step.meaning.parameters.command) == bash.stdout.split("\0")[:-1]


@for_each(
    "line",
    [
        "oc rsh db-0 pg_dump -h localhost -f /backup/shop.sql",
        "oc rsh db-0 ./backup --dry-run",
        "kubectl cnpg psql db -h localhost",
        "kubectl node-shell node-1 shutdown -h now",
        "kubectl exec db-0 pg_dump -h localhost",
        "kubectl run dump --rm -i --restart=Never --image=postgres pg_dump -h db",
        "kubectl delete pod db-0 --dry-run=client --dry-run=none",
        "kubectl label pod db-0 a=b --list --list=false",
        "kubectl cluster-info dump --output-directory=backup",
        "kubectl kustomize base -o backup.yaml",
        "argocd app get shop --hard-refresh",
        "kubectl get cm -o yaml | uniq - backup.yaml",
        "kubectl get cm -o name | sort -uo backup.txt",
    ],
)
def test_a_line_that_does_something_is_never_left_out_as_a_read(line):
    lines = [line, "kubectl delete statefulset db"]
    with pytest.raises(ClientError):
        split_steps("\n".join(lines))
    assert isinstance(parse_steps(lines)[0].meaning, Rejection)
