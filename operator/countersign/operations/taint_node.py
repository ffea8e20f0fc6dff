"""TaintNode: add and remove taints of a node, like ``kubectl taint``."""

import re
from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Literal, get_args

from pydantic import Field, ValidationError

from countersign.cluster.interface import JsonObject, PatchType
from countersign.cluster.objects import listed, part
from countersign.cluster.pods import Pod
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods, on_node
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.outcome import Progress
from countersign.operations.model.parameters import (
    KEY,
    LABEL_VALUE,
    MAX_ITEMS,
    Overwrite,
    Parameters,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import NODES
from countersign.operations.model.target import Target
from countersign.schema.models import LeanModel
from countersign.text.untrusted import clip

Effect = Literal["NoSchedule", "PreferNoSchedule", "NoExecute"]
_WRITTEN = re.compile(
    r"(?P<key>[^=:]+?)(?P<is_value>=(?P<value>[^:]*?))?"
    rf"(?::(?P<effect>{'|'.join(get_args(Effect))}))?(?P<is_removal>-)?"
)
_LONGEST = 256
_Key = tuple[str, str]
"""Key and effect, which together identify a taint."""


class Taint(LeanModel):
    """A taint to add to a node."""

    key: str = Field(description="The taint key.", min_length=1, max_length=317, pattern=KEY)
    value: str = Field(
        default="", description="The taint value.", max_length=63, pattern=LABEL_VALUE
    )
    effect: Effect = Field(description="The taint effect.")


class TaintRemoval(LeanModel):
    """Selects taints to remove from a node."""

    key: str = Field(
        description="The key of the taints to remove.", min_length=1, max_length=317, pattern=KEY
    )
    effect: Effect | None = Field(
        default=None, description="Remove only the taint with this effect. Defaults to all effects."
    )
    value: str | None = Field(
        default=None,
        description="The value that the taint is expected to have. If it has another value, "
        "planning fails.",
        max_length=63,
        pattern=LABEL_VALUE,
    )


class TaintNodeParameters(Parameters):
    """Parameters of TaintNode."""

    add: tuple[Taint, ...] = Field(
        default=(), description="Taints to add to the node.", max_length=MAX_ITEMS
    )
    remove: tuple[TaintRemoval, ...] = Field(
        default=(), description="Taints to remove from the node.", max_length=MAX_ITEMS
    )
    overwrite: Overwrite = Field(
        default=False, description="Allow overwriting a taint that already has a different value."
    )


@register
class TaintNode(PatchOperation):
    """Replaces the list ``spec.taints``."""

    parameters: TaintNodeParameters = Field(alias="taintNode")

    headline = Phrase("Change the taints of {name}")
    example = {"add": [{"key": "dedicated", "effect": "NoSchedule"}]}
    kinds = ("Node",)
    command = Command(
        "taint",
        also=("adm taint",),
        all="with the flag",
        arguments=re.compile(r".*[=:].*|.+-", re.DOTALL),
    )
    role = NODES
    earns_trust = False  # The taint differs each time.
    form = PatchType.MERGE

    def risk(self, live: JsonObject | None) -> Reason:
        if _evicting(self):
            return Risk.HIGH, "the taint evicts pods"
        return Risk.MEDIUM, "it changes where pods can run"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        """Pods that do not tolerate a new taint with the effect NoExecute."""
        evicting = _evicting(self) if changes else []

        def is_evicted(pod: Pod) -> bool:
            tolerated = all(pod.spec.tolerates(taint.key, taint.value) for taint in evicting)
            return pod.is_active and not tolerated

        return on_node(live, is_evicted) if evicting else NO_PODS

    def undo_limit(self, planned: PlannedChange) -> Phrase | None:
        limit = Phrase("Evictions cannot be undone; an undo removes the taint.")
        return limit if planned.changes and _evicting(self) else None

    @classmethod
    def write_objects(cls, targets: Sequence[Target]) -> list[str] | None:
        """Write ``nodes a b``, because kubectl taint does not accept ``node/a``."""
        names = [each.name for each in targets if each.name]
        return ["nodes", *names] if names else None

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        """Read ``KEY=VALUE:EFFECT``, and ``KEY:EFFECT-`` or ``KEY-`` for a removal."""
        add: list[dict[str, str]] = []
        remove: list[dict[str, str]] = []
        for word in words:
            taint = _WRITTEN.fullmatch(word)
            whole = taint and (taint["effect"] or (taint["is_removal"] and not taint["is_value"]))
            if taint is None or not whole:
                message = (
                    f'"{clip(word, 40)}" is not a valid taint. Write KEY=VALUE:EFFECT, or '
                    "KEY:EFFECT- "
                )
                effects = ", ".join(get_args(Effect))
                raise RejectedError(
                    "Invalid", f"{message}to remove it; valid effects are {effects}."
                )
            if taint["is_removal"] and not re.fullmatch(LABEL_VALUE, taint["value"] or ""):
                message = f'"{clip(word, 40)}" has an invalid taint value. Write'
                raise RejectedError("Invalid", f"{message} {taint['key']}:{taint['effect']}-.")
            body = {name: taint[name] for name in ("key", "value", "effect") if taint[name]}
            (remove if taint["is_removal"] else add).append(body)
        return {"add": add, "remove": remove}

    def write_arguments(self) -> list[str]:
        return [
            *(_written(each) for each in self.parameters.add),
            *(f"{_written(each)}-" for each in self.parameters.remove),
        ]

    def flat_parameters(self) -> dict[str, Any]:
        taints = {"taints": self.write_arguments()}
        return taints | ({"overwrite": True} if self.parameters.overwrite else {})

    def check_parameters(self) -> None:
        parameters = self.parameters
        if not parameters.add and not parameters.remove:
            message = "No taint is given. For example, use dedicated=db:NoSchedule."
            raise RejectedError("Invalid", message)
        times = Counter((each.key, each.effect) for each in parameters.add)
        for removal in parameters.remove:
            if any(_matches(removal, {"key": key, "effect": effect}) for key, effect in times):
                message = f"The taint {_named(removal)} cannot be both added and removed."
                raise RejectedError("Invalid", f"{message} Choose one.")
        for (key, effect), count in times.items():
            if count > 1:
                message = f"The taint {_label((key, effect))} appears twice; specify it once."
                raise RejectedError("Invalid", message)

    def check(self, live: JsonObject) -> None:
        """Like kubectl, reject removing a missing taint, or changing one without overwrite."""
        super().check(live)
        parameters, now = self.parameters, _taints(live)
        where = self.one.described
        for removal in parameters.remove:
            found = [taint for taint in now.values() if _matches(removal, taint)]
            if not found:
                raise RejectedError("Invalid", f"{where} has no taint {_named(removal)}.")
            for taint in found:
                value = taint.get("value") or ""
                if removal.value is not None and removal.value != value:
                    message = f"{where} has {_described(taint)}, not the value {removal.value}."
                    raise RejectedError("Invalid", message)
        for added in parameters.add:
            old = now.get((added.key, added.effect))
            if old and not parameters.overwrite and (old.get("value") or "") != added.value:
                raise RejectedError(
                    "Invalid",
                    f"{where} has the taint {_described(old)}; set overwrite: true (--overwrite) "
                    "to change its value.",
                )

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before, after = _taints(live), _afterwards(self, live)
        return tuple(
            Change(
                field=f"spec.taints[{_label(key)}]",
                before=_value(before.get(key)),
                after=_value(after.get(key)),
            )
            for key in dict.fromkeys((*before, *after))
            if before.get(key) != after.get(key)
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Return the patch with the node's new list of taints. As in kubectl, added ones lead."""
        taints = _afterwards(self, live)
        added = {key: taints[key] for key in ((t.key, t.effect) for t in self.parameters.add)}
        return {"spec": {"taints": list((added | taints).values())}}

    def undo(self, live: JsonObject) -> Operation | None:
        before, after = _taints(live), _afterwards(self, live)
        back = [taint for key, taint in before.items() if after.get(key) != taint]
        gone = [key for key in after if key not in before]
        if not back and not gone:
            return None
        undo = {
            "add": [
                {"key": each["key"], "value": each.get("value") or "", "effect": each["effect"]}
                for each in back
            ],
            "remove": [{"key": key, "effect": effect} for key, effect in gone],
            "overwrite": any((each["key"], each["effect"]) in after for each in back),
        }
        try:
            parameters = TaintNodeParameters.model_validate(undo)
        except ValidationError:  # There are too many taints, or an old one is invalid.
            return None
        return self.having(parameters)

    def summary(self, live: JsonObject) -> str:
        before, after = _taints(live), _afterwards(self, live)
        added = [_described(each) for key, each in after.items() if before.get(key) != each]
        removed = [_described(each) for key, each in before.items() if key not in after]
        parts = [f"add {', '.join(added)}"] if added else []
        parts += [f"remove {', '.join(removed)}"] if removed else []
        where = self.one.described
        return (
            f"Taints of {where}: {'; '.join(parts)}"
            if parts
            else f"{where} already has these taints"
        )

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return Progress("done", f"{planned.described} has its new taints")


def _evicting(operation: TaintNode) -> list[Taint]:
    return [each for each in operation.parameters.add if each.effect == "NoExecute"]


def _written(taint: Taint | TaintRemoval) -> str:
    value = f"={taint.value}" if taint.value else ""
    return f"{taint.key}{value}" + (f":{taint.effect}" if taint.effect else "")


def _taints(live: JsonObject) -> dict[_Key, JsonObject]:
    taints = listed(part(live, "spec"), "taints")
    return {(each.get("key", ""), each.get("effect", "")): each for each in taints}


def _afterwards(operation: TaintNode, live: JsonObject) -> dict[_Key, JsonObject]:
    """The node's taints after the operation. Unchanged ones keep their ``timeAdded``."""
    parameters = operation.parameters
    taints = {
        key: taint
        for key, taint in _taints(live).items()
        if not any(_matches(removal, taint) for removal in parameters.remove)
    }
    for added in parameters.add:
        key = (added.key, added.effect)
        if key not in taints or (taints[key].get("value") or "") != added.value:
            taints[key] = {"key": added.key, "value": added.value, "effect": added.effect}
    return taints


def _matches(removal: TaintRemoval, taint: JsonObject) -> bool:
    is_effect = removal.effect in (None, taint.get("effect"))
    return removal.key == taint.get("key") and is_effect


def _value(taint: JsonObject | None) -> str | None:
    return None if taint is None else _described(taint)


def _described(taint: JsonObject) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return clip(f"{taint.get('key')}{value}:{taint.get('effect')}", _LONGEST)


def _named(removal: TaintRemoval) -> str:
    return clip(removal.key + (f":{removal.effect}" if removal.effect else ""), _LONGEST)


def _label(key: _Key) -> str:
    return clip(":".join(key), _LONGEST)
