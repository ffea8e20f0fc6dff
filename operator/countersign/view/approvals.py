"""Who has approved a request, and who can give the missing approvals."""

from collections.abc import Iterable, Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import Actor, ApprovalView

_SERVICE_ACCOUNT = "system:serviceaccount:"


def actor(name: str, namespace: str) -> Actor:
    """A user, as shown on a request in ``namespace``.

    A service account of another namespace keeps that in its short name.
    """
    home, _, account = name.removeprefix(_SERVICE_ACCOUNT).partition(":")
    if not name.startswith(_SERVICE_ACCOUNT) or not account:
        return Actor(name, name, is_agent=False)
    return Actor(name, account if home == namespace else f"{home}/{account}", is_agent=True)


def approvals(request: ApprovalRequest, language: Language) -> Iterator[ApprovalView]:
    for each in request.spec.signatures:
        ignored = request.why_ignored(each)
        yield ApprovalView(
            actor=actor(each.signer, request.metadata.namespace),
            approves=each.decision == "Approve",
            break_glass=bool(each.break_glass),
            groups=each.groups,
            comment=each.comment,
            recorded_by=each.recorded_by,
            ignored=ignored and language.translate(ignored),
        )


def has_approved(request: ApprovalRequest, user: str | None) -> bool:
    """Whether a user has approved the current plan, even if no operator has counted that yet."""
    own = (each for each in request.spec.signatures if each.signer == user)
    return any(each.decision == "Approve" and not request.why_ignored(each) for each in own)


def counted_approvals(request: ApprovalRequest) -> int:
    """How many approvals the operator has counted toward all thresholds."""
    counted = (request.status.signed or "").partition("/")[0]
    return int(counted) if counted.isdecimal() else 0


def missing(request: ApprovalRequest, language: Language) -> Iterator[Phrase]:
    """One sentence for each unmet threshold, and one about who can approve, if that is known."""
    status = request.status
    if request.phase is not Phase.PENDING or not status.missing_signatures:
        return
    named = set()
    for each in status.missing_signatures:
        if who := _anyone_of(each.users, each.groups, language):
            named.add(who)
            yield Phrase(
                "Needs {count} approval from {who}.", "Needs {count} approvals from {who}."
            ).of(count=each.count, who=who)
        elif counted_approvals(request):
            more = Phrase("Needs {count} more approval.", "Needs {count} more approvals.")
            yield more.of(count=each.count)
        else:
            yield Phrase("Needs {count} approval.", "Needs {count} approvals.").of(count=each.count)
    if status.approvers is not None:
        who = _anyone_of(status.approvers.users, status.approvers.groups, language)
        if who and who not in named:
            yield Phrase("Approvers include {who}.").of(who=who)
        if why := status.approvers.missing_right(str(status.risk_level)):
            yield Phrase("{text}").of(text=language.translate(why))


def _anyone_of(users: Iterable[str], groups: Iterable[str], language: Language) -> str:
    named = (
        *(Phrase("group {name}").of(name=each) for each in groups),
        *(Phrase("user {name}").of(name=each) for each in users),
    )
    return language.word(Phrase(" or ")).join(map(language.word, named))
