"""What a user can do with a request now. Interfaces lay it out as buttons, commands or tools."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.outcome import Health
from countersign.api.phase import MOVING, Phase
from countersign.evidence.results.outcome import outcome_of
from countersign.evidence.results.readings import readings_of
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.text.suggestions import suggested


@dataclass(frozen=True)
class Permissions:
    """What a user may do with one request. The defaults are for readers who are not known."""

    user: str | None = None
    approve: bool = True
    cancel: bool = True
    propose: bool = True
    keep: bool = True
    review: bool = False
    approve_own: bool = False


@dataclass(frozen=True, eq=False)
class Offer:
    """An action. ``command`` is that of the plugin; it is empty if another user has to act."""

    action: str
    purpose: Phrase
    command: str = ""

    def command_for(self, request: ApprovalRequest, *, for_anyone: bool = False) -> str:
        """The whole command. It has the user's connection options, unless it is for anyone."""
        name = f"{request.metadata.name} -n {request.metadata.namespace}"
        return self.command and suggested(self.command.format(name), for_anyone=for_anyone)

    def written(self, request: ApprovalRequest, language: Language = ENGLISH) -> str:
        """The offer in a sentence, for readers who have their own connection options."""
        command = self.command_for(request, for_anyone=True)
        return language.labeled(language.word(self.purpose), command)


ANYONE = Permissions()
APPROVE = Offer("approve", Phrase("To approve it"), "approve {}")
APPROVE_OWN = Offer(
    "approve-own",
    Phrase("In an emergency, to approve it alone"),
    "approve {} --break-glass -m REASON",
)
CANCEL = Offer("cancel", Phrase("To cancel it"), "cancel {}")
STOP = Offer("stop", Phrase("To stop it"), "cancel {}")
KEEP = Offer("keep", Phrase("To keep it now"), "cancel {} --keep")
ROLL_BACK = Offer("roll-back", Phrase("To roll it back now"), "cancel {} --roll-back")
CALL_OFF = replace(ROLL_BACK, purpose=Phrase("To cancel this request"))
"""For a request that waits before its first step. That may have run when the user cancels."""
UNDO = Offer("undo", Phrase("To undo it"), "undo {}")
ASK = Offer("ask", Phrase("To undo it, ask a user who can propose changes in its namespace."))
RELEASE = Offer("release", Phrase("To end the hold now"), "release {}")
ACCEPT = Offer("accept", Phrase("To accept it in the review"), "review {} --accept")
OBJECT = Offer("object", Phrase("To object to it"), "review {} --object -m REASON")


def offers(request: ApprovalRequest, may: Permissions = ANYONE) -> tuple[Offer, ...]:
    """Return the actions that are possible now, and that the user has permission for."""
    return tuple(_offers(request, may))


def advised_undo(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """The offer to undo a request that has failed or did not help; otherwise empty."""
    is_advised = not (request.successful or request.later_request) and UNDO in offers(request)
    return UNDO.written(request, language) if is_advised else ""


def _offers(request: ApprovalRequest, may: Permissions) -> Iterator[Offer]:
    is_open = not (request.phase.terminal or request.spec.cancelled)
    if is_open and may.approve_own and _awaits_approval(request):
        yield APPROVE_OWN
    if may.review and request.awaits_review:
        yield from (ACCEPT, OBJECT)
    if request.phase in MOVING and request.response_to_cancellation in (None, "observe"):
        yield from _ways_to_stop(request, may) if may.cancel else ()
    elif is_open and may.approve and _awaits_approval(request):
        yield APPROVE
    elif is_open and may.cancel:
        yield CANCEL
    elif _is_worth_undoing(request) and (may.propose or not request.successful):
        yield UNDO if may.propose else ASK
    if may.cancel and request.may_hold and not request.spec.hold_ended:
        yield RELEASE


def _awaits_approval(request: ApprovalRequest) -> bool:
    is_planned = request.current_plan is not None and not request.spec.dry_run
    return is_planned and bool(request.status.missing_signatures)


def _ways_to_stop(request: ApprovalRequest, may: Permissions) -> Iterator[Offer]:
    """Yield the offers that stop a running request, with or without a rollback.

    All of them cancel the request. Stopping a rollback would leave a harmful change in place.
    """
    response, is_canceled = request.response_if_canceled_by(may.user), request.spec.cancelled
    plan = request.status.plan
    if may.user is None and response == "roll back":  # The reader may be an approver.
        response = "observe" if plan and plan.observes_after_cancellation else "leave"
    if response == "leave" and not request.is_rolling_back:
        yield KEEP if may.keep and _is_worth_keeping(request) else STOP
    elif response == "observe" and not request.is_rolling_back:
        has_failed = request.progress is not None and request.progress.failure is not None
        if not (is_canceled or has_failed or request.is_observed):  # Else no step is left to stop.
            yield STOP
        elif may.keep and outcome_of(request).health != Health.FAILING:
            yield KEEP
    if request.can_roll_back:
        yield CALL_OFF if request.status.waiting_for_request else ROLL_BACK


def _is_worth_keeping(request: ApprovalRequest) -> bool:
    """Whether the operator would end the request as a success if an approver kept it now."""
    is_harmless = request.is_observed and not readings_of(request).signs_of_harm
    return is_harmless and outcome_of(request).health != Health.FAILING


def _is_worth_undoing(request: ApprovalRequest) -> bool:
    """Whether something is left to undo that no other writer is known to have changed since."""
    ended = request.progress.ended_jobs if request.progress else ()
    applied = [s.planned for s in request.left_to_undo if s.applied and s.index not in ended]
    if request.phase is Phase.FAILED and all(step.operation.restores_revision for step in applied):
        return False  # The undo of ``rollout undo`` would restore the broken revision.
    is_reverted = request.status.condition(ConditionType.REVERTED) is not None
    return bool(applied) and not (is_reverted or request.has_lost_old_values)
