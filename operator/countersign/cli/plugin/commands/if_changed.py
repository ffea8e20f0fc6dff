"""The option ``--if-changed`` of ``propose``: carries out the answers of ``answer_for``."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.cli.plugin.commands.proposed import check_not_denied
from countersign.cli.plugin.commands.wait import print_result, wait_for, wait_while, write_latest
from countersign.cli.plugin.inputs.action_source import Proposed
from countersign.cli.plugin.inputs.request_options import PlanWaitOptions
from countersign.cli.plugin.options import OutputOptions
from countersign.cli.plugin.output.run_log import RunLog, cleanup_failure, failure_message
from countersign.cli.plugin.output.screen import Screen
from countersign.client import proposals
from countersign.client.api import Client
from countersign.client.errors import UnsuccessfulError, WaitTimeoutError
from countersign.client.goal import Goal
from countersign.client.proposing import installation_hooks
from countersign.client.proposing.manifests import short_name
from countersign.client.releases import bodies, other_requests
from countersign.client.releases.answer import (
    Answer,
    Await,
    Cancel,
    DeleteFirst,
    EndedBadly,
    Follow,
    NotHealthy,
    Pass,
    Propose,
    Repeat,
    Situation,
    answer_for,
    is_under_way,
)
from countersign.client.releases.runs import History, Run, goal_for, is_denied, name_after
from countersign.client.transport.decoding import read
from countersign.client.waiting import patiently
from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import digest_of
from countersign.operations.model.leftover import Leftover
from countersign.operations.model.plan import Plan

_PAUSES = (5, 10, 15)
"""Seconds before each further dry run while pods are starting, as they do after autoscaling."""
_QUIET = OutputOptions()


@dataclass
class IfChanged:
    """One run. The ``unchanged`` objects, by name, have been left out of what is ``proposed``.

    Its methods raise ``UnsuccessfulError`` if the release has not reached the goal.
    """

    client: Client
    proposed: Proposed
    unchanged: Sequence[str]
    until: PlanWaitOptions
    screen: Screen
    output: OutputOptions
    _given: JsonObject = field(init=False)
    """The body without the restarts that the run adds."""
    _run: Run = field(init=False)
    _dry_run: ApprovalRequest = field(init=False)
    _own: list[ApprovalRequest] = field(default_factory=list)
    _reported: JsonObject | None = None
    """The request that a program gets as the output, unless the run proposes one."""

    def __post_init__(self) -> None:
        left_out = {*map(short_name, self.proposed.hooks), *self.unchanged}
        self._log = RunLog(self.screen, left_out, is_for_programs=self.output.for_programs)

    async def has_answered(self) -> bool:
        """Answer without a new request if possible, or else complete ``body`` and return False."""
        try:
            await self._begin()
            answer = await self._final_answer()
            if isinstance(answer, Propose):
                self._reported = None
                self.proposed.body.update(bodies.with_restarts(self._given, answer.restarts))
            return isinstance(answer, Pass)
        finally:
            if self._reported is not None and self.output.for_programs:
                await write_latest(self.client, self._reported, self.screen, self.output)

    def goal_of(self, item: JsonObject) -> Goal:
        """Return how far one of the run's requests has to come."""
        return goal_for(read(item), self.until.goal)

    async def confirm(self, request: ApprovalRequest) -> None:
        """Check the release again, after the request for ``body`` has reached the goal."""
        if await self._goes_on_after(request):
            await self._final_answer()

    async def _begin(self) -> None:
        release, arguments = self.until.release, None
        if release is None:  # A digest reveals no path of the requester's machine.
            arguments = (
                digest_of(sorted(self.proposed.arguments)) if self.proposed.arguments else None
            )
            release = name_after((await self.client.who()).name, arguments)
        self._given = bodies.of_run(self.proposed.body, release, arguments)
        body = bodies.as_dry_run(self._given)
        self._reported = await proposals.propose(self.client, body)
        self._dry_run = await self._ended(self._reported)
        self._run = Run.starting_with(self._dry_run, self._plan)
        self._given = bodies.started(self._given, self._run)
        installation_hooks.check_with_plan(self.proposed.hooks, self._plan)

    async def _final_answer(self) -> Propose | Pass:
        """Carry out answers until the run passes, fails, or needs its first request."""
        pauses = iter(_PAUSES)
        while True:
            situation = await patiently(self._situation)
            answer = answer_for(situation)
            if _is_progressing(answer) and (pause := next(pauses, None)):
                await asyncio.sleep(pause)
                answer = Repeat()
            if not isinstance(answer, Cancel | Await | Repeat):
                self._log.answer(answer, situation, self._dry_run)
            if final := await self._carry_out(answer):
                return final

    async def _carry_out(self, answer: Answer) -> Propose | Pass | None:
        """Return None if the run has to ask again."""
        match answer:
            case Cancel(requests):
                await self._cancel(requests)
            case Await(request):
                await self._await(request)
                await self._repeat_dry_run()
            case Repeat():
                await self._repeat_dry_run()
            case Follow(request) | EndedBadly(request):  # Following the latter reports its failure.
                return None if await self._follow(request.to_json()) else Pass()
            case Propose(restarts) if self._own:
                body = bodies.only_restarts(self._given, restarts)
                await self._follow((await proposals.propose_once(self.client, body)).item)
            case DeleteFirst(leftovers):
                if not await self._delete(leftovers):
                    raise UnsuccessfulError(failure_message(answer, self._own))
                await self._repeat_dry_run()
            case Pass(_, leftovers) if leftovers:
                await self._delete(leftovers)
                return answer
            case Propose() | Pass():
                return answer
            case _:
                raise UnsuccessfulError(failure_message(answer, self._own))
        return None

    async def _situation(self) -> Situation:
        client, run, dry_run, plan = self.client, self._run, self._dry_run, self._plan
        recent = await other_requests.recent_requests(client, run, dry_run)
        own = {request.metadata.uid for request in self._own}
        others = [request for request in recent if request.metadata.uid not in own]
        history = History()
        if plan.leftovers or not (plan.does_more_than_hooks or self._own):
            history = await other_requests.history_of(client, run, dry_run, recent)
        goal = self.until.goal if self.until.wait else None
        return Situation(run, plan, goal, others, self._own, history)

    async def _delete(self, leftovers: Sequence[Leftover]) -> bool:
        """Propose a deletion, wait for it as for a release, and return whether it has succeeded.

        It is a request of its own, because a rollback of the release may need those objects. An
        approver's denial is no error.
        """
        client, until = self.client, self.until
        self._log.deleting(leftovers)
        item = (await proposals.propose_once(client, bodies.cleanup(self._given, leftovers))).item
        self._reported = self._reported if self._own else item
        # What is deleted has no health.
        goal = {Goal.HEALTHY: Goal.END}.get(until.goal, until.goal) if until.wait else Goal.PLANNED
        try:
            request = await wait_for(
                client, item, goal, until.seconds, self.screen, _QUIET, shown_plans=set()
            )
            check_not_denied(request)
        except UnsuccessfulError as error:
            if not is_denied(request := await client.request(read(item).key)):
                raise UnsuccessfulError(cleanup_failure(error, leftovers)) from error
            self._log.kept(request)
            return False
        if not self.output.for_programs:
            print_result(self.screen, request)
        return request.phase is Phase.SUCCEEDED

    async def _cancel(self, requests: Sequence[ApprovalRequest]) -> None:
        for request in requests:
            cancel = partial(other_requests.cancel_superseded, self.client, request, self._dry_run)
            if await patiently(cancel):
                self._log.canceled(request)

    async def _await(self, request: ApprovalRequest) -> None:
        self._log.awaiting(request)
        try:
            await wait_while(self.client, request, is_under_way, self.until.seconds, self.screen)
        except WaitTimeoutError as error:
            raise WaitTimeoutError(f"{error} Run this command again after it has ended.") from None

    async def _follow(self, item: JsonObject) -> bool:
        """Wait for a request, print its result, and return whether the run goes on."""
        self._reported, until = item, self.until
        if not until.wait:
            return False
        goal = self.goal_of(item)
        ended = await wait_for(
            self.client, item, goal, until.seconds, self.screen, _QUIET, shown_plans=set()
        )
        if not self.output.for_programs:
            print_result(self.screen, ended)
        return await self._goes_on_after(ended)

    async def _goes_on_after(self, request: ApprovalRequest) -> bool:
        """Repeat the dry run after a request of the run, unless its result is all that counts."""
        self._own.append(request)
        # What was left over before the approval may belong to another release by now.
        has_leftovers = request.phase is Phase.SUCCEEDED and bool(self._plan.leftovers)
        is_checked = self.until.goal is Goal.HEALTHY or has_leftovers
        if not (is_checked and bodies.only_files(self._given, self._own)):
            return False
        await self._repeat_dry_run()
        return True

    async def _repeat_dry_run(self) -> None:
        given = (self._own and bodies.only_files(self._given, self._own)) or self._given
        body = bodies.as_dry_run(given)
        item = await patiently(partial(proposals.propose, self.client, body))
        if not self._own:
            self._reported = item
        self._dry_run = await self._ended(item)

    async def _ended(self, dry_run: JsonObject) -> ApprovalRequest:
        seconds = self.until.seconds
        return await wait_for(self.client, dry_run, Goal.END, seconds, self.screen, _QUIET)

    @property
    def _plan(self) -> Plan:
        if (plan := self._dry_run.status.plan) is None:
            raise UnsuccessfulError(f"{self._dry_run.key} has ended without a plan.")
        return plan


def _is_progressing(answer: Answer) -> bool:
    seen = answer.seen if isinstance(answer, NotHealthy) else None
    return seen is not None and seen.health == Health.PROGRESSING
