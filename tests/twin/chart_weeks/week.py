"""Generates the values of `chart/`, and a week of commits that change them."""

import copy
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from random import Random

from tests.support.cluster.team import JsonObject

PRE, POST, BOTH = "pre-upgrade", "post-upgrade", "pre-upgrade,post-upgrade"
WHOLE = "web"
_SPLITS = (("front", "back"), ("front", WHOLE))
"""In the second, a release keeps its name and loses objects, which the run before it has taken."""
_HOOKS = ("announce", "backup", "migrate", "seed", "smoke", "warm")
_WEIGHTS = ("", "-5", "-10", "2", "10")
"""Their order as numbers differs from that as texts. A hook without one has the weight 0."""
_PARTS = ("service", "report", "ingress", "dashboard", "kept")
_UNREAD = ("banner", "motd")


@dataclass
class Commit:
    values: JsonObject
    releases: tuple[str, ...] = (WHOLE,)
    """Each has a file and a run of its own, in this order, until one fails."""
    in_second: tuple[str, ...] = ("worker", "report", "ingress")
    """With the post-upgrade hooks. The first has the ConfigMap, and the workloads that mount it."""
    folder: int = 0
    """The files are in the folder with this number."""
    changes: dict[str, str] = field(default_factory=dict)
    """A description for each kind of change that it has."""

    def __str__(self) -> str:
        return " ".join(self.changes.values())

    @property
    def broken_hooks(self) -> list[str]:
        return [name for name, hook in self.values["hooks"].items() if hook["broken"]]

    @property
    def failures(self) -> set[str]:
        """The phases in which a hook fails."""
        return {self.values["hooks"][name]["phases"].split(",")[0] for name in self.broken_hooks}

    @property
    def is_stuck(self) -> bool:
        return any(hook["broken"] == "cannot start" for hook in self.values["hooks"].values())


@dataclass(frozen=True)
class Week:
    seed: int
    commits: tuple[Commit, ...]
    """The first one is the version that Helm has installed."""
    has_records: bool
    """Whether the objects get `last-applied-configuration` before the pipeline takes over."""


def generate(seed: int) -> Week:
    random = Random(seed)
    commits = [Commit(_installed(random), changes={"take over": "Release the installed version."})]
    for _ in range(random.randint(6, 7)):
        commits.append(_next(random, commits))
    return Week(seed, tuple(commits), has_records=random.random() < 0.3)


def _installed(random: Random) -> JsonObject:
    # Only Deployments mount keys, and only those in the ConfigMap's file. "Restarts" in the guide
    # on pipelines states that no other workload is restarted for a mount, and that its runs fail.
    shared = ["region"] if random.random() < 0.5 else []
    workloads = {
        "web": _workload("Deployment", reads=["color", *shared], mounts=["routes"]),
        "worker": _workload(random.choice(("Deployment", "StatefulSet")), reads=["queue", *shared]),
    }
    if random.random() < 0.5:
        workloads["api"] = _workload("Deployment", mounts=["limits", *shared])
    if random.random() < 0.4:
        workloads = {"web": workloads["web"]}
    keys = ("color", "routes", "queue", "limits", "region", "format", *_UNREAD)
    names = random.sample(_HOOKS, random.choice((0, 2, 3, 3)))
    phases = (PRE, POST, random.choice((PRE, POST)))
    return {
        "workloads": workloads,
        "settings": dict.fromkeys(keys, "1"),
        "hooks": {name: _hook(random, phase) for name, phase in zip(names, phases, strict=False)},
        "autoscaling": random.random() < 0.3,
        "annotations": dict.fromkeys(("example.com/allow", "example.com/redirect"), "on"),
        "temporary": False,
        "disabled": random.sample(_PARTS, random.randint(0, 1)),
    }


def _workload(kind: str, **keys: list[str]) -> JsonObject:
    return {"kind": kind, "tag": 1, "variables": ["DEBUG", "TRACE"], **keys}


def _hook(random: Random, phases: str) -> JsonObject:
    deletions = ("", "before-hook-creation", "before-hook-creation,hook-succeeded")
    return {
        "phases": phases,
        "weight": random.choice(_WEIGHTS),
        "deletion": random.choice(deletions),
        "versioned": random.random() < 0.5,
        "broken": "",
    }


