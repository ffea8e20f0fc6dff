"""An authorizer that has failed has not said no."""

import pytest

from countersign.cluster.access import is_allowed
from countersign.errors import ApiError, is_transient
from tests.support.fakes.connection import Server

FAILED = {"allowed": False, "evaluationError": "webhook timed out"}


async def test_a_review_without_a_decision_is_tried_again():
    with pytest.raises(ApiError, match="webhook timed out") as caught:
        await is_allowed(Server({"status": FAILED}), {})
    assert is_transient(caught.value)


@pytest.mark.parametrize("decision", [{"allowed": True}, {"denied": True}])
async def test_a_decision_counts_although_another_authorizer_has_failed(decision):
    assert await is_allowed(Server({"status": FAILED | decision}), {}) == ("allowed" in decision)
