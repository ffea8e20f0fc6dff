"""When the old values of a ConfigMap are saved, and when they are deleted."""

from datetime import timedelta
from unittest.mock import Mock

import pytest

from countersign.client import ClientError
from countersign.client.proposing.undo_operations import undo_operations
from countersign.lifecycle.followups.expiry import Expiry
from countersign.view.request import view_of
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.interrupted_requests import config_map

PATCH = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""


class Harness(ReconcilerHarness):
    def __init__(self, action=PATCH, **spec):
        super().__init__(action=action, **spec)
        self.settings = self.cluster.put(config_map("settings", pool="5", DB_PASSWORD="hunter2x9"))

    @property
    def has_copy(self):
        return any(
            path.name.startswith("countersign-")
            for path in self.cluster.objects
            if path.plural == "configmaps"
        )

    @property
    def shown(self):
        return " ".join(
            line for section in view_of(self.request).sections for line in section.lines
        )

    async def execute(self):
        await self.approve()
        await self.reconcile()
        await self.reconcile()
        return self.request.status.old_values.until

    async def sweep(self):
        await Expiry(self.backends, self.status_writer).expire(self.request)


async def test_a_plain_change_can_be_undone_from_its_copy():
    harness = Harness()
    await harness.execute()
    [undo] = undo_operations(harness.request)
    assert (harness.has_copy, bool(undo.values_from)) == (True, True)
    assert not harness.request.status.plan.has_rollback


@pytest.mark.parametrize(("rollback", "pool"), [(None, "9"), (True, "5")])
async def test_only_a_rollback_makes_a_step_depend_on_its_copy(rollback, pool):
    harness = Harness(rollbackOnFailure=rollback)
    await harness.approve()
    harness.cluster.faults["create"].append(forbidden())
    await harness.reconcile()
    assert harness.cluster.objects[harness.settings]["data"]["pool"] == pool
    with pytest.raises(ClientError, match=r"could not be saved|nothing"):
        undo_operations(harness.request)


@pytest.mark.parametrize("rollback", [None, True])
async def test_a_removed_password_does_not_outlast_the_request(rollback):
    removal = PATCH.replace('"pool": "9"', '"DB_PASSWORD": null')
    harness = Harness(removal, rollbackOnFailure=rollback)
    await harness.approve()
    assert "Removes a password from settings" in str(view_of(harness.request).warnings)
    await harness.reconcile()
    assert (harness.phase, harness.request.status.old_values) == ("Succeeded", None)
    assert "hunter2" not in str(harness.cluster.objects) + harness.request.model_dump_json()
    assert not view_of(harness.request).can_undo


async def test_the_period_starts_when_the_request_ends():
    harness = Harness()
    await harness.reconcile()
    await harness.pass_time(50)
    due = await harness.execute()
    assert timedelta(seconds=3599) <= due - harness.clock.now() <= timedelta(hours=1)
    assert harness.request.status.completed_on is not None
    for moment, has_copy in ((due - timedelta(seconds=2), True), (due, False)):
        await harness.until(moment)
        await harness.sweep()
        assert (harness.has_copy, view_of(harness.request).can_undo) == (has_copy, has_copy)


async def test_no_period_is_promised_if_the_account_cannot_delete(monkeypatch):
    harness = Harness()
    monkeypatch.setattr(harness.cluster, "deleted", Mock(side_effect=forbidden()))
    await harness.reconcile()
    assert "until the request is deleted" in harness.shown


async def test_a_copy_that_cannot_be_deleted_is_reported():
    harness = Harness()
    await harness.until(await harness.execute())
    harness.cluster.faults["delete"].append(forbidden())
    await harness.sweep()
    assert harness.has_copy
    assert "may still exist" in harness.shown
    assert harness.request.has_expired_undo
    await harness.sweep()
    assert (harness.has_copy, harness.request.status.old_values.error) == (False, None)
