"""The copy of an object's old values, which must not be stored in a request.

It is an immutable ConfigMap next to the original, and belongs to the request. The executor service
account writes and reads it. docs/contributing/rules/defenses.md lists who gains what.
"""

import json
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed
from countersign.errors import AbsentError, ConflictError, RefusedError, RejectedError
from countersign.operations.model.change import compact
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import CopyReference
from countersign.operations.objects.secrets import passwords_in
from countersign.operations.reverse.edits import Edit, value_of
from countersign.operations.reverse.hidden_edits import keys_of_edit
from countersign.schema.resources import API_VERSION, KIND

_KEY = "values.json"


def copy_name(request_uid: str, index: int) -> str:
    return f"countersign-{request_uid}-{index + 1}"


@dataclass(frozen=True)
class SavedValues:
    """The values of the edits that are marked as ``saved``. Methods raise ``ApiError``."""

    reference: CopyReference
    namespace: str | None
    edits: Sequence[Edit]

    @classmethod
    def of(cls, undo: Operation | None) -> SavedValues | None:
        """Return the values that an undo restores from a copy; None if it needs no copy."""
        if undo is None or undo.values_from is None or undo.values_from.revision:
            return None
        return cls(undo.values_from, undo.one.namespace, undo.edits)

    async def check_can_save(self, api: Api, live: JsonObject, name: str, uid: str) -> None:
        """Check with a dry run that the request with this name and UID can save and read a copy."""
        with suppress(ConflictError, AbsentError):
            await api.create(replace(self.path, name=""), self._copy(live, name, uid), dry_run=True)
            await api.get(self.path)

    def has_removed_password(self, before: JsonObject, after: JsonObject) -> bool:
        """Whether the copy would have a password that the object no longer has afterward."""
        paths = (edit["path"] for edit in self.edits if "saved" in edit)
        found = (passwords_in(value_of(before, path), keys_of_edit(path)) for path in paths)
        old = {password.value for passwords in found for password in passwords}
        content = [after.get("data", {}), after.get("spec", {})]
        return bool(old and old - {password.value for password in passwords_in(content)})

    async def save(self, api: Api, live: JsonObject, name: str, uid: str) -> str:
        """Copy the values of ``live``, unless an earlier attempt has. Returns the copy's UID."""
        wanted = self._copy(live, name, uid)
        try:
            copy = await self._created(api, wanted)
        except RefusedError as error:
            message = f"The old values could not be saved, so the step did not start: {error}"
            raise RejectedError("Blocked", message) from error
        owners = [owner.get("uid") for owner in listed(copy["metadata"], "ownerReferences")]
        is_equal = all(copy.get(field) == wanted[field] for field in ("data", "immutable"))
        if not is_equal or owners != [uid] or "deletionTimestamp" in copy["metadata"]:
            raise RejectedError(
                "Conflict",
                f"The old values could not be saved, so the step did not start: {self._described} "
                "exists with other content.",
            )
        return str(copy["metadata"]["uid"])

    async def filled_in(self, api: Api) -> list[Edit]:
        """The edits with their values. Raises ``RejectedError`` if the copy is gone."""
        try:
            copy = await api.get(self.path)
        except AbsentError:
            copy = None
        if copy is None or copy["metadata"]["uid"] != self.reference.uid:
            message = f"The old values are lost, because {self._described} was deleted or replaced."
            raise RejectedError("TargetNotFound", message)
        return self.with_values(copy)

    def with_values(self, copy: JsonObject) -> list[Edit]:
        """The edits with the values that are in the copy."""
        values = {
            compact(entry["path"]): entry["value"] for entry in json.loads(copy["data"][_KEY])
        }
        return [
            edit | {"value": values[compact(edit["path"])]} if "saved" in edit else edit
            for edit in self.edits
        ]

    async def delete(self, api: Api, request_uid: str) -> None:
        """Delete the copy, but no other ConfigMap that has its name."""
        with suppress(AbsentError):
            metadata = (await api.get(self.path))["metadata"]
            owners = [owner.get("uid") for owner in listed(metadata, "ownerReferences")]
            # After a crash, its UID may not have been recorded.
            if metadata["uid"] == self.reference.uid or owners == [request_uid]:
                await api.delete(self.path, {"preconditions": {"uid": metadata["uid"]}})

    async def _created(self, api: Api, wanted: JsonObject) -> JsonObject:
        """Read the copy, or else create it. A quota that it has filled would reject a creation."""
        with suppress(AbsentError):
            return await api.get(self.path)
        return await api.create(replace(self.path, name=""), wanted)

    def _copy(self, live: JsonObject, name: str, uid: str) -> JsonObject:
        paths: list[Any] = [edit["path"] for edit in self.edits if "saved" in edit]
        values = [{"path": path, "value": value_of(live, path)} for path in paths]
        owner = {"apiVersion": API_VERSION, "kind": KIND, "name": name, "uid": uid}
        return {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": self.reference.name, "ownerReferences": [owner]},
            "immutable": True,
            "data": {_KEY: compact(values)},
        }

    @property
    def path(self) -> ObjectPath:
        return ObjectPath("v1", "configmaps", self.namespace, self.reference.name)

    @property
    def _described(self) -> str:
        return f"ConfigMap {self.namespace}/{self.reference.name}"
