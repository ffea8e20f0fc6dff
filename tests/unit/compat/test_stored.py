"""What users of any release have stored is read whole, and has the same names and digests."""

from typing import Any

import pytest
from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.playbooks import playbook_name
from tests.support.for_each import for_each
from tests.support.releases.released import RELEASES
from tests.support.releases.stored import FOLDER
from tests.support.releases.stored_objects import MODELS, STORED, names

PARAMETERS = {"operation", "undo"}
"""In these, parameters are in a field that is named after the operation, and read on their own."""


def test_every_release_has_its_commit_and_what_it_stores() -> None:
    assert set(RELEASES) == {each.name for each in FOLDER.iterdir()}


@pytest.mark.slow
@for_each("name", STORED)
def test_every_field_of_an_object_is_read(name: str) -> None:
    item = STORED[name]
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


@pytest.mark.slow
@for_each("name", names("ApprovalRequest"))
def test_what_users_have_approved_is_read_as_it_was_written(name: str) -> None:
    """``operations/test_plans.py`` tests how an execution compares stored plans."""
    plan = ApprovalRequest.model_validate(STORED[name]).status.plan
    read = plan.to_json()["steps"] if plan is not None else []
    written = STORED[name].get("status", {}).get("plan", {}).get("steps", [])
    written = [each for each in written if "requires-countersign" not in each["target"]["name"]]
    for part in ("changes", "target", "format", "effect"):
        assert [each.get(part) or [] for each in read] == [each.get(part, []) for each in written]


@for_each("name", [name for name in names("Playbook") if "sourceIncidents" in STORED[name]["spec"]])
def test_a_learned_playbook_is_found_again_by_its_name(name: str) -> None:
    playbook = Playbook.model_validate(STORED[name])
    alert = playbook.spec.symptoms["alertname"]
    assert playbook_name(alert, playbook.spec.steps) == playbook.metadata.name


@for_each("name", names("Incident"))
def test_an_anomaly_has_the_same_key(name: str) -> None:
    incident = Incident.model_validate(STORED[name])
    assert incident.status.anomaly is not None
    assert anomaly_key(incident.spec) == incident.status.anomaly.key
