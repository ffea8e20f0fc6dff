"""What the spec of a pod declares: its probes and ports, and the objects that it uses."""

import json
import re
from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from weakref import WeakValueDictionary

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, number, part

_PROBES = ("readinessProbe", "startupProbe", "livenessProbe")
_LONGEST_START = 24 * 60 * 60
"""Seconds. The API server accepts probes that allow more time than a date can hold."""
_GATE_TIME = timedelta(minutes=2)
"""A load balancer reports a readiness gate, and no field says how long it needs."""
_TOKEN_VOLUME = re.compile(r'"kube-api-access-[bcdfghj-np-tv-xz24-9]{5}"')
"""The volume of the service account's token, which has a random name in each pod."""
POD_SPECS = (
    ("spec",),
    ("spec", "template", "spec"),
    ("spec", "jobTemplate", "spec", "template", "spec"),
)
"""Where a Pod, a workload and a CronJob have the spec of their pods."""
CLAIM = "persistentVolumeClaim"
_TEMPORARY_VOLUMES = frozenset(
    {"configMap", "downwardAPI", "emptyDir", "ephemeral", "image", "projected", "secret"}
)
"""What pods write there ends with them. Any other type can last, also one that is added later."""
_IN_USE: WeakValueDictionary[str, PodSpec] = WeakValueDictionary()


class PodSpec:
    """The spec of a pod, without its node. Create it with ``of``.

    Replicas share one instance, so the spec of a workload is examined and stored only once. It is
    stored as JSON text, which needs a fraction of the memory of the parsed object.
    """

    @classmethod
    def of(cls, spec: JsonObject) -> PodSpec:
        text = json.dumps({key: value for key, value in spec.items() if key != "nodeName"})
        text = _TOKEN_VOLUME.sub('"kube-api-access"', text)
        return _IN_USE.get(text) or _IN_USE.setdefault(text, cls(spec, text))

    def __init__(self, spec: JsonObject, text: str) -> None:
        self._text = text
        self._references: dict[str, set[str]] = {}
        main, init = listed(spec, "containers"), listed(spec, "initContainers")
        containers = [*main, *(c for c in init if c.get("restartPolicy") == "Always")]
        self.gates = [str(gate.get("conditionType")) for gate in listed(spec, "readinessGates")]
        self.is_task = spec.get("restartPolicy", "Always") != "Always"
        self.has_empty_dir = any("emptyDir" in volume for volume in listed(spec, "volumes"))
        self.lasting_volume = lasting_volume(spec)
        self.has_readiness_probe = any("readinessProbe" in container for container in main)
        self.has_killing_probe = any(
            "livenessProbe" in container or "startupProbe" in container for container in containers
        )
        seconds = min(max((0, *map(_seconds_to_start, containers))), _LONGEST_START)
        self.startup_budget = timedelta(seconds=seconds) + _GATE_TIME * bool(self.gates)
        """How long its probes allow its containers to start."""
        ports = [
            {str(port[key]) for key in ("name", "containerPort") if key in port}
            for container in containers
            for port in listed(container, "ports")
        ]
        probed = {*_probed_ports(container) for container in containers}
        self.probed_ports = probed.union(*(names for names in ports if names & probed))
        """The names and numbers of the ports on which a ready pod is known to listen."""
        self.known_ports = probed.union(*ports)
        """The names and numbers of the ports that it declares or probes."""

    def to_json(self) -> JsonObject:
        spec: JsonObject = json.loads(self._text)
        return spec

    def references(self, kind: str) -> set[str]:
        """Return the names of the objects of a kind, such as ConfigMap, that it refers to."""
        if kind not in self._references:
            self._references[kind] = references(self.to_json(), kind)
        return self._references[kind]

    def tolerates(self, key: str, value: str) -> bool:
        """Whether it tolerates a NoExecute taint for an unlimited time."""
        tolerations = listed(self.to_json(), "tolerations")
        return any(_tolerates(toleration, key, value) for toleration in tolerations)


def pod_spec_of(live: JsonObject | None) -> JsonObject:
    """Return the spec of a pod, or of the pods of a workload or a CronJob; empty for others."""
    if (live or {}).get("kind") == "Pod":
        return part(live, "spec")
    return part(live, *POD_SPECS[1]) or part(live, *POD_SPECS[2])


