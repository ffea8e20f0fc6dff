"""The old variables and commands of a workload, as one of its revisions still has them.

Kubernetes keeps earlier pod templates anyway, so restoring from them needs no copy, and no
permission to create one. docs/contributing/rules/hidden-values.md lists who gains what.
"""

import hmac
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import number, part
from countersign.errors import ApiError, RefusedError, RejectedError
from countersign.operations.model.change import compact
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import CopyReference
from countersign.operations.model.target import Target
from countersign.operations.model.template_version import is_unobserved
from countersign.operations.objects.revisions import Revision, revisions, template_of
from countersign.operations.reverse.edits import Edit, in_object, value_of

_DEFAULT_HISTORY = 10


def history_limit(live: JsonObject) -> int:
    """Return how many earlier revisions a workload keeps."""
    return number(part(live, "spec"), "revisionHistoryLimit", _DEFAULT_HISTORY)


@dataclass(frozen=True)
class RevisionValues:
    """The values of the edits that are marked as ``saved``. Methods raise ``ApiError``."""

    reference: CopyReference
    target: Target
    edits: Sequence[Edit]

    @classmethod
    def of(cls, undo: Operation | None) -> RevisionValues | None:
        """Return the values that an undo restores from a revision; None if it needs none."""
        if undo is None or undo.values_from is None or not undo.values_from.revision:
            return None
        return cls(undo.values_from, undo.one, undo.edits)

    async def is_kept(self, api: Api, live: JsonObject) -> bool:
        """Whether a revision has the values of ``live``. Raises ``RejectedError`` too."""
        return self._holder(await revisions(api, self.target, live), live) is not None

    async def save(self, api: Api, live: JsonObject) -> str:
        """Return the key of the revision that has the values of ``live``."""
        try:
            holder = self._holder(await revisions(api, self.target, live), live)
        except RefusedError as error:
            message = f"The old values could not be saved, so the step did not start: {error}"
            raise RejectedError("Blocked", message) from error
        if holder is not None:
            return self._key(holder)
        if is_unobserved(live):
            where = self.target.described
            message = f"{where} has changed and its controller has not updated its revisions yet"
            raise ApiError(message, code=409)
        raise RejectedError(
            "Blocked",
            "The old values could not be saved, so the step did not start: no revision of "
            f"{self.target.described} has them.",
        )

    async def filled_in(self, api: Api, live: JsonObject) -> list[Edit]:
        """The edits with their values. Raises ``RejectedError`` if the revision is gone."""
        if (edits := self.with_values(await revisions(api, self.target, live))) is None:
            raise RejectedError(
                "TargetNotFound",
                f"The old values are lost, because {self.target.described} no longer has the "
                "revision with them.",
            )
        return edits

    def with_values(self, found: Iterable[Revision]) -> list[Edit] | None:
        """The edits with the values of the saved revision; None if that is not among these."""
        holder = next((each for each in found if self._key(each) == self.reference.uid), None)
        if holder is None:
            return None
        values = iter(self._values(holder.template))
        return [edit | {"value": next(values)} if "saved" in edit else edit for edit in self.edits]

    def _holder(self, found: Sequence[Revision], live: JsonObject) -> Revision | None:
        """Return the latest revision with the present values, which is the last to be pruned."""
        wanted = self._values(template_of(part(live, "spec", "template")))
        return next((each for each in found[::-1] if self._values(each.template) == wanted), None)

    def _values(self, template: JsonObject) -> list[object]:
        workload = {"spec": {"template": template}}
        return [value_of(workload, in_object(e["path"])) for e in self.edits if "saved" in e]

    def _key(self, revision: Revision) -> str:
        """Identify a revision and its values, so that an edited one restores nothing.

        Only users who can read the revision know its UID, so no one else can check a guess.
        """
        values = compact(self._values(revision.template)).encode()
        return hmac.new(revision.uid.encode(), values, "sha256").hexdigest()[:32]
