"""DeleteResource: delete one object of any kind, like ``kubectl delete``."""

from collections.abc import Sequence
from typing import Annotated, Literal

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import number, part
from countersign.cluster.pods import NOT_ENDED
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.delete_operation import (
    DeleteOperation,
    check_grace,
    grace_options,
    pod_change,
)
from countersign.operations.model import affected_pods, phrases, risk
from countersign.operations.model.affected_pods import (
    NO_PODS,
    POD_CONTROLLERS,
    AffectedPods,
    PodSearch,
)
from countersign.operations.model.change import DELETED_OBJECT, ORPHANED, Change, digest_of
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.parameters import Flag, GracePeriod, Parameters, ReleaseName
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import with_article
from countersign.operations.objects.releases import is_left_to_pipeline, release_of
from countersign.operations.reverse.secret_owners import may_own_secret
from countersign.schema.models import is_our_group
from countersign.text.untrusted import clip

_PROPAGATION = {"background": "Background", "foreground": "Foreground", "orphan": "Orphan"}
_REPLICATED = frozenset({"Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"})
_BATCH = frozenset({"Job", "CronJob"})
_WITH_STATUS = frozenset(
    {
        "PersistentVolumeClaim",
        "PersistentVolume",
        "Service",
        "ResourceQuota",
        "HorizontalPodAutoscaler",
    }
)
"""Kinds without a generation whose status changes by itself, and whose spec has no secrets."""
_DIGEST_SHOWN = 16


def _read_cascade(text: str) -> str:
    """Read the flag, including its former values true and false."""
    return {"": "background", "true": "background", "false": "orphan"}.get(text, text)


class DeleteResourceParameters(Parameters):
    """Parameters of DeleteResource."""

    cascade: Annotated[
        Literal["background", "foreground", "orphan"],
        Flag("cascade", read=_read_cascade, needs_value=False),
    ] = Field(
        default="background",
        description="How to handle the object's dependents: delete them in the background or "
        "foreground, or orphan them.",
    )
    grace_period_seconds: GracePeriod = None
    force: Annotated[bool, Flag("force")] = Field(
        default=False, description="Delete the object immediately, bypassing graceful deletion."
    )
    release: ReleaseName = Field(
        default=None, description="Delete the object only while it belongs to this release."
    )


_USED_BY_PODS = ("ConfigMap", "Secret", "PersistentVolumeClaim", "ServiceAccount")
"""Deleting these affects the pods that use them, but does not remove them."""


