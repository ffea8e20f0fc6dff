"""Lays out the first line about a request that has not started, and what users can do."""

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.cli.plugin.output.lines import Line, line, sentences
from countersign.view.model import Headline
from countersign.view.offers import Permissions, offers


def headline_lines(request: ApprovalRequest, headline: Headline) -> Iterator[Line]:
    """Yield the state of a request. Only the alarm is red."""
    if request.phase in (Phase.DENIED, Phase.CANCELLED):
        yield line(headline.text, hang=2)  # A command in a user's comment is not our advice.
    elif headline.alarm or headline.text or headline.caution:
        alarm = (headline.alarm and f"{headline.alarm} ", "bold red")
        yield sentences(alarm, headline.text and f"{headline.text} ", (headline.caution, "yellow"))


def offer_lines(request: ApprovalRequest, may: Permissions) -> Iterator[Line]:
    """Yield what the user can do now, with commands that have the user's connection options."""
    for offer in offers(request, may):
        command = offer.command_for(request)
        yield sentences(offer.purpose.text, command and ": ", (command, "cyan"))
