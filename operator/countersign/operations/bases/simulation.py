"""The cluster as the earlier steps of a plan will leave it, made from their dry runs."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, replace

from countersign.cluster.interface import (
    Api,
    CommandResult,
    JsonObject,
    ObjectPath,
    PatchType,
    Printed,
    ServiceAccount,
)
from countersign.cluster.kinds import Resource
from countersign.cluster.objects import part, strings
from countersign.errors import RejectedError
from countersign.operations.bases.dry_run_changes import REVISION
from countersign.operations.bases.stamp import STAMP
from countersign.operations.objects.accumulation import UnpredictableError, carried_over, stacked

_COUNTS = ("replicas", "readyReplicas", "availableReplicas", "updatedReplicas")


@dataclass(frozen=True)
class _Simulated:
    """An object before and after the steps so far."""

    base: JsonObject
    changed: JsonObject


def unplannable(why: str) -> RejectedError:
    """The error for a step whose changes cannot be known before the earlier steps have run."""
    message = f"It cannot be planned, because {why}. Propose it in a separate request."
    return RejectedError("Unsupported", message)


class Simulation:
    """Implements ``Api`` for planning. It never writes anything.

    The dry runs of a step become visible to the next one when you call ``next_step``.
    """

    def __init__(self, api: Api) -> None:
        self._api = api
        self._read: dict[ObjectPath, JsonObject] = {}
        self._earlier: dict[ObjectPath, _Simulated | str] = {}
        """For an object that later steps cannot use, the reason."""
        self._current: dict[ObjectPath, _Simulated | str] = {}

    def next_step(self) -> None:
        self._earlier |= self._current
        self._current = {}

    def present(self, path: ObjectPath) -> JsonObject | None:
        """An object as it really is, if a step has read it."""
        return self._read.get(path)

    async def get(self, path: ObjectPath) -> JsonObject:
        if isinstance(why := self._earlier.get(replace(path, subresource="")), str):
            raise unplannable(why)
        self._read[path] = await self._api.get(path)
        return self._as_left(path, self._read[path])

    async def select(
        self, path: ObjectPath, *, labels: str = "", fields: str = "", limit: int = 500
    ) -> list[JsonObject]:
        """The objects that match now, without those that later steps cannot use."""
        found = []
        for live in await self._api.select(path, labels=labels, fields=fields, limit=limit):
            metadata = live["metadata"]
            own = replace(path, namespace=metadata.get("namespace"), name=metadata["name"])
            if not isinstance(self._earlier.get(own), str):
                found.append(self._as_left(own, live))
        return found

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
        if path.subresource and whole in self._earlier:
            raise unplannable("an earlier step changes the same object")
        result = await self._api.patch(path, body, form=form, dry_run=True, force=force)
        if path.subresource:
            self._current[whole] = "an earlier step changes the same object"
        elif (present := self._read.get(path)) is None:
            self._current[path] = "an earlier step creates the object"
        else:
            earlier = self._as_left(path, present)
            try:
                result = stacked(present, earlier, result, body, form)
            except UnpredictableError as error:
                raise unplannable("an earlier step changes the same list") from error
            self._current[path] = _Simulated(present, _settled(path, earlier, result))
        return result

    async def create(
        self, path: ObjectPath, body: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        _only_dry_runs(dry_run=dry_run)
        answer = await self._api.create(path, body, dry_run=True)
        if path.subresource == "eviction":
            self._current[replace(path, subresource="")] = "an earlier step deletes the object"
        return answer

    async def delete(
        self, path: ObjectPath, options: JsonObject, *, dry_run: bool = False
    ) -> JsonObject:
        _only_dry_runs(dry_run=dry_run)
        answer = await self._api.delete(path, options, dry_run=True)
        self._current[path] = "an earlier step deletes the object"
        return answer

    def _as_left(self, path: ObjectPath, present: JsonObject) -> JsonObject:
        earlier = self._earlier.get(path)
        if not isinstance(earlier, _Simulated):
            return present
        return carried_over(earlier.base, earlier.changed, present)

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


def _settled(path: ObjectPath, before: JsonObject, result: JsonObject) -> JsonObject:
    """The result of a dry run without its stamp, and as it is once its controller has acted."""
    old = strings(before, "metadata", "annotations")
    annotations = strings(result, "metadata", "annotations")
    annotations = {key: value for key, value in annotations.items() if key != STAMP}
    if STAMP in old:
        annotations[STAMP] = old[STAMP]
    spec, revision = part(result, "spec"), old.get(REVISION, "")
    rolls_out = spec.get("template") != part(before, "spec").get("template")
    if (
        path.plural == "deployments"
        and rolls_out
        and not spec.get("paused")
        and revision.isdecimal()
    ):
        annotations[REVISION] = str(int(revision) + 1)
    metadata = {**result["metadata"], "annotations": annotations}
    if isinstance(generation := before["metadata"].get("generation"), int):
        # The annotations of a Deployment count too, and each step writes its stamp.
        is_new = path.plural == "deployments" or spec != part(before, "spec")
        metadata["generation"] = generation + is_new
    settled = {**result, "metadata": metadata}
    if path.api_version == "apps/v1" and spec.get("replicas") != part(before, "spec").get(
        "replicas"
    ):
        settled["status"] = part(result, "status") | dict.fromkeys(_COUNTS, spec.get("replicas"))
    return settled
