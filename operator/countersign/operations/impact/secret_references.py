"""Tells whether a changed field gives access to a Secret, and describes that access.

Kubernetes has no list of the fields that refer to a Secret, and custom kinds add their own. So a
field counts if its name has the word "secret", unless it is known to give no access.
"""

import re

from countersign.operations.impact.changed_field import CONTAINERS, ChangedField
from countersign.operations.model.field_path import Element
from countersign.operations.objects.differences import ITEMIZED
from countersign.text.untrusted import clip

_CERTIFICATE_FIELDS = {
    ("Ingress", "spec", "tls", "secretName"),
    ("Certificate", "spec", "secretName"),
}
"""These name the Secret of a certificate, whose data no pod of the requester gets."""
_EXTERNAL_SOURCES = (["spec", "data"], ["spec", "dataFrom"], ["spec", "secretStoreRef"])
"""The fields that choose what an ExternalSecret copies."""
_WIDE_SCOPES = tuple(f"sealedsecrets.bitnami.com/{each}-wide" for each in ("cluster", "namespace"))
"""With one of these, a requester can unseal a value that they have copied from Git."""
_VAULT = "vault.hashicorp.com/"
"""Any annotation of its injector can fetch a secret: a template, a role, a command or an image."""
_READ_BY_PODS = frozenset({"secret", "secretKeyRef", "secretRef"})
_NAMES_SECRET = re.compile(r"(?:existingSecret|.*[sS]ecretName)")
_REFERENCE_ENDINGS = ("secret", "secrets", "secretref", "secretkeyref")
_CHECKSUM = re.compile(r"(?i)checksum/.*|[^/]*checksum[^/]*")
"""Helm charts use these to restart pods. The annotations of injectors have a domain instead."""
_NAME_LIMIT = 128


def gives_secret(field: ChangedField) -> bool:
    """Whether the field adds or changes a reference to a Secret.

    Removing a whole reference does not count. Removing a part does, because a volume without its
    ``items`` has all keys of the Secret.
    """
    if not field.is_change or field.before is ITEMIZED or field.is_moved or _gives_no_access(field):
        return False
    if _chooses_external_secret(field) or _renders_unsealed_values(field):
        return field.is_set
    key = _secret_key(field)
    return key is not None and not field.is_gone(_depth_of_reference(field, key))


def secret_reason(field: ChangedField) -> str:
    """Return the reason for the risk of a field for which ``gives_secret`` is true."""
    if _chooses_external_secret(field):
        return "it copies secrets from an external store"
    if _renders_unsealed_values(field):
        return "its template can reveal the values that it unseals"
    if field.names[-1] in _WIDE_SCOPES:
        return "it can unseal values that were sealed for another name"
    key, name = _secret_key(field) or "", _secret_name(field)
    if "metadata" in field.names or "podAnnotations" in field.names:
        return f"{clip(key, _NAME_LIMIT)} may make a controller inject a secret"
    if name is None:
        return f"its field {clip(key, _NAME_LIMIT)} may give access to a secret"
    return _use_of_secret(field, key, name)


def _use_of_secret(field: ChangedField, key: str, name: str) -> str:
    """Return what a field does with the Secret that it names under this key."""
    if key == "imagePullSecrets":
        return f"images are pulled with Secret {name}"
    lists = CONTAINERS.intersection(field.names)
    if lists and key in _READ_BY_PODS:
        container = field.path[min(*map(field.depth_of, lists), len(field.path) - 1)]
        return f"container {clip(container, _NAME_LIMIT)} reads Secret {name}"
    if "volumes" in field.names and key in _READ_BY_PODS:
        return f"its pods read Secret {name}"
    return f"it refers to Secret {name}"


def _secret_key(field: ChangedField) -> str | None:
    """Return the outermost key of the path that has the word "secret", or is Vault's."""
    keys = (name for name in field.names if "secret" in name.lower() or name.startswith(_VAULT))
    return next(keys, None)


def _gives_no_access(field: ChangedField) -> bool:
    if field.names[-1] in _WIDE_SCOPES:
        return False
    if (field.kind, *field.names) in _CERTIFICATE_FIELDS or _only_restricts_file(field):
        return True
    if field.path[0] == "metadata" and field.kind != "Pod":  # Injectors read the metadata of pods.
        return True
    if (field.kind, *field.path[:2]) == ("SealedSecret", "spec", "template"):
        return not _renders_unsealed_values(field)  # The rest describes the Secret that it writes.
    return field.names[-2:-1] == ["annotations"] and bool(_CHECKSUM.fullmatch(field.names[-1]))


def _only_restricts_file(field: ChangedField) -> bool:
    """Whether the files of a mounted Secret lose permission bits, and get none."""
    is_mode = field.names[-1] in ("defaultMode", "mode")
    are_numbers = isinstance(field.before, int) and isinstance(field.after, int)
    return is_mode and are_numbers and field.after & field.before == field.after


def _chooses_external_secret(field: ChangedField) -> bool:
    return field.kind == "ExternalSecret" and field.names[:2] in _EXTERNAL_SOURCES


def _renders_unsealed_values(field: ChangedField) -> bool:
    """Sealed Secrets renders these with the decrypted values, and puts its errors into Events."""
    return (field.kind, *field.path[:3]) == ("SealedSecret", "spec", "template", "data")


def _depth_of_reference(field: ChangedField, key: str) -> int:
    """Return how much of the path leads to the reference: its key, or its entry in a list."""
    depth = field.depth_of(key)
    is_in_list = any(isinstance(part, Element) for part in field.path[depth : depth + 1])
    return depth + 1 if is_in_list else depth


def _secret_name(field: ChangedField) -> str | None:
    """Return the name of the Secret that a field refers to; None if that is unknown.

    A field such as ``clientSecret`` can have the secret value itself, which no reason may repeat.
    """
    key = _secret_key(field) or ""
    name = reference = field.new_value_at(_depth_of_reference(field, key))
    if isinstance(reference, dict) and key.lower().endswith(_REFERENCE_ENDINGS):
        name = reference.get("secretName", reference.get("name"))
    elif not _NAMES_SECRET.fullmatch(key):
        return None
    return clip(name, _NAME_LIMIT) if name and isinstance(name, str) else None
