"""Proposes playbooks for incidents, and reads the playbook and incident of a request."""

import re
from collections.abc import Coroutine, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentPhase, Signal
from countersign.api.metadata import OBJECT_NAME
from countersign.api.playbook import Playbook, PlaybookState, PlaybookStep
from countersign.api.tasks import PLAYBOOK, TaskState
from countersign.client.api import Client
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, ForbiddenError, RejectedError
from countersign.incidents.links import incident_reference, locate_incident
from countersign.incidents.status import incident_name
from countersign.operations.model.operation import Operation
from countersign.parsing import Foreign, parse
from countersign.parsing.bastion import BASTION_NAMESPACE, bastion_command
from countersign.parsing.render import action_text
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip
lazy from countersign.client.steps import ProposedStep, Runbook, steps_body
lazy from countersign.incidents.matching import alerts_for, describe, differences, fill
lazy from countersign.incidents.playbooks import extract_playbook
lazy from countersign.incidents.trust import trust_by_playbook
lazy from countersign.policy.requirement import TrustScore

_CHOICES_SHOWN = 5
_SHOWN = 60
"""The most characters of a title or command in a list."""


@dataclass(frozen=True)
class Repair:
    """A playbook or one of its steps for an incident, with ``anyway`` even if it does not fit.

    Both can be written as ``NAMESPACE/NAME``. By default, they are in the same namespace.
    """

    playbook: str | None
    incident: str
    step: int | None = None
    anyway: bool = False
    alert: Signal | None = None
    """The one whose labels fill the placeholders. By default, it is the first that fits."""


async def repair_body(
    client: Client, repair: Repair, spec: Mapping[str, Any], name: str | None = None
) -> JsonObject:
    """The body of the new request.

    Raises ``ClientError`` if the playbook does not fit, or to list which ones do if none is named.
    """
    if repair.playbook is None:
        raise ClientError(await _choices(client, repair.incident))
    home, playbook_name = _locate_playbook(client, repair.playbook)
    playbook, incident = await gather(
        client.playbook(home, playbook_name),
        client.incident(*locate_incident(repair.incident, home)),
    )
    operations = _chosen_operations(playbook, repair.step)
    namespace = _request_namespace(client, repair, playbook, incident)
    objections = _objections(playbook, incident, dry_run=bool(spec.get("dryRun")))
    if objections and not repair.anyway:
        raise ClientError(
            f"Nothing was proposed: {'; '.join(objections)}. To propose it regardless, add "
            "--anyway. Approvers will see that you did."
        )
    alert = repair.alert or alerts_for(playbook, incident)[0]
    try:
        steps = [ProposedStep.of(fill(each, alert)) for each in operations]
    except RejectedError as error:
        raise ClientError(
            f"Nothing was proposed: {error}. Propose the action for an object that you name."
        ) from error
    remark = f"Proposed although {'; '.join(objections)}" if objections else None
    links = {
        "playbook": playbook.metadata.name if namespace == home else None,
        "incident": incident_reference(
            incident.metadata.namespace, incident.metadata.name, namespace
        ),
        "description": describe(playbook, incident, spec.get("description"), remark),
    }
    body = steps_body(Runbook(steps), {**spec, **links}, name)
    body["metadata"]["namespace"] = namespace
    return body


def _locate_playbook(client: Client, name: str) -> tuple[str, str]:
    """Like ``Client.locate``, but a request for the bastion can use a playbook from elsewhere."""
    namespace, slash, _ = name.partition("/")
    is_for_bastion = slash and client.chosen_namespace == BASTION_NAMESPACE
    return (client.within(namespace) if is_for_bastion else client).locate(name)


