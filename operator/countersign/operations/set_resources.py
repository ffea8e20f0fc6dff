"""SetResources: change limits and requests of containers, like ``kubectl set resources``."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Annotated

from pydantic import Field, ValidationError

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.field_titles import quantities_title
from countersign.operations.bases.pod_template import (
    Container,
    OnlyContainer,
    TemplateOperation,
    containers_patch,
    find_containers,
    scope_described,
)
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.field_path import field_path
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.parameters import MAX_ITEMS, Flag, Parameters, strings
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.workloads import WORKLOADS
from countersign.operations.objects.quantities import LONGEST, amount, same
from countersign.text.untrusted import clip

_NAME = re.compile(r"[a-zA-Z0-9]([-._/a-zA-Z0-9]{0,315}[a-zA-Z0-9])?")
QUANTITY = r"^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$"
_Resources = dict[str, dict[str, str | None]]
"""A container's ``resources``; in a patch, None removes a quantity."""


def read_quantities(text: str) -> dict[str, str]:
    """Read ``cpu=500m,memory=1Gi``."""
    quantities: dict[str, str] = {}
    for pair in text.split(","):
        name, is_pair, quantity = pair.partition("=")
        if not is_pair or name in quantities:
            message = f'"{clip(pair, 40)}" is not a RESOURCE=QUANTITY pair, or appears twice.'
            raise RejectedError("Invalid", f"{message} For example, use cpu=500m,memory=1Gi.")
        quantities[name] = _usual(quantity)
    return quantities


def _usual(quantity: str) -> str:
    """Spell ``.5``, ``1.`` and ``5e-1`` as the CRD allows them: ``0.5``, ``1`` and ``0.5``."""
    if re.fullmatch(r"([0-9]+\.?[0-9]*|\.[0-9]+)[eE][+-][0-9]{1,2}", quantity):
        quantity = f"{Decimal(quantity):f}"
    return re.sub(r"\.(?![0-9])", "", re.sub(r"^\.(?=[0-9])", "0.", quantity))


@dataclass(frozen=True)
class _Edit:
    """A quantity that changes or is removed; ``field`` is ``limits`` or ``requests``."""

    field: str
    resource: str
    before: str | None
    after: str | None


class SetResourcesParameters(Parameters):
    """Parameters of SetResources."""

    limits: Annotated[dict[str, str], Flag("limits", read=read_quantities)] = Field(
        default_factory=dict,
        description="Resource limits to set, for example {cpu: 500m, memory: 1Gi}. An empty "
        "string removes a limit.",
        max_length=MAX_ITEMS,
        json_schema_extra={"additionalProperties": strings(QUANTITY, LONGEST)},
    )
    requests: Annotated[dict[str, str], Flag("requests", read=read_quantities)] = Field(
        default_factory=dict,
        description="Resource requests to set, for example {cpu: 250m, memory: 512Mi}. An empty "
        "string removes a request.",
        max_length=MAX_ITEMS,
        json_schema_extra={"additionalProperties": strings(QUANTITY, LONGEST)},
    )
    container: OnlyContainer = None


