"""The stored facts of a request that has started, as the parts of its result need them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS, Cause, Failure, Symptom
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import ConditionType
from countersign.api.outcome import ChangeState, RequestOutcome
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.upgrade import has_only_text
from countersign.api.workloads import Baseline, WorkloadRecord
from countersign.evidence.results.outcome import ChangeDetails, change_details_of, outcome_of
from countersign.evidence.results.readings import (
    Pods,
    Readings,
    UrlReading,
    readings_at_the_end,
    readings_of,
)
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import existing_workloads, workloads_of
from countersign.operations.model.plan import Plan
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.notices import sentence
from countersign.schema.object_key import ObjectKey
from countersign.view.result.model import ObservationPeriod
from countersign.view.title import joined, some

_SHORTEST_RANGE = 3
"""Two steps are "1 and 2", and three are "1 to 3"."""


@dataclass(frozen=True)
class Facts:
    """A request with its plan and the record of its execution, and the reader's language."""

    request: ApprovalRequest
    plan: Plan
    progress: ExecutionProgress
    language: Language
    ignores_later_news: bool = False

    @cached_property
    def outcome(self) -> RequestOutcome:
        outcome = outcome_of(self.request)
        if not self.ignores_later_news:
            return outcome
        measured = {"health": self.readings.health, "observed_at": self.readings.at}
        return outcome.model_copy(update=measured)

    @cached_property
    def readings(self) -> Readings:
        return (readings_at_the_end if self.ignores_later_news else readings_of)(self.request)

    @property  # If it cached itself, only the garbage collector could free its request.
    def at_the_end(self) -> Facts | None:
        """The same facts with the health and the counts at the end; None if those are not known.

        Releases before 0.8.0 did not keep them, so they are lost once there is later news.
        """
        if not self.has_ended or (self.is_stored_as_text and self.has_later_news):
            return None
        return self._without_later_news if self.has_later_news else self

    @cached_property
    def _without_later_news(self) -> Facts:
        return replace(self, ignores_later_news=True)

    @property
    def last_measured(self) -> Facts:
        """The last facts that are about this change, and not about what has replaced it."""
        return (self.readings.is_superseded and self.at_the_end) or self

    @cached_property
    def change(self) -> ChangeDetails:
        return change_details_of(self.request)

    @property
    def failure(self) -> Failure | None:
        return self.progress.failure

    @property
    def failed_job(self) -> Symptom | None:
        """The Job that has ended with an error, if that is why the request has failed."""
        symptom = self.failure.symptom if self.failure else None
        if symptom is None or symptom.workload is None:
            return None
        return symptom if symptom.workload.kind == "Job" else None

    @property
    def failed_command(self) -> CommandOutput | None:
        """The command in a container that has exited with an error, which ends a request."""
        command = self.request.command_output
        return command if command is not None and command.exit_code else None

    @property
    def has_failed_program(self) -> bool:
        return self.failure is not None and bool(self.failed_job or self.failed_command)

    @property
    def has_ended(self) -> bool:
        return self.request.phase.terminal

    @property
    def has_one_step(self) -> bool:
        return len(self.plan.steps) == 1

    @property
    def is_stored_as_text(self) -> bool:
        return self.has_ended and has_only_text(self.request.status.result)

    @property
    def has_result_so_far(self) -> bool:
        """Whether a running request has more to tell than what the operator is doing.

        Releases before 0.8.0 stored no outcome, and had the end of an observation only as text.
        """
        is_observed = self.request.is_observed and self.request.status.outcome is not None
        is_waiting = self.request.awaited_request is not None
        return is_observed or is_waiting or bool(self.observation) or self.readings.is_worse

    @property
    def observation(self) -> ObservationPeriod | None:
        start, end = self.progress.observed_since, self.progress.observed_until
        is_running = self.request.is_observed or self.request.is_observed_after_cancellation
        return ObservationPeriod(start, end) if is_running and start and end else None

    @property
    def has_later_news(self) -> bool:
        return self.readings.has_later_news

    @property
    def is_reverted_later(self) -> bool:
        """Whether another writer has reverted the change after the request had succeeded."""
        return self.request.status.condition(ConditionType.REVERTED) is not None

    @property
    def was_failing_at_the_end(self) -> bool:
        """Whether the health Failing is from before an undo or another writer."""
        return self.has_later_news and self.request.ended_failing

    @property
    def was_undone_after_failing_check(self) -> bool:
        """Whether the later check found it failing, although an undo made its health Unknown."""
        is_undone = bool(self.request.undone_by) and self.has_later_news
        return is_undone and not self.readings.is_superseded

    @cached_property
    def pods(self) -> list[Pods]:
        """The pods of each workload that was counted at the time of the outcome."""
        return [reading.latest for reading in self.readings.workloads if reading.latest]

    def baseline(self, workload: ObjectKey) -> Baseline | None:
        return next(
            (each.before for each in self.readings.workloads if each.name == workload), None
        )

    @property
    def urls(self) -> tuple[UrlReading, ...]:
        return self.readings.urls

    @cached_property
    def failing_urls(self) -> list[UrlReading]:
        return [url for url in self.urls if url.is_down and url.is_current]

    @cached_property
    def unchecked_urls(self) -> list[UrlReading]:
        return [url for url in self.urls if url.progress.is_unchecked]

    @cached_property
    def workloads(self) -> list[str]:
        """The names of the workloads that it is judged by. A Service can share its pods' name."""
        idle = {reading.name for reading in self.readings.workloads if reading.is_idle}
        recorded = [record.name for record in self.request.status.workloads]
        existing = (w for w in recorded or workloads_of(self.plan) if w not in self.removed)
        return list(dict.fromkeys(w.name for w in existing if w not in idle))

    def controllers(self, health: str | None) -> list[str]:
        """Return the names of the controllers' objects with this health, like ``Rollout web``."""
        readings = (reading for reading in self.readings.controllers if reading.health == health)
        return [self.target_of(reading.step) for reading in readings]

    def target_of(self, index: int) -> str:
        """Return the kind and name of a step's target."""
        target = self.plan.steps[index].target
        return f"{target.kind} {target.name}"

    @cached_property
    def removed(self) -> list[ObjectKey]:
        """The workloads that the request has created, and that its rollback has deleted again."""
        steps = (self.plan.steps[index] for index in self.progress.rolled_back)
        created = {step.key for step in steps if is_created(step)}
        existing = existing_workloads(self.plan)
        return [w for w in workloads_of(self.plan) if w in created and w not in existing]

    @property
    def rollback_entries(self) -> list[StepProgress]:
        """What the rollback has started, except for a target that another writer had deleted."""
        is_deleted = self.failure is not None and self.failure.cause == Cause.TARGET_DELETED
        gone = self.lost_steps if is_deleted else ()
        return [entry for entry in self.progress.rollback_entries if entry.step not in gone]

    @property
    def repaired_until_canceled(self) -> list[ObjectKey]:
        """The failing workloads whose pods all became ready, until a user rolled that back."""
        is_canceled = self.failure is not None and self.failure.may_be(*CANCELLATIONS)
        if not (is_canceled and self.progress.rolled_back):
            return []
        return [
            record.name
            for record in self.request.status.workloads
            if record.lacked_pods and record.ready < record.desired <= _most_ready(record)
        ]

    @property
    def running_undo(self) -> str | None:
        """The undo that had replaced its values, but had not ended, at the operator's last look."""
        if self.request.undone_by:
            return None
        return next((s.request for s in self.request.status.overwritten_steps if s.is_undo), None)

    @property
    def replacing_request(self) -> str | None:
        """The later request that has replaced values, if no other writer has done so too."""
        names = [step.request for step in self.request.status.overwritten_steps]
        return names[0] if names and all(names) else None

    def steps_that_are(self, *states: ChangeState) -> list[int]:
        """Return the indexes of the steps whose change is in one of these states."""
        return [index for index, state in enumerate(self.change.step_states) if state in states]

    @property
    def finished_jobs(self) -> list[int]:
        """The steps whose Job has succeeded, such as a migration. No undo reverses its work."""
        applied = self.steps_that_are(ChangeState.APPLIED)
        ended = (index for index in applied if index in self.progress.ended_jobs)
        return [index for index in ended if self.plan.steps[index].creates_job]

    @property
    def is_rolled_back_but_for_jobs(self) -> bool:
        """Whether a rollback has reversed all that it could, and only finished Jobs are left."""
        left = self.steps_that_are(*set(ChangeState) - {ChangeState.NONE, ChangeState.ROLLED_BACK})
        steps = self.plan.steps
        lasting = [
            i for i in left if steps[i].operation.leaves_a_change and not steps[i].clears_hook
        ]
        is_rolled_back = bool(self.steps_that_are(ChangeState.ROLLED_BACK))
        return is_rolled_back and bool(lasting) and lasting == self.finished_jobs

    @property
    def recreated_steps(self) -> list[int]:
        """The deletions of a success whose object was created again, as its owner usually does."""
        if not self.request.successful:
            return []
        overwritten = self.steps_that_are(ChangeState.OVERWRITTEN)
        return [index for index in overwritten if self.plan.steps[index].is_deletion]

    @property
    def lost_steps(self) -> list[int]:
        """The other steps of which another writer has replaced values. An undo is none."""
        if self.running_undo is not None:
            return []
        overwritten = self.steps_that_are(ChangeState.OVERWRITTEN, ChangeState.PARTIAL)
        return [index for index in overwritten if index not in self.recreated_steps]

    # --- Wording ----------------------------------------------------------------------------------

    def about(self, phrase: Phrase, names: Iterable[str]) -> Phrase:
        """Fill in ``{names}``: one or two names, or the first and the number of the others."""
        names = list(dict.fromkeys(names))
        return phrase.of(names=some(names, self.language), count=len(names))

    def about_steps(self, phrase: Phrase, indexes: Sequence[int]) -> Phrase:
        """Fill in ``{numbers}`` with all these steps: users have to know each one."""
        numbers = joined([str(index + 1) for index in indexes], self.language)
        if len(indexes) >= _SHORTEST_RANGE and indexes[-1] - indexes[0] == len(indexes) - 1:
            span = Phrase("{first} to {last}").of(first=indexes[0] + 1, last=indexes[-1] + 1)
            numbers = self.language.word(span)
        return phrase.of(numbers=numbers, count=len(indexes))

    def quoted(self, stored: str) -> str:
        """Return a stored text of the operator, or an error of Kubernetes, as a sentence."""
        return self.language.translate(sentence(stored))


def _most_ready(record: WorkloadRecord) -> int:
    return max((change.ready for change in record.ready_changes), default=0)
