"""The powers that come from what a pod can use: Secrets, volumes, devices and the node's files."""

import posixpath
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part
from countersign.operations.impact.pods.power import (
    ACCESS,
    CLAIM,
    OTHER_IMAGE,
    SECRET,
    Container,
    DangerName,
    Key,
    Power,
    short,
)
from countersign.operations.model.change import compact
from countersign.operations.model.field_path import Element, Keys
from countersign.operations.model.images import repository_of
from countersign.operations.objects.node_access import path_controls_node, volume_controls_node

_OF_THE_POD_ITSELF = frozenset({"clusterTrustBundle", "configMap", "downwardAPI", "emptyDir"})
"""The sources of volumes that give no access. Any other one does, also one that is added later."""
_READ_ONLY = frozenset({"image", "projected", "secret"})
_DEFAULT_MODE = 0o644
_READ_BY_OTHERS = (0o040, 0o004)
_EXISTING_DATA = ("dataSource", "dataSourceRef", "selector", "volumeName")
"""Without these, the claim of an ephemeral volume gets a new, empty volume."""
_UNDERSTOOD_IN_A_MOUNT = frozenset(
    {"name", "devicePath", "mountPath", "readOnly", "recursiveReadOnly", "subPath", "subPathExpr"}
)
"""Any new value of another field of a mount counts, also of one that is added later."""


class _Use(IntEnum):
    """What a container can do with a mount. Each use includes the lower ones."""

    READ = 0
    WRITE_SUBMOUNTS = 1
    """``readOnly`` alone does not cover what the node has mounted below a path."""
    WRITE = 2


@dataclass(frozen=True)
class Volume:
    """A volume: the type and the fields of its source, and the access that this gives to a pod."""

    kind: str
    source: JsonObject
    powers: Sequence[Power]


def volumes_of(template: JsonObject, claim_templates: Collection[str] = ()) -> dict[str, Volume]:
    """Return the volumes of a pod by their names, with those that a StatefulSet adds to it."""
    volumes = {}
    claims = [
        {"name": name, "persistentVolumeClaim": {"claimName": name}} for name in claim_templates
    ]
    for volume in (*listed(part(template, "spec"), "volumes"), *claims):
        name = str(volume.get("name"))
        for kind in volume.keys() - {"name"}:
            source, path = part(volume, kind), ("spec", "volumes", Element(name), kind)
            if kind == "hostPath":
                is_control = volume_controls_node(part(template, "spec"), volume)
                powers = [_of_host_path(source, path, is_control=is_control)]
            else:
                powers = list(_of_source(kind, source, path))
            volumes[name] = Volume(kind, source, powers)
    return volumes


def _of_source(kind: str, source: JsonObject, path: Keys) -> Iterator[Power]:
    match kind:
        case _ if kind in _OF_THE_POD_ITSELF or _is_empty_claim(kind, source):
            pass
        case "projected":
            mode = {"defaultMode": source.get("defaultMode", _DEFAULT_MODE)}
            for index, entry in enumerate(listed(source, "sources")):
                for inner in entry:
                    at = (*path, "sources", Element(index), inner)
                    yield from _of_source(inner, mode | part(entry, inner), at)
        case "secret":
            yield from _of_secret_volume(source, path)
        case "serviceAccountToken":
            sentence = "its pods get a token of their service account"
            yield Power((kind, source.get("audience")), ACCESS, sentence, (path,))
        case "image":
            repository = repository_of(str(source.get("reference")))
            sentence = f"it mounts an image from the repository {short(repository)}"
            yield Power((kind, repository), OTHER_IMAGE, sentence, ((*path, "reference"),))
        case _:
            yield _of_storage(kind, source, path)


def _is_empty_claim(kind: str, source: JsonObject) -> bool:
    claim = part(source, "volumeClaimTemplate", "spec")
    return kind == "ephemeral" and not any(map(claim.get, _EXISTING_DATA))