def _request_namespace(
    client: Client, repair: Repair, playbook: Playbook, incident: Incident
) -> str:
    """The bastion's namespace for an ssh step, else the playbook's.

    Raises ``ClientError`` if the user has chosen another one.
    """
    book, about = playbook.metadata, incident.metadata
    is_ssh = playbook.spec.steps[(repair.step or 1) - 1].operation is None
    namespace = BASTION_NAMESPACE if is_ssh else book.namespace
    if client.chosen_namespace in (None, namespace):
        return namespace
    step = f" --step {repair.step}" if repair.step else ""
    command = suggested(
        f"propose -n {namespace} --playbook {book.namespace}/{book.name}{step} "
        f"--incident {about.namespace}/{about.name}"
    )
    raise ClientError(
        f"Nothing was proposed: this step runs in namespace {namespace}. Add your other options "
        f"to this command: {command}"
    )


async def _choices(client: Client, name: str) -> str:
    """Return a message that asks for ``--playbook``, and names the best matches for an incident."""
    incident, playbooks = await gather(
        client.incident(*locate_incident(name, client.namespace)),
        client.playbooks(client.namespace),
    )
    fitting = [
        each
        for each in sorted(playbooks, key=lambda each: each.status.trust, reverse=True)
        if fits(each, incident)
    ]
    if not fitting:
        return f"No playbook matches incident {name}. Propose an action, with --incident {name}."
    choices = ", ".join(
        f"--playbook {each.metadata.name} ({each.spec.state}: {clip(each.spec.title, _SHOWN)})"
        for each in fitting[:_CHOICES_SHOWN]
    )
    return f"Specify a playbook for incident {name}. These match: {choices}."


def _chosen_operations(playbook: Playbook, number: int | None) -> list[Operation]:
    """The operations of all steps, or of one. Raises ``ClientError``."""
    steps = playbook.spec.steps
    is_whole = number is None and all(each.operation is not None for each in steps)
    numbers = range(1, len(steps) + 1) if is_whole else [number]
    return [step_operation(playbook, each) for each in numbers]


def step_operation(playbook: Playbook, number: int | None) -> Operation:
    """The operation of a step, counted from 1. Raises ``ClientError`` if there is none."""
    name, steps = playbook.metadata.name, playbook.spec.steps
    if playbook.spec.state is PlaybookState.RETIRED:
        raise ClientError(
            f"Playbook {name} is Retired. Choose another one (kubectl get playbooks -n "
            f"{playbook.metadata.namespace})."
        )
    if number is None and len(steps) > 1:
        choices = ", ".join(f"--step {at} ({_short(each)})" for at, each in enumerate(steps, 1))
        raise ClientError(
            f"Playbook {name} has {len(steps)} steps. A playbook that uses SSH takes a separate "
            f"request for each. Propose them in order: {choices}."
        )
    if number is not None and number > len(steps):
        raise ClientError(f"Playbook {name} has no step {number}; its last one is {len(steps)}.")
    at = number or 1
    step = steps[at - 1]
    operation = step.operation or _on_bastion(step)
    if operation is None:
        raise ClientError(f"Step {at} of playbook {name} must be run manually: {step.ssh}")
    return operation


def _on_bastion(step: PlaybookStep) -> Operation | None:
    """The operation that runs an ssh step on the bastion; None unless the step is one command."""
    command = ssh_on_bastion(step.ssh or "")
    found = parse(command) if command else None
    return found if isinstance(found, Operation) else None


async def missing_incident(client: Client, item: JsonObject, option: str) -> str:
    """A warning if the incident of a new request does not exist. ``option`` has named it.

    This is not an error, because ``spec.incident`` can also name a ticket in another system.
    """
    incident = item["spec"].get("incident", "")
    where, name = locate_incident(incident.lower(), item["metadata"]["namespace"])
    if not all(re.fullmatch(OBJECT_NAME, each) for each in (where, name)):
        return ""
    try:
        await client.incident(where, name)
    except NotFoundError:
        return (
            f"There is no incident {name} in namespace {where}. For an incident in another "
            f"namespace, cancel this request and propose it with {option} NAMESPACE/NAME."
        )
    except ApiError, ClientError:
        pass  # The request exists, so a failed check must not fail the proposal.
    return ""


def ssh_on_bastion(text: str) -> str | None:
    """The kubectl command that runs an ssh command on the bastion; None for any other text."""
    found = parse(text) if text.strip().isprintable() else None
    if isinstance(found, Foreign) and found.described.get("operation") == "SSH":
        return bastion_command(found.described)
    return None


