"""Patch: change one object in any way, like ``kubectl patch``.

A patch must not change the object's identity, the stamp or the preconditions, and must not contain
values of a Secret.
"""

import re
from http import HTTPStatus
from typing import Annotated, Any, Literal

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, PatchType
from countersign.cluster.objects import part
from countersign.errors import ApiError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.dry_run_operation import DryRunOperation, name_fields
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import HIDDEN, Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.parameters import CopyReference, Flag, Parameters
from countersign.operations.model.roles import OBJECTS
from countersign.operations.objects.differences import is_data
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.patch_rules import checked_merge, checked_step, is_step
from countersign.operations.reverse.edits import Edit
from countersign.operations.reverse.hidden_edits import with_conditions
from countersign.operations.reverse.json_patch import json_patch_of
from countersign.operations.reverse.restoring import is_edit
from countersign.operations.reverse.revision_values import RevisionValues
from countersign.operations.reverse.saved_values import SavedValues
from countersign.schema.models import SEVERAL_LINES
from countersign.text.documents import DocumentError, document
from countersign.text.files import MANIFEST_LIMIT

_FORMS = {"strategic": PatchType.STRATEGIC, "merge": PatchType.MERGE, "json": PatchType.JSON}
_INVALID_STRATEGIC = ("does not contain declared merge key", "unknown patch type")
"""Errors of an invalid strategic patch, which the API server reports with code 500."""
_INVALID_JSON = "the server rejected our request due to an error in our request"
_WRONG_TYPE = re.compile(r"(?:unrecognized type:|cannot convert \w+ to) (?P<wanted>\w+)$")


class PatchParameters(Parameters):
    """Parameters of Patch."""

    type: Annotated[Literal["strategic", "merge", "json"], Flag("type")] = Field(
        default="strategic",
        description="The patch type: strategic (built-in kinds only), merge (RFC 7386) or json "
        "(RFC 6902).",
    )
    patch: Annotated[str, Flag("patch")] = Field(
        description="The patch as JSON or YAML text.",
        min_length=2,
        max_length=MANIFEST_LIMIT,
        json_schema_extra=SEVERAL_LINES,
    )
    values_from: CopyReference | None = Field(
        default=None,
        description="Only for an undo: where the old values are that the patch restores.",
    )


