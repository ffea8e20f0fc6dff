"""Finds out which GitOps programs manage an object, and which of its values come from Git.

``managedFields`` alone cannot tell. A program that applies client-side owns only the fields that it
has changed, so the others of an adopted object still belong to kubectl or Helm.
"""

from collections.abc import Sequence

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.operations.objects.differences import ABSENT, LAST_APPLIED, manifest_in
from countersign.operations.objects.fields import managers, value_at
from countersign.operations.objects.managed_fields import MANAGER, entries_of, is_kubectl
from countersign.schema.models import is_our_key

ARGO_CD, ARGO_CD_REPLACING = "argocd-controller", "argocd-application-controller"
HELM = "helm"
HELM_RELEASE = "meta.helm.sh/release-name"
"""The annotation with which Helm marks the objects of a release."""
_BOOKKEEPING = ("kubectl.kubernetes.io/", "deployment.kubernetes.io/", "autopilot.gke.io/")
TRACKING_ID = "argocd.argoproj.io/tracking-id"
_TRACKING = {
    "annotations": (TRACKING_ID, "argocd.argoproj.io/installation-id"),
    "labels": ("app.kubernetes.io/instance", "argocd.argoproj.io/instance"),
}
"""What Argo CD adds to the objects from Git. The second label is a common setting."""
GITOPS_MANAGERS = {
    ARGO_CD: ("Argo CD", "may"),
    ARGO_CD_REPLACING: ("Argo CD", "may"),  # With Replace=true, and in old versions.
    "kustomize-controller": ("Flux", "will"),
    "helm-controller": ("Flux", "may"),
}
"""The field managers of programs that apply what is in Git, and whether they restore it.

Argo CD does so immediately only with ``selfHeal``, a HelmRelease only with ``driftDetection``. The
executor service account may rarely read these settings.
"""


def deploys_files(manager: str) -> bool:
    """Whether a field manager writes what users have written, instead of values of its own.

    These are kubectl, Helm, Argo CD, Flux and Countersign. An autoscaler, for example, is not.
    """
    return manager in (MANAGER, HELM, *GITOPS_MANAGERS) or is_kubectl(manager)


def gitops_managers(live: JsonObject) -> list[str]:
    """Return the field managers of the programs that manage an object, the latest writer last."""
    # Times are in whole seconds. In doubt, the manager that no hold can resist is the latest.
    entries = sorted(
        entries_of(live),
        key=lambda entry: (str(entry.get("time")), entry.get("manager") == ARGO_CD_REPLACING),
    )
    names = [entry["manager"] for entry in entries if entry.get("manager") in GITOPS_MANAGERS]
    # Controllers copy the annotation to other objects, where Argo CD ignores it.
    tracking_id = strings(live, "metadata", "annotations").get(TRACKING_ID, "")
    name = part(live, "metadata").get("name")
    is_tracked = f"/{live.get('kind')}:" in tracking_id and tracking_id.endswith(f"/{name}")
    return names or ([ARGO_CD] if is_tracked else [])


def drop_tracking(manifest: JsonObject, live: JsonObject) -> None:
    """Remove from a manifest that Argo CD has applied what it has added to track the object."""
    if {ARGO_CD, ARGO_CD_REPLACING}.isdisjoint(gitops_managers(live)):
        return
    for field, keys in _TRACKING.items():
        for key in keys:
            part(manifest, "metadata", field).pop(key, None)


def is_applied_by_helm(live: JsonObject) -> bool:
    """Whether Helm applies an object server-side, as Helm 4 does, and no GitOps program has it."""
    writers = {(entry.get("manager"), entry.get("operation")) for entry in entries_of(live)}
    return (HELM, "Apply") in writers and not gitops_managers(live)


def helm_managers(live: JsonObject) -> set[str]:
    """Return the field managers under which Helm may have written an object.

    Helm's library writes under the name of its program, such as that of Terraform's provider.
    """
    owners = managers(live, ("metadata", "annotations", HELM_RELEASE))
    return {HELM, *(name for name in owners if name != MANAGER and not is_kubectl(name))}


def synced_manifest(live: JsonObject) -> JsonObject | None:
    """Return the manifest that Argo CD has last applied client-side; None if that is unknown."""
    keys = ("metadata", "annotations", LAST_APPLIED)
    return manifest_in(value_at(live, keys, None)) if ARGO_CD in managers(live, keys) else None


def may_restore(manager: str, live: JsonObject, keys: Sequence[str]) -> bool:
    """Whether a field manager owns a field, or may have it in Git although another one owns it."""
    owners = managers(live, keys)
    if manager in owners:
        return True
    if manager not in GITOPS_MANAGERS or not owners or is_bookkeeping(keys[-1]):
        return False
    if GITOPS_MANAGERS[manager][0] == "Flux":  # A server-side apply owns every field in Git.
        own = (entry for entry in entries_of(live) if entry.get("manager") == manager)
        return all(entry.get("operation") != "Apply" for entry in own)
    while value_at(live, keys) is ABSENT:  # It is added to a list that is replaced as a whole.
        keys = keys[:-1]
    manifest = synced_manifest(live)
    return manifest is None or value_at(manifest, keys) is not ABSENT


def is_bookkeeping(key: str) -> bool:
    """Whether a label or annotation is written by Kubernetes, kubectl or Countersign."""
    return is_our_key(key) or key.startswith(_BOOKKEEPING)
