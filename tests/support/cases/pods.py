"""Cases: delete and evict pods, run a Job."""

from tests.support.cases.case import Case
from tests.support.objects.workloads import cron_job, pod

_OTHER_IMAGE = {
    "spec": {
        "jobTemplate": {
            "spec": {
                "template": {"spec": {"containers": [{"name": "main", "image": "example/web:3"}]}}
            }
        }
    }
}


def _removed(verb: str, type_: str) -> Case:
    return Case(
        name=f"{verb}-Pod",
        operation={"type": type_, "target": {"kind": "Pod", "name": verb}},
        text=f"kubectl {verb} pod {verb}",
        # No controller recreates it.
        risk="high",
        objects=lambda team: (pod(verb),),
        changes=(),
        done=None,
        gone="Succeeded",
    )


_RUN_JOB = Case(
    name="run-job",
    operation={
        "type": "RunJob",
        "target": {"kind": "CronJob", "name": "report"},
        "runJob": {"name": "report-now"},
    },
    text="kubectl create job report-now --from=cronjob/report",
    risk="medium",
    objects=lambda team: (cron_job(),),
    changes=(),
    done=lambda live: live["status"]["succeeded"] == 1,
    shown=("Job", "report-now"),
    later_change=("strategic", _OTHER_IMAGE),
    again="Failed",
    measurable=False,
)

EXEC = Case(
    name="exec",
    operation={
        "type": "Exec",
        "target": {"kind": "Pod", "name": "exec"},
        "exec": {"command": ["date", "-u"]},
    },
    text="kubectl exec exec -- date -u",
    risk="high",
    objects=lambda team: (pod("exec"),),
    changes=(),
    done=lambda live: True,
    measurable=False,
)
"""Separate from the others, because it changes no object: see ``e2e/operations/test_exec.py``."""

CASES = (_removed("delete", "DeletePod"), _removed("evict", "EvictPod"), _RUN_JOB)
