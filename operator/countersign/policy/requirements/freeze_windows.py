"""Freeze windows: times in which no request begins."""

from collections.abc import Iterator
from datetime import datetime

from pydantic import Field

from countersign.api.approval_request_status import Block
from countersign.api.conditions import FREEZE_WINDOW
from countersign.policy.requirement import GROUP_NAME, MAX_GROUPS, Delay, Requirement, Review
from countersign.policy.requirements.time_windows import TimeWindow, in_zone
from countersign.schema.models import format_seconds, schema


class FreezeWindow(TimeWindow):
    """A time in which requests that the policy matches do not begin."""

    override_groups: tuple[str, ...] = Field(
        default=(),
        description="Groups whose members can override the freeze window with a valid approval.",
        max_length=MAX_GROUPS,
        json_schema_extra={"items": GROUP_NAME},
    )


class FreezeWindows(Requirement):
    """Approved requests wait until freeze windows end, unless an approval overrides them."""

    freeze_windows: tuple[FreezeWindow, ...] = Field(
        default=(),
        description="Time windows in which no request starts.",
        max_length=16,
        json_schema_extra=schema(list_type="map", list_map_keys=["name"]),
    )

    def delays(self, review: Review) -> Iterator[Delay]:
        groups = {*signature.groups for signature in review.approvals}
        for window in self.freeze_windows:
            until = window.active_until(review.now)
            if until is None or not groups.isdisjoint(window.override_groups):
                continue
            block = Block(
                reason=FREEZE_WINDOW,
                policy=review.policy,
                window=window.name,
                time_zone=window.time_zone,
                until=until,
                override_groups=window.override_groups,
            )
            yield freeze_delay(block, until)

    def next_start(self, now: datetime) -> datetime | None:
        begins = (window.next_start(now) for window in self.freeze_windows)
        return min((each for each in begins if each is not None), default=None)


def freeze_delay(block: Block, until: datetime) -> Delay:
    """Describe the block of a freeze window that ends at ``until``."""
    lifts = " or ".join(block.override_groups)
    instead = f"; an approval from {lifts} overrides it" if lifts else ""
    message = (
        f"waits until {format_seconds(until)}{in_zone(until, block.time_zone or 'UTC')} (freeze "
        f"window {block.window} of policy {block.policy}{instead})"
    )
    return Delay(reason=block.reason, message=message, until=until, block=block)
