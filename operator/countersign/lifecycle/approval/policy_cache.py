"""Caches what decisions depend on: policies, labels of namespaces, and earlier approvals.

Watches keep the cache up to date. Decisions wait until everything that the policies need has been
read. Otherwise a request could be approved because a policy is not known yet.
"""

import asyncio
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.phase import Phase
from countersign.operations.model.plan import Plan
from countersign.policy.approval_policy import ParsedPolicy, parse_policy
from countersign.policy.assessment import PolicyContext
from countersign.policy.facts import (
    PastApproval,
    RequestFacts,
    facts_of,
    only_runs_commands,
    past_approval,
)
from countersign.policy.match import Labels, NamespaceLabels
from countersign.policy.requirements.limits import FLAPPING_WITHIN
from countersign.timing.clock import Clock

_CLEAN_UP_EVERY = 512
"""Old approvals are removed once per so many new ones."""
_MAX_SIGNERS = 64


@dataclass(frozen=True, slots=True)
class _OpenRequest:
    """A request that policies can still stop: it is pending, approved or suspended.

    ``facts`` is None while the request has no plan. ``pending_since`` is its creation time, or None
    once it is approved. ``first_version`` is the resource version with which it was created, or 0
    if another process has seen it first.
    """

    namespace: str
    facts: RequestFacts | None
    pending_since: datetime | None
    first_version: int

    @property
    def namespaces(self) -> frozenset[str]:
        """The request's own namespace, and those of its targets."""
        targets = self.facts.other_namespaces if self.facts is not None else frozenset()
        return targets | {self.namespace}


