"""One contract for deletions: what is deleted immediately, what is held, and the response."""

from dataclasses import replace

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import AbsentError, ApiError
from tests.support.harnesses.contract import (
    ApiServer,
    config_map,
    gizmo,
    pod,
    said,
    succeeded,
    template,
)

NOBODY = "11111111-1111-4111-8111-111111111111"
OBJECTS = {
    "of the core": config_map(),
    "of a group": template(),
    "of another project's kind": gizmo(),
}
NAMED = {
    "of the core": 'ConfigMap "settings"',
    "of a group": 'CronJob.batch "web"',
    "of another project's kind": 'Gizmo.contract.example.com "one"',
}


async def deleted(
    api_server: ApiServer, path: ObjectPath, options: JsonObject | None = None, **how: bool
) -> JsonObject:
    return await api_server.api.delete(path, options or {}, **how)


async def is_there(api_server: ApiServer, path: ObjectPath) -> bool:
    try:
        await api_server.api.get(path)
    except ApiError as error:
        if isinstance(error, AbsentError):
            return False
        raise
    return True


# --- Deletions ------------------------------------------------------------------------------------


@pytest.mark.parametrize("what", OBJECTS)
async def test_without_finalizers_a_deletion_is_immediate(api_server: ApiServer, what: str) -> None:
    path = api_server.put(OBJECTS[what])
    uid = (await api_server.api.get(path))["metadata"]["uid"]
    answer = await deleted(api_server, path, {"preconditions": {"uid": uid}})
    assert succeeded(answer)
    assert answer["details"]["name"] == path.name
    assert answer["details"]["uid"] == uid
    assert not await is_there(api_server, path)


@pytest.mark.parametrize("what", OBJECTS)
async def test_a_dry_run_deletion_keeps_the_object(api_server: ApiServer, what: str) -> None:
    path = api_server.put(OBJECTS[what])
    before = await api_server.api.get(path)
    assert succeeded(await deleted(api_server, path, dry_run=True))
    assert await api_server.api.get(path) == before


async def test_a_deletion_of_what_is_not_there_is_404(api_server: ApiServer) -> None:
    path = ObjectPath("v1", "configmaps", api_server.namespace, "none")
    wanted = (404, "NotFound", 'configmaps "none" not found')
    assert await said(deleted(api_server, path)) == wanted
    assert await said(deleted(api_server, path, dry_run=True)) == wanted


@pytest.mark.parametrize("dry_run", [True, False], ids=["dry run", "in earnest"])
@pytest.mark.parametrize("field", ["uid", "resourceVersion"])
@pytest.mark.parametrize("what", OBJECTS)
async def test_a_precondition_that_does_not_hold_is_409_and_reports_which(
    api_server: ApiServer, what: str, field: str, dry_run: bool
) -> None:
    path, named = api_server.put(OBJECTS[what]), NAMED[what]
    metadata = (await api_server.api.get(path))["metadata"]
    wanted = NOBODY if field == "uid" else "1"
    of = deleted(api_server, path, {"preconditions": {field: wanted}}, dry_run=dry_run)
    name = "UID" if field == "uid" else "ResourceVersion"
    since = {"uid": "deleted and then recreated", "resourceVersion": "modified"}[field]
    assert await said(of) == (
        409,
        "Conflict",
        (
            f"Operation cannot be fulfilled on {named}: the {name} in the precondition ({wanted}) does "
            f"not match the {name} in record ({metadata[field]}). The object might have been {since}"
        ),
    )
    assert await is_there(api_server, path)


def held(body: JsonObject) -> JsonObject:
    return {**body, "metadata": {**body["metadata"], "finalizers": ["example.com/hold"]}}


@pytest.mark.parametrize("what", OBJECTS)
async def test_finalizers_hold_an_object_until_they_are_gone(
    api_server: ApiServer, what: str
) -> None:
    path = api_server.put(held(OBJECTS[what]))
    answer = await deleted(api_server, path)
    assert answer["kind"] == OBJECTS[what]["kind"]
    assert answer["metadata"]["deletionTimestamp"]
    assert answer["metadata"]["deletionGracePeriodSeconds"] == 0
    again = await deleted(api_server, path)
    assert again["metadata"]["deletionTimestamp"] == answer["metadata"]["deletionTimestamp"]
    assert again["metadata"]["resourceVersion"] == answer["metadata"]["resourceVersion"]
    api_server.change(path, {"metadata": {"finalizers": None}})
    assert not await is_there(api_server, path)


