"""When the operator lists other requests for a plan, and what follows if it cannot."""

import pytest

from countersign.api.phase import Phase
from countersign.errors import ApiError
from countersign.incidents import repository
from countersign.lifecycle.followups.expiry import Expiry
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.notifications.channels.apprise import plain_text
from countersign.policy.facts import past_approval
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, under, workload
from tests.support.objects.messages import message_after
from tests.support.objects.setbacks import DAY, HOUR, image, ran, rolled_back, setting

AUTOMATIC = policy(autoApprove={"riskAtMost": "high"})
NOT_SELECTABLE = ApiError("field label not supported: status.memory.state", code=400)


class Harness(ReconcilerHarness):
    """A request that sets the image of web from 1 to 2."""

    def __init__(self, *others, policies=(), **spec):
        action = "kubectl set image deployment/web main=example/web:2"
        super().__init__(**{"action": action, "verify": {"enabled": False}} | spec)
        template = {"spec": {"containers": [{"name": "main", "image": "example/web:1"}]}}
        self.cluster.put(workload(template=template))
        self.policies.circumstances = under(*policies)
        self.incident_repository.put(*others)
        self.lists, self.error = [], None
        listing = self.incident_repository._items

        async def counted(model, namespace, *query):
            self.lists.append((namespace, dict(query)["fieldSelector"]))
            if self.error:
                raise self.error
            return await listing(model, namespace, *query)

        self.incident_repository._items = counted

    def has_seen(self, other):
        """Another request has run, and the operator has watched it."""
        self.incident_repository.put(other)
        self.policies.circumstances.past.append(past_approval(other, self.clock.now()))

    async def decided(self):
        await self.reconcile()
        await self.reconcile()
        return self.request.status.plan


def bad(**more):
    return rolled_back("monday", setting(image(2)), **more)


async def test_a_plan_makes_one_list_in_its_namespace_and_its_approval_none():
    harness = Harness(policies=[AUTOMATIC])
    await harness.decided()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.lists == [("shop", "status.memory.state=Active")]


async def test_scaling_makes_no_list():
    harness = Harness(action="kubectl scale deployment/web --replicas=5", policies=[AUTOMATIC])
    await harness.decided()
    assert (harness.phase, harness.lists) == (Phase.APPROVED, [])


async def test_after_six_days_the_same_release_needs_an_approver_and_keeps_its_digest():
    harness, unwarned = Harness(bad(at=-6 * DAY), policies=[AUTOMATIC]), Harness()
    plan = await harness.decided()
    assert (harness.phase, plan.setback.request) == (Phase.PENDING, "monday")
    assert "Not approved automatically: It brings back" in harness.message
    assert plan.flapping.startswith("Brings back image 2. Request monday was rolled back at 20")
    assert plan.digest == (await unwarned.decided()).digest
    harness.sign("alice")
    await harness.reconcile()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.request.status.memory.state == "Active"  # Its success ends the warning.


@pytest.mark.slow
async def test_in_chat_the_warning_stands_once_above_the_changes():
    harness = Harness(bad())
    proposed = harness.request
    await harness.decided()
    text = plain_text(message_after(proposed, harness.request))
    assert text.count("Brings back") == 1
    assert text.index("Brings back") < text.index("Deployment shop/web")


@pytest.mark.slow
@pytest.mark.parametrize("error", [NOT_SELECTABLE, ApiError("timeout", code=504)])
async def test_automatic_approval_waits_while_the_list_fails(error):
    harness = Harness(policies=[AUTOMATIC])
    harness.error = error
    assert (await harness.decided()).is_not_compared
    await harness.until((await harness.reconcile()).requeue_at)
    assert (await harness.decided()).revision == 1
    assert harness.phase is Phase.PENDING
    assert "Not approved automatically: Earlier requests could not be listed." in harness.message
    harness.error = None
    assert not (await harness.decided()).is_not_compared
    assert harness.phase is Phase.APPROVED


async def test_an_approver_can_approve_while_the_list_fails():
    harness = Harness()
    harness.error = NOT_SELECTABLE
    assert not (await harness.decided()).may_be_overwritten
    await harness.pass_time(3 * HOUR)
    harness.sign("alice")
    await harness.decided()
    assert harness.phase is Phase.SUCCEEDED


@pytest.mark.parametrize("is_cached", [True, False])
async def test_a_plan_from_before_the_rollback_is_made_again_with_the_warning(is_cached):
    harness = Harness()
    assert (await harness.decided()).setback is None
    await harness.pass_time(30 if is_cached else 3 * HOUR)
    (harness.has_seen if is_cached else harness.incident_repository.put)(bad(at=10))
    harness.sign("alice")
    await harness.decided()
    plan = await harness.decided()
    assert (harness.phase, plan.revision, plan.setback.request) == (Phase.PENDING, 2, "monday")


async def test_a_first_plan_that_comes_after_a_later_request_is_outdated():
    harness = Harness(policies=[AUTOMATIC])
    await harness.pass_time(60)
    harness.has_seen(ran("third", setting(image(1, old=0)), at=30))
    assert (await harness.decided()).setback.is_outdated
    assert harness.phase is Phase.PENDING


@pytest.mark.parametrize(("days", "state"), [(7, "Active"), (8, "Expired")])
async def test_an_expired_memory_leaves_the_list(days, state):
    harness = Harness(old := bad())
    writer = KubernetesStatusWriter(harness.incident_repository.server, harness.clock, instance="a")
    await harness.pass_time(days * DAY)
    await Expiry(harness.backends, writer).sweep()
    stored = await harness.incident_repository.request("shop", old.metadata.name)
    assert stored.status.memory.state == state
    listed = await harness.incident_repository.requests_with_setbacks("shop")
    assert bool(listed) == (state == "Active")


async def test_a_plan_validates_no_request_on_other_objects(monkeypatch):
    others = (rolled_back(f"api-{number}", setting(image(2), name="api")) for number in range(3))
    harness, validated, parse = Harness(bad(), *others), [], repository._parse

    def counted(model, item):
        validated.append(item["metadata"]["name"])
        return parse(model, item)

    monkeypatch.setattr(repository, "_parse", counted)
    assert (await harness.decided()).setback.request == "monday"
    assert validated == ["monday"]


async def test_many_setbacks_are_read_in_full_only_after_one_has_changed():
    others = (rolled_back(f"api-{number}", setting(image(2), name="api")) for number in range(20))
    harness = Harness(bad(), *others)
    plan, stored = await harness.decided(), harness.incident_repository

    async def found():
        return sorted(request.metadata.name for request in await stored.setbacks_for("shop", plan))

    assert (await found(), len(harness.lists)) == (["monday"], 1)
    stored.put(rolled_back("api-1", setting(image(3))))  # It is about web now.
    assert (await found(), len(harness.lists)) == (["api-1", "monday"], 2)
    stored.delete("approvalrequests")
    assert (await found(), len(harness.lists)) == ([], 2)