@register
class SetResources(TemplateOperation):
    """Sets quantities. Like in kubectl, 0 is a quantity and does not remove the limit.

    An empty quantity removes it, so that the same operation can undo a change. kubectl has no
    equivalent.
    """

    parameters: SetResourcesParameters = Field(alias="setResources")

    headline = Phrase("Set the resources of {name}")
    example = {"limits": {"memory": "1Gi"}}
    kinds = (*WORKLOADS, "CronJob")
    command = Command(
        "set resources",
        all="with the flag",
        sentences={
            "{object} --limits=memory={memory} --containers={container}": (
                "_BA target (_in? _container)? _DE? _MEMORY_LIMIT (_SET | _UPDATE) _to memory",
                "(_SET | _UPDATE) target (_in? _container)? _DE? _MEMORY_LIMIT _to memory",
            )
        },
    )

    def check_parameters(self) -> None:
        parameters = self.parameters
        quantities = [*parameters.limits.items(), *parameters.requests.items()]
        if not quantities:
            message = "No limits or requests are specified. For example, use memory=1Gi."
            raise RejectedError("Invalid", message)
        for resource, quantity in quantities:
            if not _NAME.fullmatch(resource):
                message = f'"{clip(resource, 64)}" is not a valid resource name, such as cpu.'
                raise RejectedError("Invalid", message)
            if not _is_quantity(quantity):
                message = f'"{clip(quantity, 64)}" is not a valid quantity, such as 500m or 1Gi.'
                raise RejectedError("Invalid", message)

    def check(self, live: JsonObject) -> None:
        super().check(live)
        find_containers(self, live, self.parameters.container)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        return tuple(
            Change(
                field=field_path(f"{container.field}.resources.{edit.field}", edit.resource),
                before=edit.before,
                after=edit.after,
            )
            for container, edits in _edits(self, live)
            for edit in edits
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        parts = [
            (container, {"resources": _resources((each, each.after) for each in edits)})
            for container, edits in _edits(self, live)
        ]
        return containers_patch(self.one.kind, parts)

    def undo(self, live: JsonObject) -> Operation | None:
        """Return the SetResources that restores the old values; None unless one container changes.

        An undo for all containers would include those that are added later.
        """
        if len(edited := _edits(self, live)) != 1:
            return None
        [(container, edits)] = edited
        return _set(self, container.name, _resources((edit, edit.before) for edit in edits))

    def summary(self, live: JsonObject) -> str:
        scope = scope_described(self, self.parameters.container)
        if not _edits(self, live):
            return f"The resources of {scope} are already up to date"
        quantities = ", ".join(
            f"{field} {name}={value or 'none'}" for field, name, value in _wanted(self)
        )
        return f"Set resources of {scope}: {quantities}"

    def title(self, planned: PlannedChange) -> Phrase:
        return quantities_title(planned.changes) or self.headline

    def title_without_plan(self) -> Phrase:
        requested = [
            Change(field=field_path(f"resources.{field}", resource), after=quantity or None)
            for field, resource, quantity in _wanted(self)
        ]
        return quantities_title(requested) or self.headline


def _wanted(operation: SetResources) -> Iterator[tuple[str, str, str]]:
    """Yield each requested quantity, as in ``("limits", "memory", "1Gi")``."""
    parameters = operation.parameters
    for field, quantities in (("limits", parameters.limits), ("requests", parameters.requests)):
        for resource, quantity in sorted(quantities.items()):
            yield field, resource, quantity


def _edits(operation: SetResources, live: JsonObject) -> list[tuple[Container, list[_Edit]]]:
    """Return each container whose resources change, with the edits of its quantities."""
    found = find_containers(operation, live, operation.parameters.container)
    edits = [(container, list(_container_edits(operation, container))) for container in found]
    return [each for each in edits if each[1]]


def _container_edits(operation: SetResources, container: Container) -> Iterator[_Edit]:
    for field, resource, quantity in _wanted(operation):
        before = part(container.body, "resources", field).get(resource)
        before = None if before is None else str(before)
        if not same(before or "", quantity):
            yield _Edit(field, resource, before, quantity or None)


def _resources(quantities: Iterator[tuple[_Edit, str | None]]) -> _Resources:
    resources: _Resources = {}
    for edit, quantity in quantities:
        resources.setdefault(edit.field, {})[edit.resource] = quantity
    return resources


def _set(operation: SetResources, container: str, resources: _Resources) -> Operation | None:
    """A SetResources operation; None if one of the quantities is invalid."""
    old = {
        field: {name: quantity or "" for name, quantity in quantities.items()}
        for field, quantities in resources.items()
    }
    if not all(_is_quantity(each) for quantities in old.values() for each in quantities.values()):
        return None
    try:
        parameters = SetResourcesParameters.model_validate({**old, "container": container})
    except ValidationError:
        return None
    return operation.having(parameters)


def _is_quantity(text: str) -> bool:
    """Whether the CRD allows the text, and its exponent has at most two digits."""
    return not text or (re.fullmatch(QUANTITY, text) is not None and amount(text) is not None)
