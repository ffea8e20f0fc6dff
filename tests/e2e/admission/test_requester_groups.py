"""The API server checks ``spec.requesterGroups``, by which the operator judges an undo."""

import pytest

from devcluster import Cluster
from tests.support.cluster.admission import ACTION, accepted, create, forbidden

pytestmark = [pytest.mark.core, pytest.mark.oldest]

UNDO = {"action": ACTION, "undoes": "other", "requestedBy": "alice"}


def test_you_can_list_only_your_own_groups(cluster: Cluster, namespace: str) -> None:
    claimed = {**UNDO, "requesterGroups": ["sre", "system:masters"]}
    assert "You are not in system:masters." in forbidden(
        create(cluster, namespace, "alice", claimed)
    )
    accepted(create(cluster, namespace, "alice", {**UNDO, "requesterGroups": ["sre"]}))


def test_an_administrator_can_restore_an_undo(cluster: Cluster, namespace: str) -> None:
    """No policy approves a request with ``submittedBy``, so its groups grant nothing."""
    copy = {**UNDO, "requesterGroups": ["sre"], "submittedBy": "admin"}
    accepted(create(cluster, namespace, "admin", copy))
