"""What the incidents page fetches does not grow with closed incidents or old requests."""

import re
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from countersign.client.api import Client
from countersign.client.person import Person
from countersign.cluster.connection import Call
from countersign.incidents.firing_label import FIRING
from countersign.schema.models import format_time
from countersign.server.incidents import incidents
from countersign.server.pages import User
from tests.support.fakes.api_server.selectors import fields_match, labels_match
from tests.support.objects.builders import incident, item

JsonObject = dict[str, Any]
LISTED = {"approval": {"mode": "Automatic", "listedCommand": True}}


class CountingApi:
    """Lists incidents and requests by selectors and limit, and counts those that it returns."""

    def __init__(self) -> None:
        self.stored: dict[str, list[JsonObject]] = {"incidents": [], "approvalrequests": []}
        self.fetched = 0

    def incidents(
        self, prefix: str, count: int, phase: str | None, days: float = 0, **labels: str
    ) -> None:
        body = incident(status={"phase": phase}).to_json()
        metadata = body["metadata"] | {"creationTimestamp": ago(days), "labels": labels}
        names = (f"{prefix}-{number}" for number in range(count))
        self.stored["incidents"] += [body | {"metadata": metadata | {"name": n}} for n in names]

    def requests(self, prefix: str, count: int, days: int, spec: JsonObject, **status: Any) -> None:
        """Add requests that finished some days ago."""
        status |= {"completedOn": ago(days)[:10]}
        for name in (f"{prefix}-{number}" for number in range(count)):
            metadata = {"uid": name, "creationTimestamp": ago(days)}
            body = item(name=name, phase="Failed", metadata=metadata, spec=spec, status=status)
            self.stored["approvalrequests"].append(body)

    @property
    def client(self) -> Client:
        connection: Any = self
        return Client(connection, "shop")

    async def page(self) -> str:
        return await incidents(User(self.client, Person("alice", ("sre",))))

    async def request(self, call: Call) -> JsonObject:
        plural, query = call.path.rpartition("/")[2], dict(call.query)
        fields, labels = query.get("fieldSelector", ""), query.get("labelSelector", "")
        if call.method == "POST":
            return {"status": {"allowed": True}}
        if plural not in self.stored:
            return {"items": []}
        selected = [
            each
            for each in sorted(self.stored[plural], key=lambda each: each["metadata"]["name"])
            if fields_match(fields, plural, each, custom=True) and labels_match(labels, each)
        ]
        start = int(query.get("continue", 0))
        end = start + int(query.get("limit", len(selected)))
        self.fetched += len(selected[start:end])
        more = {"continue": str(end)} if end < len(selected) else {}
        return {"items": selected[start:end], "metadata": more}


def ago(days: float) -> str:
    return format_time(datetime.now(UTC) - timedelta(days=days))


def shown(page: str) -> list[str]:
    return re.findall('<h2 id="shop/(.*?)"', page)


def requests_on(page: str) -> set[str]:
    return set(re.findall('<a id="shop/(.*?)"', page))


@pytest.mark.slow
async def test_closed_incidents_old_requests_and_listed_commands_are_not_fetched() -> None:
    fetched = {}
    for count in (0, 600):
        api = CountingApi()
        api.incidents("inc-open", 2, "Open", days=2)
        api.requests("repair", 1, 1, {"incident": "inc-open-0"})
        api.incidents("inc-closed", count, "Closed", days=30)
        api.incidents("inc-resolved", count, "Resolved")
        api.requests("before", count, 3, {})
        api.requests("command", count, 0, {}, **LISTED)
        page = await api.page()
        assert (shown(page), requests_on(page)) == (["inc-open-1", "inc-open-0"], {"repair-0"})
        assert 'role="note"' not in page
        fetched[count] = api.fetched
    assert fetched[600] == fetched[0]


async def test_incidents_without_a_phase_and_links_in_a_description_appear() -> None:
    api = CountingApi()
    api.incidents("inc-closed", 600, "Closed")
    api.incidents("inc-7", 1, None)
    api.requests("repair", 1, 0, {"description": "For INC-7-0."})
    api.requests("command", 1, 0, {"incident": "inc-7-0"}, **LISTED)
    page = await api.page()
    assert (shown(page), requests_on(page)) == (["inc-7-0"], {"repair-0"})
    assert [each.metadata.name for each in await api.client.open_incidents("shop")] == ["inc-7-0"]


async def test_of_many_open_incidents_the_newest_are_shown_with_the_number_of_all() -> None:
    api = CountingApi()
    api.incidents("inc-a", 60, "Open", days=1)
    api.incidents("inc-z", 1, "Open")
    page = await api.page()
    assert (len(shown(page)), shown(page)[0]) == (50, "inc-z-0")
    assert "61 open incidents" in page
    assert "Only the newest 50 are shown." in page


@pytest.mark.slow
async def test_with_too_many_open_incidents_one_that_is_firing_is_still_found() -> None:
    fetched = {}
    for count in (600, 1200):
        api = CountingApi()
        api.incidents("inc-forgotten", count, "Open", days=1)
        api.incidents("inc-now", 1, "Open", **{FIRING: "1"})
        page = await api.page()
        assert shown(page)[0] == "inc-now-0"
        assert "Not all open incidents were read" in page
        fetched[count] = api.fetched
    assert fetched[600] == fetched[1200]


async def test_an_old_incident_does_not_claim_that_no_repair_was_proposed() -> None:
    api = CountingApi()
    api.incidents("inc-old", 1, "Open", days=30)
    api.requests("repair", 1, 20, {"incident": "inc-old-0"})
    page = await api.page()
    assert requests_on(page) == set()
    assert "No repair has been proposed." not in page
    assert "Older requests for this incident are not shown." in page
