"""The plans of earlier releases have today's form once they are read."""

import pytest

from countersign.api.approval_request import ApprovalRequest
from tests.support.objects.builders import item
from tests.support.releases.stored_objects import for_each_stored, stored_objects

WARNING = "Flux will overwrite this change."


def with_plan(**fields):
    body = item()
    body["status"]["plan"] |= fields
    return ApprovalRequest.model_validate(body).status.plan


@for_each_stored("ApprovalRequest")
def test_a_stored_plan_keeps_its_digest_and_has_no_older_form(name):
    if (plan := ApprovalRequest.model_validate(stored_objects()[name]).status.plan) is None:
        return
    assert plan.digest == stored_objects()[name]["status"]["plan"]["digest"]
    for step in plan.steps:
        assert not step.target.name.startswith("requires-countersign")
        assert step.affects is not None
        assert not any(wait.exists for wait in (*(step.waits or ()), *(step.waits_before or ())))


@pytest.mark.slow
def test_a_check_that_an_object_exists_stays_one():
    name = "ApprovalRequest checks/pending of 0.11.0"
    request = ApprovalRequest.model_validate(stored_objects()[name])
    assert [wait.until for wait in request.status.plan.steps[0].waits_before] == ["exists"]


def test_warnings_that_are_only_text_are_shown_as_they_were_written():
    assert [notice.written for notice in with_plan(warnings=[WARNING]).all_notices] == [WARNING]


def test_they_are_about_a_controller_unless_the_plan_lists_those():
    assert with_plan(warnings=[WARNING]).may_be_reverted
    assert not with_plan(warnings=[WARNING], managedBy=[]).may_be_overwritten
    assert not with_plan().may_be_overwritten
