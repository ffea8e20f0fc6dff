"""The operator follows a link to another namespace only if admission has checked it."""

import pytest

from countersign.incidents.links import QUALIFIED_NAME
from countersign.incidents.status import incident_name
from tests.support.objects.builders import request
from tests.support.objects.manifests import MANIFESTS


def test_the_policy_and_the_operator_use_the_same_pattern() -> None:
    policy = (MANIFESTS / "cluster/admission/validating/incident-links.yaml").read_text()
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
