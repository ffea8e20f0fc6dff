"""An admission policy has checked a request only if it was in effect at the request's creation."""

from datetime import UTC, datetime
from typing import Any

import pytest

from countersign.cluster.admission import was_checked
from countersign.incidents.links import LINK_POLICY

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