def _next(random: Random, earlier: list[Commit]) -> Commit:
    """Return a commit with up to four changes. It prefers kinds that the week has not had."""
    last = earlier[-1]
    commit = replace(last, values=copy.deepcopy(last.values), changes={})
    if random.random() < 0.15:
        kind = random.choice(list(_UNCHANGED))
        commit.changes[kind] = _UNCHANGED[kind]
        return commit
    had = {*each.changes for each in earlier}
    kinds = sorted(_CHANGES, key=lambda kind: random.random() + 0.5 * (kind in had))
    if last.broken_hooks and random.random() < 0.7:
        kinds.sort(key=lambda kind: kind != "repair a hook")
    count = random.choice((1, 2, 3, 4))
    for kind in kinds:
        is_reverse = _REVERSES.get(kind) in commit.changes
        is_open = len(commit.changes) < count and not is_reverse
        if is_open and (description := _CHANGES[kind](random, commit)):
            commit.changes[kind] = description
    return commit


# --- Changes. Each edits a commit and returns a description, or None if it is not possible. -------


def _add_hook(random: Random, commit: Commit) -> str | None:
    hooks = commit.values["hooks"]
    if len(hooks) >= 4:
        return None
    name = random.choice([name for name in _HOOKS if name not in hooks])
    phases = (PRE, PRE, POST, POST) + ((BOTH,) if len(commit.releases) == 1 else ())
    hooks[name] = _hook(random, random.choice(phases))
    return f"Add the {hooks[name]['phases']} hook {name}."


def _remove_hook(random: Random, commit: Commit) -> str | None:
    if not (hooks := commit.values["hooks"]):
        return None
    name = random.choice(list(hooks))
    del hooks[name]
    return f"Remove the hook {name}."


def _reorder_hooks(random: Random, commit: Commit) -> str | None:
    hooks = commit.values["hooks"]
    phases = [hook["phases"] for hook in hooks.values()]
    if not (names := [name for name, hook in hooks.items() if phases.count(hook["phases"]) > 1]):
        return None
    name = random.choice(names)
    weight = random.choice([each for each in _WEIGHTS if each != hooks[name]["weight"]])
    hooks[name]["weight"] = weight
    return f"Give the hook {name} the weight {weight or 0}."


def _break_hook(way: str, *phases: str) -> Callable[[Random, Commit], str | None]:
    def change(random: Random, commit: Commit) -> str | None:
        hooks = commit.values["hooks"]
        names = [name for name, hook in hooks.items() if hook["phases"] in phases]
        if commit.broken_hooks or not names:
            return None
        name = random.choice(names)
        hooks[name]["broken"] = way
        return f"The {hooks[name]['phases']} hook {name} {way}."

    return change


def _add_temporary_hook(random: Random, commit: Commit) -> str | None:
    if commit.values["temporary"]:
        return None
    commit.values["temporary"] = True
    return "Add a temporary hook."


def _repair_hook(random: Random, commit: Commit) -> str | None:
    if not commit.broken_hooks:
        return None
    [name] = commit.broken_hooks
    commit.values["hooks"][name]["broken"] = ""
    return f"Repair the hook {name}."


def _change_tag(random: Random, commit: Commit) -> str:
    name, workload = random.choice(_enabled_workloads(commit))
    workload["tag"] += 1
    return f"Give {name} the tag {workload['tag']}."


def _turn_off(random: Random, commit: Commit) -> str | None:
    values = commit.values
    parts = (*_PARTS, "api", "api") if "api" in values["workloads"] else _PARTS
    if not (enabled := [part for part in parts if part not in values["disabled"]]):
        return None
    part = random.choice(enabled)
    values["disabled"].append(part)
    return f"Turn off {part}."


def _turn_on(random: Random, commit: Commit) -> str | None:
    if not (disabled := commit.values["disabled"]):
        return None
    part = random.choice(disabled)
    disabled.remove(part)
    return f"Turn on {part}."


def _remove_variable(random: Random, commit: Commit) -> str | None:
    name, workload = random.choice(_enabled_workloads(commit))
    if not (variables := workload["variables"]):
        return None
    variable = random.choice(variables)
    variables.remove(variable)
    return f"Remove {variable} from {name}."


def _change_key(*ways: str) -> Callable[[Random, Commit], str]:
    """Change a key that a workload has in one of these lists, or without any, one of no workload."""

    def change(random: Random, commit: Commit) -> str:
        settings, workloads = commit.values["settings"], commit.values["workloads"].values()
        keys = [*workload.get(way, ()) for workload in workloads for way in ways]
        key = random.choice(keys or ["format", *_UNREAD])
        settings[key] = random.choice([value for value in "123" if value != settings.get(key)])
        return f"Set the key {key} to {settings[key]}."

    return change


