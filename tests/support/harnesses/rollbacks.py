"""Runs a request with a rollback on a workload whose new image can crash."""

from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import after
from tests.support.virtual_time import LoopClock

ENV, IMAGE = "set env deployment/web MODE=new", "set image deployment/web main=web:2"


def spec_of(*actions, **spec):
    steps = [{"action": f"kubectl {action}"} for action in actions]
    return {"action": None, "steps": steps, "rollbackOnFailure": True, **spec}


def proposed(*actions, **spec):
    harness = ReconcilerHarness(clock=LoopClock(), **spec_of(*actions, **spec))
    return harness, PodController(harness, MODE="old")


def crashes_with_the_new_image(harness, seconds=40):
    def fault_of(_name, container):
        is_new = container["image"] == "web:2" and harness.clock.now() >= after(seconds)
        return "crashes" if is_new else None

    return fault_of


async def executed(harness):
    await harness.approve()
    await harness.reconcile()


async def failed(*actions, seconds=0, **spec):
    harness, pods = proposed(*actions, **spec)
    pods.fault_of = crashes_with_the_new_image(harness, seconds)
    await executed(harness)
    return harness.request
