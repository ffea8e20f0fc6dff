"""Targets of actions, as requests to the API server: always as a service account."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from dataclasses import replace
from typing import Any

import pytest
from kmock import RawHandler

from countersign.cluster import impersonation
from countersign.cluster.connection import Connection
from countersign.cluster.impersonation import KubernetesApi, KubernetesCluster
from countersign.cluster.interface import OUTPUT_LIMIT, ObjectPath, PatchType
from countersign.errors import ApiError, NoAccountError, NotAllowedError
from tests.support.fakes.api_server import EXECUTOR
from tests.support.for_each import for_each

DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments"
WEB = ObjectPath("apps/v1", "deployments", "shop", "web")
IMPERSONATED = "system:serviceaccount:shop:countersign-executor"


ACCOUNT = "get /api/v1/namespaces/shop/serviceaccounts/countersign-executor"
THERE = {"kind": "ServiceAccount", "metadata": {"name": "countersign-executor"}}


def impersonated(kmock: RawHandler) -> list[str | None]:
    return [sent.headers.get("Impersonate-User") for sent in kmock]


# --- The identity that actions run as -------------------------------------------------------------

WRITES: dict[str, Callable[[KubernetesApi], Awaitable[object]]] = {
    "a patch": lambda api: api.patch(WEB, {}),
    "a creation": lambda api: api.create(replace(WEB, name=""), {}),
    "a deletion": lambda api: api.delete(WEB, {}),
    "a command": lambda api: api.run(WEB, "main", ["date"]),
}
ENDING = {**THERE, "metadata": {"deletionTimestamp": "2026-11-27T12:00:00Z"}}


@for_each("what", WRITES)
async def test_nothing_is_written_as_an_account_that_is_being_deleted(
    kmock: RawHandler, api: KubernetesApi, what: str
) -> None:
    kmock[ACCOUNT] << ENDING
    with pytest.raises(NoAccountError, match="account shop/countersign-executor does not exist"):
        await WRITES[what](api)
    assert {f"get {sent.url.path}" for sent in kmock} == {ACCOUNT}, "nothing else is asked"


ALLOWED = {"Scale": True, "RestartRollout, Scale": True, "": False, "Scale2,RestartRollout": False}


@pytest.mark.parametrize("allowed", ALLOWED)
async def test_an_account_allows_the_operations_of_its_annotation_and_no_others(
    kmock: RawHandler, api: KubernetesApi, allowed: str
) -> None:
    annotations = {"countersign.dev/operations": allowed}
    kmock[ACCOUNT] << {**THERE, "metadata": {"annotations": annotations}}
    with nullcontext() if ALLOWED[allowed] else pytest.raises(NotAllowedError, match="not Scale"):
        await replace(api, account=replace(EXECUTOR, operation="Scale")).check_account()
    with pytest.raises(NotAllowedError):  # The operation is unknown.
        await api.check_account()


@for_each("what", WRITES)
async def test_nothing_is_written_if_the_account_cannot_be_read(
    kmock: RawHandler, api: KubernetesApi, what: str
) -> None:
    kmock[ACCOUNT] << 503
    with pytest.raises(ApiError) as caught:
        await WRITES[what](api)
    assert caught.type is ApiError  # It may exist.
    assert {f"get {sent.url.path}" for sent in kmock} == {ACCOUNT}, "nothing else is asked"


# --- Requests -------------------------------------------------------------------------------------


async def test_a_target_is_read_as_the_service_account(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock[f"get {DEPLOYMENTS}/web"] << {"kind": "Deployment"}
    assert await api.get(WEB) == {"kind": "Deployment"}
    assert impersonated(kmock) == [IMPERSONATED]


@pytest.mark.parametrize("dry_run", [False, True])
async def test_a_target_is_patched_strategically_under_our_name(
    kmock: RawHandler, api: KubernetesApi, dry_run: bool
) -> None:
    kmock[ACCOUNT] << THERE
    kmock[f"patch {DEPLOYMENTS}/web"] << {"kind": "Deployment"}
    body = {"metadata": {"uid": "u", "resourceVersion": "7"}, "spec": {"replicas": 5}}
    await api.patch(WEB, body, dry_run=dry_run)
    *checked, sent = list(kmock)
    assert len(checked) == (0 if dry_run else 1)
    assert sent.data == body
    assert sent.headers["Content-Type"] == "application/strategic-merge-patch+json"
    expected = {"fieldManager": "countersign", "fieldValidation": "Strict"}
    assert sent.params == (expected | {"dryRun": "All"} if dry_run else expected)
    assert sent.headers["Impersonate-User"] == IMPERSONATED


async def test_a_watch_is_of_one_object_and_goes_on_from_its_version(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock[f"get {DEPLOYMENTS}"] << (
        {"type": "ADDED", "object": {"n": 1}},
        {"type": "MODIFIED", "object": {"n": 2}},
        {"type": "BOOKMARK", "object": {}},
        {"type": "MODIFIED", "object": {"n": 3}},
    )
    async with api.watch(WEB, "42") as versions:
        assert [live async for live in versions] == [{"n": 1}, {"n": 2}, {"n": 3}]
    [sent] = list(kmock)
    assert sent.params == {
        "watch": "true",
        "allowWatchBookmarks": "true",
        "fieldSelector": "metadata.name=web",
        "resourceVersion": "42",
    }
    assert impersonated(kmock) == [IMPERSONATED]


async def test_concurrent_watches_are_limited_and_other_targets_can_still_be_read(
    kmock: RawHandler, connection: Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(impersonation, "_MAX_WATCHES", 5)
    api = KubernetesCluster(connection).acting_as(EXECUTOR)
    all_watched, go_on = asyncio.Event(), asyncio.Event()

    async def held() -> bool:
        if len(kmock) == 5:
            all_watched.set()
        return await go_on.wait()

    kmock[f"get {DEPLOYMENTS}"] << held
    kmock[f"get {DEPLOYMENTS}/web"] << {"kind": "Deployment"}

    async def watch() -> None:
        async with api.watch(WEB, "42"):
            pass

    watching = [asyncio.create_task(watch()) for _ in range(8)]
    async with asyncio.timeout(5):
        await all_watched.wait()
        assert await api.get(WEB) == {"kind": "Deployment"}
    assert len(kmock) == 5 + 1
    go_on.set()
    await asyncio.gather(*watching)


WATCH_ENDS: dict[str, tuple[dict[str, Any], int | None, str]] = {
    "a deletion": ({"type": "DELETED", "object": {}}, 404, "deleted"),
    "a version that is too old": (
        {"type": "ERROR", "object": {"code": 410, "reason": "Expired", "message": "too old"}},
        410,
        "too old",
    ),
    "an error without words": ({"type": "ERROR", "object": None}, None, "None"),
}


@pytest.mark.parametrize("what", WATCH_ENDS)
async def test_a_watch_that_ends_with_an_error_raises_it(
    kmock: RawHandler, api: KubernetesApi, what: str
) -> None:
    event, code, words = WATCH_ENDS[what]
    kmock[f"get {DEPLOYMENTS}"] << (event,)
    with pytest.raises(ApiError, match=words) as caught:
        async with api.watch(WEB, "42") as versions:
            await anext(versions)
    assert caught.value.code == code


async def test_a_collection_is_asked_for_with_its_selectors(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock[f"get {DEPLOYMENTS}"] << {"items": [{"kind": "Deployment"}]}
    collection = ObjectPath("apps/v1", "deployments", "shop")
    found = [live async for live in api.select(collection, labels="app=web", fields="x=y")]
    assert found == [{"kind": "Deployment"}]
    [sent] = list(kmock)
    assert sent.params == {"labelSelector": "app=web", "fieldSelector": "x=y", "limit": "100"}
    assert sent.headers["Impersonate-User"] == IMPERSONATED


async def test_a_collection_without_objects_is_empty(kmock: RawHandler, api: KubernetesApi) -> None:
    kmock[f"get {DEPLOYMENTS}"] << {"items": None}
    assert await anext(api.select(ObjectPath("apps/v1", "deployments", "shop")), None) is None


@pytest.mark.parametrize("dry_run", [True, False])
async def test_an_object_is_created_and_deleted_as_the_account(
    kmock: RawHandler, api: KubernetesApi, dry_run: bool
) -> None:
    kmock[ACCOUNT] << THERE
    kmock[f"post {DEPLOYMENTS}/web/eviction"] << {}
    kmock[f"delete {DEPLOYMENTS}/web"] << {}
    eviction = replace(WEB, subresource="eviction")
    await api.create(eviction, {"kind": "Eviction"}, dry_run=dry_run)
    options = {"preconditions": {"uid": "u"}}
    await api.delete(WEB, options, dry_run=dry_run)
    created, deleted = (sent for sent in kmock if sent.headers.get("Impersonate-User"))
    assert created.data == {"kind": "Eviction"}
    in_options = {"dryRun": ["All"]} if dry_run else {}  # The query of a DELETE is not read.
    expected = {"apiVersion": "v1", "kind": "DeleteOptions", **options, **in_options}
    assert (deleted.data, deleted.params) == (expected, {})
    assert created.params.get("dryRun") == ("All" if dry_run else None)
    assert impersonated(kmock)[-1] == IMPERSONATED


async def test_a_patch_is_sent_in_its_form_and_with_force_only_where_it_is_asked_for(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock[ACCOUNT] << THERE
    kmock[f"patch {DEPLOYMENTS}/web"] << {}
    await api.patch(WEB, {}, form=PatchType.APPLY, force=True)
    await api.patch(WEB, {}, form=PatchType.MERGE)
    _, forced, _, merged_ = list(kmock)
    assert forced.headers["Content-Type"] == "application/apply-patch+yaml; charset=utf-8"
    assert "force" not in merged_.params
    assert forced.params == {**merged_.params, "force": "true"}


async def test_fewer_lines_of_a_log_are_read_if_the_kubelet_cuts_off_its_end(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    log = kmock["get /api/v1/namespaces/shop/pods/web-0/log"]
    log[{"tailLines": "200"}] << b"x" * 8 * OUTPUT_LIMIT
    log[{"tailLines": "25"}] << b"ERROR: the real cause"
    text = await api.logs(ObjectPath("v1", "pods", "shop", "web-0"), "main")
    assert text == "…\nERROR: the real cause"


async def test_the_end_of_a_log_is_read(kmock: RawHandler, api: KubernetesApi) -> None:
    pod = ObjectPath("v1", "pods", "shop", "web-0")
    kmock["get /api/v1/namespaces/shop/pods/web-0/log"] << b"x" * 20_000 + b"end"
    text = await api.logs(pod, "main")
    assert text.startswith("…x")
    assert text.endswith("xend")
    assert len(text) == OUTPUT_LIMIT
    assert next(iter(kmock)).params["container"] == "main"
