"""Which objects a run proposes to delete, after requests that the real operator has run."""

import asyncio
from datetime import timedelta
from http import HTTPStatus

import pytest

from countersign.client.api import Client
from countersign.client.releases import bodies, leftovers
from countersign.errors import ApiError
from countersign.schema.models import format_time
from tests.support.fakes.api_server.clients import body_of
from tests.support.harnesses.releases import Files, Releases
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow
FIRST, WITHOUT_WORKER = Files(), Files(web="2", worker=None)


class Reader:
    """Shows the requests of a shop, and the same metadata for any other object."""

    def __init__(self, shop, metadata):
        self.shop, self.metadata = shop, metadata

    async def request(self, call):
        if call.path.endswith("/approvalrequests"):
            return {"items": list(map(body_of, self.shop.requests))}
        if isinstance(self.metadata, int):
            raise ApiError(
                "no", code=self.metadata, reason=HTTPStatus(self.metadata).phrase.replace(" ", "")
            )
        return {"metadata": self.metadata}


async def fates(shop, files=WITHOUT_WORKER, metadata=None, **options):
    run, _, _ = await shop.start_run(files, **options)
    client = Client(Reader(shop, metadata or {"name": "any"}), "shop")
    found = await leftovers.in_cluster(
        client, run, "shop", leftovers.lacking(run, shop.requests), ()
    )
    return {
        own.target.name: "deleted" if own.is_to_delete else "taken" if own.taken_by else "named"
        for own in found
    }


@pytest.mark.parametrize(
    ("release", "expected"),
    [
        ({}, {"worker": "deleted"}),
        ({"arguments": ["-f other"]}, {"worker": "named"}),
        ({"arguments": []}, {"worker": "named"}),
        ({"requestedBy": "dana"}, {}),
    ],
)
@in_virtual_time
async def test_only_a_release_of_the_same_pipeline_and_arguments_leads_to_a_deletion(
    release, expected
):
    shop = Releases(FIRST)
    await shop.release(Files(web="2"), **release)
    assert await fates(shop) == expected


@in_virtual_time
async def test_a_later_release_does_not_make_a_run_forget_a_workload_but_a_config_map():
    shop, files = Releases(FIRST), Files(web="3", worker=None, setting=None)
    await shop.release(Files(web="2"))
    assert await fates(shop, files) == {"worker": "deleted", "settings": "named"}
    await shop.release(files)
    assert await fates(shop, files) == {"worker": "deleted"}


@pytest.mark.parametrize(
    ("metadata", "expected"),
    [
        (404, {}),
        (403, {"worker": "deleted"}),
        ({"annotations": {"helm.sh/resource-policy": "keep"}}, {}),
        ({"annotations": {"argocd.argoproj.io/sync-options": "Replace=true, Prune=false"}}, {}),
    ],
)
@in_virtual_time
async def test_an_object_that_is_gone_or_protected_is_left(metadata, expected):
    shop = Releases(FIRST)
    await shop.release(Files(web="2"))
    assert await fates(shop, metadata=metadata) == expected


@pytest.mark.parametrize(("minutes", "expected"), [(-60, "deleted"), (1, "taken")])
@in_virtual_time
async def test_a_deployment_tool_keeps_what_it_has_applied_since(minutes, expected):
    shop = Releases(FIRST)
    ended = (await shop.release(Files(web="2"))).request.ended_at
    entry = {"manager": "helm", "time": format_time(ended + timedelta(minutes=minutes))}
    assert await fates(shop, metadata={"managedFields": [entry]}) == {"worker": expected}


@pytest.mark.parametrize("tag", ["1", "2"], ids=["only a dry run", "a release"])
@in_virtual_time
async def test_the_other_half_of_a_split_file_is_not_deleted(tag):
    shop, other_half = Releases(FIRST), Files(None, tag, None)
    await shop.release(Files(web="2"))
    await (shop.start_run if tag == "1" else shop.release)(other_half, arguments=["-f part-2"])
    assert await fates(shop) == {"worker": "taken"}


@in_virtual_time
async def test_only_the_latest_dry_run_of_other_files_keeps_an_object():
    shop, files = Releases(FIRST), Files(web="2", worker=None, setting=None)
    await shop.release(Files(web="2"))
    await shop.start_run(Files(web=None), arguments=["-f part-2"])
    await asyncio.sleep(5)
    await shop.start_run(Files(web=None, worker=None), arguments=["-f part-2"])
    assert await fates(shop, files) == {"worker": "deleted", "settings": "taken"}


@in_virtual_time
async def test_a_deletion_is_proposed_until_it_has_succeeded():
    shop = Releases(FIRST)
    await shop.release(Files(web="2"))
    run, body, _ = await shop.start_run(WITHOUT_WORKER)
    [leftover] = leftovers.lacking(run, shop.requests)
    cleanup = bodies.cleanup(body, [leftover.target])
    assert cleanup["spec"]["requiredSignatures"] == 1  # No policy approves it.
    expired = await shop.create(cleanup | {"spec": cleanup["spec"] | {"expiresAfter": "1m"}})
    await asyncio.sleep(61)
    await expired.reconcile()
    assert expired.phase == "Expired"
    assert [own.target for own in leftovers.lacking(run, [expired.request])] == [leftover.target]
    await (await shop.approve(await shop.create(cleanup)))
    assert leftovers.lacking(run, shop.requests) == []


@in_virtual_time
async def test_an_object_is_deleted_although_the_last_release_had_other_arguments():
    shop = Releases(FIRST)
    await shop.release(Files(web="2"))
    await shop.release(Files(web="3", worker=None), arguments=["-f other"])
    assert await fates(shop, Files(web="4", worker=None)) == {"worker": "deleted"}
