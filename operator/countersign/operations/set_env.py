"""SetEnv: set and remove environment variables of containers, like ``kubectl set env``."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pydantic import Field, ValidationError, field_validator

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.pod_template import (
    Container,
    OnlyContainer,
    TemplateOperation,
    containers_patch,
    find_containers,
    scope_described,
)
from countersign.operations.model import phrases
from countersign.operations.model.change import HIDDEN, Change, compact
from countersign.operations.model.command import Command
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import Operation, Unmet, register
from countersign.operations.model.parameters import (
    LONGEST_TEXT,
    MAX_ITEMS,
    PAIR,
    Parameters,
    read_pairs,
    several_lines,
    strings,
    write_pairs,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.harmless import is_harmless
from countersign.operations.objects.secrets import contains_secret
from countersign.text.untrusted import clip

_NAME_PATTERN = r"^[-._a-zA-Z][-._a-zA-Z0-9]*$"
_NAME = re.compile(r"[-._a-zA-Z][-._a-zA-Z0-9]{0,252}")


class SetEnvParameters(Parameters):
    """Parameters of SetEnv."""

    put: dict[str, str] = Field(
        default_factory=dict,
        alias="set",
        description="Environment variables to set, with their new values.",
        max_length=MAX_ITEMS,
        json_schema_extra={"additionalProperties": several_lines(LONGEST_TEXT)},
    )
    remove: tuple[str, ...] = Field(
        default=(),
        description="Names of the environment variables to remove.",
        max_length=MAX_ITEMS,
        json_schema_extra={"items": strings(_NAME_PATTERN, 253)},
    )
    container: OnlyContainer = None

    _sorted = field_validator("remove")(lambda value: tuple(sorted(set(value))))


@register
class SetEnv(TemplateOperation):
    """Changes entries of ``env``. Old values are hidden unless they are plainly harmless."""

    parameters: SetEnvParameters = Field(alias="setEnv")

    headline = Phrase("Set the environment of {name}")
    example = {"set": {"NAME": "value"}}
    kinds = (*WORKLOADS, "CronJob")
    command = Command(
        "set env", arguments=PAIR, all="with the flag", without_effect={"overwrite": ("", "true")}
    )

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        """Read ``NAME=value`` and ``NAME-``."""
        if "-" in words:
            message = (
                "- reads standard input, which is not available to the operator. Write NAME=value."
            )
            raise RejectedError("Unsupported", message)
        parameters = read_pairs(words, "name")
        _check_order(dict(word.split("=", 1) for word in words if "=" in word))
        return parameters

    def write_arguments(self) -> list[str]:
        return write_pairs(self.parameters.put, self.parameters.remove)

    def flat_parameters(self) -> dict[str, Any]:
        env = {**self.parameters.put, **dict.fromkeys(self.parameters.remove)}
        container = self.parameters.container
        return {"env": env} | ({} if container is None else {"container": container})

    def check_parameters(self) -> None:
        parameters = self.parameters
        names = [*parameters.put, *parameters.remove]
        if not names:
            raise RejectedError("Invalid", "SetEnv has no variables; specify set: {NAME: value}.")
        for name in names:
            if not _NAME.fullmatch(name):
                message = (
                    f"{clip(name, 64)!r} is not a valid variable name; use letters, digits, _, - "
                    "and dots."
                )
                raise RejectedError("Invalid", message)
        for name, value in parameters.put.items():
            if len(value) > LONGEST_TEXT:
                message = f"The value of {name} is longer than {LONGEST_TEXT} characters."
                raise RejectedError("Invalid", f"{message} Put it into a ConfigMap.")
        both = sorted(set(parameters.put) & set(parameters.remove))
        if both:
            message = f"{', '.join(both[:8])} cannot be both set and removed; choose one."
            raise RejectedError("Invalid", message)

    def check(self, live: JsonObject) -> None:
        parameters = self.parameters
        super().check(live)
        for container in find_containers(self, live, parameters.container):
            times = Counter(str(entry.get("name")) for entry in _env(container))
            for name in sorted(parameters.put):
                if times[name] > 1:  # A merge patch would change only one of them.
                    message = (
                        f"Container {container.name} of {self.one.described} has {name} "
                        f"{times[name]} times; remove it first, then set it."
                    )
                    raise RejectedError("Invalid", clip(message))

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        return tuple(
            change
            for container, edits in _edits(self, live)
            for edit in edits
            for change in edit.changes(f"{container.field}.env")
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        edited = _edits(self, live)
        parts = [(container, _forward_patch(container, edits)) for container, edits in edited]
        return containers_patch(self.one.kind, parts)

    def undo(self, live: JsonObject) -> Operation | None:
        """Return the SetEnv that restores the old values; None if that would not be exact.

        It is exact only for plain values of one container, and if no variable is removed: a removed
        variable would come back at the end of the list. All values have to be harmless, because the
        plan of the undo must show that the new ones are still there.
        """
        edited = _edits(self, live)
        if len(edited) != 1:
            return None
        [(container, edits)] = edited
        for edit in edits:
            are_shown = not edit.hidden and is_harmless(edit.name, edit.after or "")
            if edit.source or edit.after is None or not are_shown:
                return None
        return _set(self, container.name, {edit.name: edit.value for edit in edits})

    def unmet(self, planned: Sequence[Change], live: JsonObject) -> Unmet | None:
        """Return each planned field that lacks its planned value, with its present value.

        The base method reports every hidden value, because it cannot compare those. This one leaves
        out the variables that have the requested value. Returns None if the plan has no values to
        compare.
        """
        met = {
            FieldPath.parse(f"{container.field}.env[{edit.name}].value")
            for container, edits in _edits(self, live)
            for edit in edits
            if edit.value == edit.after
        }
        unmet = super().unmet(planned, live)
        return unmet and {field: value for field, value in unmet.items() if field not in met}

    def summary(self, live: JsonObject) -> str:
        parameters, edited = self.parameters, _edits(self, live)
        scope = scope_described(self, parameters.container)
        if not edited:
            return f"The environment of {scope} is already up to date"
        put, removed = ", ".join(sorted(parameters.put)), ", ".join(parameters.remove)
        parts = [f"set {put}"] if put else []
        parts += [f"remove {removed}"] if removed else []
        text = " and ".join(parts)
        return f"{text[0].upper()}{text[1:]} in {scope}"

    def title(self, planned: PlannedChange) -> Phrase:
        keys = {phrases.last_key(each) for each in planned.changes}
        if len(keys) > 1:
            return Phrase("Change {count} variables of {name}").of(count=len(keys))
        if not keys:
            return self.headline
        if all(each.after is None for each in planned.changes):
            return Phrase("Remove {key} from {name}").of(key=keys.pop())
        return Phrase("Set {key} of {name}").of(key=keys.pop())


type _Edited = list[tuple[Container, list[Edit]]]


def _edits(operation: SetEnv, live: JsonObject) -> _Edited:
    """Return each container whose environment changes, with the edits of its variables."""
    parameters = operation.parameters
    found = find_containers(operation, live, parameters.container)
    edited = [(container, _container_edits(parameters, container)) for container in found]
    return [each for each in edited if each[1]]


def _set(operation: SetEnv, container: str, values: dict[str, str | None]) -> Operation | None:
    """A SetEnv operation; None removes a variable. Returns None if there are too many or long."""
    put = {name: value for name, value in values.items() if value is not None}
    if any(len(value) > LONGEST_TEXT for value in put.values()):
        return None
    removed = tuple(name for name, value in values.items() if value is None)
    try:
        parameters = SetEnvParameters(put=put, remove=removed, container=container)
    except ValidationError:
        return None
    return operation.having(parameters)


@dataclass(frozen=True)
class Edit:
    """A variable that changes: its present entry, and its new value (None: it is removed)."""

    name: str
    before: JsonObject | None
    after: str | None

    @property
    def source(self) -> JsonObject | None:
        """The present ``valueFrom``."""
        return (self.before or {}).get("valueFrom")

    @property
    def value(self) -> str | None:
        """The present value, which the API server omits if it is empty."""
        if self.before is None or self.source is not None:
            return None
        return str(self.before.get("value") or "")

    @property
    def hidden(self) -> bool:
        """Whether the present value may be a secret, and must be neither shown nor stored."""
        return self.value is not None and not is_harmless(self.name, self.value)

    @property
    def is_change(self) -> bool:
        """A password always counts as changed, or plans would reveal whether a guess is right."""
        return self.value != self.after or contains_secret({self.name: self.value})

    def changes(self, field: str) -> Iterator[Change]:
        if self.source is not None:
            yield Change(field=f"{field}[{self.name}].valueFrom", before=compact(self.source))
        if self.value is not None or self.after is not None:
            change = Change(
                field=f"{field}[{self.name}].value", before=self.value, after=self.after
            )
            yield change.hiding(HIDDEN, self.after) if self.hidden else change

    def forward(self) -> JsonObject:
        """The entry of a strategic merge patch that makes the change."""
        if self.after is None:
            return {"name": self.name, "$patch": "delete"}
        # The API server rejects an entry with both value and valueFrom.
        removed = {} if self.source is None else {"valueFrom": None}
        return {"name": self.name, "value": self.after, **removed}


def _check_order(typed: dict[str, str]) -> None:
    """New variables are added in alphabetical order, and a value can use only earlier ones."""
    position = {name: index for index, name in enumerate(typed)}
    for name, value in typed.items():
        for used in position.keys() & re.findall(r"\$\(([\w.-]+)\)", value):
            if (position[used] < position[name]) != (used < name):
                message = f"{name} uses {used}, so their order matters. Set them in two commands."
                raise RejectedError("Unsupported", message)


def _container_edits(parameters: SetEnvParameters, container: Container) -> list[Edit]:
    """The variables of a container that change."""
    now = {str(entry.get("name")): entry for entry in _env(container)}
    put = [Edit(name, now.get(name), value) for name, value in sorted(parameters.put.items())]
    removed = [Edit(name, now[name], None) for name in parameters.remove if name in now]
    return [edit for edit in put if edit.is_change] + removed


def _forward_patch(container: Container, edits: Sequence[Edit]) -> JsonObject:
    """The part of a strategic merge patch that changes one container."""
    removed = {edit.name for edit in edits if edit.after is None}
    order = [name for name in _names(container) if name not in removed]
    order += [edit.name for edit in edits if edit.before is None]
    return _ordered({edit.name: edit.forward() for edit in edits}, order)


def _ordered(entries: dict[str, JsonObject], order: list[str]) -> JsonObject:
    """Add the order of the variables to a patch, because a variable can only use earlier ones.

    Without ``$setElementOrder``, the API server would put new variables first.
    """
    sorted_entries = [entries[name] for name in dict.fromkeys(order) if name in entries]
    sorted_entries += [entry for name, entry in entries.items() if name not in order]
    return {"env": sorted_entries, "$setElementOrder/env": [{"name": name} for name in order]}


def _env(container: Container) -> list[JsonObject]:
    return list(container.body.get("env") or [])


def _names(container: Container) -> list[str]:
    return [str(entry.get("name")) for entry in _env(container)]
