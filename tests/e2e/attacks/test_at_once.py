"""No signature is lost when two users approve at the same time."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

from tests.e2e.attacks.conftest import LABEL, People
from tests.support.cluster.caller import Answer
from tests.support.cluster.team import Team

TIMES = 20


def together(*signing: Callable[[], Answer]) -> list[Answer]:
    """Start the users' calls at the same time."""
    barrier = Barrier(len(signing))

    def go(sign: Callable[[], Answer]) -> Answer:
        barrier.wait()
        return sign()

    with ThreadPoolExecutor(len(signing)) as threads:
        return list(threads.map(go, signing))


def test_no_signature_is_lost_when_two_users_repeatedly_approve_concurrently(
    people: People, team: Team
) -> None:
    """The operator may be writing the status at the same time, having seen the first approval."""
    names = [f"race-{number}" for number in range(TIMES)]
    for name in names:
        people("agent").propose(name, operation=LABEL, requiredSignatures=3).accepted()
    for name in names:
        team.planned(name)
    for name in names:
        for answer in together(
            lambda name=name: people("alice").sign(name, comment="a"),  # type: ignore[misc]
            lambda name=name: people("bob").sign(name, comment="b"),  # type: ignore[misc]
        ):
            answer.accepted()
    for name in names:
        entries = team.request(name)["spec"]["signatures"]
        assert {entry["signer"]: entry["comment"] for entry in entries} == {
            "alice": "a",
            "bob": "b",
        }
        counted = team.when(name, lambda status: status.get("signed") == "2/3", "to count both")
        assert counted["phase"] == "Pending"
