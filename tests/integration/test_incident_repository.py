"""The incident repository behaves the same on the real API server and on the fake one."""

import json
import uuid
from collections.abc import AsyncIterator
from dataclasses import dataclass
from typing import Any

import pytest

from countersign.api.incident import Incident, IncidentPhase
from countersign.api.playbook import PlaybookSpec, PlaybookState, PlaybookStep
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError, ConflictError
from countersign.incidents.playbooks import extended_playbook, extract_playbook, with_outcome
from countersign.incidents.repository import IncidentRepository
from countersign.incidents.status import opened, resolved
from countersign.stores.records import Frequency
from devcluster import Cluster
from tests.support.fakes.api_server.clients import FakeIncidentRepository
from tests.support.objects.builders import (
    LABELS,
    RESTART_WEB,
    after,
    approved,
    incident,
    operation,
    plan,
    request,
)
from tests.support.virtual_time import START

OPERATOR = ("countersign-system", "countersign-operator")
"""The operator's own account, which shows that its permissions are sufficient."""


@dataclass
class Repository:
    """The incident repository, and how others create what is in it."""

    incident_repository: IncidentRepository
    namespace: str
    cluster: Cluster | None = None

    async def made(self, name: str = "inc-2031", **spec: Any) -> Incident:
        of = incident(name=name, namespace=self.namespace, uid=str(uuid.uuid4()), **spec)
        if self.cluster is None:
            assert isinstance(self.incident_repository, FakeIncidentRepository)
            self.incident_repository.put(of)
        else:
            body = {
                "apiVersion": "countersign.dev/v1alpha1",
                "kind": "Incident",
                "metadata": {"name": name, "namespace": self.namespace},
                "spec": of.spec.to_json(),
            }
            self.cluster.kubectl("create", "-f", "-", input=json.dumps(body))
        found = await self.incident_repository.incident(self.namespace, name)
        assert found is not None
        return found

    async def proposed(self, name: str = "restart-web") -> str:
        """Its UID."""
        of = request(name=name, namespace=self.namespace, action=RESTART_WEB)
        if self.cluster is None:
            assert isinstance(self.incident_repository, FakeIncidentRepository)
            self.incident_repository.put(of)
            return of.metadata.uid
        body = {
            "apiVersion": "countersign.dev/v1alpha1",
            "kind": "ApprovalRequest",
            "metadata": {"name": name, "namespace": self.namespace},
            "spec": {"action": RESTART_WEB},
        }
        made = self.cluster.kubectl("create", "-o", "json", "-f", "-", input=json.dumps(body))
        return str(json.loads(made.stdout)["metadata"]["uid"])


@pytest.fixture(params=["in memory", "on the API server"])
async def repository(
    request: pytest.FixtureRequest,
) -> AsyncIterator[Repository]:
    namespace = f"incidents-{uuid.uuid4().hex[:8]}"
    if request.param == "in memory":
        yield Repository(FakeIncidentRepository(), namespace)
        return
    cluster: Cluster = request.getfixturevalue("cluster")
    cluster.kubectl("create", "namespace", namespace)
    place = await load_context(str(cluster.service_account_kubeconfig(*OPERATOR)))
    connection = HttpsConnection(place.configuration, timeout=30.0)
    yield Repository(IncidentRepository(connection), namespace, cluster)
    await connection.close()


async def test_a_missing_object_is_none(repository: Repository) -> None:
    assert await repository.incident_repository.incident(repository.namespace, "inc-1") is None
    assert (
        await repository.incident_repository.playbook(repository.namespace, "restart-web") is None
    )
    assert await repository.incident_repository.request(repository.namespace, "restart-web") is None


async def test_a_request_is_read_as_it_was_made(repository: Repository) -> None:
    of = await repository.proposed()
    found = await repository.incident_repository.request(repository.namespace, "restart-web")
    assert found is not None
    assert (found.metadata.uid, found.spec.action) == (of, RESTART_WEB)


async def test_an_incident_is_read_as_it_was_made(repository: Repository) -> None:
    of = await repository.made()
    assert of.spec == incident().spec
    assert of.spec.signals[0].labels == LABELS
    assert of.phase is IncidentPhase.OPEN


async def test_the_whole_life_of_an_incident_is_kept_word_for_word(repository: Repository) -> None:
    of = await repository.made()
    written = await repository.incident_repository.write_incident(
        of, opened(of, Frequency(1, 2, 3), [], START)
    )
    status = resolved(written, approved(request(), plan()), RESTART_WEB, after(60))
    written = await repository.incident_repository.write_incident(written, status)
    again = await repository.incident_repository.incident(repository.namespace, "inc-2031")
    assert again == written
    assert written.status == status.model_copy(update={"uid": of.metadata.uid})


