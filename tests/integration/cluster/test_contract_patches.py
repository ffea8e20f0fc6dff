"""One contract for what any patch does: preconditions, dry runs, versions, the status."""

from dataclasses import replace
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from tests.support.harnesses.contract import ApiServer, config_map, gizmo, plain, said, template

FORMS = [PatchType.MERGE, PatchType.STRATEGIC]


async def patched(
    api_server: ApiServer,
    path: ObjectPath,
    body: Any,
    form: PatchType = PatchType.STRATEGIC,
    **how: bool,
) -> JsonObject:
    return await api_server.api.patch(path, body, form=form, **how)


# --- What any patch does --------------------------------------------------------------------------


@pytest.mark.parametrize("form", FORMS)
async def test_a_patch_changes_what_it_names_and_nothing_else(
    api_server: ApiServer, form: PatchType
) -> None:
    path = api_server.put(config_map(colour="red", size="1", old="x"))
    before = await api_server.api.get(path)
    body = {"data": {"colour": "blue", "old": None, "new": "y", "never": None}}
    after = await patched(api_server, path, body, form)
    assert after["data"] == {"colour": "blue", "size": "1", "new": "y"}
    assert after["metadata"]["uid"] == before["metadata"]["uid"]
    assert int(after["metadata"]["resourceVersion"]) > int(before["metadata"]["resourceVersion"])
    assert plain(await api_server.api.get(path)) == plain(after)


@pytest.mark.parametrize("form", FORMS)
async def test_a_patch_that_changes_nothing_makes_no_new_version(
    api_server: ApiServer, form: PatchType
) -> None:
    path = api_server.put(config_map())
    before = await api_server.api.get(path)
    after = await patched(api_server, path, {"data": {"colour": "red"}}, form)
    assert plain(after) == plain(before)


@pytest.mark.parametrize("form", FORMS)
async def test_a_dry_run_reports_what_would_be_and_changes_nothing(
    api_server: ApiServer, form: PatchType
) -> None:
    path = api_server.put(template())
    before = await api_server.api.get(path)
    body = {"spec": {"schedule": "0 0 31 2 *"}}
    after = await patched(api_server, path, body, form, dry_run=True)
    assert after["spec"]["schedule"] == "0 0 31 2 *"
    assert after["metadata"]["resourceVersion"] == before["metadata"]["resourceVersion"]
    assert after["metadata"]["generation"] == before["metadata"]["generation"] + 1
    assert await api_server.api.get(path) == before


async def test_the_generation_counts_changes_of_the_spec_alone(api_server: ApiServer) -> None:
    path = api_server.put(template())
    assert (await api_server.api.get(path))["metadata"]["generation"] == 1
    labelled = await patched(api_server, path, {"metadata": {"labels": {"a": "b"}}})
    assert labelled["metadata"]["generation"] == 1
    changed = await patched(api_server, path, {"spec": {"schedule": "0 0 31 2 *"}})
    assert changed["metadata"]["generation"] == 2


