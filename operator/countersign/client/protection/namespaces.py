"""Starts, changes and ends the protection of a namespace (docs/guides/protection.md).

``plan_protection`` only reads, so that callers can stop before a change breaks something.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from enum import StrEnum

from countersign.client.api import Client
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.granted import Subject
from countersign.client.installation.enforcement import missing_enforcement
from countersign.client.permitted import PermittedReader
from countersign.client.protection.write_access import WriteAccess, find_write_access
from countersign.client.protection.writers import Writer
from countersign.client.transport.gather import gather
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import part, strings
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION

_VERBS = ("get", "patch", "protect")
_POLICY = ObjectPath(
    "admissionregistration.k8s.io/v1", "validatingadmissionpolicies", None, "countersign-protection"
)


class Protection(StrEnum):
    """What happens to a change that no approved request has made."""

    REFUSE = "refuse"
    WARN = "warn"
    AUDIT = "audit"


@dataclass(frozen=True)
class ProtectionPlan:
    """A change of a namespace's protection, and its consequences."""

    namespace: str
    live: JsonObject
    """The Namespace as it was read."""
    mode: Protection | None
    """None ends the protection."""
    writers: tuple[Writer, ...]
    access: WriteAccess | None
    """None if protection ends and no writer is added: then nothing else is read."""
    is_verified: bool
    """Whether the admission policies were seen. If not, the label may have no effect."""

    @property
    def mode_before(self) -> str | None:
        return strings(self.live, "metadata", "labels").get(PROTECTION_LABEL)

    @property
    def starts_rejecting(self) -> bool:
        return self.mode is Protection.REFUSE and self.mode_before != Protection.REFUSE

    @property
    def new_broad_writers(self) -> dict[Writer, tuple[Subject, ...]]:
        """The added writers that pass with any credential, each with who can act as it."""
        before, acting = named_writers(self.live), self.access.impersonators if self.access else {}
        added = (each for each in self.writers if each not in before and not each.needs_pod)
        return {each: acting[each.subject] for each in added}


async def plan_protection(
    client: Client,
    namespace: str,
    mode: Protection | None,
    add: Sequence[str] = (),
    remove: Collection[str] = (),
) -> ProtectionPlan:
    """Return what a new protection mode, or added and removed writers, would do in a namespace.

    Raises ``ClientError`` if a writer is invalid or the admission policies are missing.
    """
    added = [Writer.parse(each) for each in add]
    live = await client.connection.request(Call("GET", _url(namespace)))
    before = named_writers(live)
    if unknown := sorted(set(remove) - {each.text for each in before}):
        raise ClientError(f"{', '.join(unknown)} is not a writer of namespace {namespace}.")
    for each in added:
        await _check_exists(client, each)
    writers = tuple(each for each in dict.fromkeys((*before, *added)) if each.text not in remove)
    is_verified = mode is not None and await _check_enforcement(client, mode)
    access = await find_write_access(client, namespace, writers) if mode or added else None
    return ProtectionPlan(namespace, live, mode, writers, access, is_verified)


async def apply_protection(client: Client, plan: ProtectionPlan) -> None:
    """Write the label and the writers. Raises ``ApiError``."""
    metadata: JsonObject = {"labels": {PROTECTION_LABEL: plan.mode}}
    if plan.writers != named_writers(plan.live):
        text = ",".join(each.text for each in plan.writers)
        metadata["annotations"] = {WRITERS_ANNOTATION: text or None}
        # Otherwise this could restore a writer that another administrator has just removed.
        metadata["resourceVersion"] = part(plan.live, "metadata").get("resourceVersion")
    call = Call("PATCH", _url(plan.namespace), {"metadata": metadata}, PatchType.MERGE)
    await client.connection.request(call)


async def missing_permissions(client: Client, namespaces: Sequence[str]) -> list[str]:
    """A sentence for each namespace whose protection the user may not change. Raises ``ApiError``.

    The API server reports only the first verb that is missing, which is usually not ``protect``.
    """
    found = []
    for name in namespaces:
        target = {"resource": "namespaces", "namespace": name, "name": name}
        allowed = await gather(
            *(is_allowed(client.connection, {"verb": verb, **target}) for verb in _VERBS)
        )
        if missing := [verb for verb, has in zip(_VERBS, allowed, strict=True) if not has]:
            found.append(
                f"Changing the protection of namespace {name} requires the get, patch and protect "
                f"verbs on it. You do not have: {', '.join(missing)}. Ask a cluster administrator."
            )
    return found


def named_writers(namespace: JsonObject) -> tuple[Writer, ...]:
    """The writers in the annotation of a Namespace."""
    text = strings(namespace, "metadata", "annotations").get(WRITERS_ANNOTATION, "")
    return tuple(Writer(each.strip()) for each in text.split(",") if each.strip())


def _url(namespace: str) -> str:
    return ObjectPath("v1", "namespaces", None, namespace).url


async def _check_enforcement(client: Client, mode: Protection) -> bool:
    """Whether the admission policies could be read. Raises ``NotFoundError`` if one is missing."""
    missing = await missing_enforcement(client, mode)
    if missing:
        raise NotFoundError(
            f"Nothing was changed, because protection would have no effect. Missing or altered: "
            f"{', '.join(missing)}. Install or upgrade Countersign "
            "(docs/getting-started/install.md)."
        )
    return missing is not None


async def _check_exists(client: Client, writer: Writer) -> None:
    """Reject a misspelled writer. Anyone who creates a namespace of that name would pass."""
    namespace, reader = writer.subject.namespace, PermittedReader(client)
    if namespace is None:
        return
    if writer.needs_pod:
        path = ObjectPath("v1", "serviceaccounts", namespace, writer.text.partition("/")[2])
        if await reader.get(path) == {}:
            raise ClientError(
                f"--writer {writer.text}: there is no such service account. To see that of a pod: "
                f"kubectl get pods -n {namespace} -o custom-columns="
                "POD:.metadata.name,ACCOUNT:.spec.serviceAccountName"
            )
    elif await reader.get(ObjectPath("v1", "namespaces", None, namespace)) == {}:
        raise ClientError(f"--writer {writer.text}: there is no namespace {namespace}.")
