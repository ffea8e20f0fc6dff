"""While a policy suspends a request that has begun, no further step of it starts."""

import asyncio

import pytest

from countersign.api.phase import Phase
from countersign.i18n.language import Language, Locale
from countersign.view.offers import UNDO, offers
from tests.support.fakes.api_server import LostResponse, forbidden, unavailable
from tests.support.harnesses.reconciler import SCALE, OperatorHarness, without_safeguards
from tests.support.objects.builders import absolute, policy_body, roll_out, workload
from tests.support.virtual_time import in_virtual_time, settle

OFF = policy_body("off", suspend=True, suspendMessage="Incident.")
BOTH = "kubectl scale deployment/web deployment/db --replicas=5"
WAITING = "Applied: step 1. Waiting before step 2. Suspended by policy off: Incident."
WITH_ROLLBACK = {"action": None, "steps": [{"action": BOTH}], "rollback_on_failure": True}


class Harness(OperatorHarness):
    """Its request scales the Deployments web and db, whose rollouts wait for the test."""

    def __init__(self, **spec):
        super().__init__(**{"action": BOTH} | spec)
        self.db = self.cluster.put(workload(name="db", uid="db"))

    @property
    def both(self):
        return self.replicas, self.cluster.objects[self.db]["spec"]["replicas"]

    async def set_policies(self, *bodies):
        self.controller.requeue(self.policy_cache.replace_policies(bodies))
        await settle(200)

    async def complete_rollouts(self):
        for path in (self.path, self.db):
            self.cluster.change(path, roll_out)
            await settle(200)

    async def cancel(self):
        spec = self.request.spec.model_copy(update={"cancelled": True})
        self.request = self.request.model_copy(update={"spec": spec})
        await settle(200)

    async def restart(self):
        await self.controller.drain(0)
        self.start()
        await settle(200)


async def suspended_after_the_first_step(**spec):
    harness = Harness(**spec)
    await harness.carried_out()
    await harness.set_policies(OFF)
    await harness.complete_rollouts()
    await harness.pass_time(3600)
    return harness


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@pytest.mark.parametrize("is_restarted", [False, True])
@without_safeguards
@in_virtual_time
async def test_the_next_step_waits_until_the_stop_is_lifted(is_restarted):
    harness = await suspended_after_the_first_step()
    writes = len(harness.status_writer.saved)
    if is_restarted:
        await harness.restart()
    assert (harness.phase, harness.condition("Executed")) == (Phase.EXECUTING, "Unknown/Suspended")
    assert (harness.both, harness.message) == ((5, 3), WAITING)
    assert [step.state for step in harness.request.steps][1:] == ["Waiting"]
    assert ("suspended-1", "Warning", "Suspended") in harness.events()
    assert len(harness.status_writer.saved) == writes
    await harness.set_policies()
    await harness.complete_rollouts()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, "True/Done")
    assert (harness.both, harness.journal.count("effect")) == ((5, 5), 2)


def test_the_message_is_translated():
    translated = Language(Locale.ZH_TW).translate(WAITING)
    assert not any(word in translated for word in ("Applied", "step", "Waiting", "Suspended"))


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_the_message_names_the_policy_that_suspends_it_now():
    harness = await suspended_after_the_first_step()
    await harness.set_policies(policy_body("other", suspend=True))
    assert harness.message == "Applied: step 1. Waiting before step 2. Suspended by policy other."
    assert harness.both == (5, 3)


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@without_safeguards
@in_virtual_time
async def test_a_request_that_is_canceled_while_it_waits_does_not_continue():
    harness = await suspended_after_the_first_step()
    await harness.cancel()
    await harness.set_policies()
    assert (harness.phase, harness.condition("Executed")) == (Phase.FAILED, "False/Stopped")
    assert harness.request.progress.in_effect == (0,)
    assert harness.request.steps[1].state == "NotRun"
    assert harness.both == (5, 3)


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@pytest.mark.parametrize("end", ["set_policies", "cancel"])
@in_virtual_time
async def test_a_step_that_a_user_has_reverted_during_the_stop_ends_the_request(end):
    harness = await suspended_after_the_first_step()
    harness.cluster.put(workload(name="web"))
    await getattr(harness, end)()
    assert (harness.phase, harness.both) == (Phase.FAILED, (3, 3))
    assert harness.result.alarms == ("Another writer has overwritten the change.",)
    assert (harness.request.status.outcome.change, harness.step_states[1]) == (
        "Overwritten",
        "NotRun",
    )
    assert UNDO not in offers(harness.request)


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_without_verification_a_step_whose_stamp_is_gone_is_not_applied_again():
    harness = Harness(verify={"enabled": False})
    harness.cluster.faults["patch"] += [None, unavailable()]
    await harness.carried_out()
    await harness.set_policies(OFF)
    await harness.pass_time(60)
    assert harness.message == WAITING
    harness.cluster.put(workload())  # ``kubectl replace`` drops the stamp.
    await harness.set_policies()
    assert harness.replicas == 3


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@pytest.mark.parametrize(
    ("fault", "phase", "replicas"),
    [(unavailable(), Phase.EXECUTING, 3), (LostResponse(), Phase.SUCCEEDED, 5)],
    ids=["not applied", "applied"],
)
@in_virtual_time
async def test_a_retry_waits_unless_its_change_was_applied(fault, phase, replicas):
    harness = Harness(action=SCALE, verify={"enabled": False})
    harness.cluster.faults["patch"].append(fault)
    await harness.carried_out()
    await harness.set_policies(OFF)
    await harness.pass_time(3600)
    assert (harness.phase, harness.replicas) == (phase, replicas)
    assert harness.message.startswith("Nothing was changed. Waiting") == (replicas == 3)
    await harness.set_policies()
    assert (harness.phase, harness.journal.count("effect")) == (Phase.SUCCEEDED, 1)


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_a_step_that_waits_for_a_slot_does_not_start():
    harness = Harness()
    await harness.carried_out()
    async with harness.slots_taken():
        await harness.complete_rollouts()
        await harness.set_policies(OFF)
    await asyncio.sleep(1)
    assert (harness.both, harness.message) == ((5, 3), WAITING)


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@pytest.mark.parametrize(
    "body",
    [
        policy_body("freeze", freezeWindows=[absolute(-1, 1)]),
        policy_body("strict", signatures=3),
        policy_body("elsewhere", suspend=True, match={"targetNames": ["other"]}),
    ],
    ids=lambda body: body["metadata"]["name"],
)
@without_safeguards
@in_virtual_time
async def test_other_policies_do_not_interrupt_a_request(body):
    harness = Harness()
    await harness.carried_out()
    await harness.set_policies(body)
    await harness.complete_rollouts()
    assert (harness.phase, harness.both) == (Phase.SUCCEEDED, (5, 5))


