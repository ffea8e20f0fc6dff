"""The default demo, which `docs/getting-started/tour.md` records.

Each context is a user, in the namespace shop.
"""

from __future__ import annotations

from typing import Final

from devcluster.demo.story import Run, Say, Step, Story

_GET_PODS: Final = "kubectl get pods -l app=checkout --context=agent"
SHOW_OUTAGE: Final = Run(_GET_PODS, shows=(r"(checkout-\S+ +0/1 +CrashLoopBackOff.*\s+){3}",))
SHOW_RECOVERY: Final = Run(_GET_PODS, shows=(r"(checkout-\S+ +1/1 +Running.*\s+){3}",))

PROPOSE_WRONG_FIX: Final = Run(
    """\
kubectl countersign propose --context=agent --name=old-release \\
  --rollback-on-failure -d 'Checkout has been down since release 2.0.' \\
  'kubectl set image deployment/checkout app=example/checkout:1.9'""",
    shows=("shop/old-release proposed", "2.0 → 1.9", "Rolls back on failure"),
)
WAIT_FOR_WRONG_FIX: Final = Run(
    "kubectl countersign wait old-release --context=agent",
    shows=(r"\Acheckout is still down", "exit code 1.*rolled back", r"Ready pods +0/3"),
    fails=True,
)
SHOW_IMAGE: Final = Run(
    "kubectl get deployment checkout --context=agent -o jsonpath='{..image}'",
    shows=(r"^example/checkout:2\.0$",),
)

SHOW_RIGHT_FIX: Final = Run(
    "kubectl get approval more-memory --context=alice -o jsonpath='{.status.message}'",
    shows=("memory=512Mi", "rolls back on failure", "Waiting for approval"),
)
PROPOSE_RIGHT_FIX: Final = (
    Run(
        """\
kubectl apply --context=agent -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {name: more-memory}
spec:
  description: Checkout is down. All 3 pods are OOMKilled since release 2.0.
  steps:
  - action: kubectl set resources deployment/checkout --limits=memory=512Mi
  rollbackOnFailure: true
  observeFor: 10s
  requestedBy: agent
EOF""",
        shows=("more-memory created",),
    ),
    Run(
        "kubectl wait approval/more-memory --for=condition=Planned --context=agent",
        shows=("condition met",),
    ),
    SHOW_RIGHT_FIX,
)
WAIT_FOR_RIGHT_FIX: Final = Run(
    "kubectl countersign wait more-memory --context=agent",
    shows=("^checkout is healthy again", r"Ready pods +0/3 \(OOMKilled\) +3/3", "Succeeded"),
)


def approve(request: str) -> Run:
    """Return the command with which Alice approves a request."""
    return Run(
        f"kubectl countersign approve {request} --context=alice --yes",
        shows=(f"^Approval submitted: shop/{request}",),
    )


_STEPS: Final = (
    Step(
        "Checkout is down",
        (
            Say("It is 03:00, and the pods of a new release keep crashing."),
            SHOW_OUTAGE,
            Run(
                "kubectl auth can-i patch deployments --context=agent", shows=("^no$",), fails=True
            ),
        ),
        "The agent sees the outage, but cannot change anything. It has to propose.",
    ),
    Step(
        "The wrong fix is rolled back",
        (
            Say("The agent proposes to return to the previous release, and Alice approves."),
            PROPOSE_WRONG_FIX,
            approve("old-release"),
            Say(
                "But 2.0 has migrated the database, so 1.9 crashes too. The operator gives it "
                "three restarts, which take 30 seconds."
            ),
            WAIT_FOR_WRONG_FIX,
            SHOW_IMAGE,
        ),
        "The operator rolled it back without another approval, and named the cause.",
    ),
    Step(
        "The right fix ends the outage",
        (
            Say("The pods run out of memory. This time, the agent applies a manifest."),
            *PROPOSE_RIGHT_FIX,
            Say("Alice can approve with plain kubectl too."),
            Run(
                """\
kubectl patch approval more-memory --context=alice --type=merge \\
  -p '{"spec": {"signatures": [{"signer": "alice", "decision": "Approve"}]}}'""",
                shows=("more-memory patched",),
            ),
            WAIT_FOR_RIGHT_FIX,
            SHOW_RECOVERY,
        ),
        "Checkout is back.",
    ),
    Step(
        "The result is on record",
        (
            Run(
                "kubectl get approvals --context=alice",
                shows=("old-release +Failed", "more-memory +Succeeded"),
            ),
            Run(
                """\
kubectl get events --field-selector=involvedObject.name=more-memory \\
  --context=alice -o custom-columns=TIME:eventTime,REASON:reason""",
                shows=(r"Z +Planned\n.*Z +Approved\n.*Z +Succeeded$",),
            ),
            Run(
                "kubectl countersign search checkout --context=alice",
                shows=("success +shop .*set resources", "failure +shop .*set image"),
            ),
        ),
        "The status, the Events and the knowledge base have the whole story.",
    ),
)

STORY: Final = Story(
    title="Countersign: propose a repair, approve it once, and trust the result.",
    starting="Starting {cluster} and the operator, about 20 s …",
    started="Both are running ({seconds:.0f} s).",
    introduction=(
        Say(
            "The control plane and the operator are real, and the pods are simulated. Each "
            "context is a user: an AI agent, and Alice, who is on call."
        ),
    ),
    steps=_STEPS,
    end="Every step ran as expected.",
    following="""\
Next steps:

  make demo FULL=1     all chapters: permissions, MCP, playbooks, protection
  make demo KEEP=1     keep the cluster running afterward
  make cluster         open a shell with a new cluster and the operator""",
)
