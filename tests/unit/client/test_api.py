"""What is asked of the API server, and how often."""

import asyncio
import weakref
from pathlib import Path
from typing import Any

import pytest

from countersign.client.api import Client, connect
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.person import Tier
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import no_such_request
from countersign.cluster.connection import Call
from countersign.cluster.interface import PatchType
from countersign.errors import ApiError
from countersign.text.suggestions import set_cluster_name
from tests.support.fakes.api_over_http import StoringApi, served
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import item

# --- Permissions ----------------------------------------------------------------------------------


def allows(*tiers: tuple[str, str]) -> Any:
    """The API server's answer to a SelfSubjectAccessReview."""

    def answer(call: Call) -> Any:
        asked = call.body["spec"]["resourceAttributes"]
        return {"status": {"allowed": (asked["subresource"], asked["namespace"]) in tiers}}

    return answer


async def test_permissions_in_one_namespace_take_one_request_for_each_risk() -> None:
    server = Server(*[allows(("low", "shop"))] * 2)
    tiers = {Tier("low", "shop"), Tier("high", "shop")}
    assert await server.client.may_sign(tiers) == {Tier("low", "shop")}
    assert len(server.calls) == 2


async def test_permissions_in_many_namespaces_are_first_checked_for_all() -> None:
    many = {Tier("low", f"ns{number}") for number in range(40)}
    server = Server(allows(("low", "")))
    assert await server.client.may_sign(many) == many
    assert len(server.calls) == 1


async def test_namespaces_are_checked_one_by_one_if_not_all_are_allowed() -> None:
    tiers = {Tier("low", "a"), Tier("low", "b")}
    server = Server(*[allows(("low", "b"))] * 3)
    assert await server.client.may_sign(tiers) == {Tier("low", "b")}
    assert len(server.calls) == 3


async def test_without_requests_no_permissions_are_checked() -> None:
    assert await Server().client.may_sign([]) == set()


async def test_an_answer_without_a_user_name_is_an_error() -> None:
    with pytest.raises(ApiError, match="did not report your identity"):
        await Server({"status": {}}).client.who()


# --- Requests -------------------------------------------------------------------------------------


async def test_long_lists_are_read_in_pages_and_sorted() -> None:
    later = item(name="b", metadata={"creationTimestamp": "2026-11-27T12:00:00Z"})
    server = Server(
        {"items": [later], "metadata": {"continue": "more"}}, {"items": [item(name="a")]}
    )
    found = await server.client.requests("shop")
    assert [each["metadata"]["name"] for each in found] == ["a", "b"]
    assert ("continue", "more") in server.calls[1].query


class Item(dict[str, Any]):
    """An object of an answer, that shows whether anything still holds it."""


async def test_memory_holds_only_the_wanted_requests_and_one_page() -> None:
    made: list[weakref.ref[Item]] = []
    most = 0

    def answer(call: Call) -> Any:
        nonlocal most
        most = max(most, sum(each() is not None for each in made))
        page = int(dict(call.query).get("continue", 0))
        items = [Item(item(name=f"r-{page * 10 + number:03d}")) for number in range(10)]
        made.extend(map(weakref.ref, items))
        return {"items": items, "metadata": {"continue": str(page + 1) if page < 19 else ""}}

    def ends_in_nine(each: Any) -> bool:
        return str(each["metadata"]["name"]).endswith("9")

    client = Server(*[answer] * 20).client
    found = await client.requests(None, ends_in_nine, newest=2)
    assert [each["metadata"]["name"] for each in found] == ["r-189", "r-199"]
    assert most <= 2 + 10


async def test_managed_fields_are_not_kept_in_memory() -> None:
    bookkeeping = item(metadata={"managedFields": [{"manager": "kubectl"}]})
    [found] = await Server({"items": [bookkeeping]}).client.requests("shop")
    assert "managedFields" not in found["metadata"]


async def test_the_api_server_sends_no_requests_of_other_phases() -> None:
    server = Server({"items": [item()]})
    assert len(await server.client.requests("shop", phases={"Pending", "Approved"})) == 1
    [call] = server.calls
    # Not "status.phase=Pending": a new request has no phase yet.
    assert dict(call.query)["fieldSelector"] == (
        "status.phase!=Executing,status.phase!=Succeeded,status.phase!=Failed,"
        "status.phase!=Denied,status.phase!=Expired,status.phase!=Cancelled"
    )


async def test_only_server_side_apply_takes_over_fields_of_others() -> None:
    server = Server(item(), item())
    for form in (PatchType.APPLY, PatchType.MERGE):
        await server.client.patch("web", {}, form, manager="alice")
    forced, plain = (dict(call.query) for call in server.calls)
    assert (forced, plain) == (
        {"fieldManager": "alice", "force": "true"},
        {"fieldManager": "alice"},
    )


async def test_names_are_read_from_metadata_of_all_pages() -> None:
    server = Server(outlines("b") | {"metadata": {"continue": "more"}}, outlines("a"))
    assert sorted(await server.client.names()) == ["a", "b"]
    assert {call.accept.rpartition(";as=")[2].partition(";")[0] for call in server.calls} == {
        "PartialObjectMetadataList"
    }


