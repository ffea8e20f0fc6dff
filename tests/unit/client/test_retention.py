"""Old requests move from the cluster to an archive, and none is lost on the way."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from countersign.client.errors import ClientError
from countersign.client.records.archive_report import ArchiveReport, Reporter, read_report
from countersign.client.records.retention import Ages, Left, Retention, RetentionReport, is_managed
from countersign.cluster.connection import Call
from countersign.errors import ApiError, StoreError
from countersign.stores.file_archive import FileArchive
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.errors import LostResponse, unavailable
from tests.support.for_each import for_each
from tests.support.objects.builders import NOW, item
from tests.support.virtual_time import FakeClock

JsonObject = dict[str, Any]
DELETE = "delete approvalrequests"
WEEK, QUARTER = timedelta(days=7), timedelta(days=90)
EVER = datetime.min.replace(tzinfo=UTC)


def ended(name: str, days: int, **metadata: Any) -> JsonObject:
    """A request that was complete so many days ago."""
    completed = {"completedOn": f"{NOW - timedelta(days=days):%Y-%m-%d}"}
    return item(name=name, phase="Succeeded", status=completed, metadata={"uid": name, **metadata})


def command(name: str, days: int, **metadata: Any) -> JsonObject:
    """A listed command that was complete so many days ago."""
    found = ended(name, days, **metadata)
    found["status"]["approval"] = {"mode": "Automatic", "listedCommand": True}
    return found


class ReportStorage:
    """Holds the ConfigMap of the report. ``faults`` are the errors of its next writes."""

    def __init__(self) -> None:
        self.data: JsonObject = {}
        self.faults: list[ApiError] = []

    async def request(self, call: Call) -> JsonObject:
        if call.method == "PATCH":
            if self.faults:
                raise self.faults.pop(0)
            self.data = call.body["data"]
        return {"metadata": {"resourceVersion": "1"}, "data": self.data}


class Cluster:
    """A cluster with requests, and a file to archive them in."""

    def __init__(self, path: Path, *items: JsonObject) -> None:
        self.server, self.path = FakeApiServer(), path
        self.ages, self.discards, self.name = Ages(QUARTER, QUARTER), False, ""
        self.storage: Any = ReportStorage()
        self.reporter = Reporter(self.storage, "countersign-system")
        for each in items:
            self.server.put(each)

    async def archive(self, result: RetentionReport | None = None) -> RetentionReport:
        """Archive the requests as a separate job would."""
        archive, result = FileArchive(self.path), result or RetentionReport()
        connection: Any = self.server
        to = None if self.discards else archive
        retention = Retention(connection, FakeClock(NOW), to, self.ages, self.reporter, self.name)
        try:
            await retention.run(None, result)
        finally:
            await archive.close()
        return result

    async def missing_from(self, path: Path | None) -> list[str | None]:
        """The places of the requests that an export lacks if it reads this file."""
        report = await read_report(self.storage)
        assert isinstance(report, ArchiveReport)
        return [each.place for each in await report.gaps(path and FileArchive(path), EVER)]

    @property
    def left(self) -> list[str]:
        return sorted(str(path.name) for path in self.server.objects)

    @property
    def archived(self) -> list[str]:
        lines = self.path.read_text().splitlines() if self.path.exists() else []
        return sorted(json.loads(each)["metadata"]["name"] for each in lines)


@pytest.fixture
def cluster(tmp_path: Path) -> Cluster:
    return Cluster(tmp_path / "old.jsonl", ended("a", 91), ended("b", 200), ended("new", 90))


async def test_old_requests_are_copied_and_then_deleted(cluster: Cluster) -> None:
    cluster.server.put(item(name="open"))
    git = {"kubectl.kubernetes.io/last-applied-configuration": '{"metadata":{"name":"git"}}'}
    cluster.server.put(ended("git", 91, annotations=git))
    result = await cluster.archive()
    assert (cluster.archived, cluster.left) == (["a", "b"], ["git", "new", "open"])
    assert result.archived == 2
    assert result.reasons == {Left.INCOMPLETE: 1, Left.RECENT: 1, Left.MANAGED: 1}


async def test_a_request_from_git_stays_even_if_its_metadata_does_not_show_it(
    tmp_path: Path,
) -> None:
    submitted, recorded = ended("submitted", 91), ended("recorded", 91)
    hook = ended("hook", 91, generateName="ho")
    submitted["spec"]["submittedBy"] = hook["spec"]["submittedBy"] = "gitops"
    recorded["spec"]["signatures"] = [{"signer": "bob", "recordedBy": "gitops"}]
    cluster = Cluster(tmp_path / "old.jsonl", submitted, recorded, hook)
    assert (await cluster.archive()).reasons == {Left.MANAGED: 2}
    assert cluster.left == ["recorded", "submitted"]


async def test_nothing_is_deleted_without_a_copy(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def full(*_: object) -> None:
        raise StoreError("No space left on device")

    monkeypatch.setattr(FileArchive, "save", full)
    with pytest.raises(StoreError):
        await cluster.archive()
    assert cluster.left == ["a", "b", "new"]


@for_each("fault", [unavailable(), LostResponse()])
async def test_an_interruption_neither_loses_nor_duplicates_a_request(
    fault: Any, tmp_path: Path
) -> None:
    cluster = Cluster(tmp_path / str(id(fault)), ended("a", 91), ended("b", 200))
    cluster.server.faults[DELETE].append(fault)
    with pytest.raises(ApiError):
        await cluster.archive()
    assert cluster.archived == ["a", "b"]
    await cluster.archive()
    assert (cluster.archived, cluster.left) == (["a", "b"], [])


async def test_a_request_that_changes_after_its_copy_stays(cluster: Cluster) -> None:
    def label() -> None:
        path = next(each for each in cluster.server.objects if each.name == "a")
        cluster.server.change(path, lambda live: live["metadata"].update(labels={"x": "y"}))

    cluster.server.faults[DELETE].append(label)
    result = await cluster.archive()
    assert result.reasons == {Left.RECENT: 1, Left.CHANGED: 1}
    assert cluster.left == ["a", "new"]
    assert (await cluster.archive(result)).reasons == {Left.RECENT: 1}
    assert cluster.left == ["new"]
    *_, last = cluster.path.read_text().splitlines()
    assert json.loads(last)["metadata"]["labels"] == {"x": "y"}


async def test_a_list_that_takes_too_long_is_read_again(cluster: Cluster) -> None:
    gone = ApiError("The provided continue parameter is too old", code=410, reason="Expired")
    cluster.server.faults["list approvalrequests"].append(gone)
    assert (await cluster.archive()).archived == 2


APPLIED_BY_HELM = {"meta.helm.sh/release-name": "shop"}
MIXED = (
    *(ended("change", 8), ended("old-change", 91), command("df", 8), command("new-df", 7)),
    command("git-df", 8, annotations=APPLIED_BY_HELM),
)


async def test_listed_commands_have_an_age_of_their_own(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path / "old.jsonl", *MIXED)
    cluster.ages = Ages(commands=WEEK, others=QUARTER)
    assert (await cluster.archive()).reasons == {Left.RECENT: 2, Left.MANAGED: 1}
    assert cluster.archived == ["df", "old-change"]


async def test_only_listed_commands_are_discarded(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path / "old.jsonl", *MIXED)
    cluster.discards = True
    with pytest.raises(ValueError, match="Only listed commands"):
        await cluster.archive()
    cluster.ages = Ages(commands=WEEK, others=None)
    await cluster.archive()
    assert (cluster.archived, cluster.left) == ([], ["change", "git-df", "new-df", "old-change"])
    assert await cluster.missing_from(None) == [None]


async def test_copies_have_the_name_of_their_cluster(cluster: Cluster) -> None:
    cluster.name = "prod-us"
    await cluster.archive()
    lines = cluster.path.read_text().splitlines()
    assert [json.loads(each)["archivedFrom"] for each in lines] == ["prod-us", "prod-us"]


async def test_requests_are_reported_before_they_are_deleted(cluster: Cluster) -> None:
    cluster.server.faults[DELETE].append(LostResponse())
    with pytest.raises(ApiError):
        await cluster.archive()
    assert await cluster.missing_from(None) == [str(cluster.path)]


async def test_without_the_report_nothing_is_deleted(cluster: Cluster) -> None:
    cluster.storage.faults = [ApiError("forbidden", code=403)] * 2
    with pytest.raises(ClientError, match="countersign-archive"):
        await cluster.archive()
    assert cluster.left == ["a", "b", "new"]


async def test_a_report_that_another_run_has_changed_is_written_again(cluster: Cluster) -> None:
    cluster.storage.faults = [ApiError("modified", code=409, reason="Conflict")]
    await cluster.archive()
    assert await cluster.missing_from(None) == [str(cluster.path)]


async def test_only_a_current_copy_of_each_archive_closes_the_gap(
    cluster: Cluster, tmp_path: Path
) -> None:
    first, copy, second = cluster.path, tmp_path / "copy.jsonl", tmp_path / "second.jsonl"
    await cluster.archive()
    copy.write_bytes(first.read_bytes())
    assert await cluster.missing_from(copy) == []
    cluster.server.put(ended("later", 91))
    await cluster.archive()
    assert await cluster.missing_from(copy) == [str(first)]
    assert await cluster.missing_from(first) == []

    cluster.path = second
    cluster.server.put(ended("last", 91))
    await cluster.archive()
    assert await cluster.missing_from(second) == [str(first)]
    copy.write_bytes(first.read_bytes() + second.read_bytes())
    assert await cluster.missing_from(copy) == []


def owns(operation: str, manager: str, **spec: Any) -> JsonObject:
    return {"operation": operation, "manager": manager, "fieldsV1": {"f:spec": spec}}


SIGNATURE = {"f:signatures": {'k:{"signer":"alice"}': {}}}
ACTION: JsonObject = {"f:action": {}}
APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@for_each(
    ("metadata", "managed"),
    [
        ({}, False),
        ({"managedFields": [owns("Update", "kubectl-create", **ACTION)]}, False),
        ({"managedFields": [owns("Apply", "alice", **SIGNATURE)]}, False),
        ({"managedFields": [owns("Apply", "alice", **SIGNATURE, **ACTION)]}, True),
        ({"managedFields": [owns("Apply", "kustomize-controller", **{"f:operation": {}})]}, True),
        ({"managedFields": [owns("Apply", "kustomize-controller", **{"f:steps": {}})]}, True),
        ({"managedFields": [owns("Update", "argocd-controller", **ACTION)]}, True),
        # A hook of Argo CD: each sync creates another one.
        (
            {
                "generateName": "migrate-",
                "managedFields": [owns("Update", "argocd-controller", **ACTION)],
                "annotations": {APPLIED: '{"metadata":{"generateName":"migrate-"}}'},
            },
            False,
        ),
        ({"annotations": {APPLIED: '{"metadata":{"name":"web"}}'}}, True),
        ({"annotations": {APPLIED: '{"metadata":{}}'}}, True),
        ({"generateName": "web-", "annotations": {APPLIED: "cut off"}}, True),
        ({"annotations": {"meta.helm.sh/release-name": "shop"}}, True),
    ],
)
def test_a_request_that_a_tool_would_recreate_counts_as_managed(
    metadata: JsonObject, managed: bool
) -> None:
    assert is_managed(metadata) == managed


async def test_a_period_before_the_first_removed_request_has_no_gap(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path / "old.jsonl")
    for days in (200, 100):
        time = f"{NOW - timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}"
        cluster.server.put(ended(f"r{days}", days, creationTimestamp=time))
        await cluster.archive()
    report = await read_report(cluster.storage)
    assert isinstance(report, ArchiveReport)
    assert not await report.gaps(None, EVER, NOW - timedelta(days=201))
    assert await report.gaps(None, EVER, NOW - timedelta(days=199))


async def test_empty_lines_in_a_copy_of_the_archive_are_ignored(cluster: Cluster) -> None:
    await cluster.archive()
    cluster.path.write_bytes(cluster.path.read_bytes().replace(b"\n", b"\r\n\r\n"))
    assert await cluster.missing_from(cluster.path) == []


async def test_a_copy_from_before_a_repeated_run_is_outdated(tmp_path: Path) -> None:
    cluster, copy = Cluster(tmp_path / "old.jsonl"), tmp_path / "copy.jsonl"

    async def run_that_deletes_nothing(*names: str) -> None:
        for name in names:
            cluster.server.put(ended(name, 200))
        await cluster.archive()

    await run_that_deletes_nothing("b", "c")
    copy.write_bytes(cluster.path.read_bytes())
    for names in (("a", "b", "c"), ("b", "c")):
        await run_that_deletes_nothing(*names)
        assert len(await cluster.missing_from(copy)) == 1
        assert await cluster.missing_from(cluster.path) == []
