"""Chooses the fields that a request holds. Planning and execution both do it here.

The value that a request replaces is taken for the one in Git. The plan warns if that is in doubt.

A held field can have partners, which are validated or released together with it. If Git changes a
partner, the held value could make the sync invalid, so the hold on that field ends instead.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part, strings
from countersign.operations.holds.changes import FieldChange, field_changes
from countersign.operations.holds.exclusions import why_excluded
from countersign.operations.holds.marks import CONTROLLERS, HOLD_ENDED, HeldField, Marks, Partner
from countersign.operations.holds.values import ABSENT, keys_of, path_of, text_at
from countersign.operations.model.field_path import Keys
from countersign.operations.objects.differences import LAST_APPLIED, is_data
from countersign.operations.objects.fields import managers, owners
from countersign.operations.objects.gitops import ARGO_CD, gitops_managers, synced_manifest
from countersign.operations.objects.managed_fields import entries_of

_PAIRS = (
    ("resources/requests/", "resources/limits/"),
    ("minReplicas", "maxReplicas"),
    ("minReplicaCount", "maxReplicaCount"),
    ("minReadySeconds", "progressDeadlineSeconds"),
    ("rollingUpdate/maxSurge", "rollingUpdate/maxUnavailable"),
    ("minAvailable", "maxUnavailable"),
)
"""The ends of paths. After a final slash, both have the same key."""
_TEMPLATE = "spec/template"


@dataclass(frozen=True)
class Selection:
    """The marks of an object after a change.

    ``gaps`` are the changed fields that are not held, with the reasons. ``doubts`` are those that
    are held against a value that Git may not have.
    """

    marks: Marks
    gaps: dict[Keys, str] = field(default_factory=dict)
    doubts: tuple[Keys, ...] = ()


def select(
    marks: Marks,
    live: JsonObject,
    after: JsonObject,
    request: str,
    until: str,
    *,
    restores_revision: bool = False,
    excluded: Sequence[str] = (),
) -> Selection:
    """Return the marks of an object after a step of a request changes ``live`` into ``after``.

    ``marks`` are those before the step, and ``excluded`` is the result of ``excluded_fields``.
    """
    # A controller loses its entry when a request takes its only field.
    if not (gitops_managers(live) or marks.fields):
        return Selection(marks)
    others = marks.without(request)
    own = {line.path: line for line in marks.fields if line.request == request}
    # A step or a rollback can hand a field back to the hold that this request took it from.
    handed_back = {line.path: line.approved for line in others.fields if line.path in own}
    known = _known_git_values(marks, live, request)
    gaps, doubts, prunes_additions = {}, [], _prunes_additions(live, after)
    for change in field_changes(live, after):
        verdict = _judge(change, live, known)
        is_in_git = verdict != _Verdict()
        if is_in_git and (reason := why_excluded(change.keys, excluded)):
            verdict = _Verdict(gap=reason)
            inside = f"{path_of(change.keys)}/"
            own = {path: line for path, line in own.items() if not f"{path}/".startswith(inside)}
        elif change.is_added and prunes_additions:
            verdict = _Verdict(gap=change.obstacle)
        if verdict.gap:
            gaps[change.keys] = verdict.gap
        if verdict.is_doubtful:
            doubts.append(change.keys)
        for path in verdict.held_paths:
            in_git = known.get(path) or text_at(live, path) or ""
            own.setdefault(path, HeldField(path, in_git, "", until, request))
    fields = _needed(own, handed_back, after)
    images = images_of(after, request) if restores_revision else ()
    partners = (*others.partners, *_own_partners(marks, request, fields, images))
    return Selection(Marks((*others.fields, *fields), partners), gaps, tuple(doubts))


def _own_partners(
    marks: Marks, request: str, fields: Sequence[HeldField], images: Iterable[Partner]
) -> list[Partner]:
    """Return the earlier and new partners of a request; none if it holds no field."""
    earlier = (partner for partner in marks.partners if partner.request == request)
    new = (*partners_of(line) for line in fields)
    return list(dict.fromkeys((*earlier, *new, *images))) if fields else []


def _prunes_additions(live: JsonObject, after: JsonObject) -> bool:
    """Whether Argo CD will take the manifest that a step applies for its own previous one."""
    old, new = (
        strings(body, "metadata", "annotations").get(LAST_APPLIED) for body in (live, after)
    )
    return old != new and any(map(is_client_side_argo_cd, entries_of(live)))


def _known_git_values(marks: Marks, live: JsonObject, request: str) -> dict[str, str]:
    """Return the values that existing holds have recorded as those in Git, by path.

    A sync removes a line unless Git still has its value. The overwritten lines of others do not
    count, because they can be removed at any time, also between a plan and its execution.
    """
    ending = [line for line in marks.overwritten(live) if line.request != request]
    return {line.path: line.in_git for line in marks.fields if line not in ending}


@dataclass(frozen=True)
class _Verdict:
    """The paths that a hold keeps for one change, or the reason why it cannot keep them."""

    held_paths: tuple[str, ...] = ()
    gap: str = ""
    is_doubtful: bool = False


def _judge(change: FieldChange, live: JsonObject, known: dict[str, str]) -> _Verdict:
    """Decide whether a change is held, from the origin of the values that it replaces."""
    by_path = {path_of(keys): set(managers(live, keys)) for keys in (*change.contents, change.keys)}
    unowned = {
        path: names
        for path, names in by_path.items()
        if path not in known and names.isdisjoint(CONTROLLERS)
    }
    manifest = synced_manifest(live)
    is_missing = manifest is not None and text_at(manifest, path_of(change.keys)) == ABSENT
    if len(unowned) == len(by_path) and (is_missing or not any(unowned.values())):
        return _Verdict()  # It is a default, it is added, or Git does not have it.
    if change.obstacle:
        return _Verdict(gap="" if change.is_added and unowned else change.obstacle)
    is_doubtful = any(
        names and (manifest is None or text_at(manifest, path) != text_at(live, path))
        for path, names in unowned.items()
    )
    return _Verdict(tuple(by_path), is_doubtful=is_doubtful or _lacks_members(change, live, known))


def controllers_of(live: JsonObject) -> list[JsonObject]:
    """The entries of ``managedFields`` against which a change can be held."""
    return [entry for entry in entries_of(live) if entry.get("manager") in CONTROLLERS]


def is_client_side_argo_cd(entry: JsonObject) -> bool:
    """Whether an entry of ``managedFields`` is from a client-side apply of Argo CD."""
    return (entry.get("manager"), entry.get("operation")) == (ARGO_CD, "Update")


def awaits_sync(live: JsonObject) -> bool:
    """Whether no sync is known to have followed a hold that the operator has ended.

    The controller then still owns the fields, although they have the values that were held.
    """
    keys = ("metadata", "annotations", HOLD_ENDED)
    ended = (str(entry.get("time")) for entry in owners(live, keys))
    synced = (str(entry.get("time")) for entry in controllers_of(live))
    return max(ended, default="") >= max(synced, default="9")


def _lacks_members(change: FieldChange, live: JsonObject, known: dict[str, str]) -> bool:
    """Whether a hold had already removed something from a map that is now removed as a whole."""
    inside = (path for path in known if path.startswith(f"{path_of(change.keys)}/"))
    return any(text_at(live, path) == ABSENT for path in inside)


def _needed(
    own: dict[str, HeldField], earlier: dict[str, str], after: JsonObject
) -> list[HeldField]:
    """Return the fields to hold, with their new values.

    A field needs no hold if it is back at Git's value, or at the one that another hold keeps.
    """
    return [
        replace(line, approved=text)
        for path, line in own.items()
        if (text := text_at(after, path))
        and not text.startswith("{")
        and text not in (line.in_git, earlier.get(path))
    ]


def partners_of(field: HeldField) -> Iterator[Partner]:
    outer, *inner = keys_of(field.path)
    if inner and is_data("ConfigMap", outer):
        # Git's value could never be applied to a ConfigMap that has become immutable.
        yield Partner("immutable", outer, field.request)
    for one, other in (*_PAIRS, *(pair[::-1] for pair in _PAIRS)):
        key = "([^/]+)" if one.endswith("/") else "()"
        if match := re.fullmatch(f"(.*/){one}{key}", field.path):
            yield Partner(f"{match[1]}{other}{match[2]}", field.path, field.request)


def images_of(workload: JsonObject, request: str) -> Iterator[Partner]:
    """Yield each image as a partner of a restored pod template.

    A new image goes with the settings in Git, not with those of the restored revision.
    """
    for key in ("initContainers", "containers"):
        for container in listed(part(workload, "spec", "template", "spec"), key):
            yield Partner(f"{_TEMPLATE}/spec/{key}/{container['name']}/image", _TEMPLATE, request)
