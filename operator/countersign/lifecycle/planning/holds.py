"""What a plan reports about a hold, and when a request with a hold is rejected."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dependencies import Drafted
from countersign.operations.bases.hold_marks import can_hold
from countersign.operations.bases.stamp import path_of
from countersign.operations.impact.overwriting import Caution
from countersign.operations.model.operation import Draft
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.objects.held_fields import fields_after, marks, unholdable
from countersign.text.untrusted import clip

_COMMAND_LIMIT, _FIELD_LIMIT = 300, 200
_NO_POLICY = (
    "This cluster cannot hold a change: that requires Kubernetes 1.36 or later, and the "
    "MutatingAdmissionPolicy countersign-hold. Change it in Git, or pause the sync yourself and "
    "propose it without a hold."
)
_NOTHING = (
    "There is nothing to hold: the request replaces no value that Argo CD or Flux manages and "
    "that a hold can keep. Propose it without a hold."
)


async def with_hold(
    api: Api, request: ApprovalRequest, drafts: Sequence[Drafted], cautions: list[Caution]
) -> list[Caution]:
    """Adapt the warnings about GitOps controllers. Raises ``RejectedError`` and ``ApiError``."""
    existing = (draft for _, draft in drafts if draft.target.uid != FUTURE_UID)
    patched = [(d, d.live, d.after) for d in existing if d.live and d.after and d.changes]
    if request.spec.hold is None:
        return _with_offer(request, cautions, patched)
    namespaced = next((d for d, _, _ in patched if d.target.namespace), None)
    if namespaced and not await can_hold(api, await path_of(api, namespaced.target)):
        raise RejectedError("Unsupported", _NO_POLICY)
    held = set()
    for draft, live, after in patched:
        fields = fields_after(live, after, request.metadata.uid, "")
        marks(live, fields)  # It checks the limits.
        if any(each.request == request.metadata.uid for each in fields):
            held.add(draft.target.described)
    if not held:
        raise RejectedError("Unsupported", _NOTHING)
    # The controller is still named, so that the operator watches whether the hold works.
    kept = (replace(each, text="") if each.reverts in held else each for each in cautions)
    return [*_gaps(patched), *kept]


def _gaps(patched: Sequence[tuple[Draft, JsonObject, JsonObject]]) -> Iterator[Caution]:
    for draft, live, after in patched:
        for field in unholdable(live, after):
            where = f"{clip(field, _FIELD_LIMIT)} of {draft.target.described}"
            yield Caution(f"The hold cannot keep {where}, so a sync may revert it.")


def _with_offer(
    request: ApprovalRequest,
    cautions: list[Caution],
    patched: Sequence[tuple[Draft, JsonObject, JsonObject]],
) -> list[Caution]:
    """Add the command with ``--hold`` to the first warning that a hold would remove."""
    for at, caution in enumerate(cautions):
        own = (each for each in patched if each[0].target.described == caution.reverts)
        if any(
            f.request == "" for _, live, after in own for f in fields_after(live, after, "", "")
        ):
            offered = replace(caution, text=f"{caution.text} {_offer(request)}")
            return [*cautions[:at], offered, *cautions[at + 1 :]]
    return cautions


def _offer(request: ApprovalRequest) -> str:
    actions = [each.action or "" for each in request.spec.all_steps]
    text = " && ".join(actions)
    if not all(actions) or len(text) > _COMMAND_LIMIT or not text.isprintable():
        return (
            "To keep the change until then, propose it with --hold 4h (Kubernetes 1.36 or later)."
        )
    command = f"kubectl countersign propose -n {request.metadata.namespace} --hold 4h"
    return (
        f"To keep the change until then (Kubernetes 1.36 or later): {command} {shlex.quote(text)}"
    )
