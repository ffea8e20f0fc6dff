"""What the API server makes of an object that is created, patched, applied, deleted or evicted."""

import copy
from dataclasses import replace

from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import matches
from countersign.errors import ApiError
from tests.support.fakes.api_server.admission import admit
from tests.support.fakes.api_server.errors import (
    bad_request,
    conflict,
    invalid,
    must_hold,
    not_found,
    resource_of,
)
from tests.support.fakes.api_server.field_ownership import OURS, Manager
from tests.support.fakes.api_server.patches import copied, patched
from tests.support.fakes.api_server.storage import CREATED, ObjectStorage

_VERSION = "resourceVersion"
_ACCOUNTED = ("creationTimestamp", "generation")
"""Fields of the metadata that no write changes: the server puts its own in place."""
_OTHER_PLACE = (
    "the namespace of the provided object does not match the namespace sent on the request"
)
_COLLECTED = {"Foreground": "foregroundDeletion", "Orphan": "orphan"}
"""The finalizers that hold an object until the garbage collector has handled its dependents."""
_ANSWERED_WITH = {
    "persistentvolumeclaims",
    "persistentvolumes",
    "pods",
    "resourcequotas",
    "serviceaccounts",
    "services",
}
"""Kinds whose deletion is answered with the object, though it is gone."""


class WritableStorage(ObjectStorage):
    """Writes of whole objects, and of their ``status``.

    Nodes end their pods, and garbage is collected, immediately, unless ``lingering``: then what
    waits for them keeps its ``deletionTimestamp`` until ``vanish``.
    """

    lingering = False

    def created(
        self,
        collection: ObjectPath,
        body: JsonObject,
        *,
        dry_run: bool,
        by: Manager | None = OURS,
    ) -> JsonObject:
        metadata = dict(body.get("metadata") or {})
        if metadata.get("resourceVersion"):
            raise ApiError("resourceVersion should not be set on objects to be created", code=500)
        if metadata.get("namespace", collection.namespace) != collection.namespace:
            raise bad_request(_OTHER_PLACE)
        if not metadata.get("name"):
            if not metadata.get("generateName"):
                text = "metadata.name: Required value: name or generateName is required"
                raise invalid(replace(collection, name=""), body["kind"], text)
            metadata["name"] = f"{metadata['generateName']}{next(self._uids):05x}"
        path = replace(collection, name=metadata["name"], subresource="")
        if path in self.objects:
            text = f"{resource_of(path)} already exists"
            raise ApiError(text, code=409, reason="AlreadyExists")
        live = self.new(path, {**body, "metadata": metadata})
        admit(path, {}, live)
        if dry_run:
            return live
        self._write(path, live, by)
        return copied(live)

    def patched(
        self,
        path: ObjectPath,
        body: JsonObject | list[JsonObject],
        form: PatchType,
        *,
        dry_run: bool,
    ) -> JsonObject:
        if form is PatchType.STRATEGIC and self.is_custom(path):
            text = (
                "the body of the request was in an unknown format - accepted media types include: "
                "application/json-patch+json, application/merge-patch+json, "
                "application/apply-patch+yaml"
            )
            raise ApiError(text, code=415, reason="UnsupportedMediaType")
        before = self.live(without_subresource(path))
        live = patched(before, body, form)
        return self._changed(path, before, live, dry_run=dry_run, by=OURS)

    def replaced(self, path: ObjectPath, body: JsonObject) -> JsonObject:
        before = self.objects.get(path)
        if before is None:
            why = "Precondition failed: UID in precondition, none in object meta"
            raise conflict(resource_of(path), why)
        return self._changed(path, before, copied(body), dry_run=False, by=OURS)

    def applied(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool, force: bool
    ) -> JsonObject:
        whole, metadata = without_subresource(path), body.get("metadata") or {}
        owners = copy.deepcopy(self._owners[whole])
        _must_be_at(whole, metadata)
        before = self.objects.get(whole)
        if before is None:
            if wanted := metadata.get("uid"):
                text = (
                    f"uid mismatch: the provided object specified uid {wanted}, and no existing "
                    "object was found"
                )
                raise conflict(resource_of(whole), text)
            new = {**body, "metadata": {k: v for k, v in metadata.items() if k != _VERSION}}
            live = owners.applied({"metadata": {}}, new, force=force)
            answer = self.created(whole, live, dry_run=dry_run, by=None)
        else:
            live = owners.applied(before, body, force=force)
            answer = self._changed(path, before, live, dry_run=dry_run, by=None)
        if not dry_run:
            self._owners[whole] = owners
        return answer

    def _changed(
        self,
        path: ObjectPath,
        before: JsonObject,
        live: JsonObject,
        *,
        dry_run: bool,
        by: Manager | None,
    ) -> JsonObject:
        """Keep what no write may change, and write the rest if there is any."""
        whole, kept = without_subresource(path), before["metadata"]
        metadata = live["metadata"] = dict(live.get("metadata") or {})
        _must_be_at(whole, {"name": None, "namespace": None, **metadata})
        if metadata.get(_VERSION) not in (None, kept[_VERSION]):
            raise conflict(resource_of(whole))
        metadata[_VERSION] = kept[_VERSION]
        for field in ("uid", "deletionTimestamp"):
            value = metadata.get(field)
            if value not in (None, kept.get(field)):
                text = f'metadata.{field}: Invalid value: "{value}": field is immutable'
                raise invalid(whole, before["kind"], text)
        for field in ("uid", "deletionTimestamp", *_ACCOUNTED):
            metadata.pop(field, None)
            metadata |= {field: kept[field]} if field in kept else {}
        live = self._parted(path, before, live)
        if "generation" in kept and self._content(path, live) != self._content(path, before):
            live["metadata"]["generation"] = kept["generation"] + 1
        admit(whole, before, live)
        if not dry_run and live != before:
            self._write(whole, live, by)
        return copied(live)

    def _parted(self, path: ObjectPath, before: JsonObject, live: JsonObject) -> JsonObject:
        """A status subresource, if there is one, writes only the status, and nothing else does."""
        if path.api_version in self.plain:
            if path.subresource:
                raise not_found(resource_of(path))
            return live
        if path.subresource == "status":
            metadata = dict(before["metadata"])
            return {**before, "metadata": metadata, "status": live.get("status")}
        live.pop("status", None)
        return {**live, "status": before["status"]} if "status" in before else live

    def _content(self, path: ObjectPath, live: JsonObject) -> JsonObject:
        """What generations count."""
        besides = {"metadata"} if path.api_version in self.plain else {"metadata", "status"}
        return {key: value for key, value in live.items() if key not in besides}

    def deleted(self, path: ObjectPath, options: JsonObject, *, dry_run: bool) -> JsonObject:
        """The answer: the object, or that it is gone."""
        dry_run = dry_run or options.get("dryRun") == ["All"]
        before = self.live(path)
        must_hold(options.get("preconditions") or {}, before, path)
        live = _ending(copied(before), path, options)
        metadata = live["metadata"]
        held = metadata.get("finalizers") or metadata["deletionGracePeriodSeconds"]
        if not dry_run and not held:
            self.vanish(path)
        elif not dry_run and live != before:
            self._write(path, live)
            if not self.lingering and not before["metadata"].get("finalizers"):
                self.vanish(path)
        if held or path.plural in _ANSWERED_WITH:
            return copied(live)
        return _success(path, metadata["uid"])

    def evicted(self, path: ObjectPath, body: JsonObject, *, dry_run: bool) -> JsonObject:
        assert body["kind"] == "Eviction"
        whole, options = without_subresource(path), body.get("deleteOptions") or {}
        live = self.live(whole)
        must_hold(options.get("preconditions") or {}, live, whole)
        dry_run = dry_run or options.get("dryRun") == ["All"]
        phase = (live.get("status") or {}).get("phase")
        at_work = phase == "Running" and "deletionTimestamp" not in live["metadata"]
        if at_work:
            self._disrupt(whole, live, dry_run=dry_run)
        self.deleted(whole, options, dry_run=dry_run)
        return {"kind": "Status", "apiVersion": "v1", "status": "Success", "code": 201}

    def _disrupt(self, path: ObjectPath, pod: JsonObject, *, dry_run: bool) -> None:
        budgets = [
            at
            for at, live in self.objects.items()
            if at.plural == "poddisruptionbudgets"
            and at.namespace == path.namespace
            and matches(live["spec"].get("selector"), pod["metadata"].get("labels") or {})
        ]
        if len(budgets) > 1:
            text = (
                "This pod has more than one PodDisruptionBudget, which the eviction subresource "
                "does not support."
            )
            raise ApiError(text, code=500)
        for at in budgets:
            status = self.objects[at].get("status") or {}
            if (
                not _is_ready(pod)
                and 0 < status.get("desiredHealthy", 0) <= status["currentHealthy"]
            ):
                continue
            if status.get("disruptionsAllowed", 0) <= 0:
                text = "Cannot evict pod as it would violate the pod's disruption budget."
                raise ApiError(text, code=429, reason="TooManyRequests")
            if not dry_run:
                self.change(at, _count_disruption)