@register
class DeleteResource(DeleteOperation):
    """Deletes an object. If the object changes after planning, the plan is stale."""

    parameters: DeleteResourceParameters = Field(
        default_factory=DeleteResourceParameters, alias="deleteResource"
    )
    headline = Phrase("Delete {kind} {name}")
    kinds = None
    command = Command(
        "delete",
        shorthands={"now": ("grace-period", "1")},
        sentences={
            "{object}": ("_do{_DELETE}",),
            "{object} --force": ("_FORCE _DELETE target", "_BA target _FORCE _DELETE"),
            "namespace/{namespace}": ("_DELETE _space", "_BA _space _DELETE"),
        },
    )
    role = OBJECTS
    earns_trust = True

    @property
    def release(self) -> str | None:
        return self.parameters.release

    def as_reverse(self) -> Operation:
        if not may_own_secret(self.one):
            return self
        return self.with_parameters(cascade="orphan")

    @property
    def deletes_dependents(self) -> bool:
        return self.parameters.cascade != "orphan"

    @property
    def spares_secret(self) -> bool:
        return self.parameters.cascade == "orphan" and may_own_secret(self.one)

    def risk(self, live: JsonObject | None) -> Reason:
        deletion = (risk.sensitivity(self.one).delete, f"{with_article(self.one.kind)} is deleted")
        return risk.highest(deletion, risk.of_pod(self.one.kind, live))

    def adds_risk(self, draft: Draft) -> str | None:
        forced = self.parameters.force or self.parameters.grace_period_seconds == 0
        return risk.FORCED if forced else None

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        kind, found = self.one.kind, NO_PODS
        orphans = self.parameters.cascade == "orphan"
        if self.one.is_custom:
            found = NO_PODS if orphans else affected_pods.of_unknown_kind(self.one)
        elif kind in POD_CONTROLLERS | _BATCH:
            disruption = None if orphans else affected_pods.deleted(kind, live)
            found = AffectedPods(disruption=disruption)
        elif kind == "Pod":
            found = affected_pods.single_pod(live)
        elif kind == "Service":
            found = AffectedPods(services=("/".join(name_of(live)),))
        elif kind == "Node":
            found = affected_pods.on_node(live, lambda pod: pod.is_active)
        elif kind == "Namespace":
            name = name_of(live)[1]
            search = PodSearch(name, lambda pod: pod.is_active, NOT_ENDED, whole_namespace=True)
            found = AffectedPods(search=search)
        else:
            found = affected_pods.that_use(self.one, changes)
        return found

    def check_parameters(self) -> None:
        parameters = self.parameters
        check_grace(parameters.grace_period_seconds, force=parameters.force)

    def check(self, live: JsonObject) -> None:
        """Reject the deletion of Countersign's objects, and of what a release has given up."""
        super().check(live)
        if self.release and not (release_of(live) == self.release and is_left_to_pipeline(live)):
            raise RejectedError(
                "Conflict",
                f"{self.one.described} is no longer a leftover of the release {self.release}. "
                "Another release or program has taken it over, or it is annotated to be kept.",
            )
        group = str(live.get("apiVersion", "")).rpartition("/")[0]
        is_crd = self.one.kind == "CustomResourceDefinition"
        defined = str(part(live, "spec").get("group")) if is_crd else ""
        if is_our_group(group) or is_our_group(defined):
            raise RejectedError(
                "Invalid",
                f"{self.one.described} belongs to Countersign and cannot be deleted by a request. "
                "Use kubectl.",
            )

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        return self._changes(live, _state(self.one.kind, live))

    def check_as_planned(self, planned: PlannedChange, live: JsonObject) -> None:
        """Raise ``StaleError`` if the object changed. Plans up to 0.2.0 have version, not spec."""
        is_older = self.one.kind in _WITH_STATUS and "generation" not in live["metadata"]
        if not (is_older and planned.is_signed(self._changes(live, _version(live)))):
            super().check_as_planned(planned, live)

    def _changes(self, live: JsonObject, state: tuple[str, ...]) -> tuple[Change, ...]:
        kind = self.one.kind
        deleted = Change(field=DELETED_OBJECT, before=" ".join(state), signed=state)
        changes = (deleted, *_also_deleted(kind, live))
        if self.parameters.cascade != "orphan":
            return changes
        text = "stay, without an owner"
        return (*changes, Change(field=ORPHANED, before=text, after=text, signed=()))

    def summary(self, live: JsonObject) -> str:
        kind, parameters = self.one.kind, self.parameters
        with_it = {
            "Namespace": " and everything in it",
            "CustomResourceDefinition": " and all objects of its kind",
            "PersistentVolumeClaim": " and its data",
        }.get(kind, "")
        if kind in _REPLICATED:
            ready = number(part(live, "status"), "readyReplicas")
            of = number(part(live, "spec"), "replicas")
            with_it = f" ({ready} of {of} replicas are ready)"
        forced = ", immediately" if parameters.force else ""
        orphaned = ", orphaning its dependents" if parameters.cascade == "orphan" else ""
        return f"Delete {self.one.described}{with_it}{forced}{orphaned}"

    def options(self) -> JsonObject:
        parameters = self.parameters
        return {
            "propagationPolicy": _PROPAGATION[parameters.cascade],
            **grace_options(parameters.grace_period_seconds, force=parameters.force),
        }

    def title(self, planned: PlannedChange) -> Phrase:
        return self.headline.of(kind=planned.target.kind)

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        uses = any(each.target.kind in _USED_BY_PODS for each in steps)
        return phrases.unless_zero(phrases.AFFECTS if uses else phrases.REMOVES, pods)


def _state(kind: str, live: JsonObject) -> tuple[str, ...]:
    """Identify the state of the object that is approved, like ``("generation", "3")``.

    This is not a digest of the object, because that could confirm a guess of a secret value.
    """
    metadata = live["metadata"]
    if kind in {"Namespace", "Node"}:  # Controllers change these all the time.
        return ("it",)
    if "generation" in metadata:  # Labels and status do not change it.
        return "generation", str(metadata["generation"])
    if kind in _WITH_STATUS:  # An earlier step can change the status, by deleting a claim's pod.
        return "spec", digest_of(part(live, "spec")).removeprefix("sha256:")[:_DIGEST_SHOWN]
    return _version(live)


def _version(live: JsonObject) -> tuple[str, str]:
    return "version", str(live["metadata"]["resourceVersion"])


def signs_version(changes: Sequence[Change]) -> bool:
    """Whether these changes are a deletion that any write to the object makes stale."""
    return any(
        change.field == DELETED_OBJECT and (change.signed or ())[:1] == ("version",)
        for change in changes
    )


def _also_deleted(kind: str, live: JsonObject) -> list[Change]:
    """What is deleted or lost together with the object."""
    spec = part(live, "spec")
    if kind in _REPLICATED:
        return [Change(field="replicas", before=str(number(spec, "replicas")), after="0")]
    if kind == "Pod":
        return [pod_change(live)]
    defined = part(spec, "names").get("kind")
    volume, policy = spec.get("volumeName"), spec.get("persistentVolumeReclaimPolicy")
    lost = {
        "Namespace": ("everything in it", "all objects of the namespace", None),
        "CustomResourceDefinition": (
            "objects of its kind",
            f"all {defined} objects, in all namespaces",
            defined,
        ),
        "PersistentVolumeClaim": ("its data", _volume(volume), volume),
        "PersistentVolume": ("its data", f"reclaim policy {policy}", policy),
        "Node": ("pods on it", "all pods that are bound to the node", None),
    }.get(kind)
    if lost is None:
        return []
    field, words, signed = lost
    return [Change(field=field, before=clip(words, VALUE_LIMIT), signed=(signed,))]


def _volume(volume: str | None) -> str:
    if not volume:
        return "bound to no volume"
    return f"in PersistentVolume {volume}: lost, unless its reclaim policy is Retain"
