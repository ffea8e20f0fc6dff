"""RestartRollout: what it changes, and what it rejects."""

from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest

from countersign.errors import RejectedError
from countersign.operations.restart_rollout import RESTARTED_AT
from tests.support.for_each import for_each
from tests.support.objects.builders import operation, workload
from tests.support.objects.builders import step as step_of
from tests.support.virtual_time import START

FIELD = f"spec.template.metadata.annotations[{RESTARTED_AT}]"
ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}
REFUSED: dict[str, tuple[str, dict[str, Any], str]] = {
    "a paused Deployment": ("Deployment", {"paused": True}, "resume its rollout first"),
    "a StatefulSet that replaces no pods": ("StatefulSet", ON_DELETE, "Delete its pods"),
    "a DaemonSet that replaces no pods": ("DaemonSet", ON_DELETE, "Delete its pods"),
}
ALLOWED: dict[str, tuple[str, dict[str, Any]]] = {
    "a Deployment": ("Deployment", {}),
    "a Deployment that was paused once": ("Deployment", {"paused": False}),
    "a StatefulSet": ("StatefulSet", {"updateStrategy": {"type": "RollingUpdate"}}),
    "a DaemonSet": ("DaemonSet", {}),
}


@for_each("what", REFUSED)
def test_a_restart_that_would_replace_no_pod_is_rejected(what: str) -> None:
    kind, spec, words = REFUSED[what]
    with pytest.raises(RejectedError, match=words) as caught:
        operation(kind).check(workload(kind, **spec))
    assert caught.value.reason == "Invalid"
    assert f"{kind} shop/web" in str(caught.value)


@for_each("what", ALLOWED)
def test_a_restart_that_replaces_pods_is_allowed(what: str) -> None:
    kind, spec = ALLOWED[what]
    operation(kind).check(workload(kind, **spec))


def test_the_patch_is_the_same_for_the_same_approval_however_often_it_is_made() -> None:
    approved_at = datetime(2026, 3, 1, 12, 0, 0, 999_999, tzinfo=UTC)
    in_taipei = approved_at.astimezone(timezone(timedelta(hours=8)))
    patch = {
        "spec": {
            "template": {"metadata": {"annotations": {RESTARTED_AT: "2026-03-01T12:00:00.999999Z"}}}
        }
    }
    for moment in (approved_at, approved_at, in_taipei):
        assert operation().patch(None, moment) == patch


def test_another_approval_restarts_again() -> None:
    later = START + timedelta(milliseconds=1)
    assert operation().patch(None, START) != operation().patch(None, later)


def test_two_patches_share_nothing() -> None:
    first = operation().patch(None, START)
    first["spec"]["template"]["metadata"]["annotations"]["other"] = "x"
    assert "other" not in str(operation().patch(None, START))


def test_the_change_is_from_the_last_restart() -> None:
    fresh, again = workload(), workload(template_annotations={RESTARTED_AT: "2026-02-01T00:00:00Z"})
    [first] = operation().changes(fresh)
    [second] = operation().changes(again)
    assert (first.field, first.before) == (FIELD, None)
    assert (second.field, second.before) == (FIELD, "2026-02-01T00:00:00Z")
    assert first.after == second.after == "the time of the approval"


def test_a_template_without_metadata_is_restarted_too() -> None:
    for template in ({}, {"metadata": {}}, {"metadata": {"annotations": None}}):
        live = workload()
        live["spec"]["template"] = template
        [change] = operation().changes(live)
        assert change.before is None


def test_a_restart_replaces_an_annotation_of_any_length() -> None:
    live = workload(template_annotations={RESTARTED_AT: "x" * 100_000})
    [change] = operation().changes(live)
    assert change.before is not None
    assert change.before.startswith("xxx")


def test_a_restart_cannot_be_undone() -> None:
    assert operation().undo(workload()) is None


def test_progress_follows_the_rollout() -> None:
    live = workload()
    assert (
        step_of(operation()).operation.progress(step_of(operation()).planned, live).state == "done"
    )
    live["status"]["updatedReplicas"] = 0
    assert (
        step_of(operation()).operation.progress(step_of(operation()).planned, live).state
        == "underway"
    )
