"""When the saved values of a ConfigMap are deleted."""

from datetime import timedelta
from unittest.mock import Mock

from countersign.lifecycle.followups.expiry import Expiry
from countersign.view.request import view_of
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.interrupted_requests import config_map

PATCH = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""


class Harness(ReconcilerHarness):
    def __init__(self):
        super().__init__(action=None, steps=[{"action": PATCH}], rollbackOnFailure=True)
        self.cluster.put(config_map("settings", pool="5"))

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
