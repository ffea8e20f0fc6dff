"""One contract for the operator's own Lease and ConfigMaps, and for those that unit tests use."""

from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.leader_election import KubernetesLease
from countersign.stores.configmap.shards import ConfigMaps
from tests.support.fakes.api_server import FakeApiServer
from tests.support.harnesses.contract import OpenNamespace, said

NAME = "operator"
MOMENT = "2026-03-01T12:00:00.000000Z"
MINE = {"holderIdentity": "me", "leaseDurationSeconds": 15, "renewTime": MOMENT}


def lease(spec: JsonObject, **metadata: Any) -> JsonObject:
    return {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": NAME, **metadata},
        "spec": spec,
    }


# --- Lease ----------------------------------------------------------------------------------------


@dataclass
class LeaseContract:
    """One Lease, and how others end it."""

    leases: KubernetesLease
    vanish: Callable[[], None]


@pytest.fixture(params=["in memory", "on the API server"])
async def lease_contract(
    request: pytest.FixtureRequest, open_namespace: OpenNamespace
) -> AsyncIterator[LeaseContract]:
    if request.param == "in memory":
        server = FakeApiServer()
        path = ObjectPath("coordination.k8s.io/v1", "leases", "system", NAME)
        leases = KubernetesLease(server, namespace="system", name=NAME)
        yield LeaseContract(leases, lambda: server.vanish(path))
        return
    async with open_namespace() as opened:
        leases = KubernetesLease(opened.connection, namespace=opened.namespace, name=NAME)
        yield LeaseContract(leases, lambda: opened.vanish("Lease", NAME))


async def test_a_lease_that_is_not_there_is_404(lease_contract: LeaseContract) -> None:
    wanted = (404, "NotFound", 'leases.coordination.k8s.io "operator" not found')
    assert await said(lease_contract.leases.read()) == wanted


@pytest.mark.parametrize("spec", [{}, MINE], ids=["nobody's", "ours"])
async def test_a_lease_is_created_once(lease_contract: LeaseContract, spec: JsonObject) -> None:
    made = await lease_contract.leases.create(lease(spec))
    assert made["spec"] == spec
    assert await lease_contract.leases.read() == made
    assert await said(lease_contract.leases.create(lease(MINE))) == (
        409,
        "AlreadyExists",
        'leases.coordination.k8s.io "operator" already exists',
    )
    assert await lease_contract.leases.read() == made


async def test_a_lease_is_replaced_in_the_version_that_was_read_or_not_at_all(
    lease_contract: LeaseContract,
) -> None:
    made = await lease_contract.leases.create(lease({}))
    taken = await lease_contract.leases.replace({**made, "spec": MINE})
    assert taken["spec"] == MINE
    assert int(taken["metadata"]["resourceVersion"]) > int(made["metadata"]["resourceVersion"])
    assert await said(
        lease_contract.leases.replace({**made, "spec": {"holderIdentity": "late"}})
    ) == (
        409,
        "Conflict",
        (
            'Operation cannot be fulfilled on leases.coordination.k8s.io "operator": the object has '
            "been modified; please apply your changes to the latest version and try again"
        ),
    )
    assert await lease_contract.leases.read() == taken
    longer = {"holderIdentity": "me", "leaseDurationSeconds": 30}
    assert (await lease_contract.leases.replace({**taken, "spec": longer}))["spec"] == longer


async def test_a_lease_that_is_replaced_by_the_same_stays_the_same_version(
    lease_contract: LeaseContract,
) -> None:
    made = await lease_contract.leases.create(lease(MINE))
    again = await lease_contract.leases.replace(made)
    assert again["metadata"]["resourceVersion"] == made["metadata"]["resourceVersion"]


async def test_a_lease_that_is_gone_is_not_made_again_by_replacing_it(
    lease_contract: LeaseContract,
) -> None:
    made = await lease_contract.leases.create(lease(MINE))
    lease_contract.vanish()
    code, reason, _words = await said(lease_contract.leases.replace({**made, "spec": {}}))
    assert (code, reason) == (409, "Conflict")
    assert (await said(lease_contract.leases.read()))[0] == 404


async def test_a_lease_that_was_made_again_is_another_one(lease_contract: LeaseContract) -> None:
    made = await lease_contract.leases.create(lease(MINE))
    lease_contract.vanish()
    other = await lease_contract.leases.create(lease({"holderIdentity": "somebody"}))
    assert other["metadata"]["uid"] != made["metadata"]["uid"]
    code, reason, _words = await said(lease_contract.leases.replace({**made, "spec": MINE}))
    assert (code, reason) == (409, "Conflict")
    assert await lease_contract.leases.read() == other


# --- ConfigMaps -----------------------------------------------------------------------------------


@dataclass
class ConfigMapContract:
    """ConfigMaps in a namespace that no other test uses."""

    config_maps: ConfigMaps
    namespace: str = "system"
    labels: dict[str, str] = field(default_factory=lambda: {"of": "ours", "kind": "knowledge"})

    def patch(self, data: Any, name: str = "one") -> Awaitable[JsonObject]:
        return self.config_maps.patch(self.namespace, name, {"data": data})

    def create(self, data: JsonObject, name: str = "one", **labels: str) -> Awaitable[JsonObject]:
        metadata = {"name": name, "namespace": self.namespace, "labels": labels or self.labels}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
        return self.config_maps.create(self.namespace, body)

    async def data(self, name: str = "one") -> Any:
        """Returns None if it does not exist."""
        found = await self.config_maps.list(self.namespace, "of=ours")
        return next((of.get("data") for of in found if of["metadata"]["name"] == name), None)