def without_subresource(path: ObjectPath) -> ObjectPath:
    return replace(path, subresource="")


def _must_be_at(path: ObjectPath, metadata: JsonObject) -> None:
    """A name or namespace that a body gives is that of its URL."""
    name = metadata.get("name", path.name)
    if name != path.name:
        text = f"the name of the object ({name}) does not match the name on the URL ({path.name})"
        raise bad_request(text)
    if metadata.get("namespace", path.namespace) != path.namespace:
        raise bad_request(_OTHER_PLACE)


def _ending(live: JsonObject, path: ObjectPath, options: JsonObject) -> JsonObject:
    """The object as it is from when its deletion is asked for."""
    metadata, policy = live["metadata"], options.get("propagationPolicy")
    finalizers = [
        each for each in metadata.get("finalizers") or [] if each not in _COLLECTED.values()
    ]
    finalizers += [_COLLECTED[policy]] if policy in _COLLECTED else []
    if finalizers:
        metadata["finalizers"] = finalizers
    grace = _grace(live, options) if path.plural == "pods" else 0
    before = metadata.get("deletionGracePeriodSeconds")
    metadata.setdefault("deletionTimestamp", CREATED)
    metadata["deletionGracePeriodSeconds"] = grace if before is None else min(before, grace)
    return live


def _grace(pod: JsonObject, options: JsonObject) -> int:
    """The pod's grace period in seconds."""
    ended = (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")
    if not pod["spec"].get("nodeName") or ended:
        return 0
    own = int(pod["spec"].get("terminationGracePeriodSeconds", 30))
    return int(options.get("gracePeriodSeconds", own))


def _is_ready(pod: JsonObject) -> bool:
    conditions = (pod.get("status") or {}).get("conditions") or []
    return any((each["type"], each["status"]) == ("Ready", "True") for each in conditions)


def _success(path: ObjectPath, uid: str) -> JsonObject:
    group = path.api_version.rpartition("/")[0]
    details = {"name": path.name, "kind": path.plural, "uid": uid}
    return {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Success",
        "details": details | ({"group": group} if group else {}),
    }


def _count_disruption(budget: JsonObject) -> None:
    budget["status"]["disruptionsAllowed"] -= 1