@register
class Patch(DryRunOperation):
    """Sends the given patch with the stamp and preconditions."""

    parameters: PatchParameters = Field(alias="patch")

    headline = Phrase("Patch {name}")
    example = {"patch": '{"data": {"color": "blue"}}'}
    kinds = None
    command = Command("patch", selector=False)
    role = OBJECTS
    earns_trust = False  # The patch differs each time.

    @property
    def edits(self) -> list[Edit]:
        steps = _read(self) if self.parameters.type == "json" else None
        return steps if isinstance(steps, list) and all(map(is_edit, steps)) else []

    @property
    def values_from(self) -> CopyReference | None:
        return self.parameters.values_from

    def with_copy(self, uid: str) -> Operation:
        if (copy := self.parameters.values_from) is None:
            return self
        known = {"values_from": copy.model_copy(update={"uid": uid})}
        return self.having(self.parameters.model_copy(update=known))

    def flat_parameters(self) -> dict[str, Any]:
        patch, form = self.parameters.patch, self.parameters.type
        return {"patch": patch} | ({} if form == "strategic" else {"patchType": form})

    def check_parameters(self) -> None:
        """Check the form of the patch; ``body`` checks what it changes."""
        patch, form = _read(self), self.parameters.type
        if form != "json" and not isinstance(patch, dict):
            raise RejectedError(
                "Invalid",
                f"A {form} patch must be a mapping. For example, use spec: {{paused: true}}.",
            )
        is_json_patch = isinstance(patch, list) and patch and all(map(is_step, patch))
        if form == "json" and not (is_json_patch or self.edits):
            raise RejectedError(
                "Invalid",
                "A JSON patch must be a list of steps with op, path and value. For example, use "
                '[{"op": "remove", "path": "/spec/paused"}].',
            )

    def form(self) -> PatchType:
        return _FORMS[self.parameters.type]

    def written(self) -> object:
        return _read(self)

    def body(self, live: JsonObject | None, context: str) -> JsonObject | list[JsonObject]:
        metadata = part(live, "metadata")
        if self.form() is PatchType.JSON:
            return _with_stamp(_read(self), self.one.kind, metadata, context)
        patch = checked_merge(_read(self), self.one.kind)
        own = dict(patch.get("metadata") or {})
        own |= {"uid": metadata.get("uid"), "resourceVersion": metadata.get("resourceVersion")}
        own["annotations"] = {**own.get("annotations", {}), STAMP: context}
        return {**patch, "metadata": own}

    async def _body(
        self, api: Api, live: JsonObject | None, stamp: str
    ) -> JsonObject | list[JsonObject]:
        if not (edits := self.edits):
            return self.body(live, stamp)
        if (saved := SavedValues.of(self)) is not None:
            edits = await saved.filled_in(api)
        elif (kept := RevisionValues.of(self)) is not None:
            edits = await kept.filled_in(api, live or {})
        steps = json_patch_of(self.one, live or {}, with_conditions(edits, live or {}))
        return _with_stamp(steps, self.one.kind, part(live, "metadata"), stamp)

    def changes(self, live: JsonObject | None, after: JsonObject) -> tuple[Change, ...]:
        """Return the fields that the dry run has changed, hiding values from a saved copy."""
        changes = super().changes(live, after)
        if self.parameters.values_from is None:
            return changes
        return tuple(map(self._with_hidden_data, changes))

    def _with_hidden_data(self, change: Change) -> Change:
        if not is_data(self.one.kind, change.path[0]):
            return change
        before, after = (None if v is None else HIDDEN for v in (change.before, change.after))
        return Change(field=change.field, before=before, after=after)

    def explain(self, error: ApiError) -> ApiError | RejectedError:
        """Explain errors of the API server that do not name their cause."""
        if error.code == HTTPStatus.UNSUPPORTED_MEDIA_TYPE:
            where = self.one.described
            message = (
                f"{where} does not support strategic merge patches. Write --type=merge "
                "(patch.type: merge)."
            )
            return RejectedError("Invalid", message)
        if any(each in str(error) for each in _INVALID_STRATEGIC):
            message = (
                f"The patch is not valid for {self.one.described}: {error}. Correct it and try "
                "again."
            )
            return RejectedError("Invalid", message)
        hint = ""
        if error.code == HTTPStatus.UNPROCESSABLE_ENTITY and str(error) == _INVALID_JSON:
            hint = "a test in the JSON patch failed, or one of its paths does not exist"
        elif fields := _of_other_types(self, str(error)):
            hint = f"see {name_fields(fields)}: numbers and booleans must not be quoted"
            if str(error).endswith(" string"):
                hint = f"see {name_fields(fields)}: a string is required, so put it in quotes"
        return (
            ApiError(f"{error} ({hint})", code=error.code, reason=error.reason) if hint else error
        )

    def summary(self, live: JsonObject | None, changes: tuple[Change, ...]) -> str:
        where = self.one.described
        if not changes:
            return f"The patch changes nothing in {where}"
        return f"{'Restore' if self.edits else 'Patch'} {where}: {name_fields(changes)}"


def _of_other_types(operation: Patch, error: str) -> tuple[Change, ...]:
    """The values that may have caused an error about a type, which does not name the field."""
    wrong_type = _WRONG_TYPE.search(error)
    if wrong_type is None:
        return ()
    quote = "" if wrong_type["wanted"] == "string" else '"'
    like_number = re.compile(f"{quote}(-?[0-9]+|true|false){quote}")
    changes = differences({}, _read(operation), operation.one.kind, written=_read(operation))
    return tuple(each for each in changes if like_number.fullmatch(each.after or ""))


def _with_stamp(
    steps: list[JsonObject], kind: str, metadata: JsonObject, context: str
) -> list[JsonObject]:
    """Check a JSON patch, and add the stamp and preconditions.

    The API server answers 409 if a ``replace`` would change the resourceVersion.
    """
    steps = [checked_step(step, kind) for step in steps]
    preconditions = [
        {"op": "replace", "path": f"/metadata/{field}", "value": metadata.get(field)}
        for field in ("uid", "resourceVersion")
    ]
    path = "/metadata/annotations"
    adds_map = any(step["op"] == "add" and step["path"] == path for step in steps)
    if not metadata.get("annotations") and not adds_map:
        steps.append({"op": "add", "path": path, "value": {}})
    steps.append({"op": "add", "path": f"{path}/{STAMP.replace('/', '~1')}", "value": context})
    return preconditions + steps


def _read(operation: Patch) -> Any:
    """Parse the text. The error quotes it, unless it may contain values of a Secret."""
    try:
        return document(operation.parameters.patch)
    except DocumentError as error:
        secret = any(target.kind == "Secret" for target in operation.all_targets)
        why = "it is not plain JSON or YAML" if secret else str(error)
        raise RejectedError("Invalid", f"The patch cannot be read: {why}.") from error
