"""Plans the actions that change nothing, such as ``kubectl wait`` and ``sleep``.

They become waits before or after a step, or are left out with a note.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from countersign.api.approval_request_spec import Verify
from countersign.api.duration import format_duration
from countersign.cluster.interface import Api
from countersign.cluster.objects import matches, parse_selector, part, strings
from countersign.errors import RefusedError, RejectedError
from countersign.evidence.pods.waits import matching
from countersign.lifecycle.planning.dry_runs.dependencies import unavailable_workloads
from countersign.lifecycle.planning.dry_runs.dry_run import as_named
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.operations.model.operation import MAX_TARGETS, Draft
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.verified_rollouts import step_that_verifies
from countersign.operations.model.wait import (
    MAX_WAIT_SECONDS,
    MAX_WAIT_SECONDS_BEFORE,
    MAX_WAITS,
    Wait,
    awaited,
)
from countersign.parsing.runbook import Action

_FAMILIAR_CONDITIONS = frozenset(
    {"available", "bound", "complete", "completed", "failed", "progressing", "ready", "running"}
)
_CONDITIONS = {
    "Deployment": ("available", "progressing"),
    "Job": ("complete", "failed"),
    **dict.fromkeys(("Node", "Pod"), ("ready",)),
    **dict.fromkeys(("ConfigMap", "CronJob", "DaemonSet", "Ingress", "Namespace", "Secret"), ()),
    **dict.fromkeys(("PersistentVolume", "PersistentVolumeClaim", "ReplicaSet"), ()),
    **dict.fromkeys(("Service", "StatefulSet"), ()),
}
"""Which of the familiar conditions Kubernetes sets on a kind. Controllers can add other ones."""
_BEFORE = -1
"""The index under which the waits before the first step are collected."""


class WaitPlanner:
    """Collects the waits after each step. ``notes`` list what was left out.

    Nothing in a plan depends on the state of an object that only a wait names, because the
    requester may not be permitted to read it.
    """

    def __init__(self, api: Api, builder: PlanBuilder, verification: Verify) -> None:
        self._api, self._builder, self._verification = api, builder, verification
        self._waits: dict[int, list[Wait]] = defaultdict(list)
        self._named_timeouts: list[tuple[int, Wait]] = []
        self._uncounted_seconds = 0
        """The seconds of the waits that only confirm a verification. They count toward no limit."""
        self.own_timeouts: dict[int, int] = {}
        """The seconds that the command of a step allows it, by the index of the step."""
        self.notes: list[str] = []
        self.warnings: list[str] = []

    async def add(self, wait: Wait, action: Action) -> None:
        """Add a wait after the latest step, or before the first step if there is none yet.

        Consecutive checks that objects exist are merged. Raises ``RejectedError`` and ``ApiError``.
        """
        index = len(self._builder.drafts) - 1
        targets = tuple(
            filter(None, [await self._readable_target(t, action) for t in wait.targets])
        )
        if wait.targets and not targets:
            return
        wait, row = wait.model_copy(update={"targets": targets}), self._waits[index]
        self.warnings += _missing_condition_warnings(wait)
        self.warnings += self._deleted_object_warnings(wait)
        if action.names_timeout:
            self._named_timeouts.append((index, wait))
        if row and all(check.until == "exists" and not check.seconds for check in (row[-1], wait)):
            together = tuple(dict.fromkeys((*row[-1].targets, *targets)))
            if len(together) <= MAX_TARGETS:
                wait = row.pop().model_copy(update={"targets": together})
        row.append(wait)

    def added_to(self, steps: Sequence[PlanStep]) -> tuple[PlanStep, ...]:
        """Return the steps with their waits and timeouts.

        Raises ``RejectedError`` if there are too many waits, or if they can take too long.
        """
        before = tuple(self._waits[_BEFORE])
        after = [tuple(self._needed_waits(steps[: index + 1])) for index in range(len(steps))]
        _check_limits([before], MAX_WAIT_SECONDS_BEFORE)
        _check_limits(after, MAX_WAIT_SECONDS, self._uncounted_seconds)
        self.warnings += self._failing_rollout_warnings(before)
        return tuple(
            step.model_copy(
                update={
                    "waits_before": None if index else before or None,
                    "waits": after[index] or None,
                    "timeout_seconds": self.own_timeouts.get(index)
                    or self._longer_timeout(index, step),
                }
            )
            for index, step in enumerate(steps)
        )

    def _longer_timeout(self, index: int, step: PlanStep) -> int | None:
        """Return the seconds of a wait's ``--timeout``, if they extend a step's verification.

        Otherwise, return None. A wait applies to the steps that are verified right before it, and
        to those that change its objects.
        """
        draft, verification = self._builder.drafts[index][1], self._verification

        def is_for_step(after_step: int, wait: Wait) -> bool:
            """Whether a wait follows this step's verification, or names its target or its pods."""
            if after_step == (step.verified_after or index):
                return True
            return any(t.key == step.key or _may_create(draft, t) for t in wait.targets)

        named = (
            wait.seconds
            for at, wait in self._named_timeouts
            if at >= index and wait.seconds > verification.timeout.total_seconds()
            if is_for_step(at, wait)
        )
        is_verified = verification.enabled and step.operation.repeatable
        return max(named, default=None) if is_verified else None

    def _needed_waits(self, so_far: Sequence[PlanStep]) -> Iterator[Wait]:
        """Yield the waits after the last of these steps, except for redundant ones.

        A ``kubectl rollout status`` at the end of the plan is replaced by a note if its step is
        verified anyway. Before another step, such a wait stays, so that it can be repeated after a
        suspension.
        """
        for wait in self._waits[len(so_far) - 1]:
            verifier = step_that_verifies(wait, so_far) if self._verification.enabled else None
            if verifier is None or len(so_far) < len(self._builder.drafts):
                self._uncounted_seconds += 0 if verifier is None else wait.seconds
                yield wait
            else:
                self.notes.append(
                    f"kubectl rollout status is left out, because step {verifier + 1} is verified "
                    "anyway."
                )

    async def _readable_target(self, target: Target, action: Action) -> Target | None:
        """Check that the account can read a wait's target, and return it with its exact kind.

        If the account cannot, an optional check is left out with a warning, and the result is None.
        Any other check raises ``RejectedError``.
        """
        resource = await self._api.resource(target.kind, target.api_version)
        target = as_named(target, resource)
        try:
            await anext(matching(self._api, target), None)
        except RefusedError as error:
            if action.is_optional:
                self.warnings.append(
                    f"The request does not check that {awaited(target)} exists, because its "
                    "service account cannot read it. The later steps run anyway."
                )
                return None
            account, group = self._api.account, resource.api_version.rpartition("/")[0]
            plural = f"{resource.plural}.{group}".removesuffix(".")
            raise RejectedError(
                "Forbidden",
                f"The check cannot read {awaited(target)}: {error}. Ask an administrator to grant "
                f"{'get' if target.name else 'list'} on {plural} to the service account "
                f"{account.namespace}/{account.name}, or remove the check.",
            ) from error
        return target

    def _deleted_object_warnings(self, wait: Wait) -> Iterator[str]:
        """Yield a warning for each object of a wait that an earlier step deletes for good."""
        is_gone = {
            draft.target.key: operation.is_deletion
            and part(draft.live, "metadata").keys().isdisjoint({"finalizers", "ownerReferences"})
            for operation, draft in self._builder.drafts
        }
        for target in wait.targets if wait.until != "deleted" else ():
            if is_gone.get(target.key):
                yield (
                    f"An earlier step deletes {awaited(target)}. The request fails unless it "
                    "exists by the end of its check."
                )

    def _failing_rollout_warnings(self, before: Sequence[Wait]) -> Iterator[str]:
        """Yield a warning if a repair starts by waiting for the workload that it should repair."""
        names = {t.key for wait in before if wait.until == "rolledOut" for t in wait.targets}
        for name in sorted(names & unavailable_workloads(self._builder.drafts)):
            yield (
                f"{name} is not rolled out, and no step runs until it is. To repair it, propose "
                "the text without the first kubectl rollout status."
            )


