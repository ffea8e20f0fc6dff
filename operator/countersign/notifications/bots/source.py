"""Reads what the message of a request shows."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import AbsentError
from countersign.notifications.bots.cards import present
from countersign.notifications.bots.confirmation import ChatLimits
from countersign.notifications.config import NotificationConfig
from countersign.notifications.message import Notification
from countersign.policy.assessment import PolicyContext, assess
from countersign.schema.resources import API_VERSION, PLURAL
from countersign.timing.clock import Clock


@dataclass(frozen=True)
class Subject:
    """The request that a message is about."""

    uid: str
    namespace: str
    name: str

    @classmethod
    def of(cls, item: JsonObject) -> Subject:
        metadata = item["metadata"]
        return cls(metadata["uid"], metadata["namespace"], metadata["name"])


@dataclass(frozen=True)
class RequestSource:
    """Its coroutines raise ``ApiError``. ``cluster`` is the name of the cluster."""

    config: NotificationConfig
    cluster: str
    connection: Connection
    clock: Clock
    policies: Callable[[ApprovalRequest], Awaitable[PolicyContext]]

    async def read(self, subject: Subject) -> ApprovalRequest | None:
        """The request as it is now; None if it was deleted."""
        path = ObjectPath(API_VERSION, PLURAL, subject.namespace, subject.name)
        try:
            live = await self.connection.request(Call("GET", path.url))
        except AbsentError:
            return None
        is_same = live["metadata"]["uid"] == subject.uid
        return ApprovalRequest.model_validate(live) if is_same else None

    def message(self, request: ApprovalRequest) -> Notification | None:
        return present(request, self.config, self.cluster, self.clock.now())

    async def limits(self, request: ApprovalRequest) -> ChatLimits | None:
        """The limits that the operator would apply to an entry from chat; None without a plan."""
        if (plan := request.current_plan) is None:
            return None
        relay = {"user": self.config.relay_user, "groups": ["system:authenticated"]}
        is_open = await is_allowed(self.connection, request.permission("relay"), **relay)
        assessment = assess(request, plan, await self.policies(request), self.clock.now())
        return ChatLimits.of(assessment, is_open=is_open)
