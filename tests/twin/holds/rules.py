"""What each hold may and must keep, worked out from the values of the objects and from the plans.

It reads none of the marks.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

Values = dict[str, Any]
_BOUNDS = (("requests memory", "limits memory"), ("minReplicas", "maxReplicas"))
"""The ends of the paths of a lower and an upper bound."""


class BrokenRuleError(Exception):
    """Its arguments are the rule and the details."""


def differing(one: Values, other: Values) -> set[str]:
    return {path for path in {*one, *other} if one.get(path) != other.get(path)}


@dataclass
class Delay:
    """What happened between the read of a client-side sync and its patch.

    The twin's sync has no delay, so that the twin always shows what Git has.
    """

    changed: set[str] = field(default_factory=set)
    has_request: bool = False

    def hides(self, path: str) -> bool:
        """Whether the patch may not show what Git has in a field.

        On purpose: a patch that is older than the write of a request is no evidence of a merge.
        """
        return self.has_request or path in self.changed


@dataclass
class Hold:
    """``fields`` has the replaced values and the approved one, as long as they may be kept.

    Those that are ``promised`` must be kept.
    """

    fields: dict[str, tuple[list[Any], Any]]
    promised: set[str]
    is_rollback: bool
    merged: set[str] = field(default_factory=set)
    """Fields that Git has caught up with. A writer that sends only differences may not show it."""

    def release(self, changed: Iterable[str]) -> None:
        """Withdraw the promise for the fields whose hold these changes end, as the manual says."""
        for path in changed:
            self.promised -= {
                own
                for own, (_, approved) in self.fields.items()
                if path == own
                or (approved is None and _is_inside(path, own))
                or (self.is_rollback and path.endswith("image") and "template" in own)
            }


def _conflicts(path: str, approved: Any, git: Values) -> bool:
    """Whether a bound would be out of order with the other one in Git."""

    def size(value: Any) -> int:
        return int(re.sub("Mi$", "", str(value).replace("Gi", "000")))

    values = git | {path: approved}
    for ends in _BOUNDS:
        for end in filter(path.endswith, ends):
            lower, upper = (values.get(path.removesuffix(end) + other) for other in ends)
            return None not in (lower, upper) and size(lower) > size(upper)
    return False


def _is_inside(path: str, removed: str) -> bool:
    """Whether both belong to a map that can be removed as a whole."""
    maps = ("livenessProbe", "[sidecar]", "[MODE]", "[LEVEL]", "tls", "strategy")
    return any(name in path and name in removed for name in maps)


@dataclass
class Holds:
    """``diverged`` are fields that a user or a request changed, or added, in only one object.

    They have different owners, so they can differ once Git no longer has them.
    """

    sees_merges: bool
    by_name: dict[str, Hold] = field(default_factory=dict)
    diverged: set[str] = field(default_factory=set)
    synced: Values = field(default_factory=dict)
    git: Values = field(default_factory=dict)
    unapplied: set[str] = field(default_factory=set)
    """Fields that users and requests have changed since the controller last wrote."""
    partial_commits: int = 0
    """How often a commit gave some fields of a hold a third value, and left others alone."""

    def written(
        self, before: Values, after: Values, twin_before: Values, twin: Values
    ) -> dict[str, bool]:
        """Record the write of a user or a request.

        Returns the promised holds that it can end, each with whether that is certain.
        """
        changed = differing(before, after)
        self.unapplied |= changed
        self.diverged |= changed ^ differing(twin_before, twin)
        self.diverged |= changed & (before.keys() ^ twin_before.keys())
        ended = {}
        for name, hold in self.by_name.items():
            # A sync does not restore a default, so a hold does not keep one.
            if held := changed & hold.promised & self.git.keys():
                ended[name] = bool(held - hold.merged)
            hold.release(changed)
        return ended

    def start(self, name: str, before: Values, after: Values, **facts: bool) -> Hold:
        fields = {}
        for path in differing(before, after):
            earlier = [hold.fields[path] for hold in self.by_name.values() if path in hold.fields]
            replaced = [before.get(path), *(value for old, _ in earlier for value in old)]
            is_missed = any(path in h.merged & h.fields.keys() for h in self.by_name.values())
            if is_missed or (earlier and not self.sees_merges):
                facts["is_promised"] = False  # The earlier hold may have missed a merge.
            # An added field is not in Git, and a field that is back at Git's value needs no hold.
            if path in before and after.get(path) not in (self.synced.get(path), *replaced):
                fields[path] = (replaced, after.get(path))
            elif path in before:
                fields[path] = (replaced, after.get(path))
                facts["is_promised"] = False
        promised = set(fields) if facts["is_promised"] else set()
        hold = self.by_name[name] = Hold(fields, promised, facts["is_rollback"])
        # Git has moved on since the last sync, or another write has changed a related field.
        hold.release(differing(after, self.synced) - fields.keys())
        return hold

    def rewritten(self, name: str, paths: set[str], after: Values) -> None:
        """Record the fields that several steps of one request have changed.

        Each step counts as a write. It can take a field from another hold, although the request
        as a whole replaces nothing there.
        """
        self.unapplied |= paths
        own = self.by_name.get(name)
        others = [hold for hold in self.by_name.values() if hold is not own]
        for path in paths:
            earlier = [*hold.fields[path][0] for hold in others if path in hold.fields]
            if own and path not in own.fields and earlier:
                own.fields[path], own.promised = (earlier, after.get(path)), set()
            for hold in others:
                hold.release([path])

    def end(self, name: str) -> None:
        """The fields that a hold took over do not return to the earlier one."""
        fields = self.by_name.pop(name).fields
        for hold in self.by_name.values():
            hold.release(fields)

    def skipped(self, twin: Values, git: Values) -> None:
        """Argo CD owns only what it has applied, and removes nothing else, also without a hold."""
        changed = differing(self.git, git)
        inside = {p for p in {*twin, *self.synced} if any(_is_inside(p, own) for own in changed)}
        self.diverged |= self.unapplied | changed | inside

    def after_sync(self, ours: Values, twin: Values, git: Values, delay: Delay) -> set[str]:
        """Check rules 2 and 5. Returns the fields that were kept."""
        rule = "2: a promised value was not kept"
        if git == self.git:
            rule = "5: a sync of the same revision reverted a held value"
        moved, self.synced, self.git = differing(self.synced, twin), twin, git
        for hold in self.by_name.values():
            merged = {path for path, (_, new) in hold.fields.items() if twin.get(path) == new}
            hold.merged |= merged
            partly_removed = {
                other
                for path in merged
                for other in hold.fields.keys() - merged
                if hold.fields[path][1] is None and _is_inside(other, path)
            }
            self.partial_commits += bool(hold.promised & moved - merged and hold.promised - moved)
            hold.release(partly_removed | (moved - merged))
            hold.promised -= {p for p in hold.promised if _conflicts(p, hold.fields[p][1], twin)}
            for path, (replaced, _) in list(hold.fields.items()):
                is_seen = not delay.hides(path) and (self.sees_merges or path not in merged)
                if is_seen and twin.get(path) not in replaced:
                    del hold.fields[path]
            hold.promised &= hold.fields.keys() - merged
        kept = differing(ours, twin) - (self.diverged - git.keys())
        for path in sorted(kept - delay.changed):
            allowed = (hold.fields[path] for hold in self.by_name.values() if path in hold.fields)
            if not any(twin.get(path) in old and ours.get(path) == new for old, new in allowed):
                details = f"{path} is {ours.get(path)!r}, and {twin.get(path)!r} in the twin"
                raise BrokenRuleError("2: a change from Git did not arrive", details)
        for name, hold in self.by_name.items():
            if lost := [path for path in hold.promised if ours.get(path) != hold.fields[path][1]]:
                raise BrokenRuleError(rule, f"{name}: {lost}")
        return kept

    def check_listed(self, listed: set[str]) -> None:
        """Check rule 4."""
        promised = {name for name, hold in self.by_name.items() if hold.promised}
        possible = {name for name, hold in self.by_name.items() if hold.fields}
        if possible and not self.sees_merges:  # A later hold may have taken over all fields.
            possible = set(self.by_name)
        if not promised <= listed <= possible:
            details = f"listed: {listed}, certain: {promised}, possible: {possible}"
            raise BrokenRuleError("4: holds lists something else than what is held", details)
