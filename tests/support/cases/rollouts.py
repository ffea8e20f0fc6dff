"""Cases: restart, scale, roll back, pause and resume workloads; set the bounds of an autoscaler."""

from tests.support.cases.case import Case
from tests.support.cluster.team import JsonObject, Look, Team
from tests.support.objects.workloads import autoscaler, workload

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"
IMAGE = "spec.template.spec.containers[main].image"
_RESTARTED = f"spec.template.metadata.annotations[{RESTARTED_AT}]"
_KINDS = ("Deployment", "StatefulSet", "DaemonSet")


def image_is(image: str) -> Look:
    """Whether a workload's one container has this image."""
    return lambda live: live["spec"]["template"]["spec"]["containers"][0]["image"] == image


def new_image(image: str) -> JsonObject:
    """A strategic merge patch of a workload."""
    container = {"name": "main", "image": image}
    return {"spec": {"template": {"spec": {"containers": [container]}}}}


def _restart(kind: str, risk: str) -> Case:
    restarted = {"spec": {"template": {"metadata": {"annotations": {RESTARTED_AT: "by hand"}}}}}
    return Case(
        name=f"restart-{kind}",
        operation={"type": "RestartRollout", "target": {"kind": kind, "name": "restart"}},
        text=f"kubectl rollout restart {kind.lower()}/restart",
        risk=risk,
        objects=lambda team: (workload(kind, "restart", replicas=2),),
        changes=((_RESTARTED, None, "the time of the approval"),),
        done=lambda live: live["spec"]["template"]["metadata"]["annotations"][
            RESTARTED_AT
        ].endswith("Z"),
        later_change=("merge", restarted),
        again="repeats",
    )


def _scale(kind: str, risk: str) -> Case:
    return Case(
        name=f"scale-{kind}",
        operation={
            "type": "Scale",
            "target": {"kind": kind, "name": "scale"},
            "scale": {"replicas": 3},
        },
        text=f"kubectl scale {kind.lower()}/scale --replicas=3",
        risk=risk,
        objects=lambda team: (workload(kind, "scale"),),
        changes=(("spec.replicas", "1", "3"),),
        done=lambda live: live["spec"]["replicas"] == 3 == live["status"]["readyReplicas"],
        undo="Scale",
        later_change=("merge", {"spec": {"replicas": 2}}),
    )


def _rollback(kind: str, risk: str) -> Case:
    return Case(
        name=f"rollback-{kind}",
        operation={"type": "RollbackRollout", "target": {"kind": kind, "name": "rollback"}},
        text=f"kubectl rollout undo {kind.lower()}/rollback",
        risk=risk,
        objects=lambda team: _with_two_revisions(team, kind),
        changes=((IMAGE, "example/web:2", "example/web:1"),),
        done=image_is("example/web:1"),
        undo="Patch",
        again="Failed",  # It would bring back what was rolled back.
    )


def _with_two_revisions(team: Team, kind: str) -> tuple[JsonObject, ...]:
    team.create(workload(kind, "rollback"))
    team.settled("rollback", kind)
    team.patch(kind, "rollback", new_image("example/web:2"), form="strategic")
    team.settled("rollback", kind)
    return ()


def _paused(*, to: bool) -> Case:
    verb, type_ = ("pause", "PauseRollout") if to else ("resume", "ResumeRollout")
    return Case(
        name=f"{verb}-Deployment",
        operation={"type": type_, "target": {"kind": "Deployment", "name": verb}},
        text=f"kubectl rollout {verb} deployment/{verb}",
        risk="low" if to else "medium",
        objects=lambda team: (workload("Deployment", verb, **({} if to else {"paused": True})),),
        changes=(("spec.paused", str(not to).lower(), str(to).lower()),),
        done=lambda live: live["spec"].get("paused", False) is to,
        undo="ResumeRollout" if to else "PauseRollout",
        later_change=("merge", {"spec": {"paused": to or None}}),
    )


_SET_BOUNDS = Case(
    name="set-bounds",
    operation={
        "type": "SetBounds",
        "target": {
            "apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler",
            "name": "bounds",
        },
        "setBounds": {"minReplicas": 2, "maxReplicas": 10},
    },
    text='set the bounds of autoscaler "bounds" to 2 and 10',
    risk="medium",
    objects=lambda team: (autoscaler("bounds", 1, 5),),
    changes=(("spec.minReplicas", "1", "2"), ("spec.maxReplicas", "5", "10")),
    done=lambda live: (live["spec"]["minReplicas"], live["spec"]["maxReplicas"]) == (2, 10),
    undo="SetBounds",
    later_change=("merge", {"spec": {"maxReplicas": 7}}),
)

CASES = (
    *(_restart(kind, "medium" if kind == "Deployment" else "high") for kind in _KINDS),
    *(
        _scale(kind, "high" if kind == "StatefulSet" else "medium")
        for kind in ("Deployment", "StatefulSet", "ReplicaSet")
    ),
    *(_rollback(kind, "medium" if kind == "Deployment" else "high") for kind in _KINDS),
    _paused(to=True),
    _paused(to=False),
    _SET_BOUNDS,
)
