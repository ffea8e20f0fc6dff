"""What is learned from an executed request."""

import pytest

from countersign.api.tasks import TaskResult
from countersign.errors import ApiError
from countersign.incidents.backends import Backends
from countersign.incidents.repair import (
    ExecutedRequest,
    count_outcome,
    retry_conflicts,
    save_knowledge,
)
from tests.support.fakes.api_server import conflict
from tests.support.fakes.api_server.clients import FakeIncidentRepository
from tests.support.fakes.memory_store import MemoryStore
from tests.support.objects.builders import (
    after,
    approved,
    finished,
    operation,
    plan,
    playbook,
    request,
)
from tests.support.virtual_time import FakeClock


def executed(repository: FakeIncidentRepository) -> ExecutedRequest:
    """A restart after Playbook restart-web, which ended a minute ago."""
    repository.put(playbook(steps=[{"operation": operation().to_json()}]))
    by = finished(approved(request(playbook="restart-web"), plan(operation())))
    clock = FakeClock()
    clock.advance(seconds=60)
    return ExecutedRequest(
        by, Backends(repository.server, MemoryStore(), repository, clock, cluster_name="prod-eu")
    )


async def test_the_entry_of_an_execution_has_the_name_of_its_cluster() -> None:
    done = executed(FakeIncidentRepository())
    await save_knowledge(done)
    assert [each.cluster for each in await done.store.latest(2)] == ["prod-eu"]


async def test_a_playbook_was_last_used_when_its_execution_ended() -> None:
    repository = FakeIncidentRepository()
    result = await count_outcome(executed(repository))
    assert result.message == "Playbook restart-web: 1 of 1 succeeded."
    assert repository.playbooks["shop", "restart-web"].status.last_used == after(1.5)


async def test_an_object_that_keeps_changing_is_given_up_after_five_tries() -> None:
    tries = []

    async def task(of: ExecutedRequest) -> TaskResult:
        tries.append(of)
        raise conflict()

    with pytest.raises(ApiError):
        await retry_conflicts(task, executed(FakeIncidentRepository()))
    assert len(tries) == 5