async def test_a_dry_run_deletion_reports_that_finalizers_hold_the_object(
    api_server: ApiServer,
) -> None:
    path = api_server.put(held(config_map()))
    answer = await deleted(api_server, path, dry_run=True)
    assert answer["metadata"]["deletionTimestamp"]
    assert "deletionTimestamp" not in (await api_server.api.get(path))["metadata"]


HOLDING = {"Foreground": "foregroundDeletion", "Orphan": "orphan"}


@pytest.mark.parametrize("policy", ["Background", *HOLDING])
async def test_the_propagation_policy_can_add_a_finalizer(
    api_server: ApiServer, policy: str
) -> None:
    path = api_server.put(config_map())
    answer = await deleted(api_server, path, {"propagationPolicy": policy}, dry_run=True)
    if policy == "Background":
        assert succeeded(answer)
    else:
        assert answer["metadata"]["finalizers"] == [HOLDING[policy]]
    answer = await deleted(api_server, path, {"propagationPolicy": policy})
    if policy == "Background":
        assert succeeded(answer)
    else:
        assert answer["metadata"]["finalizers"] == [HOLDING[policy]]
        assert answer["metadata"]["deletionTimestamp"]


KINDS: dict[str, tuple[bool, JsonObject]] = {
    "Service": (True, {"spec": {"ports": [{"port": 80}]}}),
    "ServiceAccount": (True, {}),
    "ResourceQuota": (True, {"spec": {}}),
    "Secret": (False, {}),
    "Role": (False, {"rules": []}),
    "NetworkPolicy": (False, {"spec": {"podSelector": {}}}),
}


@pytest.mark.parametrize("kind", KINDS)
async def test_deleting_some_kinds_returns_the_object_although_it_is_gone(
    api_server: ApiServer, kind: str
) -> None:
    with_object, rest = KINDS[kind]
    path = api_server.put({"kind": kind, "metadata": {"name": "contract"}, **rest})
    for dry_run in (True, False):
        answer = await deleted(api_server, path, dry_run=dry_run)
        assert answer["kind"] == (kind if with_object else "Status")
    assert not await is_there(api_server, path)


# --- Pods -----------------------------------------------------------------------------------------


async def test_a_scheduled_pod_gets_a_grace_period(api_server: ApiServer) -> None:
    path = api_server.put(pod())
    answer = await deleted(api_server, path)
    assert answer["kind"] == "Pod"
    assert answer["metadata"]["deletionTimestamp"]
    assert answer["metadata"]["deletionGracePeriodSeconds"] == 30
    assert await is_there(api_server, path)
    shorter = await deleted(api_server, path, {"gracePeriodSeconds": 5})
    assert shorter["metadata"]["deletionGracePeriodSeconds"] == 5
    longer = await deleted(api_server, path, {"gracePeriodSeconds": 60})
    assert longer["metadata"]["deletionGracePeriodSeconds"] == 5


async def test_a_pod_has_the_time_that_it_asks_for(api_server: ApiServer) -> None:
    path = api_server.put(pod(terminationGracePeriodSeconds=7))
    answer = await deleted(api_server, path)
    assert answer["metadata"]["deletionGracePeriodSeconds"] == 7


async def test_a_dry_run_deletion_of_a_pod_returns_the_pod(
    api_server: ApiServer,
) -> None:
    path = api_server.put(pod())
    answer = await deleted(api_server, path, dry_run=True)
    assert answer["kind"] == "Pod"
    assert answer["metadata"]["deletionGracePeriodSeconds"] == 30
    assert "deletionTimestamp" not in (await api_server.api.get(path))["metadata"]


GONE: dict[str, tuple[JsonObject, JsonObject]] = {
    "without a node": ({"node": None}, {}),
    "without any grace": ({}, {"gracePeriodSeconds": 0}),
}


@pytest.mark.parametrize("what", GONE)
async def test_a_pod_that_needs_no_grace_period_is_deleted_immediately(
    api_server: ApiServer, what: str
) -> None:
    spec, options = GONE[what]
    path = api_server.put(pod(**spec))
    answer = await deleted(api_server, path, options)
    assert answer["kind"] == "Pod"
    assert answer["metadata"]["deletionGracePeriodSeconds"] == 0
    assert answer["metadata"]["deletionTimestamp"]
    assert not await is_there(api_server, path)


@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
async def test_a_pod_that_has_ended_is_deleted_immediately(
    api_server: ApiServer, phase: str
) -> None:
    path = api_server.put(pod())
    api_server.change(replace(path, subresource="status"), {"status": {"phase": phase}})
    assert (await deleted(api_server, path))["kind"] == "Pod"
    assert not await is_there(api_server, path)
