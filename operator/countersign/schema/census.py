"""What the operator has found by reading all that is stored."""

from typing import Literal

from pydantic import Field

from countersign.schema.models import LeanModel, Time

Stored = Literal["requests", "incidents", "playbooks", "knowledge"]


class Census(LeanModel):
    """Totals of all namespaces. Every team can read them, so they have no names."""

    at: Time = Field(description="When the operator finished reading.")
    requests: int = Field(description="How many requests it has read.")
    request_bytes: int = Field(description="Their size as JSON, which is how etcd stores them.")
    unreadable: dict[Stored, int] = Field(
        default={}, description="How many objects or records the operator cannot parse."
    )
    incomplete: tuple[Stored, ...] = Field(
        default=(), description="What it could not read to the end. Those numbers are too low."
    )
