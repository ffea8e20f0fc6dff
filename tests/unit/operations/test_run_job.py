"""RunJob creates one Job per request, finds it again after a crash, and stores no log."""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import AbsentError, ApiError, RejectedError, StaleError, is_transient
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.operation import Polled
from countersign.operations.model.outcome import Outcome, Progress, Trace
from countersign.operations.run_job import RunJobParameters
from tests.support.fakes.api_server import LostResponse, conflict, forbidden, not_found, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import (
    STAMPED,
    OperationHarness,
    cron_job,
    on,
    pod,
    recreated,
)
from tests.support.objects.builders import UID
from tests.support.virtual_time import FakeClock

SHORT = UID[:8]


class Harness(OperationHarness):
    """One CronJob, and RunJob."""

    def __init__(self, live: JsonObject | None = None, **parameters: Any) -> None:
        live = live or cron_job()
        given = RunJobParameters(**parameters) if parameters else None
        name = live["metadata"]["name"]
        self.clock = FakeClock()
        super().__init__(on("RunJob", "CronJob", name, parameters=given), clock=self.clock)
        self.path = self.cluster.put(live)

    async def planned(self) -> Harness:
        self.step = await self.plan()
        return self

    async def round(self, outcome: Outcome) -> Progress:
        return await self.poll(self.step, outcome)

    @property
    def jobs(self) -> dict[ObjectPath, JsonObject]:
        return {at: live for at, live in self.cluster.objects.items() if at.plural == "jobs"}

    def job(self) -> JsonObject:
        [live] = self.jobs.values()
        return live

    def ends(self, type_: str = "Complete", **condition: str) -> None:
        [path] = self.jobs
        ended = [
            {"type": "SuccessCriteriaMet", "status": "False"},
            {"type": type_, "status": "True", **condition},
        ]
        self.cluster.change(path, lambda live: live.update(status={"conditions": ended}))

    def writes(self, text: str, name: str = "backup-x", created: str = "1") -> None:
        labels = {"batch.kubernetes.io/controller-uid": self.job()["metadata"]["uid"]}
        self.cluster.put(pod(name, labels=labels, owner=None, creationTimestamp=created))
        self.cluster.written[name, "main"] = text


