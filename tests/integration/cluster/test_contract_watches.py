"""One contract for watches of one object."""

import asyncio
from collections.abc import AsyncIterator

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.errors import ApiError
from tests.support.harnesses.contract import ApiServer, config_map, gizmo, pod, rejection


async def version_of(api_server: ApiServer, path: ObjectPath) -> str:
    return str((await api_server.api.get(path))["metadata"]["resourceVersion"])


async def following(versions: AsyncIterator[JsonObject]) -> JsonObject:
    async with asyncio.timeout(60):
        return await anext(versions)


async def ending(versions: AsyncIterator[JsonObject]) -> ApiError | None:
    """The error that the watch ends with, if it is its turn."""
    try:
        found = await following(versions)
    except ApiError as error:
        return error
    assert "deletionTimestamp" in found["metadata"]
    return None


@pytest.mark.parametrize(
    "body", [config_map(), gizmo(data={"colour": "red"})], ids=["own", "other"]
)
async def test_later_versions_come_one_after_the_other(
    api_server: ApiServer, body: JsonObject
) -> None:
    path = api_server.put(body)
    since = await version_of(api_server, path)
    async with api_server.api.watch(path, since) as versions:
        for colour in ("blue", "green"):
            api_server.change(path, {"data": {"colour": colour}})
        seen = [await following(versions) for _ in range(2)]
    assert [each["data"]["colour"] for each in seen] == ["blue", "green"]
    assert seen[-1] == await api_server.api.get(path)
    assert seen[0]["kind"] == body["kind"]


async def test_what_has_happened_since_that_version_is_not_missed(api_server: ApiServer) -> None:
    path = api_server.put(config_map())
    since = await version_of(api_server, path)
    api_server.change(path, {"data": {"colour": "blue"}})
    async with api_server.api.watch(path, since) as versions:
        assert (await following(versions))["data"]["colour"] == "blue"


async def test_a_deletion_is_404(api_server: ApiServer) -> None:
    path = api_server.put(config_map())
    since = await version_of(api_server, path)
    async with api_server.api.watch(path, since) as versions:
        api_server.vanish(path)
        error = await rejection(following(versions))
    assert (error.code, error.reason, str(error)) == (404, "NotFound", "the object was deleted")


async def test_a_deletion_before_the_watch_is_404_too(api_server: ApiServer) -> None:
    path = api_server.put(config_map())
    since = await version_of(api_server, path)
    api_server.vanish(path)
    api_server.put(config_map(colour="blue"))
    async with api_server.api.watch(path, since) as versions:
        assert (await rejection(following(versions))).code == 404


async def test_a_watch_reports_a_terminating_pod_before_its_deletion(
    api_server: ApiServer,
) -> None:
    path = api_server.put(pod())
    since = await version_of(api_server, path)
    async with api_server.api.watch(path, since) as versions:
        await api_server.api.delete(path, {})
        assert (await following(versions))["metadata"]["deletionTimestamp"]
        await api_server.api.delete(path, {"gracePeriodSeconds": 0})
        while (error := await ending(versions)) is None:
            pass  # The API server writes a version with no grace period.
    assert error.code == 404


async def test_a_watch_reports_only_changes_of_its_object(api_server: ApiServer) -> None:
    path, other = api_server.put(config_map()), api_server.put(config_map("settings-2"))
    since = await version_of(api_server, path)
    async with api_server.api.watch(path, since) as versions:
        api_server.change(other, {"data": {"colour": "blue"}})
        body = {"data": {"colour": "green"}}
        merge = PatchType.MERGE
        await api_server.api.patch(path, body, form=merge, dry_run=True)
        await api_server.api.patch(path, {"data": {"colour": "red"}}, form=merge)
        api_server.change(path, {"data": {"colour": "white"}})
        assert (await following(versions))["data"]["colour"] == "white"


async def test_a_watch_of_a_missing_object_reports_its_creation(api_server: ApiServer) -> None:
    since = await version_of(api_server, api_server.put(config_map()))
    path = ObjectPath("v1", "configmaps", api_server.namespace, "later")
    async with api_server.api.watch(path, since) as versions:
        api_server.put(config_map("later"))
        assert (await following(versions))["metadata"]["name"] == "later"


async def test_a_version_that_the_server_no_longer_knows_is_410(api_server: ApiServer) -> None:
    path = api_server.put(gizmo())  # The server has no version that old for this kind.
    with pytest.raises(ApiError) as caught:
        async with api_server.api.watch(path, "1") as versions:
            await following(versions)
    assert (caught.value.code, caught.value.reason) == (410, "Expired")
    assert str(caught.value).startswith("too old resource version: 1 (")
