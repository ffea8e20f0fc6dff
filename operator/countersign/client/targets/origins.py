"""Finds where the targets of a request come from in Git, with the user's own permissions.

More users can read a request than an Application, so the result is never stored or sent to others.
Anyone who can edit these objects can write anything into them: the values are data, not advice.
"""

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client
from countersign.client.targets import live_objects
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.metadata import controller_of, name_of
from countersign.cluster.objects import listed, part, strings
from countersign.errors import ApiError
from countersign.operations.model.parameters import NAME_PATTERN
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects import application
from countersign.operations.objects.gitops import GITOPS_MANAGERS, TRACKING_ID
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip
from countersign.view.origin import GitOpsOwner, GitOpsSource, Origin

_PROGRAMS = frozenset(program for program, _ in GITOPS_MANAGERS.values())
_MAX_OWNERS, _MAX_ITEMS = 3, 16
_SOURCES = "source.toolkit.fluxcd.io/v1"
_RESOURCES = {
    "Application": (application.API_VERSION, "applications"),
    "HelmRelease": ("helm.toolkit.fluxcd.io/v2", "helmreleases"),
    "Kustomization": ("kustomize.toolkit.fluxcd.io/v1", "kustomizations"),
    "GitRepository": (_SOURCES, "gitrepositories"),
    "OCIRepository": (_SOURCES, "ocirepositories"),
    "HelmRepository": (_SOURCES, "helmrepositories"),
    "HelmChart": (_SOURCES, "helmcharts"),
    "Bucket": (_SOURCES, "buckets"),
}
_OVERRIDES = {
    "Application": (
        *("helm.values", "helm.valuesObject", "helm.parameters", "helm.fileParameters"),
        *("kustomize.images", "kustomize.replicas", "kustomize.patches"),
    ),
    "HelmRelease": ("values", "valuesFrom", "postRenderers"),
    "Kustomization": ("images", "patches", "postBuild"),
}
"""Only the names of these fields are shown, because their values can be secret."""
_FLUX_REFERENCES = ("commit", "digest", "name", "semver", "tag", "branch")
"""The fields of a source's ``spec.ref``; the first one that is set applies."""
_CREDENTIALS = re.compile(r"(?<=://)(?!git@)[^/]*@|\?.*")


