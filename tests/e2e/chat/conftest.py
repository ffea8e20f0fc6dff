import pytest

from tests.support.cluster.chat import running_chat


@pytest.fixture(scope="module")
def chat(cluster, tmp_path_factory):
    with running_chat(cluster, tmp_path_factory.mktemp("chat")) as running:
        yield running