def _remove_key(random: Random, commit: Commit) -> str | None:
    settings = commit.values["settings"]
    if not (keys := [key for key in _UNREAD if key in settings]):
        return None
    key = random.choice(keys)
    del settings[key]
    return f"Remove the key {key}."


def _remove_annotation(random: Random, commit: Commit) -> str | None:
    annotations = commit.values["annotations"]
    if not annotations or "ingress" in commit.values["disabled"]:
        return None
    del annotations[key := random.choice(list(annotations))]
    return f"Remove the annotation {key}."


def _rename_workload(random: Random, commit: Commit) -> str:
    web = commit.values["workloads"]["web"]
    web["name"] = "web" if web.get("name") == "storefront" else "storefront"
    return f"Rename web to {web['name']}."


def _change_kind(random: Random, commit: Commit) -> str:
    web = commit.values["workloads"]["web"]
    web["kind"], web["mounts"] = "StatefulSet" if web["kind"] == "Deployment" else "Deployment", []
    return f"Make web a {web['kind']}."


def _set_autoscaling(*, on: bool) -> Callable[[Random, Commit], str | None]:
    def change(random: Random, commit: Commit) -> str | None:
        if commit.values["autoscaling"] == on:
            return None
        commit.values["autoscaling"] = on
        return f"Turn autoscaling {'on' if on else 'off'}."

    return change


def _split(random: Random, commit: Commit) -> str | None:
    # Neither file could run a hook both before and after the objects of the other.
    has_both = any(hook["phases"] == BOTH for hook in commit.values["hooks"].values())
    if len(commit.releases) > 1 or has_both or "worker" not in commit.values["workloads"]:
        return None
    commit.releases = random.choice(_SPLITS)
    return f"Split the release into {' and '.join(commit.releases)}."


def _move(random: Random, commit: Commit) -> str | None:
    """The release that gets the object runs first, as the guide says."""
    if len(commit.releases) == 1 or not (movable := commit.in_second[1:]):
        return None
    name = random.choice(movable)
    commit.in_second = tuple(other for other in commit.in_second if other != name)
    return f"Move {name} to {commit.releases[0]}."


def _rename_files(random: Random, commit: Commit) -> str:
    commit.folder += 1
    return "Rename the folder of the files."


def _enabled_workloads(commit: Commit) -> list[tuple[str, JsonObject]]:
    workloads, disabled = commit.values["workloads"], commit.values["disabled"]
    return [(name, workload) for name, workload in workloads.items() if name not in disabled]


_CHANGES: dict[str, Callable[[Random, Commit], str | None]] = {
    "add a hook": _add_hook,
    "remove a hook": _remove_hook,
    "reorder hooks": _reorder_hooks,
    "break a hook": _break_hook("fails", PRE, POST, BOTH),
    "block a hook": _break_hook("cannot start", PRE),
    "add a temporary hook": _add_temporary_hook,
    "repair a hook": _repair_hook,
    "change a tag": _change_tag,
    "turn off": _turn_off,
    "turn on": _turn_on,
    "remove a variable": _remove_variable,
    "change a variable's key": _change_key("reads"),
    "change a mounted key": _change_key("mounts"),
    "change another key": _change_key(),
    "remove a key": _remove_key,
    "remove an annotation": _remove_annotation,
    "rename the workload": _rename_workload,
    "change its kind": _change_kind,
    "turn autoscaling on": _set_autoscaling(on=True),
    "turn autoscaling off": _set_autoscaling(on=False),
    "split": _split,
    "move": _move,
    "rename the files": _rename_files,
}
_OPPOSITES = {
    "turn autoscaling on": "turn autoscaling off",
    "break a hook": "repair a hook",
    "turn off": "turn on",
    "add a hook": "remove a hook",
}
_REVERSES = _OPPOSITES | {second: first for first, second in _OPPOSITES.items()}
EXPIRY = "let Jobs expire"
_UNCHANGED = {"nothing": "Change nothing.", EXPIRY: "Change nothing, after the Jobs have expired."}
KINDS_OF_CHANGES = frozenset((*_CHANGES, *_UNCHANGED))
