"""Compares what the pods of a workload can do before and after a change."""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Iterator
from copy import deepcopy
from dataclasses import dataclass, replace
from functools import cache, cached_property

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.impact.pods import data, settings
from countersign.operations.impact.pods.power import (
    OTHER_IMAGE,
    Container,
    Key,
    Power,
    containers_of,
    short,
)
from countersign.operations.model.change import compact
from countersign.operations.model.images import repository_of

_PLAIN_POD: JsonObject = {"spec": {"containers": [{}]}}


@dataclass(frozen=True)
class _Pod:
    """The powers of a pod template. ``claim_templates`` name the claims of a StatefulSet."""

    template: JsonObject
    claim_templates: Collection[str] = ()

    @cached_property
    def volumes(self) -> dict[str, data.Volume]:
        return data.volumes_of(self.template, self.claim_templates)

    @cached_property
    def devices(self) -> dict[str, Power]:
        return data.devices(self.template)

    @cached_property
    def shared(self) -> list[Power]:
        """The powers that belong to the pod as a whole."""
        of_volumes = (*volume.powers for volume in self.volumes.values())
        of_settings = settings.settings_of_pod(self.template)
        of_data = (*data.pull_secrets(self.template), *of_volumes, *self.devices.values())
        return [*of_settings, *of_data]

    def of(self, container: Container) -> list[Power]:
        """Return the powers of one container."""
        return [
            *_without_files(container),
            *data.mounts(container, self.volumes),
            *data.used_devices(container, self.devices),
            _image(container),
        ]


def powers_of_new_object(template: JsonObject) -> list[Power]:
    """Return what the pods of a new workload can do that a pod without any settings cannot.

    There are no earlier images to compare with, and the volumes stand for their mounts.
    """
    had = _keys_of_plain_pod()
    own = (*_without_files(container) for container in containers_of(template))
    powers = (*own, *_Pod(template).shared)
    return [power for power in powers if power.danger != OTHER_IMAGE and not power.is_among(had)]


def stays_within(template: JsonObject, other: JsonObject) -> bool:
    """Whether pods have no access or repository beyond those of another template.

    What a pod without any settings can do does not count, because anyone can create one.
    """
    anyones, gained = (
        _keys_of_plain_pod(),
        _gained_powers(with_new_names(other, template), template),
    )
    return all(power.is_among(anyones) for power in gained)


def _keys_of_plain_pod() -> set[Key]:
    return _keys((*_Pod(_PLAIN_POD).shared, *_without_files(next(containers_of(_PLAIN_POD)))))


def changed_powers(
    before: JsonObject, after: JsonObject, claim_templates: Collection[str] = ()
) -> list[Power]:
    """Return what pods can do with the template ``after``, and could not with ``before``.

    A container is compared with the one of its name, so call ``with_new_names`` first. One that is
    added is compared with the least that the others have, but can use the image or the user of
    any of them. Claims that the pods lose are included, because their data is then missing.
    """
    lost = _lost_claims(_Pod(before, claim_templates), _Pod(after, claim_templates))
    return [*_gained_powers(before, after, claim_templates), *lost]


def _gained_powers(
    before: JsonObject, after: JsonObject, claim_templates: Collection[str] = ()
) -> list[Power]:
    old, new = _Pod(before, claim_templates), _Pod(after, claim_templates)
    containers = list(containers_of(before)) or containers_of(_PLAIN_POD)
    had = {container.name: _keys(old.of(container)) for container in containers}
    anywhere = _keys(old.shared).union(*had.values())

    @cache
    def have_all(keys: tuple[Key, ...]) -> bool:
        return all(not own.isdisjoint(keys) for own in had.values())

    def gained_by(container: Container) -> Iterator[Power]:
        for power in new.of(container):
            if container.name in had:
                if not power.is_among(had[container.name]):
                    yield power
                continue
            is_shared_choice = power.is_choice and power.key in anywhere
            if not (is_shared_choice or have_all((power.key, *power.greater))):
                # It can have a power because it lacks a field. Its image then stands for it.
                yield replace(power, fields=(*power.fields, container.path("image")))

    gained = [*gained_by(container) for container in containers_of(after)]
    gained += (power for power in new.shared if not power.is_among(anywhere))
    return gained


def _without_files(container: Container) -> list[Power]:
    return [*settings.settings_of_container(container), *data.secret_variables(container)]


def _image(container: Container) -> Power:
    repository = _repository(container)
    sentence = f"an image comes from another repository, {short(repository)}"
    fields = (container.path("image"),)
    return Power(("repository", repository), OTHER_IMAGE, sentence, fields, is_choice=True)


def _repository(container: Container) -> str:
    return repository_of(str(container.spec.get("image", "")))


def _keys(powers: Iterable[Power]) -> set[Key]:
    return {power.key for power in powers}


def _lost_claims(old: _Pod, new: _Pod) -> Iterator[Power]:
    kept = {volume.source.get("claimName") for volume in new.volumes.values()}
    for volume in old.volumes.values():
        name = volume.source.get("claimName")
        if name is not None and name not in kept:
            sentence = f"it no longer mounts PersistentVolumeClaim {short(name)}"
            yield from (replace(power, sentence=sentence) for power in volume.powers)


def with_new_names(before: JsonObject, after: JsonObject) -> JsonObject:
    """Return the template ``before``, with removed containers named like those that replace them.

    A new name is matched with a removed container that is otherwise the same, then with one of the
    same image repository, and then with any.
    """
    renamed = deepcopy(before)
    old = {container.name: container for container in containers_of(renamed)}
    new = {container.name: container for container in containers_of(after)}
    removed = {name: container for name, container in old.items() if name not in new}
    added = {name: container for name, container in new.items() if name not in old}
    likenesses: tuple[Callable[[Container], str], ...] = (
        lambda container: compact(container.spec | {"name": ""}),
        _repository,
        lambda _: "",
    )
    for likeness in likenesses:
        alike = defaultdict[str, deque[str]](deque)
        for name, container in removed.items():
            alike[likeness(container)].append(name)
        for name, container in list(added.items()):
            if candidates := alike[likeness(container)]:
                _rename(removed.pop(candidates.popleft()), name)
                del added[name]
    return renamed


def _rename(container: Container, name: str) -> None:
    annotations = part(container.template, "metadata", "annotations")
    if profile := annotations.pop(settings.APPARMOR_ANNOTATION + container.name, None):
        annotations[settings.APPARMOR_ANNOTATION + name] = profile
    container.spec["name"] = name
