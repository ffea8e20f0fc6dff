"""Remembers the message of each request and bot in a ConfigMap of the operator's namespace."""

from dataclasses import replace
from datetime import datetime, timedelta

from pydantic import ValidationError

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath, PatchType
from countersign.cluster.objects import strings
from countersign.errors import AbsentError
from countersign.schema.models import LeanModel, Time
from countersign.telemetry.unreadable import warn_unreadable

_NAME = "countersign-chat-messages"
_NO_CONTENT = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
_FORMAT = 2
_MAX_THREADS, _KEPT = 1500, timedelta(days=7)


class ChatThread(LeanModel):
    """The message of a request in one chat."""

    bot: str
    chat: str
    uid: str
    namespace: str
    name: str
    since: Time
    """When the operator decided to post it."""
    message: str | None = None
    replies: tuple[str, ...] = ()
    is_final: bool = False
    """Whether it shows the request as complete or deleted."""
    format: int = 1
    """Version 0.3.0 wrote format 1, whose ``replies`` lack the first request for approval."""

    @classmethod
    def begin(cls, **fields: object) -> ChatThread:
        return cls.model_validate({**fields, "format": _FORMAT})

    @classmethod
    def read(cls, text: str) -> ChatThread:
        """Parse a stored thread, and upgrade an older format. Raises ``ValidationError``."""
        thread = cls.model_validate_json(text)
        if thread.format >= _FORMAT:
            return thread
        return thread.model_copy(update={"format": _FORMAT, "replies": ("plan-1", *thread.replies)})

    @property
    def key(self) -> str:
        return f"{self.bot}.{self.uid}"


class Threads:
    """All threads. Only the leader writes them. Methods raise ``ApiError``."""

    def __init__(self, connection: Connection, namespace: str) -> None:
        self._connection = connection
        self._collection = ObjectPath("v1", "configmaps", namespace)
        self._url = replace(self._collection, name=_NAME).url
        self.known: dict[str, ChatThread] = {}

    async def load(self) -> None:
        try:
            found = await self._connection.request(Call("GET", self._url))
        except AbsentError:
            return
        for key, text in strings(found, "data").items():
            try:
                self.known[key] = ChatThread.read(text)
            except ValidationError as error:
                warn_unreadable("Chat thread", key, error)

    async def save(self, thread: ChatThread, now: datetime) -> None:
        """Store a thread, and remove old ones. It is known in memory even if that fails."""
        self.known[thread.key] = thread
        by_age = sorted(self.known.values(), key=lambda each: (not each.is_final, each.since))
        old = {each.key for each in by_age[:-_MAX_THREADS]}
        old |= {each.key for each in by_age if each.is_final and now - each.since > _KEPT}
        data = dict.fromkeys(old) | {thread.key: _json(thread)}
        patch = Call("PATCH", self._url, {"data": data}, PatchType.MERGE, accept=_NO_CONTENT)
        try:
            await self._connection.request(patch)
        except AbsentError:
            data = {key: _json(each) for key, each in self.known.items() if key not in old}
            body = {"metadata": {"name": _NAME}, "data": data}
            await self._connection.request(Call("POST", self._collection.url, body))
        for key in old - {thread.key}:
            self.known.pop(key, None)


def _json(thread: ChatThread) -> str:
    return thread.model_dump_json(by_alias=True)
