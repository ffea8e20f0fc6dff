"""The workloads that would not read a changed ConfigMap, and the commands that restart them."""

from collections.abc import Iterable

from countersign.operations.model.plan import Plan
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.schema.object_key import ObjectKey


def needing_restart(plan: Plan) -> list[ObjectKey]:
    """Name the workloads whose pods read a changed value only when they start."""
    affected = plan.blast_radius.affected if plan.blast_radius else ()
    return [each.name for each in affected if each.needs_restart]


def restart_commands(names: Iterable[ObjectKey]) -> list[str]:
    """Return the commands that restart those of these workloads that have one."""
    workloads = list(names)
    built_in = " ".join(f"{w.kind.lower()}/{w.name}" for w in workloads if w.kind in ROLLED_OUT)
    of_argo = (f"kubectl argo rollouts restart {w.name}" for w in workloads if w.kind == "Rollout")
    return [*([f"kubectl rollout restart {built_in}"] if built_in else ()), *of_argo]
