"""Plans a hold: which fields it protects from GitOps syncs, and what to warn about.

A request with a hold is rejected if the cluster cannot hold changes, or if there is nothing to
hold.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import strings
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.bases.hold_marks import can_hold
from countersign.operations.bases.stamp import path_of
from countersign.operations.holds import values
from countersign.operations.holds.changes import field_changes
from countersign.operations.holds.exclusions import excluded_fields, interim_fields
from countersign.operations.holds.marks import Marks
from countersign.operations.holds.selection import (
    awaits_sync,
    controllers_of,
    is_client_side_argo_cd,
    select,
)
from countersign.operations.impact.overwriting import Caution
from countersign.operations.model.field_path import Keys
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID, ObjectReference
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.gitops import ARGO_CD
from countersign.parsing.render import on_one_line
from countersign.schema.notices import MERGE_UNSEEN, NOT_HELD, Notice
from countersign.text.quoting import quoted
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip

_COMMAND_LIMIT, _FIELD_LIMIT = 300, 200
_DOUBT = "GitValueUnknown"
_NO_POLICY = (
    "This cluster cannot hold a change: that requires Kubernetes 1.36 or later, and the "
    "MutatingAdmissionPolicy countersign-hold. Change it in Git, or ask an administrator to pause "
    "the sync and propose it without a hold."
)
_NOT_SYNCED = (
    "If Argo CD has adopted the object but never synced it, sync it first. Otherwise, propose it "
    "without a hold."
)
_NOTHING = (
    "There is nothing to hold: the request replaces no value that Argo CD or Flux manages and "
    "that a hold can keep."
)


@dataclass
class ChangedObject:
    """An existing object that a request changes, and the fields that a hold would protect.

    ``versions`` has the object before the first step and after each step, with the marks that
    record its holds. ``gaps`` has the fields that cannot be held, with the reasons. ``doubts`` has
    those whose present value may not be the one in Git. ``excluded`` has the fields that are
    deliberately not held, by the index of the step.
    """

    target: ObjectReference
    versions: list[tuple[JsonObject, Marks]]
    gaps: dict[Keys, str] = field(default_factory=dict)
    doubts: list[Keys] = field(default_factory=list)
    excluded: dict[int, tuple[str, ...]] = field(default_factory=dict)

    def held_paths(self, request: ApprovalRequest) -> list[str]:
        """Return the paths of the fields that the request would hold after its last step."""
        lines = self.versions[-1][1].fields
        return [line.path for line in lines if line.request == request.metadata.uid]

    @property
    def returns_to_git(self) -> bool:
        """Whether the request sets every field that it changes back to its value in Git.

        Those values are known only if an existing hold has recorded them.
        """
        (live, marks), (after, _) = self.versions[0], self.versions[-1]
        in_git = {line.path: line.in_git for line in marks.fields if line.is_intact(live)}
        changes = field_changes(live, after) if in_git else ()
        paths = [values.path_of(change.keys) for change in changes]
        return bool(paths) and all(values.text_at(after, p) == in_git.get(p, "") for p in paths)


def changed_objects(
    request: ApprovalRequest, drafts: Sequence[Drafted], cautions: Sequence[Caution]
) -> list[ChangedObject]:
    """Return each existing object that the steps change, with the fields a hold would protect.

    The fields are selected step by step, as the execution will select them.
    """
    objects: dict[str | None, ChangedObject] = {}
    for index, (_, draft) in enumerate(drafts):
        live, after, target = draft.live, draft.after, draft.target
        if target.uid == FUTURE_UID or not (live and after and draft.changes):
            continue
        changed = objects.setdefault(target.uid, ChangedObject(target, [(live, Marks.on(live))]))
        taken = {line.path for _, marks in changed.versions for line in marks.fields}
        has_autoscaler = any(caution.scales == target.key for caution in cautions)
        excluded = excluded_fields(live, after, has_autoscaler=has_autoscaler)
        present = changed.versions[-1][1]
        excluded += interim_fields(changed.versions[0][0], live, after, present)
        changed.excluded[index] = excluded
        selection = select(present, live, after, request.metadata.uid, "", excluded=excluded)
        changed.versions.append((after, selection.marks))
        changed.gaps |= selection.gaps
        # A field that an earlier step has set back to Git's value has no line, but is known.
        is_first = len(changed.versions) == 2  # noqa: PLR2004 - before and after
        changed.doubts += (
            keys for keys in selection.doubts if is_first or values.path_of(keys) not in taken
        )
    return list(objects.values())


def with_held_fields(
    request: ApprovalRequest, steps: Sequence[PlanStep], objects: Sequence[ChangedObject]
) -> tuple[PlanStep, ...]:
    """Return the steps, marked with whether their target is held and which fields are not."""
    updates = {
        index: {"held": bool(changed.held_paths(request)) or None, "not_held": fields or None}
        for changed in (objects if request.spec.hold else ())
        for index, fields in changed.excluded.items()
    }
    return tuple(step.model_copy(update=updates.get(index)) for index, step in enumerate(steps))


async def with_hold(
    api: Api, request: ApprovalRequest, objects: Sequence[ChangedObject], cautions: list[Caution]
) -> list[Caution]:
    """Return the warnings about GitOps controllers, adjusted for the request's hold.

    With a hold, warnings about its limits replace the warnings that a sync reverts the change.
    Without one, a warning suggests ``--hold``. Raises ``RejectedError`` if the hold is impossible,
    and ``ApiError``.
    """
    held = [changed for changed in objects if changed.held_paths(request)]
    restored = [changed for changed in objects if changed.returns_to_git]
    if request.spec.hold is None:
        return _with_hold_suggestion(request, _without_revert_warnings(cautions, restored), held)
    namespaced = next((changed.target for changed in objects if changed.target.namespace), None)
    if namespaced and not await can_hold(api, await path_of(api, namespaced)):
        raise RejectedError("Unsupported", _NO_POLICY)
    gaps = list(_unheld_field_warnings(objects))
    if not held:
        why = f"{gaps[0].text} Propose it without a hold." if gaps else _NOT_SYNCED
        raise RejectedError("Unsupported", f"{_NOTHING} {why}")
    for changed in held:
        for version, marks in changed.versions:
            marks.metadata(version)  # It checks the limits.
    warnings = (*_git_value_warnings(request, held), *_unseen_merge_warning(request, held), *gaps)
    return [*map(Caution, warnings), *_without_revert_warnings(cautions, (*held, *restored))]


def _without_revert_warnings(
    cautions: list[Caution], objects: Sequence[ChangedObject]
) -> list[Caution]:
    """Remove the warnings that a GitOps controller will revert these objects.

    The ``Caution`` entries themselves stay, so that the operator still watches for a revert.
    """
    names = {changed.target.key for changed in objects}
    return [replace(c, notice=None, steps=None) if c.reverts in names else c for c in cautions]


def _unheld_field_warnings(objects: Sequence[ChangedObject]) -> Iterator[Notice]:
    """Yield a warning for each changed field that the hold cannot protect."""
    for changed in objects:
        for keys, reason in changed.gaps.items():
            where = field_of(keys, changed.target)
            text = f"The hold cannot keep {where}, so a sync may revert it: {clip(reason, 200)}."
            yield Notice.of(NOT_HELD, text, changed.target.key)


def _git_value_warnings(
    request: ApprovalRequest, held: Sequence[ChangedObject]
) -> Iterator[Notice]:
    """Yield a warning for each held object with a field whose value in Git is uncertain."""
    for changed in held:
        own, (live, marks) = changed.held_paths(request), changed.versions[0]
        doubts = [keys for keys in changed.doubts if values.path_of(keys) in own]
        if awaits_sync(live):
            known = {line.path for line in marks.fields}
            doubts += (values.keys_of(path) for path in own if path not in known)
        if doubts:
            yield doubt_about(changed.target, doubts[0])


def doubt_about(target: ObjectReference, keys: Keys) -> Notice:
    """Return the warning that a field's present value may not be the one in Git."""
    text = (
        f"The hold works only if Git has the present value of {field_of(keys, target)}. Otherwise, "
        "the next sync reverts the change."
    )
    return Notice.of(_DOUBT, text, target.key)