class _Named(NamedTuple):
    """An object that another one refers to. An empty namespace is that of Argo CD."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return _text(f"{self.kind} {'/'.join(filter(None, (self.namespace, self.name)))}")


async def read(client: Client, request: ApprovalRequest) -> tuple[Origin, ...]:
    """The origins of the targets, if the plan reports that Argo CD or Flux manages one."""
    plan = request.status.plan
    if plan is None or _PROGRAMS.isdisjoint(plan.managed_by or ()):
        return ()
    targets = {step.described: step.target for step in plan.steps if step.changes}
    found = await gather(*(_of_target(client, each) for each in targets.values()))
    return tuple(each for each in found if each.owners)


async def _of_target(client: Client, target: ObjectReference) -> Origin:
    owners: list[GitOpsOwner] = []
    live = await live_objects.read(client, target)
    while live and len(owners) < _MAX_OWNERS and (named := _owner_of(live)):
        if any(owner.name == str(named) for owner in owners):  # flux-system applies itself.
            break
        if named.kind == "ApplicationSet":  # It has a template, not a source.
            owners.append(GitOpsOwner(name=str(named)))
            break
        managed, live = live, await _get(client, named)
        if live is None:
            owners.append(GitOpsOwner(name=str(named), unread=str(named)))
        elif named.kind != "Application":
            owners.append(await _of_flux(client, named, live))
        elif _lists(live, managed) and live["metadata"]["uid"] != managed["metadata"]["uid"]:
            owners.append(_of_application(live))
        else:
            break
    return Origin(target=target.described, owners=tuple(owners))


async def _ask(client: Client, call: Call) -> JsonObject | None:
    try:
        found: JsonObject = await client.connection.request(call)
    except ApiError:  # The user may not read it, or it does not exist.
        return None
    return found


async def _get(client: Client, named: _Named) -> JsonObject | None:
    namespace = named.namespace or application.DEFAULT_NAMESPACE
    is_valid = all(re.fullmatch(NAME_PATTERN, each) for each in (namespace, named.name))
    if named.kind not in _RESOURCES or not is_valid:
        return None
    resource = _RESOURCES[named.kind]
    found = await _ask(client, Call("GET", ObjectPath(*resource, namespace, named.name).url))
    if found is not None or named.namespace:
        return found
    # Argo CD can run in any namespace, and its objects do not name that one.
    query = (("fieldSelector", f"metadata.name={named.name}"),)
    answer = await _ask(client, Call("GET", ObjectPath(*resource, None).url, query=query))
    items = listed(answer, "items")
    return items[0] if len(items) == 1 else None


def _owner_of(live: JsonObject) -> _Named | None:
    """The object that applies or generates ``live``, according to its metadata."""
    metadata, labels = part(live, "metadata"), strings(live, "metadata", "labels")
    controller = controller_of(live) or {}
    if controller.get("kind") == "ApplicationSet":
        return _Named("ApplicationSet", metadata.get("namespace", ""), controller.get("name", ""))
    tracking = strings(metadata, "annotations").get(TRACKING_ID, "")
    instance = tracking.partition(":")[0]
    if not instance:
        for kind, group in (("HelmRelease", "helm"), ("Kustomization", "kustomize")):
            namespace = labels.get(f"{group}.toolkit.fluxcd.io/namespace")
            if namespace and (name := labels.get(f"{group}.toolkit.fluxcd.io/name")):
                return _Named(kind, namespace, name)
        managers = (str(each.get("manager")) for each in listed(metadata, "managedFields"))
        if any(each.startswith("argocd-") for each in managers):  # Helm charts set this label too.
            instance = labels.get("app.kubernetes.io/instance", "")
    namespace, _, name = instance.rpartition("_")
    return _Named("Application", namespace, name) if name else None


def _lists(owner: JsonObject, live: JsonObject) -> bool:
    """Whether an Application has this object. A copy of an object still names the Application."""
    metadata = part(live, "metadata")
    own = (live.get("kind"), metadata.get("namespace"), metadata.get("name"))
    resources = listed(part(owner, "status"), "resources")
    return any(
        (each.get("kind"), each.get("namespace"), each.get("name")) == own for each in resources
    )


def _of_application(live: JsonObject) -> GitOpsOwner:
    spec, tracked = part(live, "spec"), application.tracked(live)
    release = application.Release.of(spec, {})
    dry = part(spec, "sourceHydrator", "drySource")
    sources = (dry,) if dry else release.sources[:_MAX_ITEMS]
    field = "spec.sources[{}]" if release.is_list else "spec.source"
    return GitOpsOwner(
        name=str(_Named("Application", *name_of(live))),
        sources=tuple(
            GitOpsSource(
                repository=_url(each.get("repoURL")),
                path=_text(each.get("path")),
                chart=_text(each.get("chart")),
                revision=_text(each.get("targetRevision") or "HEAD"),
                resolved_revision=_text(tracked.revisions[at]) if tracked else "",
                ref=_text(each.get("ref")),
                values_files=_files(part(each, "helm").get("valueFiles")),
            )
            for at, each in enumerate(sources)
        ),
        overrides=tuple(
            name
            for at, each in enumerate(sources)
            for name in _overrides("Application", each, field.format(at))
        ),
    )


async def _of_flux(client: Client, named: _Named, live: JsonObject) -> GitOpsOwner:
    """Describe a Flux Kustomization or HelmRelease, with the repository read from its source."""
    spec = part(live, "spec")
    chart = part(spec, "chart", "spec")
    reference = part(chart, "sourceRef") or part(spec, "chartRef") or part(spec, "sourceRef")
    source = _referred(reference, named.namespace)
    found = await _get(client, source)
    if found is not None and source.kind == "HelmChart":
        chart = part(found, "spec")
        source = _referred(part(chart, "sourceRef"), source.namespace)
        found = await _get(client, source)
    about, status = part(found, "spec"), part(live, "status")
    ref = part(about, "ref")
    tracked = next((ref[each] for each in _FLUX_REFERENCES if ref.get(each)), "")
    bucket = "/".join(filter(None, (about.get("endpoint"), about.get("bucketName"))))
    described = GitOpsSource(
        repository=_url(about.get("url") or bucket),
        path=_text(spec.get("path")),
        chart=_text(chart.get("chart")),
        revision=_text(chart.get("version") if source.kind == "HelmRepository" else tracked),
        resolved_revision=_text(
            status.get("lastAttemptedRevision") or status.get("lastAppliedRevision")
        ),
        values_files=_files(chart.get("valuesFiles")),
    )
    return GitOpsOwner(
        name=str(named),
        sources=(described,),
        overrides=tuple(_overrides(named.kind, spec, "spec")),
        unread=str(source) if found is None else "",
    )


def _referred(reference: JsonObject, namespace: str) -> _Named:
    kind, name = str(reference.get("kind")), str(reference.get("name"))
    return _Named(kind, str(reference.get("namespace") or namespace), name)


def _overrides(kind: str, spec: JsonObject, prefix: str) -> Iterator[str]:
    for field in _OVERRIDES[kind]:
        *parents, last = field.split(".")
        if part(spec, *parents).get(last):
            yield f"{prefix}.{field}"


def _files(names: Any) -> tuple[str, ...]:
    return tuple(map(_url, names[:_MAX_ITEMS])) if isinstance(names, list) else ()


def _url(value: Any) -> str:
    return _text(_CREDENTIALS.sub("", str(value or "")))


def _text(value: Any) -> str:
    return clip(without_secrets(str(value or "")), 300)