def _of_secret_volume(source: JsonObject, path: Keys) -> Iterator[Power]:
    """A volume without ``items`` has all keys. Its modes decide which users can read them."""
    name = source.get("secretName", source.get("name"))
    sentence = f"its pods read Secret {short(name)}"
    for item in listed(source, "items") or [{}]:
        mode = number(item, "mode", number(source, "defaultMode", _DEFAULT_MODE))
        for reader in (None, *(bit for bit in _READ_BY_OTHERS if mode & bit)):
            key, whole = ("secret", name, item.get("key"), reader), ("secret", name, None, reader)
            yield Power(key, SECRET, sentence, (path,), (whole,))


def _of_host_path(source: JsonObject, path: Keys, *, is_control: bool) -> Power:
    """A folder does not include a path in it here, because the kubelet follows symbolic links."""
    folder = posixpath.normpath(str(source.get("path", "/")))
    danger, sentence = _on_node(
        f"it mounts {short(source.get('path'))} of the node", is_control=is_control
    )
    key = ("hostPath", folder, source.get("type") or None)
    return Power(key, danger, sentence, ((*path, "path"), path), (("hostPath", folder, None),))


def _on_node(sentence: str, *, is_control: bool) -> tuple[DangerName, str]:
    if is_control:
        control = f"{sentence}, which can give control of the node"
        return DangerName("HostPath", "NodeControl"), control
    return DangerName("HostPath"), sentence


def _of_storage(kind: str, source: JsonObject, path: Keys) -> Power:
    """Any other source, such as a claim, NFS or a CSI driver. Any field can choose its data."""
    place = compact({key: value for key, value in source.items() if key != "readOnly"})
    key, writable = (kind, place, bool(source.get("readOnly"))), (kind, place, False)
    if kind == "persistentVolumeClaim":
        sentence = f"it mounts PersistentVolumeClaim {short(source.get('claimName'))}"
        return Power(key, CLAIM, sentence, (path,), (writable,))
    danger = SECRET if "secret" in place.lower() else CLAIM
    return Power(key, danger, f"it mounts a volume of the type {short(kind)}", (path,), (writable,))


def pull_secrets(template: JsonObject) -> Iterator[Power]:
    for entry in listed(part(template, "spec"), "imagePullSecrets"):
        name = str(entry.get("name"))
        sentence = f"images are pulled with Secret {short(name)}"
        field = ("spec", "imagePullSecrets", Element(name))
        yield Power(("imagePullSecrets", name), SECRET, sentence, (field,))


def devices(template: JsonObject) -> dict[str, Power]:
    """Return the resource claims of a pod, by the names with which its containers use them."""
    powers = {}
    for entry in listed(part(template, "spec"), "resourceClaims"):
        name, source = str(entry.get("name")), {k: v for k, v in entry.items() if k != "name"}
        sentence = f"its pods get the devices of the resource claim {short(name)}"
        field = ("spec", "resourceClaims", Element(name))
        powers[name] = Power(("devices", compact(source)), ACCESS, sentence, (field,))
    return powers


def used_devices(container: Container, claims: Mapping[str, Power]) -> Iterator[Power]:
    """Yield the resource claims of its pod, or single requests in them, that a container uses."""
    for entry in listed(part(container.spec, "resources"), "claims"):
        if claim := claims.get(name := str(entry.get("name"))):
            key, whole = (claim.key, entry.get("request")), (claim.key, None)
            fields = (container.path("resources", "claims", Element(name)), *claim.fields)
            yield Power(key, ACCESS, claim.sentence, fields, (whole,))


def secret_variables(container: Container) -> Iterator[Power]:
    """Yield the Secrets, or single keys of them, that a container has in its environment."""

    def reading(reference: JsonObject, *field: str) -> Power:
        name = reference.get("name")
        sentence = f"container {container.described} reads Secret {short(name)}"
        key, whole = ("variable", name, reference.get("key")), ("variable", name, None)
        return Power(key, SECRET, sentence, (container.path(*field),), (whole,))

    for index, source in enumerate(listed(container.spec, "envFrom")):
        if "secretRef" in source:
            yield reading(part(source, "secretRef"), "envFrom", Element(index), "secretRef")
    for variable in listed(container.spec, "env"):
        if reference := part(variable, "valueFrom", "secretKeyRef"):
            yield reading(reference, "env", Element(variable.get("name")), "valueFrom")