@for_each(
    ("name", "given", "namespace", "own"),
    [
        ("web", None, "default", "web"),
        ("shop/web", None, "shop", "web"),
        ("shop/web", "shop", "shop", "web"),
        ("approvalrequest.countersign.dev/web", "shop", "shop", "web"),
        ("approval/web", None, "default", "web"),
    ],
)
def test_printed_names_of_requests_are_accepted(
    name: str, given: str | None, namespace: str, own: str
) -> None:
    connection: Any = Server()
    assert Client(connection, "default", given).locate(name) == (namespace, own)


def test_a_client_can_be_that_of_another_namespace() -> None:
    client = Server().client
    assert client.within("") is client
    assert client.within("bank").locate("web") == ("bank", "web")


def test_a_name_and_a_namespace_that_contradict_each_other_are_rejected() -> None:
    connection: Any = Server()
    client = Client(connection, "default", "prod")
    with pytest.raises(ClientError, match="shop/web is in namespace shop, but -n specifies prod"):
        client.locate("shop/web")


FORBIDDEN = ApiError("no", code=403)
NOWHERE = "To list requests: kubectl countersign list -A."


def outlines(*names: str, namespace: str = "shop") -> dict[str, Any]:
    """The API server's answer with metadata alone."""
    return {"items": [{"metadata": {"name": each, "namespace": namespace}} for each in names]}


@for_each(
    ("elsewhere", "here", "incidents", "advice"),
    [
        (
            outlines(),
            outlines("restart-web-x7k2q", "tidy"),
            outlines(),
            "Did you mean restart-web-x7k2q?",
        ),
        (
            outlines(),
            outlines("restart-wbe", "restart-web1"),
            outlines(),
            "restart-web1 or restart-wbe?",
        ),
        (
            outlines("restart-web", namespace="live"),
            outlines("restart-wbe"),
            outlines("restart-web"),
            "Did you mean live/restart-web?",
        ),
        (outlines(), outlines("tidy"), outlines(), NOWHERE),
        (
            outlines(),
            outlines("restart-wbe"),
            outlines("restart-web"),
            "To see the incident: kubectl describe incident restart-web -n shop.",
        ),
        (FORBIDDEN, outlines("restart-wbe"), FORBIDDEN, "Did you mean restart-wbe?"),
        (FORBIDDEN, FORBIDDEN, FORBIDDEN, NOWHERE),
    ],
)
async def test_a_missing_request_is_reported_with_similar_names(
    elsewhere: Any, here: Any, incidents: Any, advice: str
) -> None:
    missing = ApiError("not found", code=404, reason="NotFound")
    for ask in (Client.get, lambda client, name: client.patch(name, {}, PatchType.MERGE)):
        server = Server(missing, elsewhere, here, incidents, outlines())
        with pytest.raises(NotFoundError) as rejection:
            await ask(server.client, "restart-web")
        text = str(rejection.value)
        assert text.startswith("There is no request restart-web in namespace shop. ")
        assert text.endswith(advice)


@pytest.mark.slow
@for_each(
    ("user", "says"),
    [
        ("bob", "You may not act as bob: that requires the impersonate verb"),
        (None, "See docs/guides/agents.md for how"),
    ],
)
@pytest.mark.usefixtures("plain_http")
async def test_anyone_who_may_not_act_as_another_user_learns_why(
    user: str | None, says: str, tmp_path: Path
) -> None:
    text = 'User "alice" cannot impersonate resource "users" in API group ""'
    with served(StoringApi(), tmp_path) as path, pytest.raises(ClientError, match=says):
        async with connect(str(path), user=user):
            raise ApiError(text, code=403)


# --- Several calls --------------------------------------------------------------------------------


async def answer(value: int) -> int:
    await asyncio.sleep(0)
    return value


async def test_gather_returns_results_in_order() -> None:
    assert await gather(answer(1), answer(2), answer(3)) == (1, 2, 3)
    assert await gather() == ()


async def test_gather_waits_for_all_calls_before_raising() -> None:
    ended: list[str] = []

    async def refused() -> int:
        raise ApiError("forbidden", code=403)

    async def slow() -> int:
        for _ in range(5):
            await asyncio.sleep(0)
        ended.append("ended")
        return 0

    with pytest.raises(ApiError, match="forbidden"):
        await gather(slow(), refused(), slow())
    assert ended == ["ended", "ended"]


async def test_a_missing_request_is_reported_with_its_cluster() -> None:
    class Empty:
        async def request(self, call: Any) -> dict[str, Any]:
            return outlines()

    async def in_prod_us() -> str:
        set_cluster_name("prod-us")
        connection: Any = Empty()
        return str(await no_such_request(connection, "shop", "deploy-7"))

    assert await asyncio.create_task(in_prod_us()) == (
        "There is no request deploy-7 in namespace shop in cluster prod-us. To list requests: "
        "kubectl countersign list -A --cluster-name prod-us."
    )
