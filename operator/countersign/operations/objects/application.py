"""Reads an Argo CD Application: what it would apply, where, and which syncs it has made."""

import re
from dataclasses import dataclass
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part

API_VERSION = "argoproj.io/v1alpha1"
DEFAULT_NAMESPACE = "argocd"
COMMIT = re.compile("[0-9a-f]{40}")
ENDED = ("Succeeded", "Failed", "Error")
"""The last phases of a sync."""
_LOCATION = ("repoURL", "path", "chart", "targetRevision")


@dataclass(frozen=True)
class Release:
    """The sources of an Application, with one revision for each.

    ``is_list`` means that they are in ``sources``, not in ``source``.
    """

    sources: tuple[JsonObject, ...]
    revisions: tuple[str, ...]
    is_list: bool

    @classmethod
    def of(cls, sources: JsonObject, revisions: JsonObject) -> Release:
        """Read the parts of an Application that have ``source(s)`` and ``revision(s)``."""
        if several := listed(sources, "sources"):
            return cls(tuple(several), tuple(revisions.get("revisions") or ()), is_list=True)
        return cls((part(sources, "source"),), (revisions.get("revision") or "",), is_list=False)

    @property
    def described(self) -> str:
        return ", ".join(self.revisions)

    @property
    def is_pinned(self) -> bool:
        """Whether each source has a revision, and each Git repository a commit."""
        return len(self.sources) == len(self.revisions) and all(
            source and (COMMIT.fullmatch(revision) if is_git(source) else revision)
            for source, revision in zip(self.sources, self.revisions, strict=True)
        )

    def to_json(self) -> dict[str, Any]:
        """The fields for ``operation.sync``."""
        if self.is_list:
            return {"sources": list(self.sources), "revisions": list(self.revisions)}
        return {"source": self.sources[0], "revision": self.revisions[0]}


def is_git(source: JsonObject) -> bool:
    return not source.get("chart") and not str(source.get("repoURL")).startswith("oci://")


def tracked(live: JsonObject) -> Release | None:
    """What the tracked revision was at the last comparison; None if that is not known."""
    sync = part(live, "status", "sync")
    wanted, compared = (
        Release.of(part(live, "spec"), sync),
        Release.of(part(sync, "comparedTo"), sync),
    )
    # After a failed comparison, the revision can be the name of the branch.
    is_compared = sync.get("status") in ("Synced", "OutOfSync") and wanted.is_pinned
    return wanted if is_compared and _locations(wanted) == _locations(compared) else None


def _locations(release: Release) -> list[list[str]]:
    return [[each.get(field) or "" for field in _LOCATION] for each in release.sources]


def is_compared(live: JsonObject) -> bool:
    """Whether Argo CD has compared the present sources, with their overrides, and destination."""
    spec, compared = part(live, "spec"), part(live, "status", "sync", "comparedTo")
    fields = ("sources" if listed(spec, "sources") else "source", "destination")
    is_same = all(_as_written(spec.get(name)) == _as_written(compared.get(name)) for name in fields)
    return is_same and tracked(live) is not None


def _as_written(value: object, *, keeps_empty: bool = False) -> object:
    """Leave out the empty values, which Argo CD does not write, except among those for Helm."""
    if isinstance(value, list):
        return [_as_written(each, keeps_empty=keeps_empty) for each in value]
    if not isinstance(value, dict):
        return value
    fields = {
        name: _as_written(each, keeps_empty=keeps_empty or name == "valuesObject")
        for name, each in value.items()
        if each is not None
    }
    return {name: each for name, each in fields.items() if each or keeps_empty}


def history(live: JsonObject) -> dict[int, Release]:
    """The successful full syncs by their ID, oldest first."""
    entries = listed(part(live, "status"), "history")
    return {each.get("id", 0): Release.of(each, each) for each in entries}


def is_automated(live: JsonObject) -> bool:
    automated = part(live, "spec", "syncPolicy").get("automated")
    return isinstance(automated, dict) and automated.get("enabled") is not False


def last_sync(live: JsonObject) -> JsonObject:
    """The state of the sync that Argo CD has started last; empty if there is none."""
    return part(live, "status", "operationState")


def is_syncing(live: JsonObject) -> bool:
    state = last_sync(live)
    return bool(live.get("operation") or (state and state.get("phase") not in ENDED))


def is_blocked_by_window(live: JsonObject) -> bool:
    """Whether a sync waits for a sync window. An Application shows windows in no other way."""
    state = last_sync(live)
    is_blocked = str(state.get("message")).startswith("Sync operation blocked by sync window")
    return is_blocked and state.get("phase") == "Running"


def initiator(record: JsonObject) -> str:
    """The user name in an operation, or in an entry of the history."""
    return str(part(record, "initiatedBy").get("username") or "")


def namespaces(live: JsonObject) -> list[str]:
    """The destination namespace, and the namespaces of the Application's objects."""
    names = {part(live, "spec", "destination").get("namespace")}
    for each in listed(part(live, "status"), "resources"):
        is_namespace = each.get("kind") == "Namespace" and not each.get("group")
        names.add(each.get("name") if is_namespace else each.get("namespace"))
    return sorted(str(each) for each in names if each)


def out_of_sync(live: JsonObject, *, extraneous: bool) -> list[str]:
    """The objects that differ from the tracked revision; ``extraneous`` ones are not in it."""
    return sorted(
        f"{each.get('kind')} {'/'.join(filter(None, (each.get('namespace'), each.get('name'))))}"
        for each in listed(part(live, "status"), "resources")
        if each.get("status") == "OutOfSync" and bool(each.get("requiresPruning")) == extraneous
    )
