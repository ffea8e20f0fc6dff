"""One contract for server-side apply: field ownership and conflicts."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from tests.support.harnesses.contract import (
    GIZMO,
    ApiServer,
    config_map,
    gizmo,
    in_pod,
    plain,
    pod_of,
    said,
    template,
)

MAIN = {"name": "main", "image": "example/main:1", "env": [{"name": "A", "value": "1"}]}


async def applied(
    api_server: ApiServer, path: ObjectPath, body: JsonObject, **how: bool
) -> JsonObject:
    return await api_server.api.patch(path, body, form=PatchType.APPLY, **how)


def settings(api_server: ApiServer) -> ObjectPath:
    return ObjectPath("v1", "configmaps", api_server.namespace, "settings")


def with_metadata(body: JsonObject, **metadata: Any) -> JsonObject:
    return {**body, "metadata": {**body["metadata"], **metadata}}


async def test_a_missing_object_is_created(api_server: ApiServer) -> None:
    made = await applied(api_server, settings(api_server), config_map())
    assert made["data"] == {"colour": "red"}
    assert made["metadata"]["namespace"] == api_server.namespace
    assert plain(await api_server.api.get(settings(api_server))) == plain(made)


async def test_a_dry_run_creates_nothing(api_server: ApiServer) -> None:
    tried = await applied(api_server, settings(api_server), config_map(), dry_run=True)
    assert tried["data"] == {"colour": "red"}
    assert tried["metadata"]["uid"]
    assert (await said(api_server.api.get(settings(api_server))))[0] == 404


NOBODY = "11111111-1111-4111-8111-111111111111"
PRECONDITIONS: dict[str, tuple[dict[str, str], int]] = {
    "another UID": ({"uid": NOBODY}, 422),
    "an older version": ({"resourceVersion": "1"}, 409),
    "both": ({"uid": NOBODY, "resourceVersion": "1"}, 409),
}


@pytest.mark.parametrize("what", PRECONDITIONS)
async def test_what_has_a_uid_is_not_created(api_server: ApiServer, what: str) -> None:
    conditions, _code = PRECONDITIONS[what]
    body = with_metadata(config_map(), **conditions)
    if "uid" not in conditions:
        assert (await applied(api_server, settings(api_server), body))["metadata"]["uid"]
        return
    assert await said(applied(api_server, settings(api_server), body)) == (
        409,
        "Conflict",
        (
            'Operation cannot be fulfilled on configmaps "settings": uid mismatch: the provided object '
            f"specified uid {NOBODY}, and no existing object was found"
        ),
    )


@pytest.mark.parametrize("force", [True, False])
@pytest.mark.parametrize("what", PRECONDITIONS)
async def test_a_stale_version_is_409_and_a_wrong_uid_alone_is_invalid(
    api_server: ApiServer, what: str, force: bool
) -> None:
    path = api_server.put(config_map())
    conditions, wanted = PRECONDITIONS[what]
    body = with_metadata(config_map(size="1"), **conditions)
    code, reason, words = await said(applied(api_server, path, body, force=force))
    assert (code, reason) == (wanted, {409: "Conflict", 422: "Invalid"}[wanted])
    assert words.startswith(
        'Operation cannot be fulfilled on configmaps "settings": '
        if wanted == 409
        else 'ConfigMap "settings" is invalid: metadata.uid: Invalid value: '
    )


async def test_applied_again_it_changes_nothing(api_server: ApiServer) -> None:
    made = await applied(api_server, settings(api_server), config_map())
    assert plain(await applied(api_server, settings(api_server), config_map())) == plain(made)


async def test_a_field_that_is_left_out_next_time_goes(api_server: ApiServer) -> None:
    await applied(api_server, settings(api_server), config_map(colour="red", size="1"))
    after = await applied(api_server, settings(api_server), config_map(colour="blue"))
    assert after["data"] == {"colour": "blue"}


async def test_fields_of_others_stay(api_server: ApiServer) -> None:
    path = api_server.put(config_map(colour="red"))
    assert (await applied(api_server, path, config_map(size="1")))["data"] == {
        "colour": "red",
        "size": "1",
    }
    assert (await applied(api_server, path, config_map(shape="round")))["data"] == {
        "colour": "red",
        "shape": "round",
    }


async def test_another_value_for_another_s_field_is_a_conflict_that_names_them(
    api_server: ApiServer,
) -> None:
    path = api_server.put(config_map(colour="red"))
    for dry_run in (True, False):
        assert await said(
            applied(api_server, path, config_map(colour="blue", size="1"), dry_run=dry_run)
        ) == (
            409,
            "Conflict",
            'Apply failed with 1 conflict: conflict with "kubectl" using v1: .data.colour',
        )
    assert (await api_server.api.get(path))["data"] == {"colour": "red"}


async def test_several_conflicts_are_listed(api_server: ApiServer) -> None:
    path = api_server.put(config_map(colour="red", size="1"))
    assert await said(applied(api_server, path, config_map(colour="blue", size="2"))) == (
        409,
        "Conflict",
        (
            'Apply failed with 2 conflicts: conflicts with "kubectl" using v1:\n'
            "- .data.colour\n- .data.size"
        ),
    )


async def test_by_force_the_field_is_taken_over(api_server: ApiServer) -> None:
    path = api_server.put(config_map(colour="red"))
    after = await applied(api_server, path, config_map(colour="blue"), force=True)
    assert after["data"] == {"colour": "blue"}
    assert (await applied(api_server, path, config_map(colour="green")))["data"] == {
        "colour": "green"
    }
    assert not (await applied(api_server, path, config_map(size="1")))["data"].get("colour")


async def test_a_manager_that_applies_the_same_value_shares_the_field(
    api_server: ApiServer,
) -> None:
    path = api_server.put(config_map(colour="red"))
    await applied(api_server, path, config_map(colour="red"))
    code, _reason, words = await said(applied(api_server, path, config_map(colour="blue")))
    assert (code, words) == (
        409,
        'Apply failed with 1 conflict: conflict with "kubectl" using v1: .data.colour',
    )
    given_up = await applied(api_server, path, config_map(size="1"))
    assert given_up["data"] == {"colour": "red", "size": "1"}


async def test_a_manager_that_changes_a_field_takes_ownership_of_it(api_server: ApiServer) -> None:
    await applied(api_server, settings(api_server), config_map(colour="red"))
    api_server.change(settings(api_server), {"data": {"colour": "blue"}})
    code, _reason, words = await said(
        applied(api_server, settings(api_server), config_map(colour="red"))
    )
    assert (code, words) == (
        409,
        'Apply failed with 1 conflict: conflict with "kubectl" using v1: .data.colour',
    )
    after = await applied(api_server, settings(api_server), config_map(colour="red"), force=True)
    assert after["data"] == {"colour": "red"}


async def test_what_another_has_removed_is_put_back(api_server: ApiServer) -> None:
    await applied(api_server, settings(api_server), config_map(colour="red"))
    api_server.change(settings(api_server), {"data": {"colour": None}})
    after = await applied(api_server, settings(api_server), config_map(colour="red"))
    assert after["data"] == {"colour": "red"}


async def test_our_patches_count_as_another_manager_with_our_name(api_server: ApiServer) -> None:
    path = api_server.put(config_map(colour="red"))
    body = {"data": {"size": "1"}}
    await api_server.api.patch(path, body, form=PatchType.MERGE)
    assert await said(applied(api_server, path, config_map(size="2"))) == (
        409,
        "Conflict",
        'Apply failed with 1 conflict: conflict with "countersign" using v1: .data.size',
    )
    assert await said(applied(api_server, path, config_map(size="2", colour="blue"))) == (
        409,
        "Conflict",
        (
            'Apply failed with 2 conflicts: conflicts with "countersign" using v1:\n- .data.size\n'
            'conflicts with "kubectl" using v1:\n- .data.colour'
        ),
    )


async def test_fields_that_we_create_are_owned_by_our_field_manager(api_server: ApiServer) -> None:
    where = ObjectPath("v1", "configmaps", api_server.namespace)
    await api_server.api.create(where, config_map())
    _code, _reason, words = await said(
        applied(api_server, settings(api_server), config_map(colour="blue"))
    )
    assert (
        words == 'Apply failed with 1 conflict: conflict with "countersign" using v1: .data.colour'
    )


async def test_containers_and_variables_are_owned_by_name(api_server: ApiServer) -> None:
    path = api_server.put(template(MAIN))
    side = {"name": "side", "image": "example/side:1"}
    body = template(side)
    body["spec"] = in_pod({"containers": [side]})["spec"]
    after = await applied(api_server, path, body)
    names = [each["name"] for each in pod_of(after)["containers"]]
    assert names == ["main", "side"]
    other = {"name": "main", "env": [{"name": "A", "value": "2"}, {"name": "B", "value": "3"}]}
    body["spec"] = in_pod({"containers": [other]})["spec"]
    assert await said(applied(api_server, path, body)) == (
        409,
        "Conflict",
        (
            'Apply failed with 1 conflict: conflict with "kubectl" using batch/v1: '
            '.spec.jobTemplate.spec.template.spec.containers[name="main"].env[name="A"].value'
        ),
    )
    after = await applied(api_server, path, body, force=True)
    [main] = pod_of(after)["containers"]
    assert main["env"] == [{"name": "A", "value": "2"}, {"name": "B", "value": "3"}]


async def test_lists_without_keys_are_owned_as_a_whole(api_server: ApiServer) -> None:
    path = api_server.put(gizmo(spec={"list": [1, 2], "map": {"a": 1}}))
    code, _reason, words = await said(applied(api_server, path, gizmo(spec={"list": [1, 2, 3]})))
    assert (code, words) == (
        409,
        (
            f'Apply failed with 1 conflict: conflict with "kubectl" using {GIZMO.api_version}: '
            ".spec.list"
        ),
    )
    after = await applied(api_server, path, gizmo(spec={"map": {"b": 2}}))
    assert after["spec"]["map"] == {"a": 1, "b": 2}


async def test_labels_and_annotations_are_owned_one_by_one(api_server: ApiServer) -> None:
    path = api_server.put(config_map(labels={"a": "1"}))
    body = with_metadata(config_map(size="1"), labels={"b": "2"})
    after = await applied(api_server, path, body)
    assert after["metadata"]["labels"] == {"a": "1", "b": "2"}
    body = with_metadata(config_map(size="1"), labels={"a": "2"})
    assert "metadata.labels.a" in (await said(applied(api_server, path, body)))[2]


async def test_a_manifest_of_another_name_is_rejected(api_server: ApiServer) -> None:
    code, reason, words = await said(applied(api_server, settings(api_server), config_map("other")))
    assert (code, reason) == (400, "BadRequest")
    assert words == "the name of the object (other) does not match the name on the URL (settings)"
