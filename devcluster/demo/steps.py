"""The default demo, which `docs/getting-started/tour.md` records.

Each context is a user, in the namespace shop.
"""

from typing import Final

from devcluster.demo.story import Run, Say, Step, Story

_GET_PODS: Final = "kubectl get pods -l app=checkout --context=agent"
SHOW_OUTAGE: Final = Run(_GET_PODS, shows=(r"(checkout-\S+ +0/1 +CrashLoopBackOff.*\s+){3}",))
SHOW_RECOVERY: Final = Run(_GET_PODS, shows=(r"(checkout-\S+ +1/1 +Running.*\s+){3}",))

PROPOSE_BAD_RELEASE: Final = Run(
    """\
kubectl countersign propose --context=agent --name=new-release \\
  -d 'Release 2.1 needs less memory.' \\
  'kubectl set image deployment/checkout app=example/checkout:2.1'""",
    shows=("shop/new-release proposed", "2.0 → 2.1", "Rolls back on failure"),
)
WAIT_FOR_BAD_RELEASE: Final = Run(
    "kubectl countersign wait new-release --context=agent",
    shows=(r"^checkout is healthy", "exit code 1.*rolled back", r"Ready pods +3/3 +3/3"),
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
  action: kubectl set resources deployment/checkout --limits=memory=512Mi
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
        "A repair ends the outage",
        (
            Say("The pods run out of memory, so the agent proposes a higher limit."),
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
        "A bad release is rolled back",
        (
            Say("The next day, the agent proposes a release with the plugin, and Alice approves."),
            PROPOSE_BAD_RELEASE,
            approve("new-release"),
            Say("But 2.1 crashes. The operator gives it three restarts, which take 30 seconds."),
            WAIT_FOR_BAD_RELEASE,
            SHOW_IMAGE,
        ),
        "The operator rolled it back without an option, a policy or another approval.",
    ),
    Step(
        "The result is on record",
        (
            Run(
                "kubectl get approvals --context=alice",
                shows=("new-release +Failed", "more-memory +Succeeded"),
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
            "context is a user: an AI agent, and Alice, who is on call. To save time, changes are "
            "observed for five seconds instead of two minutes."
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
