"""Old requests move from the cluster to an archive, and none is lost on the way."""

from __future__ import annotations

import json
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from countersign.client.records.retention import Left, Retention, RetentionReport, is_managed
from countersign.errors import ApiError, StoreError
from countersign.stores.file_archive import FileArchive
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.api_server.errors import LostResponse, unavailable
from tests.support.for_each import for_each
from tests.support.objects.builders import NOW, item
from tests.support.virtual_time import FakeClock

JsonObject = dict[str, Any]
DELETE = "delete approvalrequests"


def ended(name: str, days: int, **metadata: Any) -> JsonObject:
    """A request that was complete so many days ago."""
    completed = {"completedOn": f"{NOW - timedelta(days=days):%Y-%m-%d}"}
    return item(name=name, phase="Succeeded", status=completed, metadata={"uid": name, **metadata})


class Cluster:
    """A cluster with requests, and a file to archive them in."""

    def __init__(self, path: Path, *items: JsonObject) -> None:
        self.server, self.path = FakeApiServer(), path
        for each in items:
            self.server.put(each)

    async def archive(self, result: RetentionReport | None = None) -> RetentionReport:
        """Archive the requests as a separate job would."""
        archive, result = FileArchive(self.path), result or RetentionReport()
        connection: Any = self.server
        retention = Retention(connection, FakeClock(NOW), archive, timedelta(days=90))
        try:
            await retention.run(None, result)
        finally:
            await archive.close()
        return result

    @property
    def left(self) -> list[str]:
        return sorted(str(path.name) for path in self.server.objects)

    @property
    def archived(self) -> list[str]:
        lines = self.path.read_text("utf-8").splitlines() if self.path.exists() else []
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
    *_, last = cluster.path.read_text("utf-8").splitlines()
    assert json.loads(last)["metadata"]["labels"] == {"x": "y"}


async def test_a_list_that_takes_too_long_is_read_again(cluster: Cluster) -> None:
    gone = ApiError("The provided continue parameter is too old", code=410, reason="Expired")
    cluster.server.faults["list approvalrequests"].append(gone)
    assert (await cluster.archive()).archived == 2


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
