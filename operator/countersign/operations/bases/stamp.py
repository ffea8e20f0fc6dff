"""The stamp: an annotation that lists the requests that were executed on an object.

It is written in the same API request as the change itself, so either both are there or neither.
"""

import re

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.kinds import Resource
from countersign.cluster.objects import strings
from countersign.errors import AbsentError, StaleError
from countersign.operations.model.outcome import StepContext, Trace
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.model.template_version import TemplateVersion
from countersign.schema.resources import GROUP

STAMP = f"{GROUP}/executed"
_POSITION = re.compile("[0-9]{1,3}")
_MAX_REQUESTS = 8
_MAX_LENGTH = 512


def stamps_on(live: JsonObject) -> list[str]:
    """Return an object's stamps, latest first: a request's UID, and possibly a step's position."""
    return strings(live, "metadata", "annotations").get(STAMP, "").split(",")


def request_of(stamp: str) -> str:
    """Return the UID of the request that a stamp names."""
    return stamp.partition(".")[0]


def is_stamped(live: JsonObject, context: StepContext) -> bool:
    """Whether an object has the stamp of this step, or of a later step of the same request."""
    if context.position is None:
        return context.request_uid in stamps_on(live)
    marks = (each.partition(".") for each in stamps_on(live))
    return any(
        uid == context.request_uid
        and _POSITION.fullmatch(position)
        and int(position) >= context.position
        for uid, _, position in marks
    )


def stamp_after(mark: str, before: str | None) -> str:
    """Return the annotation's value with the stamp ``mark`` added to its value ``before``.

    It keeps several requests: an interrupted one has to find itself even if others have changed the
    object since.
    """
    own = f"{request_of(mark)}."
    stamps = [mark, *(each for each in (before or "").split(",") if not each.startswith(own))]
    return ",".join(list(filter(None, stamps))[:_MAX_REQUESTS])


async def path_of(api: Api, target: Target | ObjectReference) -> ObjectPath:
    """Return the API path of an object. A custom kind is looked up in the server's discovery."""
    resource = await api.resource(target.kind, target.api_version)
    return object_path(resource, target.namespace, target.name or "")


def object_path(resource: Resource, namespace: str | None, name: str) -> ObjectPath:
    """Return the API path of an object of a known resource."""
    where = namespace if resource.namespaced else None
    return ObjectPath(resource.api_version, resource.plural, where, name)


def reference(path: ObjectPath, kind: str, live: JsonObject | None) -> ObjectReference:
    """Return the reference to an object that a plan stores. ``live`` is None if it is missing."""
    metadata = (live or {}).get("metadata") or {}
    executed = ",".join(stamps_on(live or {}))
    return ObjectReference(
        api_version=path.api_version,
        kind=kind,
        namespace=path.namespace,
        name=path.name,
        uid=metadata.get("uid"),
        resource_version=metadata.get("resourceVersion"),
        # Anyone who can edit the object can write anything into the annotation.
        executed=(executed if len(executed) <= _MAX_LENGTH else "") or None,
    )


async def find_stamp(api: Api, planned: PlannedChange, context: StepContext) -> Trace:
    """Read a step's target: ``DONE`` with its stamp, ``GONE`` if deleted, otherwise ``NONE``.

    Raises ``ApiError``.
    """
    path = await path_of(api, planned.target)
    try:
        live = await api.get(path)
    except AbsentError:
        return Trace.GONE if planned.target.uid is not None else Trace.NONE
    if is_stamped(live, context):
        return Trace.DONE
    return Trace.NONE if live["metadata"]["uid"] == planned.target.uid else Trace.GONE


def check_hidden_values(planned: PlannedChange, context: StepContext, live: JsonObject) -> None:
    """Raise ``StaleError`` if a hidden value may have changed, before the request's first write."""
    if context.request_uid not in map(request_of, stamps_on(live)):
        planned.check_same_template(TemplateVersion.of(live))


def check_not_reverted(
    planned: PlannedChange, context: StepContext, live: JsonObject | None
) -> None:
    """Raise ``StaleError`` if the journal records the step as applied.

    Call this only after finding that the target lacks the step's stamp. Another writer has then
    reverted the change or deleted the target, and the change must not be made a second time.
    """
    if context.applied:
        since = "has since been deleted" if live is None else "has since been reverted"
        raise StaleError(f"{planned.described} was changed as approved, and {since}.")
