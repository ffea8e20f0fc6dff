"""Whether a value that the plan hides is still in effect."""

from countersign.evidence.changes.effect import effect_of
from countersign.operations.model.change import HIDDEN
from tests.support.harnesses.timelines import Timeline, Workload, proposed
from tests.support.virtual_time import in_virtual_time


@in_virtual_time
async def test_another_owner_of_a_hidden_value_counts_only_if_the_value_cannot_be_compared():
    harness = await proposed(Timeline("", (), Workload(2)))
    harness.propose(["kubectl scale deployment/web --replicas=3"])
    await harness.approve()
    await harness.execute()
    [step], live = harness.request.status.plan.steps, harness.cluster.objects[harness.path]
    hidden = tuple(change.model_copy(update={"after": HIDDEN}) for change in step.changes)
    step = step.model_copy(update={"changes": hidden})
    fields = {"f:spec": {"f:replicas": {}}}
    live["metadata"]["managedFields"] = [{"manager": "kubectl", "fieldsV1": fields}]

    def state(written):
        uid = harness.request.metadata.uid
        return effect_of(step, live, written, request_uid=uid, is_managed=False).state

    assert (state(live), state(None)) == ("in-effect", "changed")
