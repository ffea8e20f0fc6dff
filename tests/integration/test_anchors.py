"""The plugin expands YAML anchors, aliases and merge keys as kubectl does."""

from __future__ import annotations

import json
import subprocess
import sys

import pytest

from countersign.client.actions import from_file
from countersign.client.errors import ClientError
from countersign.operations.objects.documents import documents

HEAD = "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: it}\n"
SPECS = [
    "{a: &x 1, b: *x, c: &y [*x, two], d: *y}",
    "{a: &x {k: 1, l: 2}, b: {<<: *x, l: 3}}",
    "{a: &x {k: 1, l: 2}, b: {l: 3, <<: *x}}",
    "{a: &x {k: 1, l: 2}, b: {!!merge <<: *x, l: 3}}",  # As yq writes it.
    "{a: &x {k: 1}, b: &y {k: 2, l: 2}, c: {<<: [*x, *y]}}",
    "{a: &x {k: 1}, b: &y {k: 2, l: 2}, c: {<<: *x, <<: *y}}",
    "{a: &x {k: {m: 1}}, b: &y {<<: *x, l: 2}, c: {<<: *y, k: {o: 2}}}",
    "{a: {<<: {k: 1}, '<<': 2}}",
    "{a: &x 1, b: *x, c: &x 2, d: *x}",
    "{&key a: 1, b: {*key : 2}}",
    """{a: &x ['12:30', "no", '1e3', 'y', '0644', 0644, 1.50, ~, "", "é\\u0085"], b: *x}""",
    "\n  a: &x |\n    line\n\n     indented\n  b: *x\n  c: &y >-\n    one\n    two\n  d: *y",
    "\n  a: &x\n  b: *x\n  c: &y {}\n  d: {<<: *y}",
]
UNDER_A_CAP = """
import resource, sys, time
from countersign.client.actions import ClientError, from_file
from countersign.client.proposing.manifests import ManifestFile
text = sys.stdin.read()
used = int(open("/proc/self/statm").read().split()[0]) * resource.getpagesize()
resource.setrlimit(resource.RLIMIT_AS, (used + (64 << 20),) * 2)
for read in (from_file, lambda text: ManifestFile("it", text).objects()):
    start = time.process_time()
    try:
        read(text)
    except ClientError as error:
        print(time.process_time() - start < 1, "too much data" in str(error))
"""


def sent(text):
    """The objects as the operator reads them from the request."""
    found = documents(from_file(text)["spec"]["operation"]["apply"]["manifest"])
    return found[0]["items"] if found[0]["kind"] == "List" else list(found)


def test_the_request_has_what_kubectl_reads(cluster):
    text = "---\n".join(
        f"{HEAD}spec: {spec}\n".replace(": it", f": n{n}") for n, spec in enumerate(SPECS)
    )
    local = ("patch", "--local", "--type=merge", "--patch={}", "--filename=-")
    read = cluster.kubectl(*local, '--output=jsonpath={.spec}{"\\n"}', input=text).stdout
    assert [own["spec"] for own in sent(text)] == [
        json.loads(line) for line in read.split("\n")[:-1]
    ]


@pytest.mark.parametrize(
    ("spec", "error"),
    [
        ("{a: &x 12:30, b: *x}", 'line 4: "12:30" is ambiguous without quotes'),
        ("&x {a: *x}", "line 4"),
        ("{a: *x}", "line 4"),
        ("{a: &x 1, b: {<<: *x}}", "line 4"),
        ("{<<: {a: 1}, b: 1, b: 2}", "line 4"),
        (f"&x {{}}\n---\n{HEAD}spec: *x", "line 9"),
    ],
)
def test_an_error_names_the_line_of_the_file(spec, error):
    with pytest.raises(ClientError, match=error):
        from_file(f"{HEAD}spec: {spec}\n")


@pytest.mark.skipif(sys.platform != "linux", reason="it limits the address space")
@pytest.mark.parametrize(
    ("first", "others"),
    [("[x]", "[{}]"), ("{k: x}", "{{<<: [{}]}}"), ("x" * 10_000, "[{}]")],
    ids=["lists", "merge keys", "a long text"],
)
def test_an_expansion_past_the_limits_is_rejected_within_a_second(first, others):
    levels = [f"  a0: &a0 {first}"]
    levels += [
        f"  a{n}: &a{n} {others.format(', '.join([f'*a{n - 1}'] * 9))}" for n in range(1, 30)
    ]
    if "<<" in others:  # Merged keys replace each other, so only many merges add up.
        levels += [f"  b{n}: {{<<: [{', '.join(['*a29'] * 9)}]}}" for n in range(400)]
    text = "\n".join((f"{HEAD}spec:", *levels))
    command = [sys.executable, "-c", UNDER_A_CAP]
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    assert done.stdout.splitlines() == ["True True"] * 2, done.stderr
