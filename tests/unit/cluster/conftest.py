"""The ports over a server with prepared answers."""

from collections.abc import AsyncIterator

import pytest
from kmock import RawHandler, Server
from kubernetes.aio.client import Configuration

from countersign.cluster.connection import Connection
from countersign.cluster.impersonation import KubernetesApi, KubernetesCluster
from countersign.cluster.transport.https import HttpsConnection
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from tests.support.fakes.api_server import EXECUTOR
from tests.support.virtual_time import FakeClock


@pytest.fixture
async def kmock(plain_http: None) -> AsyncIterator[RawHandler]:
    async with RawHandler() as handler, Server(handler):
        yield handler


@pytest.fixture
async def connection(kmock: RawHandler) -> AsyncIterator[Connection]:
    connection = HttpsConnection(Configuration(host=str(kmock.url).rstrip("/")), timeout=5)
    yield connection
    await connection.close()


@pytest.fixture
def api(connection: HttpsConnection) -> KubernetesApi:
    return KubernetesCluster(connection).acting_as(EXECUTOR)


@pytest.fixture
def status_writer(connection: Connection) -> KubernetesStatusWriter:
    return KubernetesStatusWriter(connection, FakeClock(), instance="operator-0")
