"""Signatures: what is sent, and when nothing is."""

from typing import Any

import pytest

from countersign.client import signing
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.person import Person
from countersign.client.signing import Decision
from countersign.errors import ApiError
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import DIGEST, OTHER, UID, item, pending, signed_by

ALICE = Person("alice", ("sre", "system:authenticated"))


def test_a_signature_contains_the_digest_of_the_shown_plan() -> None:
    body = signing.signature_body(pending(), ALICE, Decision.APPROVE, DIGEST, "ok")
    assert body == {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": {"name": "scale-web", "namespace": "shop", "uid": UID},
        "spec": {
            "signatures": [
                {
                    "signer": "alice",
                    "decision": "Approve",
                    "plan": DIGEST,
                    "groups": ["sre"],
                    "comment": "ok",
                }
            ]
        },
    }


def test_a_break_glass_signature_is_marked() -> None:
    body = signing.signature_body(pending(), ALICE, Decision.BREAK_GLASS, DIGEST, "Site is down.")
    [entry] = body["spec"]["signatures"]
    assert (entry["decision"], entry["breakGlass"]) == ("Approve", True)
    plain = pending(spec={"signatures": [signed_by("alice", comment="Site is down.")]})
    said = signing.is_signed(plain, ALICE, Decision.BREAK_GLASS, DIGEST, "Site is down.")
    assert said is False


def test_a_signature_contains_the_same_groups_as_from_the_admission_policy() -> None:
    many = tuple(f"g{number}" for number in range(65))
    assert Person("x", many).groups_to_sign_with == ()
    assert Person("x", many[1:]).groups_to_sign_with == many[1:]
    assert Person("x", ("a" * 256, "b" * 257)).groups_to_sign_with == ("a" * 256,)


@for_each(
    ("name", "fits"),
    [
        ("system:serviceaccount:ns:bot", True),
        ("x" * 128, True),
        ("x" * 129, False),
        ("王" * 100, False),
        ("a\x1b", False),
    ],
)
def test_each_user_has_their_own_field_manager(name: str, fits: bool) -> None:
    manager = signing.field_manager(Person(name, ()))
    assert (manager == name) is fits
    assert len(manager.encode()) <= 128
    assert manager.isprintable()
    assert manager != signing.field_manager(Person(name + "2", ()))


REFUSED: dict[str, tuple[dict[str, Any], str]] = {
    "decided": ({"phase": "Succeeded"}, "has been decided"),
    "unplanned": ({"status": {"plan": None, "conditions": []}}, "has no plan yet"),
    "ones own": (
        {"spec": {"requestedBy": "alice"}},
        "Another user must. A team can allow the users on call",
    ),
    "ones own, for two approvers": (
        {"spec": {"requestedBy": "alice"}, "status": {"requiredSignatures": 2}},
        "It needs 2 other users who may approve medium risk, so you cannot finish it alone",
    ),
    "dry run": ({"spec": {"dryRun": True}}, "is a dry run and cannot be approved"),
}


@for_each(("parts", "says"), REFUSED.values())
def test_signatures_that_would_be_rejected_are_not_sent(parts: dict[str, Any], says: str) -> None:
    with pytest.raises(ClientError, match=says) as rejection:
        signing.digest_to_sign(pending(**parts), ALICE, None)
    assert type(rejection.value) is ClientError


def test_only_the_expected_plan_is_approved() -> None:
    assert signing.digest_to_sign(pending(), ALICE, DIGEST) == DIGEST
    with pytest.raises(ClientError, match="has changed since it was shown"):
        signing.digest_to_sign(pending(), ALICE, OTHER)


@for_each(
    ("entry", "comment", "same"),
    [
        (signed_by("alice"), None, True),
        (signed_by("alice", comment="a"), "a", True),
        (signed_by("alice", comment="a"), "b", False),
        (signed_by("alice", plan=OTHER), None, False),
        (signed_by("alice", decision="Deny"), None, False),
        (signed_by("alice", recordedBy="gitops"), None, False),
        (signed_by("bob"), None, False),
    ],
)
def test_an_equal_signature_is_recognised(
    entry: dict[str, Any], comment: str | None, same: bool
) -> None:
    signed = pending(spec={"signatures": [entry]})
    said = signing.is_signed(signed, ALICE, Decision.APPROVE, DIGEST, comment)
    assert said is same


def test_a_withdrawal_removes_the_users_own_entry() -> None:
    signed = pending(spec={"signatures": [signed_by("bob"), signed_by("alice")]})
    assert signing.withdrawal(signed, ALICE) == [
        {"op": "test", "path": "/metadata/uid", "value": UID},
        {"op": "test", "path": "/spec/signatures/1/signer", "value": "alice"},
        {"op": "remove", "path": "/spec/signatures/1"},
    ]
    with pytest.raises(NotFoundError, match="have not approved"):
        signing.withdrawal(pending(), ALICE)
    with pytest.raises(ClientError, match="it has been decided, and can no longer be with"):
        signing.withdrawal(pending(phase="Approved"), ALICE)


REPLANNED = item(status={"plan": item()["status"]["plan"] | {"digest": OTHER}})


@for_each(
    ("latest", "says"),
    [
        (item(metadata={"uid": "new"}), "was deleted and recreated"),
        (item(phase="Cancelled"), "was decided in the meantime and is Cancelled"),
        (REPLANNED, "has changed since it was shown"),
        (item(), "^alice may not$"),
    ],
)
async def test_a_rejected_signature_is_explained_by_changes_of_the_request(
    latest: dict[str, Any], says: str
) -> None:
    server = Server(ApiError("alice may not", code=403), latest)
    with pytest.raises((ClientError, ApiError), match=says):
        await signing.sign(server.client, pending(), ALICE, Decision.APPROVE, DIGEST, None)


MOVED = "the server rejected our request due to an error in our request"
ME = {"status": {"userInfo": {"username": "alice"}}}


async def test_a_withdrawal_is_retried_if_others_approve_at_the_same_time() -> None:
    first = item(spec={"signatures": [signed_by("alice")]})
    second = item(spec={"signatures": [signed_by("aaron"), signed_by("alice")]})
    server = Server(ME, first, ApiError(MOVED, code=422), second, item())
    await signing.withdraw(server.client, "scale-web")
    removed = [call.body[-1]["path"] for call in server.calls if call.method == "PATCH"]
    assert removed == ["/spec/signatures/0", "/spec/signatures/1"]


@for_each(("text", "attempts"), [("It has been decided.", 1), (MOVED, 5)])
async def test_a_rejected_withdrawal_is_not_repeated_for_ever(text: str, attempts: int) -> None:
    signed = item(spec={"signatures": [signed_by("alice")]})
    server = Server(ME, *[signed, ApiError(text, code=422)] * attempts)
    with pytest.raises(ApiError, match=text):
        await signing.withdraw(server.client, "scale-web")
    assert server.answers == []
