"""The two rules for warnings: none is missing when a release returns, and none is needless.

They go by commits and by the order of events, and not by comparing values as the operator does.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from tests.support.cluster.team import JsonObject, condition
from tests.twin.weeks.commits import Commit

_ROUTINE = ("spec.replicas", "restartedAt", "last-applied-configuration")


@dataclass(frozen=True)
class Record:
    """A planned request at the end of the week. ``commit`` is None for a colleague's."""

    item: JsonObject
    commit: Commit | None

    @property
    def name(self) -> str:
        return self.item["metadata"]["name"]

    @property
    def status(self) -> JsonObject:
        return self.item["status"]

    @property
    def proposed_at(self) -> str:
        return self.item["metadata"]["creationTimestamp"]

    @property
    def planned_at(self) -> datetime:
        return datetime.fromisoformat(self.status["plan"]["plannedAt"])

    @property
    def ran_at(self) -> datetime | None:
        has_run = "approvedAt" in self.status and self.status.get("result", {}).get("changed")
        has_run = has_run or self.is_rolled_back
        return datetime.fromisoformat(self.status["approvedAt"]) if has_run else None

    @property
    def warning(self) -> str | None:
        return self.status["plan"].get("setback", {}).get("reason")

    @property
    def is_rolled_back(self) -> bool:
        return any(e.get("changed") for e in self.status.get("progress", {}).get("rollback", ()))

    @property
    def taken_back_at(self) -> datetime | None:
        times = [step["at"] for step in self.status.get("undoneSteps", ())]
        if self.is_rolled_back:
            times.append(condition(self.status, "Finished")["lastTransitionTime"])
        return min(map(datetime.fromisoformat, times), default=None)

    @property
    def content(self) -> set[tuple[str, str, str | None]]:
        """What its plan writes, apart from Jobs, scaling and restarts."""
        return {
            (step["target"]["name"], change["field"], change.get("after"))
            for step in self.status["plan"]["steps"]
            for change in step.get("changes", ())
            if step["target"]["kind"] in ("Deployment", "ConfigMap")
            if not any(word in change["field"] for word in _ROUTINE)
        }


def faults_of_warnings(records: Sequence[Record]) -> Iterator[str]:
    for record in records:
        others = [other for other in records if other is not record]
        if record.ran_at and (why := why_it_needs_a_warning(record, others)):
            if not record.warning or record.status["approval"]["mode"] != "Signatures":
                yield f"{record.name} has run without a warned approver, although {why}."
        elif record.warning and (why := why_it_needs_none(record, others)):
            yield f"{record.name} has a warning, although {why}: {record.status['plan']['flapping']}"


def why_it_needs_a_warning(record: Record, others: Sequence[Record]) -> str | None:
    if not (record.content and record.commit and record.ran_at):
        return None
    before = [other for other in others if other.ran_at and other.ran_at < record.ran_at]
    for other in (other for other in before if other.commit):
        if other.commit != record.commit:
            is_later = other.proposed_at > record.proposed_at and not other.taken_back_at
            if is_later and other.content:
                return f"{other.name} had superseded it"
        elif other.content and other.taken_back_at and other.taken_back_at < record.ran_at:
            # A success since then can have had the same values. That ends the warning.
            later = (o for o in before if o.commit and o.ran_at > other.taken_back_at)
            has_worked = any(o.status["phase"] == "Succeeded" for o in later)
            is_still_bad = any(
                "nodeSelector" in field for _, field, _ in other.content & record.content
            )
            if is_still_bad or not has_worked:
                return f"{other.name} with the same commit was taken back"
    return None


def why_it_needs_none(record: Record, others: Sequence[Record]) -> str | None:
    if not record.content:
        return "it only scales or restarts"
    before = [other for other in others if other.ran_at and other.ran_at < record.planned_at]
    if record.warning == "Outdated":
        is_overtaken = any(other.proposed_at > record.proposed_at for other in before)
        return None if is_overtaken else "it is only the next in a queue"
    # An undo counts from its first step, but is recorded in its original only at its end.
    undone = {other.item["spec"].get("undoes") for other in before}
    taken = [other for other in before if other.is_rolled_back or other.name in undone]
    if not any(other.content & record.content for other in taken):
        return "it is the first release with these values"
    is_new = bool(record.content.difference(*(other.content for other in taken)))
    are_all_bad = all(other.commit and other.commit.broken in ("web", "worker") for other in taken)
    if record.commit and not record.commit.broken and is_new and are_all_bad:
        return "it corrects the bad release"
    return None
