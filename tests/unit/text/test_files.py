"""Text files as users save them."""

from pathlib import Path

import pytest

from countersign.errors import ConfigError
from countersign.text.documents import DocumentError, read_file
from countersign.text.files import read_text
from tests.support.for_each import for_each

TEXT = """kind: ApprovalRequest
spec:
  description: 記憶體不足 im Café
  notBefore: 2027-01-01T22:00:00Z
  window: [22:00, 2027-01-01, =]
"""
READ = {
    "kind": "ApprovalRequest",
    "spec": {
        "description": "記憶體不足 im Café",
        "notBefore": "2027-01-01T22:00:00Z",
        "window": ["22:00", "2027-01-01", "="],
    },
}


@for_each(
    "saved",
    [
        TEXT.encode(),
        TEXT.encode("utf-8-sig"),
        TEXT.encode("utf-16"),
        b"\xfe\xff" + TEXT.encode("utf-16-be"),
        TEXT.encode("utf-16-le"),
        TEXT.encode("utf-32"),
        TEXT.replace("\n", "\r\n").encode("utf-16"),
        f"---\n{TEXT}...\n---\n".encode(),
    ],
)
def test_a_file_is_the_same_however_it_is_saved(saved: bytes, tmp_path: Path) -> None:
    file = tmp_path / "request.yaml"
    file.write_bytes(saved)
    assert read_file(read_text(file)).documents == [READ]


def test_a_file_can_have_anchors_merge_keys_and_the_tags_of_json_types() -> None:
    text = "a: &a {groups: &g [sre], count: !!int '1'}\nb: {<<: *a, count: !!str 2}\nc: *g"
    assert read_file(text).documents == [
        {"a": {"groups": ["sre"], "count": 1}, "b": {"groups": ["sre"], "count": "2"}, "c": ["sre"]}
    ]


def multiplied(first: str, form: str, lines: int) -> bytes:
    """A file in which each line has ten aliases of the line before it."""
    values = [first, *(form.format(f"*a{each}, " * 10) for each in range(lines - 1))]
    return "".join(f"a{at}: &a{at} {each}\n" for at, each in enumerate(values)).encode()


def nested(value: bytes) -> bytes:
    return b"[" * 30 + value + b"]" * 30


@pytest.mark.slow
@for_each(
    ("saved", "says"),
    [
        (TEXT.encode("cp950", "ignore"), "line 3 is not in UTF-8: save the file again"),
        (b"\xef\xbb\xbfa: 1\nb:\n \xe9", "line 3 is not in UTF-8"),
        (TEXT.encode("utf-16")[:-1], "line 5 is not in UTF-16-LE: save the file again in"),
        (b"a: 1\n" + "b: 2\n".encode("utf-16-le"), "line 2 contains a NUL .* all lines in UTF-8"),
        (TEXT.replace("  n", "\tn").encode(), "line 4, column 1 cannot be read; replace the tab"),
        (TEXT.replace("kind: ", "kind:\xa0").encode(), "replace the non-breaking space"),
        (f"```yaml\n{TEXT}```\n".encode(), "line 1, column 1 .* remove the backticks"),
        ("a: \xa0\nb: 1\nc: [}\n".encode(), "^line 3, .* write plain YAML or JSON$"),
        (b"a: 1\nb: 2\na: 3\n", "line 3 contains a key a second time"),
        (b"a: " + b"9" * 5000, "line 1 contains too large a number"),
        (b"a: 0x" + b"f" * 5000, "line 1 contains too large a number"),
        (b"#" * (1 << 20) + b"\n", "longer than 1 MiB"),
        (multiplied("[x]", "[{}]", 9), "aliases up to line 6 expand to too much data"),
        (multiplied("{x: y}", "{{<<: {{k: [{}]}}}}", 6), "expand to too much data"),
        (multiplied("x" * 20_000, "[{}]", 3), "expand to too much data"),
        (b"---\n".join([multiplied("[x]", "[{}]", 5)] * 9), "expand to too much data"),
        (b"a: 1\nb: &b [*b]", "line 2 has an alias without a complete anchor"),
        (b"&a {<<: *a}", "an alias without a complete anchor"),
        (b"[" * 101 + b"]" * 101, "nested deeper than 48 levels"),
        (b"a: &a %s\nb: %s" % (nested(b"x"), nested(b"*a")), "nested deeper than 48"),
        (b"a: !!binary eA==", "line 1 contains a tag"),
        (b"a: !!set {b}", "contains a tag"),
        (b"a: !!timestamp 2027-01-01", "contains a tag"),
        (b"a: !Ref b", "contains a tag"),
        (b"a: !!bool maybe", "contains a tag"),
        (b"a: !!int ''", "contains a tag"),
        (b'a: "\\UFFFFFFFF"', "cannot be read"),
        (b"a: .inf", "line 1 contains too large a number"),
        (b"{~: a}", "a key that is not a string"),
        # The error at the end is not reached.
        (b"- 1\n" * 50_000 + b"]", "it has more than 50000 values"),
    ],
)
def test_a_file_that_cannot_be_read_is_rejected_with_the_cause(
    saved: bytes, says: str, tmp_path: Path
) -> None:
    file = tmp_path / "request.yaml"
    file.write_bytes(saved)
    with pytest.raises((ConfigError, DocumentError), match=says):
        read_file(read_text(file))


def test_a_file_can_have_up_to_1_mib(tmp_path: Path) -> None:
    file = tmp_path / "request.yaml"
    file.write_bytes(b"#" * (1 << 20))
    assert len(read_text(file)) == 1 << 20


def test_anything_but_a_regular_file_is_rejected_immediately(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="No such file"):
        read_text(tmp_path / "none")
    with pytest.raises(ConfigError, match="Is a directory"):
        read_text(tmp_path)
    with pytest.raises(ConfigError, match="longer than 1 MiB"):
        read_text(Path("/dev/zero"))  # This file never ends.
