"""``status.progress.urlChecks``: how a URL has answered before and after a change."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from countersign.schema.models import Model, Time
from countersign.text.untrusted import clip

UrlResult = Literal["Worse", "StillFailing", "Better", "Same"]
"""With several URLs, the first that applies to any of them decides."""
_MAX_ROUNDS = 32
_ERROR_LIMIT = 128


class Round(Model):
    """A round of 20 requests."""

    at: Time = Field(description="When it ended.")
    failures: int = Field(description="How many requests failed.", ge=0)


class UrlProgress(Model):
    """The measurements of a URL check."""

    rounds: tuple[Round, ...] = Field(
        description="The baseline, and the later rounds in which the count changed.",
        min_length=1,
        max_length=_MAX_ROUNDS,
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
        description="True if the latest error is one that a wrong URL causes: a 3xx or 4xx status, "
        "an unknown host or an untrusted certificate.",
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
    def baseline(self) -> int:
        """How many HTTP requests to the URL failed in the round before the first step."""
        return self.rounds[0].failures

    @property
    def latest(self) -> int:
        """How many HTTP requests to the URL failed in the latest round."""
        return self.rounds[-1].failures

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

    def with_error(self, error: str | None, *, may_be_wrong: bool = False) -> UrlProgress:
        """Return a copy with the most common error of the latest round.

        ``may_be_wrong`` marks an error that a wrong URL would cause.
        """
        fields = {
            "error": error and clip(error, _ERROR_LIMIT),
            "may_be_wrong": may_be_wrong or None,
        }
        return self.model_copy(update=fields)
