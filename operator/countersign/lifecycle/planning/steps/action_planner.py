"""Turns the actions of a request into the steps, checks and notes of its plan."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, RejectedError
from countersign.lifecycle.planning.dry_runs.actions import in_action, parse_actions
from countersign.lifecycle.planning.dry_runs.dry_run import explained, split
from countersign.lifecycle.planning.dry_runs.leftovers import Leftovers
from countersign.lifecycle.planning.dry_runs.new_users import UsersOutsideUndo
from countersign.lifecycle.planning.dry_runs.target_lookup import look_up
from countersign.lifecycle.planning.steps import hooks
from countersign.lifecycle.planning.steps.needed_restarts import NeededRestarts
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.lifecycle.planning.steps.stages import Placed, Stage, stages_of
from countersign.lifecycle.planning.steps.waits import WaitPlanner
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.wait import Wait, awaited
from countersign.parsing.runbook import ReadOnly

type Wanted = tuple[Operation, str | None]
"""An operation, and the type of the operation that it undoes."""


@dataclass(frozen=True)
class ActionPlanner:
    """Adds to ``builder`` and ``waits``. Raises ``RejectedError``, and ``ApiError`` for a retry."""

    cluster: Cluster
    request: ApprovalRequest
    builder: PlanBuilder
    waits: WaitPlanner
    restarts: NeededRestarts
    users: UsersOutsideUndo
    leftovers: Leftovers
    _last_hooks: list[tuple[int, Stage]] = field(default_factory=list)
    """The hooks that follow a manifest and are not added yet, with the number of its action."""
    _kept: list[str] = field(default_factory=list)
    """For each deletion that an undo leaves out, who uses the object."""

    async def add_all(self, wanted: Iterator[Wanted]) -> None:
        """Add each command of the request to the plan: as a step, a check, or a note."""
        request, builder, waits = self.request, self.builder, self.waits
        for action in parse_actions(request):
            meaning = action.meaning
            # A smoke test has to meet the pods that read the new settings.
            if not (isinstance(meaning, Operation) and self.restarts.is_added(meaning)):
                await self._add_last_hooks()
            first = len(builder.drafts)
            with in_action(request, action.entry + 1):
                if isinstance(meaning, ReadOnly):
                    waits.notes.append(meaning.note)
                elif isinstance(meaning, Wait):
                    await waits.add(meaning.in_namespace(request.metadata.namespace), action)
                elif action.ignores_missing:
                    await self._add_if_found(*next(wanted))
                else:
                    later = await self._add(*next(wanted))
                    self._last_hooks.extend((action.entry + 1, stage) for stage in later)
                if seconds := action.own_timeout:
                    waits.own_timeouts |= dict.fromkeys(range(first, len(builder.drafts)), seconds)
        await self._add_last_hooks()
        if not builder.drafts and self._kept:
            message = f"{self._kept[0]} To delete it anyway, propose kubectl delete."
            raise RejectedError("Invalid", message)
        if not builder.drafts:
            message = "None of the objects to delete exists, so there is nothing to approve."
            raise RejectedError("TargetNotFound", message)

    async def _add_if_found(self, operation: Operation, undone: str | None) -> None:
        """Add a deletion step for each target that exists, and a note for each other."""
        for target in operation.all_targets:
            try:
                await self._add(operation.on(target), undone)
            except RejectedError as error:
                if error.reason != "TargetNotFound":
                    raise
                note = f"{awaited(target)} does not exist, so its deletion is left out."
                self.waits.notes.append(note)

    async def _add(self, operation: Operation, undone: str | None) -> list[Stage]:
        """Add the steps of one action, except the hooks that come last. Returns those."""
        if operation.values_from and undone is None:
            message = "Only kubectl countersign undo can restore saved values."
            raise RejectedError("Invalid", message)
        await self._check_account(operation, undone)
        operation = await look_up(self.request, operation, self.builder.view)
        if undone is not None or not operation.has_stages:
            first = len(self.builder.drafts)
            await self._add_steps(operation, undone)
            if operation.manifest:
                self.builder.verify_together(first)
            return []
        objects = operation.split(self.request.metadata.namespace)
        is_new = await hooks.is_installation(self.request, objects, self.builder.view)
        stages = stages_of(objects, is_installation=is_new)
        for stage in (stage for stage in stages if stage.phase is not HookPhase.AFTER):
            await self._add_stage(stage)
        return [stage for stage in stages if stage.phase is HookPhase.AFTER]

    async def _add_last_hooks(self) -> None:
        for number, stage in self._last_hooks:
            with in_action(self.request, number):
                await self._add_stage(stage)
        self._last_hooks.clear()

    async def _add_stage(self, stage: Stage) -> None:
        request, builder = self.request, self.builder
        if stage.is_gate:
            builder.add_gate()
        # Without verification, nothing shows that the Jobs have ended, and need no hook anymore.
        for placed in stage.deleted if request.spec.verify.enabled else ():
            await self._add_deletion(placed, stage.phase)
        for placed in stage.written:
            with hooks.with_advice(placed):
                if await hooks.has_last_run(request, placed, builder.view):
                    await self._add_deletion(placed, stage.phase)
        start = len(builder.drafts)
        for placed in stage.written:
            first = len(builder.drafts)
            with hooks.with_advice(placed):
                await self._add_steps(placed.operation, None)
            builder.mark_as_hook(first, placed.hook)
        builder.verify_together(start)
        # The restarts that a run adds to the ordinary objects can be a part of their repair.
        if stage.is_gate and stage.phase is not HookPhase.TOGETHER:
            builder.add_gate()

    async def _add_deletion(self, hook: Placed, phase: HookPhase) -> None:
        first = len(self.builder.drafts)
        await self._add(OPERATIONS["DeleteResource"](target=hook.operation.one), None)
        self.builder.mark_as_hook(first, phase)

    async def _add_steps(self, operation: Operation, undone: str | None) -> None:
        """Dry-run an operation on each of its targets, and add a step for each."""
        request, builder = self.request, self.builder
        async for on_one in split(request, operation, builder.view):
            if await self.restarts.is_needless(on_one, builder.drafts):
                note = f"{on_one.one.described} has its settings, so its restart is left out."
                self.waits.notes.append(note)
                continue
            if undone and (why := await self.users.against(on_one)):
                self._kept.append(why)
                self.waits.notes.append(why)
                continue
            own = on_one.as_reverse() if undone else on_one.for_request(request.metadata.uid)
            if own.manifest and own.one in self.leftovers.freed:
                own = own.with_parameters(force_conflicts=True)
            await builder.add(request, own, undone)

    async def _check_account(self, operation: Operation, undone: str | None) -> None:
        account = replace(
            self.request.service_account, operation=operation.type, undone_operation=undone
        )
        try:
            await self.cluster.acting_as(account).check_account()
        except ApiError as error:
            raise explained(self.request, operation, error) from error
