"""One contract for reads from the real API server and from the fake one of unit tests."""

from typing import Any

import pytest

from countersign.cluster.interface import ObjectPath
from countersign.errors import AbsentError, ConflictError, RejectedError
from tests.support.harnesses.contract import (
    GADGETS,
    GIZMO,
    NOWHERE,
    WORLD_GIZMO,
    ApiServer,
    config_map,
    gizmo,
    pod,
    rejection,
    running,
    said,
    template,
)


def config_maps(api_server: ApiServer, name: str = "") -> ObjectPath:
    return ObjectPath("v1", "configmaps", api_server.namespace, name)


# --- One object -----------------------------------------------------------------------------------


async def test_an_object_is_read_with_its_kind_and_what_the_server_adds(
    api_server: ApiServer,
) -> None:
    live = await api_server.api.get(api_server.put(config_map()))
    assert (live["apiVersion"], live["kind"]) == ("v1", "ConfigMap")
    assert live["data"] == {"colour": "red"}
    metadata = live["metadata"]
    assert (metadata["name"], metadata["namespace"]) == ("settings", api_server.namespace)
    assert metadata["uid"]
    assert int(metadata["resourceVersion"]) > 0
    assert metadata["creationTimestamp"].endswith("Z")
    assert "generation" not in metadata


ABSENT = {
    "of the core": (ObjectPath("v1", "configmaps", None, "none"), 'configmaps "none" not found'),
    "of a group": (
        ObjectPath("batch/v1", "cronjobs", None, "none"),
        'cronjobs.batch "none" not found',
    ),
    "of another project's kind": (
        ObjectPath(GIZMO.api_version, "gizmos", None, "none"),
        'gizmos.contract.example.com "none" not found',
    ),
}


@pytest.mark.parametrize("what", ABSENT)
async def test_a_missing_object_is_404_and_named(api_server: ApiServer, what: str) -> None:
    path, words = ABSENT[what]
    path = ObjectPath(path.api_version, path.plural, api_server.namespace, path.name)
    error = await rejection(api_server.api.get(path))
    assert (error.code, error.reason, str(error)) == (404, "NotFound", words)
    assert isinstance(error, AbsentError)
    assert not isinstance(error, ConflictError)
    assert error.retry_after is None


# --- Collections ----------------------------------------------------------------------------------


async def names(api_server: ApiServer, path: ObjectPath, **query: Any) -> list[str]:
    return [live["metadata"]["name"] async for live in api_server.api.select(path, **query)]


async def test_a_collection_of_several_pages_is_read_whole(api_server: ApiServer) -> None:
    wanted = [f"map-{number:03}" for number in range(102)]
    for name in wanted:
        api_server.put(config_map(name, {"of": "others" if name == wanted[0] else "ours"}))
    assert await names(api_server, config_maps(api_server), labels="of=ours") == wanted[1:]


async def test_a_collection_comes_in_the_order_of_its_names(api_server: ApiServer) -> None:
    for name in ("b", "a.b", "a", "a-b", "c"):
        api_server.put(config_map(name, {"of": "ours"}))
    where = config_maps(api_server)
    assert await names(api_server, where, labels="of=ours") == ["a", "a-b", "a.b", "b", "c"]
    assert await names(api_server, where, labels="of=others") == []


async def test_list_items_of_a_built_in_kind_have_no_kind_field(
    api_server: ApiServer,
) -> None:
    api_server.put(config_map(labels={"of": "ours"}))
    found = await anext(api_server.api.select(config_maps(api_server), labels="of=ours"))
    assert ("kind" in found, "apiVersion" in found) == (False, False)
    api_server.put(gizmo())
    where = ObjectPath(GIZMO.api_version, "gizmos", api_server.namespace)
    other = await anext(api_server.api.select(where))
    assert (other["kind"], other["apiVersion"]) == ("Gizmo", GIZMO.api_version)


async def test_a_list_without_a_namespace_covers_the_whole_cluster(api_server: ApiServer) -> None:
    api_server.put(config_map(labels={"of": api_server.namespace}))
    where = ObjectPath("v1", "configmaps", None)
    assert await names(api_server, where, labels=f"of={api_server.namespace}") == ["settings"]


LABELLED: dict[str, dict[str, str]] = {
    "bare": {},
    "db": {"app": "db", "tier": "2"},
    "empty": {"app": ""},
    "web": {"app": "web", "tier": "1"},
}
SELECTORS = {
    "": ["bare", "db", "empty", "web"],
    "app": ["db", "empty", "web"],
    "!app": ["bare"],
    "app=web": ["web"],
    "app==web": ["web"],
    " app = web ": ["web"],
    "app=": ["empty"],
    "app!=web": ["bare", "db", "empty"],
    "app in (web, db)": ["db", "web"],
    "app in(web)": ["web"],
    "app in ()": ["empty"],
    "app notin (web,db)": ["bare", "empty"],
    "app in (web,db),tier=2": ["db"],
    "app,!tier": ["empty"],
    "tier>1": ["db"],
    "tier < 2": ["web"],
    "tier > 0, app notin (db)": ["web"],
}


async def test_label_selectors_are_read_alike(api_server: ApiServer) -> None:
    for name, labels in LABELLED.items():
        api_server.put(config_map(name, {"of": "ours", **labels}))
    where = config_maps(api_server)
    found = {
        each: await names(api_server, where, labels=f"of=ours,{each}") for each in SELECTORS if each
    }
    assert found == {each: wanted for each, wanted in SELECTORS.items() if each}
    assert await names(api_server, where, labels="of=ours") == SELECTORS[""]


