"""The copy from which a rollback restores the data of a ConfigMap."""

import pytest

from countersign.cluster.interface import ObjectPath
from countersign.errors import ApiError, RejectedError
from countersign.operations.reverse.saved_values import CopyReference, SavedValues
from tests.support.fakes.api_server import EXECUTOR, FakeApiServer, forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.objects.interrupted_requests import config_map

COPY = ObjectPath("v1", "configmaps", "shop", "copy")
SAVED = {"op": "restore", "path": ["data", "pool"], "was": "9", "saved": True}
ADDED = {"op": "restore", "path": ["data", "new"], "was": "1"}


def values(uid=None):
    return SavedValues(CopyReference(name="copy", uid=uid), "shop", [SAVED, ADDED])


async def save(cluster):
    live = config_map("settings", pool="5")
    return await values().save(cluster.acting_as(EXECUTOR), live, "fix", "request-uid")


async def test_a_second_attempt_uses_the_copy_of_the_first():
    cluster = FakeApiServer()
    uid = await save(cluster)
    assert (await save(cluster), cluster.count("create")) == (uid, 1)
    edits = await values(uid).filled_in(cluster.acting_as(EXECUTOR))
    assert edits == [SAVED | {"value": "5"}, ADDED]


@for_each(
    "edit",
    [
        lambda copy: copy.update(immutable=False),
        lambda copy: copy["metadata"]["ownerReferences"][0].update(uid="other"),
        lambda copy: copy["metadata"]["ownerReferences"].append({"uid": "other"}),
        lambda copy: copy["metadata"].update(deletionTimestamp="2026-03-01T12:00:00Z"),
    ],
)
async def test_a_copy_that_can_change_or_disappear_is_rejected(edit):
    cluster = FakeApiServer()
    await save(cluster)
    cluster.change(COPY, edit)
    with pytest.raises(RejectedError):
        await save(cluster)


@for_each(
    ("verb", "fault", "error"),
    [
        ("create", forbidden(), RejectedError),
        ("create", unavailable(), ApiError),
        ("get", forbidden(), RejectedError),
    ],
)
async def test_only_a_transient_error_while_saving_can_be_retried(verb, fault, error):
    cluster = FakeApiServer()
    cluster.faults[verb].append(fault)
    with pytest.raises(error):
        await save(cluster)


@for_each(("faults", "error"), [([], RejectedError), ([unavailable()], ApiError)])
async def test_the_values_are_lost_only_if_the_copy_is_known_to_be_gone(faults, error):
    cluster = FakeApiServer()
    cluster.faults["get"].extend(faults)
    with pytest.raises(error):
        await values("1").filled_in(cluster.acting_as(EXECUTOR))


async def test_planning_checks_the_permission_to_read_a_copy_and_creates_none():
    cluster = FakeApiServer()
    arguments = cluster.acting_as(EXECUTOR), config_map("settings", pool="5"), "fix", "request-uid"
    await values().check_can_save(*arguments)
    assert COPY not in cluster.objects
    cluster.faults["get"].append(forbidden())
    with pytest.raises(ApiError):
        await values().check_can_save(*arguments)


@for_each(("owner", "stays"), [("request-uid", False), ("another-request", True)])
async def test_only_the_copy_of_the_request_is_deleted(owner, stays):
    cluster = FakeApiServer()
    await save(cluster)
    for _ in range(2):
        await values().delete(cluster.acting_as(EXECUTOR), owner)
        assert (COPY in cluster.objects) == stays
