"""SetImage: change the images of containers, like ``kubectl set image``."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from pydantic import Field, ValidationError, field_validator

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.pod_template import (
    ALL,
    Container,
    TemplateOperation,
    containers_of,
    containers_patch,
    find_containers,
)
from countersign.operations.model.change import Change
from countersign.operations.model.command import Command
from countersign.operations.model.images import split_image
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.parameters import (
    CONTAINER_PATTERN,
    MAX_ITEMS,
    PAIR,
    Parameters,
    read_pairs,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.workloads import WORKLOADS
from countersign.schema.models import LeanModel
from countersign.text.untrusted import clip

_IMAGE = re.compile(
    r"""(?:[A-Za-z0-9](?:[-A-Za-z0-9.]*[A-Za-z0-9])?(?::[0-9]{1,5})?/)?  # registry
        [a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*
        (?:/[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*)*
        (?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?
        (?:@sha256:[0-9a-f]{64})?""",
    re.ASCII | re.VERBOSE,
)


class ContainerImage(LeanModel):
    """The new image of one container."""

    container: str = Field(
        description="Name of the container or init container, or * for all.",
        min_length=1,
        max_length=63,
        pattern=CONTAINER_PATTERN,
    )
    image: str = Field(
        description="The new image reference.", min_length=1, max_length=512, pattern=r"^[!-~]+$"
    )


class SetImageParameters(Parameters):
    """Parameters of SetImage."""

    images: tuple[ContainerImage, ...] = Field(
        description="The new images, one per container.", min_length=1, max_length=MAX_ITEMS
    )

    @field_validator("images")
    @classmethod
    def _in_order(cls, images: tuple[ContainerImage, ...]) -> tuple[ContainerImage, ...]:
        if len({each.container for each in images}) < len(images):
            raise ValueError("a container is named twice")
        return tuple(sorted(images, key=lambda each: each.container))


@register
class SetImage(TemplateOperation):
    """Sets the image of single containers, or of all containers and init containers (``*``)."""

    parameters: SetImageParameters = Field(alias="setImage")

    headline = Phrase("Set the images of {name}")
    example = {"images": [{"container": "web", "image": "web:2"}]}
    kinds = (*WORKLOADS, "Pod", "CronJob")
    command = Command(
        "set image",
        all="with the flag",
        arguments=PAIR,
        sentences={
            "{object} {container}={image}": (
                '(_SET | _UPDATE) _IMAGE "of" _CONTAINER container _of_target _to_image',
                "(_SET | _UPDATE) _CONTAINER container _IMAGE _of_target _to_image",
                "(_SET | _UPDATE) target _in? _container _DE? _IMAGE _to_image",
                "_BA target _in? _container _DE? _IMAGE (_SET | _UPDATE) _to_image",
            )
        },
    )

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        """Read ``CONTAINER=IMAGE``."""
        pairs = read_pairs(words, "container")
        if pairs["remove"] or "" in pairs["set"].values():
            raise RejectedError("Invalid", "There is no image to set. Write CONTAINER=IMAGE.")
        images = [{"container": name, "image": image} for name, image in pairs["set"].items()]
        return {"images": images}

    def write_arguments(self) -> list[str]:
        return [f"{each.container}={each.image}" for each in self.parameters.images]

    def flat_parameters(self) -> dict[str, Any]:
        images = {each.container: each.image for each in self.parameters.images}
        if len(images) > 1:
            return {"images": images}
        [(container, image)] = images.items()
        return {"container": container, "image": image}

    def check_parameters(self) -> None:
        parameters = self.parameters
        if len(parameters.images) > 1 and any(each.container == ALL for each in parameters.images):
            message = "* selects all containers; do not combine it with container names."
            raise RejectedError("Invalid", message)
        for each in parameters.images:
            if not _IMAGE.fullmatch(each.image):
                message = (
                    f'"{clip(each.image, 64)}" is not a valid image reference. For example, use '
                    "web:2."
                )
                raise RejectedError("Invalid", message)

    def check(self, live: JsonObject) -> None:
        super().check(live)
        for each in self.parameters.images:
            find_containers(self, live, each.container)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        return tuple(
            Change(field=f"{container.field}.image", before=old, after=new)
            for container, old, new in _edits(self, live)
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        parts = [(container, {"image": new}) for container, _, new in _edits(self, live)]
        return containers_patch(self.one.kind, parts)

    def undo(self, live: JsonObject) -> Operation | None:
        old = [
            {"container": container.name, "image": image}
            for container, image, _ in _edits(self, live)
        ]
        try:
            parameters = SetImageParameters.model_validate({"images": old})
        except ValidationError:  # A container had no image, or there are too many containers.
            return None
        return self.having(parameters)

    def summary(self, live: JsonObject) -> str:
        edits = _edits(self, live)
        if not edits:
            return f"{self.one.described} already has these images"
        images = ", ".join(f"{container.name} to {new}" for container, _, new in edits)
        return f"Set images of {self.one.described}: {images}"

    def title(self, planned: PlannedChange) -> Phrase:
        """Return the step's title, with the new image if only one container changes.

        The repository is left out only if it stays the same, because approvers must notice another.
        """
        if len(planned.changes) != 1:
            return self.headline
        [change] = planned.changes
        (old, _), (new, version) = split_image(change.before or ""), split_image(change.after or "")
        if old == new and version:
            return Phrase("Update the image of {name} to {version}").of(version=version)
        return Phrase("Replace the image of {name} with {image}").of(image=change.after)


def _edits(operation: SetImage, live: JsonObject) -> list[tuple[Container, str | None, str]]:
    """The containers whose image changes, with the old and the new image.

    They are in their present order, because a strategic merge patch would reorder them.
    """
    images = {each.container: each.image for each in operation.parameters.images}
    edits = []
    for container in containers_of(operation.one.kind, live):
        old, new = container.body.get("image"), images.get(container.name, images.get(ALL))
        if new is not None and new != old:
            edits.append((container, old, new))
    return edits