async def test_a_status_is_written_into_the_very_object_that_was_read_or_not_at_all(
    repository: Repository,
) -> None:
    of = await repository.made()
    first = await repository.incident_repository.write_incident(
        of, opened(of, Frequency(), [], START)
    )
    late = resolved(of, approved(request(), plan()), RESTART_WEB, START)
    with pytest.raises(ApiError) as caught:
        await repository.incident_repository.write_incident(of, late)
    assert isinstance(caught.value, ConflictError)
    assert await repository.incident_repository.incident(repository.namespace, "inc-2031") == first


async def test_an_unchanged_status_is_not_written(repository: Repository) -> None:
    of = await repository.made()
    written = await repository.incident_repository.write_incident(
        of, opened(of, Frequency(), [], START)
    )
    same = await repository.incident_repository.write_incident(written, written.status)
    assert same.metadata.resource_version == written.metadata.resource_version


def drawn(name: str = "inc-2031", score: int | None = None) -> PlaybookSpec:
    by = approved(request(), plan(operation()))
    of = incident(name=name, effectiveness_score=score)
    of = of.model_copy(update={"status": resolved(of, by, RESTART_WEB, START)})
    found = extract_playbook(of, by, START)
    assert found is not None
    return found[1]


async def test_a_playbook_is_made_once(repository: Repository) -> None:
    made = await repository.incident_repository.create_playbook(
        repository.namespace, "restart-web", drawn()
    )
    assert made.spec == drawn()
    assert made == await repository.incident_repository.playbook(
        repository.namespace, "restart-web"
    )
    with pytest.raises(ApiError) as caught:
        await repository.incident_repository.create_playbook(
            repository.namespace, "restart-web", drawn()
        )
    assert isinstance(caught.value, ConflictError)


async def test_a_playbook_grows_and_its_steps_stay(repository: Repository) -> None:
    made = await repository.incident_repository.create_playbook(
        repository.namespace, "restart-web", drawn()
    )
    more = extended_playbook(made.spec, drawn("inc-3000", score=5))
    assert more is not None
    written = await repository.incident_repository.extend_playbook(made, more)
    assert written.spec == more
    assert written.spec.state is PlaybookState.APPROVED
    assert written.spec.source_incidents == ("inc-2031", "inc-3000")
    with pytest.raises(ApiError) as caught:
        await repository.incident_repository.extend_playbook(
            made, more.model_copy(update={"title": "late"})
        )
    assert isinstance(caught.value, ConflictError)
    others = (PlaybookStep(operation=operation(replicas=0)),)
    with pytest.raises(ApiError, match="steps of a playbook cannot be changed"):
        await repository.incident_repository.extend_playbook(
            written, more.model_copy(update={"steps": others})
        )


async def test_symptoms_that_are_no_longer_there_go(repository: Repository) -> None:
    made = await repository.incident_repository.create_playbook(
        repository.namespace, "restart-web", drawn()
    )
    fewer = made.spec.model_copy(update={"symptoms": {"alertname": "X"}, "category": None})
    assert (await repository.incident_repository.extend_playbook(made, fewer)).spec == fewer


async def test_executions_are_counted_in_the_very_playbook(repository: Repository) -> None:
    made = await repository.incident_repository.create_playbook(
        repository.namespace, "restart-web", drawn()
    )
    status = with_outcome(made, "one", after(60), success=True)
    written = await repository.incident_repository.write_playbook(made, status)
    assert written.status == status.model_copy(update={"uid": made.metadata.uid})
    with pytest.raises(ApiError) as caught:
        await repository.incident_repository.write_playbook(
            made, with_outcome(made, "two", after(90), success=True)
        )
    assert isinstance(caught.value, ConflictError)
    assert (await repository.incident_repository.write_playbook(written, written.status)) == written


async def test_a_playbook_may_hold_what_users_did_over_ssh(repository: Repository) -> None:
    spec = drawn().model_copy(update={"steps": (PlaybookStep(ssh="ssh node-7 reboot"),)})
    assert (
        await repository.incident_repository.create_playbook(repository.namespace, "reboot", spec)
    ).spec == spec


async def test_what_users_have_retired_is_found_and_nothing_else(repository: Repository) -> None:
    steps = (PlaybookStep(operation=operation()),)
    for name, state in (("old", PlaybookState.RETIRED), ("new", PlaybookState.DRAFT)):
        spec = PlaybookSpec(state=state, steps=steps)
        await repository.incident_repository.create_playbook(repository.namespace, name, spec)
    found = await repository.incident_repository.list_playbooks(
        repository.namespace, PlaybookState.RETIRED
    )
    assert [each.metadata.name for each in found] == ["old"]
    assert (
        await repository.incident_repository.list_playbooks("elsewhere", PlaybookState.RETIRED)
        == []
    )
