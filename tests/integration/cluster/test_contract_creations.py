"""One contract for creations: what the server adds, and what it rejects."""

from dataclasses import replace

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from tests.support.harnesses.contract import GIZMO, ApiServer, config_map, gizmo, said, template


def collection(
    api_server: ApiServer, plural: str = "configmaps", version: str = "v1"
) -> ObjectPath:
    return ObjectPath(version, plural, api_server.namespace)


async def test_what_is_created_is_there_with_a_uid_and_a_version(api_server: ApiServer) -> None:
    made = await api_server.api.create(collection(api_server), config_map())
    assert made["metadata"]["namespace"] == api_server.namespace
    assert made["metadata"]["uid"]
    path = ObjectPath("v1", "configmaps", api_server.namespace, "settings")
    assert await api_server.api.get(path) == made


async def test_a_dry_run_creation_has_no_version_and_stores_nothing(
    api_server: ApiServer,
) -> None:
    tried = await api_server.api.create(collection(api_server), config_map(), dry_run=True)
    assert tried["data"] == {"colour": "red"}
    assert tried["metadata"]["uid"]
    assert "resourceVersion" not in tried["metadata"]
    path = ObjectPath("v1", "configmaps", api_server.namespace, "settings")
    assert (await said(api_server.api.get(path)))[0] == 404


TAKEN = {
    "of the core": (config_map(), "configmaps", 'configmaps "settings" already exists'),
    "of a group": (template(), "cronjobs", 'cronjobs.batch "web" already exists'),
    "of another project's kind": (
        gizmo(),
        "gizmos",
        'gizmos.contract.example.com "one" already exists',
    ),
}


@pytest.mark.parametrize("dry_run", [True, False], ids=["dry run", "in earnest"])
@pytest.mark.parametrize("what", TAKEN)
async def test_a_name_that_is_taken_is_409_but_not_a_version_conflict(
    api_server: ApiServer, what: str, dry_run: bool
) -> None:
    body, plural, words = TAKEN[what]
    api_server.put(body)
    where = collection(api_server, plural, body["apiVersion"])
    of = api_server.api.create(where, body, dry_run=dry_run)
    assert await said(of) == (409, "AlreadyExists", words)


async def test_a_name_is_generated_where_only_its_beginning_is_given(api_server: ApiServer) -> None:
    body = {**config_map(), "metadata": {"generateName": "made-"}}
    made = [await api_server.api.create(collection(api_server), body) for _ in range(2)]
    names = [each["metadata"]["name"] for each in made]
    assert all(name.startswith("made-") and len(name) == len("made-") + 5 for name in names)
    assert names[0] != names[1]
    assert made[0]["metadata"]["generateName"] == "made-"


async def test_an_object_without_a_name_is_rejected(api_server: ApiServer) -> None:
    body = {**config_map(), "metadata": {}}
    assert await said(api_server.api.create(collection(api_server), body)) == (
        422,
        "Invalid",
        'ConfigMap "" is invalid: metadata.name: Required value: name or generateName is required',
    )


async def test_a_new_object_has_no_version_yet(api_server: ApiServer) -> None:
    body = config_map()
    body["metadata"]["resourceVersion"] = "5"
    code, reason, words = await said(api_server.api.create(collection(api_server), body))
    assert (code, reason) == (500, None)
    assert words == "resourceVersion should not be set on objects to be created"


async def test_a_new_object_has_the_namespace_it_is_sent_to(api_server: ApiServer) -> None:
    body = config_map()
    body["metadata"]["namespace"] = "elsewhere"
    assert await said(api_server.api.create(collection(api_server), body)) == (
        400,
        "BadRequest",
        "the namespace of the provided object does not match the namespace sent on the request",
    )


async def test_the_server_gives_a_new_object_its_uid_and_its_first_generation(
    api_server: ApiServer,
) -> None:
    body = template()
    body["metadata"] |= {
        "uid": "mine",
        "generation": 7,
        "creationTimestamp": "2020-01-01T00:00:00Z",
    }
    body["status"] = {"lastScheduleTime": "2020-01-01T00:00:00Z"}
    where = collection(api_server, "cronjobs", "batch/v1")
    made = await api_server.api.create(where, body)
    assert made["metadata"]["generation"] == 1
    assert made["metadata"]["uid"] != "mine"
    assert made["metadata"]["creationTimestamp"] > "2025"
    assert not made.get("status")


GENERATIONS: dict[str, tuple[ObjectPath, JsonObject]] = {
    "Service": (
        ObjectPath("v1", "services", None),
        {"spec": {"ports": [{"port": 80}], "selector": {"a": "b"}}},
    ),
    "ConfigMap": (ObjectPath("v1", "configmaps", None), {"data": {}}),
    "Secret": (ObjectPath("v1", "secrets", None), {"data": {}}),
    "PodDisruptionBudget": (
        ObjectPath("policy/v1", "poddisruptionbudgets", None),
        {"spec": {"minAvailable": 1, "selector": {}}},
    ),
    "NetworkPolicy": (
        ObjectPath("networking.k8s.io/v1", "networkpolicies", None),
        {"spec": {"podSelector": {}}},
    ),
    "Gizmo": (ObjectPath(GIZMO.api_version, "gizmos", None), {"colour": "red"}),
    "PersistentVolumeClaim": (
        ObjectPath("v1", "persistentvolumeclaims", None),
        {
            "spec": {
                "accessModes": ["ReadWriteOnce"],
                "resources": {"requests": {"storage": "1Gi"}},
            }
        },
    ),
    "Pod": (
        ObjectPath("v1", "pods", None),
        {"spec": {"containers": [{"name": "main", "image": "example/web:1"}]}},
    ),
    "ServiceAccount": (ObjectPath("v1", "serviceaccounts", None), {}),
}
WITH_GENERATION = {"PodDisruptionBudget", "NetworkPolicy", "Gizmo", "Pod"}


@pytest.mark.parametrize("kind", GENERATIONS)
async def test_which_kinds_count_generations(api_server: ApiServer, kind: str) -> None:
    path, rest = GENERATIONS[kind]
    where = replace(path, namespace=api_server.namespace)
    body = {
        "apiVersion": path.api_version,
        "kind": kind,
        "metadata": {"name": "contract"},
        **rest,
    }
    tried = await api_server.api.create(where, body, dry_run=True)
    assert tried["metadata"].get("generation") == (1 if kind in WITH_GENERATION else None)
