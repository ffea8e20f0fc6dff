"""Finds the Services whose traffic a step changes, and counts their ready pods."""

from collections.abc import Collection, Iterator, Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import key_of
from countersign.cluster.objects import part, selects
from countersign.cluster.pods import Pod, selected_pods
from countersign.errors import RefusedError
from countersign.evidence.pods.services import (
    has_selector,
    reaches,
    serving_pods,
    target_ports,
    undeclared_ports,
)
from countersign.operations.model.change import touches
from countersign.operations.model.operation import Draft
from countersign.operations.model.workloads import MAX_LISTED, Affected, Endpoints

_ROUTING = ("spec.selector", "spec.ports", "spec.publishNotReadyAddresses", "spec.externalName")


async def affected_services(
    api: Api, view: Api, drafts: Sequence[Draft], index: int
) -> list[Affected]:
    """Return the Services for which the step at ``index`` changes the pods that get traffic.

    ``view`` is the cluster after all steps. Raises ``ApiError`` if a retry may help.
    """
    draft, name = drafts[index], drafts[index].target.key
    is_service = (draft.target.api_version, draft.target.kind) == ("v1", "Service")
    if draft.after is None or (is_service and not _changes_routing(draft)):
        return []
    try:
        if is_service:
            return [
                Affected(name=name, how="Traffic", endpoints=await _endpoints(api, drafts, index))
            ]
        return await _abandoned_services(api, view, draft)
    except RefusedError:
        return [Affected(name=name, how="Traffic", unobserved="Unreadable")] if is_service else []


def _changes_routing(draft: Draft) -> bool:
    """Whether a step changes where a Service with a selector sends its traffic."""
    return touches(draft.changes, *_ROUTING) and any(map(has_selector, (draft.live, draft.after)))


async def _endpoints(api: Api, drafts: Sequence[Draft], index: int) -> Endpoints:
    """Count the ready pods of a Service before and after the step with this index."""
    live, after = drafts[index].live or {}, drafts[index].after or {}
    old_pods = new_pods = [pod for pod in await selected_pods(api, live) if pod.is_active]
    if part(live, "spec", "selector") != part(after, "spec", "selector"):
        new_pods = [pod for pod in await selected_pods(api, after) if pod.is_active]
    staying = [pod for pod in new_pods if selects(live, pod.labels)]
    required = sorted({*_required_ports(live, after, staying)})
    before = len(serving_pods(live, old_pods, required)) if has_selector(live) else None
    if not has_selector(after):
        return Endpoints(before=before)
    count = len(serving_pods(after, new_pods, required))
    old, new = target_ports(live), target_ports(after)
    others = [at for at in _steps_on_pods(drafts, index, required) if at < index or not count]
    earlier = [at for at in others if at < index]
    depends_on = max(earlier, default=min(others, default=None))
    added = {*new.values()} - {*old.values()} if live and new_pods and not others else set()
    return Endpoints(
        before=before,
        after=None if earlier else count,
        depends_on=depends_on,
        required_ports=tuple(required[:MAX_LISTED]),
        undeclared_ports=tuple(undeclared_ports(added, new_pods)[:MAX_LISTED]),
        removed_ports=tuple(port for port in old if port not in new)[:MAX_LISTED],
    )


def _required_ports(live: JsonObject, after: JsonObject, staying: Sequence[Pod]) -> Iterator[str]:
    """Yield the changed target ports of a Service that a pod must declare to count as serving.

    Kubernetes requires pods to declare a named port. For a port number, a declaration is required
    only if a probe shows that the pods listen on the old or the new port.
    """
    old, new = target_ports(live), target_ports(after)
    probed = set[str]().union(*(pod.spec.probed_ports for pod in staying if pod.is_ready))
    changed_ports = (port for port in old if new.get(port, old[port]) != old[port])
    for port in changed_ports:
        targets = {old[port], new[port]}
        yield from (target for target in targets if not target.isdecimal() or targets & probed)


def _steps_on_pods(drafts: Sequence[Draft], index: int, required: Collection[str]) -> Iterator[int]:
    """Yield the indexes of the other steps that affect the Service of the step at ``index``.

    Those are the steps that change the Service's pods, and later steps that change its routing
    again.
    """
    own = drafts[index]
    for at, draft in enumerate(drafts):
        if at == index or draft.target.namespace != own.target.namespace:
            continue
        versions = (draft.live, draft.after) if at < index else (draft.after,)
        is_pod = draft.target.kind == "Pod"
        templates = (
            version or {} if is_pod else part(version, "spec", "template") for version in versions
        )
        if draft.target.identity == own.target.identity:
            is_related = at > index and _changes_routing(draft)
        else:
            is_related = any(reaches(own.after or {}, Pod.of(t), required) for t in templates)
        if is_related and (is_pod or not all(change.is_metadata for change in draft.changes)):
            yield at


async def _abandoned_services(api: Api, view: Api, draft: Draft) -> list[Affected]:
    """Return the Services that lose all their pods when a step changes pod labels or ports."""
    old, new = (Pod.of(part(v, "spec", "template")) for v in (draft.live, draft.after))
    lost = (change.path for change in draft.changes if change.before is not None)
    if not any(path.is_within("**.template.**.labels|ports") for path in lost):
        return []
    abandoned = []
    async for service in view.select(ObjectPath("v1", "services", draft.target.namespace)):
        if reaches(service, old) and not reaches(service, new):
            serving = serving_pods(service, await selected_pods(api, service))
            if {pod.workload_key for pod in serving} == {draft.target.key}:
                name = key_of("Service", service)
                endpoints = Endpoints(before=len(serving), after=0)
                abandoned.append(Affected(name=name, how="Traffic", endpoints=endpoints))
    return abandoned
