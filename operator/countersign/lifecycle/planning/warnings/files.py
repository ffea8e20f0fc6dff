"""Warns where a file runs differently than its authors may expect from Helm or Argo CD."""

from collections.abc import Iterator, Sequence

from countersign.cluster.pod_spec import pod_spec_of
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.impact.restarts import ChangedKeys
from countersign.operations.model.plan_step import PlanStep, are_written_together
from countersign.operations.objects.hooks import is_hook
from countersign.operations.objects.releases import release_of
from countersign.schema.notices import HOOK, RUNS_TOGETHER, TAKEN_OVER, Notice
from countersign.schema.object_key import ObjectKey

_AS_HOOK = "To run the Job first, give it the annotation helm.sh/hook: pre-upgrade."


def file_warnings(
    steps: Sequence[PlanStep], drafts: Sequence[Drafted], *, is_verified: bool
) -> Iterator[Notice]:
    """Yield the warnings about when Jobs and hooks run, and about whose objects they are."""
    yield from _taken_from_other_releases(drafts)
    yield from _jobs_beside_rollouts(steps)
    yield from _jobs_before_their_settings(steps, drafts)
    if not is_verified and (job := next((s.key for s in steps if s.is_hook_job), None)):
        text = f"The hook {job} is not awaited, because the request turns verification off."
        yield Notice.of(HOOK, text, job)
    others = [
        step.key
        for step, (_, draft) in zip(steps, drafts, strict=True)
        if step.operation.manifest and not step.hook and is_hook(draft.after or {})
    ]
    if others:
        text = (
            f"{others[0]} is a hook of Helm or Argo CD, but is applied as an ordinary object. Its "
            "annotations neither delay it, nor make it run again."
        )
        yield Notice.of(HOOK, text, others[0]).also_for(len(others) - 1)


def _taken_from_other_releases(drafts: Sequence[Drafted]) -> Iterator[Notice]:
    taken: dict[str, list[ObjectKey]] = {}
    for _, draft in drafts:
        old, new = release_of(draft.live), release_of(draft.after)
        if old and new and old != new:
            taken.setdefault(old, []).append(draft.target.key)
    for release, (first, *others) in taken.items():
        text = f"This takes {first} over from the release {release}, whose files must not have it."
        yield Notice.of(TAKEN_OVER, text, first).also_for(len(others))


def _jobs_beside_rollouts(steps: Sequence[PlanStep]) -> Iterator[Notice]:
    applied = [(at, step) for at, step in enumerate(steps) if not step.hook]
    jobs = [at for at, step in applied if step.starts_job and step.operation.manifest]
    rollouts = [at for at, step in applied if _starts_pods(step) and not step.creates_job]
    pairs = ((job, at) for job in jobs for at in rollouts if are_written_together(steps, job, at))
    if pair := next(pairs, None):
        job, workload = (steps[index].key for index in pair)
        text = f"{job} runs at the same time as the rollout of {workload}. {_AS_HOOK}"
        yield Notice.of(RUNS_TOGETHER, text, job)


def _jobs_before_their_settings(
    steps: Sequence[PlanStep], drafts: Sequence[Drafted]
) -> Iterator[Notice]:
    """Warn of each Job that ends before a later step changes keys that it reads."""
    for index, step in enumerate(steps):
        if not step.starts_job:
            continue
        spec = pod_spec_of(drafts[index][1].after)
        for _, later in drafts[(step.verified_after or index) + 1 :]:
            keys, target = ChangedKeys.of(later), later.target
            if keys and target.namespace == step.target.namespace and keys.are_read_by(spec):
                verb = "creates" if keys.is_new else "changes"
                text = (
                    f"{step.described} reads {target.described} before a later step {verb} it, so "
                    "the Job does not get the new values. If it needs them, give it a ConfigMap "
                    "that is an earlier hook or step."
                )
                yield Notice.of(HOOK, text, step.key)


def _starts_pods(step: PlanStep) -> bool:
    """Whether a step rolls out a workload. A ``CronJob`` has its template in another field."""
    return step.starts_rollout and not step.is_deletion
