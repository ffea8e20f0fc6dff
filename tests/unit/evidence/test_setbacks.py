"""Which plans bring back what was taken back, which are outdated, and how that is worded."""

import pytest

from countersign.evidence.related_requests import related
from countersign.evidence.setbacks import SETBACK_PERIOD, compare, setback_period_of
from countersign.i18n.language import ENGLISH
from countersign.operations.model.change import HIDDEN, Change
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.view.setback import setback_text
from tests.support.objects.builders import after, request, step
from tests.support.objects.setbacks import (
    DAY,
    HOUR,
    back,
    image,
    ran,
    returning,
    rolled_back,
    setting,
    undone,
    variable,
)

BAD = (image(2), variable("fast"))
RELEASE = rolled_back("release-12", setting(*BAD))
RESTARTED = "spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]"
ROUTINE = [
    Change(field="spec.replicas", before="3", after="9"),
    Change(field="spec.maxReplicas", before="3", after="9"),
    Change(field="spec.unschedulable", after="true"),
    Change(field="spec.suspend", before="false", after="true"),
    Change(field="spec.paused", after="true"),
    Change(field=RESTARTED, after="2026-12-01T10:00:00Z"),
    Change(field="metadata.labels[helm.sh/chart]", before="web-1", after="web-2"),
    Change(field="spec.template.metadata.annotations[checksum/config]", after="abc"),
    variable(HIDDEN, name="PASSWORD"),
]


def compared(steps, *others, at=2 * HOUR, proposed=None, **spec):
    created = after(at if proposed is None else proposed)
    return compare(request(created=created, **spec), steps, others, after(at))


def warning(steps, *others, at=2 * HOUR, **spec):
    setback = compared(steps, *others, at=at, **spec).setback
    return setback and setback_text(setback, ENGLISH, after(at))


def test_the_warning_says_what_when_and_why():
    assert warning([setting(*BAD)], RELEASE) == (
        "Brings back image 2. Request release-12 was rolled back 2 hours ago, because the URL cart "
        "failed."
    )


@pytest.mark.parametrize(
    ("changes", "is_warned"),
    [
        pytest.param((*BAD, variable("1", name="OTHER")), True, id="all and more"),
        pytest.param(BAD[:1], True, id="nothing but some"),
        pytest.param((BAD[0], *ROUTINE), True, id="some, with routine changes"),
        pytest.param((image(2, old=5), variable("fast", old="slow")), True, id="from other values"),
        pytest.param((image(3), variable("fast")), False, id="a corrected image"),
        pytest.param((image(2), variable("slow")), False, id="a corrected variable"),
        pytest.param(ROUTINE, False, id="an empty set"),
    ],
)
def test_a_plan_brings_back_all_values_or_nothing_but_some(changes, is_warned):
    assert bool(warning([setting(*changes)], RELEASE)) == is_warned


@pytest.mark.parametrize("change", ROUTINE, ids=lambda change: change.field)
def test_routine_changes_are_not_remembered(change):
    original = undone(ran("up", setting(change)), "down")
    assert original.status.memory is None
    assert warning([setting(change)], original, rolled_back("again", setting(change))) is None


def test_the_same_values_in_another_object_are_no_setback():
    assert warning([setting(*BAD, name="worker")], RELEASE) is None


def test_a_request_of_another_namespace_is_never_named():
    assert warning([setting(*BAD)], RELEASE, namespace="billing") is None


def test_a_number_matches_whether_or_not_the_operation_quotes_it():
    assert warning([setting(variable('"5"'))], rolled_back("a", setting(variable("5"))))


@pytest.mark.parametrize(("days", "is_warned"), [(6, True), (7.9, True), (8, False)])
def test_the_memory_lasts_eight_days(days, is_warned):
    assert bool(warning([setting(*BAD)], RELEASE, at=days * DAY)) == is_warned
    assert RELEASE.status.memory.until == after(0) + SETBACK_PERIOD


def test_only_what_a_rollback_has_really_removed_counts():
    partly = rolled_back("a", setting(*BAD), restored=BAD[1:])
    assert warning([setting(image(2))], partly) is None
    assert warning([setting(variable("fast"))], partly).startswith("Brings back env MODE = fast.")
    kept = ran("kept", setting(*BAD), phase="Failed")
    assert (setback_period_of(kept), warning([setting(*BAD)], kept)) == (None, None)


def test_a_rollback_counts_before_its_request_has_ended():
    assert rolled_back("a", setting(*BAD), phase="Executing").status.memory.state == "Active"


def test_a_later_success_with_the_values_ends_the_warning():
    again = ran("again", setting(*BAD), at=HOUR, tries_again=True)
    assert warning([setting(*BAD)], RELEASE, again) is None