class PolicyCache:
    """Holds policies, namespace labels and earlier approvals in memory.

    Methods that update the cache return the UIDs of the requests that have to be decided again.
    """

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._policies: dict[str, ParsedPolicy] = {}
        self._policies_synced = False
        self._namespaces: dict[str, Labels] = {}
        self._namespaces_synced = False
        self._deleted_namespaces: dict[str, Labels] = {}
        self._history: dict[str, PastApproval] = {}  # By UID, like the open requests.
        self._history_length = timedelta()
        self._command_history_length = timedelta()
        self._open_requests: dict[str, _OpenRequest] = {}
        self._signers: dict[str, tuple[str, ...]] = {}
        self._synced = asyncio.Event()
        self._synced_with_commands = asyncio.Event()

    # --- For decisions ------------------------------------------------------------------------

    async def context(self, request: ApprovalRequest, plan: Plan | None = None) -> PolicyContext:
        """Wait until the cache is loaded, and return the context for deciding on a request.

        Decisions on finished requests do not depend on policies, so they need not wait. Only a
        command waits for the earlier listed commands. ``plan`` is a new one, not yet in the status.
        """
        is_command = only_runs_commands(plan or request.status.plan)
        if not request.phase.terminal:
            await (self._synced_with_commands if is_command else self._synced).wait()
        known = self._open_requests.get(request.metadata.uid)
        return replace(self.snapshot(), first_version=known.first_version if known else 0)

    async def approvals(self) -> Collection[PastApproval]:
        """Wait until the cache is loaded, and return the approvals of recent requests."""
        await self._synced.wait()
        return self._history.values()

    def snapshot(self) -> PolicyContext:
        """Return the cached policies, labels and approvals, without waiting for them to load."""
        policies = tuple(self._policies[name] for name in sorted(self._policies))
        return PolicyContext(policies, self._namespace_labels, self._history.values())

    def approved(self, request: ApprovalRequest, status: ApprovalRequestStatus) -> None:
        """Record an approval before it is written, so that the next decision counts it.

        Otherwise, two requests that are decided in quick succession could both pass a rate limit.
        """
        past = past_approval(request.with_status(status), self._clock.now())
        if past is not None:
            self._history[request.metadata.uid] = past

    @property
    def synced(self) -> bool:
        """Whether everything that the policies need has been read."""
        return self._synced.is_set()

    @property
    def missing(self) -> str:
        """The names of the data that has not been loaded yet, for the readiness probe."""
        if not self._policies_synced:
            return "policies"  # They determine what else is needed.
        needs_namespaces = self.selects_namespaces and not self._namespaces_synced
        missing = {"earlier approvals": self.needs_history, "namespaces": needs_namespaces}
        return ", ".join(name for name, is_missing in missing.items() if is_missing)

    def _update_synced(self) -> None:
        """Let decisions proceed if everything is loaded, and make them wait otherwise."""
        if self.missing:
            self._synced.clear()
        else:
            self._synced.set()
        if self.missing or self.needs_command_history:
            self._synced_with_commands.clear()
        else:
            self._synced_with_commands.set()

    # --- For metrics --------------------------------------------------------------------------

    def pending(self) -> int:
        """Return the number of requests in phase Pending."""
        return len(self._pending_since())

    def oldest_pending(self) -> float:
        """Return the age of the oldest pending request in seconds; 0 if there is none."""
        if not (times := self._pending_since()):
            return 0.0  # The time may not be known yet.
        return (self._clock.now() - min(times)).total_seconds()

    def suspending(self) -> int:
        """Return the number of policies that have ``suspend``, the emergency stop, turned on."""
        return sum(bool(each.require.suspend) for each in self._policies.values())

    def invalid(self) -> int:
        """Return the number of policies that are not valid."""
        return sum(each.problem is not None for each in self._policies.values())

    def _pending_since(self) -> list[datetime]:
        """Return the creation times of the pending requests."""
        times = (each.pending_since for each in self._open_requests.values())
        return [each for each in times if each is not None]

    # --- Policies -----------------------------------------------------------------------------

    @property
    def selects_namespaces(self) -> bool:
        """Whether any policy needs the labels of namespaces."""
        return any(each.selects_namespaces for each in self._policies.values())

    def replace_policies(self, bodies: Iterable[Mapping[str, Any]]) -> list[str]:
        """Replace all cached policies with a new list. Returns the UIDs of affected requests."""
        before = self._policies
        self._policies = {policy.name: policy for policy in map(parse_policy, bodies)}
        self._policies_synced = True
        return self._affected_by_change(before)

    def update_policy(self, body: Mapping[str, Any]) -> list[str]:
        """Add or replace one cached policy. Returns the UIDs of affected requests."""
        before, policy = self._policies, parse_policy(body)
        self._policies = before | {policy.name: policy}
        return self._affected_by_change(before)

    def delete_policy(self, name: str) -> list[str]:
        """Remove a policy from the cache. Returns the UIDs of affected requests."""
        before = self._policies
        self._policies = {key: policy for key, policy in before.items() if key != name}
        return self._affected_by_change(before)

    def lose_policies(self) -> None:
        """Mark the cached policies as outdated, so decisions wait until they are listed again."""
        self._policies_synced = False
        self._update_synced()

    def _affected_by_change(self, before: Mapping[str, ParsedPolicy]) -> list[str]:
        """Return the UIDs of the open requests that a changed policy matches, or used to match.

        This also updates whether the cache counts as loaded, because new policies can need more
        data.
        """
        self._update_synced()
        changed = [
            policy
            for name in before.keys() | self._policies.keys()
            if before.get(name) != self._policies.get(name)
            for policy in (before.get(name), self._policies.get(name))
            if policy is not None
        ]
        if not changed:
            return []
        return [
            uid for uid, request in self._open_requests.items() if self._matches(changed, request)
        ]

    def _matches(self, policies: list[ParsedPolicy], request: _OpenRequest) -> bool:
        """Whether any of the policies matches a request. One without a plan counts as matching."""
        if request.facts is None:
            return True  # Its risk and targets are not known yet.
        labels = replace(self._namespace_labels, live=request.namespace)
        return any(policy.matches(request.facts, labels) for policy in policies)

    # --- Namespaces ---------------------------------------------------------------------------

    @property
    def _namespace_labels(self) -> NamespaceLabels:
        """The cached labels of existing and deleted namespaces, for matching policies."""
        return NamespaceLabels(
            self._namespaces, self._deleted_namespaces, complete=self._namespaces_synced
        )

    def replace_namespaces(self, labels: Mapping[str, Labels]) -> list[str]:
        """Replace the cached labels of all namespaces. Returns the UIDs of affected requests."""
        before, self._namespaces = self._namespaces, dict(labels)
        self._deleted_namespaces |= {name: before[name] for name in before.keys() - labels.keys()}
        self._namespaces_synced = True
        self._update_synced()
        names = labels.keys() | before.keys()
        return self._requests_in_namespaces({n for n in names if labels.get(n) != before.get(n)})

    def labels_of(self, namespace: str) -> Labels | None:
        """Return the cached labels of a namespace; None if the namespace is not known."""
        return self._namespaces.get(namespace)

    def update_namespace(self, name: str, labels: Labels | None) -> list[str]:
        """Cache the labels of a namespace, and return the UIDs of affected requests.

        ``labels`` is None if the namespace was deleted.
        """
        if self._namespaces.get(name) == labels:
            return []
        if labels is None:
            self._deleted_namespaces[name] = self._namespaces.pop(name)
        else:
            self._namespaces[name] = labels
        return self._requests_in_namespaces({name})

    def lose_namespaces(self) -> None:
        """Mark the cached namespace labels as outdated until they are listed again.

        Decisions wait for that if any policy selects namespaces by their labels.
        """
        self._namespaces_synced = False
        self._update_synced()

    def _requests_in_namespaces(self, names: set[str]) -> list[str]:
        """Return the UIDs of the open requests that involve any of these namespaces.

        The result is empty if no policy selects namespaces by their labels.
        """
        if not self.selects_namespaces:
            return []
        requests = self._open_requests.items()
        return [uid for uid, request in requests if not names.isdisjoint(request.namespaces)]

    # --- Requests -----------------------------------------------------------------------------

    @property
    def required_history(self) -> timedelta:
        """How far back policies and the flapping warning look at earlier approvals."""
        return max((FLAPPING_WITHIN, *(each.require.history() for each in self._policies.values())))

    @property
    def needs_history(self) -> bool:
        """Whether the policies look further back than the approvals that have been loaded."""
        return self._history_length < self.required_history

    def history_loaded(self, length: timedelta) -> None:
        """Record that the requests within ``length`` have been added, except listed commands."""
        self._history_length = max(self._history_length, length)
        self._update_synced()

    @property
    def required_command_history(self) -> timedelta:
        """How far back policies look at listed commands. Most do not."""
        return max((each.command_history for each in self._policies.values()), default=timedelta())

    @property
    def needs_command_history(self) -> bool:
        return self._command_history_length < self.required_command_history

    def command_history_loaded(self, length: timedelta) -> None:
        """Record that all listed commands that were active within ``length`` have been added."""
        self._command_history_length = max(self._command_history_length, length)
        self._update_synced()

    def add_request(self, request: ApprovalRequest) -> list[str]:
        """Update the cached open requests, approvals and approvers from a version of a request.

        If the request's execution has just ended, this returns the UIDs of the open requests that
        share a step with it, because those may now be approved automatically.
        """
        self._remember_signers(request)
        uid, plan = request.metadata.uid, request.status.plan
        if request.phase in (Phase.PENDING, Phase.APPROVED) or request.suspension is not None:
            facts = facts_of(request, plan) if plan is not None else None
            created = request.metadata.creation_timestamp
            pending_since = created if request.phase is Phase.PENDING else None
            before = self._open_requests.get(uid)
            first_version = before.first_version if before is not None else 0
            if request.status.phase is None:
                first_version = first_version or request.metadata.version
            self._open_requests[uid] = _OpenRequest(
                request.metadata.namespace, facts, pending_since, first_version
            )
        else:
            self._open_requests.pop(uid, None)
        known = self._history.get(uid)
        if known is not None and known.version > request.metadata.version:
            return []  # An event from before the approval.
        past = past_approval(request, self._clock.now(), known)
        if past is None or self._is_old(past):
            self._history.pop(uid, None)
        else:
            self._history[uid] = past
            if len(self._history) % _CLEAN_UP_EVERY == 0:
                self._clean_up()
        is_running = past is not None and past.running
        has_ended = known is not None and known.running and not is_running
        if known is None or known.is_listed_command or not has_ended:
            return []
        return self._requests_sharing_a_step(known.facts, uid)

    def _requests_sharing_a_step(self, facts: RequestFacts, uid: str) -> list[str]:
        """Return the UIDs of the other open requests that share a step with this request."""
        return [
            other
            for other, request in self._open_requests.items()
            if other != uid and request.facts and not facts.steps.isdisjoint(request.facts.steps)
        ]

    def remove_request(self, uid: str) -> None:
        """Forget a deleted or complete request. Its approval still counts toward limits."""
        self._open_requests.pop(uid, None)
        past = self._history.get(uid)
        if past is not None and past.running:  # It was deleted, and may have done its work.
            now = self._clock.now()
            self._history[uid] = replace(
                past, running=False, ended_version=past.version, last_active=now
            )

    @property
    def signers(self) -> dict[str, tuple[str, ...]]:
        """The most recent approvers and their groups, the latest last."""
        return self._signers

    def _remember_signers(self, request: ApprovalRequest) -> None:
        """Add those who approved a request themselves to the bounded list of recent approvers."""
        for each in request.spec.signatures:
            if each.decision == "Approve" and each.recorded_by is None:
                self._signers.pop(each.signer, None)
                self._signers[each.signer] = each.groups
        for name in list(self._signers)[:-_MAX_SIGNERS]:
            del self._signers[name]

    def _is_old(self, past: PastApproval, margin: timedelta = timedelta()) -> bool:
        """Whether an approval is older than the history that is needed, plus ``margin``."""
        kept = max(self._history_length, self.required_history) + margin
        return max(past.recorded) < self._clock.now() - kept

    def _clean_up(self) -> None:
        """Remove old approvals, and the labels of deleted namespaces without approvals."""
        margin = timedelta(minutes=1)  # The clock may be corrected.
        for uid in [uid for uid, past in self._history.items() if self._is_old(past, margin)]:
            del self._history[uid]
        used = {
            name
            for past in self._history.values()
            for name in (past.facts.namespace, *past.facts.other_namespaces)
        }
        for name in self._deleted_namespaces.keys() - used:
            del self._deleted_namespaces[name]
