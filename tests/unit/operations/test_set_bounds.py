"""SetBounds: what it changes, and what it rejects."""

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.operations.model.risk import Risk
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from tests.support.for_each import for_each
from tests.support.harnesses.patch_operations import asked, done, undone
from tests.support.objects.workloads import autoscaler


def bounds(least: int, most: int) -> Operation:
    parameters = {"minReplicas": least, "maxReplicas": most}
    return asked("SetBounds", "HorizontalPodAutoscaler", setBounds=parameters)


def live(least: int = 1, most: int = 5, *, now: int = 0, scales: str = "Deployment") -> JsonObject:
    body = autoscaler("web", least, most)
    body["metadata"]["namespace"] = "shop"
    body["spec"]["scaleTargetRef"]["kind"] = scales
    return body | {"status": {"currentReplicas": now}}


def test_both_bounds_change_and_nothing_else() -> None:
    changes = [(each.field, each.before, each.after) for each in bounds(2, 9).changes(live())]
    assert changes == [("spec.minReplicas", "1", "2"), ("spec.maxReplicas", "5", "9")]
    assert done(bounds(2, 9), live())["spec"] == live(2, 9)["spec"]
    summary = bounds(2, 9).summary(live())
    where = "HorizontalPodAutoscaler shop/web"
    assert summary == f"Set the bounds of {where} from 1-5 replicas to 2-9 replicas"


def test_an_unchanged_bound_is_not_a_change() -> None:
    assert [each.field for each in bounds(1, 9).changes(live())] == ["spec.maxReplicas"]
    assert bounds(1, 5).changes(live()) == ()
    assert bounds(1, 5).undo(live()) is None
    assert bounds(1, 5).summary(live()).endswith("are already 1-5 replicas")
    without = live()
    del without["spec"]["minReplicas"]
    assert bounds(1, 5).changes(without) == ()


def test_undo_brings_the_old_bounds_back() -> None:
    assert undone(bounds(2, 9), live()) == live()


def test_bounds_that_no_request_could_set_are_not_brought_back() -> None:
    assert bounds(2, 9).undo(live(1, 10_001)) is None
    assert bounds(2, 9).undo(live(1, 10_000)) == bounds(1, 10_000)


def test_an_autoscaler_may_go_down_to_zero_where_the_api_server_allows_it() -> None:
    outcome = parse("kubectl set bounds hpa/web --min=0 --max=10")
    assert not isinstance(outcome, Rejection)
    assert done(bounds(0, 10), live())["spec"] == live(0, 10)["spec"]
    assert undone(bounds(2, 9), live(0, 5)) == live(0, 5)
    assert bounds(0, 10).risk(live())[0] is Risk.HIGH


def test_a_minimum_above_the_maximum_is_rejected() -> None:
    bounds(2, 2).check(live())
    with pytest.raises(RejectedError, match=r"\(9\) is larger than the maximum \(2\)"):
        bounds(9, 2).check(live())
    outcome = parse("set the bounds of autoscaler web to 9 and 2")
    assert isinstance(outcome, Rejection)
    assert "Lower the minimum or raise the maximum" in outcome.message


def test_the_replicas_above_the_new_maximum_are_affected() -> None:
    of = bounds(1, 3)
    affected = of.affected_pods(of.changes(live(now=4)), live(now=4))
    assert affected.disruption is not None
    assert (affected.disruption.workload.namespace, affected.disruption.pods) == ("shop", 1)
    assert "Services and budgets" in affected.unknown
    fewer = of.affected_pods(of.changes(live(now=3)), live(now=3))
    assert fewer.disruption is None


@for_each(("scales", "risk"), [("Deployment", Risk.MEDIUM), ("StatefulSet", Risk.HIGH)])
def test_setting_bounds_is_as_risky_as_scaling_the_workload(scales: str, risk: Risk) -> None:
    assert bounds(2, 9).risk(live(scales=scales))[0] is risk
