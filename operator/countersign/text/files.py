"""Reads text files that users provide, as kubectl reads them.

Errors never contain a part of the file, which may be secret.
"""

from __future__ import annotations

import codecs
from pathlib import Path
from typing import BinaryIO

from countersign.errors import ConfigError

FILE_LIMIT = 1 << 20
MANIFEST_LIMIT = 65_536
"""The most characters of a manifest or a patch."""
_UTF_16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)


def read_text(path: Path) -> str:
    """Read a file. Raises ``ConfigError``."""
    try:
        with path.open("rb") as file:
            return read_stream(file)
    except OSError as error:
        raise ConfigError(f"it cannot be read: {error.strerror}") from None


def read_stream(file: BinaryIO) -> str:
    """Read UTF-8, or UTF-16 with its byte-order mark, as Windows saves it.

    Raises ``ConfigError`` for any other encoding, which would have to be guessed, and for a text
    that is too long, before all of it is read.
    """
    data = file.read(FILE_LIMIT + 1)
    if len(data) > FILE_LIMIT:
        raise ConfigError("it is longer than 1 MiB")
    try:
        text = data.decode("utf-16" if data.startswith(_UTF_16) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = data[: error.start].count(b"\n") + 1
        where = f"line {line} is"
    else:
        if "\0" not in text:
            return text
        where = "it is"
    raise ConfigError(f"{where} not in UTF-8: save the file again with this encoding")
