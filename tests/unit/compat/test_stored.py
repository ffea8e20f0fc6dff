"""What users of any release have stored is read whole, and has the same names and digests."""

import base64
import gzip
import json
from datetime import UTC, datetime
from typing import Any

import pytest
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.cli.plugin.output.details import details
from countersign.client.records import audit
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.playbooks import playbook_name
from countersign.lifecycle.approval.used_approvals import UsedApprovals
from tests.support.fakes.connection import Server
from tests.support.harnesses.terminals import plain
from tests.support.objects.builders import NOW
from tests.support.releases.released import RELEASES
from tests.support.releases.stored import FOLDER, key_of, stored
from tests.support.releases.stored_objects import MODELS, for_each_stored, stored_objects

PARAMETERS = {"operation", "undo"}
"""In these, parameters are in a field that is named after the operation, and read on their own."""


def test_every_release_has_its_commit_and_what_it_stores() -> None:
    assert set(RELEASES) == {each.name for each in FOLDER.iterdir()}


@for_each_stored()
def test_every_field_of_an_object_is_read(name: str) -> None:
    item = stored_objects()[name]
    model = MODELS[item["kind"]]
    model.model_validate(item)
    unread: list[tuple[Any, ...]] = []
    try:
        model.model_validate(
            {part: item.get(part, {}) for part in ("spec", "status")}, extra="forbid"
        )
    except ValidationError as error:
        unread = [each["loc"] for each in error.errors() if each["type"] == "extra_forbidden"]
    assert [each for each in unread if each[-2] not in PARAMETERS] == []


@for_each_stored("ApprovalRequest")
def test_what_users_have_approved_is_read_as_it_was_written(name: str) -> None:
    """``operations/test_plans.py`` tests how an execution compares stored plans."""
    plan = ApprovalRequest.model_validate(stored_objects()[name]).status.plan
    read = plan.to_json()["steps"] if plan is not None else []
    written = stored_objects()[name].get("status", {}).get("plan", {}).get("steps", [])
    written = [each for each in written if "requires-countersign" not in each["target"]["name"]]
    for part in ("changes", "target", "format", "effect"):
        assert [each.get(part) or [] for each in read] == [each.get(part, []) for each in written]


@for_each_stored("ApprovalRequest")
def test_a_request_is_shown_and_exported(name: str) -> None:
    request = ApprovalRequest.model_validate(stored_objects()[name])
    assert request.key in plain(details(request, NOW))
    assert request.metadata.name in audit.row(request)


@for_each_stored("Playbook")
def test_a_learned_playbook_is_found_again_by_its_name(name: str) -> None:
    playbook = Playbook.model_validate(stored_objects()[name])
    if playbook.spec.source_incidents:
        alert = playbook.spec.symptoms["alertname"]
        assert playbook_name(alert, playbook.spec.steps) == playbook.metadata.name


@for_each_stored("Incident")
def test_an_anomaly_has_the_same_key(name: str) -> None:
    incident = Incident.model_validate(stored_objects()[name])
    assert incident.status.anomaly is not None
    assert anomaly_key(incident.spec) == incident.status.anomaly.key


@pytest.mark.slow
async def test_an_approval_from_git_that_a_release_has_used_counts_for_no_other_request() -> None:
    objects = {key_of(item): item for item in stored("objects", "0.12.0")}
    memory = objects["ConfigMap countersign-system/countersign-used-approvals.git"]
    first = objects["ApprovalRequest git/restart"]
    again = first | {"metadata": first["metadata"] | {"uid": "created-again"}}
    given_at = datetime.fromisoformat(first["spec"]["signatures"][0]["date"]).replace(tzinfo=UTC)
    used = UsedApprovals(Server(memory, memory), "countersign-system")
    results = [
        await used.claim(ApprovalRequest.model_validate(item), "alice", given_at, given_at)
        for item in (first, again)
    ]
    assert results == ["Remembered", "Used"]


@pytest.mark.slow
def test_the_record_that_the_answers_of_0_12_0_are_about_is_compressed() -> None:
    """``tests/compat/test_recorded.py`` asks for it, so that it reads the compressed format."""
    objects = {key_of(item): item for item in stored("objects", "0.12.0")}
    batches = objects["ConfigMap countersign-system/countersign-knowledge-old-0001"]["binaryData"]
    [entries] = (batch for key, batch in batches.items() if key.endswith(".entry"))
    [entry] = json.loads(gzip.decompress(base64.b64decode(entries))).values()
    assert json.loads(entry)["request"] == "repair"
