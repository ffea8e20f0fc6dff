"""Untrusted text of any shape is parsed quickly.

One thread serves the whole cluster, so one slow text would block all requests.
"""

import gc
import json
import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import pytest

from countersign.cli.plugin.output.screen import Screen
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.output import labelled
from countersign.operations.objects.secrets import without_secrets
from countersign.parsing import parse
from countersign.parsing.characters import MAX_TEXT, look_alike
from countersign.parsing.render import action_text
from countersign.parsing.request_secrets import exposed_secret
from countersign.text.documents import DocumentError, documents
from countersign.text.files import MANIFEST_LIMIT
from countersign.text.untrusted import clip, visible
from tests.support.objects.builders import request

pytestmark = pytest.mark.slow

LENGTH = MANIFEST_LIMIT // 4
SHORT = LENGTH // 16
NOISE = 0.1
"""Seconds of CPU time that a short measurement can be off by."""
CEILING = 3
"""Seconds of CPU time that even linear code must not take. A slow machine needs a fifth of them."""

FRAGMENTS = (
    "a",
    "\n",
    "'\"",
    "\\",
    "(",
    "[",
    "- a\n",
    "a: ",
    "--a ",
    "auth",
    'password="',
    "://a:",
    "://a:b@ ",
    "tls_secret=a ",
    "token_",
    "token_a=aA",
    "token ",
    "token>",
    "eyJ-",
    "://a:/",
    f"a=ghp_{'a' * 36} ",
    '\\"#',
    "中",
)


@pytest.fixture(autouse=True)
def without_garbage_collection() -> Iterator[None]:
    """Its time depends on what earlier tests have left in the process."""
    gc.disable()
    yield
    gc.enable()


def document(text: str) -> None:
    try:
        documents(text)
    except DocumentError:
        return


def command(text: str) -> dict[str, Any]:
    pod = {"kind": "Pod", "name": "web-0"}
    return {"type": "Exec", "target": pod, "exec": {"command": [text[:4096]] * 4}}


def patch_within_patches(length: int) -> str:
    text = "a: b"
    while len(text) < length:
        text = "patch: |1\n" + "\n".join(f" {line}" for line in text.split("\n"))
    return text


def changed(text: str) -> None:
    differences({"data": {"a": text}}, {"data": {"a": f"{text}b"}, "args": text.split(" ")})


READERS: dict[str, Callable[[str], object]] = {
    "an action": lambda text: parse(text[:MAX_TEXT]),
    "a command": lambda text: action_text(request(operation=command(text))),
    "passwords in a command": lambda text: exposed_secret(request(operation=command(text))),
    "passwords in an output": without_secrets,
    "a manifest": document,
    "an output": lambda text: labelled(text[:OUTPUT_LIMIT], text[:OUTPUT_LIMIT]),
    "what changes": changed,
    "look-alike letters": look_alike,
    "a line": clip,
    "lines": visible,
    "a terminal": lambda text: Screen().print(text),
}


def assert_growth(
    read: Callable[[str], object], text_of: Callable[[int], str], at_most: int
) -> None:
    """Compare a long text with a short one, because no tight limit suits every machine."""

    def seconds(text: str) -> float:
        began = time.thread_time()
        read(text)
        return time.thread_time() - began

    short, long = seconds(text_of(SHORT)), seconds(text_of(LENGTH))
    limit = min(at_most * short + NOISE, CEILING)
    assert long < limit, f"{long:.2f} s for {text_of(SHORT)[:20]!r} and so on"


def accepted(manifest: str) -> None:
    assert not exposed_secret(request(operation={"type": "Apply", "apply": {"manifest": manifest}}))


def repeated(fragment: str, length: int) -> str:
    return f"{(fragment * length)[: length - 1]}!"


@pytest.mark.parametrize("what", READERS)
def test_text_of_any_shape_is_parsed_quickly(what: str) -> None:
    """Sixteen times the length would take 256 times as long in quadratic time."""
    READERS[what]("a")  # The first time may load a grammar.
    for fragment in FRAGMENTS:
        assert_growth(READERS[what], partial(repeated, fragment), at_most=96)


def test_a_deeply_nested_patch_is_parsed_quickly() -> None:
    accepted("a: b")
    assert_growth(accepted, patch_within_patches, at_most=32)


def test_many_values_below_a_long_key_are_searched_quickly() -> None:
    """If each value were searched with the whole key, it would take 16 times as long."""
    accepted("a: b")
    assert_growth(accepted, lambda length: json.dumps({"a" * length: [{"value": 1}] * 300}), 5)
