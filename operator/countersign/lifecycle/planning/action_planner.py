"""Turns the actions of a request into the steps, checks and notes of its plan."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.interface import Cluster
from countersign.errors import ApiError, RejectedError
from countersign.lifecycle.planning import hooks
from countersign.lifecycle.planning.actions import in_action, parse_actions
from countersign.lifecycle.planning.dry_runs import explained, split
from countersign.lifecycle.planning.needed_restarts import NeededRestarts
from countersign.lifecycle.planning.plan_builder import PlanBuilder
from countersign.lifecycle.planning.target_lookup import look_up
from countersign.lifecycle.planning.waits import WaitPlanner
from countersign.operations.model.operation import Operation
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

    async def add_all(self, wanted: Iterator[Wanted]) -> None:
        """Add each command of the request to the plan: as a step, a check, or a note."""
        request, builder, waits = self.request, self.builder, self.waits
        for action in parse_actions(request):
            first = len(builder.drafts)
            with in_action(request, action.entry + 1):
                if isinstance(action.meaning, ReadOnly):
                    waits.notes.append(action.meaning.note)
                elif isinstance(action.meaning, Wait):
                    await waits.add(action.meaning.in_namespace(request.metadata.namespace), action)
                elif action.ignores_missing:
                    await self._add_if_found(*next(wanted))
                else:
                    await self._add(*next(wanted))
                if seconds := action.own_timeout:
                    waits.own_timeouts |= dict.fromkeys(range(first, len(builder.drafts)), seconds)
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

    async def _add(self, operation: Operation, undone: str | None) -> None:
        """Add the steps of one action."""
        if operation.values_from and undone is None:
            message = "Only kubectl countersign undo can restore saved values."
            raise RejectedError("Invalid", message)
        await self._check_account(operation, undone)
        operation = await look_up(self.request, operation, self.builder.view)
        first = len(self.builder.drafts)
        if operation.has_hooks and undone is None:
            await self._add_with_hooks(operation)
        else:
            await self._add_steps(operation, undone)
        if operation.manifest:
            self.builder.verify_together(first)

    async def _add_with_hooks(self, apply: Operation) -> None:
        request, builder = self.request, self.builder
        for placed in await hooks.in_order(request, apply, builder.view):
            first = len(builder.drafts)
            if deletion := await hooks.deletion_before(request, placed, builder.view):
                await self._add(deletion, None)
            with hooks.with_advice(placed):
                await self._add_steps(placed.operation, None)
            builder.mark_as_hook(first, placed.hook)

    async def _add_steps(self, operation: Operation, undone: str | None) -> None:
        """Dry-run an operation on each of its targets, and add a step for each."""
        request, builder = self.request, self.builder
        async for on_one in split(request, operation, builder.view):
            if await self.restarts.is_needless(on_one, builder.drafts):
                note = f"{on_one.one.described} has its settings, so its restart is left out."
                self.waits.notes.append(note)
                continue
            own = on_one.as_reverse() if undone else on_one.for_request(request.metadata.uid)
            await builder.add(request, own, undone)

    async def _check_account(self, operation: Operation, undone: str | None) -> None:
        account = replace(
            self.request.service_account, operation=operation.type, undone_operation=undone
        )
        try:
            await self.cluster.acting_as(account).check_account()
        except ApiError as error:
            raise explained(self.request, operation, error) from error
