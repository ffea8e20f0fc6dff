"""Runs the pod of a test exactly once, reads its result, and deletes it.

A stamp cannot prevent a second run, because the pod is deleted afterward. So the pod is created
with a scheduling gate, which is removed only after the request's status has recorded the pod. A
pod that an outdated attempt creates never starts. See decision 29.
"""

import hashlib
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import Pod, termination_message
from countersign.errors import AbsentError, ApiError, RefusedError
from countersign.operations.bases.manifest import TEST
from countersign.operations.bases.stamp import is_stamped
from countersign.operations.model.outcome import Progress, StepContext
from countersign.operations.objects.output import tail
from countersign.text.untrusted import clip

_GATE = {"name": TEST}
_BLOCKED_LIMIT = timedelta(minutes=1)
"""How long an error such as a missing image may delay the start. kubectl waits as long."""
_LOST = Progress("untested", "the pod of the test was deleted or stopped before it had a result")


def suffix(request_uid: str) -> str:
    """Return the end of the pod's name, so that several requests can give a test the same name."""
    return f"-{hashlib.sha256(request_uid.encode()).hexdigest()[:5]}"


def gated(pod: JsonObject) -> JsonObject:
    """Return the manifest with the gate. If the command fails, the status will have its output."""
    spec = part(pod, "spec")
    first, *others = listed(spec, "containers") or [{}]
    containers = [{"terminationMessagePolicy": "FallbackToLogsOnError", **first}, *others]
    gates = [*listed(spec, "schedulingGates"), _GATE]
    return {**pod, "spec": {**spec, "containers": containers, "schedulingGates": gates}}


async def remove(api: Api, path: ObjectPath, context: StepContext) -> None:
    """Delete the pod, unless it is gone or is not that of this step. Raises ``ApiError``."""
    with suppress(AbsentError):
        if is_stamped(live := await api.get(path), context):
            await api.delete(path, {"preconditions": {"uid": live["metadata"]["uid"]}})


@dataclass(frozen=True)
class PodTest:
    """A test whose pod is recorded. It has the ``timeout`` to start, and the same to finish.

    Only the ``container`` with the command counts, because an injected sidecar may never end.
    """

    api: Api
    path: ObjectPath
    uid: str
    container: str
    timeout: timedelta

    async def poll(self, now: datetime) -> Progress:
        """Let the pod start, and return its state. Raises ``ApiError`` if a retry may help."""
        try:
            live = await self.api.get(self.path)
            if live["metadata"]["uid"] != self.uid:
                return _LOST
            progress = self._progress(Pod.of(live), now)
            if progress.state == "underway" and _GATE in listed(live["spec"], "schedulingGates"):
                spec = {"schedulingGates": [{**_GATE, "$patch": "delete"}]}
                await self.api.patch(self.path, {"metadata": {"uid": self.uid}, "spec": spec})
        except RefusedError as error:
            return _LOST if isinstance(error, AbsentError) else _not_started(clip(str(error)))
        has_result = progress.state in ("done", "test-failed")
        return await self._with_output(progress, live) if has_result else progress

    def _progress(self, pod: Pod, now: datetime) -> Progress:
        own = next((c for c in pod.containers if c.name == self.container), None)
        if pod.is_leaving or pod.is_disrupted or pod.failure:
            return _LOST
        if own and own.ended and own.ended.reason != "StartError":
            failed = Progress("test-failed", f"the test failed with exit code {own.ended.code}")
            return failed if own.ended.code else Progress("done", "the test passed")
        if own and own.started:
            if now - own.started < self.timeout:
                return Progress("underway", "the test is running")
            seconds = self.timeout.total_seconds()
            return Progress("test-failed", f"the test did not finish within {seconds:g} s")
        is_blocked = any(container.is_blocked for container in pod.containers)
        limit = min(self.timeout, _BLOCKED_LIMIT) if is_blocked else self.timeout
        if pod.has_ended or (own and own.ended) or now - (pod.created or now) >= limit:
            return _not_started(f"its pod is {pod.phase}")
        return Progress("underway", "the test has not started yet")

    async def _with_output(self, progress: Progress, live: JsonObject) -> Progress:
        try:
            output = await self.api.logs(self.path, self.container)
        except ApiError as error:
            if not (output := termination_message(live, self.container)):
                return replace(progress, output=f"(its log cannot be read: {clip(str(error))})")
        return replace(progress, output=tail(output))


def _not_started(why: str) -> Progress:
    return Progress("untested", f"the test could not start: {why}")
