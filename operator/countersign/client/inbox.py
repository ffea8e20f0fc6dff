"""The requests that wait for a user's approval or review, for the web UI and ``list --to-sign``."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.api import Client
from countersign.client.approvers import approvable
from countersign.client.permitted import PermittedReader
from countersign.client.person import Person
from countersign.client.playbooks import incident_of
from countersign.client.since_planned import look_at_targets
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import METADATA_OF_ONE
from countersign.cluster.interface import ObjectPath
from countersign.cluster.objects import part
from countersign.errors import RefusedError
from countersign.operations.model.risk import Risk
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL

Urgency = tuple[bool, bool, bool, bool, bool, int, datetime, datetime, str]
_MOST_TARGETS = 100
"""How many targets one look at the inbox reads. The page of a request always reads its own."""


@dataclass(frozen=True)
class Inbox:
    """Requests, most urgent first, and the keys of those whose incident is known to exist."""

    requests: Sequence[ApprovalRequest]
    with_incident: Collection[str]
    obstacles: Mapping[str, str] = field(default_factory=dict)
    """Why requests can no longer run, by their UIDs, if their targets were read."""

    def urgency(self, request: ApprovalRequest) -> Urgency:
        """The key by which its requests are sorted, to merge the inboxes of several clusters."""
        has_incident = request.key in self.with_incident
        return request.metadata.uid in self.obstacles, *_urgency(request, has_incident=has_incident)

    @property
    def in_order(self) -> Inbox:
        return replace(self, requests=sorted(self.requests, key=self.urgency))


async def inbox_of(client: Client, requests: Iterable[ApprovalRequest], person: Person) -> Inbox:
    """Select the requests that wait for the user's approval or review. Raises ``ApiError``."""
    waiting = await approvable(client, requests, person)
    return Inbox(waiting, await _with_incident(PermittedReader(client), waiting)).in_order


async def with_obstacles(client: Client, inbox: Inbox) -> Inbox:
    """Read the targets of the most urgent requests, and put those that cannot run at the end."""
    checked, room = [], _MOST_TARGETS
    for request in inbox.requests:
        plan = request.current_plan if request.phase is Phase.PENDING else None
        if plan is not None and len(plan.steps) <= room:
            checked.append(request)
            room -= len(plan.steps)
    found = await gather(*(look_at_targets(client, request) for request in checked))
    pairs = zip(checked, found, strict=True)
    obstacles = {request.metadata.uid: own.obstacle for request, own in pairs if own.obstacle}
    return replace(inbox, obstacles=obstacles).in_order


async def _with_incident(reader: PermittedReader, requests: Sequence[ApprovalRequest]) -> set[str]:
    """The keys of the requests whose incident the user can read. A requester can name any."""
    named = {request.key: incident for request in requests if (incident := incident_of(request))}
    incidents = sorted(set(named.values()))
    paths = (ObjectPath(API_VERSION, INCIDENT_PLURAL, *incident) for incident in incidents)

    async def exists(path: ObjectPath) -> bool:
        try:
            incident = await reader.get(path, accept=METADATA_OF_ONE)
        except RefusedError:
            return False  # An invalid name must not break the pages of all approvers.
        return part(incident, "metadata").get("name") == path.name

    exist = dict(zip(incidents, await gather(*map(exists, paths)), strict=True))
    return {key for key, incident in named.items() if exist[incident]}


def _urgency(
    request: ApprovalRequest, *, has_incident: bool
) -> tuple[bool, bool, bool, bool, int, datetime, datetime, str]:
    """Return the key that sorts the inbox, with the most urgent request first.

    Unhealthy workloads come first, then critical risk, incidents, risk, expiry and age. Reviews
    follow all approvals, because no change waits for them, and are sorted by when they are due.
    """
    risk, created = request.status.risk_level or Risk.CRITICAL, request.metadata.creation_timestamp
    if (review := request.status.review) is not None:
        return (True, False, False, False, 0, review.due_at, created, request.key)
    return (
        False,
        not (request.status.plan and request.status.plan.unhealthy),
        risk is not Risk.CRITICAL,
        not has_incident,
        -risk.rank,
        request.status.expires_at or datetime.max.replace(tzinfo=UTC),
        created,
        request.key,
    )
