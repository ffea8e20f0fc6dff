"""The plugin reads YAML as kubectl does, including anchors, aliases and merge keys."""

import json
import subprocess
import sys

import pytest

from countersign.client.actions import from_file
from countersign.client.errors import ClientError
from countersign.text.documents import documents, read_file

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
    "{a: &x [&x 1], b: *x}",
    "\n  a: one\t\n  b: two\t# or three",
    "{&key a: 1, b: {*key : 2}}",
    """{a: &x ['12:30', "no", '1e3', 'y', '0644', 0644, 1.50, ~, "", "é\\u0085"], b: *x}""",
    "\n  a: &x |\n    line\n\n     indented\n  b: *x\n  c: &y >-\n    one\n    two\n  d: *y",
    "\n  a: &x\n  b: *x\n  c: &y {}\n  d: {<<: *y}",
]
ONLY_IN_OTHER_FILES = [
    "[y, Y, yes, yEs, NO, n, On, oN, off, <<, =, 22:00, 1:30:00, 2027-01-01, 2027-01-01T22:00:00Z]",
    "[0648, 089, 09.5, 0x1F, -0X1f, 0x_1, 0b1, -0b11, 0b12, 0o17, 0O17, -017, 0_7, 1_000, 1__0, _1]",
    "[1e3, 1E-3, 1., .5, -.5, 1_0.5, ._5, .5_0, 1e999, .iNf, +.nan]",
    "[!!str 1, !!int '1', !!float 1, !!bool yes, !!null '', !!map {a: 1}, !!seq [1]]",
    "{9000: a, no: b, 0x10: c, 010: d}",
]
"""What a request, a policy or a kustomization can have, but an object to apply cannot."""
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


def test_other_files_have_the_values_that_kubectl_reads(cluster):
    text = HEAD + "spec:\n" + "".join(f"- {each}\n" for each in ONLY_IN_OTHER_FILES)
    local = ("patch", "--local", "--type=merge", "--patch={}", "--filename=-", "--output=json")
    read = json.loads(cluster.kubectl(*local, input=text).stdout)
    [ours] = read_file(text).documents
    assert json.dumps(ours, sort_keys=True) == json.dumps(read, sort_keys=True)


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
        levels += [f"  b{n}: {{<<: [{', '.join(['*a29'] * 9)}]}}" for n in range(2000)]
    text = "\n".join((f"{HEAD}spec:", *levels))
    command = [sys.executable, "-c", UNDER_A_CAP]
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    assert done.stdout.splitlines() == ["True True"] * 2, done.stderr
