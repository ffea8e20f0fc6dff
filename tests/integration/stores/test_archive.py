"""What every archive of requests does: a database of either kind, or a file."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from countersign.stores.archive import Archive
from countersign.stores.opening import open_archive
from tests.support.objects.archives import ended, found


@pytest.fixture(params=["sqlite", "postgresql", "file"])
def empty(request: pytest.FixtureRequest, tmp_path: Path) -> Archive:
    if request.param == "file":
        return open_archive("", tmp_path / "requests.jsonl")
    return open_archive(request.getfixturevalue(f"migrated_{request.param}"))


@pytest.fixture
async def archive(empty: Archive) -> AsyncIterator[Archive]:
    """An empty archive of each kind."""
    yield empty
    await empty.close()


async def test_whole_requests_are_kept_once(archive: Archive) -> None:
    requests = [ended(f"r{number:04}") for number in range(1200)]
    await archive.save([])
    await archive.save(requests[:700])
    await archive.save(requests[600:])
    assert await found(archive) == requests


async def test_a_newer_copy_counts(archive: Archive) -> None:
    await archive.save([ended("a"), ended("b")])
    newer = ended("a", resourceVersion="8")
    await archive.save([newer])
    assert newer in await found(archive)


async def test_an_archive_knows_which_requests_it_holds(archive: Archive) -> None:
    await archive.save([ended("a"), ended("b")])
    assert await archive.holds({"a", "c"}) == {"a"}
