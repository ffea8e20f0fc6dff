"""Reads text files that users provide, as kubectl reads them.

Errors never contain a part of the file, which may be secret.
"""

import json
from pathlib import Path
from typing import BinaryIO

from countersign.errors import ConfigError

FILE_LIMIT = 1 << 20
MANIFEST_LIMIT = 65_536
"""The most characters of a manifest or a patch."""


def read_text(path: Path) -> str:
    """Read a file. Raises ``ConfigError``."""
    try:
        with path.open("rb") as file:
            return read_stream(file)
    except OSError as error:
        raise ConfigError(f"it cannot be read: {error.strerror}") from None


def read_stream(file: BinaryIO) -> str:
    """Read UTF-8, UTF-16 as Windows saves it, or UTF-32, with or without a byte order mark.

    Raises ``ConfigError`` for any other encoding, which would have to be guessed, and for a text
    that is too long, before all of it is read.
    """
    data = file.read(FILE_LIMIT + 1)
    if len(data) > FILE_LIMIT:
        raise ConfigError("it is longer than 1 MiB")
    try:
        # YAML allows the same encodings as JSON, and tells them apart in the same way.
        return data.decode(json.detect_encoding(data))
    except UnicodeDecodeError as error:
        line = error.object[: error.start].decode(error.encoding).count("\n") + 1
        raise ConfigError(
            f"line {line} is not in {error.encoding.upper()}: save the file again in UTF-8"
        ) from None
