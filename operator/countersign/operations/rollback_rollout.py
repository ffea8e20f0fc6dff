"""RollbackRollout: restore an earlier pod template, like ``kubectl rollout undo``.

The earlier templates of a Deployment are stored in ReplicaSets, those of a StatefulSet or DaemonSet
in ControllerRevisions. They are read first; the rest is one patch.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Annotated, Any, Self

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.objects import part, strings
from countersign.errors import ApiError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.stamp import is_stamped, path_of
from countersign.operations.model import phrases
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.images import short_image
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, StepContext
from countersign.operations.model.parameters import Flag, Parameters
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.roles import ROLLOUTS
from countersign.operations.model.template_version import DEPLOYMENT_REVISION, is_unobserved
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.fields import is_time
from countersign.operations.objects.gitops import TRACKING_ID
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.revisions import Revision, kept_in, revisions, template_of
from countersign.schema.models import is_our_key

_KEPT = frozenset(
    {
        DEPLOYMENT_REVISION,
        LAST_APPLIED,
        TRACKING_ID,  # Unlike kubectl. A revision can be older than the object's adoption.
        "deployment.kubernetes.io/revision-history",
        "deployment.kubernetes.io/desired-replicas",
        "deployment.kubernetes.io/max-replicas",
        "deprecated.deployment.rollback.to",
    }
)
"""The annotations of a Deployment that kubectl does not change in a rollback."""
_SHOWN = 32


class RollbackRolloutParameters(Parameters):
    """Parameters of RollbackRollout."""

    revision: Annotated[int | None, Flag("to-revision", unset=0)] = Field(
        default=None,
        ge=1,
        description="The revision to roll back to, as listed by kubectl rollout history. Defaults "
        "to the previous revision.",
    )


@register
class RollbackRollout(PatchOperation):
    """Restores a template, and the annotations that a Deployment had with it."""

    parameters: RollbackRolloutParameters = Field(
        default_factory=RollbackRolloutParameters, alias="rollbackRollout"
    )
    headline = Phrase("Roll back {name}")
    kinds = ROLLED_OUT
    command = Command(
        "rollout undo",
        sentences={
            "{object} --to-revision={revision}": (
                "_do{_ROLL_BACK} _to_version?",
                '_ROLL_BACK _ROLLOUT "of" target _to_version?',
                '("roll" | "rolls") target "back" _to_version?',
                "(_RESTORE | _RECOVER) target _to_version",
                "_BA target (_RESTORE | _RECOVER) _to_version",
            )
        },
    )
    role = ROLLOUTS
    other_permissions = ("list replicasets.apps", "list controllerrevisions.apps")
    earns_trust = False  # The revision differs each time.
    restores_revision = True

    _revisions: tuple[Revision, ...] = ()
    """All existing ones, oldest first; read from the cluster by ``_with_revisions``."""

    @property
    def depends_on_present(self) -> bool:
        return self.parameters.revision is None

    def flat_parameters(self) -> dict[str, Any]:
        return {"revision": self.parameters.revision}

    def check(self, live: JsonObject) -> None:
        where = self.one.described
        if self.one.kind == "Deployment" and part(live, "spec").get("paused"):
            raise RejectedError("Invalid", f"{where} is paused; resume its rollout first.")
        if is_unobserved(live):
            raise ApiError(
                f"{where} has changed and its controller has not updated its revisions yet",
                code=409,
            )
        self._wanted(live)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        wanted, current = self._wanted(live), self._current(live)
        now = template_of(live["spec"]["template"])
        if wanted.template == now:
            return ()
        before = "no revision" if current is None else f"revision {_named(current)}"
        after = f"revision {_named(wanted)}, template {wanted.mark}"
        signed = (current and _named(current), _named(wanted), wanted.mark)
        first = Change(field="spec.template", before=before, after=after, signed=signed)
        old, new = _annotations(wanted, live)
        before_patch = {"metadata": {"annotations": old}, "spec": {"template": now}}
        after_patch = {"metadata": {"annotations": new}, "spec": {"template": wanted.template}}
        return (first, *differences(before_patch, after_patch))

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Replace the whole template, so that no field of the current one remains."""
        wanted = self._wanted(live)
        old, new = _annotations(wanted, live)
        return {
            "metadata": {"annotations": {**dict.fromkeys(old), **new}},
            "spec": {"template": {**wanted.template, "$patch": "replace"}},
        }

    def summary(self, live: JsonObject) -> str:
        wanted, current = self._wanted(live), self._current(live)
        if current is not None and current.template == wanted.template:
            return f"{self.one.described} already has the template of revision {wanted.number}"
        since = "" if current is None else f" from revision {current.number}"
        return f"Roll {self.one.described} back{since} to revision {wanted.number}"

    def _current(self, live: JsonObject) -> Revision | None:
        """The latest revision whose template is the one in use."""
        now = template_of(live["spec"]["template"])
        same = [each for each in self._revisions if each.template == now]
        return same[-1] if same else None

    def _wanted(self, live: JsonObject) -> Revision:
        revision = self.parameters.revision or self._previous(live)
        found = [each for each in self._revisions if each.number == revision]
        if len(found) == 1:
            return found[0]
        where = self.one.described
        if found:
            keepers = " and ".join(each.keeper for each in found[:4])
            message = f"{where} has revision {revision} more than once ({keepers}); delete one."
            raise RejectedError("Ambiguous", message)
        there = ", ".join(str(each.number) for each in self._revisions[-_SHOWN:]) or "none"
        more = "…, " if len(self._revisions) > _SHOWN else ""
        raise RejectedError("Invalid", f"{where} has no revision {revision}; it has {more}{there}.")

    def _previous(self, live: JsonObject) -> int:
        """The latest revision that is not current, or the last but one if none is current."""
        current = self._current(live) or (self._revisions[-1] if self._revisions else None)
        others = [each for each in self._revisions if each is not current]
        if not others:
            message = f"{self.one.described} has no revision before the current one."
            raise RejectedError("Invalid", message)
        return others[-1].number

    async def plan(self, api: Api) -> Draft:
        live = await api.get(await path_of(api, self.one))
        informed = await self._with_revisions(api, live)
        draft = await PatchOperation.plan(informed, api)
        return replace(draft, revision=informed._wanted(draft.live or live).number)  # noqa: SLF001 - its own

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Make the patch, unless an earlier attempt has done so.

        The stamp is checked before the revisions are read: a rollback renumbers them, so that
        afterward "the previous revision" is another one.
        """
        path = await path_of(api, planned.target)
        live = await api.get(path)
        if is_stamped(live, context):
            return Outcome(changed=True, live=live, watched=path, earlier=True)
        informed = await self._with_revisions(api, live)
        return await PatchOperation.execute(informed, api, planned, context)

    def changes_of(self, live: JsonObject, keepers: Sequence[JsonObject]) -> tuple[Change, ...]:
        return self._knowing(kept_in(self.one.kind, live, keepers)).changes(live)

    def check_revisions(
        self, planned: PlannedChange, live: JsonObject, keepers: Sequence[JsonObject]
    ) -> None:
        informed = self._knowing(kept_in(self.one.kind, live, keepers))
        informed.check(live)
        changes = informed.changes(live)
        if not planned.is_signed(changes):
            self.check_same_revision(planned.described, planned.changes, changes)
        informed.check_as_planned(planned, live)

    async def _with_revisions(self, api: Api, live: JsonObject) -> Self:
        return self._knowing(await revisions(api, self.one, live))

    def _knowing(self, found: tuple[Revision, ...]) -> Self:
        informed = self.model_copy()
        informed._revisions = found  # noqa: SLF001 - its own
        return informed

    async def changes_by_revision(self, api: Api) -> dict[int, tuple[Change, ...]]:
        """Return what a return to each revision would change. Raises the errors of ``plan``."""
        live = await api.get(await path_of(api, self.one))
        found = await revisions(api, self.one, live)
        operations = (self.having(RollbackRolloutParameters(revision=r.number)) for r in found)
        changes = (operation._knowing(found).changes(live) for operation in operations)  # noqa: SLF001 - its own
        return {revision.number: own for revision, own in zip(found, changes, strict=True) if own}

    def title(self, planned: PlannedChange) -> Phrase:
        """Name where it goes, because "back" can be the release that has just failed."""
        if image := new_image(planned.changes):
            text = Phrase("Return {name} to image {image}")
            return text.of(image=short_image(image.before, image.after or ""))
        if revision := self.parameters.revision or planned.revision:
            # After a restart, the previous revision is the same release.
            text = Phrase("Return {name} to revision {revision}, with the same image")
            if any(change.is_image for change in planned.changes):
                text = Phrase("Return {name} to revision {revision}")
            return text.of(revision=revision)
        return self.headline

    def is_generated(self, change: Change) -> bool:
        """Whether a change is a timestamp in an annotation, which a later restart replaces."""
        return is_time(change.after) and "annotations" in change.path

    def in_words(self, change: Change) -> bool:
        return change.path.matches("spec.template")

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        return phrases.unless_zero(phrases.REPLACES, pods)


def new_image(changes: Sequence[Change]) -> Change | None:
    """Return the change to the image of the first container that stays, and gets another one."""
    images = (change for change in changes if change.is_image and "containers" in change.path)
    return next((change for change in images if change.before and change.after), None)


def rollback_of(step: PlanStep) -> Operation | None:
    """The rollback to the revision before a step; None if it does not change a pod template."""
    if not step.changes_template or step.operation.one.group_kind not in RollbackRollout.kinds:
        return None
    return RollbackRollout(target=step.operation.target)


def _annotations(wanted: Revision, live: JsonObject) -> tuple[dict[str, str], dict[str, str]]:
    """Return a Deployment's present annotations and those of the revision that it returns to.

    Both leave out the annotations that a rollback keeps, and both are empty for other kinds.
    """
    if wanted.annotations is None:
        return {}, {}
    old, new = (
        {key: value for key, value in annotations.items() if not (key in _KEPT or is_our_key(key))}
        for annotations in (strings(live, "metadata", "annotations"), wanted.annotations)
    )
    return old, new


def _named(revision: Revision) -> str:
    return f"{revision.number} ({revision.keeper})"
