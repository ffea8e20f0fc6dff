"""Operations that change the containers of a pod template."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import controller_of
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.operation import Operation
from countersign.operations.model.parameters import CONTAINER_PATTERN, Flag
from countersign.operations.model.roles import ROLLOUTS
from countersign.text.untrusted import clip

ALL = "*"
_LISTS = ("containers", "initContainers")
_NAMES_SHOWN = 16
_MESSAGE = 600
OnlyContainer = Annotated[
    str | None,
    Flag("containers", also=("container",)),
    Field(
        description="Name of the container to change. Defaults to all containers.",
        max_length=63,
        pattern=CONTAINER_PATTERN,
    ),
]


class TemplateOperation(PatchOperation):
    """Changes the containers of a pod template, which starts a rollout."""

    role = ROLLOUTS
    earns_trust = False  # The image, value or quantity differs each time.

    def check(self, live: JsonObject) -> None:
        super().check(live)
        reject_owned_replica_set(self, live)


@dataclass(frozen=True)
class Container:
    """A container or init container: the list that it is in, its path, and its JSON object."""

    list_name: str
    field: str
    body: JsonObject

    @property
    def name(self) -> str:
        return str(self.body.get("name"))


def template_path(kind: str) -> tuple[str, ...]:
    """The path of a kind's pod template; empty for a Pod."""
    if kind == "Pod":
        return ()
    if kind == "CronJob":
        return ("spec", "jobTemplate", "spec", "template")
    return ("spec", "template")


def containers_of(kind: str, live: JsonObject) -> tuple[Container, ...]:
    """All containers, then all init containers."""
    path = (*template_path(kind), "spec")
    spec = part(live, *path)
    return tuple(
        Container(list_name, f"{'.'.join(path)}.{list_name}[{body.get('name')}]", body)
        for list_name in _LISTS
        for body in spec.get(list_name) or []
    )


def find_containers(
    operation: Operation, live: JsonObject, name: str | None
) -> tuple[Container, ...]:
    """The container of that name, or all for ``*`` and None.

    Raises ``RejectedError`` if there is none.
    """
    existing = containers_of(operation.one.kind, live)
    if name in (None, ALL):
        found = existing
    else:
        found = tuple(each for each in existing if each.name == name)
    if not found:
        names = ", ".join(each.name for each in existing[:_NAMES_SHOWN]) or "none"
        more = ", …" if len(existing) > _NAMES_SHOWN else ""
        message = f"{operation.one.described} has no container {name}; it has {names}{more}."
        raise RejectedError("Invalid", clip(message, _MESSAGE))
    return found


def reject_owned_replica_set(operation: Operation, live: JsonObject) -> None:
    """Raise ``RejectedError`` for a ReplicaSet whose owner would revert the change."""
    owner = controller_of(live)
    if operation.one.kind == "ReplicaSet" and owner:
        name = clip(f"{owner.get('kind')} {owner.get('name')}", _MESSAGE // 2)
        raise RejectedError(
            "Invalid", f"{operation.one.described} belongs to {name}; change the owner instead."
        )


def containers_patch(kind: str, parts: Iterable[tuple[Container, JsonObject]]) -> JsonObject:
    """A strategic merge patch that merges each JSON object into its container."""
    spec: JsonObject = {}
    for container, body in parts:
        spec.setdefault(container.list_name, []).append({"name": container.name, **body})
    patch: JsonObject = {"spec": spec}
    for key in reversed(template_path(kind)):
        patch = {key: patch}
    return patch


def scope_described(operation: Operation, container: str | None) -> str:
    """Name the containers for a sentence: ``container web of Deployment shop/web``."""
    which = "all containers" if container in (None, ALL) else f"container {container}"
    return f"{which} of {operation.one.described}"
