"""What a user confirms with a click, and which requests can be approved that way."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import Bot
from countersign.notifications.message import Notification
from countersign.notifications.summary import diff_lines
from countersign.notifications.text import content
from countersign.notifications.text.layout import ChatMessage, heading, room_in
from countersign.operations.model.change import HIDDEN
from countersign.operations.model.first_format import is_shortened
from countersign.policy.assessment import Assessment
from countersign.text.untrusted import escape, one_line
from countersign.view.model import NetChange, RequestView

CLOSED = Phrase("Requests of this risk cannot be decided in chat in this namespace.")
NEEDS_COMMENT = Phrase("A policy requires a comment.")
NOT_SHOWN = Phrase("Chat does not show values that look like passwords.")
TOO_LONG = Phrase("This plan is too long to confirm in chat.")


@dataclass(frozen=True)
class ChatLimits:
    """What RBAC and policies allow in chat for one request, whichever user clicks."""

    is_open: bool = True
    """Whether the relay may record decisions on it."""
    barred_operation: str | None = None
    needs_comment: bool = False

    @classmethod
    def of(cls, assessment: Assessment, *, is_open: bool = True) -> ChatLimits:
        needs_comment = any(policy.require.comment for policy in assessment.policies)
        return cls(is_open, assessment.barred_from_chat, needs_comment)

    def obstacle(self, message: Notification, bot: Bot) -> Phrase | None:
        """Why the request cannot be approved with a bot; None if it can."""
        if not self.is_open:
            return CLOSED
        if message.action == HIDDEN:
            return NOT_SHOWN
        if self.barred_operation:
            barred = Phrase("No policy allows approving {operation} in chat.")
            return barred.of(operation=self.barred_operation)
        if self.needs_comment and not bot.takes_comments:
            return NEEDS_COMMENT
        return TOO_LONG if whole_plan(message, bot) is None else None


def whole_plan(message: Notification, bot: Bot, notes: Iterable[str] = ()) -> ChatMessage | None:
    """The reason and every step, change, safeguard and warning, with nothing cut.

    None if that is impossible. ``notes`` follow the other lines.
    """
    view, notes = message.view_in(bot.language), tuple(notes)
    if not view.steps or _has_shortened_changes(message.approval_request):
        return None
    # The diff has all that the net change has, so a long plan can do without the latter.
    shorter = replace(view, net_change=NetChange(routine=view.net_change.routine))
    return _if_it_fits(message, view, bot, notes) or _if_it_fits(message, shorter, bot, notes)


def _if_it_fits(
    message: Notification, view: RequestView, bot: Bot, notes: Iterable[str]
) -> ChatMessage | None:
    language, detailed = bot.language, content.for_diff(view)
    listed = (step for step in view.steps if step in detailed.steps or not step.is_routine)
    steps = (": ".join(filter(None, (step.label, step.summary))) for step in listed)
    lines = (
        *content.effect(message, view, language),
        content.requester_line(message, language, whole=True),
        *(
            map(content.ChatLine, steps)
            if detailed.steps
            else content.step_lines(message, view, language)
        ),
        *content.cautions(view),
        *content.sections(view, language),
        *content.background(message, language),
        *content.conditions(message, language),
        *map(content.ChatLine, notes),
    )
    chat = replace(
        heading(message, view, language, bot.form),
        lines=tuple(one_line(line.text) for line in lines),
        diff=tuple(map(escape, diff_lines(detailed))),
    )
    return chat if room_in(chat, bot.form) >= 0 else None


def _has_shortened_changes(request: ApprovalRequest) -> bool:
    steps = request.status.plan.steps if request.status.plan else ()
    changes = (*step.changes for step in steps if not step.all_changes)
    return any(is_shortened(text) for c in changes for text in (c.field, c.before, c.after))
