"""Reads the files and directories of ``propose -f``, as ``kubectl apply`` finds them."""

import re
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

from countersign.cli.plugin.inputs.kustomization import NAMES
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile, kustomization_error
from countersign.errors import ConfigError
from countersign.text.files import FILE_LIMIT, read_stream, read_text

_EXTENSIONS = (".json", ".yaml", ".yml")
_URL = re.compile(r"\w+://")
_COMMENT = re.compile(r"^(?:---|[ \t]*#.*)", re.MULTILINE)


def read_files(names: Sequence[str], *, recursive: bool) -> list[ManifestFile]:
    """Read files and directories; ``-`` is standard input. Raises ``ClientError``.

    Files that have nothing but comments are skipped.
    """
    files, size = [], 0
    for name in _expanded(names, recursive=recursive):
        file = read_file(name)
        size += len(file.text)
        if size > FILE_LIMIT:
            raise ClientError("The files are larger than 1 MiB together. Propose fewer files.")
        if _COMMENT.sub("", file.text).strip():
            files.append(file)
    return files


def read_file(name: str) -> ManifestFile:
    """Read one file; ``-`` is standard input. Raises ``ClientError``."""
    if _URL.match(name):
        raise ClientError("URLs are not supported. Download the file, check it, and propose it.")
    try:
        if name == "-":
            return ManifestFile("standard input", read_stream(sys.stdin.buffer))
        return ManifestFile(name, read_text(Path(name)))
    except ConfigError as error:
        raise ClientError(f"The file {name}: {error}.") from error


def _expanded(names: Sequence[str], *, recursive: bool) -> Iterator[str]:
    for name in (*given.split(",") for given in names):
        if not name:
            raise ClientError("The file name is empty. Use -f FILE.")
        try:
            is_directory = name != "-" and Path(name).is_dir()
            found = list(_walk(Path(name), recursive=recursive)) if is_directory else [name]
        except OSError as error:
            raise ClientError(f"Cannot read {error.filename}: {error.strerror}.") from error
        if not found:
            hint = "" if recursive else " Add -R to include its subdirectories."
            raise ClientError(f"{name} has no .yaml, .yml or .json file.{hint}")
        for each in found:
            if Path(each).name in NAMES:
                raise kustomization_error(each)
        yield from found


def _walk(directory: Path, *, recursive: bool) -> Iterator[str]:
    """The manifests in alphabetical order. Like kubectl, it skips links to directories."""
    for path in sorted(directory.iterdir()):
        if path.is_dir():
            if recursive and not path.is_symlink():
                yield from _walk(path, recursive=True)
        elif path.suffix in _EXTENSIONS:
            yield str(path)
