"""Operations that delete one object, and only the one that was approved.

The object is read and deleted with its UID and resourceVersion as preconditions. If the API server
answers 409, both are repeated. If the object does not exist any more, the step is done, regardless
of who deleted it.
"""

from abc import abstractmethod
from collections.abc import Sequence
from typing import ClassVar

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.stamp import path_of, reference
from countersign.operations.model import phrases, risk
from countersign.operations.model.affected_pods import AffectedPods, single_pod
from countersign.operations.model.change import DELETED_OBJECT, Change
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.roles import PODS
from countersign.operations.model.target import FUTURE_UID
from countersign.text.untrusted import clip

TRIES = 5
_FINALIZERS_SHOWN = 3
_GONE_ALREADY = "it was already deleted"
_ENDS_ALREADY = "it is already being deleted"
_OF_CREATED = (
    Change(field=DELETED_OBJECT, before="created by an earlier step", signed=("created",)),
)


class DeleteOperation(Operation):
    """Deletes one object, which cannot be undone."""

    verbs: ClassVar[tuple[str, ...]] = ("delete",)
    writes_fields = False
    is_deletion = True

    def check(self, live: JsonObject) -> None:
        """Raise ``RejectedError`` if this object must not be deleted."""
        self.check_parameters()

    @abstractmethod
    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        """What is deleted, and what is lost with it."""

    @abstractmethod
    def summary(self, live: JsonObject) -> str:
        """The action in one sentence, without a period."""

    @abstractmethod
    def options(self) -> JsonObject:
        """The ``DeleteOptions`` without preconditions."""

    async def send(
        self,
        api: Api,
        path: ObjectPath,
        live: JsonObject,
        options: JsonObject,
        *,
        dry_run: bool = False,
    ) -> JsonObject | None:
        """Delete the object. Return what is left of it, None if it is gone."""
        answer = await api.delete(path, options, dry_run=dry_run)
        if answer.get("kind") == "Status" and answer.get("apiVersion") == "v1":
            return None
        metadata = part(answer, "metadata")
        waits = metadata.get("finalizers") or metadata.get("deletionGracePeriodSeconds")
        if dry_run or waits:
            return answer
        # Nothing delays the deletion, so the object is probably gone. A watch that starts now would
        # not report that.
        try:
            left = await api.get(path)
        except AbsentError:
            return None
        return left if left["metadata"].get("uid") == metadata.get("uid") else None

    async def plan(self, api: Api) -> Draft:
        """Read the object and make a dry run of the deletion."""
        path = await path_of(api, self.one)
        live = await api.get(path)
        self.check(live)
        target = reference(path, self.one.kind, live)
        options = self.options()
        if _ends_already(live, options):
            summary = f"{self.one.described} is already being deleted"
            return Draft(target=target, changes=(), summary=summary, live=live)
        options["preconditions"] = {"uid": live["metadata"]["uid"]}
        await self.send(api, path, live, options, dry_run=True)
        if target.uid == FUTURE_UID:  # Its state is not known yet.
            summary = f"Delete {self.one.described}, which an earlier step creates"
            return Draft(target=target, changes=_OF_CREATED, summary=summary, live=live)
        changes, summary = self.changes(live), self.summary(live)
        return Draft(target, changes, summary, live, expects_undo=self.leaves_a_change)

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Delete the object, unless it is gone."""
        path = await path_of(api, planned.target)
        try:
            return await self._delete(api, planned, path)
        except AbsentError:
            return Outcome(changed=False, message=_GONE_ALREADY)

    async def _delete(self, api: Api, planned: PlannedChange, path: ObjectPath) -> Outcome:
        options = self.options()
        for _ in range(TRIES):
            live = await api.get(path)
            metadata = live["metadata"]
            if metadata["uid"] != planned.target.uid:
                return Outcome(changed=False, message=_GONE_ALREADY)
            if _ends_already(live, options):
                return Outcome(changed=False, live=live, watched=path, message=_ENDS_ALREADY)
            if not planned.is_signed(_OF_CREATED):
                self.check_as_planned(planned, live)
            conditions = {"uid": metadata["uid"], "resourceVersion": metadata["resourceVersion"]}
            body = {**options, "preconditions": conditions}
            try:
                left = await self.send(api, path, live, body)
            except ConflictError:
                continue
            return Outcome(changed=True, live=left, watched=path if left else None)
        raise ApiError(f"{planned.described} keeps changing", code=409)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        """Find out whether the object is gone or being deleted; it is not known by whom."""
        path = await path_of(api, planned.target)
        try:
            live = await api.get(path)
        except AbsentError:
            return Trace.GONE
        replaced = live["metadata"]["uid"] != planned.target.uid
        is_deleted = _ends_already(live, self.options())
        return Trace.GONE if replaced or is_deleted else Trace.NONE

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        if live["metadata"].get("uid") != planned.target.uid:
            return Progress("done", "it is deleted; a new object has the same name")
        finalizers = live["metadata"].get("finalizers") or []
        if finalizers and "deletionTimestamp" in live["metadata"]:
            names = ", ".join(map(str, finalizers[:_FINALIZERS_SHOWN]))
            return Progress("underway", f"it is waiting for its finalizers ({clip(names, 200)})")
        return Progress("underway", "it is being deleted")

    def gone(self, planned: PlannedChange) -> Progress:
        return Progress("done", "it is deleted")

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        """Raise ``StaleError`` if the object is not as it was when it was planned."""
        with planned.stale_if_rejected():
            self.check(live)
        planned.check_same_changes(self.changes(live))

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        return phrases.unless_zero(phrases.REMOVES, pods)

    def in_words(self, change: Change) -> bool:
        return True


def grace_options(seconds: int | None, *, force: bool) -> JsonObject:
    """The ``DeleteOptions`` for kubectl's flags ``--grace-period`` and ``--force``."""
    if force:
        return {"gracePeriodSeconds": 0}
    if seconds is None:
        return {}
    return {"gracePeriodSeconds": max(1, seconds)}  # 0 would mean force.


