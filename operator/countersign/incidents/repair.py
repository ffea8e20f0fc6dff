"""What a repair means for knowledge base, incident, playbook and trust.

The functions are tasks that follow an execution. They are idempotent, and raise an error to be
called again later.
"""

import asyncio
from collections.abc import Awaitable, Callable

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentStatus
from countersign.api.playbook import Playbook, PlaybookSpec
from countersign.api.tasks import PLAYBOOK, TaskResult, TaskState, pending
from countersign.api.timeline import translated
from countersign.errors import ConflictError
from countersign.incidents.backends import Backends
from countersign.incidents.knowledge import (
    execution_record,
    finished_at,
    incident_entry,
    knowledge_entry,
)
from countersign.incidents.links import LINK_POLICY, locate_incident
from countersign.incidents.matching import other_firing_target
from countersign.incidents.playbooks import extended_playbook, extract_playbook, with_outcome
from countersign.incidents.shared_actions import shared_action
from countersign.incidents.shared_requests import shared_request
from countersign.incidents.status import (
    NO_INCIDENT,
    incident_name,
    partly_repaired,
    resolved,
    without_repair,
)
from countersign.incidents.trust import follows, is_part_of
from countersign.operations.model.change import HIDDEN
from countersign.parsing.render import action_text
from countersign.parsing.request_secrets import public_action, public_request

log = structlog.get_logger()
_INCIDENT_TIMEOUT = 5.0
"""Seconds. If the incident cannot be read, the knowledge entry is written without it."""
_MAX_CONFLICTS = 5


class ExecutedRequest:
    """An executed request. Its incident and playbooks are read once and then cached."""

    def __init__(self, request: ApprovalRequest, backends: Backends) -> None:
        self.request = request
        self.now = backends.clock.now()
        self.cluster = backends.cluster
        self.repository = backends.repository
        self.store = backends.store
        self.language = backends.language
        self.cluster_name = backends.cluster_name
        self.action = shared_action(request)
        self.namespace = request.metadata.namespace
        self.incident_name = incident_name(request, action_text(request))
        self._incident: Incident | None = None
        self._playbooks: dict[str, Playbook] = {}

    def waits_for(self, task: str) -> bool:
        """Whether a follow-up task of the request is still pending."""
        return task in pending(self.request.status.tasks)

    def update(self, written: Incident | Playbook) -> None:
        """Replace an object in the cache after a write."""
        if isinstance(written, Incident):
            self._incident = written
        else:
            self._playbooks[written.metadata.name] = written

    def clear(self) -> None:
        """Clear the cache."""
        self._incident = None
        self._playbooks.clear()

    async def incident(self) -> Incident | None:
        """Return the linked incident, or None if there is none or it may not be used."""
        if self._incident is None and self.incident_name is not None and await self.may_link():
            where = locate_incident(self.incident_name, self.namespace)
            self._incident = await self.repository.incident(*where)
        return self._incident

    async def may_link(self) -> bool:
        """Whether the incident is in the request's namespace, or admission has checked the link."""
        if locate_incident(self.incident_name or "", self.namespace)[0] == self.namespace:
            return True
        return await self.repository.is_checked_by(LINK_POLICY, self.request)

    async def playbook(self, name: str) -> Playbook | None:
        """Return a playbook, or None if it does not exist."""
        if name not in self._playbooks:
            found = await self.repository.playbook(self.namespace, name)
            if found is None:
                return None
            self._playbooks[name] = found
        return self._playbooks[name]

    async def followed_playbook(self) -> Playbook | None:
        """Return the playbook in ``spec.playbook``, if it is exactly what was executed."""
        name, plan = self.request.spec.playbook, self.request.status.plan
        found = await self.playbook(name) if name is not None and plan is not None else None
        if found is None or plan is None or not follows(self.request, plan, found):
            return None
        return found

    async def is_part_of_playbook(self) -> bool:
        """Whether one of several steps of the playbook in ``spec.playbook`` was executed."""
        name, plan = self.request.spec.playbook, self.request.status.plan
        found = await self.playbook(name) if name is not None and plan is not None else None
        return found is not None and plan is not None and is_part_of(self.request, plan, found)

    async def resolved_incident(self) -> Incident | None:
        """Return the incident with the status that it gets from this request."""
        incident = await self.incident()
        if incident is None or not self.request.counts_as_success:
            return incident
        status = resolved(incident, public_request(self.request), self.action, self.now)
        return incident.model_copy(update={"status": status})

    async def extracted_playbook(self) -> tuple[str, PlaybookSpec] | None:
        """Return name and spec of the playbook for this repair, or None if there can be none."""
        incident = await self.resolved_incident()
        if incident is None or self.request.spec.undoes is not None:
            return None
        if public_action(self.request) == HIDDEN or await self.is_part_of_playbook():
            return None
        return extract_playbook(incident, self.request, self.now)

    async def undoes_repair(self) -> bool:
        """Whether the request undoes another one that is linked to the same incident."""
        name = self.request.spec.undoes
        other = await self.repository.request(self.namespace, name) if name else None
        return other is not None and incident_name(other, action_text(other)) == self.incident_name


