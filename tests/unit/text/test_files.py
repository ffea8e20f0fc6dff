"""Text files as users save them."""

from __future__ import annotations

from pathlib import Path

import pytest

from countersign.errors import ConfigError
from countersign.text.files import read_text, read_yaml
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
        TEXT.replace("\n", "\r\n").encode("utf-16"),
        f"---\n{TEXT}...\n---\n".encode(),
    ],
)
def test_a_file_is_the_same_however_it_is_saved(saved: bytes, tmp_path: Path) -> None:
    file = tmp_path / "request.yaml"
    file.write_bytes(saved)
    assert read_yaml(read_text(file)) == [READ]


def test_a_file_can_have_anchors_merge_keys_and_the_tags_of_json_types() -> None:
    text = "a: &a {groups: &g [sre], count: !!int '1'}\nb: {<<: *a, count: !!str 2}\nc: *g"
    assert read_yaml(text) == [
        {"a": {"groups": ["sre"], "count": 1}, "b": {"groups": ["sre"], "count": "2"}, "c": ["sre"]}
    ]


def multiplied(first: str, form: str, lines: int) -> bytes:
    """A file in which each line has ten aliases of the line before it."""
    values = [first, *(form.format(f"*a{each}, " * 10) for each in range(lines - 1))]
    return "".join(f"a{at}: &a{at} {each}\n" for at, each in enumerate(values)).encode()


def nested(value: bytes) -> bytes:
    return b"[" * 60 + value + b"]" * 60


@pytest.mark.slow
@for_each(
    ("saved", "says"),
    [
        (TEXT.encode("cp950", "ignore"), "line 3 is not in UTF-8: save the file again"),
        (TEXT.encode("utf-16-le"), "not in UTF-8"),
        ("kind: x\n".encode("utf-16-le"), "it is not in UTF-8"),
        (TEXT.replace("  n", "\tn").encode(), "line 4 is not YAML: there is a tab"),
        (TEXT.replace("kind: ", "kind:\xa0").encode(), "there is a non-breaking space"),
        (f"```yaml\n{TEXT}```\n".encode(), "line 1 is not YAML: there is ```"),
        ("a: \xa0\nb: 1\nc: [}\n".encode(), "^line 3 is not YAML$"),
        (b"a: 1\nb: 2\na: 3\n", "line 3 has a key for the second time"),
        (b"a: " + b"9" * 5000, "line 1 has a number that is too long"),
        (b"a: 0x" + b"f" * 5000, "line 1 has a number that is too long"),
        (b"#" * (1 << 20) + b"\n", "longer than 1 MiB"),
        (multiplied("[x]", "[{}]", 9), "aliases up to line 6 expand to too much data"),
        (multiplied("{x: y}", "{{<<: [{}]}}", 6), "expand to too much data"),
        (multiplied("x" * 20_000, "[{}]", 3), "expand to too much data"),
        (b"---\n".join([multiplied("[x]", "[{}]", 5)] * 9), "expand to too much data"),
        (b"a: 1\nb: &b [*b]", "line 2 has an alias inside the value that it refers to"),
        (b"&a {<<: *a}", "an alias inside the value"),
        (b"[" * 101 + b"]" * 101, "line 1 is nested more than 100 levels deep"),
        (b"a: &a %s\nb: %s" % (nested(b"x"), nested(b"*a")), "line 2 is nested more than 100"),
        (b"a: !!binary eA==", "line 1 has a YAML tag that is not supported"),
        (b"a: !!set {b}", "tag that is not supported"),
        (b"a: !!timestamp 2027-01-01", "tag that is not supported"),
        (b"a: !Ref b", "tag that is not supported"),
        (b"a: !!bool maybe", "not YAML that can be read"),
        (b"a: !!int ''", "not YAML that can be read"),
        (b'a: "\\UFFFFFFFF"', "not YAML that can be read"),
    ],
)
def test_a_file_that_cannot_be_read_is_rejected_with_the_cause(
    saved: bytes, says: str, tmp_path: Path
) -> None:
    file = tmp_path / "request.yaml"
    file.write_bytes(saved)
    with pytest.raises(ConfigError, match=says):
        read_yaml(read_text(file))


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