@pytest.mark.parametrize(
    "again",
    [
        pytest.param(
            ran("b", setting(*BAD), at=HOUR, tries_again=True, phase="Failed"), id="fails"
        ),
        pytest.param(
            ran("b", setting(*BAD), at=HOUR, tries_again=True, phase="Executing"), id="runs"
        ),
        pytest.param(ran("b", setting(*BAD), at=-HOUR, tries_again=True), id="earlier"),
        pytest.param(
            ran("b", setting(*BAD), at=HOUR, tries_again=True, progress={"steps": []}), id="dry run"
        ),
    ],
)
def test_nothing_else_ends_it(again):
    assert "release-12" in warning([setting(*BAD)], RELEASE, again)


def test_after_a_corrected_release_only_the_other_values_are_remembered():
    corrected = [setting(image(3), variable("fast"))]
    assert compared(corrected, RELEASE).tries_again
    others = (RELEASE, ran("corrected", *corrected, at=HOUR, tries_again=True))
    assert warning([setting(variable("fast"))], *others) is None
    assert warning([setting(image(2, old=3), variable("1", name="OTHER"))], *others)


def test_a_release_without_the_workload_that_has_failed_is_corrected():
    web, worker = setting(image(2)), setting(image(2), name="worker")
    settings = setting(Change(field="data.a", after="b"), name="settings", kind="ConfigMap")
    failure = {"cause": "Unhealthy", "step": 1}
    release = rolled_back("release", settings, web, worker, failure=failure)
    assert warning([worker], release) is None
    assert warning([web], release)
    assert warning([settings, worker], release)  # The settings may be what has broken web.
    assert warning([worker], rolled_back("unexplained", web, worker))


def test_another_migration_corrects_the_settings_that_were_rolled_back_before_it():
    def job(name, tag):
        new = Change(field=NEW_OBJECT, after=f"Job shop/{name}")
        planned = setting(new, image(tag), name=name, kind="Job")
        return planned.model_copy(
            update={"target": planned.target.model_copy(update={"uid": None})}
        )

    settings = setting(Change(field="data.a", after="b"), name="settings", kind="ConfigMap")
    failure = {"cause": "Unhealthy", "step": 1}
    release = rolled_back("release", settings, job("migrate-2", 2), failure=failure)
    assert warning([settings, job("migrate-3", 3)], release) is None
    assert warning([settings, job("migrate-3", 2)], release)
    assert warning([settings], release)


def test_a_running_undo_counts_and_gives_its_reason():
    undo = ran(
        "repair", setting(back(image(2))), undoes="monday", description="Slow", phase="Executing"
    )
    assert warning([setting(image(2))], undo) == (
        "Brings back image 2. Request monday was undone 2 hours ago by request repair. The reason "
        "given was “Slow”."
    )


def test_the_original_has_the_value_that_the_plan_of_its_undo_hides():
    change = Change(field="data.pool", before=f"{HIDDEN} version 1", after="9")
    reverse = Change(field="data.pool", before=f"{HIDDEN} version 2", after=HIDDEN)
    planned = [setting(change, kind="ConfigMap")]
    undo = ran("repair", setting(reverse, kind="ConfigMap"), undoes="monday")
    assert warning(planned, undone(ran("monday", *planned), "repair"), undo) == (
        "Brings back pool = 9. Request monday was undone 2 hours ago by request repair."
    )


def test_an_undo_that_was_rolled_back_has_taken_nothing_from_the_original():
    undo = rolled_back("repair", setting(back(image(2))), undoes="monday")
    assert warning([setting(image(2, old=3))], undo) is None


def test_a_second_rollout_undo_brings_back_what_the_first_has_removed():
    first = ran("night", returning(back(image(2))))
    assert warning([returning(image(2))], first, at=90) == (
        "Brings back image 2. Request night removed that with a rollout undo 1 minute ago."
    )


def test_a_revision_is_compared_with_its_own_part_of_a_release():
    both = rolled_back("a", setting(image(2)), setting(image(2), name="worker"))
    assert warning([returning(image(2), variable(None, old="hotfix"))], both)
    assert warning([returning(image(0), variable(None, old="hotfix"))], both) is None


BOTH = (setting(image(2)), setting(image(2), name="api"))


def settings(mode):
    return setting(Change(field="data.MODE", after=mode), name="settings", kind="ConfigMap")


def blaming(name, *others):
    failure = {"cause": "Unhealthy", "symptom": {"workload": f"Deployment shop/{name}"}}
    return rolled_back("a", *BOTH, *others, failure=failure)


@pytest.mark.parametrize(
    ("earlier", "others", "is_warned"),
    [
        pytest.param(undone(ran("a", *BOTH), "b"), (), True, id="a user has undone both"),
        pytest.param(blaming("web"), (), True, id="this workload has failed"),
        pytest.param(blaming("api"), (), False, id="the other one has failed"),
        pytest.param(rolled_back("a", *BOTH), (), False, id="a URL has failed"),
        pytest.param(blaming("web", settings("bad")), [settings("ok")], False, id="new settings"),
    ],
)
def test_a_new_version_of_another_workload_corrects_nothing(earlier, others, is_warned):
    text = warning([BOTH[0], setting(image(3), name="api"), *others], earlier)
    assert (text or "").startswith("Brings back image 2") == is_warned


