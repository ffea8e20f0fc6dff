"""Requests with several steps, as they are planned and after they have failed."""

from datetime import UTC, datetime

from tests.support.objects.builders import item, pending, scaled_back
from tests.support.objects.plans import step

NOW = datetime(2026, 11, 27, 12, tzinfo=UTC)
BACK = {"undo": scaled_back(), "rollback": True}
ROLLBACK = {"rollback": True, "observeSeconds": 120}


def workload_step(type_, **parts):
    made = step(type_, **parts)
    return made | {"target": made["target"] | {"apiVersion": "apps/v1"}}


def scale(before, after):
    changes = [{"field": "spec.replicas", "before": str(before), "after": str(after)}]
    pods = max(before - after, 0)
    return workload_step("Scale", with_={"replicas": after}, changes=changes, pods=pods, **BACK)


def setting(before="a"):
    changes = [{"field": "data.mode", "before": before, "after": "b"}]
    return step("Patch", "app", kind="ConfigMap", with_={"patch": "{}"}, changes=changes, **BACK)


RESTART = workload_step(
    "RestartRollout", changes=[{"field": "spec.template.metadata.a", "after": "1"}], pods=3
)
EXEC = step("Exec", "redis-0", kind="Pod", with_={"command": ["true"]})
REPAIR = (scale(3, 0), setting(), scale(0, 3))


def sequence(*steps, safeguards=ROLLBACK, pods=3, phase="Pending", **status):
    plan = item()["status"]["plan"] | {
        "steps": [each | {"format": 3} for each in steps],
        "safeguards": safeguards,
        "blastRadius": {"pods": pods},
    }
    return pending(phase=phase, status={"plan": plan, **status})


def entry(index, state="Succeeded", *, changed=True):
    message = "It broke" if state == "Failed" else None
    known = {"state": state, "changed": changed, "verified": True, "message": message}
    return {"step": index, "startedAt": "2026-11-27T12:00:00Z", **known}


def failed(ran, rollback=(), *, steps=REPAIR, phase="Failed", roll_back=True, **status):
    failure = {"reason": "Failed", "message": "It broke", "rollBack": roll_back}
    progress = {"writer": "w", "steps": ran, "rollback": rollback, "failure": failure}
    result = {"durationMilliseconds": 1, "message": "Failed.", "changed": True}
    status |= {"progress": progress, "result": result, "missingSignatures": None}
    status.setdefault("approvedAt", NOW.isoformat())
    return sequence(*steps, phase=phase, **status)
