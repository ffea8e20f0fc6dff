"""The signatures of an ApprovalRequest."""

import hashlib
from datetime import UTC, datetime
from typing import Literal

from pydantic import Field

from countersign.api.metadata import OBJECT_NAME
from countersign.operations.model.plan import Plan
from countersign.schema.models import ONE_LINE, LeanModel, Model

MAX_SIGNATURES = 32
USER_NAME_LIMIT = 512


class Signature(Model):
    """A decision on the request. The API server lets signers change only their own."""

    signer: str = Field(
        description="User name of the approver. It must be your own name unless recordedBy is set.",
        min_length=1,
        max_length=USER_NAME_LIMIT,
    )
    groups: tuple[str, ...] = Field(
        default=(),
        description="The approver's groups, which policies use for thresholds. You can list only "
        "your own groups. Kubernetes 1.36 and later fill it in.",
        max_length=64,
        json_schema_extra={"items": {"type": "string", "maxLength": 256}},
    )
    decision: Literal["Approve", "Deny"] = Field(
        default="Approve",
        description="Whether you approve or deny the request. One Deny from an authorized "
        "approver ends the request.",
    )
    comment: str | None = Field(
        default=None,
        description="The reason for the decision, in one line.",
        max_length=1024,
        json_schema_extra=ONE_LINE,
    )
    plan: str | None = Field(
        default=None,
        description="Digest of the plan that you reviewed (status.plan.digest). An approval of a "
        "different plan does not count. Kubernetes 1.36 and later fill it in.",
        max_length=80,
        pattern=r"^sha256:[0-9a-f]{64}$",
    )
    break_glass: bool | None = Field(
        default=None,
        description="Set to true in an emergency to approve alone. Requires a comment, the "
        "break-glass verb, and a policy that allows it for one of your groups. On your own "
        "request, the verb is break-glass-own, and the policy needs ownRequests.",
    )
    recorded_by: str | None = Field(
        default=None,
        description="The account that recorded this entry on behalf of the approver, such as a "
        "GitOps controller. Requires the sign-as verb, or relay with chatLink. Omit it in your own "
        "entry.",
        max_length=USER_NAME_LIMIT,
    )
    date: str | None = Field(
        default=None,
        description="For an approval with recordedBy that names no plan: when it was given, such "
        "as 2027-01-31 or 2027-01-31T09:30:00Z. It counts for seven days from then, and only for "
        "one request of this name.",
        max_length=40,
        # kustomize adds a time to a date that is not quoted.
        pattern=r"^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[-+:.0-9]+Z?)?$",
    )
    chat_link: str | None = Field(
        default=None,
        description="Marks an entry that the chat relay recorded, and names the approver's "
        "ChatLink. Requires the relay verb for the risk. Omit it in your own entry.",
        max_length=253,
        pattern=OBJECT_NAME,
    )

    @property
    def is_from_git(self) -> bool:
        """Whether an account such as a GitOps controller recorded the entry for the approver.

        Such an account has the sign-as verb. Entries from the chat relay do not count.
        """
        return self.recorded_by is not None and self.chat_link is None

    @property
    def needs_date(self) -> bool:
        """Whether Git could create the approval again, with a new request.

        Admission rejects a new request with an entry that names a plan.
        """
        return self.is_from_git and self.decision == "Approve" and self.plan is None

    @property
    def given_at(self) -> datetime | None:
        """The ``date`` in UTC; None if it is missing, or is no day of the calendar."""
        try:
            moment = datetime.fromisoformat(self.date or "")
            return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC)
        except ValueError, OverflowError:
            return None

    @property
    def checksum(self) -> str:
        return hashlib.sha256(self.model_dump_json(exclude_none=True).encode()).hexdigest()[:16]

    def why_not_for(self, plan: Plan) -> str | None:
        """Return why the signature does not apply to this plan; None if it does.

        A signature without a digest counts only for the first plan, because approvals in Git are
        written before there is a plan.
        """
        earlier = plan.approved_as or ()
        if self.plan is None:
            is_first = plan.revision - len(earlier) == 1
            return None if is_first else "it names no plan, and this is not the first one"
        return None if self.plan in (plan.digest, *earlier) else "it is for another plan"


CheckResult = Literal["Permitted", "Revoked", "Unconfirmed", "Remembered", "Used", "MemoryFull"]


class SignatureCheck(LeanModel):
    """What the operator has found out about an approval."""

    signer: str = Field(description="The user whose approval it is.", max_length=USER_NAME_LIMIT)
    entry: str = Field(description="Checksum of the entry that was checked.", max_length=16)
    result: CheckResult = Field(
        description="For a user's own approval: Permitted if an access review allows it, Revoked "
        "if that review no longer does, and Unconfirmed if it never has. For one with a date: "
        "Remembered, Used if it may have counted before, or MemoryFull. Revoked, Used and "
        "MemoryFull approvals do not count."
    )