def lasting_volume(spec: JsonObject) -> str | None:
    """Return the type of a volume in which files can outlast a pod, such as ``nfs``; or None.

    A volume that no container can write does not count, unless it is a claim.
    """
    containers = (*listed(spec, "containers"), *listed(spec, "initContainers"))
    mounts = (*listed(c, key) for c in containers for key in ("volumeMounts", "volumeDevices"))
    written = {mount.get("name") for mount in mounts if not mount.get("readOnly")}
    for volume in listed(spec, "volumes"):
        for source in sorted(volume.keys() - {"name"} - _TEMPORARY_VOLUMES):
            is_written = volume.get("name") in written and not part(volume, source).get("readOnly")
            if is_written or source == CLAIM:
                return source
    return None


def keeps_files(kind: str, spec: JsonObject) -> bool:
    """Whether files outlast the pods of a workload, so that a new version may upgrade them."""
    return kind == "StatefulSet" or lasting_volume(spec) is not None


def references(spec: JsonObject, kind: str) -> set[str]:
    """Return the names of the objects of a kind, such as ConfigMap, that a pod's spec refers to.

    All fields that refer to one have the kind in their names: ``configMap``, ``configMapKeyRef``,
    ``secretName``, ``imagePullSecrets``, ``serviceAccountName``.
    """
    return set(_references(spec, kind.lower(), ""))


def _references(value: Any, kind: str, field: str) -> Iterator[str]:
    """Yield the strings in a value whose field has ``kind`` in its name, in lowercase.

    ``field`` is the key of ``value``. A ``name`` or ``claimName`` counts as the field around it.
    """
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _references(inner, kind, field if key in ("name", "claimName") else key)
    elif isinstance(value, list):
        for element in value:
            yield from _references(element, kind, field)
    elif isinstance(value, str) and kind in field.lower():
        yield value


def required_config_maps(spec: JsonObject) -> set[str]:
    """Return the names of the ConfigMaps that a pod's spec refers to without ``optional: true``."""
    return {name for name, _ in required_keys(spec)}


def required_keys(spec: JsonObject) -> set[tuple[str, str]]:
    """Return each such ConfigMap with an empty key, and with each key that the spec names."""
    sources: list[JsonObject] = []
    for volume in listed(spec, "volumes"):
        holders = (volume, *listed(part(volume, "projected"), "sources"))
        sources += (part(holder, "configMap") for holder in holders)
    for container in (*listed(spec, "initContainers"), *listed(spec, "containers")):
        sources += (part(entry, "configMapRef") for entry in listed(container, "envFrom"))
        variables = listed(container, "env")
        sources += (part(variable, "valueFrom", "configMapKeyRef") for variable in variables)
    return {
        (name, str(key or ""))
        for source in sources
        if (name := source.get("name")) and isinstance(name, str) and not source.get("optional")
        for key in ("", source.get("key"), *(item.get("key") for item in listed(source, "items")))
    }


def _seconds_to_start(container: JsonObject) -> int:
    def seconds(name: str) -> int:
        if not (probe := part(container, name)):
            return 0
        attempts = number(probe, "periodSeconds", 10) * number(probe, "failureThreshold", 3)
        return number(probe, "initialDelaySeconds") + attempts

    return seconds("startupProbe") + max(seconds("readinessProbe"), seconds("livenessProbe"))


def _probed_ports(container: JsonObject) -> Iterator[str]:
    for probe in _PROBES:
        for kind in ("httpGet", "tcpSocket", "grpc"):
            if "port" in (handler := part(container, probe, kind)):
                yield str(handler["port"])


def _tolerates(toleration: JsonObject, key: str, value: str) -> bool:
    if toleration.get("effect") not in (None, "", "NoExecute"):
        return False
    if toleration.get("tolerationSeconds") is not None:
        return False
    match toleration.get("operator") or "Equal":
        case "Exists":
            return toleration.get("key") in (None, "", key)
        case "Equal":
            return toleration.get("key") == key and (toleration.get("value") or "") == value
        case _:
            return False
