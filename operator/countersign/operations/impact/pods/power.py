"""``Power``: one thing that a pod or a container can do."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.model.field_path import Element, Keys
from countersign.text.untrusted import clip

CONTAINER_LISTS = ("initContainers", "containers", "ephemeralContainers")
_NAME_LIMIT = 128

Key = tuple[object, ...]


class DangerName(NamedTuple):
    """Identifies the rule in ``dangers.py`` that gives a new power its risk and its headline."""

    reason: str
    variant: str | None = None


ACCESS, SECRET, CLAIM = DangerName("Access"), DangerName("Access", "Secret"), DangerName("Claim")
OTHER_IMAGE = DangerName("OtherImage")


@dataclass(frozen=True)
class Power:
    """One thing that a pod or a container can do.

    ``key`` identifies it whatever the names of containers and volumes are, and wherever it is set.
    ``greater`` are the keys of the powers that include it, as writing a folder includes reading it.
    ``sentence`` is the reason for the risk if the power is new. ``fields`` are the places in the
    pod template that can give it, the most specific one first. ``is_choice`` is true for a value
    of which each container needs one, and of which none is the least, such as its image.
    """

    key: Key
    danger: DangerName
    sentence: str
    fields: tuple[Keys, ...]
    greater: tuple[Key, ...] = ()
    is_choice: bool = False

    def is_among(self, keys: Collection[Key]) -> bool:
        """Whether something that has the powers with these keys can already do this."""
        return any(key in keys for key in (self.key, *self.greater))


@dataclass(frozen=True)
class Container:
    """A container of any type. ``template`` has the metadata and the spec of its pod."""

    template: JsonObject
    list_name: str
    spec: JsonObject

    @property
    def name(self) -> str:
        return str(self.spec.get("name", ""))

    @property
    def described(self) -> str:
        """Its name for a sentence."""
        return short(self.name)

    @property
    def pod(self) -> JsonObject:
        """The spec of its pod."""
        return part(self.template, "spec")

    def path(self, *keys: str) -> Keys:
        """Return the path of one of its fields in the pod template."""
        return ("spec", self.list_name, Element(self.name), *keys)


def containers_of(template: JsonObject) -> Iterator[Container]:
    for list_name in CONTAINER_LISTS:
        for spec in listed(part(template, "spec"), list_name):
            yield Container(template, list_name, spec)


def short(value: object) -> str:
    """Shorten a name or a path that a requester has chosen, for a sentence."""
    return clip(str(value), _NAME_LIMIT)
