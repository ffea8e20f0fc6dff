"""Markdown that renders the same on GitHub and on the documentation site."""

import json
import re
import textwrap
from collections.abc import Iterable, Sequence

_CODE = re.compile(r"(`[^`]+`)")
_MARKUP = re.compile(r"[\\*<\[]|(?<!\w)_|_(?!\w)")
_OPTION = re.compile(r"(?<![\w-])(---|--[a-z][a-z-]*)")
_PAGE = re.compile(r"\bdocs/([\w/-]+\.md)(?:#[\w-]+)?")


def document(source: str, title: str, introduction: str, blocks: Iterable[str]) -> str:
    """Return a page. ``introduction`` is Markdown, and empty blocks are left out."""
    head = f"<!-- Generated from {source} by `make generate`; do not edit. -->\n# {title}"
    return (
        "\n\n".join(
            filter(None, (head, *map(_filled, introduction.strip().split("\n\n")), *blocks))
        )
        + "\n"
    )


def _filled(markdown: str) -> str:
    """Wrap a paragraph, or each item of a list."""
    items = (" ".join(each.split()) for each in re.split(r"\n +(?=- )", markdown))
    return "\n".join(map(paragraph, items))


def inline(text: str) -> str:
    """Convert plain text to one line of Markdown, with links to the pages that it names."""
    parts = _CODE.split(" ".join(text.split()))
    parts[::2] = map(_plain, parts[::2])
    return "".join(parts)


def _plain(text: str) -> str:
    # Outside of code, the site would turn the two hyphens of an option into a dash.
    text = _OPTION.sub(r"`\1`", _MARKUP.sub(r"\\\g<0>", text))
    return _PAGE.sub(r"[\1](../\1)", text)


def paragraph(markdown: str) -> str:
    """Wrap a line of Markdown."""
    hang = "  " if markdown.startswith("- ") else ""
    return textwrap.fill(
        markdown, 120, subsequent_indent=hang, break_long_words=False, break_on_hyphens=False
    )


def code(value: object) -> str:
    """Return a value as you would write it in YAML."""
    return f"`{value if isinstance(value, str) and value else json.dumps(value)}`"


def fenced(language: str, text: str) -> str:
    """Return a code block."""
    return f"```{language}\n{text.rstrip()}\n```"


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return a table whose cells are Markdown; an empty string if there are no rows."""
    lines = [
        "| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |"
        for row in (header, *rows)
    ]
    return "\n".join((lines[0], "|---" * len(header) + "|", *lines[1:])) if lines[1:] else ""
