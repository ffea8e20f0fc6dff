"""Checks what admission cannot know when an approval is written.

Its approver can lose the permission while the request waits, and Git can bring an approval back
with a new request. ``policy/freshness.py`` decides on the results.
"""

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import CheckResult, Signature, SignatureCheck
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath
from countersign.cluster.objects import listed
from countersign.lifecycle.approval.used_approvals import UsedApprovals
from countersign.policy.freshness import has_current_date, is_too_early
from countersign.schema.resources import OWN_REQUESTS_VERB


class SignatureChecker:
    """Brings ``status.signatureChecks`` up to date."""

    def __init__(self, connection: Connection, own_namespace: str) -> None:
        self._connection = connection
        self.used = UsedApprovals(connection, own_namespace)

    async def checked(
        self, request: ApprovalRequest, now: datetime, *, waits: bool
    ) -> ApprovalRequest | None:
        """Return the request with today's checks; None if it has them. Raises ``ApiError``.

        A user's approval gets its first check only if the request ``waits``, because admission has
        just checked it otherwise.
        """
        plan, checks = request.current_plan, []
        for entry in request.spec.signatures:
            if plan is None or entry.decision != "Approve" or entry.why_not_for(plan):
                continue
            if entry.recorded_by is None:
                result = await self._permission(request, entry, waits=waits)
            else:
                result = await self._memory(request, entry, now)
            if result is not None:
                checks.append(
                    SignatureCheck(signer=entry.signer, entry=entry.checksum, result=result)
                )
        if plan is None or tuple(checks) == request.status.signature_checks:
            return None
        return request.with_status(
            request.status.model_copy(update={"signature_checks": tuple(checks)})
        )

    async def _permission(
        self, request: ApprovalRequest, entry: Signature, *, waits: bool
    ) -> CheckResult | None:
        """A denial proves something only if the same access review was once allowed.

        An entry lacks the fields that a cloud's authorizer needs, and can omit groups.
        """
        earlier = request.check_of(entry)
        if earlier == "Unconfirmed" or (earlier is None and not waits):
            return earlier
        verb = OWN_REQUESTS_VERB if request.is_proposed_by(entry.signer) else "approve"
        subject = {"user": entry.signer, "groups": [*entry.groups, "system:authenticated"]}
        if await is_allowed(self._connection, request.permission(verb), **subject):
            return "Permitted"
        return "Unconfirmed" if earlier is None else "Revoked"

    async def _memory(
        self, request: ApprovalRequest, entry: Signature, now: datetime
    ) -> CheckResult | None:
        """An approval is used as soon as it counts, because a request can still be denied."""
        earlier = request.check_of(entry)
        is_current = entry.needs_date and has_current_date(entry, now)
        if earlier in ("Remembered", "Used") or not is_current or entry.given_at is None:
            return earlier
        created = await self._creation_times(request.metadata.namespace)
        if any(is_too_early(entry.given_at, time) for time in created):
            return "Used"
        return await self.used.claim(request, entry.signer, entry.given_at, now)

    async def _creation_times(self, namespace: str) -> list[datetime]:
        """Return when the namespace was created. The operator may list namespaces, but not get."""
        query = (("fieldSelector", f"metadata.name={namespace}"),)
        call = Call("GET", ObjectPath("v1", "namespaces", None).url, query=query)
        items = listed(await self._connection.request(call), "items")
        return [datetime.fromisoformat(item["metadata"]["creationTimestamp"]) for item in items]
