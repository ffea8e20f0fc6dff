"""Scale: change the number of a workload's replicas, like ``kubectl scale``.

Custom kinds are scaled through their ``scale`` subresource, because only that knows which field has
the number (``spec.shards`` of a Prometheus, for example). It has no annotations, so there is no
stamp. Instead, the plan contains the object's ``metadata.generation``, which every change of the
spec increments. If it is one higher and the number is as planned, an earlier attempt has scaled the
object. If it is any other, the plan is stale.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import number, part
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import TRIES, PatchOperation
from countersign.operations.bases.pod_template import reject_owned_replica_set
from countersign.operations.bases.stamp import check_not_reverted, object_path, path_of, reference
from countersign.operations.model import affected_pods, phrases
from countersign.operations.model.affected_pods import AffectedPods
from countersign.operations.model.change import REPLICAS, SCALED_REPLICAS, Change, replica_change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import RESTART_AND_SCALE
from countersign.operations.objects.rollout_status import rollout_progress

MAX_REPLICAS = 10_000
_GENERATION = "metadata.generation"


class ScaleParameters(Parameters):
    """Parameters of Scale."""

    replicas: Annotated[int, Flag("replicas")] = Field(
        description="The desired number of replicas.", ge=0, le=MAX_REPLICAS
    )
    current_replicas: Annotated[int | None, Flag("current-replicas", unset=-1)] = Field(
        default=None,
        ge=0,
        le=MAX_REPLICAS,
        description="Precondition for the current number of replicas, as in kubectl scale "
        "--current-replicas. If it does not match, planning fails.",
    )


@register
class Scale(PatchOperation):
    """Sets ``spec.replicas``, or the scale of a custom kind."""

    parameters: ScaleParameters = Field(alias="scale")

    headline = Phrase("Scale {name} to {after} replicas")
    is_supporting = True
    example = {"replicas": 3}
    kinds = ("Deployment", "StatefulSet", "ReplicaSet")
    custom_kinds = True
    command = Command(
        "scale",
        all="with the flag",
        sentences={
            "{object} --replicas={replicas} --current-replicas={current}": (
                "(_resize | _SET | _UPDATE) target (up | down)? _since? _to_number",
                "(_resize | _SET | _UPDATE | level) target _DE? _count _since? _to_number",
                "(_SET | _UPDATE) _count _of_target _to_number",
                "level target _to_replicas",
                "_BA target _since? (_resize | _SET | _UPDATE) _to_number",
                "_BA target _DE? _count _since? (_resize | _SET | _UPDATE | level) _to_number",
                "_BA target _since? level _to_replicas",
            )
        },
    )
    role = RESTART_AND_SCALE
    earns_trust = True
    needs_live = False

    def risk(self, live: JsonObject | None) -> Reason:
        if self.parameters.replicas == 0:
            return Risk.HIGH, "it scales the workload to zero"
        return self.rollback_risk(live)

    def rollback_risk(self, live: JsonObject | None) -> Reason:
        """Return the risk of scaling. A rollback to zero stops only what the request started."""
        risk, reason = super().risk(live)
        return risk, "the number of replicas changes" if risk is Risk.MEDIUM else reason

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        if self.writes_subresource:
            return affected_pods.of_unknown_kind(self.one)
        wanted = self._wanted(changes)
        return AffectedPods(disruption=affected_pods.scaled(self.one.kind, live, wanted))

    def check(self, live: JsonObject) -> None:
        now, expected = _replicas(live), self.parameters.current_replicas
        if expected is not None and expected != now:
            message = f"{self.one.described} has {now} replicas, not {expected}."
            raise RejectedError("Invalid", message)
        reject_owned_replica_set(self, live)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before, after = _replicas(live), self.parameters.replicas
        if before == after:
            return ()
        return (Change(field=REPLICAS, before=str(before), after=str(after)),)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        return {"spec": {"replicas": self.parameters.replicas}}

    def undo(self, live: JsonObject) -> Operation | None:
        before = _replicas(live)
        if before == self.parameters.replicas or before > MAX_REPLICAS:
            return None
        return self.having(ScaleParameters(replicas=before))

    def summary(self, live: JsonObject) -> str:
        before, after = _replicas(live), self.parameters.replicas
        if before == after:
            return f"{self.one.described} already has {after} replicas"
        return f"Scale {self.one.described} from {before} to {after} replicas"

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        """Wait until the replicas are available, or another client has scaled the object."""
        now = _replicas(live)
        if now != self._wanted(planned.changes):
            return Progress("done", f"it has since been scaled to {now} by another client")
        return rollout_progress(self.one.kind, live)

    async def plan(self, api: Api) -> Draft:
        if self.writes_subresource:
            return await self._plan_custom(api)
        return await super().plan(api)

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        if self.writes_subresource:
            return await _scale_custom(api, self.parameters.replicas, planned, context)
        return await super().execute(api, planned, context)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        if self.writes_subresource:
            return await _trace_custom(api, planned)
        return await super().trace(api, planned, context)

    @property
    def writes_subresource(self) -> bool:
        return self.one.group_kind not in self.kinds

    def _wanted(self, changes: Sequence[Change]) -> int:
        """Return the number of replicas in the plan, or the requested one if nothing changes.

        The two differ if admission has rewritten the number.
        """
        replicas = replica_change(changes)
        return self.parameters.replicas if replicas is None else replicas.after

    async def _plan_custom(self, api: Api) -> Draft:
        """Read the object and its scale, and make a dry run unless nothing would change."""
        target, wanted = self.one, self.parameters.replicas
        resource = await api.resource(target.kind, target.api_version)
        if not resource.scalable:
            message = f"{target.kind} has no scale subresource, so it cannot be scaled."
            raise RejectedError("Unsupported", f"{message} Patch its replica count field instead.")
        path = object_path(resource, target.namespace, target.name or "")
        live, now = await _read(api, path)
        scale = {"spec": {"replicas": now}}
        self.check(scale)
        changes = _changes(now, wanted, live)
        if changes:
            await _set_replicas(api, path, live, wanted, dry_run=True)
        return Draft(
            target=reference(path, target.kind, live),
            changes=changes,
            summary=self.summary(scale),
            live=live,
            undo=self.undo(scale),
        )

    def title(self, planned: PlannedChange) -> Phrase:
        replicas = replica_change(planned.changes)
        if replicas is None:
            return self.headline.of(after=self.parameters.replicas)
        scales = Phrase("Scale {name} from {before} to {after} replicas")
        return scales.of(before=replicas.before, after=replicas.after)

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        scaled = filter(None, (replica_change(step.changes) for step in steps))
        added = [replicas.after - (replicas.before or 0) for replicas in scaled]
        return (
            *phrases.unless_zero(phrases.REMOVES, -sum(count for count in added if count < 0)),
            *phrases.added_pods(step.changes for step in steps),
        )


def _replicas(live: JsonObject) -> int:
    return number(part(live, "spec"), "replicas", 1)


async def _scale_custom(
    api: Api, replicas: int, planned: PlannedChange, context: StepContext
) -> Outcome:
    """Set the replicas, unless an earlier attempt has done so or the object has changed."""
    path = await path_of(api, planned.target)
    for _ in range(TRIES):
        live, now = await _read(api, path)
        planned.check_same_object(live)
        if _is_done(planned, now, live):
            return Outcome(changed=True, earlier=True)
        check_not_reverted(planned, context, live)
        planned.check_same_changes(_changes(now, replicas, live))
        if not planned.changes:
            return Outcome(changed=False)
        try:
            await _set_replicas(api, path, live, replicas)
        except ConflictError:
            pass
        else:
            return Outcome(changed=True)
    raise ApiError(f"{planned.described} keeps changing", code=409)


async def _trace_custom(api: Api, planned: PlannedChange) -> Trace:
    """Find out whether the object was scaled since the plan, and not changed otherwise."""
    path = await path_of(api, planned.target)
    try:
        live, now = await _read(api, path)
    except AbsentError:
        return Trace.GONE
    if live["metadata"]["uid"] != planned.target.uid:
        return Trace.GONE
    return Trace.DONE if _is_done(planned, now, live) else Trace.NONE


async def _read(api: Api, path: ObjectPath) -> tuple[JsonObject, int]:
    """Return the object and the number of its replicas."""
    live = await api.get(path)
    scale = await api.get(replace(path, subresource="scale"))
    return live, number(part(scale, "spec"), "replicas")


async def _set_replicas(
    api: Api, path: ObjectPath, live: JsonObject, replicas: int, *, dry_run: bool = False
) -> None:
    """Set the replicas. The API server answers 409 if the object has changed since ``live``."""
    version = {"resourceVersion": live["metadata"]["resourceVersion"]}
    body = {"metadata": version, "spec": {"replicas": replicas}}
    where = replace(path, subresource="scale")
    await api.patch(where, body, form=PatchType.MERGE, dry_run=dry_run)


def _changes(now: int, wanted: int, live: JsonObject) -> tuple[Change, ...]:
    if now == wanted:
        return ()
    generation = number(live["metadata"], "generation")
    return (
        Change(field=SCALED_REPLICAS, before=str(now), after=str(wanted)),
        Change(field=_GENERATION, before=str(generation), after=str(generation + 1)),
    )


def _is_done(planned: PlannedChange, now: int, live: JsonObject) -> bool:
    """Whether number and generation are those that the plan leads to."""
    after = {change.field: change.after for change in planned.changes}
    generation = str(number(live["metadata"], "generation"))
    return after == {SCALED_REPLICAS: str(now), _GENERATION: generation}
