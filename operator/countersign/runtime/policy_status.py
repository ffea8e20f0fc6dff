"""Writes into the status of policies what they do, and whether they can be applied."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import datetime

import structlog
from pydantic import ValidationError

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import selector_query
from countersign.errors import ApiError
from countersign.policy.approval_policy import ApprovalPolicyStatus, PolicyCondition, parse_policy
from countersign.policy.match import NamespaceLabels
from countersign.policy.mistakes import likely_mistakes
from countersign.policy.summary import added_safeguards, approved_automatically, matched_namespaces
from countersign.text.untrusted import clip
from countersign.timing.clock import Clock

log = structlog.get_logger()
_CONSEQUENCE = "Requests that this policy matches cannot be approved until you fix it."
WriteStatus = Callable[[str, JsonObject], Awaitable[None]]


class PolicyStatuses:
    """Writes the status of policies if it has changed."""

    def __init__(
        self, write: WriteStatus, clock: Clock, namespaces: Callable[[], NamespaceLabels]
    ) -> None:
        """Set up the queue. ``write`` stores a policy's status, and may raise ``ApiError``."""
        self._write = write
        self._clock = clock
        self._namespaces = namespaces
        self._policies: dict[str, JsonObject] = {}
        self._queue: asyncio.Queue[str] = asyncio.Queue()

    def replace(self, bodies: list[JsonObject]) -> None:
        """Replace the known policies with a complete list, and check the status of each."""
        self._policies.clear()
        for body in bodies:
            self.check(body)

    def check(self, body: JsonObject) -> None:
        """Bring the status of a new or changed policy up to date."""
        name = body["metadata"]["name"]
        self._policies[name] = body
        self._queue.put_nowait(name)

    def check_all(self) -> None:
        """Queue every policy for an update of its status, for example after namespaces changed."""
        for name in self._policies:
            self._queue.put_nowait(name)

    def forget(self, name: str) -> None:
        """Stop updating the status of a policy that was deleted."""
        self._policies.pop(name, None)

    async def run(self) -> None:
        """Write what has changed until cancelled."""
        while True:
            name = await self._queue.get()
            await asyncio.sleep(0)  # Many policies and namespaces take a while to compare.
            if (body := self._policies.get(name)) is None:
                continue
            status = new_status(body, self._namespaces(), self._clock.now())
            if status is None:
                continue
            try:
                await self._write(name, status.to_json())
            except ApiError as error:
                log.warning(
                    "status of a policy could not be written", policy=name, error=str(error)
                )
                continue
            if self._policies.get(name) is body:
                self._policies[name] = {**body, "status": status.to_json()}


def new_status(
    body: JsonObject, namespaces: NamespaceLabels, now: datetime
) -> ApprovalPolicyStatus | None:
    """The new status of a policy; None if its status is up to date.

    While labels of namespaces are needed, but not known, their number stays as it is.
    """
    policy = parse_policy(body)
    try:
        old = ApprovalPolicyStatus.model_validate(body.get("status") or {})
    except ValidationError:
        old = ApprovalPolicyStatus()
    matched = old.namespaces
    if namespaces.complete or not policy.selects_namespaces:
        matched = matched_namespaces(policy, namespaces.known.values())
    message = ""
    if policy.problem:
        message = f"{policy.problem}. {_CONSEQUENCE}"
    elif matched == "none" and policy.namespace_selector:
        labels = selector_query(policy.namespace_selector.to_json())
        message = clip(f"Matches no namespace: none has {labels}")
    elif mistakes := likely_mistakes(policy):
        message = mistakes[0]
    new = PolicyCondition(
        type="Accepted",
        status="False" if policy.problem else "True",
        reason="Invalid" if policy.problem else "Accepted",
        message=message,
        last_transition_time=now,
        observed_generation=body["metadata"].get("generation"),
    )
    before = next(iter(old.conditions), None)
    if before is not None and before.status == new.status:
        new = new.model_copy(update={"last_transition_time": before.last_transition_time})
    status = ApprovalPolicyStatus(
        conditions=(new,),
        namespaces=matched,
        automatic=approved_automatically(policy),
        safeguards=added_safeguards(policy),
    )
    return None if status == old else status
