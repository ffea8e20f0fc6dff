"""Earlier listed commands are read only if they can limit a command, and delay no other request."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cluster.connection import Call
from countersign.lifecycle.approval.policy_cache import PolicyCache
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.api_server.selectors import fields_match
from tests.support.harnesses.listed_commands import DF, LISTS, proposed
from tests.support.harnesses.operation import pod
from tests.support.harnesses.policy_watch import Harness, PolicyServer
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import START, approved, planned, policy_body
from tests.support.virtual_time import in_virtual_time

JsonObject = dict[str, Any]
WEEK = {"rateLimit": {"count": 20, "per": "168h"}}
FOR_COMMANDS = policy_body("commands", match={"operations": ["Exec"]}, **WEEK)
COMMANDS = 20


class History(PolicyServer):
    """Has one change and many listed commands, which it returns while ``answers`` is set."""

    def __init__(self, command: ApprovalRequest, *policies: JsonObject) -> None:
        super().__init__(approvalpolicies=[policy_body("lists", **LISTS), *policies])
        body = body_of(command)
        body["status"]["completedOn"] = str(START.date())
        copies = (body | {"metadata": body["metadata"] | {"uid": str(n)}} for n in range(COMMANDS))
        self.requests = [body_of(approved()), *copies]
        self.fetched = 0
        self.answers = asyncio.Event()

    async def request(self, call: Call) -> JsonObject:
        if not call.path.endswith("/approvalrequests"):
            return await super().request(call)
        fields = dict(call.query)["fieldSelector"]
        found = [
            r for r in self.requests if fields_match(fields, "approvalrequests", r, custom=True)
        ]
        if len(found) == COMMANDS:
            await self.answers.wait()
        self.fetched += len(found)
        return {"items": found}


@asynccontextmanager
async def watching(server: History) -> AsyncIterator[PolicyCache]:
    harness = Harness(server)
    running = asyncio.create_task(harness.watch.run())
    await asyncio.sleep(5)
    yield harness.policy_cache
    running.cancel()
    await asyncio.gather(running, return_exceptions=True)


@in_virtual_time
async def test_a_long_rate_limit_for_all_operations_reads_no_listed_commands() -> None:
    server = History((await proposed()).request, policy_body("week", **WEEK))
    server.answers.set()
    async with watching(server) as cache:
        assert (cache.synced, server.fetched, len(cache.snapshot().past)) == (True, 1, 1)


@in_virtual_time
async def test_a_limit_for_commands_has_all_earlier_ones() -> None:
    server = History((await proposed()).request, FOR_COMMANDS)
    server.answers.set()
    async with watching(server) as cache:
        assert len(cache.snapshot().past) == 1 + COMMANDS


@in_virtual_time
async def test_only_a_command_waits_until_the_earlier_commands_are_read() -> None:
    server = History((await proposed()).request, FOR_COMMANDS)
    async with watching(server) as cache:
        command = ReconcilerHarness(action=DF)
        command.cluster.put(pod())
        command.policies.context = cache.context
        planning = asyncio.create_task(command.reconcile())
        change = asyncio.create_task(cache.context(planned()))
        await asyncio.sleep(5)
        assert (change.done(), planning.done()) == (True, False)
        server.answers.set()
        await planning
        while (await command.reconcile()).status is not None:
            pass
        assert command.phase is Phase.PENDING
        assert "rate limit of 20" in command.request.status.message