def _short(step: PlaybookStep) -> str:
    if step.operation is None:
        shown = clip(step.ssh or "", _SHOWN)
        return shown if _on_bastion(step) else f"manual: {shown}"
    return step.operation.short


# --- Whether a playbook fits an incident ----------------------------------------------------------


def fits(playbook: Playbook, incident: Incident) -> bool:
    """Whether a playbook is in use, and meant for such an incident."""
    retired = playbook.spec.state is PlaybookState.RETIRED
    return not retired and not differences(playbook.spec.symptoms, incident.spec.signals)


def _objections(playbook: Playbook, incident: Incident, *, dry_run: bool) -> list[str]:
    """Return the reasons not to propose a playbook: the incident is over, or its alert differs.

    A dry run may be about an incident that is over.
    """
    found = []
    if incident.phase is not IncidentPhase.OPEN and not dry_run:
        found.append(f"incident {incident.metadata.name} is already {incident.phase}")
    if differing := differences(playbook.spec.symptoms, incident.spec.signals):
        found.append(
            f"its alert is not what playbook {playbook.metadata.name} is for ({differing})"
        )
    return found


# --- The playbook and incident of a request -------------------------------------------------------


@dataclass(frozen=True)
class Links:
    """The incident and the playbook of a request.

    If an object cannot be read, a text explains why. ``draft`` is the playbook created from its
    repair, if that is not approved yet.
    """

    incident_name: str | None = None
    incident: Incident | str | None = None
    playbook_name: str | None = None
    playbook: Playbook | str | None = None
    draft: Playbook | None = None

    def trust(self, request: ApprovalRequest, now: datetime) -> TrustScore | None:
        """The trust in the playbook; None if it is unknown."""
        plan = request.current_plan
        if plan is None or self.playbook_name is None or isinstance(self.playbook, str):
            return None
        return trust_by_playbook(request, plan, self.playbook, now)


def links_of(request: ApprovalRequest) -> Links:
    """The names of the incident and the playbook, without reading the objects."""
    incident = incident_name(request, action_text(request))
    return Links(
        incident_name=request.spec.incident or incident, playbook_name=request.spec.playbook
    )


def incident_of(request: ApprovalRequest) -> tuple[str, str] | None:
    """The namespace and name of the incident that a request names."""
    name = incident_name(request, action_text(request))
    return locate_incident(name, request.metadata.namespace) if name else None


async def read_links(client: Client, request: ApprovalRequest) -> Links:
    """Read the incident and the playbook of a request."""
    namespace, links = request.metadata.namespace, links_of(request)
    where, playbook_name = incident_of(request), links.playbook_name
    incident, playbook = await gather(
        _read_or_explain(client.incident(*where) if where else None),
        _read_or_explain(client.playbook(namespace, playbook_name) if playbook_name else None),
    )
    links = replace(links, incident=incident, playbook=playbook)
    return replace(links, draft=await _draft(client, request, links))


async def _draft(client: Client, request: ApprovalRequest, links: Links) -> Playbook | None:
    saved, incident = request.status.tasks.get(PLAYBOOK), links.incident
    if saved is None or saved.state is not TaskState.DONE or not isinstance(incident, Incident):
        return None
    found = [links.playbook]
    if extracted := extract_playbook(incident, request, client.now()):
        found += [await _read_or_explain(client.playbook(request.metadata.namespace, extracted[0]))]
    source = incident_name(request, action_text(request))
    for each in found:
        if isinstance(each, Playbook) and source in each.spec.source_incidents:
            return each if each.spec.state is PlaybookState.DRAFT else None
    return None


async def _read_or_explain[Found](call: Coroutine[Any, Any, Found] | None) -> Found | str | None:
    try:
        return None if call is None else await call
    except NotFoundError:
        return "there is none of that name"
    except ClientError:
        return "this version cannot read it"
    except ApiError as error:
        if isinstance(error, ForbiddenError):
            return "you may not read it"
        return "it cannot be read just now"
