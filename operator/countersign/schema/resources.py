"""Names of and in our custom resources, for modules that must not import the slow models."""

from __future__ import annotations

GROUP = "countersign.dev"
"""The API group of our kinds, and the prefix of our labels and annotations."""
VERSION = "v1alpha1"
API_VERSION = f"{GROUP}/{VERSION}"
KIND = "ApprovalRequest"
PLURAL = "approvalrequests"
INCIDENT_KIND = "Incident"
INCIDENT_PLURAL = "incidents"
PLAYBOOK_KIND = "Playbook"
PLAYBOOK_PLURAL = "playbooks"
INSTALL_COMMAND = "countersign manifests | kubectl apply --server-side -f -"
"""Installs the CRDs, with the roles and admission policies."""
DEFAULT_NAMESPACE = "countersign-system"
"""The operator's namespace, unless this environment variable names another one:"""
NAMESPACE_VARIABLE = "COUNTERSIGN_NAMESPACE"
INDEX_READER = "countersign-namespace-reader"
"""The Role that can read the namespace index, and its default RoleBinding."""
INDEX_NAME, INDEX_KEY = "countersign-namespaces", "namespaces"
"""The ConfigMap there, and its key, with a line for each namespace that has had requests."""
INDEX_CLUSTER_KEY = "cluster"
"""Its key for the name of the cluster, which can be empty."""
INDEX_STORE_KEY, INDEX_OLDEST_KEY = "knowledgeStore", "knowledgeSince"
"""Its keys for the store of the knowledge base, and the UTC date of its oldest execution."""
INDEX_CENSUS_KEY = "census"
"""Its key for the size of the stored requests and the unreadable objects: a ``Census`` as JSON."""
ARCHIVE_NAME = "countersign-archive"
"""The archive's CronJob, and the ConfigMap with its report."""
DEFAULT_POLICY = "default"
"""Name under which the built-in policy is recorded."""
DECIDING = "Deciding"
"""Reason of the condition ``Approved`` until the policies have been applied to a new plan."""
SIGNATURES_MISSING = "SignaturesMissing"
"""Reason of the condition ``Approved`` while only signatures are missing."""

REQUEST_EXTRA = f"{GROUP}/request"
"""The extra of an impersonated user that names the request for which the operator acts."""
ADDED_RESTARTS = f"{GROUP}/run-restarts"
"""The annotation of a request with the workloads whose restarts a pipeline's run has added."""
PROTECTION_LABEL = f"{GROUP}/protection"
"""The label of a namespace in which nothing changes without an approved request."""
GIT_APPROVALS_LABEL = f"{GROUP}/git-approvals"
"""The label of a namespace in which an account with all verbs can record approvals."""
SHELL_ROLE, PORT_FORWARD_ROLE = "countersign-shell", "countersign-port-forward"
OWN_REQUESTS_ROLE, OWN_REQUESTS_VERB = "countersign-break-glass-own", "break-glass-own"
"""With this verb on a risk, the API server admits a requester's own break-glass approval."""
SHELL_VERB = "open"
"""With this verb on ``pods/exec``, protection admits a user's own kubectl exec."""
SHELL_RISKS = (
    "A shell session is neither approved nor recorded. It exposes the pod's Secrets, and a shell "
    "in the pod of an exempt controller bypasses approval."
)
IMPERSONATION_RISK = (
    "If one of those accounts can propose, they can propose as it, and approve that themselves. "
    "Remove their binding to a role such as edit or admin. In a protected namespace, first run "
    "protect --warn."
)
WRITERS_ANNOTATION = f"{GROUP}/writers"
"""The annotation of a namespace with the accounts that may write there as running pods."""


def permission_to_approve(risk: str, namespace: str, verb: str = "approve") -> dict[str, str]:
    """The permission to approve a risk level in a namespace, for an access review."""
    resource = {"group": GROUP, "resource": PLURAL, "subresource": risk}
    return {"verb": verb, **resource, "namespace": namespace}