def test_the_latest_of_several_rollbacks_is_named():
    second = rolled_back("second", setting(*BAD), at=HOUR)
    assert "Request second" in warning([setting(*BAD)], second, RELEASE)


@pytest.mark.parametrize(
    ("failure", "end"),
    [
        (
            {"cause": "Unhealthy", "symptom": {"workload": "Deployment shop/web"}},
            "ago, because web was unhealthy.",
        ),
        ({"cause": "Timeout", "step": 0}, "ago, because web did not become ready in time."),
        ({"cause": "TestFailed"}, "ago, because a test failed."),
        ({"cause": "RollbackRequested"}, "ago, because a user canceled it."),
        ({"cause": "Unhealthy"}, "2 hours ago."),
        ({"cause": "FromALaterRelease"}, "2 hours ago."),
    ],
)
def test_the_cause_is_named_if_it_is_known(failure, end):
    assert warning([setting(*BAD)], rolled_back("a", setting(*BAD), failure=failure)).endswith(end)


@pytest.mark.parametrize(
    ("change", "start"),
    [
        (variable(None, old="on"), "Brings back the removal of env MODE."),
        (variable("a\nb"), "Brings back the change to env MODE."),
        (
            variable("hunter2hunter2", name="DB_PASSWORD"),
            "Brings back the change to env DB_PASSWORD.",
        ),
        (image(2).model_copy(update={"after": "other/web:2"}), "Brings back image other/web:2."),
    ],
)
def test_the_value_is_named_if_it_is_short_and_no_secret(change, start):
    assert warning([setting(change)], rolled_back("a", setting(change))).startswith(start)


# --- Outdated plans -------------------------------------------------------------------------------

THIRD = ran("third", setting(image(3)), at=HOUR)


def test_a_plan_that_overwrites_a_later_request_is_outdated():
    assert warning([setting(image(2, old=3))], THIRD, proposed=0) == (
        "Outdated: overwrites image 3. That is from request third, which was proposed later and "
        "ran 1 hour ago."
    )


@pytest.mark.parametrize("proposed", [HOUR, HOUR + 1])
def test_the_next_in_a_queue_is_not_outdated(proposed):
    assert warning([setting(image(4, old=3))], THIRD, proposed=proposed) is None


@pytest.mark.parametrize(
    "later",
    [
        pytest.param(ran("b", setting(variable("on")), at=HOUR), id="another field"),
        pytest.param(rolled_back("b", setting(image(3)), at=HOUR), id="rolled back"),
        pytest.param(undone(THIRD, "b", at=HOUR), id="undone"),
        pytest.param(ran("b", setting(*ROUTINE[5:8]), at=HOUR), id="restart and versions"),
    ],
)
def test_other_later_requests_do_not_outdate_a_plan(later):
    assert warning([setting(image(2), *ROUTINE[5:8])], later, proposed=0) is None


def test_replicas_outdate_a_plan_unless_it_is_scheduled():
    later = ran("up", step(), at=HOUR)
    assert warning([step()], later, proposed=0).startswith("Outdated: overwrites replicas = 5.")
    assert warning([step()], later, proposed=0, not_before=after(HOUR)) is None


# --- Related requests -----------------------------------------------------------------------------


def related_names(steps, *others):
    return [item["metadata"]["name"] for item in related([o.to_json() for o in others], steps)]


def test_requests_on_other_objects_are_not_related():
    service = rolled_back("service", setting(*BAD, kind="Service"))
    api = rolled_back("api", setting(*BAD, name="api"))
    assert related_names([setting(*BAD)], service, RELEASE, api) == ["release-12"]


def test_a_success_on_another_object_of_a_release_is_related():
    mode = setting(Change(field="data.MODE", after="fast"), kind="ConfigMap")
    release = rolled_back("release", setting(image(2)), mode)
    success = ran("success", mode, at=HOUR, tries_again=True)
    steps = [setting(image(2), variable("slow"))]
    assert warning(steps, release) is None
    assert warning(steps, release, success) is not None
    assert related_names(steps, release, success) == ["release", "success"]


def test_an_undo_is_related_even_if_it_has_another_target():
    original = undone(ran("original", setting(*BAD)), by="undo")
    undo = ran("undo", setting(*map(back, BAD), name="api"), undoes="original")
    assert related_names([setting(*BAD)], original, undo) == ["original", "undo"]
    assert related_names([setting(*BAD, name="api")], original, undo) == ["original", "undo"]
