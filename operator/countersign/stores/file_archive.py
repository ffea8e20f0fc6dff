"""The archive in a file of JSON lines, each a whole request."""

import json
import os
from collections.abc import AsyncIterator, Collection, Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from io import BufferedRandom, BufferedReader, TextIOWrapper
from itertools import islice
from pathlib import Path
from typing import Any
lazy import fcntl

from countersign.cluster.interface import JsonObject
from countersign.errors import StoreError
from countersign.schema.resources import API_VERSION
from countersign.stores.archive import PAGE, Archive, ended_at

_KIND = {"apiVersion": API_VERSION, "kind": "ApprovalRequest"}
_BEGINNING = json.dumps(_KIND, separators=(",", ":")).removesuffix("}")
"""The prefix of every line."""
_MAX_LINE = 16 * 1024 * 1024
"""Characters. etcd stores 1.5 MiB by default, and escapes can make that six times as long."""


class FileArchive(Archive):
    """Only adds lines. Of two with the same request, the later one counts.

    There are two if a request was changed between its copy and its deletion.
    """

    def __init__(self, path: Path) -> None:
        self.place = str(path)
        self._path = path
        self._file: BufferedRandom | None = None
        self._versions: dict[str, str] = {}
        """The ``resourceVersion`` of each request that is there, by its UID."""

    async def save(self, requests: Sequence[JsonObject]) -> list[str]:
        try:
            return self._save(requests)
        except OSError as error:
            raise StoreError(f"{self._path} cannot be written: {error.strerror}") from error

    def _save(self, requests: Sequence[JsonObject]) -> list[str]:
        file = self._file = self._file or self._open()
        new = [uid for uid, _ in map(_version, requests) if uid not in self._versions]
        for each in requests:
            uid, version = _version(each)
            if self._versions.get(uid) != version:
                text = json.dumps(_KIND | each, separators=(",", ":"))
                file.write(f"{text}\n".encode())
                self._versions[uid] = version
        file.flush()
        os.fsync(file.fileno())
        return new

    def _open(self) -> BufferedRandom:
        """Open the file for this process alone, and find out what is there."""
        file = self._path.open("a+b")
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            self._read_versions(file)
        except BlockingIOError as error:
            file.close()
            raise StoreError(f"Another process is writing to {self._path}.") from error
        except BaseException:
            file.close()
            raise
        folder = os.open(self._path.parent, os.O_RDONLY)
        os.fsync(folder)  # A new file could be lost with its name.
        os.close(folder)
        return file

    def _read_versions(self, file: BufferedRandom) -> None:
        """Read all lines, and remove the last one if writing it was interrupted."""
        file.seek(0)
        if not json.detect_encoding(file.peek()).startswith("utf-8"):
            raise StoreError(
                f"{self._path} is not in UTF-8, so nothing was added. Specify another file."
            )
        last = "\n"
        for line, request in self._lines(file, ", so nothing was added. Specify another file"):
            if request is None:
                file.truncate(file.seek(0, os.SEEK_END) - len(line.encode()))
                return
            uid, version = _version(request)
            self._versions[uid], last = version, line
        if not last.endswith("\n"):  # An editor has removed it.
            file.write(b"\n")

    async def pages(
        self,
        namespace: str | None,
        start: datetime,
        end: datetime,
    ) -> AsyncIterator[list[JsonObject]]:
        del namespace, start, end
        requests = self._read()
        while page := list(islice(requests, PAGE)):
            yield page

    async def holds(self, uids: Collection[str]) -> set[str]:
        if self._file is not None:
            return {uid for uid in uids if uid in self._versions}
        return {uid for uid, _ in map(_version, self._read()) if uid in uids}

    def _read(self) -> Iterator[JsonObject]:
        try:
            with self._path.open("rb") as file:
                yield from (request for _, request in self._lines(file) if request is not None)
        except OSError as error:
            raise StoreError(f"{self._path} cannot be read: {error.strerror}") from error

    def _lines(
        self, file: BufferedReader | BufferedRandom, consequence: str = ""
    ) -> Iterator[tuple[str, JsonObject | None]]:
        """Each line with its request, from UTF-8, or UTF-16 as Windows saves it.

        The request is None for a last line that a job has only begun to write. Any other line
        without a request raises ``StoreError``, whose message ends with ``consequence``.
        """
        text = TextIOWrapper(file, json.detect_encoding(file.peek()), newline="\n")
        try:
            for number, line in enumerate(iter(lambda: text.readline(_MAX_LINE), ""), 1):
                if line.endswith("\n") and not line.strip():  # An editor has added it.
                    continue
                request = _request(line)
                if request is None and not _is_unfinished(line):
                    raise StoreError(
                        f"Line {number} of {self._path} is not a request{consequence}."
                    )
                yield line, request
                if not line.endswith("\n"):
                    return  # What a job adds meanwhile is the rest of this line.
        except UnicodeError as error:
            raise StoreError(f"{self._path} is not in UTF-8{consequence}.") from error
        finally:
            text.detach()  # Otherwise it would close the file.

    async def close(self) -> None:
        if self._file is not None:
            with suppress(OSError):
                self._file.close()


def _version(request: Any) -> tuple[str, str]:
    """The UID and version of a request."""
    metadata = request["metadata"]
    return str(metadata["uid"]), str(metadata["resourceVersion"])


def _request(line: str) -> JsonObject | None:
    """The request in a line; None unless it has all fields by which requests are selected."""
    if len(line) >= _MAX_LINE:
        return None
    try:
        request: JsonObject = json.loads(line)
        names = [request["metadata"][key] for key in ("uid", "resourceVersion", "namespace")]
        is_valid = (
            all(isinstance(each, str) for each in (*names, request["status"]["phase"]))
            and isinstance(request["spec"], dict)
            and ended_at(request).tzinfo is not None
        )
    except ValueError, KeyError, TypeError, RecursionError:
        return None
    return request if is_valid else None


def _is_unfinished(line: str) -> bool:
    """Whether a line is the beginning of one that ``FileArchive`` writes."""
    if len(line) >= _MAX_LINE or line.endswith("\n"):
        return False
    with suppress(ValueError, RecursionError):
        json.loads(line)
        return False  # It is complete, but something else, such as a manifest.
    return line.startswith(_BEGINNING) or _BEGINNING.startswith(line)
