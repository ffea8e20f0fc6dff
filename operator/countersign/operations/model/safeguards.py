"""What approvers approve in addition to the steps of a plan."""

from collections.abc import Iterable
from datetime import timedelta
from enum import Enum, auto

from pydantic import Field

from countersign.errors import RejectedError
from countersign.operations.model.checks import (
    MAX_CHECKS,
    MAX_URL_CHECKS,
    QUERY_LIMIT,
    PlannedCheck,
    PlannedUrlCheck,
)
from countersign.schema.models import LeanModel

OBSERVE_SECONDS = 120
"""The default observation period. A setting changes it for requests, but not for policies."""
_NAMED = 4


class RollbackMode(Enum):
    """Who has asked for a plan's rollback, which decides how much patience its pods get."""

    NONE = auto()
    DEFAULT = auto()
    REQUESTED = auto()
    IMPATIENT = auto()
    """It is requested in a plan up to format 8, whose approvers saw that it does not wait."""
    REQUIRED = auto()
    """A policy requires it, so nothing that the requester chooses may delay it."""

    @property
    def is_careful(self) -> bool:
        """Whether it waits for slow pods, and spares a workload that was down anyway."""
        return self in (RollbackMode.DEFAULT, RollbackMode.REQUESTED)


class Safeguards(LeanModel):
    """The rollback, the observation period and the checks. They are part of the plan's digest."""

    hold_seconds: int | None = Field(
        default=None,
        description="How long after the approval the changed fields are held against Git.",
        ge=1,
    )
    rollback: bool | None = Field(
        default=None,
        description="True if a failure triggers the rollback of the steps that have one.",
    )
    rollback_required: bool | None = Field(
        default=None,
        description="True if a policy requires the rollback. It then also runs if the "
        "requester cancels the request.",
    )
    rollback_by_default: bool | None = Field(
        default=None,
        description="True if neither the request nor a policy has asked for the rollback. It then "
        "runs in fewer cases.",
    )
    verify: bool | None = Field(
        default=None,
        description="True if the steps are verified although spec.verify.enabled is false, because "
        "a policy requires a safeguard.",
    )
    observe_seconds: int | None = Field(
        default=None,
        description="How long the workloads are observed after the last step. Losing ready pods "
        "or a crash loop during this time is a failure.",
        ge=0,
    )
    checks: tuple[PlannedCheck, ...] = Field(
        default=(),
        description="The metric checks that policies require.",
        json_schema_extra={"maxItems": MAX_CHECKS},  # See ``ensure_fits``.
    )
    url_checks: tuple[PlannedUrlCheck, ...] = Field(
        default=(),
        description="The URL checks that policies require.",
        json_schema_extra={"maxItems": MAX_URL_CHECKS},
    )

    def combined(self, other: Safeguards) -> Safeguards:
        """The weakest safeguards that include both.

        The order does not matter, and adding the same again changes nothing: planning repeats
        until the result stays the same.
        """
        periods = [
            each for each in (self.observe_seconds, other.observe_seconds) if each is not None
        ]
        by_default = [each.rollback_by_default for each in (self, other) if each.rollback]
        return Safeguards(
            rollback=self.rollback or other.rollback or None,
            rollback_by_default=(bool(by_default) and all(by_default)) or None,
            rollback_required=self.rollback_required or other.rollback_required or None,
            verify=self.verify or other.verify or None,
            observe_seconds=max(periods, default=None),
            checks=in_order((*self.checks, *other.checks)),
            url_checks=in_order((*self.url_checks, *other.url_checks)),
            hold_seconds=self.hold_seconds or other.hold_seconds,
        )

    @property
    def has_checks(self) -> bool:
        """Whether it checks metrics or URLs."""
        return bool(self.checks or self.url_checks)

    @property
    def checks_summary(self) -> str:
        """The end of a plan's summary, which names the first checks; empty without checks."""
        metrics, urls = _first_names(self.checks), _first_names(self.url_checks)
        return (metrics and f"; checks metrics ({metrics})") + (urls and f"; checks URLs ({urls})")

    def ensure_fits(self) -> None:
        """Check that a plan can hold the checks. Raises ``RejectedError``."""
        if len(self.url_checks) > MAX_URL_CHECKS:
            raise RejectedError(
                "Invalid",
                f"Policies require {len(self.url_checks)} URL checks for this request, and the "
                f"maximum is {MAX_URL_CHECKS}. Ask an administrator to remove some.",
            )
        if len(self.checks) > MAX_CHECKS:
            raise RejectedError(
                "Invalid",
                f"Policies require {len(self.checks)} metric checks for these targets, and the "
                f"maximum is {MAX_CHECKS}. Split it into several requests.",
            )
        for each in self.checks:
            if len(each.query) > QUERY_LIMIT:
                raise RejectedError(
                    "Invalid",
                    f"The query of check {each.name} is too long with the name of this target. "
                    "Ask an administrator to shorten it.",
                )


def _first_names(checks: Iterable[PlannedCheck | PlannedUrlCheck]) -> str:
    names = list(dict.fromkeys(check.name for check in checks))
    return ", ".join(names if len(names) <= _NAMED else [*names[:_NAMED], "…"])


def in_order[Check: (PlannedCheck, PlannedUrlCheck)](checks: Iterable[Check]) -> tuple[Check, ...]:
    """Each check once, sorted by name and then by its other fields."""
    return tuple(sorted(set(checks), key=lambda each: each.model_dump_json()))


def rollback_after(period: timedelta | None, default: int = OBSERVE_SECONDS) -> Safeguards:
    """A rollback with an observation period, or else with the ``default`` number of seconds."""
    seconds = default if period is None else round(period.total_seconds())
    return Safeguards(rollback=True, observe_seconds=seconds)


NO_SAFEGUARDS = Safeguards()
DEFAULT_ROLLBACK = Safeguards(rollback=True, rollback_by_default=True)
