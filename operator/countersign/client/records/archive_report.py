"""What ``countersign archive`` has removed from a cluster, as it reports in a ConfigMap.

Most users cannot read the archive itself. From the report, an export knows what it lacks, and
``status`` knows when the archive last succeeded.
"""

import os
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from http import HTTPStatus

from pydantic import Field, ValidationError

from countersign.client.errors import ClientError
from countersign.client.transport.decoding import is_listed_command
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import strings
from countersign.errors import AbsentError, ApiError, ConflictError, ForbiddenError
from countersign.schema.models import Model, Time
from countersign.schema.resources import ARCHIVE_NAME, DEFAULT_NAMESPACE, GROUP, NAMESPACE_VARIABLE
from countersign.stores.archive import Archive, ended_at

_KEY = "report"
_EVER = datetime.fromtimestamp(0, UTC)
_LABELS = {"app.kubernetes.io/name": "countersign", f"{GROUP}/store": "archive"}
"""The manual's backup selects ConfigMaps by the second one."""


class Removed(Model):
    """The requests that were moved to one archive, or those that were discarded."""

    place: str | None = Field(default=None, description="None if they were discarded.")
    witnesses: tuple[str, ...] = Field(
        default=(),
        description="The UIDs of the first one, the one that was last new to the archive, and "
        "the last one. Paths and URLs differ between machines, so these identify the archive, and "
        "show that a copy of it is up to date.",
    )
    commands_until: Time | None = Field(default=None, description="The latest end of a command.")
    others_until: Time | None = Field(default=None, description="That of any other request.")
    earliest: Time | None = Field(default=None, description="The earliest end of all of them.")

    def is_after(self, end: datetime | None) -> bool:
        """Whether all of them are known to have ended later than a time."""
        return end is not None and self.earliest is not None and self.earliest > end

    def since(self, start: datetime, *, with_listed_commands: bool) -> Removed | None:
        """The part that can have ended at ``start`` or later; None if there is none."""
        commands = self.commands_until if with_listed_commands else None
        commands, others = (
            each if each and each >= start else None for each in (commands, self.others_until)
        )
        if commands is None and others is None:
            return None
        return self.model_copy(update={"commands_until": commands, "others_until": others})


class Success(Model):
    """A run that has ended without an error."""

    at: Time
    managed: int = Field(description="Requests that were old enough, but that a program manages.")
    only_commands: bool = Field(default=False, description="Whether it left all other requests.")


class ArchiveReport(Model):
    """It is empty if ``countersign archive`` has never run, or only in releases before 0.8.0."""

    removed: tuple[Removed, ...] = ()
    last_success: Success | None = None

    async def outside(self, archive: Archive | None) -> list[Removed]:
        """What was removed and is not in this archive. Raises ``StoreError``."""
        witnesses = {*each.witnesses for each in self.removed}
        held = await archive.holds(witnesses) if archive and witnesses else set()
        return [each for each in self.removed if not (each.witnesses and held >= {*each.witnesses})]

    async def gaps(
        self,
        archive: Archive | None,
        start: datetime,
        end: datetime | None = None,
        *,
        with_listed_commands: bool = True,
    ) -> list[Removed]:
        """What a list of a period can lack, if it has the cluster and this archive."""
        outside = (each for each in await self.outside(archive) if not each.is_after(end))
        parts = (each.since(start, with_listed_commands=with_listed_commands) for each in outside)
        return [each for each in parts if each is not None]

    async def with_removed(
        self, requests: Sequence[JsonObject], archive: Archive | None, newest: str | None = None
    ) -> ArchiveReport:
        """Add requests that are in an archive now, or that are discarded (None).

        ``newest`` is the UID of one that was not there before. A run after an interruption writes
        requests again, and those are in older copies too.
        """
        if archive is None:
            others = [each for each in self.removed if each.place is not None]
        else:
            others = await self.outside(archive)
        earlier = [each for each in self.removed if each not in others]
        uids = [*each.witnesses for each in earlier]
        uids += (each["metadata"]["uid"] for each in requests)
        earlier_newest = (*each.witnesses[1:2] for each in earlier)
        newest = newest or next(earlier_newest, uids[-1])
        commands = [ended_at(each) for each in requests if is_listed_command(each)]
        rest = [ended_at(each) for each in requests if not is_listed_command(each)]
        merged = Removed(
            place=archive.place if archive else None,
            witnesses=(uids[0], newest, uids[-1]) if archive else (),
            commands_until=_latest(*commands, *(each.commands_until for each in earlier)),
            others_until=_latest(*rest, *(each.others_until for each in earlier)),
            earliest=min([*commands, *rest, *(each.earliest or _EVER for each in earlier)]),
        )
        return self.model_copy(update={"removed": (*others, merged)})


