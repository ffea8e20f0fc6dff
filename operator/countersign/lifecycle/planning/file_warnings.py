"""Warns where a file runs differently than its authors may expect from Helm or Argo CD."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from countersign.lifecycle.planning.dependencies import Drafted
from countersign.operations.model.plan import PlanStep, are_written_together
from countersign.operations.objects.hooks import is_hook
from countersign.schema.notices import HOOK, RUNS_TOGETHER, Notice
from countersign.text.suggestions import suggested

_JOB_FIRST = 'propose "kubectl apply -f job.yaml && kubectl apply -f rest.yaml"'


def file_warnings(steps: Sequence[PlanStep], drafts: Sequence[Drafted]) -> Iterator[Notice]:
    """Yield a warning for Jobs that run during a rollout, and one for all hooks."""
    jobs = [at for at, step in enumerate(steps) if step.starts_job and step.operation.manifest]
    rollouts = [at for at, step in enumerate(steps) if _starts_pods(step) and not step.creates_job]
    pairs = ((job, at) for job in jobs for at in rollouts if are_written_together(steps, job, at))
    if pair := next(pairs, None):
        job, workload = (steps[index].described for index in pair)
        text = (
            f"{job} runs at the same time as the rollout of {workload}. To run the Job first, "
            "propose it as a file of its own"
        )
        yield Notice.of(RUNS_TOGETHER, text, job, suggested(_JOB_FIRST, for_anyone=True))
    hooks = [
        draft.target.described
        for operation, draft in drafts
        if operation.manifest and is_hook(draft.after or {})
    ]
    if hooks:
        text = (
            f"{hooks[0]} is a hook of Helm or Argo CD, but is applied as an ordinary object. Its "
            "annotations neither delay it, nor make it run again."
        )
        yield Notice.of(HOOK, text, hooks[0]).also_for(len(hooks) - 1)


def _starts_pods(step: PlanStep) -> bool:
    """Whether a step rolls out a workload. A ``CronJob`` has its template in another field."""
    return step.starts_rollout and not step.is_deletion
