"""The last part of ``propose --if-changed``: deleting what the files no longer have."""

from collections.abc import Sequence
from dataclasses import dataclass

from countersign.api.conditions import ConditionType
from countersign.cli.plugin.commands.proposed import check_not_denied
from countersign.cli.plugin.commands.wait import print_result, wait_for, wait_while
from countersign.cli.plugin.inputs.request_options import PlanWaitOptions
from countersign.cli.plugin.options import OutputOptions
from countersign.cli.plugin.output.run_log import RunLog, cleanup_failure
from countersign.cli.plugin.output.screen import Screen
from countersign.client import proposals
from countersign.client.api import Client
from countersign.client.errors import UnsuccessfulError
from countersign.client.goal import Goal
from countersign.client.releases import bodies
from countersign.client.releases.leftovers import Leftover, is_denied
from countersign.client.transport.decoding import read
from countersign.cluster.interface import JsonObject

_QUIET = OutputOptions()


@dataclass(frozen=True)
class Cleanup:
    """A request of its own, because a rollback of the release may need those objects."""

    client: Client
    until: PlanWaitOptions
    screen: Screen
    log: RunLog

    async def propose(
        self, release: JsonObject, leftovers: Sequence[Leftover]
    ) -> JsonObject | None:
        """Return the request that deletes the leftovers; None if none of them exists."""
        # Files list an object after those that it needs.
        body = bodies.cleanup(release, [leftover.target for leftover in reversed(leftovers)])
        if not any(leftover.is_seen for leftover in leftovers) and await self._are_gone(body):
            return None
        self.log.deleting(leftovers)
        return (await proposals.propose_once(self.client, body)).item

    async def follow(self, item: JsonObject, leftovers: Sequence[Leftover]) -> None:
        """Wait for the request. Raises ``UnsuccessfulError``, unless an approver has denied it."""
        client, until = self.client, self.until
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
            self.log.kept(request)
        else:
            if not self.log.is_for_programs:
                print_result(self.screen, request)

    async def _are_gone(self, body: JsonObject) -> bool:
        """Ask the operator, because the requester cannot read the objects."""
        dry_run = read(await proposals.propose(self.client, bodies.as_dry_run(body)))
        await wait_while(
            self.client,
            dry_run,
            lambda own: not own.phase.terminal,
            self.until.seconds,
            self.screen,
        )
        planned = (await self.client.request(dry_run.key)).status.condition(ConditionType.PLANNED)
        return planned is not None and planned.reason == "TargetNotFound"
