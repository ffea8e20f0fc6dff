"""What a run of ``propose --if-changed`` writes to the log of its job."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.screen import Screen
from countersign.client.api import command_on
from countersign.client.releases.answer import (
    Blocked,
    ChangedSince,
    NotHealthy,
    NotRestarted,
    Outdated,
)
from countersign.client.releases.leftovers import Leftover
from countersign.client.releases.restarts import Restarts
from countersign.cluster.kinds import built_in
from countersign.operations.model.plan import PresentHealth
from countersign.operations.model.target import ObjectReference
from countersign.text.suggestions import suggested
from countersign.view.request import view_of
from countersign.view.restarts import restart_commands
from countersign.view.title import title

_TOO_OLD = (
    "This cluster's Countersign does not report whether unchanged objects work. Ask an "
    "administrator to upgrade it."
)


@dataclass(frozen=True)
class RunLog:
    """Results go to standard output, unless a program reads that. Each warning is written once."""

    screen: Screen
    is_for_programs: bool
    _warnings: set[str] = field(default_factory=set)

    def canceled(self, request: ApprovalRequest) -> None:
        self.screen.info(f"Canceled {request.key} of an earlier run: {title(request)}.")

    def awaiting(self, request: ApprovalRequest) -> None:
        self.screen.info(
            f"Waiting for {request.key}, which changes the same objects: {title(request)}."
        )

    def following(self, request: ApprovalRequest) -> None:
        what = "already proposes these files"
        if request.phase.terminal:
            what = "has changed these objects within the last hour"
        self._say(f"{request.key} {what}, so its result counts.")

    def unchanged(self, dry_run: ApprovalRequest) -> None:
        self._say("Nothing to change.")
        for notice in view_of(dry_run).notices:
            self._warn(notice.text, notice.command)

    def healthy(self, seen: PresentHealth, *, is_after_request: bool) -> None:
        state = seen.message or "It has no pods, Jobs or controllers to check."
        self._say(f"Checked the whole release again. {state}" if is_after_request else state)

    def restarts(self, restarts: Restarts) -> None:
        for command in restart_commands(restarts.for_changes):
            self.screen.info("Added, so that pods read their new settings: ", (command, "cyan"))
        for command in restart_commands(restarts.overdue):
            why = "Added, because pods are older than an earlier change to their settings: "
            self.screen.info(why, (command, "cyan"))
        if restarts.left:
            self._warn(
                f"The pods of {', '.join(restarts.left)} use a changed ConfigMap, but are not "
                "restarted unasked, so the health stays Unknown. Put a checksum of the ConfigMap "
                "into their pod template, or add this command to the run that changes it",
                " && ".join(restart_commands(restarts.left)),
            )

    def rivals(self, requests: Iterable[ApprovalRequest]) -> None:
        for other in requests:
            self._warn(
                f"{other.key} is {other.phase}, and can still change these objects: "
                f"{title(other)}. If it is outdated",
                command_on(other, "cancel"),
            )

    def leftovers(self, leftovers: Iterable[Leftover]) -> None:
        for leftover in leftovers:
            state = "still exists" if leftover.is_seen else "may still exist"
            source = "Helm's release" if leftover.is_of_helm else "The last release"
            self._warn(
                f"{source} had {leftover.target.described}, which these files lack, and which "
                f"{state}. If nothing needs it, not even a rollback, propose its deletion",
                _deletion_of(leftover.target),
            )

    def _warn(self, text: str, command: str = "") -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            self.screen.warning(text, command)

    def _say(self, text: str) -> None:
        (self.screen.info if self.is_for_programs else self.screen.print)(text)


def failure_message(
    answer: Outdated | Blocked | ChangedSince | NotRestarted | NotHealthy,
    own: Sequence[ApprovalRequest],
) -> str:
    """Say why a run fails. ``own`` are its requests that have succeeded."""
    reason = _reason(answer)
    return f"{own[0].key} has succeeded, but the run fails. {reason}" if own else reason


def _reason(answer: Outdated | Blocked | ChangedSince | NotRestarted | NotHealthy) -> str:
    match answer:
        case Outdated(request):
            return f"A newer run has other files ({request.key}), so this one proposes nothing."
        case Blocked(request):
            return (
                f"{request.key} of an earlier run can still give these objects other content: "
                f"{title(request)}. Run this again after it has ended. If it is outdated: "
                f"{command_on(request, 'cancel')}"
            )
        case ChangedSince(objects):
            return (
                f"Another writer has changed {', '.join(objects)} meanwhile. To restore what the "
                "files have, run this again."
            )
        case NotRestarted(workloads):
            return (
                f"The restart has not replaced all pods of {', '.join(workloads)}, so some have "
                "old settings. Propose to delete those pods."
            )
        case NotHealthy(seen):
            return (
                f"The health of the release is {seen.health}. {seen.message}" if seen else _TOO_OLD
            )


def _deletion_of(target: ObjectReference) -> str:
    group = "" if built_in(target.kind, target.api_version) else f".{target.key[0]}"
    action = shlex.quote(f"kubectl delete {target.kind.lower()}{group}/{target.name}")
    return suggested(
        f"propose {action} -n {target.namespace}" if target.namespace else f"propose {action}"
    )
