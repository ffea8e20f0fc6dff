"""The API server stops during an execution and starts again."""

import asyncio
import time
from collections.abc import Callable, Iterator

import pytest

from countersign.cluster.connection import Call
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError, is_transient
from devcluster import Cluster
from devcluster.operator_process import NAMESPACE, SERVICE_ACCOUNT
from tests.chaos.conftest import StartOperator
from tests.chaos.crowd import Crowd, numbered
from tests.chaos.history import APPROVALS, History, is_a_life
from tests.chaos.moments import CARRYING_OUT, Footsteps, chance

pytestmark = pytest.mark.extended

TOGETHER = 20
PATIENT = {"limit": 10, "delay": "2s"}
SHORT = 5.0
"""Seconds without an API server that a Lease of 15 s must outlive: it is given up 10 s after the
last renewal, which may be 3 s old when the server goes, and a last try may just have begun."""


@pytest.fixture(autouse=True)
def _ready_for_the_next_test(cluster: Cluster) -> Iterator[None]:
    """A new API server rejects requests until its mutating policies know our schemas."""
    yield
    cluster.install(cluster.project_manifests)


@pytest.mark.parametrize("end", [Cluster.stop_apiserver, Cluster.kill_apiserver])
def test_nothing_is_lost_or_executed_twice_when_the_api_server_restarts(
    cluster: Cluster, start_operator: StartOperator, end: Callable[[Cluster], None]
) -> None:
    dice, names = chance(), numbered(TOGETHER)
    assert cluster.audit_log is not None
    operator = start_operator(f"left-alone-{end.__name__}")
    first = operator.pid
    with (
        Crowd.gathered(cluster, names) as crowd,
        History(cluster, APPROVALS.format(namespace=crowd.namespace)) as history,
    ):
        crowd.propose(*names, retry=PATIENT)
        crowd.when_all_planned(*names)
        steps = Footsteps(cluster.audit_log)
        crowd.sign(*names)
        moment = dice.randint(1, CARRYING_OUT * TOGETHER // 2)
        steps.wait_for(moment, or_until=lambda: False)
        steps.close()
        gone = time.monotonic()
        try:
            end(cluster)
        finally:
            cluster.start_apiserver()
        away = time.monotonic() - gone
        short = away < SHORT

        def revive() -> None:
            if not operator.alive():  # It has given its Lease up: a Deployment starts it again.
                assert not short, operator.log_path.read_text()[-2000:]
                operator.start()

        crowd.when_all_ended(*names, meanwhile=revive)
        crowd.assert_each_took_effect_once(*names)
    assert [name for name in names if not is_a_life(history.phases(name))] == []
    stayed = operator.pid == first
    print(f"The API server was away for {away:.1f} s; the operator stayed: {stayed}.")
    assert stayed or not short
    assert operator.terminate() == 0


async def test_each_error_of_a_starting_api_server_is_transient(cluster: Cluster) -> None:
    """Until it has loaded its roles, it forbids everything, including /readyz."""
    context = await load_context(
        str(cluster.service_account_kubeconfig(NAMESPACE, SERVICE_ACCOUNT))
    )
    connection = HttpsConnection(context.configuration, timeout=30.0)
    call, errors = Call("GET", APPROVALS.format(namespace=NAMESPACE)), []
    cluster.kill_apiserver()
    starting = asyncio.create_task(asyncio.to_thread(cluster.start_apiserver))

    async def keep_asking() -> None:
        while not starting.done():
            try:
                await connection.request(call)
            except ApiError as error:
                errors.append(error)

    try:
        await asyncio.gather(starting, *(keep_asking() for _ in range(TOGETHER)))
    finally:
        await connection.close()
    assert errors
    assert {str(error) for error in errors if not is_transient(error)} == set()
