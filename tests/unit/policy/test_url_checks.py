"""What a policy can say about URLs, and what that adds to a plan."""

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.safeguards import Safeguards
from countersign.policy.approval_policy import parse_policy
from countersign.policy.explain import described_safeguards
from countersign.policy.summary import added_safeguards
from tests.support.objects.urls import INVALID, VALID


def parsed(*checks):
    named = [{"name": "cart"} | check for check in checks]
    return parse_policy({"metadata": {"name": "shop"}, "spec": {"require": {"urlChecks": named}}})


def safeguards(*checks):
    return Safeguards(url_checks=[check.planned for check in parsed(*checks).require.url_checks])


@pytest.mark.parametrize("check", VALID, ids=str)
def test_a_valid_url_is_planned_as_written(check):
    assert [planned.url for planned in safeguards(check).url_checks] == [check["url"]]


@pytest.mark.parametrize(("check", "message"), INVALID, ids=str)
def test_an_invalid_url_makes_the_policy_invalid_without_being_repeated(check, message):
    problem = parsed(check).problem
    assert message in problem
    assert "s3cr3t" not in problem


def test_the_checks_of_several_policies_add_up_to_a_limit():
    first = safeguards(*({"name": f"page-{n}", "url": f"http://web/{n}"} for n in range(8)))
    first.combined(first).ensure_fits()
    with pytest.raises(RejectedError, match=r"9 URL checks .* maximum is 8"):
        first.combined(safeguards({"url": "http://web/cart"})).ensure_fits()


def test_summaries_name_the_check():
    check = {"url": "http://web/cart"}
    assert added_safeguards(parsed(check)) == "checks cart"
    assert safeguards(check).checks_summary == "; checks URLs (cart)"
    assert list(described_safeguards(safeguards(check), has_rollback=False)) == [
        "check cart: http://web/cart must answer no worse than before"
    ]
