"""The ClusterRoles for the service accounts that execute actions.

Each operation names its role, and a role contains the permissions that its operations need.
``make generate`` writes them to ``manifests/cluster/executors.yaml``.
"""

from dataclasses import dataclass

EXECUTOR = "countersign-executor"
"""The service account that executes actions unless a request names another one."""


@dataclass(frozen=True)
class Role:
    """A ClusterRole; ``about`` explains it in the documentation.

    It is bound in a namespace, or ``cluster_wide`` if it is for objects without a namespace.
    ``kinds`` are those that it covers for the operations that work on any kind.
    """

    name: str
    about: str
    cluster_wide: bool = False
    kinds: tuple[str, ...] = ()

    @property
    def cluster_role(self) -> str:
        return f"countersign-can-{self.name}"

    @property
    def is_for_kinds(self) -> bool:
        """Whether it only adds kinds, and is the role of no operation."""
        return self in ROLES_FOR_KINDS


RESTART_AND_SCALE = Role(
    "restart-and-scale",
    "Restart and scale workloads. RBAC treats every change as a `patch`; the service account's "
    "countersign.dev/operations annotation lists the allowed operations.",
)
ROLLOUTS = Role(
    "rollouts",
    "Change workloads in any way. Anyone who can change an image can run arbitrary code with the "
    "permissions of the pods.",
)
PODS = Role("pods", "Delete and evict individual pods.")
OBJECTS = Role(
    "objects",
    "Label, annotate, patch, apply and delete common objects. Excludes Secrets, roles and volumes.",
    kinds=(
        *("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod", "Job", "CronJob"),
        *("ConfigMap", "Service", "Ingress", "NetworkPolicy"),
        *("PodDisruptionBudget", "HorizontalPodAutoscaler"),
    ),
)
ROLES_FOR_KINDS = (
    Role(
        "storage",
        "Change, create and delete PersistentVolumeClaims. Deleting a claim can delete its data.",
        kinds=("PersistentVolumeClaim",),
    ),
    Role(
        "quotas",
        "Change, create and delete ResourceQuotas and LimitRanges, which lifts a team's limits.",
        kinds=("ResourceQuota", "LimitRange"),
    ),
)
NODES = Role(
    "nodes",
    "Cordon, drain and taint nodes. Requires a ClusterRoleBinding, because nodes are "
    "cluster-scoped and a drain evicts pods in all namespaces.",
    cluster_wide=True,
)
