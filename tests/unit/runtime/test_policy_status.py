"""The status of policies: what they do, and whether they can be applied."""

import asyncio
from typing import Any

from structlog.testing import capture_logs

from countersign.errors import ApiError
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.policy.match import NamespaceLabels
from countersign.runtime.policy_status import PolicyStatuses, new_status
from tests.support.fakes.connection import Server
from tests.support.objects.builders import absolute, policy_body
from tests.support.virtual_time import START, FakeClock, LoopClock, in_virtual_time, settle

JsonObject = dict[str, Any]
NOT_READ = NamespaceLabels()
ONE = NamespaceLabels({"shop": {"tier": "prod"}, "dev": {}}, complete=True)
SELECTS = {"namespaceSelector": {"matchLabels": {"tier": "prod"}}}
BROKEN = {"freezeWindows": [absolute(0, 1, timeZone="Mars/Base")]}


def with_status(body: JsonObject, namespaces: NamespaceLabels = ONE) -> JsonObject:
    status = new_status(body, namespaces, START)
    assert status is not None
    return {**body, "status": status.to_json()}


def test_a_valid_policy_is_marked_as_accepted_once() -> None:
    body = policy_body(signatures=1)
    status = new_status(body, NOT_READ, START)
    assert status is not None
    [condition] = status.conditions
    assert (condition.status, condition.reason, condition.observed_generation) == (
        "True",
        "Accepted",
        1,
    )
    assert (condition.message, status.namespaces, status.automatic) == ("", "all", "nothing")
    assert new_status(with_status(body), NOT_READ, START) is None


def test_an_invalid_policy_reports_why_and_what_follows() -> None:
    status = new_status(policy_body(**BROKEN), ONE, START)
    assert status is not None
    [condition] = status.conditions
    assert (condition.status, condition.reason) == ("False", "Invalid")
    assert "Mars/Base" in condition.message
    assert "this policy matches cannot be approved" in condition.message


def test_a_policy_that_matches_no_namespace_reports_it_until_one_matches() -> None:
    body = with_status(policy_body(match=SELECTS, signatures=1), NamespaceLabels(complete=True))
    assert body["status"]["namespaces"] == "none"
    said = "Matches no namespace: none has tier=prod"
    assert body["status"]["conditions"][0]["message"] == said
    body = with_status(body, ONE)
    assert body["status"]["namespaces"] == "1"
    assert body["status"]["conditions"][0]["message"] == ""


def test_the_number_of_namespaces_stays_until_they_are_read_again() -> None:
    body = policy_body(match=SELECTS, signatures=1)
    assert "namespaces" not in with_status(body, NOT_READ)["status"]
    assert new_status(with_status(body), NOT_READ, START) is None


def test_the_transition_time_changes_only_with_the_condition() -> None:
    body = with_status(policy_body(signatures=1))
    body["metadata"] = {"name": "p", "generation": 2}
    clock = FakeClock()
    clock.advance(seconds=60)
    status = new_status(body, ONE, clock.now())
    assert status is not None
    assert status.conditions[0].last_transition_time == START
    assert status.conditions[0].observed_generation == 2


def test_an_unreadable_policy_status_is_replaced() -> None:
    body = policy_body(signatures=1) | {"status": {"conditions": [{"type": "Nonsense"}]}}
    assert new_status(body, ONE, START) is not None


@in_virtual_time
async def test_a_policy_status_that_cannot_be_written_does_not_block_others() -> None:
    written: list[str] = []

    async def write(name: str, status: JsonObject) -> None:
        if name == "a":
            raise ApiError("forbidden", code=403)
        written.append(name)

    statuses = PolicyStatuses(write, LoopClock(), lambda: ONE)
    running = asyncio.create_task(statuses.run())
    with capture_logs() as logs:
        for name in ("a", "b"):
            statuses.check(policy_body(name, signatures=1))
        await settle()
    running.cancel()
    assert [(line["policy"], line["error"]) for line in logs] == [("a", "forbidden")]
    assert written == ["b"]


async def test_the_status_of_a_policy_is_written_to_its_subresource() -> None:
    server = Server({})
    writer = KubernetesStatusWriter(server, FakeClock(), instance="operator-0")  # type: ignore[arg-type]
    await writer.write_policy_status("p", {"namespaces": "all"})
    [call] = server.calls
    assert call.path == "/apis/countersign.dev/v1alpha1/approvalpolicies/p/status"
    assert (call.method, call.body) == ("PATCH", {"status": {"namespaces": "all"}})


@in_virtual_time
async def test_no_status_is_written_for_a_policy_that_is_gone() -> None:
    written: list[str] = []

    async def write(name: str, status: JsonObject) -> None:
        assert status
        written.append(name)

    statuses = PolicyStatuses(write, LoopClock(), lambda: ONE)
    statuses.check(policy_body("deleted-while-disconnected", signatures=1))
    statuses.replace([policy_body(name, signatures=1) for name in ("left", "deleted")])
    statuses.forget("deleted")
    statuses.check_all()
    running = asyncio.create_task(statuses.run())
    await settle()
    running.cancel()
    assert written == ["left"]


def test_a_comma_in_a_user_name_is_pointed_out_unless_it_is_a_distinguished_name() -> None:
    def accepted(body: JsonObject) -> tuple[str, str]:
        [condition] = with_status(body)["status"]["conditions"]
        return condition["status"], condition["message"]

    warned = ("True", '"alice, bob" is read as one user name. List each user separately.')
    assert accepted(policy_body(from_=[{"name": "SRE", "users": ["alice, bob"]}])) == warned
    requesters = {"requesters": {"users": ["alice, bob"]}}
    assert accepted(policy_body(match=requesters, signatures=1)) == warned
    assert accepted(policy_body(from_=[{"name": "SRE", "users": ["CN=a,O=b"]}])) == ("True", "")


def test_a_chat_operation_that_does_not_exist_is_pointed_out() -> None:
    def message(*names: str) -> str:
        [condition] = with_status(policy_body(chat_operations=names))["status"]["conditions"]
        assert condition["status"] == "True"
        return condition["message"]

    assert message("SetEnv") == ""
    assert message("Scale", "setenv").endswith("has no effect. Did you mean SetEnv?")


def test_a_listed_command_whose_program_has_spaces_is_pointed_out_but_stays_valid() -> None:
    def accepted(*words: str) -> tuple[str, str]:
        [condition] = with_status(policy_body(approved_commands=[words]))["status"]["conditions"]
        return condition["status"], condition["message"]

    warning = (
        'approvedCommands: "df -h" is read as the name of one program. List each word '
        'separately: ["df", "-h"].'
    )
    assert accepted("df -h") == ("True", warning)
    assert accepted("df -h", "/data")[1].endswith('["df", "-h", "/data"].')
    assert accepted("sh", "-c", "df -h") == ("True", "")