async def save_knowledge(executed: ExecutedRequest) -> TaskResult:
    """Write the knowledge entry and the record of the execution."""
    request, now, name = shared_request(executed.request), executed.now, executed.incident_name
    incident = extracted = None
    try:
        async with asyncio.timeout(_INCIDENT_TIMEOUT):
            incident = await executed.incident()
            extracted = await executed.extracted_playbook()
    except Exception as error:  # noqa: BLE001 - the entry is more important
        log.warning("incident could not be read for the knowledge entry", error=str(error))
    entry = knowledge_entry(
        request,
        executed.action,
        now,
        executed.language,
        incident=incident,
        incident_name=name,
        cluster=executed.cluster_name,
    )
    execution = execution_record(
        request,
        now,
        incident=incident,
        incident_name=name,
        playbook=request.spec.playbook or (extracted[0] if extracted else None),
    )
    timeline = [translated(each, executed.language.translate) for each in request.status.timeline]
    counted = None if request.is_listed_command else execution
    written = await executed.store.save(entry, counted, timeline)
    return TaskResult(TaskState.DONE, knowledge=written)


async def resolve_incident(executed: ExecutedRequest) -> TaskResult:
    """Write the incident's own knowledge entry, and resolve the incident."""
    incident = await executed.incident()
    if incident is None:
        return _skipped(await _no_incident(executed))
    if not executed.request.counts_as_success:
        return _skipped(_why_no_success(executed.request))
    if await executed.undoes_repair():
        return _skipped("Undoing a repair does not resolve its incident.")
    request = public_request(executed.request)
    if other := other_firing_target(incident.spec.signals, await _repaired(executed, incident)):
        await _save_incident(executed, incident, partly_repaired(incident, request, executed.now))
        return _skipped(f"The incident stays open, because the alert for {other} is still firing.")
    status = resolved(incident, request, executed.action, executed.now)
    return await _save_incident(executed, incident, status)


async def _repaired(executed: ExecutedRequest, incident: Incident) -> set[str]:
    """Return the names of the objects that this request and the earlier repairs have changed."""
    home = incident.metadata.namespace
    earlier = [
        await executed.repository.request(done.namespace or home, done.request)
        for done in incident.status.dispositions
    ]
    steps = (*request.steps for request in (executed.request, *earlier) if request)
    return {step.planned.target.name for step in steps}


async def reopen_incident(executed: ExecutedRequest) -> TaskResult:
    """Remove a repair that did not help from its incident and from the incident's entry."""
    incident = await executed.incident()
    if incident is None:
        return _skipped(await _no_incident(executed))
    if incident.status.outcome is None:
        return _skipped(f"Incident {executed.incident_name} was not resolved.")
    status = without_repair(incident.spec, incident.status, executed.request.metadata.uid)
    return await _save_incident(executed, incident, status)


async def _save_incident(
    executed: ExecutedRequest, incident: Incident, status: IncidentStatus
) -> TaskResult:
    failure: Exception | None = None
    if status != incident.status or status.knowledge is None:
        entry = incident_entry(
            incident.model_copy(update={"status": status}),
            executed.now,
            executed.language,
            executed.cluster_name,
        )
        written = None
        try:
            written = await executed.store.save(entry)
        except Exception as error:  # noqa: BLE001 - raised after the incident is written
            failure = error
        status = status.model_copy(update={"knowledge": written})
    if status != incident.status:
        executed.update(await executed.repository.write_incident(incident, status))
    if failure is not None:
        raise failure
    return _done(f"Incident {executed.incident_name}: {status.phase}.")


