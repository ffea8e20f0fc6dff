"""Puts the objects of a manifest into the order in which Helm or Argo CD would write them."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple, cast

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.model.hook_phase import HookPhase
from countersign.operations.model.operation import Operation
from countersign.operations.objects.hooks import (
    is_deleted_after,
    is_for_argo_cd,
    phases_of,
    rank_of_kind,
    unknown_occasion,
    wave_of,
    weight_of,
)
from countersign.operations.run_job import MIN_TTL
from countersign.text.untrusted import clip

_OCCASION_LIMIT = 63


class Placed(NamedTuple):
    """An operation on one object. ``hook`` is None for an ordinary object."""

    operation: Operation
    manifest: JsonObject
    hook: HookPhase | None

    @property
    def phase(self) -> HookPhase:
        return self.hook or HookPhase.TOGETHER

    @property
    def is_job(self) -> bool:
        return self.hook is not None and self.operation.one.group_kind == "Job"

    @property
    def is_temporary(self) -> bool:
        return self.hook is not None and is_deleted_after(self.manifest, success=True)


class Stage(NamedTuple):
    """Objects that are all written before any is verified, or hooks that are deleted."""

    phase: HookPhase
    written: Sequence[Placed] = ()
    deleted: Sequence[Placed] = ()
    is_gate: bool = False
    """Whether all earlier steps have to be complete before it starts."""


def stages_of(objects: Sequence[Operation], *, is_installation: bool) -> list[Stage]:
    """Return the stages of a manifest in their order. Raises ``RejectedError``."""
    placed = [*_placed(operation, is_installation=is_installation) for operation in objects]
    is_argo_cd = any(is_for_argo_cd(entry.manifest) for entry in placed)
    return list(_as_argo_cd(placed) if is_argo_cd else _as_helm(placed))


def _as_helm(placed: Sequence[Placed]) -> Iterator[Stage]:
    """Hooks run one by one, and the temporary ones are deleted when their phase has ended."""

    def order(hook: Placed) -> tuple[int, str, int]:
        target = hook.operation.one
        return weight_of(hook.manifest), str(target.name), rank_of_kind(target.kind)

    for phase in HookPhase:
        in_phase = [entry for entry in placed if entry.phase is phase]
        if phase is HookPhase.TOGETHER:
            yield Stage(phase, in_phase)
        else:
            in_phase.sort(key=order)
            yield from (Stage(phase, [hook], is_gate=hook.is_job) for hook in in_phase)
        yield from _deletions(phase, in_phase[::-1])


def _as_argo_cd(placed: Sequence[Placed]) -> Iterator[Stage]:
    """Each wave is verified before the next, and temporary hooks are deleted after the last."""

    def wave(entry: Placed) -> tuple[int, int]:
        return list(HookPhase).index(entry.phase), wave_of(entry.manifest)

    def order(entry: Placed) -> tuple[object, ...]:
        return *wave(entry), rank_of_kind(entry.operation.one.kind), entry.operation.one.name

    ordered = sorted(placed, key=order)
    for _, group in groupby(ordered, key=wave):
        written = list(group)
        yield Stage(written[0].phase, written, is_gate=True)
    # A Job of two phases is deleted once.
    yield from _deletions(
        HookPhase.AFTER, [*{entry.operation.one: entry for entry in ordered}.values()]
    )


def _deletions(phase: HookPhase, placed: Sequence[Placed]) -> Iterator[Stage]:
    if temporary := [entry for entry in placed if entry.is_temporary]:
        yield Stage(phase, deleted=temporary, is_gate=True)


def _placed(operation: Operation, *, is_installation: bool) -> list[Placed]:
    """Return an object once for each time that it is written."""
    manifest, target = cast("JsonObject", operation.written()), operation.one
    if occasion := unknown_occasion(manifest):
        raise RejectedError(
            "Invalid",
            f"{target.described} has the hook event {clip(occasion, _OCCASION_LIMIT)}, which "
            "neither Helm nor Argo CD knows. Correct it, for example to pre-upgrade or PreSync.",
        )
    if not (phases := phases_of(manifest, is_installation=is_installation)):
        return [Placed(operation, manifest, None)]
    if target.group_kind == "Pod":
        message = f"The hook {target.described} cannot be awaited. Make it a Job."
        raise RejectedError("Unsupported", message)
    if target.group_kind == "Job":
        operation = _outlasting_a_restart(operation, manifest)
    elif not is_deleted_after(manifest, success=True):
        phases = phases[:1]  # It is still there in the later ones.
    return [Placed(operation, manifest, phase) for phase in phases]


def _outlasting_a_restart(job: Operation, manifest: JsonObject) -> Operation:
    """A Job that ends while the operator is down has to stay until its result is read."""
    lifetime = part(manifest, "spec").get("ttlSecondsAfterFinished")
    if not isinstance(lifetime, int) or lifetime >= MIN_TTL:
        return job
    spec = part(manifest, "spec") | {"ttlSecondsAfterFinished": MIN_TTL}
    return job.with_manifest(manifest | {"spec": spec})
