"""Which channels and bots are failing. The leader publishes it in metrics and on its Lease."""

from collections.abc import Iterable

from pydantic import ValidationError

from countersign.schema.models import LeanModel, Time
from countersign.text.untrusted import clip
lazy from countersign.telemetry.metrics import PrometheusMeter
lazy from countersign.timing.clock import Clock

_ERROR_LIMIT = 300


class DeliveryFailure(LeanModel):
    """The latest error, which contains no secrets, and when the failures began."""

    error: str
    since: Time


class DeliveryReport(LeanModel):
    """The state of all notifications."""

    failing: dict[str, DeliveryFailure] = {}  # noqa: RUF012 - pydantic copies it
    """By the name of the channel or bot."""
    needs_relay: bool = False
    """Whether messages have buttons."""

    @classmethod
    def read(cls, text: str | None) -> DeliveryReport | None:
        """None if there is no report that this version can read."""
        try:
            return cls.model_validate_json(text or "")
        except ValidationError:
            return None


class DeliveryHealth:
    """A channel or bot is failing until each ``subject`` that has failed has succeeded."""

    def __init__(
        self, meter: PrometheusMeter, clock: Clock, bots_with_approvals: Iterable[str] = ()
    ) -> None:
        self._meter, self._clock = meter, clock
        self._failures: dict[str, dict[str, DeliveryFailure]] = {}
        self.report = DeliveryReport()
        """It is replaced and never changed, because another thread reads it."""
        for name in bots_with_approvals:
            self.report = DeliveryReport(needs_relay=True)
            meter.offers_approvals(name)

    def record(self, channel: str, error: str | None, subject: str = "") -> None:
        """Record the result of an attempt; ``error`` is None if it has succeeded."""
        failures = self._failures.setdefault(channel, {})
        earlier = failures.pop(subject, None)
        if error is not None:
            since = earlier.since if earlier else self._clock.now()
            failures[subject] = DeliveryFailure(error=clip(error, _ERROR_LIMIT), since=since)
        self._meter.channel_fails(channel, failing=bool(failures))
        failing = {name: f for name, f in self.report.failing.items() if name != channel}
        if failures:
            failing[channel] = min(failures.values(), key=lambda failure: failure.since)
        self.report = self.report.model_copy(update={"failing": failing})
