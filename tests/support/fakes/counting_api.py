"""A connection that shows how many requests a client reads."""

from datetime import UTC, datetime, timedelta
from typing import Any

from countersign.client.api import Client
from countersign.client.person import Person
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.schema.models import format_time
from countersign.server.pages import User
from tests.support.fakes.api_server.selectors import fields_match
from tests.support.objects.builders import item


class CountingApi:
    """Lists requests by field selector and limit, and counts those that it returns."""

    def __init__(self) -> None:
        self.requests = {"open": item(name="open", metadata={"creationTimestamp": ago(0)})}
        self.fetched = self.lists = 0
        connection: Any = self
        self.alice = User(Client(connection, "shop"), Person("alice", ("sre",)))

    def finish(self, prefix: str, count: int, days: int, created: int | None = None) -> None:
        """Add requests that finished some days ago."""
        for name in (f"{prefix}-{number}" for number in range(count)):
            metadata = {"uid": name, "creationTimestamp": ago(created or days)}
            status = {"completedOn": ago(days)[:10]}
            self.requests[name] = item(
                name=name, phase="Succeeded", metadata=metadata, status=status
            )

    async def request(self, call: Call) -> dict[str, Any]:
        last, query = call.path.rpartition("/")[2], dict(call.query)
        if call.method == "POST":
            return {"status": {"allowed": True}}
        if last in self.requests:
            self.fetched += 1
            return self.requests[last]
        if last != "approvalrequests":
            raise ApiError("forbidden", code=403)
        self.lists += 1
        selected = [
            each
            for _, each in sorted(self.requests.items())
            if fields_match(query.get("fieldSelector", ""), last, each, custom=True)
        ]
        start = int(query.get("continue", 0))
        end = start + int(query.get("limit", len(selected)))
        self.fetched += len(selected[start:end])
        left = len(selected[end:])
        more = {"continue": str(end), "remainingItemCount": left} if left else {}
        return {"items": selected[start:end], "metadata": more}


def ago(days: int) -> str:
    return format_time(datetime.now(UTC) - timedelta(days=days))
