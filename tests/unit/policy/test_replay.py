"""The order in which a replay decides, and what happens at the same time."""

from countersign.policy.replay import DifferenceKind, FinishedRequest, Replay, finished_request
from tests.support.for_each import for_each
from tests.support.objects.builders import absolute, after, approved, plan, policy, request, under


def signed_after_an_hour(uid: str = "r", *, planned: float = 0) -> FinishedRequest:
    made = plan().model_copy(update={"planned_at": after(planned)})
    of = approved(request(uid=uid, created=after(planned)), made, now=after(3600))
    return finished_request(of, made, after(3600), after(3600))


@for_each(
    ("frozen_hours", "expires_after", "effect"),
    [
        (0.5, "2h", [DifferenceKind.WITHOUT_PEOPLE]),
        (0.5, "30m", [DifferenceKind.STOPPED]),
        (1, "2h", []),
        (2, "3h", [DifferenceKind.STOPPED]),
    ],
)
def test_users_decide_if_they_approve_before_automatic_approval_is_possible(
    frozen_hours: float, expires_after: str, effect: list[DifferenceKind]
) -> None:
    require = {"freezeWindows": [absolute(-1, frozen_hours)], "expiresAfter": expires_after}
    replay = Replay(under(policy(autoApprove={"riskAtMost": "medium"}, **require)))
    assert [found.kind for _, found in replay.run([signed_after_an_hour()], [])] == effect


def test_requests_are_decided_in_the_order_of_their_plans_however_they_are_listed() -> None:
    listed = [signed_after_an_hour(f"{minute}", planned=60 * minute) for minute in (4, 3, 2, 1)]
    automatic = {"riskAtMost": "medium", "limitPerHour": 1}
    replay = Replay(under(policy(autoApprove=automatic)))
    assert [one.facts.uid for one, _ in replay.run(listed, [])] == ["1"]
