"""The control plane and the operator that tests share: one of each for a pytest worker."""

import functools
import gc
import os
import signal
import ssl
from collections.abc import Generator, Iterator

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.configuration import set_hypothesis_home_dir

from devcluster import Cluster, OperatorProcess, Options, start
from devcluster.programs.binaries import cache_root
from devcluster.system.tools import find_tool
from tests.support.cluster.audit_trail import AuditTrail
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import Team, temporary_team

# A busy machine must not fail a test. ``max_examples`` is a percentage of a property's count. Only
# "random" varies the examples, so that a change does not fail because of an older bug.
_UNTIMED = settings(
    deadline=None,
    suppress_health_check=[HealthCheck.too_slow],
    max_examples=100,
    derandomize=True,
)
settings.register_profile("thorough", _UNTIMED)
settings.register_profile("third", _UNTIMED, max_examples=33)  # CI, for every commit
settings.register_profile("brief", _UNTIMED, max_examples=5)  # ``make test`` outside of CI
settings.register_profile("random", _UNTIMED, max_examples=1000, derandomize=False)
settings.load_profile("thorough")
OPERATOR_ENV = {"COUNTERSIGN_SWEEP_SECONDS": "5", "COUNTERSIGN_REVERT_CHECK_SECONDS": "10"}


def pytest_configure() -> None:
    if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
        # A shell does that to its background jobs. Their children would ignore Ctrl-C as well.
        signal.signal(signal.SIGINT, signal.default_int_handler)
    # Hypothesis takes seconds to find the constants in our source, unless it has stored them.
    set_hypothesis_home_dir(cache_root() / "hypothesis")
    os.environ["COUNTERSIGN_DOWNLOAD"] = "0"
    # The plugin uses the first kubectl that it finds. Let it be the one of the other tests.
    os.environ["PATH"] = os.pathsep.join((str(find_tool("kubectl").parent), os.environ["PATH"]))


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Keep the garbage collector from repeatedly scanning modules and thousands of tests.

    They live until the end. Garbage from the tests is still collected, but less often.
    """
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.set_threshold(20_000)
        gc.enable()


_one_context = functools.cache(ssl.create_default_context)


@pytest.fixture
def plain_http(monkeypatch: pytest.MonkeyPatch) -> None:
    """Read the machine's certificates once and not for each connection: nothing here needs them."""
    monkeypatch.setattr(ssl, "create_default_context", lambda **_: _one_context())


@pytest.fixture(scope="session")
def cluster() -> Iterator[Cluster]:
    """A real API server with everything of ``manifests/cluster`` installed; no operator.

    The users have roles only in the namespaces of teams.
    """
    with start(Options(audit=True, commands=True)) as running:
        set_cluster_wide_roles(running, granted=False)
        yield running


def _with_cluster_wide_roles(cluster: Cluster) -> Iterator[None]:
    """The users also have the roles of ``devcluster/users.yaml``, which `setup` does not bind.

    They can then read workloads, policies and the knowledge base, and rate incidents and playbooks.
    """
    set_cluster_wide_roles(cluster, granted=True)
    yield
    set_cluster_wide_roles(cluster, granted=False)


cluster_wide_roles = pytest.fixture(_with_cluster_wide_roles, name="cluster_wide_roles")
cluster_wide_roles_in_module = pytest.fixture(
    _with_cluster_wide_roles, scope="module", name="cluster_wide_roles_in_module"
)


@pytest.fixture(scope="session")
def operator(cluster: Cluster) -> OperatorProcess:
    """The operator as its own process, under its own service account and RBAC."""
    return cluster.start_operator(env=OPERATOR_ENV)


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A namespace of the test's own, with an executor service account; the operator runs."""
    with temporary_team(cluster, operator) as team:
        yield team


@pytest.fixture
def audit(cluster: Cluster) -> AuditTrail:
    """The requests to the API server, and their users."""
    if cluster.audit_log is None:
        pytest.skip("an existing cluster writes its audit log elsewhere")
    return AuditTrail(cluster.audit_log)
