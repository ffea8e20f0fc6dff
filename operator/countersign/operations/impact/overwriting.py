"""Warns about what may overwrite a change: autoscalers, GitOps tools, Helm and owners."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from countersign.cluster.interface import FIELD_MANAGER, Api, JsonObject
from countersign.cluster.metadata import controller_of, key_of, name_of, owner_of
from countersign.cluster.objects import number, part, strings
from countersign.errors import ApiError
from countersign.operations.bases.stamp import stamps_on
from countersign.operations.model.affected_pods import loses_label
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Draft, Operation
from countersign.operations.model.version_marks import is_version_mark, without_version_marks
from countersign.operations.objects.autoscalers import autoscalers_of
from countersign.operations.objects.fields import is_only_moved, managers
from countersign.operations.objects.gitops import (
    GITOPS_MANAGERS,
    HELM,
    TRACKING_ID,
    gitops_managers,
    is_applied_by_helm,
    may_restore,
)
from countersign.operations.objects.hooks import is_hook
from countersign.operations.objects.managed_fields import entries_of
from countersign.operations.objects.releases import is_in_pipeline
from countersign.schema.notices import AUTOSCALED, Notice
from countersign.schema.object_key import ObjectKey

_REPLACED = ("Pod", "Job")
"""Kinds whose owners create new objects, but do not change existing ones."""
_PORT_NUMBER = "**.ports.*.port|containerPort"


@dataclass(frozen=True)
class Caution:
    """A program that may overwrite a change, and the warning about it, unless a hold replaces that.

    ``manager`` is the controller that may overwrite the change by itself, such as ``Flux``; empty
    if the warning is about something else. ``reverts`` names the object if a GitOps controller
    would restore its fields.
    """

    notice: Notice | None
    manager: str = ""
    reverts: ObjectKey | None = None
    owner: ObjectKey | None = None
    """The object that tells that controller what to do. Its namespace is empty if unknown."""
    steps: tuple[int, int] | None = None
    """The index of the step that it is about, and of a later one that changes the ``owner``."""
    scales: ObjectKey | None = None
    """The object whose replicas an autoscaler still controls after the change."""
    subject: str = ""
    """Warnings with the same subject differ only in their object and field, so one is enough."""
    is_minor: bool = False
    """Whether the field that it names is only a version label or a checksum."""


def warnings_of(cautions: Iterable[Caution]) -> Iterator[Notice]:
    """Yield the warnings of cautions. Those with one subject become one, which counts the rest."""
    groups: dict[object, list[Notice]] = {}
    for caution in sorted(cautions, key=lambda caution: caution.is_minor):
        if (notice := caution.notice) is not None:
            is_shared = caution.subject and notice.reason in ("Helm", "GitOps")
            groups.setdefault(caution.subject if is_shared else notice, []).append(notice)
    for first, *others in groups.values():
        yield first.also_for(len({other.target for other in others} - {first.target}))


async def cautions(api: Api, drafts: Sequence[tuple[Operation, Draft]]) -> list[Caution]:
    """Return a warning for everything that may overwrite a change. Never raises ``ApiError``."""
    warnings: list[Caution] = []
    changed = {draft.target.key for _, draft in drafts if draft.changes}
    for index, (operation, draft) in enumerate(drafts):
        writes_target = bool(operation.verbs) and not operation.delegates
        if draft.live is None or not draft.changes or not writes_target:
            continue
        own = (
            await _autoscalers(api, operation, draft.replicas.after, changed)
            if draft.replicas
            else []
        )
        # A program that has adopted a Helm release decides about it, and no longer Helm.
        own += (_gitops if gitops_managers(draft.live) else _helm)(operation, draft)
        own += _owner(operation, draft.changes, draft.live)
        warnings += (_with_owner_step(caution, index, drafts) for caution in own)
    return warnings


def _with_owner_step(
    caution: Caution, index: int, drafts: Sequence[tuple[Operation, Draft]]
) -> Caution:
    """Return the caution with another warning if a later step changes the object's owner.

    A runbook can pause an owner, change its object, and resume the owner to take it back.
    """
    if (owner := caution.owner) is None:
        return caution
    for at, (operation, later) in enumerate(drafts[index + 1 :], index + 1):
        target = later.target
        is_owner = (target.kind, target.name) == (owner.kind, owner.name)
        is_near = not (owner.namespace and target.namespace) or owner.namespace == target.namespace
        if is_owner and is_near and later.changes and not operation.is_suspension:
            text = (
                f"Step {at + 1} changes {target.described}, whose controller may then undo step "
                f"{index + 1}. That does not fail the request."
            )
            return replace(
                caution, notice=Notice.of("HandedBack", text, target.key), steps=(index, at)
            )
    return caution


async def _autoscalers(
    api: Api, operation: Operation, wanted: int, changed: set[ObjectKey]
) -> list[Caution]:
    """The autoscalers of an object that gets this number of replicas."""
    target = operation.one
    try:
        found = await autoscalers_of(api, target)
    except ApiError as error:
        text = f"It is not known whether an autoscaler changes {target.described}: {error}"
        return [Caution(Notice.of("AutoscalerUnknown", text, target.key), "unknown")]
    return [
        Caution(
            Notice.of(AUTOSCALED, _autoscaler(autoscaler, wanted, changed), target.key),
            f"HorizontalPodAutoscaler {name_of(autoscaler)[1]}",
            owner=owner_of(autoscaler)
            or ObjectKey(target.namespace or "", "HorizontalPodAutoscaler", name_of(autoscaler)[1]),
            scales=None if _is_disabled(autoscaler, wanted) else target.key,
        )
        for autoscaler in found
    ]


def _is_disabled(autoscaler: JsonObject, replicas: int) -> bool:
    least = number(part(autoscaler, "spec"), "minReplicas")
    return replicas == 0 and least > 0 and not controller_of(autoscaler)


def _autoscaler(autoscaler: JsonObject, wanted: int, changed: set[ObjectKey]) -> str:
    """Warn of an autoscaler, without advice if the plan has ``changed`` its bounds to fit."""
    spec, name = part(autoscaler, "spec"), key_of("HorizontalPodAutoscaler", autoscaler)
    least, most = number(spec, "minReplicas"), number(spec, "maxReplicas")
    owner = controller_of(autoscaler)  # A ScaledObject of KEDA, for example.
    if _is_disabled(autoscaler, wanted):
        return f"Scaling to zero disables {name} until the workload is scaled up again."
    instead = f"Change {owner.get('kind')} {owner.get('name')}" if owner else "Set its bounds"
    will = "may" if least <= wanted <= most else "will"
    is_adjusted = will == "may" and not owner and name in changed
    advice = "" if is_adjusted else f" {instead} instead."
    return (
        f"{name} keeps {least} to {most} replicas and {will} change the "
        f"replica count again.{advice}"
    )


def _overwritten(draft: Draft, manager: str) -> Iterator[Change]:
    """Yield the changes of a draft that a manager may write again, version marks last."""
    live = draft.live or {}
    for change in sorted(draft.changes, key=is_version_mark):
        path = change.path
        if may_restore(manager, live, path) and not is_only_moved(live, draft.after, path):
            yield change


def _gitops(operation: Operation, draft: Draft) -> Iterator[Caution]:
    """Warn of each GitOps program that manages the deleted object or one of the changed fields."""
    live = draft.live or {}
    source, where = _source(live), operation.one.key
    named = f" ({source.kind} {source.name})" if source else ""
    for manager in {GITOPS_MANAGERS[name]: name for name in gitops_managers(live)}.values():
        program, will = GITOPS_MANAGERS[manager]
        if operation.is_deletion:
            text = (
                f"{program} manages {where} and {will} create it again{named}. Delete it in Git "
                "instead."
            )
            yield Caution(Notice.of("GitOps", text, where), program, owner=source)
        elif change := next(_overwritten(draft, manager), None):
            text = (
                f"{program} manages {change.field} of {where} and {will} change it back{named}. "
                "Change it in Git instead."
            )
            yield Caution(
                Notice.of("GitOps", text, where),
                program,
                draft.target.key,
                source,
                subject=f"{program}{named}",
                is_minor=not without_version_marks(draft.changes),
            )


def _source(live: JsonObject) -> ObjectKey | None:
    """The object that defines what the GitOps program applies, if the target names it."""
    application = strings(live, "metadata", "annotations").get(TRACKING_ID, "")
    labels = strings(live, "metadata", "labels")
    if application:
        return ObjectKey("", "Application", application.partition(":")[0])
    for group, kind in (("kustomize", "Kustomization"), ("helm", "HelmRelease")):
        if name := labels.get(f"{group}.toolkit.fluxcd.io/name"):
            return ObjectKey(labels.get(f"{group}.toolkit.fluxcd.io/namespace", ""), kind, name)
    return None


def _helm(operation: Operation, draft: Draft) -> Iterator[Caution]:
    """Yield a warning if the next ``helm upgrade`` may undo the change, or fail because of it."""
    live, where = draft.live or {}, operation.one.key
    if not any(entry.get("manager") == HELM for entry in entries_of(live)):
        return
    if operation.release or is_in_pipeline(live) or is_hook(live):
        return
    if operation.is_deletion:
        text = f"If you still use Helm for {where}, the next helm upgrade may create it again."
        yield Caution(Notice.of("Helm", text, where))
        return
    # A team that releases files has left Helm, so only the handover of a field is news to it.
    taken_before = () if operation.manifest else _taken_from_helm(draft)
    changes = sorted((*_overwritten(draft, HELM), *taken_before), key=is_version_mark)
    if not changes or draft.is_reverse:
        return
    port = next((change for change in changes if change.path.matches(_PORT_NUMBER)), None)
    field = (port or changes[0]).field
    text = f"Helm manages {where}, and the next helm upgrade may overwrite {field}."
    if port and is_applied_by_helm(live):  # Helm would add a second port with the same name.
        text = (
            f"Helm manages {where}. If this change stays, helm upgrade can fail, even with "
            f"--force-conflicts, until the release has the new value of {field}."
        )
    elif is_applied_by_helm(live):
        text = (
            f"Helm manages {where}. If this change stays, a helm upgrade with another value for "
            f"{field} needs --force-conflicts, and then overwrites it."
        )
    advice = "If you still use Helm for it, update the release as well."
    yield Caution(
        Notice.of("Helm", f"{text} {advice}", where),
        subject="" if port else HELM,
        is_minor=not without_version_marks(draft.changes),
    )


def _taken_from_helm(draft: Draft) -> Iterator[Change]:
    """Yield the fields that an earlier request owns or has released. Annotations are its own."""
    live = draft.live or {}
    changes = (change for change in draft.changes if "annotations" not in change.path)
    for change in changes if any(stamps_on(live)) else ():
        owners = set(managers(live, change.path))
        if change.before is not None and owners <= {FIELD_MANAGER}:
            yield change


def _owner(operation: Operation, changes: Sequence[Change], live: JsonObject) -> Iterator[Caution]:
    """The object whose controller has created the target."""
    owner, where = controller_of(live), operation.one.key
    if owner is None or operation.one.kind in _REPLACED:
        return
    name = f"{owner.get('kind')} {owner.get('name')}"
    if operation.one.group_kind == "ReplicaSet" and loses_label(changes):
        text = (
            f"If {name} no longer selects {where}, it creates another ReplicaSet. The existing "
            "pods then keep running, and no rollout replaces them."
        )
        yield Caution(Notice.of("SideEffect", text, where))
    text = f"{where} belongs to {name}, whose controller may undo this. Change {name} instead."
    if operation.is_deletion:
        text = f"{where} belongs to {name}, whose controller may create it again."
    yield Caution(Notice.of("Owned", text, where), name, owner=owner_of(live))