def _missing_condition_warnings(wait: Wait) -> Iterator[str]:
    """Yield a warning if a wait names a condition that Kubernetes never sets on that kind."""
    name = (wait.condition or "").partition("=")[0]
    for kind in dict.fromkeys(target.group_kind for target in wait.targets):
        if kind in _CONDITIONS and name.lower() in _FAMILIAR_CONDITIONS - {*_CONDITIONS[kind]}:
            yield (
                f"Kubernetes never sets the condition {name} on the kind {kind}, so expect that "
                "wait to time out. Use kubectl rollout status, or --for=jsonpath."
            )


def _check_limits(rows: Sequence[Sequence[Wait]], limit: int, covered: int = 0) -> None:
    """Raise ``RejectedError`` if there are too many waits in a row, or they can take too long."""
    if any(len(row) > MAX_WAITS for row in rows):
        message = f"More than {MAX_WAITS} waits follow each other. Name several objects in one."
        raise RejectedError("Invalid", message)
    if (total := sum(wait.seconds for row in rows for wait in row) - covered) > limit:
        raise RejectedError(
            "Invalid",
            f"The waits can take {_duration(total)} in total, and the maximum is "
            f"{_duration(limit)}. Shorten a sleep or a --timeout, or use several requests.",
        )


def _may_create(draft: Draft, pods: Target) -> bool:
    """Whether a step changes a workload whose pods have this name or these labels."""
    template = part(draft.after, "spec", "template")
    if pods.kind != "Pod" or not template or pods.namespace != draft.target.namespace:
        return False
    if pods.selector is None:
        return (pods.name or "").startswith(f"{draft.target.name}-")
    return matches(parse_selector(pods.selector), strings(template, "metadata", "labels"))


def _duration(seconds: int) -> str:
    """Format a number of seconds as a duration, such as ``1m30s``."""
    return format_duration(timedelta(seconds=seconds))
