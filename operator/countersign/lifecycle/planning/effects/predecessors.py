"""Compares a new object with its predecessor: an object or a manifest that had the same name.

The API server cannot do that in a dry run, because the name is still taken. So one side has the
server's defaults, and the other may not. A default that this module does not know is shown as a
difference, which is safer than hiding a field that someone has set.
"""

import re
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import is_custom
from countersign.cluster.objects import part
from countersign.operations.model.change import Change, compact
from countersign.operations.model.field_path import FieldPath, Keys
from countersign.operations.model.images import split_image
from countersign.operations.objects import quantities
from countersign.operations.objects.defaults import is_default
from countersign.operations.objects.differences import (
    ABSENT,
    ITEMIZED,
    LAST_APPLIED,
    Difference,
    compare,
)
from countersign.operations.objects.fields import owners, value_at
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.managed_fields import entries_of
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.schema.models import is_our_key

_METADATA = ("labels", "annotations", "finalizers", "ownerReferences")
_RECORDS = (LAST_APPLIED, *TEMPLATE_RECORDS, "deployment.kubernetes.io/revision")
_JOB_LABELS = (
    ("metadata", "labels"),
    ("spec", "template", "metadata", "labels"),
    ("spec", "selector", "matchLabels"),
)
_GENERATED = re.compile(r"(?:batch\.kubernetes\.io/)?(?:controller-uid|job-name)")
_QUANTITIES = ("**.resources.limits|requests.**", "**.sizeLimit")


def changes_since(old: JsonObject, new: JsonObject, written: object = None) -> list[Change]:
    """Return how ``new`` differs from ``old``, each of which is a manifest or a whole object.

    Values are hidden as in a change of ``old``. If ``new`` is the result of a dry run, ``written``
    has to be the requester's manifest.
    """
    before, after = _content(old), _content(new)
    version = str(part(old, "metadata").get("resourceVersion", ""))
    changes = differences(before, after, str(new.get("kind")), version, written or new)
    found = zip(compare(before, after), changes, strict=True)
    return [change for difference, change in found if _is_real(difference, old, new)]


def _content(body: JsonObject) -> JsonObject:
    """Return an object without its identity, its status and the records of tools."""
    metadata = part(body, "metadata")
    annotations = {
        key: value
        for key, value in part(metadata, "annotations").items()
        if key not in _RECORDS and not is_our_key(key)
    }
    kept = {key: metadata.get(key) for key in _METADATA} | {"annotations": annotations}
    own = {key: value for key, value in body.items() if key not in ("kind", "status")}
    content: JsonObject = _without_nulls(own | {"metadata": {k: v for k, v in kept.items() if v}})
    return {"metadata": {}} | content


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_nulls(item) for key, item in value.items() if item is not None}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value


def _is_real(difference: Difference, old: JsonObject, new: JsonObject) -> bool:
    """Whether a difference is more than a default or another spelling."""
    path, before, after = difference.path, difference.before, difference.after
    if before is ITEMIZED:
        return False
    if before is ABSENT:
        return not _is_default(new, path, after)
    if after is ABSENT:
        # No manager owns what admission or the API server has added, such as an address.
        is_added = bool(entries_of(old)) and not owners(old, path)
        return not (is_added or _is_default(old, path, before))
    is_quantity = not _is_custom(old) and path.matches(*_QUANTITIES)
    return not (is_quantity and quantities.same(str(before), str(after)))


def _is_custom(body: JsonObject) -> bool:
    return is_custom(str(body.get("kind")), body.get("apiVersion"))


def _is_default(body: JsonObject, path: FieldPath, value: Any) -> bool:
    """Whether the object would have this value even if its manifest lacked the field."""
    if _is_custom(body):
        return False
    parent = value_at(body, path[:-1])
    match path:
        case _ if body["kind"] == "Job" and path[:-1] in _JOB_LABELS:
            return _is_generated_label(body, path)
        case "spec", *_, "spec", "serviceAccount":
            return bool(value == parent.get("serviceAccountName"))
        case "spec", *_, "containers" | "initContainers", _, "imagePullPolicy":
            is_latest = split_image(str(parent.get("image")))[1] in ("", "latest")
            return bool(value == ("Always" if is_latest else "IfNotPresent"))
        case "spec", "ports", _, "targetPort":
            return bool(value == parent.get("port"))
        case _:
            text = value if isinstance(value, str) else compact(value)
            return value == [] or is_default(path, text)


def _is_generated_label(job: JsonObject, path: Keys) -> bool:
    """Whether a Job has a label only to find its pods, or as a copy of those of its pods."""
    own, of_pods, _ = (part(job, *place) for place in _JOB_LABELS)
    # A stored Job whose manifest had no labels has those of its pods, including the generated ones.
    is_copy = path[0] == "metadata" and own == of_pods and any(map(_GENERATED.fullmatch, own))
    is_generated = _GENERATED.fullmatch(path[-1]) and not part(job, "spec").get("manualSelector")
    return is_copy or bool(is_generated)
