"""Tells whether a changed field gives pods privileges, or only takes some away."""

from countersign.cluster.objects import listed
from countersign.operations.impact.changed_field import CONTAINERS, ChangedField
from countersign.operations.objects.differences import ABSENT, ITEMIZED, compare, is_same
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.node_access import (
    DEFAULT_CAPABILITIES,
    capability_names,
    controlling_capability,
    path_controls_node,
    volume_controls_node,
)

_GRANTING = frozenset(
    {
        *("allowPrivilegeEscalation", "privileged", "procMount", "runtimeClassName", "sysctls"),
        *("automountServiceAccountToken", "serviceAccount", "serviceAccountName"),
        *("hostIPC", "hostNetwork", "hostPID", "hostPath", "hostPort", "hostProcess", "hostUsers"),
        *("seLinuxOptions", "serviceAccountToken", "appArmorProfile"),
    }
)
"""Fields that can grant privileges to pods, at any place in an object of any kind."""
_HAVE_PARTS = ("capabilities", "seccompProfile")
_APPARMOR_ANNOTATION = "container.apparmor.security.beta.kubernetes.io/"
_OFF_BY_DEFAULT = ("privileged", "hostIPC", "hostNetwork", "hostPID", "hostProcess")
_STRICTEST: dict[str, object] = {
    **dict.fromkeys(_OFF_BY_DEFAULT, False),
    **dict.fromkeys(("allowPrivilegeEscalation", "automountServiceAccountToken"), False),
    **dict.fromkeys(("runAsNonRoot", "readOnlyRootFilesystem"), True),
    "hostUsers": False,
    "procMount": "Default",
}
"""Settings with one value that allows the least."""
_LOOSEST: dict[str, object] = {
    **dict.fromkeys(("allowPrivilegeEscalation", "automountServiceAccountToken"), True),
    **dict.fromkeys(("runAsNonRoot", "readOnlyRootFilesystem"), False),
    "runAsUser": 0,
}
"""Settings with one value that allows the most, so that any change from it is harmless."""
_ONLY_GRANT = (*_OFF_BY_DEFAULT, "hostPath", "hostPort", "procMount", "serviceAccountToken")
"""Settings without which a pod can do no more than with any of their values."""
_DEFAULT_PROFILE, _NO_PROFILE = ("RuntimeDefault", "runtime/default"), ("Unconfined", "unconfined")


def may_loosen(field: ChangedField) -> bool:
    """Whether it sets a privilege or changes a security setting, unless it only tightens one."""
    is_granting = any(map(_is_granting, field.names))
    if field.before is ABSENT:
        is_relevant = field.after == "Unconfined" or (is_granting and field.is_set)
    else:
        is_capability = {"capabilities", "add"} <= {*field.names}
        is_relevant = is_granting or is_capability or "securityContext" in field.names
    return is_relevant and not _only_tightens(field)


def setting_of(field: ChangedField) -> str:
    """Return the key that describes a setting best: ``sysctls`` instead of the ``value`` in it."""
    telling = (name for name in field.names if _is_granting(name) or name in _HAVE_PARTS)
    return next(telling, field.names[-1])


def added_capabilities(field: ChangedField) -> set[str]:
    """Return the Linux capabilities that a field gives to a container that did not have them."""
    if not field.is_set_in("capabilities", "add"):
        return set()
    # A custom kind can have another type here. What it adds is then unknown.
    after = field.after if isinstance(field.after, list) else [field.after]
    return capability_names(after) - capability_names(field.before) - _default_capabilities(field)


def _default_capabilities(field: ChangedField) -> frozenset[str]:
    """Return the capabilities that a container is known to have had without adding them."""
    if field.original is None or field.names[-2:] != ["capabilities", "add"]:
        return frozenset()
    dropped = capability_names(value_at(field.original, (*field.path[:-1], "drop")))
    return frozenset() if "ALL" in dropped else DEFAULT_CAPABILITIES - dropped


def added_controlling_capability(field: ChangedField) -> str | None:
    return controlling_capability(added_capabilities(field))


def mounted_path(field: ChangedField) -> str:
    """Return the path of the node that a field newly mounts; empty if it is no such field."""
    is_path = field.names[-2:] == ["hostPath", "path"] or field.names[-1] == "hostPath"
    return field.after if is_path and isinstance(field.after, str) else ""


def mounts_controlling_path(field: ChangedField) -> bool:
    if not (path := mounted_path(field)):
        return False
    depth = field.depth_of("hostPath")  # A pod's spec has volumes[name].hostPath.
    spec, volume = (field.new_value_at(max(depth - up, 0)) for up in (3, 1))
    if isinstance(spec, dict) and isinstance(volume, dict) and volume in listed(spec, "volumes"):
        return path_controls_node(path) or volume_controls_node(spec, volume)
    return path_controls_node(path, is_written=True)  # Its mounts are unknown.


def _is_granting(name: str) -> bool:
    return name in _GRANTING or name.startswith(_APPARMOR_ANNOTATION)


def _only_tightens(field: ChangedField) -> bool:
    """Whether pods can certainly do no more after the change than before it."""
    name, before, after = field.names[-1], field.before, field.after
    is_emptied_map = before is ITEMIZED
    becomes_strictest = name in _STRICTEST and is_same(after, _STRICTEST[name])
    was_unconfined = before in _NO_PROFILE and _is_profile(field)
    was_loosest = was_unconfined or (name in _LOOSEST and is_same(before, _LOOSEST[name]))
    if is_emptied_map or becomes_strictest or was_loosest or _removes_container(field):
        return True
    if field.names[-2:] == ["capabilities", "add"]:
        return not added_capabilities(field)
    if field.names[-2:] == ["capabilities", "drop"]:
        dropped = capability_names(after)
        return "ALL" in dropped or dropped >= capability_names(before)
    if after in _DEFAULT_PROFILE and _is_profile(field):
        return before is ABSENT and not _has_own_profile(field)
    return any(field.removes_whole(setting) for setting in _ONLY_GRANT)


def _is_profile(field: ChangedField) -> bool:
    """Whether the field chooses a seccomp or AppArmor profile."""
    is_type = field.names[-2:] in (["seccompProfile", "type"], ["appArmorProfile", "type"])
    return is_type or field.names[-1].startswith(_APPARMOR_ANNOTATION)


def _removes_container(field: ChangedField) -> bool:
    lists = CONTAINERS.intersection(field.names)
    return any(field.is_gone(field.depth_of(name) + 1) for name in lists)


def _has_own_profile(field: ChangedField) -> bool:
    """Whether the object may have a profile of its own, which can be stricter than the default."""
    if field.result is None:
        return True
    return any(
        each.after == "Localhost"
        or (each.path[-1].startswith(_APPARMOR_ANNOTATION) and each.after not in _DEFAULT_PROFILE)
        for each in compare({}, field.result)
    )
