"""The table of dangerous changes. It determines both the risk of a plan and its headline.

docs/reference/risk.md describes the rules. The table is ordered, the most dangerous change first.

A rule recognizes a change by the path of its field. That cannot tell what a renamed container or a
removed ``readOnly`` does, so the package ``pods`` finds the privileges of built-in workloads, and
names their rules. The paths remain for custom kinds, whose pods we cannot find.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Literal

from countersign.i18n.phrase import Phrase
from countersign.operations.impact.changed_field import ChangedField
from countersign.operations.impact.pod_grants import (
    control_of_new_command,
    has_system_priority,
    is_unknown_annotation,
    reaches_reserved_nodes,
)
from countersign.operations.impact.privileges import (
    added_capabilities,
    added_controlling_capability,
    may_loosen,
    mounted_path,
    mounts_controlling_path,
    setting_of,
)
from countersign.operations.impact.secret_references import gives_secret, secret_reason
from countersign.operations.model.images import repository_of
from countersign.operations.model.risk import Risk
from countersign.operations.objects.differences import ABSENT
from countersign.text.untrusted import clip

_SHARES_NAMESPACE = Phrase("This shares a namespace of the node.")
_SEES_PROCESSES = Phrase("Gives {name} access to the node's processes.")
_CONTROLS_NODE = Phrase("This can give control of the node.")
_NODE_CONTROL = "NodeControl"
_KINDS_WITH_RULES = ("Role", "WebhookConfiguration")
"""The ends of the kinds in whose rules an asterisk stands for all verbs, resources or groups."""
_NAME_LIMIT = 128


@dataclass(frozen=True)
class Rule:
    """One kind of dangerous change.

    ``reason`` and ``variant`` identify it in stored plans.
    ``clause`` returns the reason for the risk, ``note`` is shown next to the change, and
    ``headline`` at the top of the request. That can have the placeholders ``{field}``, and
    ``{name}`` for the target.

    The risk is ``at_least`` that level, and one level higher if any rule ``raises`` it. That
    field names what the pods gain. With ``spares_reverse``, the level does not apply to an undo, so
    that restoring an earlier state needs no more approvers than leaving it did. ``floor`` is the
    least risk in the end: unlike ``at_least``, nothing is added to it.
    """

    reason: str
    applies: Callable[[ChangedField], object]
    clause: Callable[[ChangedField], str]
    note: Phrase
    headline: Phrase | None
    at_least: Risk = Risk.LOW
    raises: Literal["privileges", "image"] | None = None
    spares_reverse: bool = False
    variant: str | None = None
    floor: Risk = Risk.LOW

    @property
    def gives_access(self) -> bool:
        """Whether it is about privileges, Secrets, volumes or the repository of an image."""
        return self.raises is not None or self.reason == "Claim"


_privilege = partial(Rule, raises="privileges")
_node_control = partial(_privilege, at_least=Risk.CRITICAL)


def _short(value: object) -> str:
    return clip(str(value), _NAME_LIMIT)


def _of_host_path(field: ChangedField) -> str:
    return f"it mounts {_short(mounted_path(field))} of the node"


def _has_wildcard(field: ChangedField) -> bool:
    has_rules = field.kind.endswith(_KINDS_WITH_RULES)
    return has_rules and field.is_set_in("rules") and "*" in str(field.after)


def _binds_role(field: ChangedField) -> bool:
    is_subject = field.kind.endswith("Binding") and field.is_set_in("subjects")
    return is_subject or field.is_set_in("roleRef")


def _of_image(field: ChangedField) -> str:
    return f"an image comes from another repository, {_short(repository_of(field.after))}"


def _of_setting(field: ChangedField) -> str:
    return f"the security setting {_short(setting_of(field))} may allow more than before"


def _of_account(field: ChangedField) -> str:
    return f"it runs as service account {_short(field.after)}"


def _of_claim(field: ChangedField) -> str:
    if field.after is ABSENT:
        return f"it no longer mounts PersistentVolumeClaim {_short(field.before)}"
    return f"it mounts PersistentVolumeClaim {_short(field.after)}"


RULES = (
    Rule(
        "ReclaimPolicy",
        lambda field: field.starts_reclaiming,
        lambda _: "the reclaim policy deletes the data of the volume",
        Phrase("Kubernetes deletes the data as soon as no claim is bound to the volume."),
        Phrase("Sets a reclaim policy that deletes the data of {name}."),
        at_least=Risk.CRITICAL,
        spares_reverse=True,
    ),
    _node_control(
        "Privileged",
        lambda field: field.becomes("privileged", True) or field.becomes("hostProcess", True),
        lambda _: "a privileged container controls its node",
        Phrase("This gives the container full access to its node."),
        Phrase("Runs a privileged container in {name}."),
    ),
    _node_control(
        "HostPath",
        mounts_controlling_path,
        lambda field: f"{_of_host_path(field)}, which can give control of the node",
        _CONTROLS_NODE,
        Phrase("Gives {name} files with which it can control the node."),
        variant=_NODE_CONTROL,
    ),
    _node_control(
        "HostProcesses",
        lambda field: field.becomes("hostPID", True),
        lambda _: "its pods see the processes of the node, which can give control of the node",
        _SHARES_NAMESPACE,
        _SEES_PROCESSES,
        variant=_NODE_CONTROL,
    ),
    _node_control(
        "Capabilities",
        added_controlling_capability,
        lambda field: (
            f"a container gets the capability {added_controlling_capability(field)}, which can "
            "give control of the node"
        ),
        _CONTROLS_NODE,
        Phrase("Gives {name} a Linux capability with which it can control the node."),
        variant=_NODE_CONTROL,
    ),
    Rule(
        "NodeCommand",
        control_of_new_command,
        lambda field: f"a container gets a new command, and {control_of_new_command(field)}",
        Phrase("This runs in a pod that can control its node."),
        Phrase("Runs a new command in {name}, which can control its node."),
        at_least=Risk.CRITICAL,
        spares_reverse=True,
    ),
    _privilege(
        "HostPath",
        mounted_path,
        _of_host_path,
        Phrase("This gives access to files on the node."),
        Phrase("Gives {name} access to files on the node."),
    ),
    _privilege(
        "HostNetwork",
        lambda field: field.becomes("hostNetwork", True),
        lambda _: "its pods use the network of the node",
        _SHARES_NAMESPACE,
        Phrase("Puts {name} on the node's network."),
    ),
    _privilege(
        "HostProcesses",
        lambda field: field.becomes("hostIPC", True),
        lambda _: "its pods share memory with the processes of the node",
        _SHARES_NAMESPACE,
        _SEES_PROCESSES,
    ),
    Rule(
        "Wildcard",
        _has_wildcard,
        lambda _: "a rule contains a wildcard",
        Phrase("This rule contains a wildcard."),
        Phrase("Puts a wildcard into a rule of {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "RoleBinding",
        _binds_role,
        lambda _: "permissions are granted",
        Phrase("This changes who has which permissions."),
        Phrase("Grants permissions through {name}."),
        at_least=Risk.HIGH,
    ),
    _privilege(
        "Capabilities",
        added_capabilities,
        lambda field: f"a container gets the capability {_short(min(added_capabilities(field)))}",
        Phrase("This adds Linux capabilities."),
        Phrase("Adds Linux capabilities to {name}."),
    ),
    _privilege(
        "PrivilegeEscalation",
        lambda field: field.becomes("allowPrivilegeEscalation", True),
        lambda _: "a container may gain privileges while it runs",
        Phrase("This allows privilege escalation."),
        Phrase("Allows privilege escalation in {name}."),
    ),
    _privilege(
        "Root",
        lambda field: field.becomes("runAsUser", 0) or field.becomes("runAsNonRoot", False),
        lambda _: "a container may run as root",
        Phrase("This allows the container to run as root."),
        Phrase("Lets {name} run as root."),
    ),
    _privilege(
        "Unconfined",
        lambda field: field.becomes("procMount", "Unmasked") or field.becomes("type", "Unconfined"),
        lambda field: f"{_short(setting_of(field))} isolates a container less from its node",
        Phrase("This weakens the isolation of the container."),
        Phrase("Weakens the isolation of {name} from its node."),
    ),
    Rule(
        "Exposure",
        lambda field: (
            field.path == ("spec", "type") and field.after in ("LoadBalancer", "NodePort")
        ),
        lambda _: "it can be reached from outside the cluster",
        Phrase("This can expose it outside the cluster."),
        Phrase("Can expose {name} outside the cluster."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "OtherImage",
        lambda field: field.has_other_repository,
        _of_image,
        Phrase("This image is from another repository."),
        Phrase("Runs an image from another repository in {name}."),
        raises="image",
    ),
    _privilege(
        "ServiceAccount",
        lambda field: field.is_set and field.path[-1] in ("serviceAccount", "serviceAccountName"),
        _of_account,
        Phrase("This sets the service account of the pods."),
        Phrase("Sets the service account of {name}."),
    ),
    Rule(
        "UsedKeyRemoved",
        lambda field: field.is_used_key,
        lambda field: f"the key {_short(field.names[-1])}, which pods use, is removed",
        Phrase("Pods use this key."),
        Phrase("Removes {field}, which pods use, from {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "LimitCut",
        lambda field: field.cuts_limit,
        lambda field: f"a {_short(field.names[-1])} limit is cut by more than half",
        Phrase("The request cuts this limit by more than half."),
        Phrase("Cuts the {field} limit of {name} by more than half."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "LimitRemoved",
        lambda field: field.is_limit and field.after is ABSENT,
        lambda field: f"a {_short(field.names[-1])} limit is removed",
        Phrase("The container no longer sets this limit."),
        Phrase("Removes the {field} limit of {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "ProbeRemoved",
        lambda field: field.removes_probe,
        lambda _: "a probe is removed",
        Phrase("Kubernetes no longer checks the container with this probe."),
        Phrase("Removes a probe of {name}."),
        at_least=Risk.HIGH,
        spares_reverse=True,
    ),
    Rule(
        "NetworkPolicy",
        lambda field: field.kind == "NetworkPolicy" and field.path[0] == "spec",
        lambda _: "a NetworkPolicy can block traffic",
        Phrase("This can block traffic, or let more through."),
        Phrase("Can block traffic with NetworkPolicy {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "ServiceSelector",
        lambda field: field.changes_selector,
        lambda _: "other pods get the traffic of a Service",
        Phrase("This changes which pods get the traffic."),
        Phrase("Changes which pods get the traffic of Service {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "FinalizerRemoved",
        lambda field: field.removes_finalizer,
        lambda _: "a finalizer is removed, which can skip the cleanup of its controller",
        Phrase("The cleanup of this finalizer's controller can be skipped."),
        Phrase("Removes a finalizer from {name}, which can skip a cleanup."),
        raises="privileges",
    ),
    Rule(
        "Deletion",
        lambda field: (
            field.changes_any("finalizers", "ownerReferences") and not field.names_its_cron_job
        ),
        lambda _: "its finalizers or owners change, which decide when it is deleted",
        Phrase("Owners and finalizers decide when the object is deleted."),
        Phrase("Changes an owner or finalizer of {name}, which decides when it is deleted."),
        raises="privileges",
    ),
    _privilege(
        "Access",
        gives_secret,
        secret_reason,
        Phrase("This can give access to a secret."),
        Phrase("Can give {name} access to a secret."),
        variant="Secret",
    ),
    _privilege(
        "Access",
        may_loosen,
        _of_setting,
        # Releases up to 0.7.0 have stored this reason for Secrets too.
        Phrase("This can change privileges, or which Secrets are used."),
        Phrase("Can change the privileges or Secrets that {name} has."),
    ),
    Rule(
        "Claim",
        lambda field: "claimName" in field.names,
        _of_claim,
        Phrase("This changes which volume is mounted."),
        Phrase("Changes which volumes {name} mounts."),
        at_least=Risk.HIGH,
    ),
    Rule(
        "HostAlias",
        lambda field: field.is_set_in("hostAliases"),
        lambda _: "a host alias can send the traffic of its pods to another address",
        Phrase("This can send the traffic of the pods to another address."),
        Phrase("Changes how {name} resolves host names."),
        floor=Risk.HIGH,
    ),
    Rule(
        "SystemPriority",
        has_system_priority,
        lambda field: f"with the priority {_short(field.after)}, its pods can evict others",
        Phrase("Pods with this priority can evict others."),
        Phrase("Gives {name} a priority of the system."),
        floor=Risk.HIGH,
    ),
    Rule(
        "ReservedNodes",
        reaches_reserved_nodes,
        lambda _: "its pods may run on nodes that are reserved for the system",
        Phrase("This can let the pods run on reserved nodes, such as the control plane's."),
        Phrase("Can let {name} run on nodes that are reserved for the system."),
        floor=Risk.HIGH,
    ),
    Rule(
        "PodAnnotation",
        is_unknown_annotation,
        lambda field: (
            f"the annotation {_short(field.path[-1])} may give its pods a Secret, a container or "
            "a role, unlike one without a domain"
        ),
        Phrase("An injector or a cloud may act on this annotation."),
        Phrase("Sets an annotation of {name} that an injector or a cloud may act on."),
        floor=Risk.HIGH,
    ),
    Rule(
        "ManyReplicas",
        lambda field: field.multiplies_replicas,
        lambda _: "the replica count grows at least tenfold",
        Phrase("This is at least ten times as many."),
        Phrase("Can run at least ten times as many pods of {name}."),
        at_least=Risk.HIGH,
    ),
    Rule(  # The measured impact decides on the risk and the headline: are ready pods lost?
        "NoReplicas",
        lambda field: field.is_replicas and field.becomes("replicas", 0) and not field.is_new,
        lambda _: "it scales the workload to zero",
        Phrase("This leaves no pods."),
        None,
    ),
)