def mounts(container: Container, volumes: Mapping[str, Volume]) -> Iterator[Power]:
    """Yield the parts of its pod's volumes that a container reads, or also writes."""
    for list_name in ("volumeMounts", "volumeDevices"):
        for mount in listed(container.spec, list_name):
            if volume := volumes.get(name := str(mount.get("name"))):
                field = container.path(list_name, Element(name))
                yield from _of_mount(container, mount, volume, field)
                yield from _of_other_fields(container, mount, volume, field)


def _of_mount(
    container: Container, mount: JsonObject, volume: Volume, field: Keys
) -> Iterator[Power]:
    use, folders = _use(mount, volume), _sub_path(container, mount)
    # The kubelet keeps a subPath inside its volume, so each folder includes those in it.
    parents = [folders[:depth] for depth in range(len(folders) + 1)]
    places = [(parent, other) for parent in parents for other in _Use if other >= use]
    for power in volume.powers:
        danger, sentence = power.danger, _sentence(container, mount, volume, power)
        if volume.kind == "hostPath":
            path = _mounted_path(mount, volume)
            is_control = path_controls_node(path, is_written=use is _Use.WRITE)
            danger, sentence = _on_node(sentence, is_control=is_control)
        sources = (power.key, *power.greater)
        greater: tuple[Key, ...] = tuple((key, *place) for key in sources for place in places)
        yield Power((power.key, folders, use), danger, sentence, (field, *power.fields), greater)


def _use(mount: JsonObject, volume: Volume) -> _Use:
    if not (volume.kind in _READ_ONLY or volume.source.get("readOnly") or mount.get("readOnly")):
        return _Use.WRITE
    has_open_submounts = volume.kind == "hostPath" and mount.get("recursiveReadOnly") != "Enabled"
    return _Use.WRITE_SUBMOUNTS if has_open_submounts else _Use.READ


def _of_other_fields(
    container: Container, mount: JsonObject, volume: Volume, field: Keys
) -> Iterator[Power]:
    source = (volume.kind, *(power.key for power in volume.powers))
    for name in sorted(mount.keys() - _UNDERSTOOD_IN_A_MOUNT):
        if (name, mount[name]) != ("mountPropagation", "None"):  # That is the default.
            sentence = (
                f"the security setting {short(name)} of container {container.described} may allow "
                "more than before"
            )
            key = (source, name, compact(mount[name]))
            yield Power(key, ACCESS, sentence, ((*field, name), field))


def _sub_path(container: Container, mount: JsonObject) -> tuple[str, ...]:
    """The folders of a mount's ``subPath``. Variables choose those of a ``subPathExpr``."""
    if expression := mount.get("subPathExpr"):
        variables = listed(container.spec, "env")
        used = [each for each in variables if f"$({each.get('name')})" in expression]
        return (compact([expression, used]),)
    # The API server accepts no "..", and deeper folders than these hardly exist.
    folders = [
        each for each in str(mount.get("subPath", "")).split("/", 32) if each not in ("", ".")
    ]
    return tuple(folders)


def _mounted_path(mount: JsonObject, volume: Volume) -> str:
    return posixpath.normpath(
        f"{volume.source.get('path', '').rstrip('/')}/{mount.get('subPath', '')}"
    )


def _sentence(container: Container, mount: JsonObject, volume: Volume, power: Power) -> str:
    """Return the sentence for a container that newly has a power of one of its pod's volumes."""
    who, use = container.described, _use(mount, volume)
    if power.key[0] == "secret":
        return f"container {who} reads Secret {short(power.key[1])}"
    if volume.kind == "hostPath":
        path = short(_mounted_path(mount, volume))
        if use is _Use.WRITE_SUBMOUNTS:
            return f"container {who} can now read the node's {path} without recursiveReadOnly"
        verb = "write" if use is _Use.WRITE else "read"
        return f"container {who} can now {verb} the node's {path}"
    if use is _Use.WRITE:
        return f"container {who} can now write the volume {short(mount.get('name'))}"
    return f"container {who} can now read the volume {short(mount.get('name'))}"
