"""Finds steps that cannot be predicted or validated, because of the steps before them."""

from collections.abc import Iterator, Sequence

from countersign.cluster.pods import Pod
from countersign.errors import RejectedError
from countersign.evidence.pods.pod_state import exits
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.bases.patch_operation import DRY_RUN
from countersign.operations.bases.simulation import unplannable
from countersign.operations.delete_resource import signs_version
from countersign.operations.model.change import is_hidden, starts_rollout, words_of
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.objects.differences import unquoted
from countersign.parsing.rejection import TEST_FORM
from countersign.schema.models import format_time
from countersign.schema.notices import Notice
from countersign.schema.object_key import ObjectKey

_ONE_WAY = ("immutable", "spec.activeDeadlineSeconds", "spec.resources.requests.storage")
"""After a change of these fields, the API server rejects changes that it accepted before."""


def changing(earlier: Sequence[Drafted], draft: Draft) -> list[Draft]:
    """Return the drafts of the earlier steps that change the same object as ``draft``."""
    lasting = (other for operation, other in earlier if other.changes and not operation.is_test)
    return [other for other in lasting if other.target.identity == draft.target.identity]


def check_operation(earlier: Sequence[Drafted], operation: Operation) -> None:
    """Raise ``RejectedError`` if a step depends on what Kubernetes does after an earlier one."""
    same = (draft for other, draft in earlier if other.one == operation.one)
    changes = [*draft.changes for draft in same]
    if operation.restores_revision and starts_rollout(changes):
        raise unplannable("an earlier step creates a revision")
    is_service = operation.one.kind == "Service" and operation.is_free_form
    if is_service and any(change.path.matches("spec.type", "**.nodePort") for change in changes):
        raise unplannable("an earlier step allocates or releases ports")


def check_draft(earlier: Sequence[Drafted], operation: Operation, draft: Draft) -> None:
    """Raise ``RejectedError`` if a step would not make the changes that its dry run shows."""
    same = changing(earlier, draft)
    is_predictable = operation.writes_fields or operation.is_deletion
    if draft.target.uid == FUTURE_UID and not (is_predictable and same):
        raise unplannable("an earlier step creates the object")
    placeholder = format_time(DRY_RUN.approved_at)
    if any(placeholder in (change.before or "") for change in draft.changes):
        raise unplannable("an earlier step restarts the same object")
    if _reveals_moved_value(same, draft):
        raise unplannable("an earlier step renames or moves a hidden value of the same object")
    if signs_version(draft.changes) and same:
        raise unplannable("an earlier step changes this ConfigMap or Secret before its deletion")
    if draft.target.kind == "Pod" and draft.live is not None:
        _check_pod(earlier, operation, Pod.of(draft.live))


def _reveals_moved_value(earlier: Sequence[Draft], draft: Draft) -> bool:
    """Whether a step shows a value that an earlier one on the same object has moved, and hides.

    Under a new name, or without the flag before it, a short password would pass as harmless.
    """
    moved = {
        word
        for other in earlier
        for change in other.changes
        if change.actual and is_hidden(change.after) and change.is_spec
        for word in _words(change.actual[1]) - _words(change.after)
    }
    shown = (text for change in draft.changes for text in (change.before, change.after))
    return bool(moved) and any(not moved.isdisjoint(_words(text)) for text in shown)


def _words(text: str | None) -> set[str | None]:
    """Return the words of a command in a plan, or else the value itself."""
    return {*words_of(text)} or {unquoted(text)} - {None}


def _check_pod(earlier: Sequence[Drafted], operation: Operation, pod: Pod) -> None:
    """Raise ``RejectedError`` if an earlier step replaces the pod that an operation needs."""
    targets = (step[1].target for step in earlier if replaced_pods(*step))
    replaced = {ObjectKey(t.namespace or "", t.kind, t.name) for t in targets}
    # Runbooks delete the broken pod of a StatefulSet after a repair, because Kubernetes does not.
    is_broken = not pod.is_ready or bool(exits(pod))
    is_stuck = pod.workload is not None and pod.workload.kind == "StatefulSet" and is_broken
    if pod.workload in replaced and not (is_stuck and operation.is_deletion):
        error = unplannable("an earlier step replaces or removes the pod")
        advice = f" To test the repair from a pod, write: {TEST_FORM}" if operation.argv else ""
        raise RejectedError(error.reason, f"{error}{advice}")


def why_not_validated(earlier: Sequence[Drafted], operation: Operation, draft: Draft) -> str | None:
    """Return why the dry run of a step does not prove that it is valid; None if it does.

    A dry run validates a change to the stored object, and not to the state that earlier steps
    leave.
    """
    if not draft.changes:
        return None
    if draft.target.uid == FUTURE_UID:
        return None if operation.is_deletion else "an earlier step creates the object"
    same = (other for _, other in earlier if other.target.uid == draft.target.uid is not None)
    if any(change.path.matches(*_ONE_WAY) for other in same for change in other.changes):
        return "an earlier step restricts later changes"
    return None


def replaced_pods(operation: Operation, draft: Draft) -> int:
    """Return how many pods a step replaces or removes in the workload that it targets."""
    if draft.live is None or not draft.changes:
        return 0
    disruption = operation.affected_pods(draft.changes, draft.live).disruption
    return 0 if disruption is None else disruption.pods


def replica_warnings(drafts: Sequence[Drafted]) -> Iterator[Notice]:
    """Yield a warning if steps scale a workload down and up, but not to its present replicas.

    The number in a runbook may be from an earlier incident.
    """
    counts: dict[ObjectKey, list[int]] = {}
    for _, draft in drafts:
        if (replicas := draft.replicas) is not None and replicas.before is not None:
            counts.setdefault(draft.target.key, [replicas.before]).append(replicas.after)
    for name, (first, *between, last) in counts.items():
        if first != last and min(between, default=first) < min(first, last):
            text = f"{name} has {first} replicas now, and the steps leave it with {last}."
            yield Notice.of("ReplicasNotRestored", text, name)