NOBODY = "11111111-1111-4111-8111-111111111111"
MODIFIED = (
    "the object has been modified; please apply your changes to the latest version and try again"
)
PRECONDITIONS = {
    "an older version": {"resourceVersion": "1"},
    "another UID and an older version": {"uid": NOBODY, "resourceVersion": "1"},
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("dry_run", [True, False], ids=["dry run", "in earnest"])
@pytest.mark.parametrize("what", PRECONDITIONS)
async def test_a_version_that_does_not_hold_is_409(
    api_server: ApiServer, what: str, dry_run: bool, form: PatchType
) -> None:
    path = api_server.put(config_map())
    before = await api_server.api.get(path)
    body = {"metadata": PRECONDITIONS[what], "data": {"colour": "blue"}}
    assert await said(patched(api_server, path, body, form, dry_run=dry_run)) == (
        409,
        "Conflict",
        f'Operation cannot be fulfilled on configmaps "settings": {MODIFIED}',
    )
    assert await api_server.api.get(path) == before


@pytest.mark.parametrize("form", FORMS)
async def test_another_uid_alone_is_an_error_but_no_conflict(
    api_server: ApiServer, form: PatchType
) -> None:
    path = api_server.put(template())
    body = {"metadata": {"uid": NOBODY}, "spec": {"schedule": "0 0 31 2 *"}}
    assert await said(patched(api_server, path, body, form)) == (
        422,
        "Invalid",
        (
            'CronJob.batch "web" is invalid: metadata.uid: Invalid value: '
            f'"{NOBODY}": field is immutable'
        ),
    )


async def test_a_precondition_that_holds_lets_the_patch_through(api_server: ApiServer) -> None:
    path = api_server.put(config_map())
    metadata = (await api_server.api.get(path))["metadata"]
    conditions = {field: metadata[field] for field in ("uid", "resourceVersion")}
    body = {"metadata": conditions, "data": {"colour": "blue"}}
    assert (await patched(api_server, path, body))["data"] == {"colour": "blue"}


async def test_a_conflict_names_the_group(api_server: ApiServer) -> None:
    path = api_server.put(template())
    body = {"metadata": {"resourceVersion": "1"}, "spec": {"schedule": "0 0 31 2 *"}}
    assert await said(patched(api_server, path, body)) == (
        409,
        "Conflict",
        f'Operation cannot be fulfilled on cronjobs.batch "web": {MODIFIED}',
    )


@pytest.mark.parametrize("form", FORMS)
async def test_a_patch_of_what_is_not_there_is_404(api_server: ApiServer, form: PatchType) -> None:
    path = ObjectPath("v1", "configmaps", api_server.namespace, "none")
    assert await said(patched(api_server, path, {"data": {"a": "b"}}, form)) == (
        404,
        "NotFound",
        'configmaps "none" not found',
    )


ELSEWHERE = {
    "name": "the name of the object (other) does not match the name on the URL (settings)",
    "namespace": (
        "the namespace of the provided object does not match the namespace sent on the request"
    ),
}


@pytest.mark.parametrize("field", ELSEWHERE)
async def test_no_patch_renames_or_moves_an_object(api_server: ApiServer, field: str) -> None:
    path = api_server.put(config_map())
    of = patched(api_server, path, {"metadata": {field: "other"}})
    assert await said(of) == (400, "BadRequest", ELSEWHERE[field])


@pytest.mark.parametrize("value", ["2020-01-01T00:00:00Z", None])
@pytest.mark.parametrize("field", ["creationTimestamp", "generation", "uid", "resourceVersion"])
async def test_a_patch_cannot_change_fields_that_the_server_manages(
    api_server: ApiServer, field: str, value: Any
) -> None:
    path = api_server.put(template())
    before = await api_server.api.get(path)
    if field in ("generation", "uid", "resourceVersion"):
        value = {"generation": 99}.get(field) if value else None
    after = await patched(api_server, path, {"metadata": {field: value}})
    assert plain(after) == plain(before)


async def test_no_patch_begins_a_deletion(api_server: ApiServer) -> None:
    path = api_server.put(template())
    moment = "2020-01-01T00:00:00Z"
    assert await said(patched(api_server, path, {"metadata": {"deletionTimestamp": moment}})) == (
        422,
        "Invalid",
        (
            'CronJob.batch "web" is invalid: metadata.deletionTimestamp: Invalid value: '
            f'"{moment}": field is immutable'
        ),
    )


# --- Sub-resources --------------------------------------------------------------------------------


async def test_the_status_is_written_separately_from_the_rest(api_server: ApiServer) -> None:
    path = api_server.put(template())
    moment = "2026-03-01T12:00:00Z"
    both = {"spec": {"schedule": "0 0 31 2 *"}, "status": {"lastScheduleTime": moment}}
    spec_only = await patched(api_server, path, both)
    assert spec_only["spec"]["schedule"] == "0 0 31 2 *"
    assert not spec_only.get("status")
    both["spec"]["schedule"] = "0 0 30 2 *"
    status_only = await patched(api_server, replace(path, subresource="status"), both)
    assert status_only["spec"]["schedule"] == "0 0 31 2 *"
    assert status_only["status"]["lastScheduleTime"] == moment
    assert status_only["metadata"]["generation"] == 2


async def test_a_kind_without_a_status_subresource_has_it_written_with_the_rest(
    api_server: ApiServer,
) -> None:
    path = api_server.put(gizmo(spec={"size": 1}, status={"state": "new"}))
    assert (await api_server.api.get(path))["status"] == {"state": "new"}
    after = await patched(api_server, path, {"status": {"state": "old"}}, PatchType.MERGE)
    assert after["status"] == {"state": "old"}
    assert after["metadata"]["generation"] == 2
    nowhere = replace(path, subresource="status")
    assert await said(patched(api_server, nowhere, {"status": {}}, PatchType.MERGE)) == (
        404,
        "NotFound",
        'gizmos.contract.example.com "one" not found',
    )


async def test_an_unknown_sub_resource_is_404(api_server: ApiServer) -> None:
    path = replace(api_server.put(config_map()), subresource="nothing")
    assert await said(api_server.api.create(path, {})) == (
        404,
        "NotFound",
        "the server could not find the requested resource",
    )
