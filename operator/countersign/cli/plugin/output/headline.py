"""Lays out the state of a request and, after a failure, what happened, why, and what to do."""

from __future__ import annotations

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cli.plugin.output.lines import TONES, Line, line, sentences
from countersign.client.api import command_name
from countersign.evidence.outcome import outcome_of
from countersign.view.model import Headline
from countersign.view.offers import Permissions, offers
from countersign.view.outcome import outcome_sentence, tone_of


def outcome_lines(request: ApprovalRequest) -> Iterator[Line]:
    """Yield the line with the health and the state of the change, once the request has started."""
    if text := outcome_sentence(request):
        yield line((text, TONES[tone_of(outcome_of(request).health)]), hang=2)


def headline_lines(request: ApprovalRequest, headline: Headline) -> Iterator[Line]:
    """Yield the state of a request with its details and advice. Only the alarm is red."""
    if request.phase in (Phase.DENIED, Phase.CANCELLED) and not headline.details:
        yield line(headline.text, hang=2)  # A command in a user's comment is not our advice.
    elif headline.alarm or headline.text or headline.caution:
        alarm = (headline.alarm and f"{headline.alarm} ", "bold red")
        yield sentences(alarm, headline.text and f"{headline.text} ", (headline.caution, "yellow"))
    for label, text in headline.details:
        yield line((f"{label}: ", "bold"), text, hang=2)
    for notice in headline.advice:
        yield sentences(notice.text, notice.command and ": ", (notice.command, "cyan"))


def offer_lines(request: ApprovalRequest, may: Permissions) -> Iterator[Line]:
    """Yield what the user can do now, with commands that have the user's connection options."""
    for offer in offers(request, may):
        command = offer.command_for(command_name(request))
        yield sentences(offer.purpose.text, command and ": ", (command, "cyan"))