@pytest.mark.slow
@in_virtual_time
async def test_the_observation_and_its_rollback_go_on():
    harness = Harness(**WITH_ROLLBACK)
    await harness.carried_out()
    await harness.complete_rollouts()
    await harness.set_policies(OFF)
    assert harness.condition("Verified") == "Unknown/Observing"
    harness.cluster.change(harness.path, lambda live: live.update(status={}))
    await harness.pass_time(3600)
    assert (harness.phase, harness.both) == (Phase.FAILED, (3, 3))


@pytest.mark.slow
@in_virtual_time
async def test_a_step_that_fails_during_the_stop_is_rolled_back():
    harness = Harness(**WITH_ROLLBACK)
    await harness.carried_out()
    await harness.set_policies(OFF)
    await harness.pass_time(3600)
    assert (harness.condition("Verified"), harness.both) == ("False/Timeout", (3, 3))


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_the_message_reports_if_it_is_unknown_whether_a_step_was_applied():
    harness = Harness(action=SCALE)
    harness.cluster.faults["patch"].append(LostResponse())
    await harness.carried_out()
    harness.cluster.faults["get"].append(forbidden())
    await harness.set_policies(OFF)
    await harness.pass_time(60)
    assert harness.message.startswith("Unknown whether applied: step 1. Waiting before step 1.")


@pytest.mark.slow
@in_virtual_time
async def test_while_the_policies_are_not_known_a_rollback_goes_on():
    harness = Harness(**WITH_ROLLBACK)
    await harness.carried_out()
    harness.policy_cache.lose_policies()
    await harness.pass_time(3600)
    assert (harness.phase, harness.both) == (Phase.FAILED, (3, 3))


@pytest.mark.slow
@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_while_the_policies_are_not_known_no_further_step_starts():
    harness = Harness()
    await harness.carried_out()
    harness.policy_cache.lose_policies()
    await harness.complete_rollouts()
    await harness.pass_time(3600)
    assert harness.both == (5, 3)
    await harness.set_policies()
    assert harness.both == (5, 5)


@pytest.mark.slow
@in_virtual_time
async def test_a_later_step_cannot_take_a_namespace_out_of_a_new_policy() -> None:
    steps = [{"action": SCALE}, {"action": "kubectl label namespace shop tier-"}]
    harness = Harness(action=None, steps=steps)
    metadata = {"name": "shop", "labels": {"tier": "production"}}
    path = harness.cluster.put({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    await harness.propose()
    await harness.sign_it("alice", "bob")
    policy = policy_body("strict", signatures=2)
    policy["spec"]["match"] = {"namespaceSelector": {"matchLabels": metadata["labels"]}}
    harness.policy_cache.replace_namespaces({"shop": metadata["labels"]})
    await harness.set_policies(policy)
    await harness.complete_rollouts()
    assert "Waiting before step 2. A request cannot change whether policy strict" in harness.message
    assert harness.cluster.objects[path]["metadata"]["labels"] == {"tier": "production"}

    await harness.set_policies()
    await harness.pass_time(3600)
    assert harness.phase is Phase.SUCCEEDED
