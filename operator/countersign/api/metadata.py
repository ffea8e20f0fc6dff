"""The metadata of an object."""

from typing import Annotated, Any

from pydantic import BeforeValidator, Field

from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.gitops import GITOPS_MANAGERS, HELM_RELEASE
from countersign.operations.objects.hooks import is_hook
from countersign.schema.models import Model, Time
from countersign.schema.resources import GROUP

ORIGINAL = f"{GROUP}/original"
"""Annotation with an object's own UID. In a copy, as from a backup, it names the original."""
_RESTORED_BY_VELERO = "velero.io/restore-name"
OBJECT_NAME = r"^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"


def _client_side_appliers(managed_fields: list[dict[str, Any]] | None) -> tuple[int, ...]:
    """Return the indexes of the ``managedFields`` entries that come from client-side apply.

    Those are the updates that own kubectl's last-applied annotation.
    """
    return tuple(
        index
        for index, entry in enumerate(managed_fields or ())
        if entry.get("operation") == "Update"
        and f"f:{LAST_APPLIED}"
        in entry.get("fieldsV1", {}).get("f:metadata", {}).get("f:annotations", {})
    )


def _has_gitops_manager(managed_fields: list[dict[str, Any]] | None) -> bool:
    return any(entry.get("manager") in GITOPS_MANAGERS for entry in managed_fields or ())


class Metadata(Model):
    """The fields of ``ObjectMeta`` that we use."""

    name: str
    namespace: str
    uid: str
    generate_name: str | None = None
    resource_version: str = ""
    generation: int = 0
    creation_timestamp: Time
    deletion_timestamp: Time | None = None
    annotations: dict[str, str] | None = None
    labels: dict[str, str] | None = Field(default=None, exclude=True)
    client_side_appliers: Annotated[tuple[int, ...], BeforeValidator(_client_side_appliers)] = (
        Field(default=(), validation_alias="managedFields", exclude=True)
    )
    """The indexes of the entries in ``managedFields`` that kubectl treats as client-side apply."""
    has_gitops_manager: Annotated[bool, BeforeValidator(_has_gitops_manager)] = Field(
        default=False, validation_alias="managedFields", exclude=True
    )

    @property
    def returns_if_deleted(self) -> bool:
        """Whether a deployment tool would create it again, other than on purpose, as for a hook."""
        annotations = self.annotations or {}
        is_managed = self.has_gitops_manager or HELM_RELEASE in annotations
        is_meant = self.generate_name or is_hook({"metadata": {"annotations": annotations}})
        return is_managed and not is_meant

    @property
    def original(self) -> str | None:
        """The UID in the annotation ``ORIGINAL``; None if the operator has not written it yet."""
        return (self.annotations or {}).get(ORIGINAL)

    @property
    def is_copy(self) -> bool:
        """Whether an annotation or a label shows that the object was copied from another one."""
        return self.original not in (None, self.uid) or _RESTORED_BY_VELERO in (self.labels or ())

    @property
    def version(self) -> int:
        """The resource version as a number. Since Kubernetes 1.35 it is guaranteed to increase."""
        return int(self.resource_version) if self.resource_version.isdecimal() else 0
