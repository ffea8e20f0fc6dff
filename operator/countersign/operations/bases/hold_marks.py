"""Writes the marks of a hold in the same API request as the change, so no sync comes between."""

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import strings
from countersign.operations.holds.marks import HELD, Marks, Metadata
from countersign.operations.holds.selection import select
from countersign.operations.model.outcome import StepContext
from countersign.schema.models import format_seconds

Body = JsonObject | list[JsonObject]


async def write(
    api: Api,
    path: ObjectPath,
    body: Body,
    live: JsonObject | None,
    context: StepContext,
    *,
    form: PatchType,
    dry_run: bool = False,
    force: bool = False,
) -> JsonObject:
    """Patch an object as ``Api.patch`` does, with the marks if the request has a hold.

    ``body`` must have the version of ``live`` as a precondition.
    """
    if context.hold_until is not None and live is not None and not dry_run:
        after = await api.patch(path, body, form=form, dry_run=True, force=force)
        present, until = Marks.on(live), format_seconds(context.hold_until)
        marks = select(
            present,
            live,
            after,
            context.request_uid,
            until,
            restores_revision=context.restores_revision,
            excluded=context.not_held,
        ).marks
        if marks.fields or present.fields:
            body = _with_marks(body, marks.metadata(live), after, form)
            # The dry run had no conflict, so this takes over nothing but the marks.
            force = form is PatchType.APPLY
    return await api.patch(path, body, form=form, dry_run=dry_run, force=force)


async def can_hold(api: Api, path: ObjectPath) -> bool:
    """Whether the admission policy for holds answers a dry run. Raises ``ApiError``."""
    probe = {"metadata": {"labels": {HELD: "probe"}}}
    answer = await api.patch(path, probe, form=PatchType.MERGE, dry_run=True)
    return strings(answer, "metadata", "labels").get(HELD) == "ready"


def _with_marks(body: Body, added: Metadata, after: JsonObject, form: PatchType) -> Body:
    """Return the patch ``body`` with the hold's labels and annotations ``added`` to it.

    An empty value removes a mark. An apply cannot remove what others own, so it writes the mark
    with an empty value instead.
    """
    if isinstance(body, list):
        return body + [
            {"op": "add", "path": f"/metadata/{field}", "value": _merged(after, field, values)}
            for field, values in added.items()
        ]
    metadata, absent = dict(body["metadata"]), "" if form is PatchType.APPLY else None
    for field, values in added.items():
        own = {key: value or absent for key, value in values.items()}
        metadata[field] = {**(metadata.get(field) or {}), **own}
    return {**body, "metadata": metadata}


def _merged(after: JsonObject, field: str, values: dict[str, str | None]) -> dict[str, str]:
    whole = {**strings(after, "metadata", field), **values}
    return {key: value for key, value in whole.items() if value is not None}
