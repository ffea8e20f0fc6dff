"""Kubernetes' own kinds. Discovery finds all others (``discovery.py``)."""

from dataclasses import dataclass
from functools import partial


@dataclass(frozen=True)
class Resource:
    """A kind of objects in the API.

    ``names`` are its short names and other aliases, in lower case. ``scalable`` is whether it has
    a ``scale`` subresource.
    """

    kind: str
    api_version: str
    plural: str
    namespaced: bool = True
    names: tuple[str, ...] = ()
    scalable: bool = False
    is_read_only: bool = False

    @property
    def group(self) -> str:
        """The API group; empty for the core group."""
        return self.api_version.rpartition("/")[0]

    @property
    def full_name(self) -> str:
        """The plural with the API group, for example ``jobs.batch``."""
        return ".".join(filter(None, (self.plural, self.group)))

    @property
    def is_built_in(self) -> bool:
        return not is_custom(self.kind, self.api_version)


_APPS, _BATCH, _POLICY, _NET = "apps/v1", "batch/v1", "policy/v1", "networking.k8s.io/v1"
_RBAC, _STORAGE, _ADMISSION = (
    "rbac.authorization.k8s.io/v1",
    "storage.k8s.io/v1",
    "admissionregistration.k8s.io/v1",
)
_cluster_scoped = partial(Resource, namespaced=False)

BUILT_IN: tuple[Resource, ...] = (
    Resource("Deployment", _APPS, "deployments", names=("deploy",), scalable=True),
    Resource("StatefulSet", _APPS, "statefulsets", names=("sts",), scalable=True),
    Resource("DaemonSet", _APPS, "daemonsets", names=("ds",)),
    Resource("ReplicaSet", _APPS, "replicasets", names=("rs",), scalable=True),
    Resource("ControllerRevision", _APPS, "controllerrevisions"),
    Resource("Pod", "v1", "pods", names=("po",)),
    Resource("PodTemplate", "v1", "podtemplates"),
    Resource("Service", "v1", "services", names=("svc",)),
    Resource("ConfigMap", "v1", "configmaps", names=("cm",)),
    Resource("Secret", "v1", "secrets"),
    Resource("ServiceAccount", "v1", "serviceaccounts", names=("sa",)),
    Resource("PersistentVolumeClaim", "v1", "persistentvolumeclaims", names=("pvc", "pvcs")),
    Resource("ReplicationController", "v1", "replicationcontrollers", names=("rc",), scalable=True),
    Resource("Endpoints", "v1", "endpoints", names=("ep",)),
    Resource("LimitRange", "v1", "limitranges", names=("limits",)),
    Resource("ResourceQuota", "v1", "resourcequotas", names=("quota",)),
    Resource("Event", "v1", "events", names=("ev",)),
    _cluster_scoped("Node", "v1", "nodes", names=("no",)),
    _cluster_scoped("Namespace", "v1", "namespaces", names=("ns",)),
    _cluster_scoped("PersistentVolume", "v1", "persistentvolumes", names=("pv", "pvs")),
    Resource("Job", _BATCH, "jobs"),
    Resource("CronJob", _BATCH, "cronjobs", names=("cj",)),
    Resource(
        "HorizontalPodAutoscaler", "autoscaling/v2", "horizontalpodautoscalers", names=("hpa",)
    ),
    Resource("PodDisruptionBudget", _POLICY, "poddisruptionbudgets", names=("pdb", "pdbs")),
    Resource("Ingress", _NET, "ingresses", names=("ing",)),
    _cluster_scoped("IngressClass", _NET, "ingressclasses"),
    Resource("NetworkPolicy", _NET, "networkpolicies", names=("netpol", "netpols")),
    Resource("EndpointSlice", "discovery.k8s.io/v1", "endpointslices"),
    Resource("Lease", "coordination.k8s.io/v1", "leases"),
    Resource("Role", _RBAC, "roles"),
    Resource("RoleBinding", _RBAC, "rolebindings"),
    _cluster_scoped("ClusterRole", _RBAC, "clusterroles"),
    _cluster_scoped("ClusterRoleBinding", _RBAC, "clusterrolebindings"),
    _cluster_scoped("StorageClass", _STORAGE, "storageclasses", names=("sc",)),
    _cluster_scoped("VolumeAttachment", _STORAGE, "volumeattachments"),
    _cluster_scoped("CSIDriver", _STORAGE, "csidrivers"),
    _cluster_scoped("CSINode", _STORAGE, "csinodes"),
    _cluster_scoped("PriorityClass", "scheduling.k8s.io/v1", "priorityclasses", names=("pc",)),
    _cluster_scoped(
        "CustomResourceDefinition",
        "apiextensions.k8s.io/v1",
        "customresourcedefinitions",
        names=("crd", "crds"),
    ),
    _cluster_scoped("APIService", "apiregistration.k8s.io/v1", "apiservices"),
    _cluster_scoped(
        "CertificateSigningRequest",
        "certificates.k8s.io/v1",
        "certificatesigningrequests",
        names=("csr",),
    ),
    _cluster_scoped(
        "ValidatingWebhookConfiguration", _ADMISSION, "validatingwebhookconfigurations"
    ),
    _cluster_scoped("MutatingWebhookConfiguration", _ADMISSION, "mutatingwebhookconfigurations"),
    _cluster_scoped("ValidatingAdmissionPolicy", _ADMISSION, "validatingadmissionpolicies"),
    _cluster_scoped(
        "ValidatingAdmissionPolicyBinding", _ADMISSION, "validatingadmissionpolicybindings"
    ),
)
_BY_KIND = {resource.kind: resource for resource in BUILT_IN}


def built_in(kind: str, api_version: str | None = None) -> Resource | None:
    """Return one of Kubernetes' own kinds; None for others and for another API version."""
    resource = _BY_KIND.get(kind)
    if resource is None or api_version not in (None, resource.api_version):
        return None
    return resource


def is_custom(kind: str, api_version: str | None) -> bool:
    """Whether a kind is none of those above. Its API group decides that, and not its version."""
    resource = _BY_KIND.get(kind)
    if resource is None:
        return True
    return bool(api_version) and str(api_version).rpartition("/")[0] != resource.group


def resource_name(kind: str) -> str:
    """Return the name of a kind's resource with its group, for example ``jobs.batch``.

    A custom kind needs its group (``Certificate.cert-manager.io``). Its plural is guessed, as
    Kubernetes' own tools do.
    """
    known = built_in(kind)
    if known is not None:
        return known.full_name
    name, _, group = kind.partition(".")
    stem, last = name[:-1].lower(), name[-1].lower()
    plural = stem + {"s": "ses", "y": "ies"}.get(last, f"{last}s")
    return f"{plural}.{group}"


def is_cluster_scoped(kind: str, api_version: str | None = None) -> bool:
    """Whether a kind is one of Kubernetes' own that have no namespace."""
    resource = built_in(kind, api_version)
    return resource is not None and not resource.namespaced
