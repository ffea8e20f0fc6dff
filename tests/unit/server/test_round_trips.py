"""How often a page waits for the API server, and how many requests it sends."""

from typing import Any

import pytest

from countersign.client.api import Client
from countersign.client.person import Person
from countersign.schema.resources import DEFAULT_NAMESPACE, INDEX_KEY, INDEX_NAME
from countersign.server import request_page
from countersign.server.inbox import inbox
from countersign.server.pages import User
from tests.support.fakes.api_over_http import GROUP
from tests.support.fakes.distant_api import DistantApi
from tests.support.for_each import for_each
from tests.support.objects.builders import incident, item

TEAMS = [f"team-{number}" for number in range(200)]


def alice(api: DistantApi, namespaces: list[str], *, is_cluster_wide: bool) -> User:
    """Put a request into each namespace, and return an approver for all of them or for shop."""
    requests = [item(metadata={"namespace": name, "uid": name}) for name in namespaces]
    index = f"/api/v1/namespaces/{DEFAULT_NAMESPACE}/configmaps/{INDEX_NAME}"
    api.objects[index] = {"data": {INDEX_KEY: " ".join(namespaces)}}
    api.objects[f"{GROUP}/approvalrequests"] = {"items": requests}
    if not is_cluster_wide:
        api.refuses = (f"{GROUP}/approvalrequests", f"{GROUP}/incidents")
    connection: Any = api
    return User(Client(connection, "shop"), Person("alice", ("sre",)))


@for_each("phase", ["Pending", "Executing", "Succeeded"])
@pytest.mark.parametrize(("is_cluster_wide", "round_trips"), [(True, 4), (False, 7)])
async def test_the_page_of_a_request_needs_few_round_trips(
    phase: str, is_cluster_wide: bool, round_trips: int
) -> None:
    api = DistantApi()
    api.put("incidents", incident(name="inc-1").to_json())
    api.put("approvalrequests", item(phase=phase, spec={"incident": "inc-1"}))
    await request_page.request(alice(api, TEAMS[:3], is_cluster_wide=is_cluster_wide), "scale-web")
    assert len(api.round_trips) <= round_trips


@pytest.mark.slow
async def test_the_inbox_of_a_cluster_wide_approver_does_not_ask_about_each_namespace() -> None:
    api = DistantApi()
    page = await inbox(alice(api, TEAMS, is_cluster_wide=True))
    assert "200 requests are waiting for you" in page
    calls = [*trip for trip in api.round_trips]
    of_targets = sum("/deployments/" in call.path for call in calls)
    assert (len(calls) - of_targets, of_targets) == (4, 100), "only so many targets are checked"


async def test_the_inbox_of_a_team_member_asks_once_about_each_namespace() -> None:
    api = DistantApi()
    await inbox(alice(api, TEAMS, is_cluster_wide=False))
    assert sum(call.method == "POST" for trip in api.round_trips for call in trip) == len(TEAMS)
