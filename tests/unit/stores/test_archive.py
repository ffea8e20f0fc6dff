"""Archives of requests, in a file and in SQLite."""

import asyncio
import json
import os
from datetime import timedelta
from pathlib import Path

import pytest

from countersign.errors import StoreError
from countersign.stores.opening import open_archive
from tests.support.for_each import for_each
from tests.support.objects.archives import JsonObject, ended, found
from tests.support.objects.builders import NOW
from tests.support.services.databases import opened


@pytest.mark.slow
async def test_a_database_selects_by_namespace_and_time(tmp_path: Path) -> None:
    archive = open_archive(url := f"sqlite:///{tmp_path}/knowledge.db")
    async with opened(url) as store:  # This creates the tables at the same time.
        await asyncio.gather(archive.save([]), archive.save([ended("new")]), store.prepare())
    await archive.save([ended("old", days=9), ended("new"), ended("other", namespace="x")])
    pages = archive.pages("shop", NOW - timedelta(days=1), NOW)
    assert [[each["metadata"]["name"] for each in page] async for page in pages] == [["new"]]
    await archive.close()


# --- Files ----------------------------------------------------------------------------------------


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "requests.jsonl"


def save(path: Path, *requests: JsonObject) -> None:
    """What one job adds."""

    async def add() -> None:
        archive = open_archive("", path)
        try:
            await archive.save(requests)
        finally:
            await archive.close()

    asyncio.run(add())


def read(path: Path) -> list[JsonObject]:
    return asyncio.run(found(open_archive("", path)))


def test_a_line_whose_writing_was_interrupted_is_written_again(path: Path) -> None:
    save(path, ended("a"), ended("b"))
    whole = path.read_bytes()
    first = whole.index(b"\n") + 1
    for length in (first, first + 1, first + 60, len(whole) - 2):
        path.write_bytes(whole[:length])
        assert read(path) == [ended("a")]
        save(path, ended("a"), ended("b"))
        assert path.read_bytes() == whole
    path.write_bytes(whole[:-1])  # An editor has removed the last line break.
    save(path, ended("c"))
    assert read(path) == [ended(each) for each in "abc"]


@for_each("encoding", ["utf-8-sig", "utf-16", "utf-16-le"])
def test_a_file_that_windows_has_saved_is_read(encoding: str, tmp_path: Path) -> None:
    path = tmp_path / encoding
    save(path, ended("a"), ended("b"))
    text = path.read_text().replace("\n", "\r\n")
    path.write_bytes(text.encode(encoding))
    assert read(path) == [ended("a"), ended("b")]


def test_nothing_is_added_to_another_file(path: Path) -> None:
    for text in ("notes", "a: b\n", '{"metadata": {}}\n'):
        path.write_text(text)
        with pytest.raises(StoreError, match=r"^Line 1 of .* is not a request, so nothing"):
            save(path, ended("a"))
        assert path.read_text() == text
    with pytest.raises(StoreError, match=r"^Line 1 of .* is not a request\.$"):
        read(path)


def changed(**parts: object) -> str:
    return f"{json.dumps(ended('a') | parts)}\n"


def test_a_damaged_line_is_an_error_for_readers_and_writers(path: Path) -> None:
    metadata, status = ended("a")["metadata"], ended("a")["status"]
    without_zone = [{"type": "Finished", "lastTransitionTime": "2026-01-01T00:00:00"}]
    for text in (
        '{"kind":"List","items":[]}',
        '{"apiVersion":"countersign.dev/v1alpha1","kind":"ApprovalRequest","spec":{}}',
        "[" * 100_000 + "\n",
        changed(metadata={"uid": "a", "resourceVersion": "1"}),
        changed(metadata=metadata | {"creationTimestamp": 1}, status={"phase": "Denied"}),
        changed(spec=[]),
        changed(status="Denied"),
        changed(status=status | {"conditions": [3]}),
        changed(status=status | {"conditions": without_zone}),
    ):
        path.write_text(changed() + text)
        with pytest.raises(StoreError, match=r"^Line 2 of .* is not a request\.$"):
            read(path)
        with pytest.raises(StoreError, match=r"^Line 2 of .* is not a request, so nothing"):
            save(path, ended("b"))
        assert path.read_text() == changed() + text


def test_an_endless_line_is_rejected_without_reading_it_all(path: Path) -> None:
    save(path, ended("a"))
    os.truncate(path, 60)
    os.truncate(path, size := 2**36)  # Sparse: it takes no space.
    with pytest.raises(StoreError, match=r"^Line 1 of"):
        read(path)
    with pytest.raises(StoreError, match=r"^Line 1 of"):
        save(path, ended("b"))
    assert path.stat().st_size == size
    path.unlink()


def test_nothing_is_added_to_a_file_in_another_encoding(path: Path) -> None:
    for content in (changed().encode("utf-16"), changed().encode("utf-16-le"), b"\xe9\n"):
        path.write_bytes(content)
        with pytest.raises(StoreError, match=r"in UTF-.*, so nothing was added"):
            save(path, ended("b"))
        assert path.read_bytes() == content


async def test_two_jobs_do_not_write_at_the_same_time(path: Path) -> None:
    first, second = open_archive("", path), open_archive("", path)
    await first.save([ended("a")])
    assert await found(second) == [ended("a")]
    with pytest.raises(StoreError, match="Another process is writing"):
        await second.save([ended("b")])
    await first.close()


def test_requests_that_are_saved_are_on_the_disk(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    written: list[tuple[int, int]] = []
    monkeypatch.setattr(os, "fsync", lambda file: written.append((file, os.fstat(file).st_ino)))
    save(path, ended("a"))
    assert [inode for _, inode in written] == [path.parent.stat().st_ino, path.stat().st_ino]
    for file, _ in written:
        with pytest.raises(OSError, match="Bad file descriptor"):  # It is closed.
            os.fstat(file)


def test_a_file_that_cannot_be_used_is_named(tmp_path: Path) -> None:
    with pytest.raises(StoreError, match="/none cannot be read: No such file"):
        read(tmp_path / "none")
    with pytest.raises(StoreError, match="cannot be written: Is a directory"):
        save(tmp_path, ended("a"))