async def save_playbook(executed: ExecutedRequest, *, create: bool = True) -> TaskResult:
    """Create the playbook of a repair, or update an existing one."""
    if await executed.incident() is None:
        return _skipped(await _no_incident(executed))
    found = await executed.extracted_playbook()
    if found is None or not executed.request.counts_as_success:
        return _skipped(await _why_no_playbook(executed))
    name, spec = found
    existing = await executed.followed_playbook() or await executed.playbook(name)
    if existing is None and not create:
        return _skipped(f"There is no Playbook {name}.")
    if existing is None:
        executed.update(await executed.repository.create_playbook(executed.namespace, name, spec))
        return _done(f"Playbook {name}: created as {spec.state}.")
    name = existing.metadata.name
    extended = extended_playbook(existing.spec, spec)
    if extended is None:
        return _skipped(f"Playbook {name} has different steps and was not changed.")
    if extended != existing.spec:
        executed.update(await executed.repository.extend_playbook(existing, extended))
    return _done(f"Playbook {name}: {extended.state}.")


async def count_outcome(executed: ExecutedRequest) -> TaskResult:
    """Count the success or failure in the playbook that was followed, or in the repair's own."""
    if executed.request.awaits_check:
        return TaskResult(TaskState.PENDING, "Waiting to check whether the change helped.")
    if executed.request.is_inconclusive:
        return _skipped(
            "A request that its requester has approved earns no trust."
            if executed.request.is_approved_by_requester
            else "It is not known whether the change helped."
        )
    playbook = await executed.followed_playbook()
    if playbook is None:
        found = await executed.extracted_playbook()
        playbook = await executed.playbook(found[0]) if found is not None else None
        if found is not None and playbook is not None and playbook.spec.steps != found[1].steps:
            # A user may have created a playbook with this name to gain trust for other steps.
            return _skipped(f"Playbook {found[0]} does not match the executed steps.")
    if playbook is None:
        return _without_playbook(executed)
    if all(step.operation is None for step in playbook.spec.steps):
        name = playbook.metadata.name
        return _skipped(f"Playbook {name} describes a manual repair that differs from this one.")
    uid, at = executed.request.metadata.uid, finished_at(executed.request) or executed.now
    status = with_outcome(playbook, uid, at, success=executed.request.counts_as_success)
    if status != playbook.status:
        executed.update(await executed.repository.write_playbook(playbook, status))
    counts = f"{status.successes} of {status.executions} succeeded"
    return _done(f"Playbook {playbook.metadata.name}: {counts}.")


async def retry_conflicts(
    task: Callable[[ExecutedRequest], Awaitable[TaskResult]], executed: ExecutedRequest
) -> TaskResult:
    """Run a task, and repeat it after a conflicting write."""
    for _ in range(_MAX_CONFLICTS - 1):
        try:
            return await task(executed)
        except ConflictError:
            executed.clear()
    return await task(executed)


def _why_no_success(request: ApprovalRequest) -> str:
    if request.later_request is not None:
        return f"Request {request.later_request} has replaced this change."
    if request.successful:
        return "The health was Failing when the request ended."
    return "The repair did not help."


async def _why_no_playbook(executed: ExecutedRequest) -> str:
    request = executed.request
    if request.spec.undoes is not None:
        return "An undo does not become a playbook."
    if not request.counts_as_success:
        return _why_no_success(request)
    if executed.action == HIDDEN:
        return "A value that looks like a password does not become part of a playbook."
    if await executed.is_part_of_playbook():
        return "One step of a playbook does not become a playbook."
    return "The repair has no steps that a playbook could hold."


def _without_playbook(executed: ExecutedRequest) -> TaskResult:
    name = executed.request.spec.playbook
    if executed.waits_for(PLAYBOOK):
        return TaskResult(TaskState.PENDING, "Waiting for the playbook to be created.")
    if name is None:
        return _skipped("There is no playbook for this repair.")
    return _skipped(f"Playbook {name} does not exist, or its steps differ from the executed ones.")


async def _no_incident(executed: ExecutedRequest) -> str:
    if executed.incident_name is None:
        return NO_INCIDENT
    if not await executed.may_link():
        return (
            f"Incident {executed.incident_name} is in another namespace, and the operator cannot "
            f"confirm that the admission policy {LINK_POLICY} checked this request."
        )
    namespace, name = locate_incident(executed.incident_name, executed.namespace)
    return f"There is no Incident {name} in namespace {namespace}."


def _done(message: str) -> TaskResult:
    return TaskResult(TaskState.DONE, message)


def _skipped(message: str) -> TaskResult:
    return TaskResult(TaskState.SKIPPED, message)
