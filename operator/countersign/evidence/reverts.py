"""Finds out whether the values that a request has set are still there."""

from __future__ import annotations

from collections.abc import Iterator

from countersign.cluster.interface import FIELD_MANAGER, JsonObject
from countersign.cluster.objects import listed, part
from countersign.evidence.drift import UID, drift
from countersign.evidence.finding import CHANGED_LATER, Finding
from countersign.operations.impact.overwriting import manages
from countersign.operations.model.change import Change
from countersign.operations.model.plan import PlanStep
from countersign.operations.objects.secrets import HIDDEN

_HORIZONTAL_POD_AUTOSCALER = "kube-controller-manager"
"""Its field manager."""


def value_findings(
    step: PlanStep, live: JsonObject, *, is_managed: bool, hold: str | None = None
) -> Iterator[Finding]:
    """Yield a finding for each planned value that is gone.

    ``is_managed`` means that the plan has warned of a controller. If the plan hides a value, a
    write by another field manager then counts as a revert. ``hold`` is the state of the
    request's hold on the object. A controller owns held fields although they have the new values,
    and the old ones are expected after a hold was superseded or ended.
    """
    drifts = {each.field: each.how for each in drift(step, live)}
    if UID in drifts:
        yield Finding("Unknown", CHANGED_LATER, f"{step.described} was created again.")
        return
    for change in step.in_full:
        writers = writers_of(live, change.field)
        is_ours = any(each.get("manager") == FIELD_MANAGER for each in writers)
        is_hidden = any((each or "").startswith(HIDDEN) for each in (change.before, change.after))
        is_taken = is_hidden and bool(writers) and not is_ours and hold not in ("Held", "Persisted")
        if change.field not in drifts and not is_taken:
            continue
        is_old = drifts.get(change.field) == "reverted" or (is_taken and is_managed)
        is_old = is_old and hold not in ("Superseded", "Ended")
        # A later request or an autoscaler can choose the old value for reasons of its own.
        is_autoscaled = change.field == "spec.replicas" and any(map(is_autoscaler, writers[-1:]))
        is_revert = is_old and not is_ours and not is_autoscaled
        message = _described(step, change, writers)
        yield (
            Finding("No", "Reverted", message)
            if is_revert
            else Finding("Unknown", CHANGED_LATER, message)
        )


def _described(step: PlanStep, change: Change, writers: list[JsonObject]) -> str:
    where = f"{change.field} of {step.described}"
    if writers:
        return f"{where} was changed again by {writers[-1].get('manager')}."
    if change.before is None:
        return f"{where} was removed again."
    return f"{step.described} was changed after this request."


def is_autoscaler(writer: JsonObject) -> bool:
    """Autoscalers write the scale subresource, and so does ``kubectl scale``."""
    manager = str(writer.get("manager"))
    is_scale = writer.get("subresource") == "scale" and not manager.startswith("kubectl")
    return is_scale or manager == _HORIZONTAL_POD_AUTOSCALER


def writers_of(live: JsonObject, field: str) -> list[JsonObject]:
    """The entries of ``managedFields`` that own the present value of a field, latest last."""
    entries = listed(part(live, "metadata"), "managedFields")
    owning = (each for each in entries if manages(part(each, "fieldsV1"), field))
    return sorted(owning, key=lambda entry: str(entry.get("time")))
