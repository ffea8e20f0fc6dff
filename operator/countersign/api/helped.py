"""Whether a successful request helped: ``status.helped``."""

from typing import Literal

from pydantic import Field

from countersign.schema.models import Model, Time
from countersign.text.untrusted import MESSAGE_LIMIT

Answer = Literal["Yes", "No", "Unknown"]
Proof = Literal["Pods", "Alerts", "Metrics"]


class Helped(Model):
    """Whether a successful request helped."""

    answer: Answer = Field(
        description="Whether the change helped. For trust, No counts as a failure and Unknown is "
        "ignored."
    )
    reason: str = Field(
        description="Machine-readable reason, such as Healthy, Reverted, Unhealthy, StillFiring, "
        "Undone, LowScore or ChangedLater.",
        max_length=63,
    )
    proof: Proof | None = Field(
        default=None,
        description="What shows an improvement: more ready pods, ended alerts or passed metric "
        "checks. Without it or urlProof, Yes only means that no harm was seen.",
    )
    url_proof: str | None = Field(
        default=None, description="A URL check that shows an improvement.", max_length=63
    )
    message: str = Field(description="The evidence, in one sentence.", max_length=MESSAGE_LIMIT)
    at: Time = Field(description="When this was determined.")

    @property
    def is_proven(self) -> bool:
        """Whether pods, alerts, metrics or a URL check have shown an improvement."""
        return bool(self.proof or self.url_proof)