def set_image(live: JsonObject) -> None:
    spec = live["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    spec["containers"][0]["image"] = "backup:2"


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_tries_the_creation() -> None:
    harness = Harness()
    draft = await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run"]
    assert not harness.jobs
    assert draft.undo is None
    assert draft.summary == "Run CronJob shop/backup now"
    [change] = draft.changes
    assert change.field == "Job (its name ends with the request's UID)"
    assert change.before is None
    assert (change.after or "").startswith("backup:1: backup '(hidden)' (sha256:")
    assert isinstance(harness.of, Polled)


async def test_a_requested_name_is_part_of_the_plan_and_must_be_unused() -> None:
    harness = await Harness(name="by-hand").planned()
    assert harness.step.changes[0].field == "Job by-hand"
    outcome = await harness.execute(harness.step)
    assert outcome.watched == ObjectPath("batch/v1", "jobs", "shop", "by-hand")
    with pytest.raises(RejectedError, match="Choose another name"):
        await harness.plan()


async def test_words_that_look_like_secrets_are_not_shown() -> None:
    live = cron_job()
    container = live["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]
    container["command"] = ["backup", "--token"]
    container["args"] = ["hunter2", "--password=hunter2", "postgres://me:hunter2@db"]
    step = (await Harness(live).planned()).step
    assert "hunter2" not in repr(step)
    assert "(hidden)" in (step.changes[0].after or "")


@for_each(("count", "end"), [(5, "i4"), (6, "i4; 1 more containers")])
async def test_of_many_containers_the_first_are_shown(count: int, end: str) -> None:
    live = cron_job()
    containers = [{"name": f"c{each}", "image": f"i{each}"} for each in range(count)]
    live["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"] = containers
    [change] = (await Harness(live).planned()).step.changes
    assert (change.after or "").partition(" (sha256:")[0] == f"i0; i1; i2; i3; {end}"


async def test_a_missing_permission_is_reported() -> None:
    harness = Harness()
    harness.cluster.faults["dry-run"].append(forbidden())
    with pytest.raises(ApiError):
        await harness.plan()


# --- Execution ------------------------------------------------------------------------------------


async def test_the_job_is_what_kubectl_would_make_of_the_cron_job() -> None:
    harness = await Harness().planned()
    outcome = await harness.execute(harness.step)
    assert harness.cluster.calls == ["get", "create"]
    job = harness.job()
    metadata = job["metadata"]
    assert metadata["name"] == f"backup-{SHORT}"
    assert metadata["labels"] == {"app": "backup"}
    assert metadata["annotations"] == {
        "a": "b",
        "cronjob.kubernetes.io/instantiate": "manual",
        STAMP: UID,
    }
    assert metadata["ownerReferences"] == [
        {
            "apiVersion": "batch/v1",
            "kind": "CronJob",
            "name": "backup",
            "uid": harness.cluster.objects[harness.path]["metadata"]["uid"],
        }
    ]
    template = harness.cluster.objects[harness.path]["spec"]["jobTemplate"]["spec"]
    assert job["spec"] == {**template, "ttlSecondsAfterFinished": 86400}
    assert (outcome.changed, outcome.earlier) == (True, False)
    assert outcome.message == f"Job backup-{SHORT}"


@for_each(
    ("name", "job"),
    [
        ("b" * 52, f"{'b' * 52}-{SHORT}"),
        ("b" * 53 + ".c", f"{'b' * 53}-{SHORT}"),
        ("b" * 63, f"{'b' * 54}-{SHORT}"),
    ],
)
async def test_the_name_fits_a_label(name: str, job: str) -> None:
    harness = await Harness(cron_job(name)).planned()
    await harness.execute(harness.step)
    assert harness.job()["metadata"]["name"] == job
    assert len(job) <= 63


@for_each(("ttl", "kept"), [(0, 7200), (60, 7200), (9000, 9000), (None, 86400)])
async def test_a_finished_job_stays_long_enough_to_be_found(
    ttl: int | None, kept: int | None
) -> None:
    spec = {} if ttl is None else {"ttlSecondsAfterFinished": ttl}
    harness = await Harness(cron_job(job=spec)).planned()
    await harness.execute(harness.step)
    assert harness.job()["spec"].get("ttlSecondsAfterFinished") == kept


async def test_a_job_that_may_have_been_cleaned_up_is_not_created_again() -> None:
    harness = await Harness().planned()
    harness.clock.advance(seconds=3601)
    with pytest.raises(RejectedError, match=r"over 60 minutes ago\. .* may have run") as caught:
        await harness.execute(harness.step)
    assert caught.value.reason == "OutcomeUnknown"
    assert harness.jobs == {}
    harness.clock.advance(seconds=-1)
    assert (await harness.execute(harness.step)).changed


async def test_a_job_that_was_deleted_before_its_end_was_seen_is_not_made_again() -> None:
    harness = await Harness().planned()
    await harness.execute(harness.step)
    applied = replace(STAMPED, applied=True)
    assert (await harness.execute(harness.step, applied)).earlier
    harness.cluster.vanish(*harness.jobs)
    with pytest.raises(RejectedError, match="deleted before its result was recorded") as caught:
        await harness.execute(harness.step, applied)
    assert caught.value.reason == "OutcomeUnknown"
    assert harness.jobs == {}


async def test_a_clock_that_is_half_an_hour_slow_does_not_recreate_a_cleaned_up_job() -> None:
    harness = await Harness(cron_job(job={"ttlSecondsAfterFinished": 0})).planned()
    await harness.execute(harness.step)
    kept = harness.job()["spec"]["ttlSecondsAfterFinished"]
    [path] = harness.jobs
    harness.cluster.vanish(path)
    harness.clock.advance(seconds=kept - 1800)
    with pytest.raises(RejectedError, match="may have run and been removed"):
        await harness.execute(harness.step)
    assert harness.jobs == {}


async def test_a_job_that_is_still_there_is_found_however_late() -> None:
    harness = await Harness().planned()
    await harness.execute(harness.step)
    harness.clock.advance(seconds=3660)
    assert (await harness.execute(harness.step)).earlier is True
    assert harness.effects() == 1


@for_each(
    "how", [set_image, lambda live: live["spec"]["jobTemplate"]["metadata"].update(labels={})]
)
async def test_a_changed_template_needs_a_new_approval(how: Any) -> None:
    harness = await Harness().planned()
    harness.cluster.change(harness.path, how)
    with pytest.raises(StaleError, match="job template"):
        await harness.execute(harness.step)
    assert not harness.jobs


async def test_another_schedule_is_not_a_change() -> None:
    harness = await Harness().planned()
    harness.cluster.change(harness.path, lambda live: live["spec"].update(schedule="@daily"))
    assert (await harness.execute(harness.step)).changed


async def test_the_plan_is_stale_if_the_cron_job_is_gone_or_replaced() -> None:
    harness = await Harness().planned()
    recreated(harness.path, harness.cluster)
    with pytest.raises(StaleError, match="recreated"):
        await harness.execute(harness.step)
    harness.cluster.vanish(harness.path)
    with pytest.raises(ApiError) as gone:
        await harness.execute(harness.step)
    assert isinstance(gone.value, AbsentError)
    assert not harness.jobs


async def test_someone_elses_job_of_the_name_is_rejected() -> None:
    harness = await Harness(name="by-hand").planned()
    job = {"kind": "Job", "metadata": {"name": "by-hand", "annotations": {}}, "spec": {}}
    harness.cluster.put(job)
    with pytest.raises(RejectedError, match="not created by this request"):
        await harness.execute(harness.step)


async def test_a_conflict_about_something_else_is_passed_on() -> None:
    harness = await Harness().planned()
    harness.cluster.faults["create"].append(conflict())
    with pytest.raises(ApiError) as caught:
        await harness.execute(harness.step)
    assert is_transient(caught.value)
    await harness.execute(harness.step)
    assert len(harness.jobs) == 1


# --- After a crash --------------------------------------------------------------------------------


@for_each("verb", ["get", "create"])
@for_each("fault", [unavailable(), LostResponse()])
async def test_a_run_that_was_cut_off_anywhere_makes_one_job(verb: str, fault: Any) -> None:
    harness = await Harness().planned()
    harness.cluster.faults[verb].append(fault)
    try:
        await harness.execute(harness.step)
    except ApiError:
        await harness.execute(harness.step)
    assert harness.effects() == len(harness.jobs) == 1


async def test_a_job_that_an_earlier_run_has_made_is_found() -> None:
    harness = await Harness().planned()
    harness.cluster.faults["create"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(harness.step)
    outcome = await harness.execute(harness.step)
    assert (outcome.changed, outcome.earlier) == (True, True)
    assert outcome.live is not None


@for_each("how", ["changed", "gone"])
async def test_a_job_that_was_made_counts_even_if_its_cron_job_changed_since(how: str) -> None:
    harness = await Harness().planned()
    harness.cluster.faults["create"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(harness.step)
    if how == "gone":
        harness.cluster.vanish(harness.path)
    else:
        harness.cluster.change(harness.path, set_image)
    assert (await harness.execute(harness.step)).earlier
    assert harness.effects() == 1


async def test_only_the_job_of_this_request_is_a_trace_of_it() -> None:
    harness = await Harness(name="by-hand").planned()
    assert await harness.trace(harness.step) is Trace.NONE
    await harness.execute(harness.step)
    assert await harness.trace(harness.step) is Trace.DONE
    assert await harness.trace(harness.step, replace(STAMPED, request_uid="other")) is Trace.NONE


# --- Completion -----------------------------------------------------------------------------------


async def test_only_a_job_that_runs_is_suspended_to_stop_it() -> None:
    harness = await Harness().planned()
    stop = partial(harness.of.stop, harness.api, harness.step.planned, STAMPED)
    assert await stop() == ""
    await harness.execute(harness.step)
    assert await stop() == f"Job backup-{SHORT} is suspended, which ends its pods"
    assert harness.job()["spec"]["suspend"] is True
    harness.ends()
    assert await stop() == ""


async def test_the_log_of_a_complete_job_is_not_read() -> None:
    harness = await Harness().planned()
    outcome = await harness.execute(harness.step)
    assert (await harness.round(outcome)).state == "underway"
    harness.writes("saved 3 tables\n")
    harness.ends()
    assert await harness.round(outcome) == Progress("done", f"Job backup-{SHORT} is complete")
    assert "logs" not in harness.cluster.calls


async def test_a_failed_job_reports_why_without_its_log() -> None:
    harness = await Harness().planned()
    outcome = await harness.execute(harness.step)
    harness.writes("disk full\n")
    harness.ends("Failed", reason="BackoffLimitExceeded", message="it has failed\x1b[2J too often")
    progress = await harness.round(outcome)
    assert (progress.state, progress.output) == ("degraded", "")
    assert "BackoffLimitExceeded: it has failed [2J too often" in progress.message


@for_each("another", [False, True])
async def test_a_job_that_is_deleted_meanwhile_has_no_known_end(another: bool) -> None:
    harness = await Harness().planned()
    outcome = await harness.execute(harness.step)
    [path] = harness.jobs
    if another:
        recreated(path, harness.cluster)
        harness.ends()
    else:
        harness.cluster.vanish(path)
    progress = await harness.round(outcome)
    assert progress.state == "degraded"
    assert progress == harness.step.operation.gone(harness.step.planned)


async def test_a_failed_read_of_the_job_is_raised_for_a_retry() -> None:
    harness = await Harness().planned()
    outcome = await harness.execute(harness.step)
    harness.cluster.faults["get"].append(unavailable())
    with pytest.raises(ApiError):
        await harness.round(outcome)


async def test_progress_reports_what_the_job_is_waiting_for() -> None:
    harness = await Harness(cron_job(job={"suspend": True})).planned()
    outcome = await harness.execute(harness.step)
    assert "suspended" in (await harness.round(outcome)).message
    [path] = harness.jobs

    def run(live: JsonObject) -> None:
        live["spec"]["suspend"] = False
        live["status"] = {"active": 1, "failed": 2}

    harness.cluster.change(path, run)
    assert (
        await harness.round(outcome)
    ).message == "1 of its pods is pending or running, 2 have failed"


async def test_a_404_on_planning_is_passed_on() -> None:
    harness = Harness()
    harness.cluster.faults["get"].append(not_found())
    with pytest.raises(ApiError):
        await harness.plan()