def is_sure_of_git(holding: ApprovalRequest | None, target: ObjectReference) -> bool:
    """Whether the plan of a holding request had no doubt about an object's values in Git.

    The answer is False if the request is unknown, or if its plan has warnings that are only
    counted, or only stored as text.
    """
    plan = holding.status.plan if holding else None
    if plan is None:
        return False
    has_only_text = any(notice.reason == "Unknown" for notice in plan.notices or ())
    if plan.more_notices or has_only_text:
        return False
    return (_DOUBT, target.key) not in ((n.reason, n.target) for n in plan.notices or ())


def _unseen_merge_warning(
    request: ApprovalRequest, held: Sequence[ChangedObject]
) -> Iterator[Notice]:
    """Yield a warning if the operator may not notice when Git gets the held change."""
    if not all(_shows_merges(changed.versions[0][0]) for changed in held):
        yield Notice.of(
            MERGE_UNSEEN,
            "Countersign may not notice when Git has this change, and would then hold back a "
            "revert of that commit. After the merge, end the hold",
            command=suggested(f"release {request.key}"),
        )


def _shows_merges(live: JsonObject) -> bool:
    """Whether the sync of a commit with the approved values is sure to end the hold.

    Helm's client-side patches have no marker. With server-side apply, whether Argo CD writes
    depends on settings that the executor service account cannot read.
    """
    entries = controllers_of(live)
    has_marker = LAST_APPLIED in strings(live, "metadata", "annotations")

    def shows_merge(entry: JsonObject) -> bool:
        """Whether the controller of this ``managedFields`` entry is sure to show the merge."""
        if entry["manager"] == ARGO_CD:
            return has_marker and is_client_side_argo_cd(entry)
        return entry.get("operation") == "Apply"

    return bool(entries) and all(map(shows_merge, entries))


