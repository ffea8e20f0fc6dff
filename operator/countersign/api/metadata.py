"""The metadata of an object."""

from typing import Annotated, Any

from pydantic import BeforeValidator, Field

from countersign.operations.objects.differences import LAST_APPLIED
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
