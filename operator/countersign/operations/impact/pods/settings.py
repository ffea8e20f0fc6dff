"""The powers that come from the security settings of a pod and of its containers.

A container has the settings of its pod unless it overrides them, so a setting that only moves
between the two gives nothing new.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part, strings
from countersign.operations.impact.pods.power import (
    ACCESS,
    Container,
    DangerName,
    Key,
    Power,
    short,
)
from countersign.operations.model.change import compact
from countersign.operations.model.field_path import Element, Keys
from countersign.operations.objects.node_access import (
    DEFAULT_CAPABILITIES,
    capability_names,
    controlling_capability,
)

APPARMOR_ANNOTATION = "container.apparmor.security.beta.kubernetes.io/"
_NODE_CONTROL = "NodeControl"
_STRICTEST_FIRST: dict[str, Sequence[object]] = {
    "allowPrivilegeEscalation": (False, None, True),
    "automountServiceAccountToken": (False, None, True),
    "runAsNonRoot": (True, None, False),
}
"""None stands for a missing value, which admission or the service account can still make strict."""
_UNDERSTOOD = frozenset(
    {
        *("allowPrivilegeEscalation", "appArmorProfile", "capabilities", "fsGroup", "privileged"),
        *("procMount", "readOnlyRootFilesystem", "runAsGroup", "runAsNonRoot", "runAsUser"),
        *("seccompProfile", "supplementalGroups", "supplementalGroupsPolicy", "sysctls"),
        "hostProcess",
        *("fsGroupChangePolicy", "seLinuxChangePolicy"),  # These two only save time at the start.
    }
)
"""Any new value of another field of a security context counts, also of one that is added later."""
_UNORDERED = ("seLinuxOptions", "windowsOptions")
"""These can grant or confine, so their removal counts as well."""
_ANY_USER: tuple[Key, ...] = (("runAsUser", 0), ("runAsUser", None))
"""Without a user ID, the image chooses one, which can be root."""
_ANNOTATED_PROFILES = {"runtime/default": "RuntimeDefault", "unconfined": "Unconfined"}


def settings_of_container(container: Container) -> Iterator[Power]:
    """Yield what a container can do because of its own settings, and those that it inherits."""
    yield from _Context(container).powers()
    yield from _host_ports(container)
    yield from _probed_hosts(container)


def settings_of_pod(template: JsonObject) -> Iterator[Power]:
    """Yield what the settings of a pod allow for all its containers."""
    spec = part(template, "spec")
    yield from _shared_namespaces(spec)
    account = spec.get("serviceAccountName") or spec.get("serviceAccount") or "default"
    fields = (("spec", "serviceAccountName"), ("spec", "serviceAccount"))
    sentence = f"it runs as service account {short(account)}"
    yield Power(("account", account), DangerName("ServiceAccount"), sentence, fields)
    name = "automountServiceAccountToken"
    yield _ranked(_of_pod(name, spec.get(name)))
    yield _of_pod("runtimeClassName", spec.get("runtimeClassName"))
    if spec.get("hostUsers") is not False:
        yield _of_pod("hostUsers")
    if spec.get("shareProcessNamespace"):
        yield _of_pod("shareProcessNamespace")
    if part(spec, "os").get("name") != "windows":  # Pod Security has fewer rules for Windows.
        yield _of_pod("os")
    for sysctl in listed(part(spec, "securityContext"), "sysctls"):
        field = ("spec", "securityContext", "sysctls", Element(sysctl.get("name")))
        yield replace(_of_pod("sysctls", compact(sysctl)), fields=(field,))
    yield from _for_injected_containers(template)


def _of_pod(name: str, value: object = None) -> Power:
    sentence = f"the security setting {short(name)} may allow more than before"
    return Power((name, value), ACCESS, sentence, (("spec", name),))


def _shared_namespaces(spec: JsonObject) -> Iterator[Power]:
    namespaces = {
        "hostPID": (
            DangerName("HostProcesses", _NODE_CONTROL),
            "its pods see the processes of the node, which can give control of the node",
        ),
        "hostIPC": (
            DangerName("HostProcesses"),
            "its pods share memory with the processes of the node",
        ),
        "hostNetwork": (DangerName("HostNetwork"), "its pods use the network of the node"),
    }
    for name in filter(spec.get, namespaces):
        yield Power((name,), *namespaces[name], (("spec", name),))


def _for_injected_containers(template: JsonObject) -> Iterator[Power]:
    """Yield what the pod's security context allows beyond the defaults.

    Sidecars that admission adds inherit that, even if all containers of the template override it.
    """
    defaults = {power.key for power in _Context(Container({}, "containers", {})).powers()}
    for power in _Context(Container(template, "containers", {})).powers():
        if not power.is_among(defaults):
            sentence = _of_pod(power.fields[-1][-1]).sentence
            yield replace(power, sentence=sentence, fields=power.fields[-1:])


def _ranked(power: Power) -> Power:
    """Add the looser values of a setting in ``_STRICTEST_FIRST`` as its greater powers."""
    name, value = power.key
    values = _STRICTEST_FIRST[str(name)]
    looser = values[values.index(value) + 1 :] if value in values else ()
    return replace(power, greater=tuple((name, each) for each in looser))


@dataclass(frozen=True)
class _Context:
    """The security context with which a container runs."""

    container: Container

    @cached_property
    def values(self) -> JsonObject:
        """The container's settings over those of its pod. ``hostProcess`` is one of its own."""
        of_pod, own = (
            part(at, "securityContext") for at in (self.container.pod, self.container.spec)
        )
        windows = part(of_pod, "windowsOptions") | part(own, "windowsOptions")
        is_host_process = windows.pop("hostProcess", False)
        return of_pod | own | {"windowsOptions": windows, "hostProcess": is_host_process}

    def powers(self) -> Iterator[Power]:
        yield from self._privileges()
        yield from self._user()
        yield from self._groups()
        yield from self._capabilities()
        yield self._profile("seccompProfile", part(self.values, "seccompProfile"))
        yield self._apparmor()
        for name in sorted({*self.values, *_UNORDERED} - _UNDERSTOOD):
            yield self._power(name, compact(self.values.get(name) or None))

    def _power(self, name: str, value: object = None, greater: Sequence[Key] = ()) -> Power:
        """Return the power of a setting, with a sentence that is true of any looser value."""
        sentence = (
            f"the security setting {short(name)} of container {self.container.described} may "
            "allow more than before"
        )
        fields = (self.container.path("securityContext", name), ("spec", "securityContext", name))
        return Power((name, value), ACCESS, sentence, fields, tuple(greater))

    def _privileges(self) -> Iterator[Power]:
        values, who = self.values, self.container.described
        if values.get("privileged"):
            sentence = f"container {who} is privileged, which gives it control of the node"
            yield _named(self._power("privileged"), DangerName("Privileged"), sentence)
        if values["hostProcess"]:
            sentence = f"container {who} is a host process, which gives it control of the node"
            power = self._power("windowsOptions", "hostProcess")
            yield _named(power, DangerName("Privileged"), sentence)
        name = "allowPrivilegeEscalation"
        escalation = _ranked(self._power(name, values.get(name)))
        sentence = f"container {who} may gain privileges while it runs"
        yield _named(escalation, DangerName("PrivilegeEscalation"), sentence)
        if not values.get("readOnlyRootFilesystem"):
            yield self._power("readOnlyRootFilesystem")
        if values.get("procMount", "Default") != "Default":
            yield self._unconfined(self._power("procMount"))

    def _unconfined(self, power: Power) -> Power:
        who = self.container.described
        sentence = f"{power.key[0]} isolates container {who} less from its node"
        return _named(power, DangerName("Unconfined"), sentence)

    def _user(self) -> Iterator[Power]:
        user, non_root = self.values.get("runAsUser"), self.values.get("runAsNonRoot")
        who = self.container.described
        identity = self._power("runAsUser", user, _ANY_USER if user else _ANY_USER[:1])
        check = _ranked(self._power("runAsNonRoot", non_root))
        if user:
            sentence = f"container {who} runs with the user ID {user}"
            yield replace(identity, sentence=sentence, is_choice=True)
            yield check
        elif non_root:
            yield from (identity, check)
        else:
            for power in (identity, check):
                yield _named(power, DangerName("Root"), f"container {who} may run as root")

    def _groups(self) -> Iterator[Power]:
        """A container that could run as root gains nothing by a group other than that of root."""
        values, who = self.values, self.container.described
        others = values.get("supplementalGroups") or ()
        groups = [(name, values.get(name)) for name in ("runAsGroup", "fsGroup")]
        for name, group in (*groups, *(("supplementalGroups", each) for each in others)):
            if group is not None:
                greater = (*_ANY_USER, ("group", None)) if name == "runAsGroup" else _ANY_USER
                power = self._power(name, greater=greater if group else _ANY_USER[:1])
                sentence = f"container {who} runs with the group ID {group}"
                yield replace(power, key=("group", group), sentence=sentence, is_choice=group != 0)
        if values.get("runAsGroup") is None:
            power = self._power("runAsGroup", greater=(("group", 0), _ANY_USER[0]))
            yield replace(power, key=("group", None))
        if values.get("supplementalGroupsPolicy") != "Strict":
            yield self._power("supplementalGroupsPolicy")

    def _capabilities(self) -> Iterator[Power]:
        lists, who = part(self.values, "capabilities"), self.container.described
        everything = ("added", "ALL")
        for name in sorted(capability_names(lists.get("add"))):
            variant = _NODE_CONTROL if controlling_capability({name}) else None
            sentence = f"container {who} gets the capability {short(name)}"
            sentence += ", which can give control of the node" if variant else ""
            by_default = [("default", name)] if name in DEFAULT_CAPABILITIES else []
            field = self.container.path("securityContext", "capabilities", "add")
            danger = DangerName("Capabilities", variant)
            yield Power(("added", name), danger, sentence, (field,), (everything, *by_default))
        dropped = capability_names(lists.get("drop"))
        for name in (
            () if "ALL" in dropped else sorted({*DEFAULT_CAPABILITIES, "NET_RAW"} - dropped)
        ):
            power = self._power("capabilities", greater=(("added", name), everything))
            yield replace(power, key=("default", name))

    def _apparmor(self) -> Power:
        """A container's field overrides its annotation, which overrides the pod's field."""
        container, name = self.container, "appArmorProfile"
        key = APPARMOR_ANNOTATION + container.name
        annotated = strings(container.template, "metadata", "annotations").get(key)
        profile = part(self.values, name)
        if annotated and not part(container.spec, "securityContext", name):
            own = {"type": "Localhost", "localhostProfile": annotated.removeprefix("localhost/")}
            known = _ANNOTATED_PROFILES.get(annotated)
            profile = {"type": known} if known else own
        power = self._profile(name, profile)
        of_container, of_pod = power.fields
        return replace(power, fields=(of_container, ("metadata", "annotations", key), of_pod))

    def _profile(self, name: str, profile: JsonObject) -> Power:
        kind = profile.get("type")
        if kind == "Unconfined":
            return self._unconfined(self._power(name, kind))
        greater: list[Key] = [(name, "Unconfined")]
        # Without a profile, most nodes confine a container with AppArmor, but not with seccomp.
        if kind == "RuntimeDefault" or name == "seccompProfile":
            greater.append((name, None))
        return self._power(name, compact(profile) if kind else None, greater)


