"""Changes by another writer, to fields that no repair touches. Each has `theirs` in its name."""

import json
import random

from tests.support.cluster.caller import RejectedError
from tests.support.cluster.team import Team

_MARK = "theirs"


def _pod(**spec):
    return "strategic", {"spec": {"template": {"spec": spec}}}


def _appended(path, value):
    return "json", [{"op": "add", "path": f"{path}/-", "value": value}]


_OF_ANY = [
    ("merge", {"metadata": {"labels": {_MARK: "1"}}}),
    ("merge", {"metadata": {"annotations": {_MARK: "1"}}}),
]
_OF_WORKLOAD = [
    ("merge", {"spec": {"template": {"metadata": {"annotations": {_MARK: "1"}}}}}),
    _pod(containers=[{"name": "main", "env": [{"name": _MARK, "value": "1"}]}]),
    _pod(containers=[{"name": _MARK, "image": "example/injected:1"}]),
    _pod(volumes=[{"name": _MARK, "emptyDir": {}}]),
]
_BY_KIND = {
    **dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet"), _OF_WORKLOAD),
    "ConfigMap": [("merge", {"data": {_MARK: "1"}})],
    "Service": [_appended("/spec/ports", {"name": _MARK, "port": 7000})],
    "Widget": [_appended("/spec/zones", _MARK), ("merge", {"spec": {"limits": {_MARK: 1}}})],
    "Ingress": [_appended("/spec/rules", {"host": f"{_MARK}.example.com"})],
}


def write_to(team: Team, names: list[str], chance: random.Random) -> None:
    """Change some of these objects, such as `Deployment/web`, as far as they accept it."""
    for name in names:
        kind, _, own = name.partition("/")
        for form, patch in chance.sample([*_OF_ANY, *_BY_KIND.get(kind, ())], chance.randint(0, 2)):
            try:
                team.patch(kind, own or team.node, patch, form=form, manager="other-writer")
            except RejectedError:
                continue


def marks_in(state) -> dict[str, int]:
    return {name: count for name, live in state.items() if (count := json.dumps(live).count(_MARK))}


def without_marks(value, also=()):
    """The value without these changes, and without the maps and lists that only they fill.

    `also` are further keys of maps.
    """
    if isinstance(value, list):
        return [without_marks(item, also) for item in value if not _is_marked(item)]
    if not isinstance(value, dict):
        return value
    kept = {key: without_marks(v, also) for key, v in value.items() if key not in (_MARK, *also)}
    is_filled = {key for key in kept if value[key] and kept[key] in ({}, [])}
    return {key: item for key, item in kept.items() if key not in is_filled}


def _is_marked(item) -> bool:
    values = item.values() if isinstance(item, dict) else [item]
    return any(isinstance(value, str) and value.startswith(_MARK) for value in values)
