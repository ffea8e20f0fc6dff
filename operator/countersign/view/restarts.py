"""The workloads that would not read a changed ConfigMap, and the commands that restart them."""

from collections.abc import Iterable

from countersign.operations.model.plan import Plan
from countersign.schema.object_key import ObjectKey

_BUILT_IN = ("Deployment", "StatefulSet", "DaemonSet")


def needing_restart(plan: Plan) -> list[ObjectKey]:
    """Name the workloads whose pods read a changed value only when they start."""
    affected = plan.blast_radius.affected if plan.blast_radius else ()
    return [each.name for each in affected if each.needs_restart]


def can_be_restarted(name: ObjectKey) -> bool:
    """Whether there is a command that restarts a workload such as ``Deployment shop/web``."""
    return name.kind in (*_BUILT_IN, "Rollout")


def restart_commands(names: Iterable[ObjectKey]) -> list[str]:
    """Return the commands that restart those of these workloads that have one."""
    workloads = list(names)
    built_in = " ".join(f"{w.kind.lower()}/{w.name}" for w in workloads if w.kind in _BUILT_IN)
    of_argo = (f"kubectl argo rollouts restart {w.name}" for w in workloads if w.kind == "Rollout")
    return [*([f"kubectl rollout restart {built_in}"] if built_in else ()), *of_argo]
