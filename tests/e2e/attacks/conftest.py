"""A place to attack: a namespace, a Deployment, and requests of the agent's that wait for signatures."""

import uuid
from collections.abc import Callable, Iterator

import pytest

from devcluster import Cluster, OperatorProcess
from tests.support.cluster.team import Team, temporary_team
from tests.support.cluster.users import JsonObject, Person
from tests.support.objects.workloads import workload

People = Callable[[str], Person]
Propose = Callable[..., str]
LABEL: JsonObject = {
    "type": "Label",
    "target": {"kind": "Deployment", "name": "web"},
    "label": {"set": {"tier": "web"}},
}


@pytest.fixture(scope="module")
def team(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A namespace with a Deployment and an executor service account, for the attacks of a file."""
    with temporary_team(cluster, operator, "all") as team:
        team.add(workload("Deployment"))
        yield team


@pytest.fixture(scope="module")
def people(team: Team) -> People:
    """A user in that namespace, by name."""
    return lambda user: Person(team.cluster, team.namespace, user)


@pytest.fixture(scope="module")
def proposed(team: Team, people: People) -> Propose:
    """Propose a label for the Deployment, wait for the plan, and return the request's name.

    Its risk is low unless `riskLevel` is set.
    """

    def propose(by: str = "agent", **spec: object) -> str:
        name = f"fix-{uuid.uuid4().hex[:8]}"
        given = {"operation": LABEL} | spec
        people(by).propose(name, **given).accepted()
        team.planned(name)
        return name

    return propose


def counted(team: Team, name: str, signed: str) -> None:
    """Wait until the operator has counted signatures, and so writes nothing more."""
    team.when(name, lambda status: status.get("signed") == signed, f"to be signed {signed}")


@pytest.fixture(scope="module")
def waiting(proposed: Propose) -> str:
    """One request that waits for two signatures, for attacks that have no effect."""
    return proposed(requiredSignatures=2)
