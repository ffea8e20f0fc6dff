"""Waits until a change has taken effect, for example until a rollout is complete."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import timedelta

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ApiError, RejectedError
from countersign.evidence.changes.effect import IN_EFFECT, Effect, effect_of
from countersign.evidence.changes.step_position import StepPosition
from countersign.evidence.judging.diagnosis.causes import diagnose
from countersign.evidence.judging.diagnosis.next_step import continuation, deleting_pods
from countersign.evidence.judging.indirect_effects import IndirectEffects
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.judging.verdicts import progress_of, with_advice
from countersign.evidence.pods.baseline import Snapshot, with_snapshot
from countersign.evidence.pods.blocking_pods import deletion_of_blocking_pods
from countersign.evidence.pods.changed_workloads import is_released, selects_nodes
from countersign.evidence.pods.comparison import Period, needed_pods
from countersign.evidence.pods.completion import completion_of, interruption_of, updated_pods
from countersign.evidence.pods.pod_state import CRASH_LOOP_RESTARTS, crashes
from countersign.operations.bases.pod_test import PodTest
from countersign.operations.impact.affected_workloads import unchanged_workloads, workload_of
from countersign.operations.model.operation import Polled
from countersign.operations.model.outcome import Outcome, Progress, StepContext
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.conventions import UNVERIFIED
from countersign.operations.objects.rollout_status import has_only_updated_pods
from countersign.schema.notices import Notice, sentence, with_period
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip, clip_words
from countersign.timing.clock import Clock

log = structlog.get_logger()
_POLL_SECONDS = 1.0
_MAX_POLL_SECONDS = 5.0
_RECHECK_SECONDS = 2.0
_WATCH_SECONDS = 15.0
"""A watch that has lost its connection may not notice, so the target is read again after this."""
_ROUTING_SECONDS = 5.0
"""How long a test waits after another step. Until kube-proxy has noticed a rollout, it sends
connections to the old pods, where they hang or get the old answer."""


@dataclass
class Verifier:
    """Verifies one step. Errors of the API server are retried, never raised."""

    api: Api
    plan: Plan
    step: PlanStep
    context: StepContext
    clock: Clock
    position: StepPosition = field(default_factory=StepPosition)
    seen: str = ""
    """The latest message about the progress."""
    elapsed: float = 0.0
    """The seconds that an earlier attempt has already used of the timeout."""
    updated_pods: int | None = None
    """The most updated and available pods that its rollout has had."""
    on_advance: Callable[[int], None] = lambda _: None
    """Is called with each new maximum of those, which restarts the timeout."""
    effect: Effect = IN_EFFECT
    """What had become of the change when the target was last read."""
    snapshots: dict[ObjectKey, Snapshot] = field(default_factory=dict)
    """The latest state of the workloads that the verification has waited for."""
    _deadline: float = 0.0
    _timeout: float = 0.0
    _has_advanced: bool = False
    live: JsonObject | None = None
    """The latest version of the target."""
    _is_target_done: bool = False

    async def wait(self, outcome: Outcome, seconds: float) -> Progress:
        """Wait for the step to take effect. After ``seconds``, its state is still ``underway``."""
        own = min(seconds, self.step.timeout_seconds or seconds)
        left = max(own - self.elapsed, min(own, _MAX_POLL_SECONDS))  # Look at least once.
        self._timeout, self._deadline = own, asyncio.get_running_loop().time() + left
        return await self._wait(outcome, seconds)

    async def interrupted(self, outcome: Outcome, reason: str) -> Progress:
        """Return the step's result after a cancellation has ended the wait."""
        return await self.stop(reason, await self._advice(outcome, continues=True))

    async def concluded(self, progress: Progress, outcome: Outcome) -> Progress:
        """Return the step's result, given that of the wait.

        If the step has not succeeded, the message gives the state of the target, and then the cause
        that pods and Events report.
        """
        if progress.state in ("underway", "degraded") and not progress.overwritten:
            progress = await self._compared(progress)
        if progress.state in ("done", "unverified", "test-failed"):
            return progress
        if progress.state in ("reverted", "superseded", "overtaken"):
            return with_advice(self.plan, progress)
        continues = progress.state == "underway" or progress.continues
        return await self.explained(progress, outcome, continues=continues)

    async def harmed(self, outcome: Outcome, workload: ObjectKey, harm: str) -> Progress:
        """Return the step's failure for a workload that got worse before the verification ended."""
        failure = Progress("degraded", harm, continues=True)
        if workload == workload_of(self.step):
            return await self.explained(failure, outcome, continues=True)
        return failure

    def _judged(self, outcome: Outcome, live: JsonObject) -> Progress:
        """Judge whether a version of the target still has the change, and it has taken effect."""
        self.live, step = live, self.position.net or self.step
        if step.is_deletion:
            return completion_of(self.step, live, None)
        self._note_advance(live)
        self.effect = effect_of(
            step,
            live,
            outcome.written,
            request_uid=self.context.request_uid,
            is_managed=self.plan.may_be_overwritten,
        )
        progress = progress_of(self.effect, "verification")
        if progress is None and self.position.is_last_on_target:
            progress = interruption_of(self.plan, step, live)
        return progress or completion_of(step, live, outcome.live)

    def _note_advance(self, live: JsonObject) -> None:
        """Restart the timeout if a rollout has advanced, unless the step has its own timeout."""
        is_extended = workload_of(self.step) is not None and not self.step.timeout_seconds
        if not is_extended or (count := updated_pods(live)) is None:
            return
        if self.updated_pods is not None and count > self.updated_pods:
            self._deadline = asyncio.get_running_loop().time() + self._timeout
            self._has_advanced = True
            self.on_advance(count)
        self.updated_pods = max(count, self.updated_pods or 0)

    async def _compared(self, failure: Progress) -> Progress:
        """Reconsider the failure of a rollout by comparing the workload with its baseline.

        The step does not fail if it has replaced every pod, and lacks only as many as were missing
        before. Neither does it for an unchanged workload that is no worse. Otherwise, the failure
        gets the pod counts.
        """
        step, live, workload = self.step, self.live, workload_of(self.step)
        is_in_rollout = not (step.is_deletion or self._is_target_done)
        if live is None or workload is None or not is_in_rollout:
            return failure
        if is_released(live, self.position.pod_specs.get(step.key)):
            message = (
                f"a later release changed its pods before its rollout was complete: {self.seen}"
            )
            return Progress("overtaken", message)
        evidence = Evidence.after(self.position.records, self.api)
        baseline, snapshot = evidence.baseline(workload), None
        with suppress(ApiError):
            now, began = self.clock.now(), self.context.approved_at
            snapshot = await evidence.snapshot(workload, (), now, began) if baseline else None
        if snapshot is None or baseline is None:
            return failure
        counts = with_snapshot(evidence.records[step.key], snapshot).comparison_sentence
        is_replaced = has_only_updated_pods(live) and len(snapshot.pods) >= snapshot.desired
        is_no_worse = 0 < baseline.ready <= snapshot.ready - baseline.starting
        resizes = step.replicas or selects_nodes(step)
        had = min(baseline.ready, snapshot.desired)
        needed = needed_pods(had, has_unready_pod=False, is_required=False)
        is_as_before = self._is_unchanged and snapshot.ready >= needed
        if is_as_before or (is_replaced and is_no_worse and not resizes):
            return Progress("unverified", counts)
        return replace(failure, message=f"{with_period(failure.message)} {counts}")

    async def explained(
        self, progress: Progress, outcome: Outcome, *, continues: bool = False
    ) -> Progress:
        """Return the progress with advice, and with the cause that pods and Events report.

        ``continues`` is whether Kubernetes goes on applying the change.
        """
        cause = ""
        # What is left on a drained node does not explain why replacements are not ready.
        is_drained = self._is_target_done and self.step.operation.empties_node
        if outcome.live is not None and not is_drained:
            cause = await diagnose(self.api, self.step, outcome.live, self.context.approved_at)
        message = progress.message
        if cause:
            message = f"{with_period(message)} {sentence(cause)}"
        advice = await self._advice(outcome, continues=continues)
        return replace(progress, message=clip_words(message), advice=advice)

    async def stop(self, reason: str, advice: tuple[Notice, ...] = ()) -> Progress:
        """Stop the step's work in progress, such as a Job, and return the state ``stopped``.

        The message has the ``reason``, what was stopped, and the progress so far. The ``advice``
        applies if nothing could be stopped.
        """
        try:
            ended = await self.step.operation.stop(self.api, self.step.planned, self.context)
        except (ApiError, RejectedError) as error:
            ended = f"the work in progress could not be stopped ({clip(str(error))})"
        seen = "" if self.step.is_test else self.seen  # Its pod is deleted next.
        message = "; ".join(filter(None, (f"it was {reason}", ended, seen)))
        return Progress("stopped", message, advice=() if ended else advice)

    async def _advice(self, outcome: Outcome, *, continues: bool) -> tuple[Notice, ...]:
        """Return advice for a step that has not succeeded, such as to delete blocking pods."""
        deletion = outcome.watched and await deletion_of_blocking_pods(self.api, outcome.watched)
        if deletion:
            return (deleting_pods(deletion),)
        return tuple(continuation(self.plan, self.step)) if continues else ()

    async def _wait(self, outcome: Outcome, seconds: float) -> Progress:
        """Wait for the target, and then for the other places in which the step takes effect."""
        if self.step.is_test:
            return await self._wait_for_test(outcome)
        if self.step.changes and self.position.net and not self.position.net.changes:
            return Progress("done", "")  # Later steps have replaced its values, and were verified.
        if (as_before := await self._if_unchanged_and_no_worse(outcome)) is not None:
            return as_before
        loop = asyncio.get_running_loop()
        own = await self._wait_for_target(outcome)
        if own.state not in ("done", "unverified"):
            return own
        self._is_target_done = True
        workload = workload_of(self.step)
        is_rolled_out = own.state == "done" and not self.step.is_deletion
        if is_rolled_out and workload and self.live:
            self.snapshots[workload] = Snapshot(workload, self.live, (), self.clock.now())
        # The --timeout of a drain or deletion does not include the replacement of its pods.
        self._deadline, self._timeout = self._deadline + seconds - self._timeout, seconds
        effects = IndirectEffects(self.api, self.plan, self.step, self.position, self.snapshots)
        began, since, pause = self.context.approved_at, self.clock.now(), _POLL_SECONDS
        while True:
            period = Period(began, since, self.clock.now(), timedelta(seconds=self._timeout))
            progress = await effects.look(own, self.live, period)
            if progress.state != "underway":
                return progress
            if loop.time() >= self._deadline:
                return self._at_timeout(progress)
            self.seen = progress.message
            await asyncio.sleep(min(pause, self._deadline - loop.time()))
            pause = min(_MAX_POLL_SECONDS, pause * 1.5)

    async def _if_unchanged_and_no_worse(self, outcome: Outcome) -> Progress | None:
        """Return the result for a workload that was broken before, since no wait will repair it."""
        if not self._is_unchanged or outcome.live is None:
            return None
        progress = self._judged(outcome, outcome.live)
        record = next((r for r in self.position.records if r.name == self.step.key), None)
        had_fault = record and (record.lacked_pods or (record.baseline and record.baseline.fault))
        is_broken = progress.state == "degraded" or (progress.state == "underway" and had_fault)
        if not is_broken or progress.overwritten:  # A rollout that is only slow is awaited.
            return None
        compared = await self._compared(progress)
        return compared if compared.state == "unverified" else None

    @property
    def _is_unchanged(self) -> bool:
        return workload_of(self.step) in unchanged_workloads(self.plan)

    async def _wait_for_test(self, outcome: Outcome) -> Progress:
        """Poll the pod of a test until it has a result."""
        if outcome.watched is None or outcome.live is None:
            raise ValueError("a test was applied without its pod")
        uid, container = outcome.live["metadata"]["uid"], self.step.operation.test_container or ""
        test = PodTest(self.api, outcome.watched, uid, container, timedelta(seconds=self._timeout))
        if self.context.position:
            await asyncio.sleep(max(0, min(_ROUTING_SECONDS, self._timeout / 2) - self.elapsed))
        while True:
            try:
                progress = await test.poll(self.clock.now())
                if progress.state != "underway":
                    return progress
                self.seen = progress.message
            except ApiError as error:
                if asyncio.get_running_loop().time() >= self._deadline + self._timeout:
                    return Progress("untested", f"the test could not be read: {clip(str(error))}")
            await asyncio.sleep(_POLL_SECONDS)

    async def _wait_for_target(self, outcome: Outcome) -> Progress:
        """Wait until the step's own target shows success or failure, or until the timeout."""
        if isinstance(self.step.operation, Polled):
            return await self._poll(self.step.operation, outcome)
        if outcome.watched is None or outcome.live is None:
            if self.step.operation.writes_subresource:
                return UNVERIFIED
            return Progress("done", "there is nothing to wait for")
        while True:
            try:
                async with asyncio.timeout_at(self._deadline):
                    live = self.live or outcome.live
                    return await self._watch_until_result(outcome, outcome.watched, live)
            except TimeoutError:
                last = await self._read(outcome, outcome.watched)
            if last is not None and last.state != "underway":
                return last
            if self._deadline - asyncio.get_running_loop().time() < min(self._timeout, 1) / 2:
                return self._at_timeout(last or Progress("underway", self.seen))

    def _at_timeout(self, last: Progress) -> Progress:
        """Return the result at the timeout: a failure, unless the last state proves nothing."""
        if last.inconclusive:
            return Progress("unverified", last.message)
        return self._timed_out(last.message)

    def _timed_out(self, seen: str) -> Progress:
        """Return the failure for a timeout. It names the setting, and the last state ``seen``."""
        seconds = self._timeout
        late = f"it did not complete within {seconds:g} s (spec.verify.timeout)"
        if self._has_advanced:
            late = f"its rollout did not advance for {seconds:g} s (spec.verify.timeout)"
        if seconds == self.step.allowed_seconds:
            late = f"it did not complete within the {seconds:g} s that its own settings allow"
        if seconds == self.step.timeout_seconds:
            late = f"it did not complete within {seconds:g} s (--timeout)"
        return Progress("underway", f"{late}: {seen}" if seen else late)

    async def _poll(self, operation: Polled, outcome: Outcome) -> Progress:
        """Call an operation that works in rounds, such as DrainNode, until it is done."""
        pause = _POLL_SECONDS
        try:
            async with asyncio.timeout_at(self._deadline):
                while True:
                    try:
                        progress = await operation.poll(
                            self.api, self.step.planned, outcome, self.context
                        )
                    except ApiError as error:
                        log.info("failed to poll the operation", error=str(error))
                    else:
                        if progress.state != "underway":
                            return progress
                        self.seen = progress.message
                    await asyncio.sleep(pause)
                    pause = min(_MAX_POLL_SECONDS, pause * 1.5)
        except TimeoutError:
            return self._timed_out(self.seen)

    async def _watch_until_result(
        self, outcome: Outcome, path: ObjectPath, live: JsonObject
    ) -> Progress:
        """Watch the target, and read it again whenever a watch ends, until there is a result."""
        result = await self._result(outcome, path, live)
        while result is None:
            if result := await self._watch(outcome, path, live["metadata"]["resourceVersion"]):
                break
            await asyncio.sleep(_POLL_SECONDS)
            try:
                live = await self.api.get(path)
            except ApiError as error:
                if isinstance(error, AbsentError):
                    return self.step.operation.gone(self.step.planned)
                log.info("target could not be read", error=str(error))
                continue
            result = await self._result(outcome, path, live) or self._crash_loop(outcome, live)
        return result

    def _crash_loop(self, outcome: Outcome, live: JsonObject) -> Progress | None:
        """Return the failure if the target is a pod that keeps crashing; otherwise None."""
        if self.step.target.kind != "Pod" or self.step.is_deletion:
            return None
        # A change of the image restarts the container once by itself.
        keeps_crashing = crashes(Pod.of(live), Pod.of(outcome.live or {})) > CRASH_LOOP_RESTARTS
        return Progress("degraded", "the pod keeps crashing") if keeps_crashing else None

    async def _watch(self, outcome: Outcome, path: ObjectPath, version: str) -> Progress | None:
        """Watch the target once; None if the watch ends before there is a result."""
        try:
            async with asyncio.timeout(_WATCH_SECONDS), self.api.watch(path, version) as versions:
                async for live in versions:
                    if (result := await self._result(outcome, path, live)) is not None:
                        return result
        except TimeoutError:
            return None
        except ApiError as error:
            if isinstance(error, AbsentError):
                return self.step.operation.gone(self.step.planned)
            log.info("watch interrupted", error=str(error))
        return None

    async def _result(
        self, outcome: Outcome, path: ObjectPath, live: JsonObject
    ) -> Progress | None:
        """Return the success or failure that a version of the target shows; None if too early.

        A failure is checked again a little later, because the status may be from before the change
        until the object's controller has noticed it. That of a Job is final, and the Job may be
        gone by then.
        """
        progress: Progress | None = self._judged(outcome, live)
        if progress is not None and progress.state == "degraded" and not progress.job_failed:
            await asyncio.sleep(_RECHECK_SECONDS)
            progress = await self._read(outcome, path)
        if progress is not None:
            self.seen = progress.message
        return None if progress is None or progress.state == "underway" else progress

    async def _read(self, outcome: Outcome, path: ObjectPath) -> Progress | None:
        """Read the target once, and return the step's progress; None if the read fails."""
        try:
            live = await self.api.get(path)
        except ApiError as error:
            return (
                self.step.operation.gone(self.step.planned)
                if isinstance(error, AbsentError)
                else None
            )
        return self._judged(outcome, live)
