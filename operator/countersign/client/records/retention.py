"""Moves old requests from the cluster to an archive, for ``countersign archive``.

A request is deleted only after its copy was stored and reported, and only if it has not changed
since. So this can be interrupted and repeated at any point. Only listed commands can be discarded
without a copy.
"""

import json
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from enum import StrEnum
from http import HTTPStatus

from countersign.client.records.archive_report import Reporter
from countersign.client.transport import listing
from countersign.client.transport.decoding import is_listed_command
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import AbsentError, ApiError, ConflictError
from countersign.operations.objects.gitops import HELM_RELEASE
from countersign.policy.requirement import MAX_HISTORY
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.stores.archive import CLUSTER, Archive
from countersign.timing.clock import Clock

MIN_AGE = MAX_HISTORY
"""Policies look this far back at earlier requests."""
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_PROGRAMS = frozenset({"argocd-controller", "helm", "helm-controller", "kustomize-controller"})
"""Field managers that recreate deleted objects, even if they do not use server-side apply."""


class Left(StrEnum):
    """Why a request is left in the cluster."""

    INCOMPLETE = "not complete"
    RECENT = "not old enough"
    NO_COMMAND = "not listed commands"
    MANAGED = "managed by Git or another program, which would create and execute them again"
    CHANGED = "changed or deleted in the meantime"


@dataclass
class RetentionReport:
    """What became of each request."""

    archived: int = 0
    left: dict[str, Left] = field(default_factory=dict)
    """By their UIDs, because a list may have to be read again."""

    @property
    def reasons(self) -> dict[Left, int]:
        """How many requests were left for each reason."""
        counts = Counter(self.left.values())
        return {each: counts[each] for each in Left if counts[each]}


@dataclass(frozen=True)
class Ages:
    """How long requests stay after they are complete. With None, ``others`` stay forever."""

    commands: timedelta
    others: timedelta | None


@dataclass(frozen=True)
class Retention:
    """Moves old requests to ``archive``. Without one, it discards old listed commands."""

    connection: Connection
    clock: Clock
    archive: Archive | None
    ages: Ages
    reporter: Reporter
    cluster: str = ""
    """The cluster's name for the copies; empty if it is not known."""

    def __post_init__(self) -> None:
        if self.archive is None and self.ages.others is not None:
            raise ValueError("Only listed commands can be discarded.")

    async def run(self, namespace: str | None, result: RetentionReport) -> None:
        """Archive the requests of a namespace or of all (None).

        Raises ``ApiError`` and ``StoreError``; ``result`` has what was done until then.
        """
        call = Call("GET", ObjectPath(API_VERSION, PLURAL, namespace).url)
        while True:
            try:
                async for page in listing.pages(self.connection, call, managed_fields=True):
                    await self._archive(page, result)
            except ApiError as error:
                if error.code != HTTPStatus.GONE:
                    raise
                # The API server remembers a list for five minutes. Begin again with what is left.
            else:
                return

    async def _archive(self, page: list[JsonObject], result: RetentionReport) -> None:
        now, old = self.clock.now(), []
        for item in page:
            reason = why_left(item, self.ages, now)
            if reason is None:
                old.append(item)
            else:
                result.left[item["metadata"]["uid"]] = reason
        new = []
        if self.archive is not None:
            origin = {CLUSTER: self.cluster} if self.cluster else {}
            new = await self.archive.save([each | origin for each in old])
        if old:
            await self.reporter.removing(old, self.archive, new[-1] if new else None)
        await gather(*(self._delete(each, result) for each in old))

    async def _delete(self, item: JsonObject, result: RetentionReport) -> None:
        metadata = item["metadata"]
        same = {key: metadata[key] for key in ("uid", "resourceVersion")}
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": same}
        url = ObjectPath(API_VERSION, PLURAL, metadata["namespace"], metadata["name"]).url
        try:
            await self.connection.request(Call("DELETE", url, options))
        except ConflictError:
            result.left[metadata["uid"]] = Left.CHANGED
            return
        except AbsentError:
            pass  # The answer to an earlier deletion was lost.
        result.archived += 1
        result.left.pop(metadata["uid"], None)  # It had changed when the list was first read.


def why_left(item: JsonObject, ages: Ages, now: datetime) -> Left | None:
    """Why a request stays in the cluster; None if it does not. Ages count whole days in UTC."""
    metadata, completed_on = item["metadata"], (item.get("status") or {}).get("completedOn")
    if completed_on is None:
        return Left.INCOMPLETE
    age = ages.commands if is_listed_command(item) else ages.others
    if age is None:
        return Left.NO_COMMAND
    if date.fromisoformat(completed_on) >= (now - age).date():
        return Left.RECENT
    if is_managed(metadata) or _is_from_git(item):
        return Left.MANAGED
    return Left.CHANGED if metadata.get("deletionTimestamp") else None


def is_managed(metadata: JsonObject) -> bool:
    """Whether a program would create the request again, from a file that names it.

    The admission policy ``countersign-signatures`` keeps requesters from removing this evidence.
    """
    annotations = metadata.get("annotations") or {}
    generated = metadata.get("generateName")  # A hook of Argo CD has another name at each sync.
    if HELM_RELEASE in annotations:
        return True
    if _LAST_APPLIED in annotations and (not generated or _has_name(annotations[_LAST_APPLIED])):
        return True
    return any(
        _says_what_to_do(each)
        and (
            each.get("operation") == "Apply" or (each.get("manager") in _PROGRAMS and not generated)
        )
        for each in metadata.get("managedFields") or ()
    )


def _is_from_git(item: JsonObject) -> bool:
    """Whether an account created the request under a fixed name for a user, or recorded approvals.

    This also finds requests whose metadata was edited, and programs that leave no trace there.
    """
    spec = item["spec"]
    recorded = any("recordedBy" in each for each in spec.get("signatures") or ())
    return (recorded or "submittedBy" in spec) and not item["metadata"].get("generateName")


def _has_name(manifest: str) -> bool:
    try:
        return "name" in json.loads(manifest)["metadata"]
    except ValueError, KeyError, TypeError:
        return True


def _says_what_to_do(entry: JsonObject) -> bool:
    """Whether a field manager owns the action. Those of approvers own only signatures."""
    spec = (entry.get("fieldsV1") or {}).get("f:spec") or {}
    return not {"f:action", "f:operation", "f:steps"}.isdisjoint(spec)
