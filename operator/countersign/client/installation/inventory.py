"""Reads the objects that show whether Countersign works, as far as the user may read them."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from importlib.metadata import version

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.api.phase import OPEN, Phase
from countersign.api.tasks import KNOWLEDGE, TaskState
from countersign.client.api import Client, in_phases
from countersign.client.installation.bindings import ApproverBindings, read_approvers
from countersign.client.installation.enforcement import (
    MODES,
    has_mutating_policies,
    missing_mutation,
    missing_validation,
    read_admission,
)
from countersign.client.installation.storage import Storage, read_storage
from countersign.client.installation.thresholds import (
    RequiredGroups,
    required_approvals,
    unmet_thresholds,
)
from countersign.client.installation.workloads import InstalledDeployment, read_workloads
from countersign.client.permitted import PermittedReader
from countersign.client.times import age
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import METADATA_OF_ONE
from countersign.client.waiting import PATIENCE, is_unseen
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.leader_election import (
    LEASE,
    REPORT,
    STALLED,
    leading_version,
    published_by_holder,
)
from countersign.cluster.objects import listed, part, strings
from countersign.errors import ForbiddenError
from countersign.notifications.health import DeliveryReport
from countersign.operations.model.roles import EXECUTOR
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.match import NamespaceLabels
from countersign.schema.resources import API_VERSION, GROUP, PLURAL, PROTECTION_LABEL

COMPONENT = "app.kubernetes.io/component"
_CRD = f"{PLURAL}.{GROUP}"
_BEFORE_1_36 = (
    "MutatingAdmissionPolicy is not available: to approve with plain kubectl, set all fields.",
    (
        "Constrained impersonation is not available: the web UI requires tokens that the API "
        "server accepts."
    ),
)
"""Both came with Kubernetes 1.36. Constrained impersonation itself cannot be discovered."""
_WITHOUT_MUTATION = (
    "The mutating admission policies are not installed: changes cannot be held, and to approve "
    "with plain kubectl, you set all fields. To add them, install Countersign again for this "
    "version of Kubernetes."
)
_HANDOVER_SECONDS = 5
"""A standby looks at the Lease every two seconds."""


@dataclass(frozen=True)
class Operator:
    """``problem`` is why no operator is working; None if one is, or if that is unknown."""

    version: str | None = None
    problem: str | None = None
    deliveries: DeliveryReport | None = None
    """None if it is not known, or if notifications are off."""


@dataclass(frozen=True)
class Accounts:
    """The namespaces with an executor service account, and those with an agent."""

    executing: tuple[str, ...]
    proposing: tuple[str, ...]


@dataclass(frozen=True)
class Enforcement:
    """The missing or ineffective admission policies and bindings: all, and by protection mode."""

    missing: tuple[str, ...]
    by_mode: Mapping[str, tuple[str, ...]]
    is_without_mutation: bool = False
    """Whether no mutating policy is installed, although the API server has that kind."""


@dataclass(frozen=True)
class Inventory:
    """What there is in one namespace, the ``scope``, or in all (None).

    ``waiting`` are the requests that an operator should have looked at, and since when.
    ``unreadable`` are the open requests that this version cannot read, as namespace/name.
    ``unrecorded`` are those whose knowledge entry could not be written, with the error.
    ``manifests`` is their version. None stands for what the user may not read.
    """

    scope: str | None
    now: datetime
    requests: Sequence[ApprovalRequest]
    unreadable: Sequence[str]
    waiting: Mapping[str, datetime]
    operator: Operator
    manifests: str | None
    policies: Sequence[ParsedPolicy]
    namespaces: NamespaceLabels
    accounts: Accounts | None
    approvers: ApproverBindings
    enforcement: Enforcement | None
    workloads: Sequence[InstalledDeployment] | None
    unrecorded: Mapping[str, str]
    storage: Storage
    unmet_thresholds: Sequence[RequiredGroups]
    missing_features: tuple[str, ...]
    unseen: tuple[str, ...]

    @property
    def protected(self) -> dict[str, tuple[str, ...]]:
        """Like ``labeled``, without the modes that the API server is known not to enforce."""
        missing = self.enforcement.by_mode if self.enforcement is not None else {}
        return {mode: names for mode, names in self.labeled.items() if not missing.get(mode)}

    @property
    def labeled(self) -> dict[str, tuple[str, ...]]:
        """The namespaces of the scope that have the protection label, by its value."""
        modes: dict[str, tuple[str, ...]] = {}
        for name, labels in sorted(self.namespaces.known.items()):
            if (mode := labels.get(PROTECTION_LABEL)) and self.scope in (None, name):
                modes[mode] = (*modes.get(mode, ()), name)
        return modes


async def read_inventory(client: Client, operator_namespace: str) -> Inventory:
    """Read all that the user may, of the chosen namespace or else of all. Raises ``ApiError``."""
    reader = _InventoryReader(client)
    requests, mutating = await gather(reader.requests(), has_mutating_policies(client))
    (operator, manifests), (policies, namespaces), accounts, approvers = await gather(
        gather(reader.operator(operator_namespace), reader.manifests()),
        gather(reader.policies(), reader.namespaces()),
        reader.accounts(),
        read_approvers(reader, reader.scope),
    )
    in_use = accounts.executing if accounts is not None else ()
    required = list(required_approvals(policies or (), namespaces, in_use, approvers.cover))
    enforcement, workloads, unrecorded, unmet, storage = await gather(
        reader.enforcement(manifests, mutating=mutating),
        read_workloads(reader, operator_namespace),
        reader.unrecorded(),
        unmet_thresholds(reader, required),
        read_storage(reader, reader.scope, operator_namespace),
    )
    left_out = (_WITHOUT_MUTATION,) if enforcement and enforcement.is_without_mutation else ()
    return Inventory(
        scope=reader.scope,
        now=client.now(),
        requests=requests,
        unreadable=reader.unreadable,
        waiting=await reader.waiting(requests),
        operator=operator,
        manifests=manifests,
        policies=policies or (),
        namespaces=namespaces,
        accounts=accounts,
        approvers=approvers,
        enforcement=enforcement,
        workloads=workloads,
        unrecorded=unrecorded,
        storage=storage,
        unmet_thresholds=unmet,
        missing_features=left_out if mutating else _BEFORE_1_36,
        unseen=tuple(reader.unseen),
    )


class _InventoryReader(PermittedReader):
    """Reads in one namespace, or in all (None)."""

    def __init__(self, client: Client) -> None:
        super().__init__(client)
        self.scope = client.chosen_namespace
        self.unreadable: list[str] = []

    async def requests(self) -> list[ApprovalRequest]:
        """The open requests: of all namespaces or, if that is forbidden, of the user's own."""
        try:
            items = await self.client.requests(self.scope, phases=OPEN)
        except ForbiddenError:
            if self.scope is not None:
                self.unseen.append("You may not read requests.")
                return []
            self.scope = self.client.namespace
            self.unseen.append(f"You may not read requests outside of namespace {self.scope}.")
            return await self.requests()
        found = {_key(each): read_or_none(each) for each in items}
        self.unreadable = [key for key, request in found.items() if request is None]
        return [each for each in found.values() if each is not None]

    async def waiting(self, requests: Sequence[ApprovalRequest]) -> dict[str, datetime]:
        """Return the requests that an operator is overdue to process, with their last write."""
        unseen = [each for each in requests if is_unseen(each)]
        times = await gather(*(self._written_at(each) for each in unseen))
        latest = self.client.now() - PATIENCE
        return {each.key: at for each, at in zip(unseen, times, strict=True) if at and at <= latest}

    async def unrecorded(self) -> dict[str, str]:
        """The finished requests whose knowledge entry could not be written, with the error."""
        fields = f"{COMPLETED_ON}=,{in_phases([each for each in Phase if each.terminal])}"
        found: dict[str, str] = {}
        with suppress(ForbiddenError):  # ``requests`` has reported that.
            async for page in self.client.pages(self.scope, fields):
                found |= dict(_failed_writes(page))
        return found

    async def _written_at(self, request: ApprovalRequest) -> datetime | None:
        """When a request was created or got a signature; None if it is gone or was processed."""
        if request.status.phase is None:
            return request.metadata.creation_timestamp
        item = await self.get(
            ObjectPath(API_VERSION, PLURAL, request.metadata.namespace, request.metadata.name)
        )
        found = read_or_none(item) if item else None
        if found is None or not is_unseen(found):
            return None
        entries = listed(part(item, "metadata"), "managedFields")
        times = [str(each.get("time")) for each in entries if each.get("subresource") != "status"]
        return datetime.fromisoformat(max(times)) if times else None

    async def _lease(self, namespace: str) -> JsonObject | None:
        """Read the Lease. If a rollout has just freed it, let the next operator take it."""
        path = ObjectPath("coordination.k8s.io/v1", "leases", namespace, LEASE)
        for _ in range(_HANDOVER_SECONDS):
            spec = part(lease := await self.get(path), "spec")
            if spec.get("holderIdentity") or not spec.get("renewTime"):
                return lease
            free_for = self.client.now() - datetime.fromisoformat(spec["renewTime"])
            if abs(free_for.total_seconds()) >= _HANDOVER_SECONDS:
                return lease
            await asyncio.sleep(1)
        return await self.get(path)

    async def operator(self, namespace: str) -> Operator:
        """Return the leading operator's version, problem and report on notifications.

        They come from its Lease. For users who may not read that, its Deployment gives a part of
        them.
        """
        lease = await self._lease(namespace)
        if lease is not None:
            spec, now = part(lease, "spec"), self.client.now()
            if not spec.get("renewTime"):
                return Operator(problem="No operator has run yet")
            renewed = datetime.fromisoformat(spec["renewTime"])
            duration = timedelta(seconds=spec.get("leaseDurationSeconds") or 0)
            # It has no holder any more if the last operator shut down gracefully.
            if not spec.get("holderIdentity") or now - renewed > max(duration, PATIENCE):
                return Operator(problem=f"No operator has been running for {age(renewed, now)}")
            deliveries = DeliveryReport.read(published_by_holder(lease, REPORT))
            return Operator(leading_version(lease), _stall(lease, now), deliveries)
        deployment = await self.get(ObjectPath("apps/v1", "deployments", namespace, LEASE))
        if not deployment:
            self.unseen.append(
                "You may not read the operator's Lease, so it is unknown whether it is running."
            )
            return Operator()
        if not part(deployment, "status").get("readyReplicas"):
            return Operator(problem="No operator is running, because none of its pods is ready")
        self.unseen.append(
            "You may not read the operator's Lease, so it is unknown whether notifications work."
        )
        [container, *_] = part(deployment, "spec", "template", "spec")["containers"]
        return Operator(str(container["image"]))

    async def manifests(self) -> str | None:
        """Return the installed manifests' version, from a CRD's label; None if it is unknown."""
        crd = ObjectPath("apiextensions.k8s.io/v1", "customresourcedefinitions", None, _CRD)
        found = await self.get(
            crd, "CRDs, which have the version of the manifests", METADATA_OF_ONE
        )
        return strings(found, "metadata", "labels").get("app.kubernetes.io/version")

    async def accounts(self) -> Accounts | None:
        path = ObjectPath("v1", "serviceaccounts", self.scope)
        executors, agents = await gather(
            self.get(path, "service accounts", fieldSelector=f"metadata.name={EXECUTOR}"),
            self.get(path, labelSelector=f"{COMPONENT}=agent,app.kubernetes.io/name=countersign"),
        )
        if executors is None:
            return None
        return Accounts(_namespaces(executors), _namespaces(agents))

    async def enforcement(self, manifests: str | None, *, mutating: bool) -> Enforcement | None:
        """Return which admission policies and bindings are missing, also by protection mode.

        ``manifests`` is the installed version. Returns None if the user may not read the policies.
        """
        installed = await read_admission(self.client)
        if installed is None:
            self.unseen.append(
                "You may not read admission policies, so it is unknown whether approvals and "
                "protection are enforced."
            )
            return None
        same = manifests == version("countersign-operator")
        mutation = await missing_mutation(self.client) if same and mutating else ()
        missing = (*missing_validation(installed, same_version=same), *(mutation or ()))
        by_mode = {mode: installed.missing_for(mode) for mode in MODES}
        return Enforcement(missing, by_mode, is_without_mutation=mutation is None)


def _stall(lease: JsonObject, now: datetime) -> str | None:
    """The problem of a leader whose event loop hangs; None if it does not."""
    seconds = published_by_holder(lease, STALLED) or ""
    if not seconds.isdecimal():
        return None
    since = now - timedelta(seconds=int(seconds))
    return f"The operator holds its Lease, but has not responded for {age(since, now)}"


def _failed_writes(requests: Sequence[JsonObject]) -> Iterator[tuple[str, str]]:
    """Yield each request whose knowledge base entry could not be written, with the error.

    A pending entry has a message only after an attempt has failed.
    """
    for each in requests:
        task = part(each, "status", "effects", KNOWLEDGE)
        if task.get("state") == TaskState.PENDING and task.get("message"):
            yield _key(each), str(task["message"])


def _key(item: JsonObject) -> str:
    metadata = part(item, "metadata")
    return f"{metadata.get('namespace')}/{metadata.get('name')}"


def _namespaces(found: JsonObject | None) -> tuple[str, ...]:
    """The namespaces of the objects in a list."""
    names = {str(part(each, "metadata").get("namespace")) for each in listed(found, "items")}
    return tuple(sorted(names))
