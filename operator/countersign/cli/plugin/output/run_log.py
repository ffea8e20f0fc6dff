"""What a run of ``propose --if-changed`` writes to the log of its job."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import Health
from countersign.cli.plugin.output.screen import Screen
from countersign.client.api import command_on
from countersign.client.releases.answer import (
    Answer,
    Blocked,
    ChangedSince,
    DeleteFirst,
    EndedBadly,
    Follow,
    MaybeUnread,
    NotHealthy,
    NotRestarted,
    Outdated,
    Pass,
    Propose,
    Situation,
    has_news,
    rivals_in,
)
from countersign.client.releases.restarts import Restarts
from countersign.client.releases.runs import objects_of
from countersign.evidence.results.readings import RECENT
from countersign.operations.model.leftover import Fate, Leftover
from countersign.operations.model.plan import PresentHealth
from countersign.operations.objects.releases import KEEP
from countersign.schema.models import format_seconds
from countersign.schema.notices import LEFTOVERS_UNKNOWN
from countersign.schema.object_key import ObjectKey, listing
from countersign.text.quoting import quoted
from countersign.text.suggestions import suggested
from countersign.view.request import view_of
from countersign.view.restarts import restart_commands
from countersign.view.title import title

type _Explained = (
    Outdated | Blocked | DeleteFirst | ChangedSince | NotRestarted | MaybeUnread | NotHealthy
)
_FOR_HOOKS = "No other object changes, but no request shows that the last release ran these hooks."


@dataclass(frozen=True)
class RunLog:
    """Results go to standard output, unless a program reads that. Each warning is written once."""

    screen: Screen
    left_out: Collection[str]
    """The objects of the files that are in no request, by names like ``Namespace shop``."""
    is_for_programs: bool
    _warnings: set[str] = field(default_factory=set)

    def canceled(self, request: ApprovalRequest) -> None:
        self.screen.info(f"Canceled {request.key} of an earlier run: {title(request)}.")

    def awaiting(self, request: ApprovalRequest) -> None:
        self.screen.info(
            f"Waiting for {request.key}, which changes the same objects: {title(request)}."
        )

    def answer(self, answer: Answer, situation: Situation, dry_run: ApprovalRequest) -> None:
        """Say what leads to an answer. The error of a failure follows that."""
        if not isinstance(answer, Blocked):  # Its error says the same.
            self._rivals(rivals_in(situation))
        if not (has_news(situation) or situation.own or isinstance(answer, Propose | Follow)):
            self._unchanged(dry_run, will_delete=bool(situation.to_delete))
        self._leftovers(situation, is_put_off=not isinstance(answer, Pass | DeleteFirst))
        match answer:
            case Follow(request):
                self._say(f"{request.key} already proposes these files, so its result counts.")
            case EndedBadly(request):
                self._ended_badly(request, situation.plan.present_health)
            case Propose(restarts):
                if not (situation.plan.does_more_than_hooks or situation.own or restarts.added):
                    self.screen.info(_FOR_HOOKS)
                self._restarts(restarts)
            case Pass(seen) if seen is not None:
                state = seen.message or "It has no pods, Jobs or controllers to check."
                self._say(f"Checked the whole release again. {state}" if situation.own else state)
            case _:
                pass

    def _ended_badly(self, request: ApprovalRequest, seen: PresentHealth | None) -> None:
        """Introduce an earlier result, which may no longer be true."""
        if seen is not None and seen.health == Health.HEALTHY:
            self._say(f"The dry run has found nothing wrong now. {seen.message}".strip())
        ended = request.ended_at or request.metadata.creation_timestamp
        self._say(
            f"{request.key} has changed these objects. Its result counts until "
            f"{format_seconds(ended + RECENT)}, or until a later request on them succeeds. When it "
            f"ended, at {format_seconds(ended)}, that result was:"
        )

    def _unchanged(self, dry_run: ApprovalRequest, *, will_delete: bool) -> None:
        self._say(
            "The objects in these files need no change." if will_delete else "Nothing to change."
        )
        hooks = {step.planned.key for step in dry_run.steps if step.planned.is_hook_job}
        for notice in view_of(dry_run).notices:
            if notice.target not in hooks:
                self._warn(notice.text, notice.command)

    def _restarts(self, restarts: Restarts) -> None:
        for command in restart_commands(restarts.for_changes):
            self.screen.info("Added, so that pods read their new settings: ", (command, "cyan"))
        for command in restart_commands(restarts.overdue):
            why = "Added, because pods are older than an earlier change to their settings: "
            self.screen.info(why, (command, "cyan"))
        if restarts.left:
            self._warn(_unread(restarts.left), _restart_of(restarts.left))

    def _rivals(self, requests: Iterable[ApprovalRequest]) -> None:
        for other in requests:
            self._warn(
                f"{other.key} is {other.phase}, and can still change these objects: "
                f"{title(other)}. If it is outdated",
                command_on(other, "cancel"),
            )

    def _leftovers(self, situation: Situation, *, is_put_off: bool) -> None:
        """Name the objects that the files lack, and that the run does not delete now."""
        for notice in situation.plan.notices or ():
            if notice.reason == LEFTOVERS_UNKNOWN:
                self._warn(notice.text)
        for leftover in situation.plan.leftovers or ():
            target = leftover.target
            if f"{target.kind} {target.name}" in self.left_out:
                continue
            lacked = f"The files no longer have {target.described}"
            deletion = f"kubectl delete {target.group_kind.lower()}/{target.name}"
            denials = (
                own for own in situation.history.denials if target.identity in objects_of(own)
            )
            if denial := next(denials, None):
                self._warn(f"{lacked}. It stays, because an approver has denied {denial.key}.")
            elif leftover.fate is Fate.NAME:
                self._warn(
                    f"{lacked}. It stays, because it may hold data. To end this warning, annotate "
                    f"it with {KEEP}=keep, or if nothing needs it, propose its deletion",
                    _proposal(deletion, target.namespace),
                )
            elif is_put_off:
                self._warn(
                    f"{lacked}. Its deletion is proposed by the run that finds the release in "
                    "place. If it is in the way, propose that first",
                    _proposal(deletion, target.namespace),
                )

    def deleting(self, leftovers: Iterable[Leftover]) -> None:
        names = ", ".join(leftover.target.described for leftover in leftovers)
        self._say(f"The files no longer have {names}. Deleting that needs its own approval.")

    def kept(self, request: ApprovalRequest) -> None:
        self._say(
            f"An approver has denied {request.key}, so its objects stay. The next commit asks "
            f"again, unless they have the annotation {KEEP}=keep."
        )

    def _warn(self, text: str, command: str = "") -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            self.screen.warning(text, command)

    def _say(self, text: str) -> None:
        (self.screen.info if self.is_for_programs else self.screen.print)(text)


def failure_message(
    answer: _Explained,
    own: Sequence[ApprovalRequest],
) -> str:
    """Say why a run fails. ``own`` are its requests that have succeeded."""
    reason = _reason(answer)
    return f"{own[0].key} has succeeded, but the run fails. {reason}" if own else reason


def _reason(answer: _Explained) -> str:  # noqa: PLR0911 - one return for each failure
    match answer:
        case Outdated(request):
            return f"A newer run has other files ({request.key}), so this one proposes nothing."
        case Blocked(request):
            return (
                f"{request.key} of an earlier run can still give these objects other content: "
                f"{title(request)}. Run this again after it has ended. If it is outdated: "
                f"{command_on(request, 'cancel')}"
            )
        case DeleteFirst(leftovers):
            return (
                f"The files were not proposed, because they set replicas, and "
                f"{listing(leftover.target.key for leftover in leftovers)} still exists. Run this "
                "again once that is deleted, or remove the replicas from the files."
            )
        case ChangedSince(objects):
            return (
                f"Another writer has changed {listing(objects)} meanwhile. To restore what the "
                "files have, run this again."
            )
        case NotRestarted(workloads):
            return (
                f"The restart has not replaced all pods of {listing(workloads)}, so some have "
                "old settings. Propose to delete those pods."
            )
        case MaybeUnread(workloads):
            return f"{_unread(workloads)}: {_restart_of(workloads)}"
        case NotHealthy(seen):
            return f"The health of the release is {seen.health}. {seen.message}"


def _unread(workloads: Sequence[ObjectKey]) -> str:
    return (
        f"The pods of {listing(workloads)} mount a changed ConfigMap, and are not restarted "
        "unasked, so their health is Unknown for an hour. To have each such release restart them, "
        "add a checksum of the ConfigMap to their pod template. To restart them once, after this "
        "release"
    )


def _restart_of(workloads: Sequence[ObjectKey]) -> str:
    namespace = workloads[0].namespace
    return _proposal(" && ".join(restart_commands(workloads)), namespace)


def _proposal(action: str, namespace: str | None) -> str:
    return suggested(f"propose {quoted(action)}" + (f" -n {namespace}" if namespace else ""))


def cleanup_failure(error: Exception, leftovers: Iterable[Leftover]) -> str:
    """Say why a run fails whose deletion has not succeeded, and how to keep the objects."""
    return (
        f"{listing(leftover.target.key for leftover in leftovers)} may still exist. {error} The "
        f"next run proposes the deletion again. To keep an object, annotate it with {KEEP}=keep."
    )