@pytest.mark.parametrize(
    "selector", ["app in web", "app=web,", "app in (web", "=web", "app=web db", "tier>many", "-a=b"]
)
async def test_an_invalid_label_selector_is_400(api_server: ApiServer, selector: str) -> None:
    api_server.put(config_map(labels={"tier": "1"}))
    error = await rejection(anext(api_server.api.select(config_maps(api_server), labels=selector)))
    assert (error.code, error.reason) == (400, "BadRequest")


async def test_field_selectors_are_read_alike(api_server: ApiServer) -> None:
    running(api_server)
    api_server.put(pod("idle", node=None, restartPolicy="Never"))
    where = ObjectPath("v1", "pods", api_server.namespace)
    wanted = {
        "": ["idle", "web"],
        "metadata.name=web": ["web"],
        "metadata.name!=web": ["idle"],
        f"metadata.namespace={api_server.namespace}": ["idle", "web"],
        f"spec.nodeName={NOWHERE}": ["web"],
        "spec.nodeName=": ["idle"],
        f"spec.nodeName!={NOWHERE},status.phase!=Running": ["idle"],
        "status.phase==Running": ["web"],
        "status.phase=Pending": ["idle"],
        "spec.restartPolicy=Never": ["idle"],
        "spec.schedulerName=nobody": ["idle", "web"],
        r"metadata.name=a\,b": [],
    }
    assert {each: await names(api_server, where, fields=each) for each in wanted} == wanted


async def test_fields_and_labels_select_together(
    api_server: ApiServer,
) -> None:
    for name in ("a", "b", "c"):
        api_server.put(pod(name, node=NOWHERE if name != "a" else None))
    where, on_node = ObjectPath("v1", "pods", api_server.namespace), f"spec.nodeName={NOWHERE}"
    assert await names(api_server, where, fields=on_node) == ["b", "c"]
    assert await names(api_server, where, fields=on_node, labels="app in (a, c)") == ["c"]


async def test_a_field_selector_uses_the_default_value_of_a_missing_field(
    api_server: ApiServer,
) -> None:
    api_server.put({"kind": "Node", "metadata": {"name": api_server.namespace}, "spec": {}})
    where, me = ObjectPath("v1", "nodes", None), f"metadata.name={api_server.namespace}"
    assert await names(api_server, where, fields=f"spec.unschedulable=false,{me}") == [
        api_server.namespace
    ]
    assert await names(api_server, where, fields=f"spec.unschedulable=true,{me}") == []
    api_server.vanish(ObjectPath("v1", "nodes", None, api_server.namespace))


UNKNOWN = '"spec.colour" is not a known field selector: only "metadata.name", "metadata.namespace"'
UNKNOWN_FIELDS = {
    "pods": ("v1", "field label not supported: spec.colour"),
    "configmaps": ("v1", UNKNOWN),
    "cronjobs": ("batch/v1", UNKNOWN),
    "gizmos": (GIZMO.api_version, "field label not supported: spec.colour"),
}


@pytest.mark.parametrize("plural", UNKNOWN_FIELDS)
async def test_an_unsupported_field_in_a_selector_is_400(
    api_server: ApiServer, plural: str
) -> None:
    version, words = UNKNOWN_FIELDS[plural]
    where = ObjectPath(version, plural, api_server.namespace)
    for each in (None, pod(), config_map(), template(), gizmo()):
        if each is not None:
            api_server.put(each)
        of = api_server.api.select(where, fields="spec.colour=red")
        assert await said(anext(of)) == (400, "BadRequest", words)


async def test_a_field_selector_without_an_operator_is_400(api_server: ApiServer) -> None:
    api_server.put(config_map())
    error = await rejection(
        anext(api_server.api.select(config_maps(api_server), fields="metadata.name"))
    )
    assert (error.code, error.reason) == (400, "BadRequest")


# --- Kinds ----------------------------------------------------------------------------------------


async def test_kinds_are_found_with_their_group_their_plural_and_their_scope(
    api_server: ApiServer,
) -> None:
    assert await api_server.api.resource("Gizmo", None) == GIZMO
    assert await api_server.api.resource("Gizmo", GIZMO.api_version) == GIZMO
    assert await api_server.api.resource("gizmos", None) == GIZMO
    assert await api_server.api.resource("gizmo.contract.example.com", None) == GIZMO
    assert await api_server.api.resource("WorldGizmo", None) == WORLD_GIZMO
    built_in = await api_server.api.resource("Deployment", None)
    assert (built_in.api_version, built_in.plural) == ("apps/v1", "deployments")


async def test_a_kind_of_two_groups_is_found_only_by_its_group(api_server: ApiServer) -> None:
    with pytest.raises(RejectedError) as caught:
        await api_server.api.resource("Gadget", None)
    assert caught.value.reason == "Ambiguous"
    assert "Several API groups have a kind Gadget" in str(caught.value)
    for each in GADGETS:
        assert await api_server.api.resource("Gadget", each.api_version) == each


NO_KINDS = {
    "nobody's": ("Gremlin", None),
    "not that group's": ("Gizmo", "one.contract.example.com/v1"),
    "not that version's": ("Gizmo", "contract.example.com/v2"),
    "nobody's group": ("Gizmo", "nobody.example.com/v1"),
    "of a built-in name": ("Deployment", "contract.example.com/v1"),
    "another group's": ("gizmos.one.contract.example.com", None),
}


@pytest.mark.parametrize("what", NO_KINDS)
async def test_an_unknown_kind_is_rejected(api_server: ApiServer, what: str) -> None:
    kind, version = NO_KINDS[what]
    with pytest.raises(RejectedError) as caught:
        await api_server.api.resource(kind, version)
    assert caught.value.reason == "TargetNotFound"
    assert f"no kind {kind}." in str(caught.value)
