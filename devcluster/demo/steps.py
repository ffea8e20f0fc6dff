"""The default demo, which `docs/getting-started/tour.md` records.

Each context is a user, in the namespace shop.
"""

from __future__ import annotations

from typing import Final

from devcluster.demo.story import Run, Say, Step, Story

PROPOSE_STEPS: Final = """\
kubectl countersign propose --context=agent --name=ssd --wait --rollback-on-failure '
  kubectl scale deployment/web --replicas=6
  kubectl set env deployment/web CACHE=disk
  kubectl patch deployment/web -p "{spec: {progressDeadlineSeconds: 2,
    template: {spec: {nodeSelector: {disk: ssd}}}}}"'"""
"""No node has this label, so the rollout exceeds its deadline."""
APPROVE_STEPS: Final = Run(
    "kubectl countersign approve ssd --context=alice --yes",
    shows=("^Approval submitted: shop/ssd",),
)
SHOW_DEPLOYMENT: Final = """\
kubectl --context=alice get deployment web -o jsonpath='
replicas:     {.spec.replicas}
env:          {.spec.template.spec.containers[0].env}
nodeSelector: {.spec.template.spec.nodeSelector}
'"""

_RESTART: Final = Step(
    "An agent proposes a restart, and Alice approves it",
    (
        Run(
            """\
kubectl --context=agent apply -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {name: restart-web}
spec:
  action: kubectl rollout restart deployment/web
  description: Connections have been piling up since 09:40.
EOF""",
            shows=("restart-web created",),
        ),
        Run(
            "kubectl --context=alice wait approval/restart-web --for=condition=Planned",
            shows=("condition met",),
        ),
        Run(
            """\
kubectl --context=alice patch approval restart-web --type=merge \\
  -p '{"spec": {"signatures": [{"signer": "alice"}]}}'""",
            shows=("restart-web patched",),
        ),
        Run(
            "kubectl --context=alice wait approval/restart-web --for=condition=Finished",
            shows=("condition met",),
        ),
        Run(
            "kubectl --context=alice get approvals",
            shows=(r"restart-web +Succeeded +RestartRollout +Deployment/web +medium +1/1 +agent ",),
        ),
    ),
    "The operator ran it once, as the namespace's service account.",
)


def failing_repair(replicas: int) -> Step:
    """``replicas`` is how many the Deployment has before."""
    plan = (rf"Step 1: Scale .* from {replicas} to 6", "Step 3: Change 2 fields", "Rollback")
    return Step(
        "A repair of three steps fails and rolls itself back",
        (
            Say("The last step moves the pods to nodes with an SSD, but there are none."),
            Run(PROPOSE_STEPS, shows=plan),
            APPROVE_STEPS,
            Run(
                "kubectl countersign wait ssd --context=alice",
                shows=("Deployment shop/web has recovered", "Rolled back: step 1, step 2, step 3"),
                fails=True,
            ),
            Run(SHOW_DEPLOYMENT, shows=(rf"replicas: +{replicas}\nenv: *\nnodeSelector: *$",)),
        ),
        "The Deployment is as it was before. One approval covered the rollback too.",
    )


DIRECT_CHANGE: Final = Step(
    "A direct change is rejected",
    (
        Run(
            "kubectl countersign protect shop --context=admin",
            shows=("^Changes in namespace shop now require approval",),
        ),
        Run(
            "kubectl --context=admin scale deployment/web --replicas=5",
            shows=(
                r"\(Forbidden\)",
                "Propose it: .* 'kubectl scale deployments/web -n shop --replicas=5'",
            ),
            fails=True,
        ),
        Run(
            "kubectl countersign protect shop --off --context=admin",
            shows=("^Namespace shop is no longer protected",),
        ),
    ),
    "Even an administrator is rejected, and is shown how to propose the change.",
)

STORY: Final = Story(
    title="Countersign: propose a repair, approve it once, and trust the result.",
    starting="Starting {cluster} and the operator, about 20 s …",
    started="Both are running ({seconds:.0f} s).",
    introduction=(
        Say(
            "Deployment web runs three pods in namespace shop. Each context is a user. The agent "
            "cannot change the Deployment, and Alice can approve."
        ),
    ),
    steps=(_RESTART, failing_repair(replicas=3), DIRECT_CHANGE),
    end="Every step ran as expected.",
    following="""\
Next steps:

  make demo FULL=1     all chapters: plans, records, MCP and playbooks
  make demo KEEP=1     keep the cluster running afterward
  make cluster         open a shell with a new cluster and the operator""",
)
