"""Plans the actions that are not steps: waits, and those that are left out with a note."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from countersign.api.approval_request_spec import Verify
from countersign.api.duration import format_duration
from countersign.cluster.interface import Api
from countersign.cluster.objects import matches, parse_selector, part, strings
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.waits import matching
from countersign.lifecycle.planning.dry_runs import as_named
from countersign.lifecycle.planning.plan_builder import PlanBuilder
from countersign.operations.model.operation import Draft
from countersign.operations.model.plan import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.wait import MAX_WAIT_SECONDS, Wait, awaited


class WaitPlanner:
    """Collects the waits after each step. ``notes`` list what was left out."""

    def __init__(self, api: Api, builder: PlanBuilder, verification: Verify) -> None:
        self._api, self._builder, self._verification = api, builder, verification
        self._waits: dict[int, list[Wait]] = defaultdict(list)
        self.notes: list[str] = []
        self.warnings: list[str] = []

    async def add(self, wait: Wait) -> None:
        """Add a wait after the last step so far. Raises ``RejectedError``, ``ApiError``."""
        count = len(self._builder.drafts)
        if count == 0:  # All deletions before it were left out.
            if wait.until not in ("time", "deleted"):
                raise RejectedError("Invalid", "Nothing is changed before the wait. Remove it.")
            self.notes.append("A wait is left out, because nothing is changed before it.")
            return
        targets = tuple([await self._readable(target) for target in wait.targets])
        for target in targets if wait.until != "deleted" else ():
            if not await self._may_exist(target):
                self.warnings.append(
                    f"{awaited(target)} does not exist yet. Step {count} fails unless it does by "
                    "the end of the wait."
                )
        self._waits[count - 1].append(wait.model_copy(update={"targets": targets}))

    def added_to(self, steps: Sequence[PlanStep]) -> tuple[PlanStep, ...]:
        """The steps with their waits. Raises ``RejectedError`` if those can take too long."""
        planned = tuple(
            step.model_copy(update={"waits": tuple(self._needed(steps[: index + 1])) or None})
            for index, step in enumerate(steps)
        )
        total = sum(wait.seconds for step in planned for wait in step.waits or ())
        if total > MAX_WAIT_SECONDS:
            raise RejectedError(
                "Invalid",
                f"The waits can take {_duration(total)} in total, and the maximum is "
                f"{_duration(MAX_WAIT_SECONDS)}. Shorten a sleep or a --timeout, or remove a wait: "
                "each step is verified before the next one starts.",
            )
        return planned

    def _needed(self, so_far: Sequence[PlanStep]) -> Iterator[Wait]:
        """The waits after the last of these steps, except for rollouts that were verified."""
        for wait in self._waits[len(so_far) - 1]:
            numbers = [self._verified_by(target, so_far) for target in wait.targets]
            if wait.until != "rolledOut" or not all(numbers):
                yield wait
                continue
            self.notes.append(
                f"kubectl rollout status is left out, because step {max(numbers)} is verified "
                "anyway."
            )
            if timedelta(seconds=wait.seconds) > (timeout := self._verification.timeout):
                self.warnings.append(
                    f"rollout status would wait for {_duration(wait.seconds)}, but step "
                    f"{max(numbers)} fails after {format_duration(timeout)}. To allow more time, "
                    "propose it with --verify-timeout (spec.verify.timeout)."
                )

    def _verified_by(self, target: Target, so_far: Sequence[PlanStep]) -> int:
        """The number of the step whose verification waits for the rollout; 0 if there is none.

        After a step on another object, such as the deletion of a pod, the rollout has to be
        complete again.
        """
        for index in reversed(range(len(so_far))):
            step = so_far[index]
            rolls_out = any(change.field.startswith("spec.") for change in step.in_full)
            is_verified = (step.verified_after or 0) < len(so_far) and self._verification.enabled
            if step.described == target.described:
                return index + 1 if rolls_out and is_verified and not step.is_deletion else 0
            if step.target.kind != target.kind:
                break
        return 0

    async def _readable(self, target: Target) -> Target:
        """The target with the kind that the API server has."""
        try:
            target = as_named(target, await self._api.resource(target.kind, target.api_version))
            await matching(self._api, target)
        except ApiError as error:
            if is_transient(error):
                raise
            raise RejectedError(
                "Forbidden",
                f"The wait cannot read {awaited(target)}: {error}. Remove the wait, or ask an "
                "administrator to let the account get and list these objects.",
            ) from error
        return target

    async def _may_exist(self, target: Target) -> bool:
        """Whether it exists after the steps so far, or one of them can create such pods."""
        if any(_may_create(draft, target) for _, draft in self._builder.drafts):
            return True
        try:
            return bool(await matching(self._builder.view, target))
        except RejectedError:  # What an earlier step leaves is not known.
            return True


def _may_create(draft: Draft, pods: Target) -> bool:
    """Whether a step changes a workload whose pods have this name or these labels."""
    template = part(draft.after, "spec", "template")
    if pods.kind != "Pod" or not template or pods.namespace != draft.target.namespace:
        return False
    if pods.selector is None:
        return (pods.name or "").startswith(f"{draft.target.name}-")
    return matches(parse_selector(pods.selector), strings(template, "metadata", "labels"))


def _duration(seconds: int) -> str:
    return format_duration(timedelta(seconds=seconds))