def check_grace(seconds: int | None, *, force: bool) -> None:
    """Raise ``RejectedError`` if force is combined with a grace period."""
    if force and seconds:
        message = "force cannot be combined with a grace period. Remove one of them."
        raise RejectedError("Invalid", message)


def _ends_already(live: JsonObject, options: JsonObject) -> bool:
    """Whether the object is being deleted, and these options would not speed that up."""
    metadata = part(live, "metadata")
    if "deletionTimestamp" not in metadata:
        return False
    now, wanted = metadata.get("deletionGracePeriodSeconds"), options.get("gracePeriodSeconds")
    return now is None or wanted is None or wanted >= now


class PodOperation(DeleteOperation):
    """Deletes or evicts one pod."""

    kinds = ("Pod",)
    role = PODS
    removes_pod = True
    leaves_a_change = False
    earns_trust = True

    def risk(self, live: JsonObject | None) -> Reason:
        return risk.of_pod(self.one.kind, live)

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return single_pod(live)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        return (pod_change(live),)


def pod_change(live: JsonObject) -> Change:
    """The pod's state, and whether it will be replaced."""
    pod = Pod.of(live)
    phase, has_data = clip(pod.phase or "Pending", 32), pod.spec.has_empty_dir
    lost = "; its emptyDir data is lost" if has_data else ""
    words = f"{phase}, {_replacement(pod)}{lost}"
    owner = (pod.controller.kind, pod.controller.name) if pod.controller else (None, None)
    signed = (phase, pod.is_static, *owner, has_data)
    return Change(field="pod", before=clip(words, VALUE_LIMIT), signed=signed)


def _replacement(pod: Pod) -> str:
    if pod.is_static:
        return "static pod of its node: only its mirror image goes, and the node makes it again"
    if pod.controller is None:
        return "no controller: it does not come back"
    name = clip(f"{pod.controller.kind} {pod.controller.name}", 253)
    if pod.controller.kind == "Job":
        return f"of {name}, which decides whether a new one is made"
    return f"of {name}: a new one is made"


def not_replaced(live: JsonObject) -> str:
    """A warning for the summary if no controller replaces the pod."""
    pod = Pod.of(live)
    return "" if pod.controller or pod.is_static else " (no controller recreates it)"
