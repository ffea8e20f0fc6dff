"""``status.progress.urlChecks``: how a URL has answered before and after a change."""

from datetime import datetime
from typing import Literal, NamedTuple

from pydantic import Field

from countersign.schema.models import Model, Time
from countersign.text.untrusted import clip

UrlResult = Literal["Worse", "StillFailing", "Better", "Same"]
"""With several URLs, the first that applies to any of them decides."""
ROUND_SIZE = 20
"""How many requests a URL gets in a full round."""
_MAX_ROUNDS = 32
_ERROR_LIMIT = 128


class Round(Model):
    """A round of requests to a URL."""

    at: Time = Field(description="When it ended.")
    failures: int = Field(description="How many requests failed.", ge=0)
    requests: int | None = Field(
        default=None,
        description="How many requests succeeded or failed. If it is absent, there were 20.",
        ge=0,
    )
    only_server_errors: bool | None = Field(
        default=None, description="True if every request got a 5xx status or no answer."
    )
    until: Time | None = Field(
        default=None,
        description="The start of a time after it in which no round counted, if there was one.",
    )

    @property
    def size(self) -> int:
        return ROUND_SIZE if self.requests is None else self.requests

    @property
    def successes(self) -> int:
        return self.size - self.failures

    def has_counts_of(self, other: Round) -> bool:
        """Whether it differs from another round only in its time."""
        return self.model_copy(update={"at": other.at}) == other


class Doubts(NamedTuple):
    """The reasons to distrust a good round that only a rollback or a new observation clears."""

    unsteady: bool = False
    often_limited: bool = False


class UrlProgress(Model):
    """The measurements of a URL check."""

    rounds: tuple[Round, ...] = Field(
        description="The baseline, and the later rounds in which the counts changed.",
        min_length=1,
        max_length=_MAX_ROUNDS,
    )
    requested_at: Time | None = Field(
        default=None,
        description="When the latest round that counts had ended at the last write of the status.",
    )
    status: int | None = Field(
        default=None, description="The commonest unexpected status of the latest round."
    )
    error: str | None = Field(
        default=None,
        description="The commonest status or error of the latest round.",
        max_length=_ERROR_LIMIT,
    )
    baseline_error: str | None = Field(
        default=None,
        description="The commonest status or error of the baseline.",
        max_length=_ERROR_LIMIT,
    )
    may_be_wrong: bool | None = Field(
        default=None,
        description="True if the latest error is one that a wrong URL causes: a status below 500, "
        "an unknown host or an untrusted certificate.",
    )
    login_status: int | None = Field(
        default=None,
        description="The status of all requests of the baseline, if it is 3xx, 401 or 403. Server "
        "errors are then worse than the baseline.",
    )
    no_baseline: bool | None = Field(
        default=None,
        description="True if the first round is no baseline, because it met a rate limit or the "
        "operator was delayed. The URL can then become neither worse nor better.",
    )
    rate_limit_is_failure: bool | None = Field(
        default=None,
        description="True if the status 429 began in the first two rounds after the change, so "
        "that it counts as a failure. False if it did not.",
    )
    rate_limited: bool | None = Field(
        default=None,
        description="True if so many rounds met a rate limit that the URL cannot be judged.",
    )
    often_limited: bool | None = Field(
        default=None, description="True if a rate limit has cost three rounds in total."
    )
    unsteady: bool | None = Field(
        default=None,
        description="True if at least ten requests, and a tenth of all, have failed in three or "
        "more rounds after the change.",
    )
    operator_delayed: bool | None = Field(
        default=None,
        description="True if the URL cannot be judged, because the operator lacked the CPU time "
        "for its baseline or for enough rounds.",
    )
    worked_before_rollout: bool | None = Field(
        default=None,
        description="If other changes precede the request's last rollout: whether a round just "
        "before that rollout was no worse than the baseline.",
    )
    not_blamed_on_new_pods: bool | None = Field(
        default=None,
        description="True if the URL got worse during the rollout, but the new pods did not "
        "explain that. The rounds after the rollout then decide.",
    )
    result: UrlResult | None = Field(default=None, description="Absent until it is decided.")
    other_request: str | None = Field(
        default=None,
        description="A request with the same URL that has made a change since the baseline.",
        max_length=320,
    )
    started_during: str | None = Field(
        default=None,
        description="A request that may have caused the failures of the baseline, and that was "
        "still running after this one had waited two minutes for it.",
        max_length=320,
    )

    @property
    def baseline(self) -> Round | None:
        """The round before the first step; None if it is incomplete."""
        return None if self.no_baseline else self.rounds[0]

    @property
    def is_unchecked(self) -> bool:
        """Whether a rate limit or the operator's own delay has kept the URL from being judged."""
        return bool(self.rate_limited or self.often_limited or self.operator_delayed)

    @property
    def lacks_recent_rounds(self) -> bool:
        """Whether too few of the latest rounds count to show the present state."""
        return bool(self.rate_limited or (self.operator_delayed and not self.no_baseline))

    @property
    def is_in_doubt(self) -> bool:
        """Whether one good round cannot speak for the whole observation."""
        return self.is_unchecked or bool(self.unsteady)

    @property
    def doubts(self) -> Doubts:
        return Doubts(bool(self.unsteady), bool(self.often_limited))

    def without_doubts(self) -> UrlProgress:
        """Return a copy for a time after a rollback, of which the earlier rounds say nothing."""
        return self.model_copy(update=dict.fromkeys(Doubts._fields))

    @property
    def latest(self) -> Round:
        return self.rounds[-1]

    @property
    def was_requested_again(self) -> bool:
        """Whether any round of HTTP requests was recorded after the baseline."""
        return len(self.rounds) > 1

    def with_round(self, new: Round) -> UrlProgress:
        """Return a copy with one more round of HTTP requests.

        If the record is full, the round that differs least from the one before it is dropped. The
        first two rounds and the new one always stay.
        """
        rounds = [*self.rounds, new]
        if len(rounds) > _MAX_ROUNDS:
            changes = {
                index: abs(rounds[index].failures - rounds[index - 1].failures)
                for index in range(2, len(self.rounds))
            }
            del rounds[min(changes, key=changes.__getitem__)]
        return self.model_copy(update={"rounds": tuple(rounds)})

    def with_gap(self, start: datetime) -> UrlProgress:
        """Return a copy whose latest round holds only until a time without rounds that count."""
        if self.latest.until is not None or not self.was_requested_again:
            return self
        ended = self.latest.model_copy(update={"until": start})
        return self.model_copy(update={"rounds": (*self.rounds[:-1], ended)})

    def with_error(
        self, error: str | None, status: int | None = None, *, may_be_wrong: bool = False
    ) -> UrlProgress:
        """Return a copy with the most common error of the latest round.

        ``may_be_wrong`` marks an error that a wrong URL would cause.
        """
        fields = {
            "error": error and clip(error, _ERROR_LIMIT),
            "status": status,
            "may_be_wrong": may_be_wrong or None,
        }
        return self.model_copy(update=fields)
