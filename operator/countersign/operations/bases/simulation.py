"""The cluster as the earlier steps of a plan will leave it, made from their dry runs."""

from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager, suppress
from dataclasses import dataclass, replace
from typing import Any, cast

from countersign.cluster.interface import (
    Api,
    CommandResult,
    JsonObject,
    ObjectPath,
    PatchType,
    Printed,
    ServiceAccount,
)
from countersign.cluster.kinds import Resource, built_in
from countersign.cluster.metadata import controller_of, labels_of
from countersign.cluster.objects import matches, parse_selector, part, strings
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.model.template_version import DEPLOYMENT_REVISION, TEMPLATE_GENERATION
from countersign.operations.objects.accumulation import (
    InvalidPatchError,
    carried_over,
    merge_patched,
    strategic_patched,
)
from countersign.operations.objects.fields import SET_BY_SERVER

_COUNTS = ("replicas", "readyReplicas", "availableReplicas", "updatedReplicas")
_ADDRESS = ("clusterIP", "clusterIPs")
_CREATED_AGAIN = "earlier steps delete the object and create it again"
_CREATED = {"uid": FUTURE_UID, "resourceVersion": "1"}
"""No object has this version, so the execution reads the object before it writes."""


@dataclass(frozen=True)
class _Simulated:
    """An object before and after the steps so far. ``base`` is None if one of them creates it."""

    base: JsonObject | None
    changed: JsonObject | None
    """None if it is deleted."""
    unpredictable: str = ""
    """Why later steps cannot use it, if they cannot."""


def unplannable(why: str) -> RejectedError:
    """The error for a step whose changes cannot be known before the earlier steps have run."""
    message = f"It cannot be planned, because {why}. Propose it in a separate request."
    return RejectedError("Unsupported", message)


