"""What an undo would change, and whether it would wait for an approver, before it is proposed.

Only the operator can plan it. The preview reverses the plan of the request, and names the targets
that no longer have the values that the request has set.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import groupby
from typing import Literal

from countersign.api.approval_request import ApprovalRequest
from countersign.client import policies
from countersign.client.api import Client
from countersign.client.person import Person
from countersign.client.proposals import undo_spec
from countersign.client.proposing.undo_operations import caveats
from countersign.client.targets import live_objects, old_values
from countersign.client.transport.gather import gather
from countersign.evidence.changes.drift import Drift, drift
from countersign.evidence.changes.net_change import watched_steps
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import HIDDEN, Change
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import NO_SAFEGUARDS
from countersign.operations.model.shown_changes import names_config_map
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.differences import EMPTIED
from countersign.operations.reverse.outlook import undo_outlook
from countersign.policy.assessment import Assessment, assess
from countersign.policy.decide import delay_notice
from countersign.schema.object_key import ObjectKey
from countersign.view.changes.fields import field_name
from countersign.view.changes.net import net_change
from countersign.view.model import NetChange

Start = Literal["immediately", "later", "unknown", "after approval", "on call", "never"]
_STARTS: dict[Start, Phrase] = {
    "immediately": Phrase("It runs immediately, unless its plan turns out to be riskier."),
    "later": Phrase("It needs no approval, but a policy keeps it from running now."),
    "unknown": Phrase("It may run immediately, if a policy allows that."),
    "after approval": Phrase(
        "It runs only after at least {count} other user approves it.",
        "It runs only after at least {count} other users approve it.",
    ),
    "on call": Phrase(
        "It runs only after approval. In an emergency, you can approve it alone if a policy allows "
        "that for its plan."
    ),
    "never": Phrase("It would fail without a change. Propose the reverse change yourself."),
}
_UNHEALTHY = Phrase("Unhealthy before the request: {state}")
_CHANGED = Phrase("{name} has changed since: {fields}. The undo can overwrite that, or fail.")
_GONE = Phrase("It needs {name}, which no longer exists.")
_MISSING = Phrase(
    "It restores a reference to {name}, which no longer exists. Pods that need it cannot start."
)
_RESTARTED = Change(field="spec.template.metadata.annotations.restartedAt", after="now")


@dataclass(frozen=True)
class UndoPreview:
    """``warnings`` name later changes, earlier faults, what it leaves out, and what delays it."""

    change: NetChange
    warnings: tuple[str, ...]
    start: Start
    when: str


async def preview_undo(
    client: Client, request: ApprovalRequest, person: Person, language: Language
) -> UndoPreview:
    """Preview the undo of a request that has ``undoable_steps``. Raises ``ApiError``."""
    plan = expected_plan(request)
    spec = undo_spec(request, None, person) | {"requestedBy": person.name}
    metadata = {"name": "undo", "namespace": request.metadata.namespace, "uid": ""}
    undo = ApprovalRequest.model_validate(
        {
            "metadata": metadata | {"creationTimestamp": client.now(), "resourceVersion": ""},
            "spec": spec | {"operation": plan.steps[0].operation},
        }
    )
    undo = undo.with_status(undo.status.model_copy(update={"plan": plan}))
    values, context, (drifts, gone), missing = await gather(
        old_values.read(client, undo),
        policies.whole_context(client, undo),
        _since(client, request, plan),
        _missing_config_maps(client, plan),
    )
    start: Start = "unknown"
    count, obstructions = 1, list[str]()
    if context is not None:
        if any(difference.how != "reverted" for _, difference in drifts):
            context = replace(context, undone=None)  # No user can overwrite a later change alone.
        by_risk = {risk: assess(undo, plan, context, client.now(), risk) for risk in Risk}
        usual = by_risk[request.status.risk_level or Risk.CRITICAL]
        start = _start(usual, by_risk.values())
        own = usual.emergency.own_approval
        if start == "after approval" and own and own.is_for(person.groups):
            start = "on call"
        count = max((missing.count for missing in usual.missing), default=1)
        obstructions += (blocker.message for blocker in usual.blockers)
        obstructions.append(delay_notice(usual).strip())
    start = "never" if gone else start
    warnings = (
        *(language.word(_GONE.of(name=name)) for name in gone),
        *(language.word(_MISSING.of(name=name)) for name in missing),
        *dict.fromkeys(map(language.word, _warnings(request, drifts, language))),
        *map(language.translate, (caveats(request), *obstructions)),
    )
    change, when = net_change(plan, language, values), language.word(_STARTS[start].of(count=count))
    return UndoPreview(change, tuple(filter(None, warnings)), start, when)


def _start(usual: Assessment, others: Iterable[Assessment]) -> Start:
    """Predict when an undo would start: immediately, later, after an approval, or unknown.

    ``usual`` assesses the undo at the risk of its request, and ``others`` at the other risks that
    it can have. The start is unknown if only one of those might be approved automatically.
    """
    if usual.approval is not None:
        return "later" if usual.blockers or usual.delays else "immediately"
    is_possible = any(other.approval or other.may_be_automatic for other in others)
    return "unknown" if is_possible else "after approval"


async def _since(
    client: Client, request: ApprovalRequest, undo: Plan
) -> tuple[list[tuple[PlanStep, Drift]], list[ObjectKey]]:
    """The fields that lack the request's values, and the objects that the undo needs but are gone.

    What the user may not read counts as unchanged.
    """
    plan, left = request.status.plan, [step.index for step in request.left_to_undo]
    needed = [step.target for step in undo.steps if not step.is_deletion]
    needed += (
        step.target.model_copy(update={"name": copy.name})
        for step in undo.steps
        if (copy := step.operation.values_from) and not copy.revision
    )
    targets = {target.key: target for target in needed if target.kind != "Secret"}
    objects = await gather(*(live_objects.read(client, target) for target in targets.values()))
    live = dict(zip(targets, objects, strict=True))
    drifts = [
        (step, difference)
        for step in (watched_steps(plan, left).values() if plan else ())
        if (present := live.get(step.key))
        for difference in drift(step, present)
    ]
    return drifts, [name for name, present in live.items() if present == {}]


async def _missing_config_maps(client: Client, undo: Plan) -> list[ObjectKey]:
    """Return the ConfigMaps that the undo refers to again, and that are known to be gone."""
    references = {
        ObjectReference.model_construct(
            api_version="v1", kind="ConfigMap", namespace=step.target.namespace, name=name
        )
        for step in undo.steps
        for change in step.in_full
        if names_config_map(change) and (name := change.after) and name != HIDDEN
    }
    objects = await gather(*(live_objects.read(client, target) for target in references))
    found = zip(references, objects, strict=True)
    return sorted(target.key for target, live in found if live == {})


def _warnings(
    request: ApprovalRequest, drifts: Iterable[tuple[PlanStep, Drift]], language: Language
) -> Iterator[Phrase]:
    """Yield the warnings of an undo's preview.

    They name the fields that have changed since the request, the workloads that were unhealthy
    before it, and what the undo does not restore.
    """
    for name, own in groupby(drifts, key=lambda pair: pair[0].described):
        fields = (field_name(difference.path, language=language) for _, difference in own)
        yield _CHANGED.of(name=name, fields=language.listed(fields))
    if (plan := request.status.plan) is not None:
        for workload in plan.unhealthy or ():
            yield _UNHEALTHY.of(state=language.translate(f"{workload.described}."))
        yield from undo_outlook(
            plan, [step.index for step in request.changed_steps]
        ).limits.values()


def expected_plan(request: ApprovalRequest) -> Plan:
    """Return the plan of a request with the reverse of each step that is left to undo."""
    if (plan := request.status.plan) is None:
        raise ValueError("a request without a plan has nothing to undo")
    undoing = request.undo_of(request.left_to_undo or request.undoable_steps)
    steps = tuple(_reversed(step.planned, undo) for step, undo in undoing)
    return plan.model_copy(update={"steps": steps, "safeguards": NO_SAFEGUARDS})


def _reversed(done: PlanStep, undo: Operation) -> PlanStep:
    target = done.target.model_copy(update={"kind": undo.one.kind, "name": undo.one.name})
    return PlanStep.model_construct(
        operation=undo,
        target=target,
        summary="",
        changes=(_RESTARTED,) if undo.is_restart else tuple(_reversed_changes(done)),
        undo=None if undo.is_restart or undo.is_deletion or undo.values_from else done.operation,
    )


def _reversed_changes(done: PlanStep) -> Iterator[Change]:
    for change in done.in_full:
        if change.before != EMPTIED and not done.operation.in_words(change):
            after = HIDDEN if (change.before or "").startswith(HIDDEN) else change.before
            yield Change(field=change.field, before=change.after, after=after)