def _latest(*times: datetime | None) -> datetime | None:
    return max(filter(None, times), default=None)


async def read_report(connection: Connection, namespace: str | None = None) -> ArchiveReport | None:
    """The report in the operator's namespace; None if it is forbidden or not understood.

    Raises ``ApiError``.
    """
    namespace = namespace or os.environ.get(NAMESPACE_VARIABLE) or DEFAULT_NAMESPACE
    try:
        return _parsed(await connection.request(Call("GET", _url(namespace))))
    except AbsentError:
        return ArchiveReport()
    except ForbiddenError, ValidationError:
        pass
    return None


def _url(namespace: str) -> str:
    return ObjectPath("v1", "configmaps", namespace, ARCHIVE_NAME).url


def _parsed(config_map: JsonObject) -> ArchiveReport:
    return ArchiveReport.model_validate_json(strings(config_map, "data").get(_KEY, "{}"))


@dataclass
class Reporter:
    """Writes the report. Its methods raise ``ApiError`` and ``StoreError``.

    They raise ``ClientError`` if the report cannot be written, so that nothing is deleted unseen.
    """

    connection: Connection
    namespace: str

    async def removing(
        self, requests: Sequence[JsonObject], archive: Archive | None, newest: str | None
    ) -> None:
        """Report requests before their deletion, so that an interruption hides none of them."""
        await self._update(lambda report: report.with_removed(requests, archive, newest))

    async def succeeded(self, success: Success) -> None:
        async def with_success(report: ArchiveReport) -> ArchiveReport:
            return report.model_copy(update={"last_success": success})

        await self._update(with_success)

    async def _update(self, change: Callable[[ArchiveReport], Awaitable[ArchiveReport]]) -> None:
        try:
            while not await self._write(change):
                pass  # Another run, for example for another namespace, has just written it.
        except ApiError as error:
            if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
                raise
            why = f"{str(error).rstrip('.')}. Grant the Role in manifests/samples/archive.yaml"
            raise self._not_written(why) from error
        except ValidationError as error:
            why = "this version does not understand it. Use the operator's version"
            raise self._not_written(why) from error

    def _not_written(self, why: str) -> ClientError:
        return ClientError(
            f"The ConfigMap {self.namespace}/{ARCHIVE_NAME}, from which exports know that they "
            f"lack requests, cannot be written: {why}."
        )

    async def _write(self, change: Callable[[ArchiveReport], Awaitable[ArchiveReport]]) -> bool:
        """Change the report. Returns False if it has changed meanwhile."""
        live = await self._read_or_create()
        report = await change(_parsed(live))
        patch = {
            "metadata": {"resourceVersion": live["metadata"]["resourceVersion"]},
            "data": {_KEY: report.model_dump_json(by_alias=True, exclude_none=True)},
        }
        try:
            await self.connection.request(
                Call("PATCH", _url(self.namespace), patch, PatchType.MERGE)
            )
        except ConflictError:
            return False
        return True

    async def _read_or_create(self) -> JsonObject:
        url = _url(self.namespace)
        with suppress(AbsentError):
            return await self.connection.request(Call("GET", url))
        # Unlike a POST, an apply has the name in its URL, so RBAC can limit `create` to that name.
        metadata = {"name": ARCHIVE_NAME, "namespace": self.namespace, "labels": _LABELS}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}
        query = (("fieldManager", ARCHIVE_NAME),)
        return await self.connection.request(Call("PATCH", url, body, PatchType.APPLY, query=query))
