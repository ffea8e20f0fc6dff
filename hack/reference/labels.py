"""docs/reference/labels.md, and the list of all keys with the prefix ``countersign.dev/``."""

from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from countersign.schema.resources import GROUP
from hack.reference.markdown import document, paragraph

_INTRODUCTION = """
    This page lists the labels, annotations and other keys with the prefix `countersign.dev/`.
    """


class Section(StrEnum):
    """The kinds of keys, as the headings of the page."""

    LABELS = "Labels"
    ANNOTATIONS = "Annotations"
    EXTRAS = "Extra fields of impersonated users"
    EVENTS = "Events"


class Key(NamedTuple):
    """A key, without its prefix. The texts are Markdown."""

    section: Section
    name: str
    used_on: str
    set_by: str
    example: str
    description: str


KEYS = (
    Key(
        Section.LABELS,
        "release",
        used_on="the objects and requests of a pipeline",
        set_by="`kubectl countersign propose --if-changed`",
        example="web",
        description="The name of the [release](../guides/pipelines.md#name-the-release) that has "
        "the object. It is empty for ConfigMaps and hooks, and Jobs do not get it.",
    ),
    Key(
        Section.LABELS,
        "firing",
        used_on="Incident",
        set_by="the server",
        example="2027-01-31T09.14.00Z",
        description="Marks an incident whose alerts from Alertmanager are still firing. The value "
        "is the time (UTC) at which one of them was reported. To list these incidents, run "
        "`kubectl get incidents -l countersign.dev/firing`.",
    ),
    Key(
        Section.LABELS,
        "git-approvals",
        used_on="Namespace",
        set_by="you, or `kubectl countersign setup --git-approvals`",
        example="true",
        description="Lets accounts that have all verbs, such as a default Argo CD or Flux, "
        "[record approvals](../guides/gitops.md#grant-permissions) in the namespace. It prevents "
        "accidents, and does not restrain such an account, which can set the label itself.",
    ),
    Key(
        Section.LABELS,
        "held",
        used_on="the targets of requests with a hold",
        set_by="the operator",
        example="0b9d4f6e-7c1a-4e52-8a3d-5f2e9c7b1d40",
        description="Marks an object with [held fields](../reference/holds.md). The value is the "
        "object's own UID, so a copy is not held. Removing the label ends all holds on the object.",
    ),
    Key(
        Section.LABELS,
        "protection",
        used_on="Namespace",
        set_by="you, or `kubectl countersign protect`",
        example="refuse",
        description="[Protects the namespace](../guides/protection.md). The value sets what "
        "happens to a change without an approved request: `refuse` rejects it, `warn` allows it "
        "with a warning, and `audit` allows it and marks it in the audit log. Changing the label "
        "requires the `protect` verb on the namespace.",
    ),
    Key(
        Section.LABELS,
        "store",
        used_on="ConfigMap",
        set_by="the operator and the archive",
        example="knowledge",
        description="Marks the ConfigMaps that hold the [knowledge base](../guides/knowledge.md): "
        "`knowledge` for recent entries, `knowledge-old` for compressed ones, and `anomalies` for "
        "occurrences of incidents. The value "
        "`archive` marks the archive's report.",
    ),
    Key(
        Section.ANNOTATIONS,
        "executed",
        used_on="the targets of requests",
        set_by="the operator",
        example="6f1c2a9e-52b7-4c0d-9a41-3e8d7b05c6f2",
        description="The UIDs of the last requests that changed the object, newest first and "
        "separated by commas. The operator writes it together with the change, and reads it after "
        "an interruption so that it does not make the change twice. Do not edit it.",
    ),
    Key(
        Section.ANNOTATIONS,
        "test",
        used_on="a Pod in the manifest of a request",
        set_by="you, or the operator for `kubectl run --rm -i`",
        example='"true"',
        description="Makes the pod a [test](actions.md#tests), for which the exit code of its "
        "first container counts. It requires `restartPolicy: Never`, and a manifest of its own. "
        "The pod has a scheduling gate of the same name until the request has recorded it.",
    ),
    Key(
        Section.ANNOTATIONS,
        "run-started",
        used_on="ApprovalRequest",
        set_by="`kubectl countersign propose --if-changed`",
        example="2027-01-31T09:14:00.000000Z,2027-01-31T09:14:00.412306Z",
        description="When the first dry run of a [pipeline's run](../guides/pipelines.md#when-runs-"
        "overlap) was created, and when it was planned. It is empty in that dry run itself.",
    ),
    Key(
        Section.ANNOTATIONS,
        "run-content",
        used_on="ApprovalRequest",
        set_by="`kubectl countersign propose --if-changed`",
        example="sha256:2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae",
        description="A digest of the files and commands of a run. A denied "
        "[deletion](../guides/pipelines.md#what-a-run-deletes) counts until it changes.",
    ),
    Key(
        Section.ANNOTATIONS,
        "run-files",
        used_on="ApprovalRequest",
        set_by="`kubectl countersign propose --if-changed`",
        example="sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        description="Without `--release`: the digest of the `-f` and `-k` arguments after which "
        "the [release](../guides/pipelines.md#name-the-release) is named.",
    ),
    Key(
        Section.ANNOTATIONS,
        "run-restarts",
        used_on="ApprovalRequest",
        set_by="`kubectl countersign propose --if-changed`",
        example="Deployment shop/web",
        description="The workloads whose [restarts](../guides/pipelines.md#restarts) a run has "
        "added. A new plan leaves out those that are no longer needed.",
    ),
    Key(
        Section.ANNOTATIONS,
        "run-leaves",
        used_on="ApprovalRequest",
        set_by="`kubectl countersign propose --if-changed`",
        example="Deployment shop/worker",
        description="The workloads that a run does not restart, because it then proposes their "
        "deletion. They make the request's health unknown, so the run judges the health by its "
        "last dry run alone.",
    ),
    Key(
        Section.ANNOTATIONS,
        "granted-operations",
        used_on="the RoleBinding `countersign-can-objects`",
        set_by="`kubectl countersign setup` and `revoke`",
        example="Label",
        description="The operations of this role that were granted by name. They stay allowed when "
        "you revoke the last kind. Without the annotation, all of them do.",
    ),
    Key(
        Section.ANNOTATIONS,
        "hold",
        used_on="the targets of requests with a hold",
        set_by="the operator",
        example="spec/replicas 2 5 2027-01-31T22:00:00Z 6f1c2a9e-52b7-4c0d-9a41-3e8d7b05c6f2",
        description="One line for each held field, with columns that are separated by tabs: the "
        "path, the value in Git, the approved value, the deadline and the UID of the request. "
        "Lines with three columns name the partners of held fields. Only "
        "an approved request can add or change a line.",
    ),
    Key(
        Section.ANNOTATIONS,
        "hold-ended",
        used_on="the targets of requests with a hold",
        set_by="the API server and the operator",
        example="6f1c2a9e-52b7-4c0d-9a41-3e8d7b05c6f2=Persisted",
        description="How the last holds on the object ended, newest first and separated by commas. "
        "A second entry for a request, `UID=REASON:PATH`, has the [cause](holds.md#announcements). "
        "The operator copies both into the request.",
    ),
    Key(
        Section.ANNOTATIONS,
        "hold-marker",
        used_on="held objects that Argo CD applies client-side",
        set_by="the API server",
        example='""',
        description="The prefix of an empty annotation, such as `hold-marker.1`. It shows whether "
        "Argo CD has [read the latest change](../contributing/decisions/0021-holds.md#decision). "
        "It is also listed in `last-applied-configuration`, so Argo CD's diff shows it.",
    ),
    Key(
        Section.ANNOTATIONS,
        "leader",
        used_on="the Lease `countersign-operator`",
        set_by="the operator",
        example="countersign-operator-6d4cf56db6-x2x9z 0.3.0",
        description="The identity and version of the replica that is the leader.",
    ),
    Key(
        Section.ANNOTATIONS,
        "report",
        used_on="the Lease `countersign-operator`",
        set_by="the operator",
        example='countersign-operator-6d4cf56db6-x2x9z {"needsRelay":true}',
        description="The identity of the leader, and the notification channels that are failing.",
    ),
    Key(
        Section.ANNOTATIONS,
        "stalled",
        used_on="the Lease `countersign-operator`",
        set_by="the operator",
        example="countersign-operator-6d4cf56db6-x2x9z 42",
        description="The identity of the leader, and for how many seconds it has been hanging. "
        "Absent while it responds.",
    ),
    Key(
        Section.ANNOTATIONS,
        "watched-namespaces",
        used_on="the Lease `countersign-operator`",
        set_by="the operator",
        example="countersign-operator-6d4cf56db6-x2x9z shop,billing",
        description="The identity of the leader, and its namespaces if it does not serve all.",
    ),
    Key(
        Section.ANNOTATIONS,
        "operations",
        used_on="executor service accounts",
        set_by="you, or `kubectl countersign setup`",
        example="RestartRollout, Scale",
        description="The [operations](operations.md) that may run as this service account, "
        "separated by commas. An operation that is allowed can also be undone. Without the "
        "annotation, only the account's [RBAC permissions](../guides/rbac.md) limit it.",
    ),
    Key(
        Section.ANNOTATIONS,
        "original",
        used_on="ApprovalRequest, Incident",
        set_by="the operator",
        example="6f1c2a9e-52b7-4c0d-9a41-3e8d7b05c6f2",
        description="The object's own UID. A copy, such as one restored from a backup, has a new "
        "UID that does not match the annotation, so it "
        "[runs nothing](../guides/operating.md#backup-and-restore). Requests that wait for "
        "approvers, or have an approval with a digest, do not need it. The operator also "
        "recognizes a copy by such an approval, by the status of another request, or by Velero's "
        "label `velero.io/restore-name`.",
    ),
    Key(
        Section.ANNOTATIONS,
        "writers",
        used_on="Namespace",
        set_by="you, or `kubectl countersign protect`",
        example="argocd/argocd-application-controller, user:deployer",
        description="Who may change a [protected namespace](../guides/protection.md) without "
        "approval, separated by commas: `NAMESPACE/ACCOUNT` for a service account with a token "
        "that is bound to a pod, `user:NAME` for a user, or `namespace:NAME` for all service "
        "accounts of a namespace. Changing the annotation requires the `protect` verb on the "
        "namespace.",
    ),
    Key(
        Section.EXTRAS,
        "request",
        used_on="executor service accounts",
        set_by="the operator",
        example="shop/restart-web",
        description="The request for which the operator impersonates the account. Protected "
        "namespaces accept changes with this field, so do not allow anyone else to impersonate it.",
    ),
    Key(
        Section.EXTRAS,
        "via",
        used_on="users of the web UI",
        set_by="the server, if it uses impersonation",
        example="web",
        description="Shows in the audit log that the user acted through the "
        "[web UI](../guides/web-ui.md).",
    ),
    Key(
        Section.EVENTS,
        "operator",
        used_on="Event",
        set_by="the operator",
        example="",
        description="The `reportingController` of the Events that the operator creates.",
    ),
)


def page() -> str:
    """Return the page."""
    return document("hack/reference/labels.py", "Labels and annotations", _INTRODUCTION, _blocks())


def _blocks() -> Iterator[str]:
    for section in Section:
        yield f"## {section}"
        for key in (each for each in KEYS if each.section is section):
            example = f"\n- **Example:** `{key.example}`" if key.example else ""
            yield f"### `{GROUP}/{key.name}`"
            yield paragraph(key.description)
            yield f"- **Used on:** {key.used_on}\n- **Set by:** {key.set_by}{example}"