@pytest.fixture(params=["in memory", "on the API server"])
async def config_map_contract(
    request: pytest.FixtureRequest, open_namespace: OpenNamespace
) -> AsyncIterator[ConfigMapContract]:
    if request.param == "in memory":
        yield ConfigMapContract(ConfigMaps(FakeApiServer()))
        return
    async with open_namespace() as opened:
        yield ConfigMapContract(ConfigMaps(opened.connection), opened.namespace)


async def test_a_missing_object_is_not_patched(config_map_contract: ConfigMapContract) -> None:
    wanted = (404, "NotFound", 'configmaps "one" not found')
    assert await said(config_map_contract.patch({"a": "1"})) == wanted
    assert (
        await config_map_contract.config_maps.list(config_map_contract.namespace, "of=ours") == []
    )


async def test_a_config_map_is_created_once(config_map_contract: ConfigMapContract) -> None:
    made = await config_map_contract.create({"a": "1"})
    assert made["data"] == {"a": "1"}
    wanted = (409, "AlreadyExists", 'configmaps "one" already exists')
    assert await said(config_map_contract.create({"a": "2"})) == wanted
    assert await config_map_contract.data() == {"a": "1"}


async def test_a_patch_writes_keys_and_removes_them_and_answers_with_all(
    config_map_contract: ConfigMapContract,
) -> None:
    await config_map_contract.create({"a": "1", "b": "2"})
    assert (await config_map_contract.patch({"b": "3", "c": "4", "none": None}))["data"] == {
        "a": "1",
        "b": "3",
        "c": "4",
    }
    assert (await config_map_contract.patch({"a": None, "b": None}))["data"] == {"c": "4"}
    assert not (await config_map_contract.patch({"c": None})).get("data")
    assert not await config_map_contract.data()
    assert (await config_map_contract.patch({"d": "5"}))["data"] == {"d": "5"}


async def test_config_maps_with_all_of_the_labels_are_listed_in_name_order(
    config_map_contract: ConfigMapContract,
) -> None:
    for name in ("b", "c", "a"):
        await config_map_contract.create({"name": name}, name)
    await config_map_contract.create({"name": "other"}, "other", of="ours", kind="anomalies")
    listing = config_map_contract.config_maps.list
    found = await listing(config_map_contract.namespace, "of=ours,kind=knowledge")
    assert [each["data"]["name"] for each in found] == ["a", "b", "c"]
    assert len(await listing(config_map_contract.namespace, "of=ours")) == 4
    assert await listing(config_map_contract.namespace, "of=theirs") == []
    assert all("kind" not in each for each in found)


MOST = 1024 * 1024
so_large = pytest.mark.filterwarnings("ignore:Sending a large body:ResourceWarning")
"""The operator sends nothing that the HTTP client would warn of."""


@so_large
async def test_more_than_a_mebibyte_is_rejected_and_changes_nothing(
    config_map_contract: ConfigMapContract,
) -> None:
    wanted = (
        422,
        "Invalid",
        'ConfigMap "one" is invalid: []: Too long: may not be more than 1048576 bytes',
    )
    assert await said(config_map_contract.create({"a": "x" * (MOST + 1)})) == wanted
    assert await config_map_contract.data() is None
    await config_map_contract.create({"a": "x" * (MOST - 1), "b": ""})
    assert await said(config_map_contract.patch({"b": "é"})) == wanted
    assert (await config_map_contract.patch({"b": "y"}))["data"]["b"] == "y"
    assert await said(config_map_contract.patch({"c": "z"})) == wanted
    assert sorted(await config_map_contract.data()) == ["a", "b"]


@so_large
async def test_more_than_three_mebibytes_are_not_even_read(
    config_map_contract: ConfigMapContract,
) -> None:
    await config_map_contract.create({"a": "1"})
    code, reason, words = await said(config_map_contract.patch({"b": "x" * (3 * MOST)}))
    assert (code, reason) == (413, "RequestEntityTooLarge")
    assert words == "Request entity too large: limit is 3145728"


@pytest.mark.parametrize("key", ["with space", "a/b", "", "x" * 254, "..", "ü"])
async def test_an_invalid_key_is_rejected(config_map_contract: ConfigMapContract, key: str) -> None:
    await config_map_contract.create({"a": "1"})
    code, reason, words = await said(config_map_contract.patch({key: "2"}))
    assert (code, reason) == (422, "Invalid")
    assert words.startswith(f'ConfigMap "one" is invalid: data[{key}]: Invalid value: ')
    assert await config_map_contract.data() == {"a": "1"}


@pytest.mark.parametrize("key", ["x" * 253, "A.b-c_1", "-", "0f.execution"])
async def test_a_valid_key_is_stored(config_map_contract: ConfigMapContract, key: str) -> None:
    await config_map_contract.create({"a": "1"})
    assert (await config_map_contract.patch({key: "2"}))["data"] == {"a": "1", key: "2"}