class Simulation:
    """Implements ``Api`` for planning. It never writes anything.

    The dry runs of a step become visible to the next one when you call ``next_step``. A later write
    is validated by a dry run from the stored object to the result of all steps.
    """

    def __init__(self, api: Api) -> None:
        self._api = api
        self._read: dict[ObjectPath, JsonObject] = {}
        self._earlier: dict[ObjectPath, _Simulated] = {}
        self._current: dict[ObjectPath, _Simulated] = {}
        self._deleted: dict[ObjectPath, JsonObject] = {}
        """The last version of each deleted object."""
        self._terminating: ObjectPath | None = None
        self._without_defaults: set[ObjectPath] = set()
        """Objects that are deleted and created again, for which no dry run returns a result."""

    def next_step(self, *, is_lasting: bool = True) -> None:
        """End a step. Later steps see its changes only if it ``is_lasting``."""
        self._earlier |= self._current if is_lasting else {}
        self._current = {}
        if self._terminating is not None:
            path, self._terminating = self._terminating, None
            self._record_deletion(path)
            self.next_step()

    def keep_terminating(self, path: ObjectPath) -> None:
        """Let the next step find a deleted object that has finalizers, which it may remove.

        For any other step the object is gone, because that waits for the deletion. Raises
        ``RejectedError`` if nothing keeps the object.
        """
        if self._earlier[path].changed is not None:  # It has been created again.
            return
        if not part(last := self._deleted.get(path), "metadata").get("finalizers"):
            if why := self._earlier[path].unpredictable:
                raise unplannable(why)
            message = "An earlier step deletes the object. Remove one of the two steps."
            raise RejectedError("TargetNotFound", message)
        self._earlier[path], self._terminating = _Simulated(self._read[path], last), path

    def present(self, path: ObjectPath) -> JsonObject | None:
        """An object as it really is, if a step has read it."""
        return self._read.get(path)

    async def get(self, path: ObjectPath) -> JsonObject:
        earlier = self._earlier.get(replace(path, subresource=""))
        if earlier is not None and earlier.unpredictable:
            raise unplannable(earlier.unpredictable)
        if earlier is not None and earlier.changed is None:
            raise ApiError("an earlier step deletes the object", code=404, reason="NotFound")
        if earlier is not None and earlier.base is None:
            if path.subresource:
                raise unplannable("an earlier step creates the object")
            return earlier.changed or {}
        self._read[path] = await self._api.get(path)
        return self._as_left(path, self._read[path])

    async def select(
        self, path: ObjectPath, *, labels: str = "", fields: str = ""
    ) -> AsyncIterator[JsonObject]:
        """The objects that match after the earlier steps, without those that cannot be used."""
        changed: dict[ObjectPath, JsonObject] = {}
        async for stored in self._api.select(path, labels=labels, fields=fields):
            if (own := _path_in(path, stored)) in self._earlier:
                changed[own] = stored
            else:
                yield stored
        for own, earlier in self._earlier.items():
            is_same_kind = (own.api_version, own.plural) == (path.api_version, path.plural)
            if not is_same_kind or path.namespace not in (None, own.namespace):
                continue
            live = changed.get(own)
            if earlier.changed is None or earlier.unpredictable or (fields and live is None):
                continue
            if matches(parse_selector(labels), labels_of(earlier.changed)):
                yield self._as_left(own, live) if live else earlier.changed

    async def patch(
        self,
        path: ObjectPath,
        body: JsonObject | list[JsonObject],
        *,
        form: PatchType = PatchType.STRATEGIC,
        dry_run: bool = False,
        force: bool = False,
    ) -> JsonObject:
        _only_dry_runs(dry_run=dry_run)
        whole = replace(path, subresource="")
        earlier = self._earlier.get(whole)
        if path.subresource and earlier is not None:
            raise unplannable("an earlier step changes the same object")
        if earlier is None:
            result = await self._api.patch(path, body, form=form, dry_run=True, force=force)
        elif earlier.changed is None and isinstance(body, dict):
            return await self.create(replace(path, name=""), body, dry_run=True)
        elif earlier.base is None:
            result = await self._patch_created(path, earlier.changed or {}, body, form)
        else:
            result = await self._patch_changed(path, body, form, force=force)
        if path.subresource:
            self._current[whole] = _Simulated(None, None, "an earlier step changes the same object")
        elif earlier is not None and earlier.base is None:
            self._current[path] = _Simulated(None, _settled(path, earlier.changed or {}, result))
        elif (present := self._read.get(path)) is None:
            self._current[path] = _Simulated(None, _created(path, result))
        else:
            before = self._as_left(path, present)
            self._current[path] = _Simulated(present, _settled(path, before, result))
        return result

    async def _patch_changed(
        self, path: ObjectPath, body: JsonObject | list[JsonObject], form: PatchType, *, force: bool
    ) -> JsonObject:
        present = self._read[path]
        before = self._as_left(path, present)
        if isinstance(body, list):
            operations = _replacing(present, before) + body
        elif form is PatchType.APPLY:
            # Only the API server knows which fields an apply removes, and which ones conflict.
            applied = await self._api.patch(path, body, form=form, dry_run=True, force=force)
            merged = patched(carried_over(present, before, applied), body, form)
            operations = _replacing(present, merged)
        else:
            if form is PatchType.STRATEGIC and not _is_built_in(before):
                await self._check_can_patch(path, form)
            operations = _replacing(present, patched(before, body, form))
        result = await self._api.patch(path, operations, form=PatchType.JSON, dry_run=True)
        return _as_successor(before, result)

    async def _patch_created(
        self, path: ObjectPath, before: JsonObject, body: JsonObject | list[Any], form: PatchType
    ) -> JsonObject:
        if isinstance(body, list) or form is PatchType.APPLY:
            raise unplannable("an earlier step creates the object")
        if path in self._without_defaults:
            raise unplannable(_CREATED_AGAIN)
        await self._check_can_patch(path, form)
        wanted = patched(before, body, form)
        metadata = {k: v for k, v in wanted["metadata"].items() if k not in SET_BY_SERVER}
        spec = part(wanted, "spec") if wanted.get("kind") == "Service" else {}
        # The address from a dry run is a placeholder, which the API server does not accept.
        address = {k: spec[k] for k in _ADDRESS if k in spec and spec.get("clusterIP") != "None"}
        new = merge_patched(wanted, {"spec": dict.fromkeys(address)}) if address else wanted
        result = await self._create(replace(path, name=""), {**new, "metadata": metadata})
        result = merge_patched(result, {"spec": address}) if address else result
        kept = {k: v for k, v in before["metadata"].items() if k in SET_BY_SERVER}
        return _as_successor(before, {**result, "metadata": result["metadata"] | kept})

    async def _check_can_patch(self, path: ObjectPath, form: PatchType) -> None:
        """Check permissions and the patch type, which the API server does before any read."""
        with suppress(AbsentError):
            await self._api.patch(path, {}, form=form, dry_run=True)

    async def create(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        _only_dry_runs(dry_run=dry_run)
        if path.subresource == "eviction":
            earlier = self._earlier.get(replace(path, subresource=""))
            if earlier is not None and earlier.base is None:
                raise unplannable("an earlier step creates the object")
            answer = await self._api.create(path, body, dry_run=True)
            self._record_deletion(replace(path, subresource=""))
            return answer
        answer = await self._create(path, body)
        if name := part(body, "metadata").get("name"):
            self._current[replace(path, name=name)] = _Simulated(None, _created(path, answer))
        return answer

    async def _create(self, path: ObjectPath, body: JsonObject) -> JsonObject:
        """Dry-run a creation, also under a name that an earlier step frees.

        Such a name is still taken, but the API server reports that only after validation.
        """
        own = replace(path, name=part(body, "metadata").get("name", ""))
        try:
            return await self._api.create(path, body, dry_run=True)
        except ConflictError:
            if not (own in self._earlier and own in self._read):
                raise
        if path.api_version == "apps/v1":  # The defaults of workloads do not depend on their names.
            renamed = merge_patched(body, {"metadata": {"name": None, "generateName": "dry-run-"}})
            with suppress(ApiError):  # An admission policy can require certain names.
                result = await self._api.create(path, renamed, dry_run=True)
                named = {"name": own.name, "generateName": body["metadata"].get("generateName")}
                return cast("JsonObject", merge_patched(result, {"metadata": named}))
        self._without_defaults.add(own)
        return body

    async def delete(
        self, path: ObjectPath, options: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        _only_dry_runs(dry_run=dry_run)
        if (earlier := self._earlier.get(path)) is not None and earlier.base is None:
            return await self._delete_created(path, earlier.changed or {}, options)
        answer = await self._api.delete(path, options, dry_run=True)
        self._record_deletion(path)
        return answer

    async def _delete_created(
        self, path: ObjectPath, created: JsonObject, options: JsonObject
    ) -> JsonObject:
        """Simulate deleting a step's new object. Permissions are checked although it is missing."""
        with suppress(AbsentError):
            unconditional = {key: own for key, own in options.items() if key != "preconditions"}
            await self._api.delete(path, unconditional, dry_run=True)
        self._deleted.pop(path, None)
        why = "an earlier step deletes the object" if created["metadata"].get("finalizers") else ""
        self._current[path] = _Simulated(None, None, why)
        return created

    def _record_deletion(self, path: ObjectPath) -> None:
        """Record a deletion. A controller, such as a StatefulSet, may reuse the object's name."""
        is_owned = controller_of(self._read.get(path, {})) is not None
        why = "an earlier step deletes the object" if is_owned else ""
        self._deleted[path] = self._as_left(path, self._read.get(path, {}))
        self._current[path] = _Simulated(self._read.get(path), None, why)

    def _as_left(self, path: ObjectPath, present: JsonObject) -> JsonObject:
        earlier = self._earlier.get(path)
        if earlier is None or earlier.changed is None:
            return present
        if earlier.base is None:
            return earlier.changed
        return carried_over(earlier.base, present, earlier.changed)

    # --- What earlier steps do not affect ---------------------------------------------------------

    @property
    def account(self) -> ServiceAccount:
        return self._api.account

    async def check_account(self) -> None:
        await self._api.check_account()

    async def resource(self, kind: str, api_version: str | None) -> Resource:
        return await self._api.resource(kind, api_version)

    def watch(
        self, path: ObjectPath, resource_version: str
    ) -> AbstractAsyncContextManager[AsyncIterator[JsonObject]]:
        return self._api.watch(path, resource_version)

    async def logs(self, path: ObjectPath, container: str | None) -> str:
        return await self._api.logs(path, container)

    async def run(
        self,
        path: ObjectPath,
        container: str | None,
        command: Sequence[str],
        *,
        printed: Printed | None = None,
    ) -> CommandResult:
        raise AssertionError("a plan must not run a command")


def _only_dry_runs(*, dry_run: bool) -> None:
    if not dry_run:
        raise AssertionError("a plan must not write")


def _path_in(collection: ObjectPath, live: JsonObject) -> ObjectPath:
    metadata = live["metadata"]
    return replace(collection, namespace=metadata.get("namespace"), name=metadata["name"])


def _is_built_in(live: JsonObject) -> bool:
    return built_in(str(live.get("kind")), live.get("apiVersion")) is not None


def patched(live: JsonObject, patch: JsonObject, form: PatchType) -> JsonObject:
    """Apply a patch without the API server. Raises ``RejectedError``."""
    if form is PatchType.MERGE or (form is PatchType.APPLY and not _is_built_in(live)):
        merged: JsonObject = merge_patched(live, patch)
        return merged
    try:
        return strategic_patched(live, patch)
    except InvalidPatchError as error:
        raise RejectedError("Invalid", f"The patch is not valid: {error}.") from error


def _replacing(present: JsonObject, wanted: JsonObject) -> list[JsonObject]:
    """A JSON patch that turns an object into another one. The version is its precondition."""
    if revision := strings(present, "metadata", "annotations").get(DEPLOYMENT_REVISION):
        # Otherwise the dry run would take this annotation from the Deployment's controller.
        wanted = merge_patched(
            wanted, {"metadata": {"annotations": {DEPLOYMENT_REVISION: revision}}}
        )
    removed = ({"op": "remove", "path": _pointer(key)} for key in present if key not in wanted)
    added = ({"op": "add", "path": _pointer(key), "value": wanted[key]} for key in wanted)
    return [*removed, *added]


def _pointer(key: str) -> str:
    return "/" + key.replace("~", "~0").replace("/", "~1")


def _as_successor(before: JsonObject, result: JsonObject) -> JsonObject:
    """Correct what the API server has derived from the stored object instead of from ``before``."""
    if before.get("apiVersion") != "apps/v1":
        return result
    annotations = strings(result, "metadata", "annotations")
    old = strings(before, "metadata", "annotations")
    if DEPLOYMENT_REVISION in old:
        annotations[DEPLOYMENT_REVISION] = old[DEPLOYMENT_REVISION]
    if (count := old.get(TEMPLATE_GENERATION, "")).isdecimal():
        annotations[TEMPLATE_GENERATION] = str(int(count) + _has_new_template(before, result))
    metadata = {**result["metadata"], "annotations": annotations}
    return {**result, "metadata": metadata, "status": before.get("status", {})}


def _has_new_template(before: JsonObject, after: JsonObject) -> bool:
    return part(before, "spec").get("template") != part(after, "spec").get("template")


def _created(path: ObjectPath, result: JsonObject) -> JsonObject:
    return _settled(path, {"metadata": {}}, {**result, "metadata": result["metadata"] | _CREATED})


def _settled(path: ObjectPath, before: JsonObject, result: JsonObject) -> JsonObject:
    """The result of a dry run without its stamp, and as it is once its controller has acted."""
    old = strings(before, "metadata", "annotations")
    annotations = strings(result, "metadata", "annotations")
    annotations = {key: value for key, value in annotations.items() if key != STAMP}
    if STAMP in old:
        annotations[STAMP] = old[STAMP]
    spec, revision = part(result, "spec"), old.get(DEPLOYMENT_REVISION, "")
    is_deployment, has_new_template = (
        path.plural == "deployments",
        _has_new_template(before, result),
    )
    if is_deployment and has_new_template and not spec.get("paused") and revision.isdecimal():
        annotations[DEPLOYMENT_REVISION] = str(int(revision) + 1)
    metadata = {**result["metadata"], "annotations": annotations}
    if isinstance(generation := before["metadata"].get("generation"), int):
        # The annotations of a Deployment count too, and each step writes its stamp.
        metadata["generation"] = generation + (is_deployment or spec != part(before, "spec"))
    if path.api_version != "apps/v1":
        return {**result, "metadata": metadata}
    status = part(result, "status") | {"observedGeneration": metadata.get("generation")}
    if spec.get("replicas") != part(before, "spec").get("replicas"):
        status |= dict.fromkeys(_COUNTS, spec.get("replicas"))
    if has_new_template and spec.get("paused"):
        status["updatedReplicas"] = 0
    return {**result, "metadata": metadata, "status": status}