def field_of(keys: Keys, target: ObjectReference) -> str:
    """Name a field for messages, as in ``spec.replicas of Deployment shop/web``."""
    return f"{clip('.'.join(keys), _FIELD_LIMIT)} of {target.described}"


def _with_hold_suggestion(
    request: ApprovalRequest, cautions: list[Caution], holdable: Sequence[ChangedObject]
) -> list[Caution]:
    """Add the command with ``--hold`` to the first warning that a hold would remove."""
    names = {changed.target.key for changed in holdable}
    for index, caution in enumerate(cautions):
        if caution.notice and caution.reverts in names:
            offered = replace(caution, notice=_suggest_hold(request, caution.notice))
            return [*cautions[:index], offered, *cautions[index + 1 :]]
    return cautions


def _suggest_hold(request: ApprovalRequest, warning: Notice) -> Notice:
    """Add to a warning the advice to use ``--hold``, with the full command if that is short."""
    actions = [each.action or "" for each in request.spec.all_steps]
    text = on_one_line("\n".join(actions))
    # A comment would swallow the steps after it.
    is_plain = all(action and action.isprintable() and "#" not in action for action in actions)
    offer = "To keep the change until then, propose it with --hold 4h (Kubernetes 1.36 or later)."
    command = ""
    if is_plain and len(text) <= _COMMAND_LIMIT:
        offer = "To keep the change until then (Kubernetes 1.36 or later)"
        namespace = request.metadata.namespace
        command = suggested(f"propose -n {namespace} --hold 4h {quoted(text)}")
    return Notice.of(warning.reason, f"{warning.text} {offer}", warning.target, command)
