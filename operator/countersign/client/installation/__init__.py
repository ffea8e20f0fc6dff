"""Finds out whether Countersign works in a cluster, with the user's own permissions.

``inventory`` reads what there is, and ``problems`` decides what of it needs attention.
"""

from importlib.metadata import version
from typing import Literal

from pydantic import Field

from countersign.client.api import Client
from countersign.client.installation.bindings import read_impersonating_approvers
from countersign.client.installation.inventory import Inventory, read_inventory
from countersign.client.installation.problems import Problem, problems_of
from countersign.client.installation.storage import Storage
from countersign.client.installation.ungranted import ungranted_kinds
from countersign.operations.model.risk import Risk
from countersign.schema.models import LeanModel


class Versions(LeanModel):
    """The versions of Countersign; None if they are not known."""

    plugin: str
    operator: str | None = Field(default=None, description="That of the leader, or its image.")
    manifests: str | None = None


class Installation(LeanModel):
    """Whether Countersign works, and who can do what where."""

    healthy: bool
    problems: tuple[Problem, ...] = ()
    versions: Versions
    approvers: dict[Risk, tuple[str, ...]] = Field(
        default={}, description="Who can approve requests of a risk, such as group sre."
    )
    impersonating_approvers: dict[str, tuple[str, ...]] = Field(
        default={}, description="By namespace, the approvers who can act as its service accounts."
    )
    namespaces: tuple[str, ...] = Field(
        default=(), description="The namespaces that have an executor service account."
    )
    ungranted_kinds: dict[str, tuple[str, ...]] = Field(
        default={},
        description="If only one namespace is covered, the kinds that exist there, and that no "
        "request can change.",
    )
    protected: dict[str, tuple[str, ...]] = Field(
        default={}, description="Namespaces that are protected: refuse, warn or audit."
    )
    admission: Literal["installed", "incomplete", "unknown"] = Field(
        default="unknown", description="The state of the admission policies and their bindings."
    )
    storage: Storage = Storage()
    missing_features: tuple[str, ...] = Field(
        default=(), description="What this API server lacks, and what that means."
    )
    unseen: tuple[str, ...] = Field(
        default=(), description="What the user may not read, in a sentence each."
    )


def _admission(found: Inventory) -> Literal["installed", "incomplete", "unknown"]:
    if found.enforcement is None:
        return "unknown"
    is_complete = not found.enforcement.missing and found.protected == found.labeled
    return "installed" if is_complete else "incomplete"


async def inspect(client: Client, operator_namespace: str) -> Installation:
    """Return the health of the installation: its problems, versions, approvers and protection.

    This covers the chosen namespace, or else all that the user may see. Raises ``ApiError``.
    """
    found = await read_inventory(client, operator_namespace)
    problems = tuple(problems_of(found, operator_namespace))
    namespaces = found.accounts.executing if found.accounts is not None else ()
    checked = namespaces if found.approvers.complete else ()
    # That takes a call for each kind, which is too slow for many namespaces.
    only = checked[0] if len(checked) == 1 else None
    kinds = await ungranted_kinds(client, only) if only else None
    return Installation(
        healthy=not problems,
        problems=problems,
        versions=Versions(
            plugin=version("countersign-operator"),
            operator=found.operator.version,
            manifests=found.manifests,
        ),
        approvers=found.approvers.names,
        impersonating_approvers=await read_impersonating_approvers(client, checked),
        namespaces=namespaces,
        ungranted_kinds={only: kinds} if only and kinds else {},
        protected=found.protected,
        admission=_admission(found),
        storage=found.storage,
        missing_features=found.missing_features,
        unseen=found.unseen,
    )
