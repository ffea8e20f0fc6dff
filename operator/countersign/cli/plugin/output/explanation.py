"""Formats the explanation of what a request still needs."""

from collections.abc import Iterator, Sequence

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import MissingSignatures
from countersign.cli.plugin.output.details import signatures
from countersign.cli.plugin.output.lines import Line, Span, indented, line, phase, risk, sentences
from countersign.client.api import command_on
from countersign.client.approvers import OwnSignature
from countersign.client.times import timestamp
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.explain import Explanation, Rights
from countersign.view.policy import rules_of, scope_of


def explanation(
    request: ApprovalRequest,
    found: Explanation,
    own: OwnSignature | None = None,
    unseen: Sequence[str] = (),
    links: Sequence[tuple[str, Span]] = (),
) -> Iterator[Line]:
    """Format which policies apply, what is missing, and who can approve.

    ``own`` is about the user's own signature, if one is missing. ``unseen`` are sentences about
    things that could not be read. ``links`` are labels and texts for the incident and the playbook.
    """
    yield line((request.key, "bold"), "  ", phase(request))
    yield sentences(found.message or "It has been decided.")
    if found.policies:
        level, style = risk(request)
        assessed = ("Risk ", (level, style), ", under ") if level else ("Under ",)
        yield line(*assessed, f"policy {', '.join(each.name for each in found.policies)}.")
    if request.status.plan is not None and request.status.plan.risk_reasons:
        yield indented("Why: ", f"{'; '.join(request.status.plan.risk_reasons)}.")
    for label, text in links:
        yield indented(f"{label} ", text, ".")
    if found.rights is None:  # Only what is Pending and has a plan has requirements.
        yield from signatures(request)
        return
    yield from _requirements(found)
    yield from signatures(request)
    for each in found.ignored:
        yield line("  ", (f"{each.signer}'s approval does not count: {each.why}.", "yellow"))
    if found.missing:
        yield line()
        yield from _approvers(found, found.rights)
        if own is not None:
            yield from _own_signature(request, found, own)
    for sentence in unseen:
        yield line((sentence, "yellow"))


def policy_lines(policies: Sequence[ParsedPolicy]) -> Iterator[Line]:
    """Format the rules of policies, in the words that the web UI has."""
    for policy in policies:
        scope = scope_of(policy)
        yield line()
        yield sentences((f"Policy {policy.name}", "bold"), f" ({scope}):" if scope else ":")
        yield from (indented("- ", text) for text in rules_of(policy))


def _requirements(found: Explanation) -> Iterator[Line]:
    for each in found.met:
        yield line(("✓ ", "green"), each)
    for missing in found.missing:
        yield indented(("· ", "yellow"), _missing(missing))
    for obstruction in found.obstructions:
        if obstruction.message not in found.message:  # That is the first line already.
            yield indented(("! ", "red"), _sentence(obstruction.message))
    for doubt in found.not_automatic:
        yield indented("  ", ("Not automatic: ", "dim"), doubt)
    for need in found.signatures_need:
        yield line(f"For an approval to count, {need}.")
    for safeguard in found.safeguards:
        yield sentences(f"An approval includes {safeguard}.")
    if found.expires_at is not None:
        yield line(f"Expires at {timestamp(found.expires_at)}.")
    if found.freeze_starts is not None:
        yield line(f"A change freeze starts at {timestamp(found.freeze_starts)}.")


def _missing(missing: MissingSignatures) -> str:
    number = f"{missing.count} more {'approval' if missing.count == 1 else 'approvals'}"
    if missing.policy is None:
        return f"Missing: {number} from {missing.what}."
    named = [f"group {each}" for each in missing.groups] + [
        f"user {each}" for each in missing.users
    ]
    of_whom = f": {', '.join(named)}" if named else ""
    return f"Missing: {number} for {missing.what} (policy {missing.policy}){of_whom}."


def _sentence(text: str) -> str:
    text = text[:1].upper() + text[1:]
    return text if text.endswith((".", "!", "?")) else f"{text}."


def _approvers(found: Explanation, rights: Rights) -> Iterator[Line]:
    yield line(("Who can approve", "bold"))
    for each in found.approvers.described if found.approvers is not None else ():
        yield line(f"  {each}")
    if found.approvers is not None:
        if why := found.approvers.missing_right(rights.subresource):
            yield indented("  ", (why, "yellow"))
    else:
        yield indented(
            "  ",
            "unknown. Approving requires the approve verb on "
            f"approvalrequests/{rights.subresource} in namespace {rights.namespace}.",
        )
    if found.break_glass_groups:
        groups = " or ".join(found.break_glass_groups)
        # The policies name the groups, but only RBAC decides for whose requests they count.
        yield indented(
            "  ",
            f"in an emergency, any one member of {groups} (break-glass), but for another user's "
            "request only with the approver role and countersign-break-glass",
        )


def _own_signature(
    request: ApprovalRequest, found: Explanation, own: OwnSignature
) -> Iterator[Line]:
    command = command_on(request, "approve")
    if own.explanation is not None:
        yield indented("  ", f"You ({own.user}) cannot: {own.explanation}.")
    elif own.objection is None:
        comment = " -m COMMENT" if found.comment_required else ""
        yield sentences(f"  You ({own.user}) can: ", (f"{command}{comment}", "cyan"))
    if own.breaks_glass:
        alone = f"{command} --break-glass -m REASON"
        yield sentences(f"  You ({own.user}) alone, in an emergency: ", (alone, "cyan"))
