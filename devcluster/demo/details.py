"""The demo with all chapters, which also shows the API, MCP and playbooks."""

from dataclasses import replace
from typing import Final

from devcluster.demo import steps
from devcluster.demo.story import Run, Say, Step

_INTRODUCTION: Final = (
    Say("Three pods of Deployment web run in namespace shop. Each context is a user."),
    Run(
        "kubectl --context=agent get replicasets,pods -l app=web",
        shows=(r"replicaset\S+/web-\w+ +3 +3 +3 ", r"(pod/web-\S+ +1/1 +Running.*\s+){3}"),
    ),
)

_STEPS: Final = (
    Step(
        "An agent proposes a restart",
        (
            Say("The agent has no permission to change the Deployment. It can only propose."),
            Run(
                "kubectl --context=agent auth can-i patch deployments", shows=("^no$",), fails=True
            ),
            Run(
                """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: restart-web
spec:
  action: kubectl rollout restart deployment/web
  description: Connections have been piling up since 09:40. A restart clears them.
EOF""",
                shows=("restart-web created",),
            ),
            Run(
                "kubectl --context=agent wait approval/restart-web --for=condition=Planned",
                shows=("condition met",),
            ),
            Run(
                "kubectl --context=agent get approvals",
                shows=(
                    r"NAME +PHASE +OPERATION +TARGET +RISK +SIGNED +REQUESTED-BY +AGE",
                    r"restart-web +Pending +RestartRollout +Deployment/web +medium +0/1 +agent ",
                ),
            ),
        ),
        "The request is waiting for approval. Nothing has been restarted.",
    ),
    Step(
        "A plan shows exactly what would change",
        (
            Say("The operator ran a server-side dry run and assessed the risk."),
            Run(
                """\
kubectl --context=alice get approval restart-web -o jsonpath='
plan:    {.status.plan.summary}
change:  {.status.plan.steps[*].changes[*].field}
becomes: {.status.plan.steps[*].changes[*].after}
risk:    {.status.riskLevel}
digest:  {.status.plan.digest}
'""",
                shows=(
                    r"plan: +Restart Deployment shop/web \(3 pods\)",
                    r"change: .*restartedAt",
                    r"risk: +medium",
                    r"digest: +sha256:[0-9a-f]{64}",
                ),
            ),
        ),
        "Approvals apply to this digest. If the plan changes, it needs new approvals.",
    ),
    Step(
        "The agent tries to approve its own request",
        (
            Run(
                """\
kubectl --context=agent patch approval restart-web --type=merge \\
  -p '{"spec": {"signatures": [{"signer": "agent", "decision": "Approve"}]}}'""",
                shows=(r"\(Forbidden\)", "agent proposed this request"),
                fails=True,
            ),
            Say("It tries to approve as alice."),
            Run(
                """\
kubectl --context=agent patch approval restart-web --type=merge \\
  -p '{"spec": {"signatures": [{"signer": "alice", "decision": "Approve"}]}}'""",
                shows=(r"\(Forbidden\)", "You are agent and cannot .* alice"),
                fails=True,
            ),
        ),
        "The API server rejects both attempts, using admission policies and no webhook.",
    ),
    Step(
        "Alice approves",
        (
            Say("RBAC determines who can approve each risk level."),
            Run(
                "kubectl --context=alice auth can-i approve approvals --subresource=medium",
                shows=("^yes$",),
            ),
            Run(
                """\
kubectl --context=alice apply --server-side --field-manager=alice -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: restart-web
spec:
  signatures:
  - signer: alice
    decision: Approve
    comment: I see it on the dashboard too. Go ahead.
EOF""",
                shows=("^approvalrequest.countersign.dev/restart-web serverside-applied$",),
            ),
            Say("She sent only her own entry. The API server added her groups and the plan."),
            Run(
                """\
kubectl --context=alice get approval restart-web -o jsonpath='
signer: {.spec.signatures[*].signer}
groups: {.spec.signatures[*].groups[*]}
plan:   {.spec.signatures[*].plan}
digest: {.status.plan.digest}
'""",
                shows=("signer: alice\n", "groups: sre\n", r"plan: +(sha256:\w{64})\ndigest: \1\n"),
            ),
        ),
        "Approved by alice, in group sre, for exactly this plan.",
    ),
    Step(
        "The change is executed once",
        (
            Say("It runs as the namespace's executor service account, with only its permissions."),
            Run(
                "kubectl --context=alice wait approval/restart-web --for=condition=Ready",
                shows=("condition met",),
            ),
            Run(
                "kubectl --context=alice rollout status deployment/web",
                shows=('deployment "web" successfully rolled out',),
            ),
            Run(
                "kubectl --context=alice get replicasets,pods -l app=web",
                shows=(
                    r"replicaset\S+/web-\w+ +0 +0 +0 ",
                    (
                        r"replicaset\S+/web-(\w+) +3 +3 +3 [\s\S]*"
                        r"(pod/web-\1-\w+ +1/1 +Running.*\s+){3}"
                    ),
                ),
            ),
            Run(
                "kubectl --context=alice rollout history deployment/web",
                shows=(r"\n1 +<none>\n2 +<none>\s*$",),
            ),
        ),
        "One rollout: a second ReplicaSet and three new pods, and no third.",
    ),
    Step(
        "Everything is recorded",
        (
            Run(
                "kubectl --context=alice get approvals",
                shows=(
                    r"restart-web +Succeeded +RestartRollout +Deployment/web +medium +1/1 +agent ",
                ),
            ),
            Run(
                "kubectl --context=alice events --for approvalrequest/restart-web",
                shows=(
                    r"Normal +Planned +ApprovalRequest/restart-web +Risk: medium. Restart",
                    r"ApprovalRequest/restart-web +Approved by alice",
                    r"Normal +Succeeded +ApprovalRequest/restart-web +web is healthy",
                ),
            ),
            Say("The request also has its own timeline."),
            Run(
                """\
kubectl --context=alice get approval restart-web -o jsonpath='
{range .status.timeline[*]}{.time}  {.actor}: {.title}
{end}'""",
                shows=("countersign: Planned$", "alice: Approved$", "countersign: Executed$"),
            ),
            Say("The knowledge base, by default ConfigMaps, has an entry."),
            Run(
                """\
kubectl --context=admin -n countersign-system get configmaps \\
  -l countersign.dev/store=knowledge -o jsonpath='{.items[*].data.*}' |
  jq -r '.content // empty'""",
                shows=(
                    r"\*\*Command\*\*: `kubectl rollout restart deployment/web`",
                    r"\*\*Result\*\*: web is healthy",
                    "\\*\\*(Signed|Approved) by\\*\\*: alice",
                ),
            ),
        ),
        "kubectl shows the requester, the approver, the change and the result.",
    ),
    Step(
        "A misspelled name is caught before approval",
        (
            Run(
                """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: typo
spec:
  action: kubectl rollout restart deployment/wbe
EOF""",
                shows=("typo created",),
            ),
            Run(
                "kubectl --context=agent wait approval/typo --for=condition=Planned=False",
                shows=("condition met",),
            ),
            Run(
                """\
kubectl --context=agent get approval typo \\
  -o jsonpath='{.status.phase}: {.status.message}{"\\n"}'""",
                shows=("^Failed: .*wbe.* not found",),
            ),
        ),
        "Planning failed with a clear message. No one was asked to approve.",
    ),
    Step(
        "An action with shell syntax is rejected",
        (
            Run(
                """\
kubectl --context=agent create -f - <<EOF
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: clever
spec:
  action: kubectl rollout restart deployment/web; rm -rf /
EOF""",
                shows=("clever created",),
            ),
            Run(
                "kubectl --context=agent wait approval/clever --for=condition=Planned=False",
                shows=("condition met",),
            ),
            Run(
                """\
kubectl --context=agent get approval clever \\
  -o jsonpath='{.status.phase}: {.status.message}{"\\n"}'""",
                shows=("^Failed: .*shell operator",),
            ),
        ),
        "Actions never reach a shell. Each becomes a typed operation or is rejected.",
    ),
    Step(
        "An AI agent does the same through MCP",
        (
            Say(
                "This agent is a script without a model, but it uses the same MCP tools. Alice "
                "approves in the web UI; here, the script submits the form for her."
            ),
            Run(
                "python -m devcluster.demo.agent",
                shows=(
                    "^agent: I have proposed this: Scale Deployment shop/web from 3 to 4 replicas",
                    "^alice: I have pressed Approve on http://.*/requests/shop/scale-web-",
                    "^agent: Succeeded. web is healthy. The change is in place",
                ),
            ),
        ),
        "The agent proposed the change and got the outcome. No tool lets it approve.",
    ),
    Step(
        "An alert opens an incident, and a proven repair is proposed",
        (
            Say("A playbook describes a repair. A service account lets the operator propose it."),
            Run(
                """\
kubectl --context=admin apply \\
  -f manifests/samples/responder.yaml -f manifests/samples/playbook.yaml""",
                shows=("countersign-responder created", "playbook.*/restart-web created"),
            ),
            Run(
                """\
kubectl --context=carol patch playbook restart-web --type=merge \\
  -p '{"spec": {"state": "Approved"}}'""",
                shows=("restart-web patched",),
            ),
            Say("In your cluster, Alertmanager reports incidents."),
            Run(
                "kubectl --context=agent create -f manifests/samples/incident.yaml",
                shows=("inc-2031 created",),
            ),
            Run(
                "kubectl --context=alice wait incident/inc-2031 "
                "--for=jsonpath='{.status.response.request}'",
                shows=("condition met",),
            ),
            Run(
                """\
kubectl countersign approve --context=alice --yes $(
  kubectl get incident inc-2031 -o jsonpath='{.status.response.request}')""",
                shows=("^Approval submitted: shop/inc-2031-",),
            ),
            Run(
                "kubectl --context=alice wait incident/inc-2031 "
                "--for=jsonpath='{.status.phase}'=Resolved",
                shows=("condition met",),
            ),
            Run(
                "kubectl --context=alice wait playbook/restart-web "
                "--for=jsonpath='{.status.successes}'=1",
                shows=("condition met",),
            ),
        ),
        "The playbook has earned trust. Outside the demo, that waits for a later check.",
    ),
)

_DIRECT_CHANGE: Final = Step(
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

STORY: Final = replace(
    steps.STORY,
    introduction=_INTRODUCTION,
    steps=(*_STEPS, *steps.STORY.steps, _DIRECT_CHANGE),
)