def _named(power: Power, danger: DangerName, sentence: str) -> Power:
    return replace(power, danger=danger, sentence=sentence)


def _host_ports(container: Container) -> Iterator[Power]:
    for index, port in enumerate(listed(container.spec, "ports")):
        if number := port.get("hostPort"):
            key = ("hostPort", number, port.get("protocol", "TCP"), port.get("hostIP"))
            sentence = f"container {container.described} listens on port {number} of the node"
            entries = (Element(port.get("name", index)), Element(index))
            fields = tuple(container.path("ports", entry, "hostPort") for entry in entries)
            yield Power(key, ACCESS, sentence, fields)


def _probed_hosts(container: Container) -> Iterator[Power]:
    """With a ``host``, a probe or a hook makes the kubelet connect to any address of its node."""
    probes: list[Keys] = [(f"{kind}Probe",) for kind in ("liveness", "readiness", "startup")]
    for holder in (*probes, ("lifecycle", "postStart"), ("lifecycle", "preStop")):
        for path in ((*holder, "httpGet"), (*holder, "tcpSocket")):
            handler = part(container.spec, *path)
            if host := handler.get("host"):
                sentence = (
                    f"container {container.described} makes its node connect to {short(host)}"
                )
                yield Power(("host", compact(handler)), ACCESS, sentence, (container.path(*path),))
