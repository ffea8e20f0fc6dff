"""A new operator knows what was taken back, without reading it at its start."""

from datetime import UTC, datetime, timedelta

import pytest

from countersign.api.approval_request_status import SETBACK_STATE
from tests.support.cluster.audit_trail import now
from tests.support.cluster.team import Team

RELEASE = "kubectl set image deployment/web main=example/web:2"


@pytest.mark.extended
def test_the_warning_survives_a_restart_and_ten_other_requests(cluster, start_operator, audit):
    team, first = Team.new(cluster, "all"), start_operator("first")
    team.deploy(replicas=1)
    team.settled()
    team.executed("monday", action=RELEASE)
    team.executed("night", action="kubectl rollout undo deployment/web")
    for number in range(10):
        team.executed(f"other-{number}", action=f"kubectl label deployment/web n{number}=1")
    assert first.terminate() == 0
    # A new operator does not read it, as after days. The unit tests let those days pass.
    aged = {"completedOn": str((datetime.now(UTC) - timedelta(days=6)).date())}
    team.by("admin").merge(
        "ApprovalRequest", team.namespace, "night", {"status": aged}, sub="status"
    ).accepted()

    # The search for what has expired runs on a timer, which this postpones.
    moment = now()
    start_operator("second", env={"COUNTERSIGN_SWEEP_SECONDS": "3600"})
    team.propose("scale", action="kubectl scale deployment/web --replicas=2")
    team.planned("scale")
    assert not [asked for asked in audit.by_operator(since=moment) if SETBACK_STATE in asked.uri]

    moment = now()
    team.propose("sunday", action=RELEASE)
    assert team.planned("sunday")["plan"]["setback"]["request"] == "night"
    asked = audit.for_requests_in(team.namespace, since=moment)
    [listed] = [a for a in asked if (a.verb, a.resource) == ("list", "approvalrequests")]
    assert SETBACK_STATE in listed.uri
