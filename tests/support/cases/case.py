"""One operation as a row of a table, with what the tests of its lifecycle need."""

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal

from tests.support.cluster.team import STAMP, JsonObject, Look, Team, condition

_NODE = "NODE"
"""Stands for the name of the test's own node."""
_NOISE = (
    STAMP,
    "deployment.kubernetes.io/revision",
    "deprecated.daemonset.template.generation",
    "kubectl.kubernetes.io/last-applied-configuration",
)
_CONTROLLERS_TAINTS = "node.kubernetes.io/"
Objects = Callable[[Team], tuple[JsonObject, ...]]


@dataclass(frozen=True)
class Case:
    """One operation on one object.

    ``objects`` exist at the start. ``changes`` are what the plan must list: field, before, after.
    ``done`` checks ``shown`` (by default the target) for the effect; None means that it must be
    gone. ``later_change`` is what another user does to the target after the plan, so that it no
    longer matches what was approved: a patch (form and body), or "replaced". ``again`` is the
    outcome of the same request a second time, and ``gone`` that of an approved request whose target
    was deleted. ``rights`` are the permissions that the executor service account needs besides the
    ClusterRoles of a namespace. If a case is not ``measurable``, the affected pods are unknown.
    """

    name: str
    operation: JsonObject
    text: str | None
    risk: str
    objects: Objects
    changes: tuple[tuple[str, str | None, str | None], ...]
    done: Look | None
    shown: tuple[str, str] | None = None
    undo: str | None = None
    later_change: tuple[str, Any] | Literal["replaced"] | None = None
    again: Literal["NoChange", "repeats", "Failed"] = "NoChange"
    gone: Literal["Failed", "Succeeded"] = "Failed"
    rights: Objects = lambda _: ()
    measurable: bool = True

    def prepare(self, team: Team) -> None:
        """Create the objects."""
        team.add(*self.rights(team), *self.objects(team))

    def typed(self, team: Team) -> JsonObject:
        """The operation for ``spec.operation``."""
        value: JsonObject = json.loads(_on_node(json.dumps(self.operation), team))
        return value

    def written(self, team: Team) -> str:
        """The operation for ``spec.action``."""
        assert self.text is not None
        return _on_node(self.text, team)

    def give_rights(self, team: Team) -> None:
        """Grant the permissions, without creating the objects."""
        team.add(*self.rights(team))

    def target(self, team: Team) -> tuple[str, str]:
        """Kind and name of what the operation is about."""
        if "target" not in self.operation:
            assert self.shown is not None
            return self.shown
        target = self.typed(team)["target"]
        return target["kind"], target["name"]

    def seen(self, team: Team) -> JsonObject | None:
        """The object that shows the effect, or None where it is not there."""
        return team.find(*(self.shown or self.target(team)))

    def assert_done(self, team: Team, status: JsonObject) -> None:
        """The cluster matches the approved plan, and the request reports that."""
        assert status["phase"] == "Succeeded", status["message"]
        for kind in ("Planned", "Approved", "Executed", "Recorded"):
            assert condition(status, kind)["status"] == "True", (kind, status)
        self.assert_there(team)

    def assert_there(self, team: Team) -> None:
        """The effect itself."""
        found = self.seen(team)
        if self.done is None:
            assert found is None, found
        else:
            assert found is not None
            assert self.done(found), found

    def change_target(self, team: Team) -> None:
        """Make the later change as another user."""
        kind, name = self.target(team)
        if self.later_change == "replaced":
            team.replace(kind, name)
            return
        assert self.later_change is not None
        form, body = self.later_change
        team.patch(kind, name, body, form=form)


def state_of(live: JsonObject | None) -> JsonObject | None:
    """What an undo must restore: the whole object except its history."""
    if live is None:
        return None
    metadata = live["metadata"]
    annotations = {
        key: value
        for key, value in (metadata.get("annotations") or {}).items()
        if key not in _NOISE
    }
    rest = {
        key: value
        for key, value in live.items()
        if key not in ("metadata", "status", "apiVersion", "kind")
    }
    if live["kind"] == "Node":
        taints = live["spec"].get("taints") or []
        ours = [each for each in taints if not each["key"].startswith(_CONTROLLERS_TAINTS)]
        rest["spec"] = {**live["spec"], "taints": ours}
    return {"labels": metadata.get("labels") or {}, "annotations": annotations, **rest}


def _on_node(text: str, team: Team) -> str:
    return text.replace(_NODE, team.node)
