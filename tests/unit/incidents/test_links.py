"""The operator follows a link to another namespace only if admission has checked it."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from countersign.incidents.links import LINK_POLICY, QUALIFIED_NAME, was_checked
from countersign.incidents.status import incident_name
from tests.support.objects.builders import request
from tests.support.objects.manifests import MANIFESTS

CREATED = datetime(2026, 11, 27, 12, 0, 10, tzinfo=UTC)


def installed(second: int = 0, action: str = "Deny", policy: str = LINK_POLICY) -> dict[str, Any]:
    return {
        "metadata": {"creationTimestamp": f"2026-11-27T12:00:{second:02}Z"},
        "spec": {"policyName": policy, "validationActions": [action]},
    }


@pytest.mark.parametrize(
    ("policy", "binding", "expected"),
    [
        (installed(5), installed(5), True),
        (installed(6), installed(), False),
        (installed(), installed(6), False),
        ({}, installed(), False),
        (installed(), {}, False),
        (installed(), installed(action="Warn"), False),
        (installed(), installed(policy="another"), False),
    ],
)
def test_the_policy_and_a_denying_binding_must_be_older_than_the_request(
    policy: dict[str, Any], binding: dict[str, Any], expected: bool
) -> None:
    assert was_checked(LINK_POLICY, CREATED, policy, binding) is expected


def test_the_policy_and_the_operator_use_the_same_pattern() -> None:
    policy = (MANIFESTS / "cluster/admission/validating/incident-links.yaml").read_text("utf-8")
    assert f".matches('{QUALIFIED_NAME.pattern}')" in policy


@pytest.mark.parametrize(
    ("written", "linked"),
    [
        ("pay/INC-1", "pay/inc-1"),
        ("shop/inc-1", "inc-1"),
        ("pay/..", None),
        # The policy does not check these, so they must not become links by normalization.
        ("PAY/inc-1", None),
        (" pay/inc-1", None),
        ("pay/inc-1\n", None),
        ("pay/inc-\N{KELVIN SIGN}", None),
        ("a/pay/inc-1", None),
    ],
)
def test_only_what_the_policy_checks_is_a_link(written: str, linked: str | None) -> None:
    assert incident_name(request(incident=written), "") == linked
