"""The table of dangerous changes. It determines both the risk of a plan and its headline.

docs/reference/risk.md describes the rules. The table is ordered, the most dangerous change first.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

from countersign.i18n.phrase import Phrase
from countersign.operations.impact.changed_field import ChangedField
from countersign.operations.model.risk import Risk
from countersign.operations.objects.differences import ABSENT

_PRIVILEGES = "{field} changes the privileges of pods"
_SHARES_NAMESPACE = Phrase("This shares a namespace of the node.")


@dataclass(frozen=True)
class Rule:
    """One kind of dangerous change.

    ``reason`` identifies it in stored plans. ``clause`` is the reason for the risk, ``note`` is
    shown next to the change, and ``headline`` at the top of the request. They can have the
    placeholders ``{field}`` and, in the headline, ``{name}`` for the target.

    The risk is ``at_least`` that level, and one level higher for each group that ``raises`` it.
    With ``spares_reverse``, the level does not apply to a rollback or an undo, so that restoring
    an earlier state needs no more approvers than leaving it did.
    """

    reason: str
    applies: Callable[[ChangedField], bool]
    clause: str
    note: Phrase
    headline: Phrase | None
    at_least: Risk = Risk.LOW
    raises: Literal["privileges", "image"] | None = None
    spares_reverse: bool = False


def _privilege(
    reason: str, applies: Callable[[ChangedField], bool], note: Phrase, headline: Phrase
) -> Rule:
    return Rule(reason, applies, _PRIVILEGES, note, headline, raises="privileges")


RULES = (
    Rule(
        "ReclaimPolicy",
        lambda field: field.starts_reclaiming,
        "the reclaim policy deletes the data of the volume",
        Phrase("Kubernetes deletes the data as soon as no claim is bound to the volume."),
        Phrase("Sets a reclaim policy that deletes the data of {name}."),
        at_least=Risk.CRITICAL,
        spares_reverse=True,
    ),
    _privilege(
        "Privileged",
        lambda field: field.becomes("privileged", True),
        Phrase("This gives the container full access to its node."),
        Phrase("Runs a privileged container in {name}."),
    ),
    _privilege(
        "HostPath",
        lambda field: field.is_set_in("hostPath"),
        Phrase("This gives access to files on the node."),
        Phrase("Gives {name} access to files on the node."),
    ),
    _privilege(
        "HostNetwork",
        lambda field: field.becomes("hostNetwork", True),
        _SHARES_NAMESPACE,
        Phrase("Puts {name} on the node's network."),
    ),
    _privilege(
        "HostProcesses",
        lambda field: field.becomes("hostPID", True) or field.becomes("hostIPC", True),
        _SHARES_NAMESPACE,
        Phrase("Gives {name} access to the node's processes."),
    ),
    Rule(
        "Wildcard",
        lambda field: field.is_set_in("rules") and "*" in str(field.after),
        "a rule contains a wildcard",
        Phrase("This rule contains a wildcard."),
        Phrase("Puts a wildcard into a rule of {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "RoleBinding",
        lambda field: field.is_set_in("roleRef") or field.is_set_in("subjects"),
        "permissions are granted",
        Phrase("This changes who has which permissions."),
        Phrase("Grants permissions through {name}."),
        at_least=Risk.HIGH,
    ),
    _privilege(
        "Capabilities",
        lambda field: field.is_set_in("capabilities", "add"),
        Phrase("This adds Linux capabilities."),
        Phrase("Adds Linux capabilities to {name}."),
    ),
    _privilege(
        "PrivilegeEscalation",
        lambda field: field.becomes("allowPrivilegeEscalation", True),
        Phrase("This allows privilege escalation."),
        Phrase("Allows privilege escalation in {name}."),
    ),
    _privilege(
        "Root",
        lambda field: field.becomes("runAsUser", 0) or field.becomes("runAsNonRoot", False),
        Phrase("This allows the container to run as root."),
        Phrase("Lets {name} run as root."),
    ),
    _privilege(
        "Unconfined",
        lambda field: field.becomes("procMount", "Unmasked") or field.becomes("type", "Unconfined"),
        Phrase("This weakens the isolation of the container."),
        Phrase("Weakens the isolation of {name} from its node."),
    ),
    Rule(
        "Exposure",
        lambda field: (
            field.path == ("spec", "type") and field.after in ("LoadBalancer", "NodePort")
        ),
        "it can be reached from outside the cluster",
        Phrase("This can expose it outside the cluster."),
        Phrase("Can expose {name} outside the cluster."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "OtherImage",
        lambda field: field.has_other_repository,
        "an image comes from another repository, {repository}",
        Phrase("This is a different image, not only a different version."),
        Phrase("Runs a different image in {name}, not only a different version."),
        raises="image",
    ),
    _privilege(
        "ServiceAccount",
        lambda field: field.is_set and field.path[-1] in ("serviceAccount", "serviceAccountName"),
        Phrase("This sets the service account of the pods."),
        Phrase("Sets the service account of {name}."),
    ),
    Rule(
        "UsedKeyRemoved",
        lambda field: field.is_used_key,
        "the key {field}, which pods use, is removed",
        Phrase("Pods use this key."),
        Phrase("Removes {field}, which pods use, from {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "LimitCut",
        lambda field: field.cuts_limit,
        "a {field} limit is cut by more than half",
        Phrase("The request cuts this limit by more than half."),
        Phrase("Cuts the {field} limit of {name} by more than half."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "LimitRemoved",
        lambda field: field.is_limit and field.after is ABSENT,
        "a {field} limit is removed",
        Phrase("The container no longer sets this limit."),
        Phrase("Removes the {field} limit of {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "ProbeRemoved",
        lambda field: field.removes_probe,
        "a probe is removed",
        Phrase("Kubernetes no longer checks the container with this probe."),
        Phrase("Removes a probe of {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "NetworkPolicy",
        lambda field: field.kind == "NetworkPolicy" and field.path[0] == "spec",
        "a NetworkPolicy can block traffic",
        Phrase("This can block traffic, or let more through."),
        Phrase("Can block traffic with NetworkPolicy {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "ServiceSelector",
        lambda field: field.changes_selector,
        "other pods get the traffic of a Service",
        Phrase("This changes which pods get the traffic."),
        Phrase("Changes which pods get the traffic of Service {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "FinalizerRemoved",
        lambda field: field.removes_finalizer,
        "a finalizer is removed, which can skip the cleanup of its controller",
        Phrase("The cleanup of this finalizer's controller can be skipped."),
        Phrase("Removes a finalizer from {name}, which can skip a cleanup."),
        raises="privileges",
    ),
    Rule(
        "Deletion",
        lambda field: field.changes_any("finalizers", "ownerReferences"),
        "finalizers or owners change when the object is deleted",
        Phrase("This changes when the object is deleted."),
        Phrase("Changes when {name} is deleted."),
        raises="privileges",
    ),
    _privilege(
        "Access",
        lambda field: field.changes_access,
        Phrase("This can change privileges, or which Secrets are used."),
        Phrase("Can change the privileges or Secrets that {name} has."),
    ),
    Rule(
        "Claim",
        lambda field: "claimName" in field.names,
        "another PersistentVolumeClaim is mounted",
        Phrase("This changes which volume is mounted."),
        Phrase("Changes which volumes {name} mounts."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "ManyReplicas",
        lambda field: field.multiplies_replicas,
        "the replica count grows at least tenfold",
        Phrase("This is at least ten times as many."),
        Phrase("Can run at least ten times as many pods of {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(  # The measured impact decides on the risk and the headline: are ready pods lost?
        "NoReplicas",
        lambda field: field.is_replicas and field.becomes("replicas", 0) and not field.is_new,
        "it scales the workload to zero",
        Phrase("This leaves no pods."),
        None,
    ),
)
