apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:42:10Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: b8e041d6-6e60-40a4-a3ae-76fde8dc2312
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:42:31Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 1efebb60-f6bb-4031-b19f-19005cad4f9b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2027-01-01T09:42:46Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: 439509c2-3d0c-471b-82e3-3dc3c2133dd0
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:42:48Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: b3c8f126-b945-42a8-a1c3-5f9676077ed6
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:42:49Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: c10ac2ba-11f7-4911-8469-e45dfbc3395b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:46:31Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: 69d83f6c-abc3-416b-89a7-57cf58db097a
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:41:44Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: 9a44bf21-ccf4-456a-b8af-d013d79d3442
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:46:01Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: abea168c-b314-447c-bf15-5cd7bb612a8b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:42:53Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: 62c6bb4e-b34b-485a-abb8-1ef4f5ca872f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:43:19Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: 2eb6a514-d27d-4731-b1e0-73bf006c8eb5
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:43:44Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: 9e4be5f2-3fd1-4186-b621-a651d2aae554
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:44:12Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 5d48998c-64c6-4316-9737-8ec1ed841b92
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:44:28Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: afe7d356-2422-41be-b157-793975d5e558
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:44:42Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: 3b9b4c7c-6bd2-4118-9d90-c695bc83b3d2
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:45:51Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: a7b6c6cf-21d9-4940-981a-c6e9383823c3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:44:59Z'
  labels: {kubernetes.io/metadata.name: tests}
  name: tests
  uid: cc31bf10-3544-4c95-a24c-edf4cc026971
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:43:50Z'
  labels: {kubernetes.io/metadata.name: urls}
  name: urls
  uid: 59531813-c4fc-40a1-ad54-8a1e05d18c85
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:43:53Z'
  labels: {kubernetes.io/metadata.name: url-waits}
  name: url-waits
  uid: 8221815d-a277-460f-894f-1195fd849fd3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:40:14Z'
  labels: {kubernetes.io/metadata.name: commands}
  name: commands
  uid: 788a2199-05fd-4b2a-978c-5e5c7c5c3cc7
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:45Z', generation: 1, name: checks-two, uid: b3119652-333e-4668-96a9-c95bb7eccbbb}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:45.879746Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:40:18Z', generation: 1, name: commands-policy, uid: a5e59777-335f-4c2c-87ad-4f463fe5a739}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: commands}
  require:
    approvedCommands:
    - [echo, hello]
status:
  automatic: listed commands
  conditions:
  - {lastTransitionTime: '2027-01-01T09:40:18.429766Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:42:12Z', generation: 1, name: done-undo-alone, uid: 9b6acd5c-535e-4388-a0fa-f3901f425009}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: done}
    targetNames: [web]
  require:
    undoAlone: {within: 1h}
status:
  automatic: undos
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:12.828820Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:42:35Z', generation: 1, name: open-day, uid: 4d8abc14-8890-4eb3-9430-de2503ed5640}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [day]
  require:
    autoApprove:
      during:
      - absolute: {from: '2000-01-01T00:00:00Z', to: '2200-01-01T00:00:00Z'}
        name: day
        timeZone: UTC
      riskAtMost: medium
status:
  automatic: everything up to medium risk
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:35.217135Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:42:35Z', generation: 1, name: open-night, uid: 488a6419-8527-41a2-ac10-5badfbd8ef4f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [night]
  require:
    autoApprove:
      during:
      - absolute: {from: '2000-01-01T00:00:00Z', to: '2001-01-01T00:00:00Z'}
        name: night
        timeZone: UTC
      riskAtMost: medium
status:
  automatic: everything up to medium risk
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:35.294759Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:42:35Z', generation: 1, name: open-two, uid: ac528343-a3e9-48cb-982c-e622548c4fa6}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:35.127732Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:46:07Z', generation: 1, name: steps-steps, uid: 16ea72f7-3224-4dd8-aa56-71a3d2b0a9b4}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:07.116175Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:45:04Z', generation: 1, name: tests-two, uid: 590653dc-3e5e-4ccc-9899-e88a5059a0a8}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: tests}
    targetNames: [pending, timeout]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:04.301814Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:09Z', generation: 1, name: url-waits-sleeping, uid: 29c92a71-0300-42d0-b48f-a875a3224e1e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: url-waits}
    targetNames: [sleeping]
  require:
    observeFor: 1s
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://sleeping.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:09.385468Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:03Z', generation: 1, name: urls-harmful, uid: 26bbac68-c635-4ca8-864f-67cb971a79d2}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [harmful]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://harmful.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:03.117691Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:43:59Z', generation: 1, name: urls-healthy, uid: be35ad28-d298-434f-b197-86e40c89227a}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [healthy]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://healthy.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:59.658165Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:05Z', generation: 1, name: urls-kept, uid: 8f8b4585-7b9f-4cc0-9bf6-956fa5c0271e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [kept]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://kept.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:05.679833Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:43:54Z', generation: 1, name: urls-pending, uid: 3b659e4d-d6b3-443c-9e50-56ab09c838c4}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending]
  require:
    observeFor: 1s
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://pending.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:54.691630Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:43:54Z', generation: 1, name: urls-two, uid: 2cf72da2-56af-4a6d-9cb0-63a0500327dd}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending, stated]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:54.617835Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:25Z', generation: 1, name: waits-stop, uid: 735a57c5-3507-480c-a660-8579d7fb504f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:25.423154Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:44:16Z', generation: 1, name: waits-two, uid: 49d056ed-b0b6-4ba7-b6eb-34dc5ee3d21d}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:16.511596Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-01T09:43:49Z', generateName: slack-, generation: 1, name: slack-c8trh, uid: 51e89410-06f4-4d1e-a994-f695b9014fc6}
spec:
  codeHash: f5291ed985abb1c5031e64c6ae391788fcab2558aea19696b18ff44b6f137412
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', generateName: telegram-, generation: 1, name: telegram-lc4wr, uid: 19cd0fa1-22c2-4770-8a90-ed2583d1f947}
spec:
  codeHash: 255b01a67e240cbdf22d4873286dc240b59afa4b2e3c67fe0c7353f2fb941f8b
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {5aac7c2a-95fd-4bb2-a569-46a92694a804: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2027-01-01T09:42:31.000000Z", "id": "5aac7c2a-95fd-4bb2-a569-46a92694a804", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:42:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: c9c24093-599a-4ea2-ae8f-4154b0e5d640
---
apiVersion: v1
data: {30c76f42-5446-44f1-9993-377a8e1cd14a: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2027-01-01T09:41:46.000000Z", "id": "30c76f42-5446-44f1-9993-377a8e1cd14a", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:41:46Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-03
  namespace: countersign-system
  uid: 3affd16f-f01d-40a0-ad27-efb5fe995d92
---
apiVersion: v1
data: {5aac7c2a-95fd-4bb2-a569-46a92694a804: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2027-01-01T09:42:31.392488Z", "createdBy": "approval_execution", "id": "5aac7c2a-95fd-4bb2-a569-46a92694a804", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:42:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-00
  namespace: countersign-system
  uid: d56c5622-8b5f-4caa-9c33-81e4e6d8d992
---
apiVersion: v1
data: {7eed3d50-f2e8-47d1-bc38-6768f659a741: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (7eed3d50-f2e8-47d1-bc38-6768f659a741)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:41:54.582694Z", "createdBy": "approval_execution", "id": "7eed3d50-f2e8-47d1-bc38-6768f659a741", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', 7eed3d50-f2e8-47d1-bc38-6768f659a741.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.108, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:41:54.581769Z", "id": "7eed3d50-f2e8-47d1-bc38-6768f659a741", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', 7eed3d50-f2e8-47d1-bc38-6768f659a741.timeline-8e0a546f892a575984adfd5a: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:41:52.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:41:52.815258Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:41:54.437579Z",
    "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:41:54.582184Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:41:54Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-01
  namespace: countersign-system
  uid: b2d9e96c-f831-43f4-8a21-224cd6d66e18
---
apiVersion: v1
data: {4b3b03c9-5355-4904-863f-74db7b3ffecf: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (4b3b03c9-5355-4904-863f-74db7b3ffecf)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:42:26.216933Z", "createdBy": "approval_execution", "id": "4b3b03c9-5355-4904-863f-74db7b3ffecf", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 4b3b03c9-5355-4904-863f-74db7b3ffecf.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.261, "finishedAt": "2027-01-01T09:42:26.215960Z", "id": "4b3b03c9-5355-4904-863f-74db7b3ffecf", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 4b3b03c9-5355-4904-863f-74db7b3ffecf.timeline-ebf0a37c25ad8a8b925e8602: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:42:24.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:42:24.502949Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:42:25.902115Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock
    @ done, 261 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:42:26.216387Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:42:26Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-04
  namespace: countersign-system
  uid: 70f61e80-ff9c-442b-9894-1a6677126501
---
apiVersion: v1
data: {096f870f-1316-4012-9d2b-f3d5d66967a7: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/kept --replicas=2`\n- **Result**: Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: urls/kept (096f870f-1316-4012-9d2b-f3d5d66967a7)\n\n## Steps\n\n- Step 1 (Succeeded): Scale kept from 1 to 2 replicas\n\n## URLs\n\n- cart: 20 of 20 requests succeeded before.\n- cart: http://kept.example/cart\n\n## Rollback\n\n- Approved with the plan, and not run.\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:44:09.313276Z",
    "createdBy": "approval_execution", "id": "096f870f-1316-4012-9d2b-f3d5d66967a7", "namespace": "urls", "request": "kept", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/kept --replicas=2", "type": "INCIDENT_CASE"}', 096f870f-1316-4012-9d2b-f3d5d66967a7.execution: '{"disposition": "human_approved", "durationSeconds": 1.425, "finishedAt": "2027-01-01T09:44:09.253260Z", "id": "096f870f-1316-4012-9d2b-f3d5d66967a7", "inconclusive": true, "namespace": "urls", "operation": "Scale", "request": "kept", "success": true, "targets": ["urls/Deployment/kept"]}', 096f870f-1316-4012-9d2b-f3d5d66967a7.timeline-212e41068dbb1f5fb3babf66: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:44:06.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment urls/kept
    from 1 to 2 replicas; rolls back on failure; checks URLs (cart)", "status": "success", "time": "2027-01-01T09:44:06.778713Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:44:07.796432Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/kept @ urls, 1425 ms. Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.", "status": "success", "time": "2027-01-01T09:44:09.311452Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:44:09Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-05
  namespace: countersign-system
  uid: dc6d6f6d-1706-45f1-93bd-40cce27adf30
---
apiVersion: v1
data: {dc6b5ff1-2538-4e82-b961-30036ebbfdba: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (dc6b5ff1-2538-4e82-b961-30036ebbfdba)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:42:17.879425Z", "createdBy": "approval_execution", "id": "dc6b5ff1-2538-4e82-b961-30036ebbfdba", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', dc6b5ff1-2538-4e82-b961-30036ebbfdba.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.381, "finishedAt": "2027-01-01T09:42:17.878460Z", "id": "dc6b5ff1-2538-4e82-b961-30036ebbfdba", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', dc6b5ff1-2538-4e82-b961-30036ebbfdba.timeline-931cd5e4069d7d2f8448e58d: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:42:14.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:42:14.922210Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:42:17.378619Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done,
    381 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:42:17.878872Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:42:17Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-08
  namespace: countersign-system
  uid: d6f22951-2401-4008-af3e-dfad56b64699
---
apiVersion: v1
data: {04c3728b-138c-4f56-92e5-a99a56f7af08: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2 kubectl set env deployment/web QUEUE=new`\n- **Result**: All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held-client-side/hold (04c3728b-138c-4f56-92e5-a99a56f7af08)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:43:43.884491Z", "createdBy": "approval_execution", "id": "04c3728b-138c-4f56-92e5-a99a56f7af08",
    "namespace": "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl ", "type": "INCIDENT_CASE"}', 04c3728b-138c-4f56-92e5-a99a56f7af08.execution: '{"disposition": "human_approved", "durationSeconds": 20.69, "finishedAt": "2027-01-01T09:43:43.864187Z", "id": "04c3728b-138c-4f56-92e5-a99a56f7af08", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', 04c3728b-138c-4f56-92e5-a99a56f7af08.timeline-4a682c0a89cf321f5b97725b: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:43:21.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web
    from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2027-01-01T09:43:21.996194Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:43:23.141002Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 20690 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:43:43.883883Z", "title": "Executed", "type": "exec"}]}', 2bdfec6b-eff1-4b36-8e45-48d0e573a080: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: All 2 steps
    succeeded. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (2bdfec6b-eff1-4b36-8e45-48d0e573a080)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:42:22.288203Z", "createdBy": "approval_execution", "id": "2bdfec6b-eff1-4b36-8e45-48d0e573a080", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type": "INCIDENT_CASE"}', 2bdfec6b-eff1-4b36-8e45-48d0e573a080.execution: '{"disposition": "human_approved", "durationSeconds": 0.566, "finishedAt": "2027-01-01T09:42:22.285423Z", "id": "2bdfec6b-eff1-4b36-8e45-48d0e573a080", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', 2bdfec6b-eff1-4b36-8e45-48d0e573a080.timeline-a544c504e71f6dae216c9795: '{"events":
    [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:42:19.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:42:19.653295Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:42:21.664913Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/cart, tills @ done, 566 ms. All 2 steps succeeded. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:42:22.287593Z", "title": "Executed", "type": "exec"}]}', 30c76f42-5446-44f1-9993-377a8e1cd14a: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n-
    **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:41:50.852674Z", "createdBy": "approval_execution", "id": "30c76f42-5446-44f1-9993-377a8e1cd14a", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:41:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-11
  namespace: countersign-system
  uid: 5a961b3a-a706-4082-b30a-e90411cfc9bb
---
apiVersion: v1
data: {1c335221-3458-44ab-8309-0b30af1ea73d: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (1c335221-3458-44ab-8309-0b30af1ea73d)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:46:14.701398Z",
    "createdBy": "approval_execution", "id": "1c335221-3458-44ab-8309-0b30af1ea73d", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', 1c335221-3458-44ab-8309-0b30af1ea73d.execution: '{"disposition": "human_approved", "durationSeconds": 1.332, "error": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:46:14.670971Z", "id": "1c335221-3458-44ab-8309-0b30af1ea73d", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 1c335221-3458-44ab-8309-0b30af1ea73d.timeline-dd410b7b0b2419fecfa207d6: '{"events": [{"actor": "agent", "actorRole": "requester",
    "description": "", "status": "success", "time": "2027-01-01T09:46:12.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-01T09:46:12.041237Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:46:13.293750Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:46:14.699994Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:46:14Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-15
  namespace: countersign-system
  uid: 3f5766eb-0f26-4ea0-8bfc-0b45087f1dcb
---
apiVersion: v1
data: {fe64dd9e-5d92-47ab-b72e-0d52f32112a6: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (fe64dd9e-5d92-47ab-b72e-0d52f32112a6)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:43:19.009538Z", "createdBy": "approval_execution", "id": "fe64dd9e-5d92-47ab-b72e-0d52f32112a6", "namespace": "held", "request":
    "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', fe64dd9e-5d92-47ab-b72e-0d52f32112a6.execution: '{"disposition": "human_approved", "durationSeconds": 20.451, "finishedAt": "2027-01-01T09:43:18.975714Z", "id": "fe64dd9e-5d92-47ab-b72e-0d52f32112a6", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', fe64dd9e-5d92-47ab-b72e-0d52f32112a6.timeline-27dd0ceacec271d71469738a: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:42:56.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:42:56.453943Z", "title": "Planned",
    "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:42:58.458962Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20451 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:43:19.008610Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:43:19Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-18
  namespace: countersign-system
  uid: dcacd536-f658-4007-803b-a83b972641a3
---
apiVersion: v1
data: {bd508c9b-dae8-42ef-b60a-81bd693a9276: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (bd508c9b-dae8-42ef-b60a-81bd693a9276)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2027-01-01T09:41:50.757150Z", "createdBy": "approval_execution", "id": "bd508c9b-dae8-42ef-b60a-81bd693a9276", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web",
    "type": "INCIDENT_CASE"}', bd508c9b-dae8-42ef-b60a-81bd693a9276.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.361, "finishedAt": "2027-01-01T09:41:50.742799Z", "id": "bd508c9b-dae8-42ef-b60a-81bd693a9276", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', bd508c9b-dae8-42ef-b60a-81bd693a9276.timeline-1c3cc7c529e852e352b489a6: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2027-01-01T09:41:48.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2027-01-01T09:41:48.643615Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole":
    "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:41:50.344659Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 361 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:41:50.747814Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:41:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-21
  namespace: countersign-system
  uid: 17be051a-d350-4dea-bbd9-a1515ddc5ce8
---
apiVersion: v1
data: {37da3477-30eb-46d5-9519-dcaede8ffd4e: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' kubectl rollout restart deployment/succeeded`\n- **Result**: All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: copies/succeeded (37da3477-30eb-46d5-9519-dcaede8ffd4e)\n\n## Steps\n\n- Step 1 (Succeeded): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-08T09:44:38Z.\n\n## Description\n\nno description", "createdAt":
    "2027-01-01T09:44:38.148130Z", "createdBy": "approval_execution", "id": "37da3477-30eb-46d5-9519-dcaede8ffd4e", "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"p", "type": "INCIDENT_CASE"}', 37da3477-30eb-46d5-9519-dcaede8ffd4e.execution: '{"disposition": "human_approved", "durationSeconds": 1.661, "finishedAt": "2027-01-01T09:44:38.123114Z", "id": "37da3477-30eb-46d5-9519-dcaede8ffd4e", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 37da3477-30eb-46d5-9519-dcaede8ffd4e.timeline-6be2c92c78c86c734eba98cd: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:44:34.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign",
    "actorRole": "planner", "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2027-01-01T09:44:34.674286Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:44:36.413019Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1661 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:44:38.146649Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:44:38Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-23
  namespace: countersign-system
  uid: 47a25c03-e928-4aed-9f61-c7b85f3c950f
---
apiVersion: v1
data: {c974613d-2bff-4286-99a5-7daef4d9f5b1: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (c974613d-2bff-4286-99a5-7daef4d9f5b1)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2027-01-01T09:42:29.031119Z", "createdBy": "auto_execute", "id": "c974613d-2bff-4286-99a5-7daef4d9f5b1", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', c974613d-2bff-4286-99a5-7daef4d9f5b1.execution: '{"disposition":
    "auto_executed", "durationSeconds": 0.346, "finishedAt": "2027-01-01T09:42:29.020629Z", "id": "c974613d-2bff-4286-99a5-7daef4d9f5b1", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', c974613d-2bff-4286-99a5-7daef4d9f5b1.timeline-7377cc18b5f556b0c787f4c0: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2027-01-01T09:42:28.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2027-01-01T09:42:28.333863Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2027-01-01T09:42:28.587572Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description":
    "Deployment/web @ done, 346 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:42:29.021097Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:42:29Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-24
  namespace: countersign-system
  uid: f324d951-6830-402b-9115-97d3875ebcc0
---
apiVersion: v1
data: {98e0e1aa-562d-44cb-beb2-fd67ba236fe1: '{"category": "general", "content": "# ✅ Listed command\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: commands/listed (98e0e1aa-562d-44cb-beb2-fd67ba236fe1)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:40:20.451936Z", "createdBy": "auto_execute", "id": "98e0e1aa-562d-44cb-beb2-fd67ba236fe1", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "success", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}', 98e0e1aa-562d-44cb-beb2-fd67ba236fe1.timeline-6a1a987416dcc676ef8e358f: '{"events":
    [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:40:20.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Run in Pod commands/web-68679955d6-xvj24, container main: echo hello", "status": "success", "time": "2027-01-01T09:40:20.072500Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "approvedCommands of commands-policy.", "status": "success", "time": "2027-01-01T09:40:20.264129Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Pod/web-68679955d6-xvj24 @ commands, 115 ms. Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.", "status": "success", "time": "2027-01-01T09:40:20.448534Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:40:20Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-27
  namespace: countersign-system
  uid: e78a47ac-ee72-41bf-8749-39525ba3b125
---
apiVersion: v1
data: {cluster: '', namespaces: 'baselines

    chat

    checks

    commands

    configmap

    copies

    done

    held

    held-client-side

    moving

    open

    postgresql

    protected

    sqlite

    steps

    tests

    url-waits

    urls

    waits'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:40:14Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: 34fca547-1a69-43d2-b933-8a77f48ca40a
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:42:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: 6378da17-f40f-455e-a657-ca70aafe32d5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 3d13259b-9ce4-4357-85a4-4905f1bbfc06
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: a7fbf6f6-1f55-4fb4-b411-567e48b3e70e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-approver-critical, namespace: done, uid: 0a4233b2-e2d3-43f2-89b2-7641e696f35d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-approver-high, namespace: done, uid: 35af35d7-9dbd-4498-a51a-73912c26f9d2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-approver-low, namespace: done, uid: 933355a9-105d-48a8-8914-595618300d10}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-approver-medium, namespace: done, uid: 02c56387-bd43-46a1-99ad-d2f8f17d1206}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-gitops-signer, namespace: done, uid: 40bef4a3-ea57-48b5-a74b-79324d547aec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-proposer, namespace: done, uid: 6f83c77f-fb6f-4a64-8a37-ded62feb48e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-countersign-viewer, namespace: done, uid: ea742560-6bca-4b21-895e-cae35dfbf710}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:10Z', name: test-users-view, namespace: done, uid: 0b407e53-394f-4e53-a2e9-96ef9d8e67e3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2bdfec6b-eff1-4b36-8e45-48d0e573a080, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:10Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: 911fa6f2-86b9-4c61-ac1c-523bb7bee2ba
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:10Z', lastUpdateTime: '2027-01-01T09:42:10Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:42:21Z', lastUpdateTime: '2027-01-01T09:42:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 4b3b03c9-5355-4904-863f-74db7b3ffecf, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:10Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: eb85829d-05c1-48e9-8dbb-2740a8b68d9f
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stock}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stock}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:10Z', lastUpdateTime: '2027-01-01T09:42:10Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:42:26Z', lastUpdateTime: '2027-01-01T09:42:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2bdfec6b-eff1-4b36-8e45-48d0e573a080, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:10Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 6f32cbdf-17d3-43bf-a7ba-746e677698a5
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: tills}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: tills}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:10Z', lastUpdateTime: '2027-01-01T09:42:10Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:42:22Z', lastUpdateTime: '2027-01-01T09:42:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 'c974613d-2bff-4286-99a5-7daef4d9f5b1,dc6b5ff1-2538-4e82-b961-30036ebbfdba', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:10Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 3159852f-0f8c-4f90-93df-7b0c4d21cb69
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:10Z', lastUpdateTime: '2027-01-01T09:42:10Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:42:17Z', lastUpdateTime: '2027-01-01T09:42:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: 5aac7c2a-95fd-4bb2-a569-46a92694a804}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  name: inc-2
  namespace: done
  uid: 5aac7c2a-95fd-4bb2-a569-46a92694a804
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-01T09:42:31.422738Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: 5aac7c2a-95fd-4bb2-a569-46a92694a804, location: 'ConfigMap countersign-system/countersign-knowledge-00, key 5aac7c2a-95fd-4bb2-a569-46a92694a804', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: 5aac7c2a-95fd-4bb2-a569-46a92694a804
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: 07fb79ee-691e-438d-9a26-fac863e69df6}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2027-01-01.'
  sourceIncidents: [inc-2]
  state: Draft
  steps:
  - operation:
      target: {kind: Deployment, name: web, namespace: done}
      type: RestartRollout
  - operation:
      scale: {replicas: 2}
      target: {kind: Deployment, name: web, namespace: done}
      type: Scale
  symptoms: {alertname: HighLatency, container: web}
  title: 'HighLatency: RestartRollout Deployment/web; Scale Deployment/web'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:30Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:30Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:description: {}
        f:dryRun: {}
        f:operation:
          .: {}
          f:scale:
            .: {}
            f:replicas: {}
          f:targets: {}
          f:type: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:undoes: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:30Z'
  name: open-undo
  namespace: done
  uid: df7b48f7-47d8-47c1-aa1e-6b00120864eb
spec:
  cancelled: false
  description: Undoes done/several.
  dryRun: false
  operation:
    scale: {replicas: 1}
    targets:
    - {kind: Deployment, name: tills, namespace: done}
    - {kind: Deployment, name: cart, namespace: done}
    type: Scale
  requestedBy: agent
  requesterGroups: [agents]
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  undoes: several
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:30.672919Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:30.672919Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas. Waiting for approval (0 of 1).'
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment done/cart, needsRestart: false, pods: 1}
      - {allReplicas: false, name: Deployment done/tills, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 2
      services: []
      workloads: ['Deployment done/cart: 1 pod', 'Deployment done/tills: 1 pod']
    digest: sha256:164364fc74a17cd2ffe46df23f111249a77743610b1f44a3e71460e21f8fc0ae
    plannedAt: '2027-01-01T09:42:30.672919Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/tills}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/tills from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: 2bdfec6b-eff1-4b36-8e45-48d0e573a080, kind: Deployment, name: tills, namespace: done, resourceVersion: '912', uid: 6f32cbdf-17d3-43bf-a7ba-746e677698a5}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment done/cart}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/cart from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: 2bdfec6b-eff1-4b36-8e45-48d0e573a080, kind: Deployment, name: cart, namespace: done, resourceVersion: '898', uid: 911fa6f2-86b9-4c61-ac1c-523bb7bee2ba}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
    summary: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/tills, cart
  timeline:
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2027-01-01T09:42:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2027-01-01T09:42:30.672919Z', title: Planned, type: plan}
  uid: df7b48f7-47d8-47c1-aa1e-6b00120864eb
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:42:24Z', generation: 2, name: scaled, namespace: done, uid: 4b3b03c9-5355-4904-863f-74db7b3ffecf}
spec:
  action: kubectl scale deployment/stock --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:4c3bb502472b0f1b9dffa0665787ba79346deb0d92e77004105c7c8699f59fca
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:42:25.902115Z'
  attempts:
  - {finishedAt: '2027-01-01T09:42:26.215960Z', startedAt: '2027-01-01T09:42:25.954645Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:24.502949Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:25.902115Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:42:26.216387Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:42:26.216387Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:42:26.216387Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:42:26.251368Z', message: 'ConfigMap countersign-system/countersign-knowledge-04, key 4b3b03c9-5355-4904-863f-74db7b3ffecf', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:42:26.251368Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:42:26.216640Z', state: Skipped}
  knowledge: {entry: 4b3b03c9-5355-4904-863f-74db7b3ffecf, location: 'ConfigMap countersign-system/countersign-knowledge-04, key 4b3b03c9-5355-4904-863f-74db7b3ffecf', store: configmap}
  message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:4c3bb502472b0f1b9dffa0665787ba79346deb0d92e77004105c7c8699f59fca
    plannedAt: '2027-01-01T09:42:24.502949Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/stock}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: stock, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '842', uid: eb85829d-05c1-48e9-8dbb-2740a8b68d9f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: stock, namespace: done}
        type: Scale
    summary: Scale Deployment done/stock from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 261
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2027-01-01T09:42:24.502949Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:25.902115Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 261 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:42:26.216387Z', title: Executed, type: exec}
  uid: 4b3b03c9-5355-4904-863f-74db7b3ffecf
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:42:25.961776Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 67c776d775edeb45
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment done/stock
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:42:19Z', generation: 2, name: several, namespace: done, uid: 2bdfec6b-eff1-4b36-8e45-48d0e573a080}
spec:
  action: kubectl scale deployment/cart deployment/tills --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:739e396439696930273888617a05c5258813d8d922ca614122e24f29c468427e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:42:21.664913Z'
  attempts:
  - {finishedAt: '2027-01-01T09:42:22.285423Z', startedAt: '2027-01-01T09:42:21.719236Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:19.653295Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:21.664913Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:42:22.287593Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:42:22.287593Z', message: All 2 steps succeeded. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:42:22.287593Z', message: All 2 steps succeeded. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:42:22.308743Z', message: 'ConfigMap countersign-system/countersign-knowledge-11, key 2bdfec6b-eff1-4b36-8e45-48d0e573a080', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:42:22.308743Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:42:22.287874Z', state: Skipped}
  knowledge: {entry: 2bdfec6b-eff1-4b36-8e45-48d0e573a080, location: 'ConfigMap countersign-system/countersign-knowledge-11, key 2bdfec6b-eff1-4b36-8e45-48d0e573a080', store: configmap}
  message: All 2 steps succeeded. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:739e396439696930273888617a05c5258813d8d922ca614122e24f29c468427e
    plannedAt: '2027-01-01T09:42:19.653295Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/cart}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '838', uid: 911fa6f2-86b9-4c61-ac1c-523bb7bee2ba}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment done/tills}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '841', uid: 6f32cbdf-17d3-43bf-a7ba-746e677698a5}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
    summary: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 566
    message: All 2 steps succeeded. Only readiness was checked.
    note: {needsAttention: false, state: All 2 steps succeeded. Only readiness was checked.}
    podSpecs: {Deployment done/cart: 884a14fd2268fb6b, Deployment done/tills: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/cart}
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/tills}
  riskLevel: medium
  signed: 1/1
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2027-01-01T09:42:19.653295Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:21.664913Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 566 ms. All 2 steps succeeded. Only readiness was checked.', status: success, time: '2027-01-01T09:42:22.287593Z', title: Executed, type: exec}
  uid: 2bdfec6b-eff1-4b36-8e45-48d0e573a080
  workloads:
  - baseline:
      at: '2027-01-01T09:42:21.724771Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 0de3c0ad0c69a39a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/cart
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:42:22.167200Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:42:21.724771Z'
      desired: 1
      failingPods: []
      probes: 0ca9bc99ab23448c
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment done/tills
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: c974613d-2bff-4286-99a5-7daef4d9f5b1}
  creationTimestamp: '2027-01-01T09:42:28Z'
  generation: 1
  name: undo
  namespace: done
  uid: c974613d-2bff-4286-99a5-7daef4d9f5b1
spec:
  cancelled: false
  description: Undoes done/undone.
  dryRun: false
  operation:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  requestedBy: alice
  requesterGroups: [sre]
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  undoes: undone
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Automatic
    reason: undoAlone of done-undo-alone
    signers: []
  approvedAt: '2027-01-01T09:42:28.587572Z'
  attempts:
  - {finishedAt: '2027-01-01T09:42:29.020629Z', startedAt: '2027-01-01T09:42:28.674994Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:28.333863Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:28.587572Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:42:29.021097Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:42:29.021097Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:42:29.021097Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:42:29.178263Z', message: 'ConfigMap countersign-system/countersign-knowledge-24, key c974613d-2bff-4286-99a5-7daef4d9f5b1', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:42:29.079689Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:42:29.023104Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2027-01-01T09:42:29.178263Z', state: Done}
  knowledge: {entry: c974613d-2bff-4286-99a5-7daef4d9f5b1, location: 'ConfigMap countersign-system/countersign-knowledge-24, key c974613d-2bff-4286-99a5-7daef4d9f5b1', store: configmap}
  message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.'
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment done/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment done/web: 1 pod']
    digest: sha256:5e9690d8918e3edb891ef8b99778155fd523456d6ac88227d1d790e4de135403
    plannedAt: '2027-01-01T09:42:28.333863Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/web}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/web from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: dc6b5ff1-2538-4e82-b961-30036ebbfdba, kind: Deployment, name: web, namespace: done, resourceVersion: '872', uid: 3159852f-0f8c-4f90-93df-7b0c4d21cb69}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
    summary: Scale Deployment done/web from 2 to 1 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:4fc1dcd221cb9d0bdf2acb3d8dc7c402da1e8ee8f482c9ea4ab7269e62bb1ab6', name: done-undo-alone}
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 346
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2027-01-01T09:42:28.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2027-01-01T09:42:28.333863Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2027-01-01T09:42:28.587572Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 346 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:42:29.021097Z', title: Executed, type: exec}
  uid: c974613d-2bff-4286-99a5-7daef4d9f5b1
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:42:28.709633Z'
      desired: 2
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 2
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/web
    ready: 2
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:42:14Z', generation: 2, name: undone, namespace: done, uid: dc6b5ff1-2538-4e82-b961-30036ebbfdba}
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:be2c597998e4269c4e053b3ebc777d6be33e52339f06cf7f453631eb08fcd57b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:42:17.378619Z'
  attempts:
  - {finishedAt: '2027-01-01T09:42:17.878460Z', startedAt: '2027-01-01T09:42:17.497775Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:14.922210Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:17.378619Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:42:17.878872Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:42:17.878872Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:42:17.878872Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:42:17.914267Z', message: 'ConfigMap countersign-system/countersign-knowledge-08, key dc6b5ff1-2538-4e82-b961-30036ebbfdba', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:42:17.914267Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:42:17.879122Z', state: Skipped}
  knowledge: {entry: dc6b5ff1-2538-4e82-b961-30036ebbfdba, location: 'ConfigMap countersign-system/countersign-knowledge-08, key dc6b5ff1-2538-4e82-b961-30036ebbfdba', store: configmap}
  message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:be2c597998e4269c4e053b3ebc777d6be33e52339f06cf7f453631eb08fcd57b
    plannedAt: '2027-01-01T09:42:14.922210Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '840', uid: 3159852f-0f8c-4f90-93df-7b0c4d21cb69}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
    summary: Scale Deployment done/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:4fc1dcd221cb9d0bdf2acb3d8dc7c402da1e8ee8f482c9ea4ab7269e62bb1ab6', name: done-undo-alone}
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 381
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:42:14.922210Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:17.378619Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 381 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:42:17.878872Z', title: Executed, type: exec}
  uid: dc6b5ff1-2538-4e82-b961-30036ebbfdba
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {by: undo, step: 0}
  workloads:
  - baseline:
      at: '2027-01-01T09:42:17.512649Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment done/web
    ready: 1
    readyChanges: []
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:42:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: cf73d863-4193-48ff-b15c-48372051571d
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: faa9d422-f752-444b-881c-85478aa62ceb
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: a6fb76e0-e2c2-4b01-a0ac-20b8a58a660e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-approver-critical, namespace: open, uid: 4f8f0ff9-e4b6-42e7-81d0-423665d7c77a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-approver-high, namespace: open, uid: 3aec8ccb-2cd2-4d9d-be1a-d9a72afbf3f7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-approver-low, namespace: open, uid: 5228c999-1c95-4510-a5e6-a22fb7b4c354}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-approver-medium, namespace: open, uid: 5281f292-b6bd-4303-88b2-a79b419a4b2d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-gitops-signer, namespace: open, uid: b48ce729-e844-4ab8-af9d-93cb7151a39f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-proposer, namespace: open, uid: c1c60f09-3882-4a12-aec2-e30a86f7513e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-countersign-viewer, namespace: open, uid: 9e17352c-3dc2-46a6-a22d-1377c0ae72fa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:31Z', name: test-users-view, namespace: open, uid: 18af82dc-fd2a-4090-8d29-e9cd9edce03a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 06c8719c-c05c-4cba-a747-dd9f06ca62dc
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: 0ae19eea-e9ae-4dba-9d88-703d3c684467
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: day}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: day}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: cd96902b-dd83-4356-bbeb-ac0653a1510c
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: night}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: night}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: bf5e5d59-ccd5-43c3-aadb-6644343d488e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: search}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: search}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: c567bb24-38f1-475c-877b-07b9713c5104
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stock}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stock}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: 137f34ce-3ee2-4f84-b86f-9d30808687e8
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: tills}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: tills}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:31Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: 43a3e2d6-ec15-4155-85be-9475cb77f99f
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:32Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:31Z', lastUpdateTime: '2027-01-01T09:42:32Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:36Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:42:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:38Z'
  name: half-approved
  namespace: open
  uid: ba3e9b49-167c-4570-8c51-f5b64ee34228
spec:
  action: kubectl rollout restart deployment/web
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:d6b528585b2f89addb570ef11af3fc78ab637820bab6b8ab8ad03f02ebe93cc9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:36.880600Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:36.880600Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {comment: true, count: 1, what: any approver}
  operation: RestartRollout
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment open/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment open/web: 1 pod']
    digest: sha256:d6b528585b2f89addb570ef11af3fc78ab637820bab6b8ab8ad03f02ebe93cc9
    plannedAt: '2027-01-01T09:42:36.880600Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/web}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 2
      operation:
        target: {kind: Deployment, name: web, namespace: open}
        type: RestartRollout
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment open/web (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '1067', uid: 43a3e2d6-ec15-4155-85be-9475cb77f99f}
    summary: Restart Deployment open/web (1 pod)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:feb5fdae1dc16f047de7f614d7f21957e74fe4d738ed4c3f8a5ab5917ec48237', name: open-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2027-01-01T09:42:36.880600Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:38.278064Z'
    title: Approvals 1/2
    type: sign
  uid: ba3e9b49-167c-4570-8c51-f5b64ee34228
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:40Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:42:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:40Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:42Z'
  name: half-approved-several
  namespace: open
  uid: 04ed0189-d001-41da-9822-b688b81ffa57
spec:
  action: kubectl scale deployment/cart deployment/tills --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:5cffd7e369eca5851e6de71d6879f8b5987a4ab29af9b141dd24b1669b8f1e67
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:40.241512Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:40.241512Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {comment: true, count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:5cffd7e369eca5851e6de71d6879f8b5987a4ab29af9b141dd24b1669b8f1e67
    plannedAt: '2027-01-01T09:42:40.241512Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/cart}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '1055', uid: 06c8719c-c05c-4cba-a747-dd9f06ca62dc}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: open}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment open/tills}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1077', uid: 137f34ce-3ee2-4f84-b86f-9d30808687e8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: open}
        type: Scale
    summary: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:feb5fdae1dc16f047de7f614d7f21957e74fe4d738ed4c3f8a5ab5917ec48237', name: open-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:40.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2027-01-01T09:42:40.241512Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:42.176810Z'
    title: Approvals 1/2
    type: sign
  uid: 04ed0189-d001-41da-9822-b688b81ffa57
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:46Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:46Z'
  name: long
  namespace: open
  uid: 8e6d88a7-7949-4955-beee-f8714a196160
spec:
  action: kubectl set env deployment/search 'BANNER=A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is
    too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.'
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:46.228765Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:46.228765Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Set BANNER in all containers of Deployment open/search (1 pod). Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: SetEnv
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment open/search, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment open/search: 1 pod']
    digest: sha256:69786e4b0d583117392b27b98b5dbda51a46fdf57610e3fe92e259e39d216679
    plannedAt: '2027-01-01T09:42:46.228765Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/search}
      allChanges:
      - {after: A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan., field: 'spec.template.spec.containers[main].env[BANNER].value'}
      changes:
      - {after: 'A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value t… (sha256:94e3efdf11f87d5d)', field: 'spec.template.spec.containers[main].env[BANNER].value'}
      dangers: []
      deletes: []
      effect: sha256:66daec3f46c58cf840369ab7bafec1e8cb366cd5844f6a0d7691b27832e8434f
      format: 2
      operation:
        setEnv:
          set: {BANNER: A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of
              a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.}
        target: {kind: Deployment, name: search, namespace: open}
        type: SetEnv
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Set BANNER in all containers of Deployment open/search (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1080', uid: bf5e5d59-ccd5-43c3-aadb-6644343d488e}
      undo:
        setEnv:
          container: main
          remove: [BANNER]
        target: {kind: Deployment, name: search, namespace: open}
        type: SetEnv
    summary: Set BANNER in all containers of Deployment open/search (1 pod)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/search
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2027-01-01T09:42:46.228765Z', title: Planned, type: plan}
  uid: 8e6d88a7-7949-4955-beee-f8714a196160
  undo:
    setEnv:
      container: main
      remove: [BANNER]
    target: {kind: Deployment, name: search, namespace: open}
    type: SetEnv
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:44Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:44Z'
  name: unsigned
  namespace: open
  uid: ff26ba50-9a37-4c40-bd54-a271a5fad092
spec:
  action: kubectl scale deployment/stock --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:44.276774Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:44.276774Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment open/stock from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:fe78801a2e7d971fede112917bb5896ee80a2118d4b21024507295829bb58585
    plannedAt: '2027-01-01T09:42:44.276774Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/stock}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: stock, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '1076', uid: c567bb24-38f1-475c-877b-07b9713c5104}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: stock, namespace: open}
        type: Scale
    summary: Scale Deployment open/stock from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2027-01-01T09:42:44.276774Z', title: Planned, type: plan}
  uid: ff26ba50-9a37-4c40-bd54-a271a5fad092
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: open}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:42:47Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: 7e34031f-e3e6-42d0-8b27-0bf262fde767
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:47Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: 0bfbf099-cf69-4eff-a5da-06b4c6692226
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:47Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 3f2d4b47-e573-4257-bf04-5bae6382100f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: other-edits, namespace: protected, uid: fbef92f0-f549-4847-ab92-c6cc656ed5f7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-approver-critical, namespace: protected, uid: d50ec92a-7c5f-400c-8608-7e1c98609b66}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-approver-high, namespace: protected, uid: 39b62bff-c0dc-40e7-bb1b-7c679e95d10c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-approver-low, namespace: protected, uid: 7fecb7b3-9cab-4e9a-b264-48a854af8dea}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-approver-medium, namespace: protected, uid: f48b8b21-9a83-49f3-98a3-895e20f489b3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: 8999acba-ed36-4288-ba67-e393d1e2ba98}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-proposer, namespace: protected, uid: 08e5de80-fc85-45d0-b502-2f11aef5dcae}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-countersign-viewer, namespace: protected, uid: 31de3aa5-9532-4a2f-9043-189f53ed30a5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:46Z', name: test-users-view, namespace: protected, uid: 01853c8c-4532-4b53-a427-b8f54be1ed84}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: writer-edits, namespace: protected, uid: 36ae558d-bb7a-470a-839c-d880b7896a49}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:46Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: 936efc5c-f39d-4541-9da9-0877fac6a76c
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:46Z', lastUpdateTime: '2027-01-01T09:42:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:46Z', lastUpdateTime: '2027-01-01T09:42:46Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:42:53Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:53Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:42:53Z'
  name: unsigned
  namespace: protected
  uid: c21616f8-e478-4acd-9714-f52ba1d3462e
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:53.507673Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:53.507673Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment protected/web from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:dd52981bbbc76498163e3640700c44a1a7723b321c8aee7122e8b44ffc89de58
    plannedAt: '2027-01-01T09:42:53.507673Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment protected/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: protected}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment protected/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1138', uid: 936efc5c-f39d-4541-9da9-0877fac6a76c}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: protected}
        type: Scale
    summary: Scale Deployment protected/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:53.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:42:53.507673Z', title: Planned, type: plan}
  uid: c21616f8-e478-4acd-9714-f52ba1d3462e
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: protected}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:42:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 0331ca9c-e00f-4532-9453-a37f5f27922e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 11ffc9f8-99ab-479f-abba-74036f1260d9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 641b8840-b8ae-4d25-8261-9e7e17c55623
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 3c45c881-35c9-45ae-9416-8debb33cddee}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-approver-high, namespace: warned, uid: 75ffec1f-bebd-4afc-8692-39a7025912f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-approver-low, namespace: warned, uid: d8bf1862-b95c-4e2a-b852-0e3ea4bdef10}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-approver-medium, namespace: warned, uid: f912c43a-699f-485a-af7b-1363cff426b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: 0cc37539-80ee-4896-ab6c-43e0582cfab4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-proposer, namespace: warned, uid: 468e8ffa-4fa9-4197-8701-489b9cb7d964}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-countersign-viewer, namespace: warned, uid: 32ee015b-3f55-47a5-8d78-afe81daa1222}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:48Z', name: test-users-view, namespace: warned, uid: 38d55c19-576d-49fd-bd1d-5a643899d88b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:48Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: effb718d-3144-47d3-a2f3-a1332dd11964
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:48Z', lastUpdateTime: '2027-01-01T09:42:48Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:42:48Z', lastUpdateTime: '2027-01-01T09:42:48Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: other, namespace: programs, uid: 840ba442-6c83-4447-a694-0fd94dd952d9}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: writer, namespace: programs, uid: d11c6536-c694-4b35-94a0-fe9420af6cc7}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-approver-critical, namespace: programs, uid: 355f44ed-f9ff-417c-8189-6d02cae87055}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-approver-high, namespace: programs, uid: 03d6ff39-9f7f-4f4b-aa0c-332b00334816}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-approver-low, namespace: programs, uid: cdc821d4-f695-4491-b58d-225128f5f95f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-approver-medium, namespace: programs, uid: 6f14bac1-09c2-4303-9ef0-e84127640f8b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: 41269cfb-f80d-4299-8271-8f53031eb8f5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-proposer, namespace: programs, uid: d5421d2e-64b5-457c-922c-c597fd7b37f2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-countersign-viewer, namespace: programs, uid: 13bea0e6-0dca-47e1-bbcc-34ccffe723be}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:49Z', name: test-users-view, namespace: programs, uid: 66989a20-b86b-48cc-843d-5e58ae4c9b25}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:46:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 1919c675-1be3-44b9-840c-9d0583588c7e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:46:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: e181c742-933f-4ec6-9c20-b3bac7340a83
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:46:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: 7ebed838-25b7-4684-8a67-7a8d58daf63f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-approver-critical, namespace: moving, uid: d0a840e1-cd4f-4e8b-963d-a9c2824f83f5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-approver-high, namespace: moving, uid: db0886b0-56b6-4d48-b26f-49c6a69f4527}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-approver-low, namespace: moving, uid: 4fab7181-a4d2-48ae-8e72-69bec1b1e03f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-approver-medium, namespace: moving, uid: d9542cb3-262b-421e-8c64-a159943a02cf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: 8575e453-1c6a-45eb-86dd-7500fee85cc6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-proposer, namespace: moving, uid: e8ef6cb2-4290-472c-a559-6a93502923b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-countersign-viewer, namespace: moving, uid: e13e27eb-7b0b-4d51-8829-9ebeda005dc2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:31Z', name: test-users-view, namespace: moving, uid: f228d85b-c875-45fd-9a01-c9ba6ebd5130}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ca59720c-1316-4a2b-bd24-a8824b5877ca, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: d8d61764-f3b1-4c9f-b6c3-80f6e1f26a61
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: changed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: changed}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:47:49Z', lastUpdateTime: '2027-01-01T09:47:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: 436e7620-690c-40e4-89a0-d15147d92da8
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: claimed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: claimed}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3c0fd0d4-363f-4266-81a2-654e1f90cd96, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: ff51fbdc-3f54-4b10-98d8-fc7ea1268685
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: executing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: executing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:48:20Z', lastUpdateTime: '2027-01-01T09:48:20Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 2
  terminatingReplicas: 0
  unavailableReplicas: 1
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e2c6b5a9-9877-45a1-b470-0758c9c75eed, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 5bb79ac4-b8e6-4ea2-b7ce-492d3c842311
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: first}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: first}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:47:17Z', lastUpdateTime: '2027-01-01T09:47:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: 4be098aa-2910-4df8-95f9-729b212aec9e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: retrying}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: retrying}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 0821057f-f3aa-4984-807b-5414005a0bff
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: second}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: second}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: faa24c7d-24bd-47d5-998b-5ea5d51821d7, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:31Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: 1df6997b-dea4-4a94-bba7-b273360151ef
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: unrecorded}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: unrecorded}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:45Z', lastUpdateTime: '2027-01-01T09:46:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:43Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:47:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:47:17Z'
  name: between
  namespace: moving
  uid: e2c6b5a9-9877-45a1-b470-0758c9c75eed
spec:
  action: kubectl scale deployment/first deployment/second --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:b343a933a905cb3b2495caabd76f2043702050e90e69be5673061e90ce8cdcd5
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:47:17.519635Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:43.606920Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:47:17.519635Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:b343a933a905cb3b2495caabd76f2043702050e90e69be5673061e90ce8cdcd5
    plannedAt: '2027-01-01T09:46:43.606920Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/first}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: first, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '3370', uid: 5bb79ac4-b8e6-4ea2-b7ce-492d3c842311}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: first, namespace: moving}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment moving/second}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: second, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/second from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '3368', uid: 0821057f-f3aa-4984-807b-5414005a0bff}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: second, namespace: moving}
        type: Scale
    summary: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, second
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2027-01-01T09:46:43.606920Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:47:17.519635Z'
    title: Approved
    type: sign
  uid: e2c6b5a9-9877-45a1-b470-0758c9c75eed
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:37Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:47:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:37Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:47:48Z'
  name: changed
  namespace: moving
  uid: ca59720c-1316-4a2b-bd24-a8824b5877ca
spec:
  action: kubectl scale deployment/changed --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:d0569c65adb921e90a72389a6b35c8672619f8d4f9084aed4f3a27d150cac5f5
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:47:48.792809Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:37.182190Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:47:48.792809Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:d0569c65adb921e90a72389a6b35c8672619f8d4f9084aed4f3a27d150cac5f5
    plannedAt: '2027-01-01T09:46:37.182190Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/changed}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: changed, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/changed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '3328', uid: d8d61764-f3b1-4c9f-b6c3-80f6e1f26a61}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: changed, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/changed from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/changed
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:37.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2027-01-01T09:46:37.182190Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:47:48.792809Z'
    title: Approved
    type: sign
  uid: ca59720c-1316-4a2b-bd24-a8824b5877ca
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:35Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:46Z'
  name: claimed
  namespace: moving
  uid: f77b8c08-c825-43f0-9418-2a192b3e99e4
spec:
  action: kubectl scale deployment/claimed --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:cd4073c9f68cb377ff818eaacac71b80cc0eaaed2a4ac1e079932bd6d0cd72df
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:46.169423Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:35.517031Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:46.169423Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:cd4073c9f68cb377ff818eaacac71b80cc0eaaed2a4ac1e079932bd6d0cd72df
    plannedAt: '2027-01-01T09:46:35.517031Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/claimed}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: claimed, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/claimed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '3327', uid: 436e7620-690c-40e4-89a0-d15147d92da8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: claimed, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/claimed from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/claimed
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2027-01-01T09:46:35.517031Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:46.169423Z'
    title: Approved
    type: sign
  uid: f77b8c08-c825-43f0-9418-2a192b3e99e4
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:38Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:48:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:48:22Z'
  name: executing
  namespace: moving
  uid: 3c0fd0d4-363f-4266-81a2-654e1f90cd96
spec:
  action: kubectl scale deployment/executing --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:f505fac6844a6e8af15c898ecd7933890e78525caf57aca914469ad1e7ab6b78
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:48:20.059736Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:38.844451Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:48:20.059736Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:48:22.154590Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:48:22.154590Z', message: Applied; 1 of 2 replicas are available. Deployment moving/executing has 1 of 2 pods ready (Unschedulable)., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; 1 of 2 replicas are available. Deployment moving/executing has 1 of 2 pods ready (Unschedulable).
  missingSignatures: []
  operation: Scale
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:f505fac6844a6e8af15c898ecd7933890e78525caf57aca914469ad1e7ab6b78
    plannedAt: '2027-01-01T09:46:38.844451Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/executing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: executing, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/executing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '3347', uid: ff51fbdc-3f54-4b10-98d8-fc7ea1268685}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: executing, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/executing from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/executing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2027-01-01T09:46:38.844451Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:48:20.059736Z'
    title: Approved
    type: sign
  uid: 3c0fd0d4-363f-4266-81a2-654e1f90cd96
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2027-01-01T09:48:20.153448Z'
  workloads:
  - baseline:
      at: '2027-01-01T09:48:20.114442Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: e7bbebb28cbcd928
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    fault: Unschedulable
    interruptions: []
    name: Deployment moving/executing
    ready: 1
    readyChanges: []
    trouble: Pod executing-7c474487bd-d957j is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:42Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:48:23Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:48:23Z'
  name: retrying
  namespace: moving
  uid: 3bc8bad6-659f-4722-b135-bfc531b003e9
spec:
  action: kubectl scale deployment/retrying --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:648927a19b0feeffa7721acb56b254c383159e8dbd0955b72263a3d4c6305bca
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:48:23.427774Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-01T09:48:23.518842Z', startedAt: '2027-01-01T09:48:23.448342Z', transient: true}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:42.025948Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:48:23.427774Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:48:23.518980Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2027-01-01T09:48:53.518980Z'
  operation: Scale
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:648927a19b0feeffa7721acb56b254c383159e8dbd0955b72263a3d4c6305bca
    plannedAt: '2027-01-01T09:46:42.025948Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/retrying}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: retrying, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/retrying from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '3369', uid: 4be098aa-2910-4df8-95f9-729b212aec9e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: retrying, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/retrying from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/retrying
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2027-01-01T09:46:42.025948Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:48:23.427774Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2027-01-01T09:48:23.518980Z', title: Retry 1/2, type: exec}
  uid: 3bc8bad6-659f-4722-b135-bfc531b003e9
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:48:23.468414Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 3c547bd48b007f3b
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment moving/retrying
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:46:40Z', generation: 2, name: unrecorded, namespace: moving, uid: faa24c7d-24bd-47d5-998b-5ea5d51821d7}
spec:
  action: kubectl scale deployment/unrecorded --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:eda9d7c9e4d0e9bd19ef95dbcdc19f1a0f56298d72d005b643748bf5bd988361
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:44.881347Z'
  attempts:
  - {finishedAt: '2027-01-01T09:46:45.071841Z', startedAt: '2027-01-01T09:46:44.904336Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:40.512021Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:44.881347Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:45.072255Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:46:45.072255Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:46:45.072255Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:46:45.072506Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2027-01-01T09:46:45.072506Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:46:45.072506Z', state: Skipped}
  message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:eda9d7c9e4d0e9bd19ef95dbcdc19f1a0f56298d72d005b643748bf5bd988361
    plannedAt: '2027-01-01T09:46:40.512021Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/unrecorded}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: unrecorded, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/unrecorded from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '3365', uid: 1df6997b-dea4-4a94-bba7-b273360151ef}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: unrecorded, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/unrecorded from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 168
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:40.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2027-01-01T09:46:40.512021Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:44.881347Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 168 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:46:45.072255Z', title: Executed, type: exec}
  uid: faa24c7d-24bd-47d5-998b-5ea5d51821d7
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:46:44.905899Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a98a1ea014b096b6
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment moving/unrecorded
    ready: 1
    readyChanges: []
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:41:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: 350e1b10-10c8-4130-876d-54627df2cd4c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:41:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 09b8f93e-6ea7-437b-9a8d-dae88511f3ef
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:41:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: c2540b70-e76e-41bd-8ef7-62b178acb7b5
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: adf6cced-6e72-4bda-91cc-260a7d335deb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 18d15a23-7184-4f88-9269-d8d24500f917}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 710161b9-c944-48eb-8ec8-33d1af20ce32}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: 99dbbfdf-622e-4399-86d0-1459c94b9789}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: 23038142-3443-48db-a2fd-0f57729f399c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-proposer, namespace: configmap, uid: 38bb2126-10a8-4cee-807a-d9207eb6e8a7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-countersign-viewer, namespace: configmap, uid: 2d1e5882-5295-48c5-a1e2-39f025f2bc72}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:41:44Z', name: test-users-view, namespace: configmap, uid: 1e3b1ceb-adb4-4994-8fd0-82c11fef07db}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:41:44Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: b92ad4a4-de2f-49cc-b0d6-9383827839b5
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:41:44Z', lastUpdateTime: '2027-01-01T09:41:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:41:44Z', lastUpdateTime: '2027-01-01T09:41:44Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: bd508c9b-dae8-42ef-b60a-81bd693a9276, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:41:44Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: 41a8636e-b6fb-4283-ad52-8e89638ab1af
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:41:50.344659Z'}
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:41:44Z', lastUpdateTime: '2027-01-01T09:41:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:41:44Z', lastUpdateTime: '2027-01-01T09:41:50Z', message: ReplicaSet "web-ddf486498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: 30c76f42-5446-44f1-9993-377a8e1cd14a}
  creationTimestamp: '2027-01-01T09:41:46Z'
  generation: 1
  name: inc-1
  namespace: configmap
  uid: 30c76f42-5446-44f1-9993-377a8e1cd14a
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-01T09:41:46.286815Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2027-01-01T09:41:50.852674Z', disposition: human_approved, request: repair, uid: bd508c9b-dae8-42ef-b60a-81bd693a9276}
  knowledge: {entry: 30c76f42-5446-44f1-9993-377a8e1cd14a, location: 'ConfigMap countersign-system/countersign-knowledge-11, key 30c76f42-5446-44f1-9993-377a8e1cd14a', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2027-01-01T09:41:50.852674Z'
  scoreAtRepair: 0
  uid: 30c76f42-5446-44f1-9993-377a8e1cd14a
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-01T09:41:50Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: a729cfe3-eac7-484b-9601-a67a47d4ca8c}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2027-01-01.'
  sourceIncidents: [inc-1]
  state: Draft
  steps:
  - operation:
      target: {kind: Deployment, name: web, namespace: configmap}
      type: RestartRollout
  symptoms: {alertname: KubePodOOMKilled, container: web}
  title: 'KubePodOOMKilled: Restart Deployment configmap/web (1 pod)'
status:
  executions: 1
  lastUsed: '2027-01-01T09:41:50.742799Z'
  outcomes:
  - {at: '2027-01-01T09:41:50.742799Z', success: true, uid: bd508c9b-dae8-42ef-b60a-81bd693a9276}
  successes: 1
  trust: 0.2065
  uid: a729cfe3-eac7-484b-9601-a67a47d4ca8c
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:46:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: e1609591-4aad-4ba9-a2cc-2262c0ccc7e5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:46:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: dd3701ba-31b2-4dc6-a313-454d157cff50
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:46:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: 048eae29-bc5d-44a0-a6de-61b0807c2518
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 4a3729bb-9cfe-498b-93bd-3687a4e1d91c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-approver-high, namespace: steps, uid: 396d7f39-670a-4dee-8385-683343589ccb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-approver-low, namespace: steps, uid: d99196d0-1d2c-4739-abe1-bbd7a4b53a67}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-approver-medium, namespace: steps, uid: e0fae5e6-1793-428d-b7cd-268ecb05bb8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: fc275f6d-c13d-43e7-a68b-fc9f565d1555}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-proposer, namespace: steps, uid: d90af261-0f55-474e-97bf-cbdbc39da7cb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-countersign-viewer, namespace: steps, uid: 54a67b6e-836f-44c0-84af-b0756f3c4cec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:46:01Z', name: test-users-view, namespace: steps, uid: 05c96a59-2671-414e-8094-d2e1dc467902}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0ca2dbea-be66-4c24-ab42-eddb7ac0c277.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: d65ce3b7-8908-4be2-af33-3d38b90ed0bb
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:21Z', lastUpdateTime: '2027-01-01T09:46:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0ca2dbea-be66-4c24-ab42-eddb7ac0c277.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 7b338f27-24a6-4f84-a416-5029d29d8295
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:21Z', lastUpdateTime: '2027-01-01T09:46:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: 8edf6ec7-5754-4c3c-b23b-e991321b5394
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 95fa49f0-0802-41f9-816f-4b03b7f71f6d.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: a4a842ae-7805-4443-9242-52fcfa676173
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:27Z', lastUpdateTime: '2027-01-01T09:46:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 95fa49f0-0802-41f9-816f-4b03b7f71f6d.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 2324b1a5-2109-475a-87fe-b44edf9e33d6
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:27Z', lastUpdateTime: '2027-01-01T09:46:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: ffdec4ff-6fd4-4a13-babe-968436d76ad7
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1c335221-3458-44ab-8309-0b30af1ea73d.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: d4216158-8e5e-485c-8397-402708b32c5e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:13Z', lastUpdateTime: '2027-01-01T09:46:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1c335221-3458-44ab-8309-0b30af1ea73d.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:02Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: df1b37cc-7b7a-4748-a630-fdadce94b9e7
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:13Z', lastUpdateTime: '2027-01-01T09:46:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:02Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: b7baf728-926d-472f-90aa-bad958b3d661
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b9e480d7-3cda-4ee7-b157-ce4a31610f3e.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: e3dd6415-b7d7-4ead-bccf-65e0331d3898
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:18Z', lastUpdateTime: '2027-01-01T09:46:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: e8e9ca6b-5a8a-40af-ba65-17eac547dd8c
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: a5b0e261-d2ce-45e9-bd13-4c4d491ce400
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9fbe27ac-216c-410f-8d98-e920c4d99e8c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: abf39c6f-7ac6-4fc0-b2f7-d8f08fefa98b
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:24Z', lastUpdateTime: '2027-01-01T09:46:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9fbe27ac-216c-410f-8d98-e920c4d99e8c.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 2ed4d544-22e1-451d-a385-a5a4449d1fe6
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:24Z', lastUpdateTime: '2027-01-01T09:46:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: 6c531c2b-d167-4436-acfd-47a0a3c4f93a
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:02Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: db8f493d-d3fe-437b-8934-0f543c8dae21.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 706071c1-e34d-4ed7-9dd9-34e63e292dea
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:30Z', lastUpdateTime: '2027-01-01T09:46:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: db8f493d-d3fe-437b-8934-0f543c8dae21.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: dd8f9f3e-28b1-4382-8c4b-3babe5b49625
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: db8f493d-d3fe-437b-8934-0f543c8dae21.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 6301d634-eb9b-44b2-a6d8-f6d4b823b500
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:02Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:31Z', lastUpdateTime: '2027-01-01T09:46:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 515b42b4-3e72-49ac-bfa1-41f88f21827a
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 549215bf-fd49-4a06-a020-b2204be5d7d1
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:46:01Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 6e143e50-f37d-4c06-8733-d6f8af577ea4
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:19Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:21Z'
  name: after-2
  namespace: steps
  uid: 0ca2dbea-be66-4c24-ab42-eddb7ac0c277
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:1baa3f958ee4339db6bf23c2238cafa2a1142aadf8f664bc1aef2a70c29e5b43
    signer: alice
  steps:
  - {action: kubectl scale deployment/after-2-1 --replicas=2}
  - {action: kubectl scale deployment/after-2-2 --replicas=2}
  - {action: kubectl scale deployment/after-2-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:20.830279Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:19.435770Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:20.830279Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:21.005437Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:1baa3f958ee4339db6bf23c2238cafa2a1142aadf8f664bc1aef2a70c29e5b43
    plannedAt: '2027-01-01T09:46:19.435770Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/after-2-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '2843', uid: d65ce3b7-8908-4be2-af33-3d38b90ed0bb}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-2-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '2814', uid: 7b338f27-24a6-4f84-a416-5029d29d8295}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-2-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '2801', uid: 8edf6ec7-5754-4c3c-b23b-e991321b5394}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment steps/after-2-1: 884a14fd2268fb6b, Deployment steps/after-2-2: 884a14fd2268fb6b, Deployment steps/after-2-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:21.005352Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:21.120232Z'}
    - {startedAt: '2027-01-01T09:46:21.127818Z', state: Started, step: 1}
    urlChecks: []
    writer: c4e970a5572f0c7e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:19.435770Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:20.830279Z'
    title: Approved
    type: sign
  uid: 0ca2dbea-be66-4c24-ab42-eddb7ac0c277
  workloads:
  - baseline:
      at: '2027-01-01T09:46:20.937592Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: f03a1ceec4d771a7
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-01T09:46:20.937592Z'
      desired: 1
      failingPods: []
      probes: ad940cfe38a55baa
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-01T09:46:20.937592Z'
      desired: 1
      failingPods: []
      probes: 136b175c6ada0114
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:25Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:28Z'
  name: after-back
  namespace: steps
  uid: 95fa49f0-0802-41f9-816f-4b03b7f71f6d
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:137c49668e17a023eb3f2728ae9155d00188c1610dd0c932a54ec8e5c924b144
    signer: alice
  steps:
  - {action: kubectl scale deployment/after-back-1 --replicas=2}
  - {action: kubectl scale deployment/after-back-2 --replicas=2}
  - {action: kubectl scale deployment/after-back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:27.426483Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:25.949631Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:27.426483Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:27.764371Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:137c49668e17a023eb3f2728ae9155d00188c1610dd0c932a54ec8e5c924b144
    plannedAt: '2027-01-01T09:46:25.949631Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/after-back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2898', uid: a4a842ae-7805-4443-9242-52fcfa676173}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2903', uid: 2324b1a5-2109-475a-87fe-b44edf9e33d6}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '2907', uid: ffdec4ff-6fd4-4a13-babe-968436d76ad7}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/after-back-1: 884a14fd2268fb6b, Deployment steps/after-back-2: 884a14fd2268fb6b, Deployment steps/after-back-3: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 95fa49f0-0802-41f9-816f-4b03b7f71f6d.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3173', uid: 2324b1a5-2109-475a-87fe-b44edf9e33d6}
      startedAt: '2027-01-01T09:46:28.096418Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 95fa49f0-0802-41f9-816f-4b03b7f71f6d.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3156', uid: a4a842ae-7805-4443-9242-52fcfa676173}
      startedAt: '2027-01-01T09:46:28.151839Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:27.764298Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:27.884128Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:27.890990Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:27.990820Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:46:27.997483Z', state: Failed, step: 2}
    urlChecks: []
    writer: 621fb64587492a62
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:25.949631Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:27.426483Z'
    title: Approved
    type: sign
  uid: 95fa49f0-0802-41f9-816f-4b03b7f71f6d
  workloads:
  - baseline:
      at: '2027-01-01T09:46:27.695669Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: c29b2362bc78530e
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/after-back-1
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:28.046407Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:27.695669Z'
      desired: 1
      failingPods: []
      probes: debc9db3333a2944
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/after-back-2
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:28.046407Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:27.695669Z'
      desired: 1
      failingPods: []
      probes: b401cbeb8bef8cf1
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:46:12Z', generation: 2, name: back, namespace: steps, uid: 1c335221-3458-44ab-8309-0b30af1ea73d}
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:df211de2dbf826d70a432ff65899d20e6d2647b13520dd2daeafe45ba0eace92
    signer: alice
  steps:
  - {action: kubectl scale deployment/back-1 --replicas=2}
  - {action: kubectl scale deployment/back-2 --replicas=2}
  - {action: kubectl scale deployment/back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:13.293750Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-01T09:46:14.670971Z', startedAt: '2027-01-01T09:46:13.338873Z', transient: false}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:12.041237Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:13.293750Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:14.699994Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:46:14.699994Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:46:14.722509Z', message: 'ConfigMap countersign-system/countersign-knowledge-15, key 1c335221-3458-44ab-8309-0b30af1ea73d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:46:14.722509Z', state: Done}
  knowledge: {entry: 1c335221-3458-44ab-8309-0b30af1ea73d, location: 'ConfigMap countersign-system/countersign-knowledge-15, key 1c335221-3458-44ab-8309-0b30af1ea73d', store: configmap}
  message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.'
  missingSignatures: []
  operation: Steps
  phase: Failed
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:df211de2dbf826d70a432ff65899d20e6d2647b13520dd2daeafe45ba0eace92
    plannedAt: '2027-01-01T09:46:12.041237Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2916', uid: d4216158-8e5e-485c-8397-402708b32c5e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2915', uid: df1b37cc-7b7a-4748-a630-fdadce94b9e7}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '2918', uid: b7baf728-926d-472f-90aa-bad958b3d661}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    recoveringSince: '2027-01-01T09:46:13.992077Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 1c335221-3458-44ab-8309-0b30af1ea73d.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2977', uid: df1b37cc-7b7a-4748-a630-fdadce94b9e7}
      startedAt: '2027-01-01T09:46:13.842789Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 1c335221-3458-44ab-8309-0b30af1ea73d.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2959', uid: d4216158-8e5e-485c-8397-402708b32c5e}
      startedAt: '2027-01-01T09:46:13.910682Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:13.472657Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:13.610580Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:13.620627Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:13.734611Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:46:13.744347Z', state: Failed, step: 2}
    urlChecks: []
    writer: 21b8cf4a6a115a75
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1332
    message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.'
    note: {cause: 'The API server rejected the change: injected.', happened: 'Step 3 of 3 failed. Rolled back: step 1, step 2.', needsAttention: false, state: All pods of 2 workloads are ready now.}
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:12.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:12.041237Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:13.293750Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:46:14.699994Z', title: Failed, type: exec}
  uid: 1c335221-3458-44ab-8309-0b30af1ea73d
  workloads:
  - baseline:
      at: '2027-01-01T09:46:13.404878Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 16fd7a9bf5f877a3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-1
    ready: 1
    readyChanges:
    - {at: '2027-01-01T09:46:13.799070Z', ready: 2}
    - {at: '2027-01-01T09:46:14.029717Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:46:13.404878Z'
      desired: 1
      failingPods: []
      probes: ff58408d0284d681
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-2
    ready: 1
    readyChanges:
    - {at: '2027-01-01T09:46:13.799070Z', ready: 2}
    - {at: '2027-01-01T09:46:14.030281Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:46:13.404878Z'
      desired: 1
      failingPods: []
      probes: ec6e0ee5e481379f
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:16Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:18Z'
  name: before-2
  namespace: steps
  uid: b9e480d7-3cda-4ee7-b157-ce4a31610f3e
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:180eb882c12e244953d0996044478f03ee724c803ba080095b455af66f7fdcb4
    signer: alice
  steps:
  - {action: kubectl scale deployment/before-2-1 --replicas=2}
  - {action: kubectl scale deployment/before-2-2 --replicas=2}
  - {action: kubectl scale deployment/before-2-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:17.825950Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:16.559974Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:17.825950Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:17.979495Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:180eb882c12e244953d0996044478f03ee724c803ba080095b455af66f7fdcb4
    plannedAt: '2027-01-01T09:46:16.559974Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/before-2-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '2760', uid: e3dd6415-b7d7-4ead-bccf-65e0331d3898}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-2-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '2782', uid: e8e9ca6b-5a8a-40af-ba65-17eac547dd8c}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-2-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '2789', uid: a5b0e261-d2ce-45e9-bd13-4c4d491ce400}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment steps/before-2-1: 884a14fd2268fb6b, Deployment steps/before-2-2: 884a14fd2268fb6b, Deployment steps/before-2-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:17.979428Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:18.089865Z'}
    - {startedAt: '2027-01-01T09:46:18.097441Z', state: Started, step: 1}
    urlChecks: []
    writer: c3997d0b010bfbc9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:16.559974Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:17.825950Z'
    title: Approved
    type: sign
  uid: b9e480d7-3cda-4ee7-b157-ce4a31610f3e
  workloads:
  - baseline:
      at: '2027-01-01T09:46:17.929656Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b33de0d46cf7870b
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-01T09:46:17.929656Z'
      desired: 1
      failingPods: []
      probes: d152532b61e4b782
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-01T09:46:17.929656Z'
      desired: 1
      failingPods: []
      probes: 6d3066a37fd231bb
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:22Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:23Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:24Z'
  name: before-back
  namespace: steps
  uid: 9fbe27ac-216c-410f-8d98-e920c4d99e8c
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ee9b153c676d31ca640a27a8dda057153e38c177a3ac95bcf023d792ec6f524c
    signer: alice
  steps:
  - {action: kubectl scale deployment/before-back-1 --replicas=2}
  - {action: kubectl scale deployment/before-back-2 --replicas=2}
  - {action: kubectl scale deployment/before-back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:23.794595Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:22.483593Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:23.794595Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:23.941225Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ee9b153c676d31ca640a27a8dda057153e38c177a3ac95bcf023d792ec6f524c
    plannedAt: '2027-01-01T09:46:22.483593Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/before-back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2884', uid: abf39c6f-7ac6-4fc0-b2f7-d8f08fefa98b}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2883', uid: 2ed4d544-22e1-451d-a385-a5a4449d1fe6}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '2896', uid: 6c531c2b-d167-4436-acfd-47a0a3c4f93a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/before-back-1: 884a14fd2268fb6b, Deployment steps/before-back-2: 884a14fd2268fb6b, Deployment steps/before-back-3: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 9fbe27ac-216c-410f-8d98-e920c4d99e8c.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3118', uid: 2ed4d544-22e1-451d-a385-a5a4449d1fe6}
      startedAt: '2027-01-01T09:46:24.346831Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 9fbe27ac-216c-410f-8d98-e920c4d99e8c.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3100', uid: abf39c6f-7ac6-4fc0-b2f7-d8f08fefa98b}
      startedAt: '2027-01-01T09:46:24.404744Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:23.941155Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:24.099212Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:24.105852Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:24.212915Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:46:24.219405Z', state: Failed, step: 2}
    urlChecks: []
    writer: 77b1ca029ae25eef
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:22.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:22.483593Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:23.794595Z'
    title: Approved
    type: sign
  uid: 9fbe27ac-216c-410f-8d98-e920c4d99e8c
  workloads:
  - baseline:
      at: '2027-01-01T09:46:23.882283Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a5713fa0c1f7f824
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/before-back-1
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:24.263596Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:23.882283Z'
      desired: 1
      failingPods: []
      probes: 1d9ddbe923f4a381
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/before-back-2
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:24.263596Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:23.882283Z'
      desired: 1
      failingPods: []
      probes: c9cf81d960a60153
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:29Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:30Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:47:01Z'
  name: observing
  namespace: steps
  uid: db8f493d-d3fe-437b-8934-0f543c8dae21
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:8bf1fb550154216f3ed5313ca4423f174bd12db3b78479c35d42d1a1322abce4
    signer: alice
  steps:
  - {action: kubectl scale deployment/observing-1 --replicas=2}
  - {action: kubectl scale deployment/observing-2 --replicas=2}
  - {action: kubectl scale deployment/observing-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:30.699594Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:29.373027Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:30.699594Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:31.182381Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:46:31.182381Z', message: 'All steps are applied. Observing until 2027-01-01T09:56:31Z. Deployment steps/observing-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2027-01-01T09:56:31Z. Deployment steps/observing-1 has 2 of 2 pods ready.
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:8bf1fb550154216f3ed5313ca4423f174bd12db3b78479c35d42d1a1322abce4
    plannedAt: '2027-01-01T09:46:29.373027Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/observing-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '2824', uid: 706071c1-e34d-4ed7-9dd9-34e63e292dea}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/observing-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '2852', uid: dd8f9f3e-28b1-4382-8c4b-3babe5b49625}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/observing-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '2877', uid: 6301d634-eb9b-44b2-a6d8-f6d4b823b500}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-01T09:46:31.278048Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:30.888827Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:30.998051Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:31.005305Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:31.135527Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:31.146477Z', state: Succeeded, step: 2, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:31.275676Z'}
    urlChecks: []
    writer: 1e0c0ef9de4d7fca
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:29.373027Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:30.699594Z'
    title: Approved
    type: sign
  uid: db8f493d-d3fe-437b-8934-0f543c8dae21
  workloads:
  - baseline:
      at: '2027-01-01T09:46:30.791563Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a3276d1558b41488
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment steps/observing-1
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:31.357581Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:30.791563Z'
      desired: 1
      failingPods: []
      probes: 1741a6d3474f8577
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [1]
    interruptions: []
    name: Deployment steps/observing-2
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:31.357581Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:30.791563Z'
      desired: 1
      failingPods: []
      probes: 2dcf3c60c6b603b4
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [2]
    interruptions: []
    name: Deployment steps/observing-3
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:31.357581Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:46:08Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:46:08Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:10Z'
  name: pending
  namespace: steps
  uid: 1af94e46-7197-4c6b-a806-48e6364f13d1
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:e3088177273a3cdfb0823d842516f53783927851c166ad12e3cb6c8700efd370
    signer: alice
  steps:
  - {action: kubectl scale deployment/pending-1 --replicas=2}
  - {action: kubectl scale deployment/pending-2 --replicas=2}
  - {action: kubectl scale deployment/pending-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads, sre]
    names: sre-leads, sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:08.856799Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:08.856799Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:e3088177273a3cdfb0823d842516f53783927851c166ad12e3cb6c8700efd370
    plannedAt: '2027-01-01T09:46:08.856799Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/pending-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '2688', uid: 515b42b4-3e72-49ac-bfa1-41f88f21827a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/pending-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '2724', uid: 549215bf-fd49-4a06-a020-b2204be5d7d1}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/pending-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '2762', uid: 6e143e50-f37d-4c06-8733-d6f8af577ea4}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:5d931568f50dde8e2b3ccc0a785d8532a6db6eaffeb520e72b65d0851e7887ac', name: steps-steps}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending-1, pending-2, pending-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:46:08.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:46:08.856799Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:10.537230Z'
    title: Approvals 1/2
    type: sign
  uid: 1af94e46-7197-4c6b-a806-48e6364f13d1
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:42:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: ea232ca1-3fcd-4220-a7aa-5bb82e379375
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 97009e96-fe8b-4b6f-a67e-87cb2dc3c65f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:42:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: 962e4b4b-2f3d-42f9-bd2c-e9eab4558999
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-approver-critical, namespace: held, uid: 47bd76f0-e8a6-4b40-84ec-88e8513145b0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-approver-high, namespace: held, uid: ff61b846-6213-426f-a8b7-a45e50116ef7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-approver-low, namespace: held, uid: 1da631ee-0174-4b03-a830-14b6e4c7f9c7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-approver-medium, namespace: held, uid: 5a4389a6-c301-45d5-b257-d83c4cd83c8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-gitops-signer, namespace: held, uid: 550059f0-74d0-44de-a852-5acc288c8690}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-proposer, namespace: held, uid: 28c803f7-2fc5-4f03-b68d-ef1433f16c83}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-countersign-viewer, namespace: held, uid: 6d9c7e4a-4e7b-44f7-a674-b031f2535328}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:42:53Z', name: test-users-view, namespace: held, uid: d1febcfa-c988-4db5-bb01-e680b93136a1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fe64dd9e-5d92-47ab-b72e-0d52f32112a6.0, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-02T09:42:58Z\tfe64dd9e-5d92-47ab-b72e-0d52f32112a6", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:42:54Z'
  generation: 2
  labels: {app: web, countersign.dev/held: f06a2421-c3b8-43af-b015-844c34537778}
  managedFields:
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          f:app: {}
      f:spec:
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:app: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:image: {}
                f:name: {}
            f:terminationGracePeriodSeconds: {}
    manager: kustomize-controller
    operation: Apply
    time: '2027-01-01T09:42:54Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:countersign.dev/executed: {}
          f:countersign.dev/hold: {}
        f:labels:
          f:countersign.dev/held: {}
      f:spec:
        f:replicas: {}
    manager: countersign
    operation: Update
    time: '2027-01-01T09:42:58Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:deployment.kubernetes.io/revision: {}
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:terminatingReplicas: {}
        f:updatedReplicas: {}
    manager: kube-controller-manager
    operation: Update
    subresource: status
    time: '2027-01-01T09:42:58Z'
  name: web
  namespace: held
  uid: f06a2421-c3b8-43af-b015-844c34537778
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:54Z', lastUpdateTime: '2027-01-01T09:42:54Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:42:58Z', lastUpdateTime: '2027-01-01T09:42:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:42:56Z', generation: 2, name: hold, namespace: held, uid: fe64dd9e-5d92-47ab-b72e-0d52f32112a6}
spec:
  cancelled: false
  dryRun: false
  hold: 24h
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:297d0d7d92f8285ba411df73277959f2d14a37f0d636460867cee56a88bb01a9
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:42:58.458962Z'
  attempts:
  - {finishedAt: '2027-01-01T09:43:18.975714Z', startedAt: '2027-01-01T09:42:58.524572Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:42:56.453943Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:42:58.458962Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:42:58.713746Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:43:19.008610Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:43:19.008610Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:48:19.101769Z', message: 'ConfigMap countersign-system/countersign-knowledge-18, key fe64dd9e-5d92-47ab-b72e-0d52f32112a6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    hold: {since: '2027-01-01T09:43:19.008992Z', state: Pending}
    knowledge: {since: '2027-01-01T09:43:19.043617Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:43:19.008992Z', state: Skipped}
    revert-check: {message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', since: '2027-01-01T09:48:19.101769Z', state: Done}
  helped: {answer: Unknown, at: '2027-01-01T09:48:19.023499Z', message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', reason: NotObservable}
  hold:
    message: The change is held until 2027-01-02T09:42:58Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2027-01-02T09:42:58.000000Z'
  knowledge: {entry: fe64dd9e-5d92-47ab-b72e-0d52f32112a6, location: 'ConfigMap countersign-system/countersign-knowledge-18, key fe64dd9e-5d92-47ab-b72e-0d52f32112a6', store: configmap}
  message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.'
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:297d0d7d92f8285ba411df73277959f2d14a37f0d636460867cee56a88bb01a9
    managedBy: [Flux]
    plannedAt: '2027-01-01T09:42:56.453943Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held, uid: 00000000-0000-0000-0000-000000000000}
    - affects:
      - {how: Spec, name: Deployment held/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      held: true
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1225', uid: f06a2421-c3b8-43af-b015-844c34537778}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: held}
        type: Scale
    summary: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 20s: The change is still in effect.'
    observedSince: '2027-01-01T09:42:58.920323Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:42:58.618178Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:42:58.910712Z'}
    urlChecks: []
    writer: 00475187326a597a
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20451
    message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.'}
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:42:56.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2027-01-01T09:42:56.453943Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:42:58.458962Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20451 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', status: success, time: '2027-01-01T09:43:19.008610Z', title: Executed, type: exec}
  uid: fe64dd9e-5d92-47ab-b72e-0d52f32112a6
  workloads:
  - baseline:
      at: '2027-01-01T09:42:58.576406Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment held/web
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:43:29.024193Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:43:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: ae1fd27d-e95f-49f6-bb15-ed37f5ef4f68
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 84e968f2-9d84-45e4-901b-84c5f2a635d6
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: 3969f512-cd8f-4eec-9987-431b3e1dc5cf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: 3e6ecd83-f22d-457d-8f0e-062655488a6a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: 9c02f86e-5046-4757-af13-fa46d175003e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: df1989c6-d4bf-40fd-9a4d-65d4c238a005}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: 919ed5a1-3c33-48ea-afd7-a9ec191c2168}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: c8f50ce4-53f3-4b46-9b72-9d6081a84796}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: 4f0796c0-7d37-437e-8f22-df427d51f29b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: e89247d2-63f4-477f-817c-062f45c74d8b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:19Z', name: test-users-view, namespace: held-client-side, uid: f3dd1b75-11bc-4d68-9278-90084bd55a90}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 04c3728b-138c-4f56-92e5-a99a56f7af08.1, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-02T09:43:23Z\t04c3728b-138c-4f56-92e5-a99a56f7af08\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2027-01-02T09:43:23Z\t04c3728b-138c-4f56-92e5-a99a56f7af08", countersign.dev/hold-marker.01324: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01324":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2027-01-01T09:43:20Z'
  generation: 3
  labels: {app: web, countersign.dev/held: 2a936d1f-c584-45d5-b762-9d5d6aca3b63}
  managedFields:
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:countersign.dev/executed: {}
          f:countersign.dev/hold: {}
        f:labels:
          f:countersign.dev/held: {}
    manager: countersign
    operation: Update
    time: '2027-01-01T09:43:23Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:terminatingReplicas: {}
        f:updatedReplicas: {}
    manager: kube-controller-manager
    operation: Update
    subresource: status
    time: '2027-01-01T09:43:23Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:labels:
          .: {}
          f:app: {}
      f:spec:
        f:progressDeadlineSeconds: {}
        f:replicas: {}
        f:revisionHistoryLimit: {}
        f:selector: {}
        f:strategy:
          f:rollingUpdate:
            .: {}
            f:maxSurge: {}
            f:maxUnavailable: {}
          f:type: {}
        f:template:
          f:metadata:
            f:labels:
              .: {}
              f:app: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:env:
                  .: {}
                  k:{"name":"QUEUE"}:
                    .: {}
                    f:name: {}
                    f:value: {}
                f:image: {}
                f:imagePullPolicy: {}
                f:name: {}
                f:resources: {}
                f:terminationMessagePath: {}
                f:terminationMessagePolicy: {}
            f:dnsPolicy: {}
            f:restartPolicy: {}
            f:schedulerName: {}
            f:securityContext: {}
            f:terminationGracePeriodSeconds: {}
    manager: argocd-controller
    operation: Update
    time: '2027-01-01T09:43:44Z'
  name: web
  namespace: held-client-side
  uid: 2a936d1f-c584-45d5-b762-9d5d6aca3b63
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - env:
        - {name: QUEUE, value: new}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:23Z', lastUpdateTime: '2027-01-01T09:43:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:43:20Z', lastUpdateTime: '2027-01-01T09:43:23Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:43:21Z', generation: 2, name: hold, namespace: held-client-side, uid: 04c3728b-138c-4f56-92e5-a99a56f7af08}
spec:
  cancelled: false
  dryRun: false
  hold: 24h
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:b5de208ec638c513a066f96a3b8d5524f870c7a7f12905c208eeeddff4d92936
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:43:23.141002Z'
  attempts:
  - {finishedAt: '2027-01-01T09:43:43.864187Z', startedAt: '2027-01-01T09:43:23.174310Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:21.996194Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:43:23.141002Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:43:23.584013Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:43:43.883883Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:43:43.883883Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:43:43.884197Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2027-01-01T09:43:43.884197Z', state: Pending}
    knowledge: {since: '2027-01-01T09:43:43.896342Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:43:43.884197Z', state: Skipped}
    revert-check: {since: '2027-01-01T09:43:43.884197Z', state: Pending}
  hold:
    message: The change is held until 2027-01-02T09:43:23Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2027-01-02T09:43:23.000000Z'
  knowledge: {entry: 04c3728b-138c-4f56-92e5-a99a56f7af08, location: 'ConfigMap countersign-system/countersign-knowledge-11, key 04c3728b-138c-4f56-92e5-a99a56f7af08', store: configmap}
  message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.'
  missingSignatures: []
  operation: Steps
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment held-client-side/web, needsRestart: false, pods: 2}
      allReplicas: false
      disruptionBudgets: []
      pods: 2
      services: []
      workloads: ['Deployment held-client-side/web: 2 pods']
    digest: sha256:b5de208ec638c513a066f96a3b8d5524f870c7a7f12905c208eeeddff4d92936
    managedBy: [Argo CD]
    plannedAt: '2027-01-01T09:43:21.996194Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side, uid: 00000000-0000-0000-0000-000000000000}
    - affects:
      - {how: Spec, name: Deployment held-client-side/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      held: true
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held-client-side/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1300', uid: 2a936d1f-c584-45d5-b762-9d5d6aca3b63}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment held-client-side/web}
      allChanges: []
      changes:
      - {after: new, before: old, field: 'spec.template.spec.containers[main].env[QUEUE].value'}
      dangers: []
      deletes: []
      effect: sha256:b7d69d0f7bc2e028438fbbe98a051bf309534ffae3be7bd1728abfb976015840
      format: 3
      held: true
      operation:
        setEnv:
          set: {QUEUE: new}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
      pods: 2
      risk: medium
      serverWarnings: []
      summary: Set QUEUE in all containers of Deployment held-client-side/web (2 pods)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1300', uid: 2a936d1f-c584-45d5-b762-9d5d6aca3b63}
      undo:
        setEnv:
          container: main
          set: {QUEUE: old}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
    summary: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 20s: The change is still in effect.'
    observedSince: '2027-01-01T09:43:23.823905Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:43:23.277701Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:43:23.498832Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:43:23.503558Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:43:23.778965Z'}
    urlChecks: []
    writer: 1907bdd984ce4fea
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20690
    message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.'}
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:43:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2027-01-01T09:43:21.996194Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:43:23.141002Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 20690 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', status: success, time: '2027-01-01T09:43:43.883883Z', title: Executed, type: exec}
  uid: 04c3728b-138c-4f56-92e5-a99a56f7af08
  workloads:
  - baseline:
      at: '2027-01-01T09:43:23.234621Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0, 1]
    interruptions: []
    name: Deployment held-client-side/web
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:43:23.811706Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:43:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 559fa059-5b5f-491c-91c7-9c459ff8861d
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: f97779ae-2b9c-41cd-84dd-0bb6f3a109c7
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: f5fa94ed-af0c-467e-be8a-d1ef16c8e83a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:45Z', name: countersign-relay-low, namespace: chat, uid: 629f2dd3-dc58-4964-a20b-a1afb97d17d1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:45Z', name: countersign-relay-medium, namespace: chat, uid: cb34822a-2f53-4c84-a657-7eea09b73b9d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-approver-critical, namespace: chat, uid: 35db74d4-20b4-4102-a056-f70648033a2e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-approver-high, namespace: chat, uid: 46ac9b39-5cf3-47d1-a7cf-d6efd3812839}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-approver-low, namespace: chat, uid: 6f8b889d-d234-4a10-9123-e3f9a3caef3d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-approver-medium, namespace: chat, uid: 121b22a9-23ae-473e-a36b-7ba717dd43ce}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: f653d469-0082-4508-b3c6-751deedbc60f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-proposer, namespace: chat, uid: cfb55e7e-bf3c-4294-95af-a3a28d09f5de}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-countersign-viewer, namespace: chat, uid: 82caa1f2-75ec-47ac-8f1c-17ef2483390d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:44Z', name: test-users-view, namespace: chat, uid: f952c32e-376e-4c8e-bb8d-8e4f124aab3e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:44Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: 58c6b0fb-17e5-406a-ac77-67204ad25cbd
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:44Z', lastUpdateTime: '2027-01-01T09:43:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:43:44Z', lastUpdateTime: '2027-01-01T09:43:44Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:43:46Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:43:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:43:47Z'
  name: unsigned
  namespace: chat
  uid: 561ebe07-c185-44fd-8c7e-f34b97d4f3c6
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:46.987161Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:43:46.987161Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment chat/web from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:38bdece08b30bcdb1a03bb718e665a793d4b1537d79fe6003f7400d869d67d6c
    plannedAt: '2027-01-01T09:43:46.987161Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment chat/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: chat}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment chat/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1415', uid: 58c6b0fb-17e5-406a-ac77-67204ad25cbd}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: chat}
        type: Scale
    summary: Scale Deployment chat/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:43:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:43:46.987161Z', title: Planned, type: plan}
  uid: 561ebe07-c185-44fd-8c7e-f34b97d4f3c6
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: chat}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-01T09:44:14Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 60e17b7e-ec58-4f6f-93de-d023dbd2e957
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: 78b98fd2-a08a-44f9-a0f1-8baacaa4a3b2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:14Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: 71bdb5e5-ee07-4136-91f5-c18700f13fe3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:14Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: 72312cf7-49f1-406d-a3a8-3bb600137e68
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-approver-critical, namespace: waits, uid: 06aa75e2-9920-4fea-9803-171fb5a45ffa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-approver-high, namespace: waits, uid: db694cd2-238b-43db-b008-faf844868875}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-approver-low, namespace: waits, uid: 8bac1ffc-897f-4801-9faf-b92f64f22c86}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-approver-medium, namespace: waits, uid: 2bb7a3a3-ffb4-4dfa-8a1f-b12e3c96e839}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: a81ac0ee-8bd2-47d2-b338-1da3a89422fc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-proposer, namespace: waits, uid: 05cbdb78-f647-47c6-98c8-0a1e7b2b6fb6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-countersign-viewer, namespace: waits, uid: d8876d4a-8fdb-49da-9272-3ed7748bd9bd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:12Z', name: test-users-view, namespace: waits, uid: 77b3a2bf-8c98-4a95-b74e-aa5d4c00695d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 5e94a722-6d64-4ad6-a3b1-f0d3011bd79e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: ea930f99-f8b7-4946-ac73-a873d76cd3cf
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c35fcad5-978d-4318-86ff-b7041d613b01.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: a21fd0fe-f6a4-4ab4-8b93-3cf5f438ad0d
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: suspended-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: suspended-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:25Z', lastUpdateTime: '2027-01-01T09:44:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: 4202aabb-2e7d-45eb-ae38-ef44ab874a30
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: suspended-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: suspended-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:13Z', lastUpdateTime: '2027-01-01T09:44:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:13Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cb3dee9c-ae20-4511-9489-c5d899206a5b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: c1c1d389-05bc-4e6e-99b7-7364fb3be765
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: waiting-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: waiting-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:22Z', lastUpdateTime: '2027-01-01T09:44:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:12Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: 54c85512-c523-41fe-aaf9-d0749cf0d91a
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: waiting-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: waiting-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:13Z', lastUpdateTime: '2027-01-01T09:44:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:13Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:18Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:18Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:19Z'
  name: pending
  namespace: waits
  uid: 95a530ac-a62e-4b19-9f23-73babf605e85
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:409139319cde7c4a0bc16ce94e4c26a99785c23f03f354fe3896c96f27b5adf6
    signer: alice
  steps:
  - {action: kubectl scale deployment/pending-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/pending --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/pending-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:18.130896Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:18.130896Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:409139319cde7c4a0bc16ce94e4c26a99785c23f03f354fe3896c96f27b5adf6
    plannedAt: '2027-01-01T09:44:18.130896Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/pending-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '1769', uid: 5e94a722-6d64-4ad6-a3b1-f0d3011bd79e}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: pending, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/pending-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '1775', uid: ea930f99-f8b7-4946-ac73-a873d76cd3cf}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:f88c184ba24067513bce280f1f551eda8f800ec7f325f0c8e7c1a782b6886e59', name: waits-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending-1, pending-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:18.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:44:18.130896Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:19.665719Z'
    title: Approvals 1/2
    type: sign
  uid: 95a530ac-a62e-4b19-9f23-73babf605e85
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:23Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:23Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:28Z'
  name: suspended
  namespace: waits
  uid: c35fcad5-978d-4318-86ff-b7041d613b01
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:fd47925ff2528551b927038dacbfad36237448c530fa2da37aea0f865d11305c
    signer: alice
  steps:
  - {action: kubectl scale deployment/suspended-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/suspended --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/suspended-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:25.109559Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:23.817508Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:25.109559Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:25.206098Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
  message: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:fd47925ff2528551b927038dacbfad36237448c530fa2da37aea0f865d11305c
    plannedAt: '2027-01-01T09:44:23.817508Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/suspended-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '1770', uid: a21fd0fe-f6a4-4ab4-8b93-3cf5f438ad0d}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: suspended-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: suspended, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/suspended-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '1777', uid: 4202aabb-2e7d-45eb-ae38-ef44ab874a30}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: suspended-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment waits/suspended-1: 884a14fd2268fb6b, Deployment waits/suspended-2: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:25.205959Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:44:25.246460Z', waited: 2}
    urlChecks: []
    writer: 56908c870ab160d9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:23.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:44:23.817508Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:25.109559Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2027-01-01T09:44:28.423396Z', title: Suspended, type: exec}
  uid: c35fcad5-978d-4318-86ff-b7041d613b01
  workloads:
  - baseline:
      at: '2027-01-01T09:44:25.169798Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: fcdae772acd8849d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment waits/suspended-1
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:26.871511Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:44:25.169798Z'
      desired: 1
      failingPods: []
      probes: cecfc09e8cc7d280
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment waits/suspended-2
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:21Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:21Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:54Z'
  name: waiting
  namespace: waits
  uid: cb3dee9c-ae20-4511-9489-c5d899206a5b
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ac8cfc405dca74464debc71f24e547b67fb97a3d9b8b44aad70962c47d19a5cb
    signer: alice
  steps:
  - {action: kubectl scale deployment/waiting-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/waiting --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/waiting-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:22.402256Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:21.150377Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:22.402256Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:22.539804Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-01T09:58:22Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-01T09:58:22Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ac8cfc405dca74464debc71f24e547b67fb97a3d9b8b44aad70962c47d19a5cb
    plannedAt: '2027-01-01T09:44:21.150377Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/waiting-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '1768', uid: c1c1d389-05bc-4e6e-99b7-7364fb3be765}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: waiting-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: waiting, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/waiting-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '1776', uid: 54c85512-c523-41fe-aaf9-d0749cf0d91a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: waiting-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment waits/waiting-1: 884a14fd2268fb6b, Deployment waits/waiting-2: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:22.539739Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:44:22.595556Z', waitingSince: '2027-01-01T09:44:22.703663Z'}
    urlChecks: []
    writer: a5cd6485e572f844
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:44:21.150377Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:22.402256Z'
    title: Approved
    type: sign
  uid: cb3dee9c-ae20-4511-9489-c5d899206a5b
  workloads:
  - baseline:
      at: '2027-01-01T09:44:22.484149Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 8829565beae19934
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment waits/waiting-1
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:24.241543Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:44:22.484149Z'
      desired: 1
      failingPods: []
      probes: ef79581766e7b99a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment waits/waiting-2
    ready: 1
    readyChanges: []
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-01T09:44:16Z', name: pending, namespace: waits, uid: 021d637b-3c1d-4b73-b201-81cc2ef5cf3c}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-01T09:44:16Z', name: waiting, namespace: waits, uid: ca9eff60-52b7-442b-836f-c0b2bdf27103}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-01T09:44:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: 19394a95-118e-4f78-bd44-8dfdaadea163
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: cfde51b4-9ec8-4641-9bf5-b2de144143ff
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: 4822ef37-9da8-459c-9827-dc52046ee040
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: 52dcd641-73e4-4c85-a76b-727f04ea1d5f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-approver-critical, namespace: copies, uid: 6542472e-e44b-421b-9f0e-01423a2818da}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-approver-high, namespace: copies, uid: 67153fab-fed1-4521-8a67-f3eddd906bf8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-approver-low, namespace: copies, uid: 4afbd5c2-6d2e-43b5-a7ef-56d175d8123a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-approver-medium, namespace: copies, uid: f7614090-8410-44c1-a68b-21873f295cd7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: 3b413219-a82e-43db-9dfd-db12828870be}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-proposer, namespace: copies, uid: b99b0e6e-6bb4-441b-a171-794d005b0bb1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-countersign-viewer, namespace: copies, uid: 7aa1e306-2316-4efe-83b3-ccafb5080390}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:28Z', name: test-users-view, namespace: copies, uid: 78c51928-ed6a-4717-9dc2-108a7aa36e24}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:28Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 4eb60e78-0198-4ff6-9bd4-eb13609be27f
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rejected}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: rejected}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:28Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0a3d3245-c1c2-470c-aea4-982e06c24168.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-01T09:44:28Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: b5775e5c-992f-4ba1-968d-da4d4686e695
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rolling-back}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:44:41.508853Z'}
      labels: {app: rolling-back}
    spec:
      containers:
      - env:
        - name: POOL
          valueFrom:
            configMapKeyRef: {key: pool, name: rolling-back}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:41Z', message: ReplicaSet "rolling-back-5b77954dc9" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 37da3477-30eb-46d5-9519-dcaede8ffd4e.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-01T09:44:28Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: 9fa663f4-3c71-4550-9bfa-3482abbd9b08
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: succeeded}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:44:36.413019Z'}
      labels: {app: succeeded}
    spec:
      containers:
      - env:
        - name: POOL
          valueFrom:
            configMapKeyRef: {key: pool, name: succeeded}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:28Z', lastUpdateTime: '2027-01-01T09:44:37Z', message: ReplicaSet "succeeded-747bcb55b8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:40Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:41Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:40Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:42Z'
  name: rolling-back
  namespace: copies
  uid: 0a3d3245-c1c2-470c-aea4-982e06c24168
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:dbab978801b71797cbe7c3aac04543b055b3a5bc65328209814f7c8f88d71591
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/rolling-back -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/rolling-back}
  - {action: kubectl scale deployment/rejected --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:41.508853Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:40.229518Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:41.508853Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:41.731899Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment copies/rolling-back, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment copies/rolling-back: 1 pod']
    digest: sha256:dbab978801b71797cbe7c3aac04543b055b3a5bc65328209814f7c8f88d71591
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-01T09:44:40.229518Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Configuration, name: Deployment copies/rolling-back}
      allChanges: []
      changes:
      - {after: new, before: (hidden) version 1919, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:b8daa286b065a16054b48cf361336a189a753b90afcb14703e71e6c9189f996f
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/rolling-back: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1919', uid: ceb87462-48bd-4206-8ace-051dd0352eda}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-0a3d3245-c1c2-470c-aea4-982e06c24168-1}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment copies/rolling-back}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: rolling-back, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/rolling-back (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '2008', uid: b5775e5c-992f-4ba1-968d-da4d4686e695}
    - affects:
      - {how: Spec, name: Deployment copies/rejected}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: rejected, namespace: copies}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment copies/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '1908', uid: 4eb60e78-0198-4ff6-9bd4-eb13609be27f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: rejected, namespace: copies}
        type: Scale
    summary: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment copies/rejected: 884a14fd2268fb6b, Deployment copies/rolling-back: 29c58dab6fc6f046}
    rollback:
    - reversal:
        changes:
        - {after: (hidden), before: (hidden), field: data.pool}
        effect: sha256:47234f4c14bd8e5c24eac2345dda8ea2057078c55b0d9e4f0b2c7472d2b7f323
        target: {apiVersion: v1, executed: 0a3d3245-c1c2-470c-aea4-982e06c24168.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2019', uid: ceb87462-48bd-4206-8ace-051dd0352eda}
      startedAt: '2027-01-01T09:44:42.106891Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 3eab431c-706f-488f-bc71-438c656c107d, startedAt: '2027-01-01T09:44:41.731749Z', state: Succeeded, step: 0, verifyingSince: '2027-01-01T09:44:41.829512Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:44:41.855899Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:44:41.966785Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:44:42.002448Z', state: Failed, step: 2}
    urlChecks: []
    writer: 0f6da871652f728c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:40.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:44:40.229518Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:41.508853Z'
    title: Approved
    type: sign
  uid: 0a3d3245-c1c2-470c-aea4-982e06c24168
  workloads:
  - baseline:
      at: '2027-01-01T09:44:41.652739Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 7f07510d1526d52c
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/rolling-back
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-01T09:44:41.652739Z'
      desired: 1
      failingPods: []
      probes: 92ffb90f60dcfaec
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/rejected
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:44:34Z', generation: 2, name: succeeded, namespace: copies, uid: 37da3477-30eb-46d5-9519-dcaede8ffd4e}
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:0e68d77263f5e8afb6132d09a5248885dcfeb44b892cb5198cff6d1250996c61
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:36.413019Z'
  attempts:
  - {finishedAt: '2027-01-01T09:44:38.123114Z', startedAt: '2027-01-01T09:44:36.461645Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:34.674286Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:36.413019Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:36.822433Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:44:38.146649Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:44:38.146649Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:44:38.170419Z', message: 'ConfigMap countersign-system/countersign-knowledge-23, key 37da3477-30eb-46d5-9519-dcaede8ffd4e', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:44:38.170419Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:44:38.147814Z', state: Skipped}
  knowledge: {entry: 37da3477-30eb-46d5-9519-dcaede8ffd4e, location: 'ConfigMap countersign-system/countersign-knowledge-23, key 37da3477-30eb-46d5-9519-dcaede8ffd4e', store: configmap}
  message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-08T09:44:38.146649Z'}
  operation: Steps
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment copies/succeeded, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment copies/succeeded: 1 pod']
    digest: sha256:0e68d77263f5e8afb6132d09a5248885dcfeb44b892cb5198cff6d1250996c61
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-01T09:44:34.674286Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Configuration, name: Deployment copies/succeeded}
      allChanges: []
      changes:
      - {after: new, before: (hidden) version 1918, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:3fd647fb868ab52fb53b5b24e338a4480be7b252bf5ade2ee27bf13b56595e17
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/succeeded: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '1918', uid: 7cc8014c-9f9a-4437-b25e-44c4c951ba14}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-37da3477-30eb-46d5-9519-dcaede8ffd4e-1}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment copies/succeeded}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: succeeded, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/succeeded (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '1942', uid: 9fa663f4-3c71-4550-9bfa-3482abbd9b08}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2027-01-01T09:44:37.043194Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: 2540a1c4-c9ca-46a7-bafe-393d41b71ab0, startedAt: '2027-01-01T09:44:36.595866Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:44:36.725763Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:44:36.762216Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:44:37.011221Z'}
    urlChecks: []
    writer: bd545b8e48a3a1f0
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1661
    message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'}
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2027-01-01T09:44:34.674286Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:36.413019Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1661 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', status: success, time: '2027-01-01T09:44:38.146649Z', title: Executed, type: exec}
  uid: 37da3477-30eb-46d5-9519-dcaede8ffd4e
  workloads:
  - baseline:
      at: '2027-01-01T09:44:36.563877Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 58400b824dc00c31
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/succeeded
    ready: 1
    readyChanges: []
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:44:41Z'
  name: countersign-0a3d3245-c1c2-470c-aea4-982e06c24168-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 0a3d3245-c1c2-470c-aea4-982e06c24168}
  uid: 3eab431c-706f-488f-bc71-438c656c107d
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:44:36Z'
  name: countersign-37da3477-30eb-46d5-9519-dcaede8ffd4e-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 37da3477-30eb-46d5-9519-dcaede8ffd4e}
  uid: 2540a1c4-c9ca-46a7-bafe-393d41b71ab0
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 0a3d3245-c1c2-470c-aea4-982e06c24168.0}
  creationTimestamp: '2027-01-01T09:44:32Z'
  name: rolling-back
  namespace: copies
  uid: ceb87462-48bd-4206-8ace-051dd0352eda
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 37da3477-30eb-46d5-9519-dcaede8ffd4e.0}
  creationTimestamp: '2027-01-01T09:44:32Z'
  name: succeeded
  namespace: copies
  uid: 7cc8014c-9f9a-4437-b25e-44c4c951ba14
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-01T09:44:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 0579c588-f2ac-4159-a433-83fd5904e78c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: 15da6b42-a50d-4fa2-b8bd-4f7ae58456f9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: 4c90529c-7ccf-4c6e-8b98-8637f84697e6
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:44:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: 84f76f4f-0cc4-4d29-acf7-40ccc45e4904
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-approver-critical, namespace: checks, uid: 970621c5-c1d0-4f54-b31f-d88f135ac135}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-approver-high, namespace: checks, uid: 1c6e680b-f207-4f2d-abf3-ade5eedbe284}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-approver-low, namespace: checks, uid: a60b5edb-ee40-4a1a-80d3-99ca37dca087}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-approver-medium, namespace: checks, uid: e2ba52a0-1388-407d-82eb-8314a1ffe6f3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: e5fe9c76-fd42-4ac0-901e-63703e8a3c24}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-proposer, namespace: checks, uid: 11d47f91-d17e-4a4b-ad46-64241f8b2410}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-countersign-viewer, namespace: checks, uid: 07ba27bb-617b-48d0-b899-a1529613477f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:42Z', name: test-users-view, namespace: checks, uid: aa197d2a-c412-4130-ad5c-f08cf441e931}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:42Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: 4b498805-6be0-4042-ac57-d26b3aed45e8
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: between}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: between}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:42Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: 67120cb1-e9a7-41c5-9175-162ea8f8f634
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: checking}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: checking}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 6d89fad3-1261-4453-af93-d77b4dc0b50d.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:42Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: 0a4c6eb1-8d1a-4b02-b20c-4003e03b1643
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: first}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: first}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:44:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:42Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: b0f3d58c-b24a-437d-90c1-5f590b6c2dcb
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:42Z', lastUpdateTime: '2027-01-01T09:44:42Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:56Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:58Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:56Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:31Z'
  name: between
  namespace: checks
  uid: 6d89fad3-1261-4453-af93-d77b4dc0b50d
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:a68e7021b4f5c06e8d00ddcc200edf66c62163813f25b595d362e486d54a481c
    signer: alice
  steps:
  - {action: kubectl scale deployment/first --replicas=2}
  - {action: kubectl wait --for=create configmap/between --timeout=14m &&}
  - {action: kubectl scale deployment/between --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:58.822547Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:56.932690Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:58.822547Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:59.003804Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-01T09:58:59Z at most. Deployment checks/first has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-01T09:58:59Z at most. Deployment checks/first has 2 of 2 pods ready.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:a68e7021b4f5c06e8d00ddcc200edf66c62163813f25b595d362e486d54a481c
    plannedAt: '2027-01-01T09:44:56.932690Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/first}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: first, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '2118', uid: 0a4c6eb1-8d1a-4b02-b20c-4003e03b1643}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: first, namespace: checks}
        type: Scale
      waits:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: between, namespace: checks}
        seconds: 840
        until: condition
    - affects:
      - {how: Spec, name: Deployment checks/between}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: between, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/between from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '2117', uid: 4b498805-6be0-4042-ac57-d26b3aed45e8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: between, namespace: checks}
        type: Scale
    summary: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment checks/between: 884a14fd2268fb6b, Deployment checks/first: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:59.003734Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:44:59.097375Z', waitingSince: '2027-01-01T09:44:59.399536Z'}
    urlChecks: []
    writer: 5a1710281a63afbb
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:56.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:44:56.932690Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:58.822547Z'
    title: Approved
    type: sign
  uid: 6d89fad3-1261-4453-af93-d77b4dc0b50d
  workloads:
  - baseline:
      at: '2027-01-01T09:44:58.943918Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 27af853a488b7cb8
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment checks/first
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:45:00.952318Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:44:58.943918Z'
      desired: 1
      failingPods: []
      probes: 6ab93fa956e2a57d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment checks/between
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:51Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:52Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:52Z'
  name: checking
  namespace: checks
  uid: 977100df-ec58-4c7b-b3d0-97c76c549ec3
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:7419e8d9e32b62a633827cefe34bd1a72cf04bce961e194e0897e68aa1bfc015
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:52.665379Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:51.030216Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:52.665379Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2027-01-01T09:58:52Z at most.'
  missingSignatures: []
  operation: Scale
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:7419e8d9e32b62a633827cefe34bd1a72cf04bce961e194e0897e68aa1bfc015
    plannedAt: '2027-01-01T09:44:51.030216Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/checking}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: checking, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/checking from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '2116', uid: 67120cb1-e9a7-41c5-9175-162ea8f8f634}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: checking, namespace: checks}
        type: Scale
      waitsBefore:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: checking, namespace: checks}
        seconds: 840
        until: condition
    summary: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/checking
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:51.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-01T09:44:51.030216Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:52.665379Z'
    title: Approved
    type: sign
  uid: 977100df-ec58-4c7b-b3d0-97c76c549ec3
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:47Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:47Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:49Z'
  name: pending
  namespace: checks
  uid: 8a4c4d4d-db26-4284-bd75-9cc65dff638f
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:148de9db36241d5678e62b99cc8930228a62436b05986a8ca616120b25ccc477
    signer: alice
  steps:
  - {action: kubectl get configmap/pending &&}
  - {action: kubectl scale deployment/pending --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:47.351219Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:47.351219Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:148de9db36241d5678e62b99cc8930228a62436b05986a8ca616120b25ccc477
    plannedAt: '2027-01-01T09:44:47.351219Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '2114', uid: b0f3d58c-b24a-437d-90c1-5f590b6c2dcb}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: checks}
        type: Scale
      waitsBefore:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: pending, namespace: checks}
        seconds: 0
        until: condition
    summary: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:1d46a0810cac88b86bda5d0738d8ff1721e923cf1dc689648e2f2db3f1b5ffe5', name: checks-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-01T09:44:47.351219Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:49.014878Z'
    title: Approvals 1/2
    type: sign
  uid: 8a4c4d4d-db26-4284-bd75-9cc65dff638f
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2027-01-01T09:45:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: 3d772121-f275-49f9-88e5-4301a3a61ed6
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: 66371bd8-46dc-477d-adec-371c3b5b92db
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: 720babe5-305c-41d2-9220-239585583b82
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: 594d0b93-f46e-4cf3-a9d5-d45394367901}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-approver-high, namespace: baselines, uid: dc07a16e-6939-43fd-907d-97818f865cdb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-approver-low, namespace: baselines, uid: bc1f4ab9-d81a-48b1-87a3-caaafe64eeb5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: 7f16f5a8-ccaa-438d-979d-534014681cf7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: e2299e00-e9ee-45b6-9bfc-e2fbdb645343}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-proposer, namespace: baselines, uid: 335700f3-ca9c-4dbc-9db4-4e74ce64bc5f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-countersign-viewer, namespace: baselines, uid: bef75956-191d-477b-82a8-e2df7e5ca138}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:45:51Z', name: test-users-view, namespace: baselines, uid: de8d46b4-c5e5-43e8-a81c-44ca9a435025}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 803cede5-1028-41fb-ac82-69fad69f218c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:45:51Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: 88c35573-3224-4ef6-a6dc-3d963f042d6a
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: healthy}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: healthy}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:51Z', lastUpdateTime: '2027-01-01T09:45:51Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 86848687-7c89-44e7-a5ad-ae84911a2231.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:45:55Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: d67e8d80-fa48-4753-a7a0-6d11231b7bc5
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources:
          requests: {cpu: 10m}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:58Z', lastUpdateTime: '2027-01-01T09:45:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:45:55Z', lastUpdateTime: '2027-01-01T09:45:58Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:45:51Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: 77e4c085-7307-4471-8fab-8ce88f2ea616
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rejected}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: rejected}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:51Z', lastUpdateTime: '2027-01-01T09:45:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:45:51Z', lastUpdateTime: '2027-01-01T09:45:51Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 803cede5-1028-41fb-ac82-69fad69f218c.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:45:58Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: 54f92e08-7a8a-43ec-a1b1-bc01b4f3e359
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: weighing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: weighing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources:
          requests: {cpu: 10m}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:46:01Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:45:58Z', lastUpdateTime: '2027-01-01T09:46:01Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:56Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:45:57Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:56Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:28Z'
  name: observing
  namespace: baselines
  uid: 86848687-7c89-44e7-a5ad-ae84911a2231
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:dd6b60608b84a96d6088ebde8e66e57ae81812c43b78a4cd7b9e3a8bec4987fd
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:45:57.621821Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:56.470914Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:57.621821Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:57.927134Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:45:57.927134Z', message: 'Applied. Observing until 2027-01-01T09:55:58Z. Deployment baselines/observing has 1 of 1 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:55:58Z. Deployment baselines/observing has 1 of 1 pods ready.
  missingSignatures: []
  operation: SetResources
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment baselines/observing, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment baselines/observing: 1 pod']
    digest: sha256:dd6b60608b84a96d6088ebde8e66e57ae81812c43b78a4cd7b9e3a8bec4987fd
    plannedAt: '2027-01-01T09:45:56.470914Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment baselines/observing}
      allChanges: []
      changes:
      - {after: 10m, before: 9k, field: 'spec.template.spec.containers[main].resources.requests.cpu'}
      dangers: []
      deletes: []
      effect: sha256:2cec4fd99746db46d1507a38290ff7e664a074876f5de2edb4766871448a9297
      format: 5
      operation:
        setResources:
          requests: {cpu: 10m}
        target: {kind: Deployment, name: observing, namespace: baselines}
        type: SetResources
      pods: 1
      risk: medium
      rollback: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '2531', uid: d67e8d80-fa48-4753-a7a0-6d11231b7bc5}
      undo:
        setResources:
          container: main
          requests: {cpu: 9k}
        target: {kind: Deployment, name: observing, namespace: baselines}
        type: SetResources
    summary: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure'
    unhealthy:
    - {desired: 1, fault: Unschedulable, name: Deployment baselines/observing, ready: 0}
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-01T09:45:58.071687Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:45:57.851259Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:45:58.068786Z'}
    urlChecks: []
    writer: 3681e38d69cccfe2
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:56.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2027-01-01T09:45:56.470914Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:45:57.621821Z'
    title: Approved
    type: sign
  uid: 86848687-7c89-44e7-a5ad-ae84911a2231
  workloads:
  - baseline:
      at: '2027-01-01T09:45:57.746056Z'
      desired: 1
      failingPods: [observing-cb5b94c89-2n64m]
      fault: Unschedulable
      idleNeighbors: 44cfd5f
      probes: 970df4c04b0ecc13
      ready: 0
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    gain:
      earned: true
      ready: 1
      steps: [0]
    interruptions: []
    name: Deployment baselines/observing
    ready: 1
    readyChanges:
    - {at: '2027-01-01T09:45:58.102805Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:59Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:46:00Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:01Z'
  name: weighing
  namespace: baselines
  uid: 803cede5-1028-41fb-ac82-69fad69f218c
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:00915990660660fa15e416d8e6c36396194b2863ecf27b0d5f713362c7e64401
    signer: alice
  steps:
  - {action: kubectl scale deployment/healthy --replicas=2}
  - {action: kubectl set resources deployment/weighing --requests=cpu=10m}
  - {action: kubectl scale deployment/rejected --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:46:00.690543Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:59.485951Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:46:00.690543Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:46:00.896298Z', message: A failure has occurred. Checking whether the change has helped before rolling it back. Deployment baselines/healthy has 2 of 2 pods ready., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: A failure has occurred. Checking whether the change has helped before rolling it back. Deployment baselines/healthy has 2 of 2 pods ready.
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment baselines/weighing, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment baselines/weighing: 1 pod']
    digest: sha256:00915990660660fa15e416d8e6c36396194b2863ecf27b0d5f713362c7e64401
    plannedAt: '2027-01-01T09:45:59.485951Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment baselines/healthy}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: healthy, namespace: baselines}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '2509', uid: 88c35573-3224-4ef6-a6dc-3d963f042d6a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: healthy, namespace: baselines}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment baselines/weighing}
      allChanges: []
      changes:
      - {after: 10m, before: 9k, field: 'spec.template.spec.containers[main].resources.requests.cpu'}
      dangers: []
      deletes: []
      effect: sha256:2cec4fd99746db46d1507a38290ff7e664a074876f5de2edb4766871448a9297
      format: 5
      operation:
        setResources:
          requests: {cpu: 10m}
        target: {kind: Deployment, name: weighing, namespace: baselines}
        type: SetResources
      pods: 1
      risk: medium
      rollback: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '2577', uid: 54f92e08-7a8a-43ec-a1b1-bc01b4f3e359}
      undo:
        setResources:
          container: main
          requests: {cpu: 9k}
        target: {kind: Deployment, name: weighing, namespace: baselines}
        type: SetResources
    - affects:
      - {how: Spec, name: Deployment baselines/rejected}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: rejected, namespace: baselines}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '2511', uid: 77e4c085-7307-4471-8fab-8ce88f2ea616}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: rejected, namespace: baselines}
        type: Scale
    summary: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure'
    unhealthy:
    - {desired: 1, fault: Unschedulable, name: Deployment baselines/weighing, ready: 0}
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    podSpecs: {Deployment baselines/healthy: 884a14fd2268fb6b, Deployment baselines/rejected: 884a14fd2268fb6b, Deployment baselines/weighing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:46:00.896182Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:46:01.031587Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:46:01.040307Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:46:01.194276Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:46:01.201665Z', state: Failed, step: 2}
    urlChecks: []
    writer: b7402734262f6a15
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:45:59.485951Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:46:00.690543Z'
    title: Approved
    type: sign
  uid: 803cede5-1028-41fb-ac82-69fad69f218c
  workloads:
  - baseline:
      at: '2027-01-01T09:46:00.822368Z'
      desired: 1
      failingPods: []
      idleNeighbors: 3dec64d
      probes: 07d8d6b2d5ac0396
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment baselines/healthy
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:46:01.261507Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:46:00.822368Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-tsnh5]
      fault: Unschedulable
      probes: 817ba512ec28b19d
      ready: 0
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment baselines/weighing
    ready: 1
    readyChanges:
    - {at: '2027-01-01T09:46:01.261507Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:46:00.822368Z'
      desired: 1
      failingPods: []
      probes: 92ffb90f60dcfaec
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment baselines/rejected
    ready: 1
    readyChanges: []
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds, DeletePod, EvictPod'}
  creationTimestamp: '2027-01-01T09:45:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: tests
  uid: 0bb9f6d4-fe92-4eec-9ef1-ab8785ff9b03
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:04Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: tests
  uid: 1abefe12-9ff0-4f36-8bd4-2383f7cae8a8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:04Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-pods
  namespace: tests
  uid: 7bcc77fc-dbf7-4eaa-8365-84935b44c116
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-pods}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: tests
  uid: 185ee27e-f7a1-4606-8d5f-fabcd3703ae1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:45:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: tests
  uid: 74a8515a-3fbb-474c-979e-86284041a42a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-approver-critical, namespace: tests, uid: 59205f02-cc81-4251-a567-41504f59da13}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-approver-high, namespace: tests, uid: 24c84755-42a7-4e1a-ac27-36a93fdaa43c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-approver-low, namespace: tests, uid: 452baa0a-a8b6-4738-959c-2b0985d9661c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-approver-medium, namespace: tests, uid: d46ab970-d82a-4760-9d8d-4083bf0962be}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-gitops-signer, namespace: tests, uid: 7943024c-fa30-4cbe-8b96-b0bd50e07517}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-proposer, namespace: tests, uid: 7c4aadc7-eb64-4a5b-a7b4-8a30d1e6c702}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-countersign-viewer, namespace: tests, uid: 534589f6-e562-42e1-8bc4-9d9c9b763a74}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:44:59Z', name: test-users-view, namespace: tests, uid: 1665f33d-666f-4db0-8f52-32e416bbdd70}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 20e14cbf-35eb-4bbd-8358-00465335dfaa.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 2
  labels: {app: created}
  name: created
  namespace: tests
  uid: 8a5ab406-5003-464c-92bd-1f2e4c152033
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: created}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: created}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:44:59Z', message: ReplicaSet "created-7b9b9b5bd8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:45:17Z', lastUpdateTime: '2027-01-01T09:45:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 6f9346b4-0be6-498b-8c9b-ff576d3acd27.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 2
  labels: {app: exited}
  name: exited
  namespace: tests
  uid: f5f9c3ef-4789-44c6-8c16-e60e3120841d
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: exited}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: exited}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "exited-84c67d7949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:45:28Z', lastUpdateTime: '2027-01-01T09:45:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: d1d6b756-ac64-4464-a6c1-1b3bc452971f.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 2
  labels: {app: failing}
  name: failing
  namespace: tests
  uid: 4920979b-cf53-42fd-8d89-05fff66319fa
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: failing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: failing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "failing-7bc8df8df6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:45:45Z', lastUpdateTime: '2027-01-01T09:45:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3a8ce864-b238-4abf-be03-20ffccfc7286.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 2
  labels: {app: gated}
  name: gated
  namespace: tests
  uid: 0c0ba6f4-8c9d-4ce2-9782-587a0bcc4983
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: gated}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: gated}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "gated-679d48785c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:45:20Z', lastUpdateTime: '2027-01-01T09:45:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 30458bbd-f2f1-4c52-808e-1f3ac3f41ad0.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 2
  labels: {app: passing}
  name: passing
  namespace: tests
  uid: f7f93b0b-8272-4a04-9ead-0ca2ed531991
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: passing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: passing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "passing-865fd46b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:45:37Z', lastUpdateTime: '2027-01-01T09:45:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: tests
  uid: 58ade060-f4cd-48b1-8ab7-faa3b34f0dc1
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:00Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:44:59Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:44:59Z'
  generation: 1
  labels: {app: timeout}
  name: timeout
  namespace: tests
  uid: c5e84fcf-6fee-4338-89a4-e367acdb3c29
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: timeout}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: timeout}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:00Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:45:00Z', lastUpdateTime: '2027-01-01T09:45:00Z', message: ReplicaSet "timeout-bc5d6f47" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:16Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:18Z'
  name: created
  namespace: tests
  uid: 20e14cbf-35eb-4bbd-8358-00465335dfaa
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:23c0099fde54349b211f1336705bf1673153118275b1a2556a83c031c57ecf81
    signer: carol
  steps:
  - {action: kubectl scale deployment/created --replicas=2}
  - {action: 'kubectl run created --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:45:17.748653Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:16.210981Z', message: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:17.748653Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:17.877219Z', message: 'Step 2 of 2: Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 2: Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/created-1013b on pods and their traffic
      workloads: []
    digest: sha256:23c0099fde54349b211f1336705bf1673153118275b1a2556a83c031c57ecf81
    plannedAt: '2027-01-01T09:45:16.210981Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/created}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/created from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: created, namespace: tests, resourceVersion: '2232', uid: 8a5ab406-5003-464c-92bd-1f2e4c152033}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/created-1013b, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: created, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[created].args'}
      - {after: example/passes, field: 'spec.containers[created].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:1e9957951197e6fd1ebfd24ee96c9fd8261b184dc3d66c95fe3ae99e6463091c
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "created"}, "name": "created-1013b", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "created", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: created-1013b, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: created-1013b, namespace: tests}
    summary: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/created: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:45:17.877121Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:45:17.991685Z'}
    - {startedAt: '2027-01-01T09:45:17.997756Z', state: Started, step: 1}
    urlChecks: []
    writer: 5f7c95e8e93dac7c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/created, Pod/created-1013b
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-1013b once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:16.210981Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:17.748653Z'
    title: Approved
    type: sign
  uid: 20e14cbf-35eb-4bbd-8358-00465335dfaa
  workloads:
  - baseline:
      at: '2027-01-01T09:45:17.844411Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b0b4c35f2e35a11a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment tests/created
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:27Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:28Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:35Z'
  name: exited
  namespace: tests
  uid: 6f9346b4-0be6-498b-8c9b-ff576d3acd27
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:cbb07ffb56259e5ed7c4a97d2630cf71c594bfcbb8c362b3e8c5d05f461dbb87
    signer: carol
  steps:
  - {action: kubectl scale deployment/exited --replicas=2}
  - {action: 'kubectl run exited --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:45:28.417737Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:27.236548Z', message: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-53bad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:28.417737Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:28.996132Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:45:28.996132Z', message: 'Step 2 of 2: applied; deleting its pod.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; deleting its pod.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/exited-53bad on pods and their traffic
      workloads: []
    digest: sha256:cbb07ffb56259e5ed7c4a97d2630cf71c594bfcbb8c362b3e8c5d05f461dbb87
    plannedAt: '2027-01-01T09:45:27.236548Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/exited}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/exited from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: exited, namespace: tests, resourceVersion: '2273', uid: f5f9c3ef-4789-44c6-8c16-e60e3120841d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/exited-53bad, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: exited, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[exited].args'}
      - {after: example/passes, field: 'spec.containers[exited].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:b36b2f5f9d9943660658969928f3208009625eeffd6a4fb2cad2fec3415c4104
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "exited"}, "name": "exited-53bad", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "exited", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: exited-53bad, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/exited-53bad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: exited-53bad, namespace: tests}
    summary: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-53bad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    output: '(its log cannot be read: pods "exited-53bad" is forbidden: User "system:serviceaccount:tests:countersign-executor" cannot get resource "pods/log" in API group "" in the namespace "tests")'
    podSpecs: {Deployment tests/exited: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:45:28.613288Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:45:28.928080Z'}
    - {changed: true, message: the test passed, startedAt: '2027-01-01T09:45:28.938564Z', state: Succeeded, step: 1, uid: 75e338f3-bc67-4378-8ff5-68ff409b8ce8, verified: true, verifyingSince: '2027-01-01T09:45:28.996023Z'}
    urlChecks: []
    writer: 28f3de2e359aa2ba
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/exited, Pod/exited-53bad
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-53bad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:27.236548Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:28.417737Z'
    title: Approved
    type: sign
  uid: 6f9346b4-0be6-498b-8c9b-ff576d3acd27
  workloads:
  - baseline:
      at: '2027-01-01T09:45:28.531658Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: fac784777e167542
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment tests/exited
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:45:30.522807Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:44Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:45Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:23Z'
  name: failing
  namespace: tests
  uid: d1d6b756-ac64-4464-a6c1-1b3bc452971f
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:842c6d7cca4a27b916843ae43943897d6f1f3351d68d4ba9482e4c3273556acb
    signer: carol
  steps:
  - {action: kubectl scale deployment/failing --replicas=2}
  - {action: 'kubectl run failing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:45:45.591962Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:44.320782Z', message: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-39a5d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:45.591962Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:45.901008Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:45:45.901008Z', message: 'Step 2 of 2: applied; the test is running. Pod failing-39a5d: not ready. Deployment tests/failing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod failing-39a5d: not ready. Deployment tests/failing has 2 of 2 pods ready.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/failing-39a5d on pods and their traffic
      workloads: []
    digest: sha256:842c6d7cca4a27b916843ae43943897d6f1f3351d68d4ba9482e4c3273556acb
    plannedAt: '2027-01-01T09:45:44.320782Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/failing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/failing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: failing, namespace: tests, resourceVersion: '2276', uid: 4920979b-cf53-42fd-8d89-05fff66319fa}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/failing-39a5d, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: failing, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[failing].args'}
      - {after: example/runs, field: 'spec.containers[failing].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:ffe89bb7744581c075210040a86e1700cb406ef6487f36aa97fd4c1190835cba
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "failing"}, "name": "failing-39a5d", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "failing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: failing-39a5d, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/failing-39a5d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: failing-39a5d, namespace: tests}
    summary: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-39a5d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/failing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:45:45.704579Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:45:45.837211Z'}
    - {changed: true, startedAt: '2027-01-01T09:45:45.846460Z', state: Applied, step: 1, uid: 84ae8b6b-be1a-438f-a106-f701a7e684e3, verifyingSince: '2027-01-01T09:45:45.900915Z'}
    urlChecks: []
    writer: 80570d278bfbb547
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/failing, Pod/failing-39a5d
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-39a5d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:44.320782Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:45.591962Z'
    title: Approved
    type: sign
  uid: d1d6b756-ac64-4464-a6c1-1b3bc452971f
  workloads:
  - baseline:
      at: '2027-01-01T09:45:45.672347Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 172baaaed3c7fa67
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/failing
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:45:47.452538Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:19Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:52Z'
  name: gated
  namespace: tests
  uid: 3a8ce864-b238-4abf-be03-20ffccfc7286
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:5272d56ded24fce372cc0f0e1e77f4212865921f51bcedb1d1937e7f4a1cd2db
    signer: carol
  steps:
  - {action: kubectl scale deployment/gated --replicas=2}
  - {action: 'kubectl run gated --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:45:20.467649Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:19.191398Z', message: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-2eb9d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:20.467649Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:20.845943Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:45:20.845943Z', message: 'Step 2 of 2: applied; . Pod gated-2eb9d: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; . Pod gated-2eb9d: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/gated-2eb9d on pods and their traffic
      workloads: []
    digest: sha256:5272d56ded24fce372cc0f0e1e77f4212865921f51bcedb1d1937e7f4a1cd2db
    plannedAt: '2027-01-01T09:45:19.191398Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/gated}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/gated from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: gated, namespace: tests, resourceVersion: '2270', uid: 0c0ba6f4-8c9d-4ce2-9782-587a0bcc4983}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/gated-2eb9d, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: gated, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[gated].args'}
      - {after: example/passes, field: 'spec.containers[gated].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:be63c87f7ce9c0b0202d5c8600c25be3fb7cd0247a95fd7c8284a3ecfda6e136
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "gated"}, "name": "gated-2eb9d", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "gated", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: gated-2eb9d, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/gated-2eb9d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: gated-2eb9d, namespace: tests}
    summary: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-2eb9d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/gated: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:45:20.643296Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:45:20.780875Z'}
    - {changed: true, startedAt: '2027-01-01T09:45:20.788466Z', state: Applied, step: 1, uid: 02dc38ff-a5ff-470b-939d-8779f0eff118, verifyingSince: '2027-01-01T09:45:20.845830Z'}
    urlChecks: []
    writer: d9b6b60c4332d6a9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/gated, Pod/gated-2eb9d
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-2eb9d once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:19.191398Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:20.467649Z'
    title: Approved
    type: sign
  uid: 3a8ce864-b238-4abf-be03-20ffccfc7286
  workloads:
  - baseline:
      at: '2027-01-01T09:45:20.600426Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b52621de83c804e9
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/gated
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:45:22.376569Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:36Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:37Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:46:15Z'
  name: passing
  namespace: tests
  uid: 30458bbd-f2f1-4c52-808e-1f3ac3f41ad0
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:0a8b3e81048d3555bc025a74f88e036217033cfee7134d33f77d4be26a42f144
    signer: carol
  steps:
  - {action: kubectl scale deployment/passing --replicas=2}
  - {action: 'kubectl run passing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:45:37.647923Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:36.511434Z', message: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-e784c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:37.647923Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:45:37.929913Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:45:37.929913Z', message: 'Step 2 of 2: applied; the test is running. Pod passing-e784c: not ready. Deployment tests/passing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod passing-e784c: not ready. Deployment tests/passing has 2 of 2 pods ready.'
  missingSignatures: []
  operation: Steps
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/passing-e784c on pods and their traffic
      workloads: []
    digest: sha256:0a8b3e81048d3555bc025a74f88e036217033cfee7134d33f77d4be26a42f144
    plannedAt: '2027-01-01T09:45:36.511434Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/passing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/passing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: passing, namespace: tests, resourceVersion: '2269', uid: f7f93b0b-8272-4a04-9ead-0ca2ed531991}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/passing-e784c, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: passing, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[passing].args'}
      - {after: example/runs, field: 'spec.containers[passing].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:03fa93c4e19fa5ae7b2e72fab94c163b066c1fa62afdbf82d2155cd653f55458
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "passing"}, "name": "passing-e784c", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "passing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: passing-e784c, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/passing-e784c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: passing-e784c, namespace: tests}
    summary: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-e784c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/passing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:45:37.752160Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:45:37.869643Z'}
    - {changed: true, startedAt: '2027-01-01T09:45:37.875003Z', state: Applied, step: 1, uid: 4ceffb62-939f-4016-97b6-d7b59b1555d1, verifyingSince: '2027-01-01T09:45:37.929865Z'}
    urlChecks: []
    writer: 78940f7adf31c961
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/passing, Pod/passing-e784c
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-e784c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:36.511434Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:37.647923Z'
    title: Approved
    type: sign
  uid: 30458bbd-f2f1-4c52-808e-1f3ac3f41ad0
  workloads:
  - baseline:
      at: '2027-01-01T09:45:37.720923Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 0f8842730effb3df
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/passing
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:45:39.453492Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:08Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:12Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:08Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:13Z'
  name: pending
  namespace: tests
  uid: 4bd388d8-c441-4aeb-858a-71358193c051
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:f307f11f7ae56a9aba7540e52dc934c2c275da791c967aa8bd51a0cef90e84db
    signer: carol
  steps:
  - {action: kubectl scale deployment/pending --replicas=2}
  - {action: 'kubectl run pending --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approvers:
    groups: [sre, sre-leads]
    names: sre, sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:08.860317Z', message: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-06d7c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:08.860317Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by carol).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/pending-06d7c on pods and their traffic
      workloads: []
    digest: sha256:f307f11f7ae56a9aba7540e52dc934c2c275da791c967aa8bd51a0cef90e84db
    plannedAt: '2027-01-01T09:45:08.860317Z'
    revision: 1
    riskReasons: [a Pod is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: tests, resourceVersion: '2244', uid: 58ade060-f4cd-48b1-8ab7-faa3b34f0dc1}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/pending-06d7c, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: pending, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[pending].args'}
      - {after: example/passes, field: 'spec.containers[pending].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:fa16e49aec8ed7133907ecc7bfc0fd02fb8549a47b70aff749525adb800519ca
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "pending"}, "name": "pending-06d7c", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "pending", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: pending-06d7c, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/pending-06d7c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: pending-06d7c, namespace: tests}
    summary: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-06d7c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending, Pod/pending-06d7c
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:08.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-06d7c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:45:08.860317Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:13.060807Z'
    title: Approvals 1/2
    type: sign
  uid: 4bd388d8-c441-4aeb-858a-71358193c051
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:45:05Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-01T09:45:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:45:05Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:45:07Z'
  name: timeout
  namespace: tests
  uid: 7dcfb91b-3065-4479-83ea-67675858f1f9
spec:
  action: kubectl delete deployment/timeout --timeout=1m
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:3da575294ef1f509e064a7c288e69b6180464f342aa2611b2b18517b8f6bf5e6
    signer: carol
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads]
    names: sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-01T09:45:05.760920Z', message: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:45:05.760920Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by carol).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: DeleteResource
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: true, name: Deployment tests/timeout, needsRestart: false, pods: 1}
      allReplicas: true
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment tests/timeout: 1 pod, all ready replicas']
    digest: sha256:3da575294ef1f509e064a7c288e69b6180464f342aa2611b2b18517b8f6bf5e6
    plannedAt: '2027-01-01T09:45:05.760920Z'
    revision: 1
    riskReasons: [a Deployment is deleted]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects: []
      allChanges: []
      changes:
      - {before: generation 1, field: object}
      - {after: '0', before: '1', field: replicas}
      dangers: []
      deletes: []
      effect: sha256:d0463b65f90dece8e6fe0d12777c2275916409304e5616eeb2b9e9210f3e8ea3
      format: 6
      operation:
        target: {kind: Deployment, name: timeout, namespace: tests}
        type: DeleteResource
      pods: 1
      risk: high
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone
      target: {apiVersion: apps/v1, kind: Deployment, name: timeout, namespace: tests, resourceVersion: '2279', uid: c5e84fcf-6fee-4338-89a4-e367acdb3c29}
      timeoutSeconds: 60
    summary: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: high
  signed: 1/2
  target: Deployment/timeout
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:45:05.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, status: success, time: '2027-01-01T09:45:05.760920Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-01T09:45:07.055693Z'
    title: Approvals 1/2
    type: sign
  uid: 7dcfb91b-3065-4479-83ea-67675858f1f9
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:43:52Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: urls
  uid: 1cc29ca6-a382-48cc-8e62-03cc366a3e31
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:52Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: urls
  uid: fbeb5e8c-bf66-4bc7-8d35-4caaa67fa15e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:52Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: urls
  uid: 5cb6f704-1bb2-4a19-bfe3-15aae48d1404
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-approver-critical, namespace: urls, uid: a38cb227-c447-4786-aed7-2e983b5dc8e5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-approver-high, namespace: urls, uid: c0be2968-57ea-4839-9be3-2f6aca57a8e0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-approver-low, namespace: urls, uid: d54187db-8a22-45c1-be51-4ca35d1bb9d3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-approver-medium, namespace: urls, uid: eb497c6d-fea5-46d1-b036-c0501ec00581}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-gitops-signer, namespace: urls, uid: 75bbfed8-0093-4353-987c-e3ea2c8cbec4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-proposer, namespace: urls, uid: 3cd0f932-b02c-413e-b5a1-8c3a847dbbb5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-countersign-viewer, namespace: urls, uid: 63d2d470-d5a9-4fe4-864d-396f81bf5ad6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:50Z', name: test-users-view, namespace: urls, uid: 42a45a7a-c42d-4077-a970-366a02bc956b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e19cbd6c-0449-4be1-ab94-75f2f4e85906.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:50Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: urls
  uid: 5d0df397-2a0c-4b0f-816d-596fcf514bcb
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: harmful}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: harmful}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:50Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:05Z', lastUpdateTime: '2027-01-01T09:44:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: de097b86-0975-4d33-9097-5d18c05a3dba.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:50Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: urls
  uid: a413c749-8467-4f08-9608-498ac5c76401
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: healthy}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: healthy}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:50Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:02Z', lastUpdateTime: '2027-01-01T09:44:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 096f870f-1316-4012-9d2b-f3d5d66967a7.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:50Z'
  generation: 2
  labels: {app: kept}
  name: kept
  namespace: urls
  uid: 82ad6b4c-3f57-4d56-85a0-d1adffd28d46
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: kept}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: kept}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:51Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: ReplicaSet "kept-79fc6ff856" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:08Z', lastUpdateTime: '2027-01-01T09:44:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:50Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: urls
  uid: 68f9148f-ea4f-4063-8549-009682f23e85
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:51Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:43:50Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:50Z'
  generation: 1
  labels: {app: stated}
  name: stated
  namespace: urls
  uid: 09caa3c2-70c6-40b0-b55b-493b9ae84555
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stated}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stated}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:51Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:43:51Z', lastUpdateTime: '2027-01-01T09:43:51Z', message: ReplicaSet "stated-5bb5d44dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:04Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:05Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:35Z'
  name: harmful
  namespace: urls
  uid: e19cbd6c-0449-4be1-ab94-75f2f4e85906
spec:
  action: kubectl scale deployment/harmful --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:9e5f8d83e0c5c564e20f004447fa2364dcd31191aedceac8b6bb9423409ac893
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:05.312277Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:04.286097Z', message: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:05.312277Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:05.546111Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:44:05.546111Z', message: 'Applied. Observing until 2027-01-01T09:54:05Z. Deployment urls/harmful has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:54:05Z. Deployment urls/harmful has 2 of 2 pods ready.
  missingSignatures: []
  operation: Scale
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:9e5f8d83e0c5c564e20f004447fa2364dcd31191aedceac8b6bb9423409ac893
    plannedAt: '2027-01-01T09:44:04.286097Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://harmful.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/harmful}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: harmful, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/harmful from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: urls, resourceVersion: '1507', uid: 5d0df397-2a0c-4b0f-816d-596fcf514bcb}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: harmful, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:298e510eda2583561d8acfd598dd1f6460b0c70ad70ae2bc0423fcfa0fb4a91f', name: urls-harmful}
  progress:
    checks: []
    observedSince: '2027-01-01T09:44:05.635289Z'
    podSpecs: {Deployment urls/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:05.506178Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:44:05.633138Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:44:05.458252Z', failures: 0}
      - {at: '2027-01-01T09:44:10.494317Z', failures: 0}
    writer: f40678024ef653ae
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:44:04.286097Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:05.312277Z'
    title: Approved
    type: sign
  uid: e19cbd6c-0449-4be1-ab94-75f2f4e85906
  workloads:
  - baseline:
      at: '2027-01-01T09:44:05.476087Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a8fa49ffb02dfcd3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment urls/harmful
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:05.664487Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:00Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:02Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:00Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:33Z'
  name: healthy
  namespace: urls
  uid: de097b86-0975-4d33-9097-5d18c05a3dba
spec:
  action: kubectl scale deployment/healthy --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:2e95b615b5e204fbb335931bb3dc1be456b9ebfc52244c56548e553ecdd5c654
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:02.306499Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:00.895179Z', message: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:02.306499Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:02.766273Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:44:02.766273Z', message: 'Applied. Observing until 2027-01-01T09:54:03Z. Deployment urls/healthy has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:54:03Z. Deployment urls/healthy has 2 of 2 pods ready.
  missingSignatures: []
  operation: Scale
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:2e95b615b5e204fbb335931bb3dc1be456b9ebfc52244c56548e553ecdd5c654
    plannedAt: '2027-01-01T09:44:00.895179Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://healthy.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/healthy}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: healthy, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: urls, resourceVersion: '1505', uid: a413c749-8467-4f08-9608-498ac5c76401}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: healthy, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:2f1182820b1ea474af2bb99ab9f654d643adab7671321f27bc6bfa26911f1f7a', name: urls-healthy}
  progress:
    checks: []
    observedSince: '2027-01-01T09:44:03.008672Z'
    podSpecs: {Deployment urls/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:02.703287Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:44:03.003914Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:44:02.633540Z', failures: 0}
      - {at: '2027-01-01T09:44:07.484901Z', failures: 0}
    writer: 20937e31a7a1e8af
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:00.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:44:00.895179Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:02.306499Z'
    title: Approved
    type: sign
  uid: de097b86-0975-4d33-9097-5d18c05a3dba
  workloads:
  - baseline:
      at: '2027-01-01T09:44:02.660065Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 07d8d6b2d5ac0396
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment urls/healthy
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:03.047931Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:44:06Z', generation: 3, name: kept, namespace: urls, uid: 096f870f-1316-4012-9d2b-f3d5d66967a7}
spec:
  action: kubectl scale deployment/kept --replicas=2
  cancelComment: Looks good.
  cancelled: true
  cancelledBy: alice
  dryRun: false
  keep: true
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:6476f65a7ae03b799832c0ccbaf99ca97a4e17535a7011b36a0385d76f377b1e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:07.796432Z'
  attempts:
  - {finishedAt: '2027-01-01T09:44:09.253260Z', startedAt: '2027-01-01T09:44:07.828360Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:06.778713Z', message: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:07.796432Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:08.074196Z', message: The change has been applied., observedGeneration: 3, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:44:09.311452Z', message: 'Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.', observedGeneration: 3, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:44:09.334433Z', message: 'ConfigMap countersign-system/countersign-knowledge-05, key 096f870f-1316-4012-9d2b-f3d5d66967a7', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:44:09.334433Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:44:09.312584Z', state: Skipped}
  knowledge: {entry: 096f870f-1316-4012-9d2b-f3d5d66967a7, location: 'ConfigMap countersign-system/countersign-knowledge-05, key 096f870f-1316-4012-9d2b-f3d5d66967a7', store: configmap}
  message: 'Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
  missingSignatures: []
  operation: Scale
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6476f65a7ae03b799832c0ccbaf99ca97a4e17535a7011b36a0385d76f377b1e
    plannedAt: '2027-01-01T09:44:06.778713Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://kept.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/kept}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: kept, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/kept from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: kept, namespace: urls, resourceVersion: '1511', uid: 82ad6b4c-3f57-4d56-85a0-d1adffd28d46}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: kept, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:df51549b443242df69b438688e57216da0f42ebe631443f11f3a1d1381353bc6', name: urls-kept}
  progress:
    checks: []
    keptBy: alice
    observation: 'Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
    observedSince: '2027-01-01T09:44:08.147954Z'
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:08.033148Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:44:08.146618Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:44:07.966910Z', failures: 0}
    writer: 3281e3718eaf1788
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1425
    message: 'Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'}
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/kept
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:44:06.778713Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:07.796432Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/kept @ urls, 1425 ms. Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.', status: success, time: '2027-01-01T09:44:09.311452Z', title: Executed, type: exec}
  uid: 096f870f-1316-4012-9d2b-f3d5d66967a7
  workloads:
  - baseline:
      at: '2027-01-01T09:44:07.993749Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 4e795024975eb190
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment urls/kept
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:08.177343Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:43:55Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:43:57Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:43:55Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:43:57Z'
  name: pending
  namespace: urls
  uid: b42284a1-847c-4eb5-bcbb-52a3a8c00fc7
spec:
  action: kubectl scale deployment/pending --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:089ebf9028953f1b2ceab9943388dc75a01285095d22e745112208331432be3c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:55.979601Z', message: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:43:55.979601Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:089ebf9028953f1b2ceab9943388dc75a01285095d22e745112208331432be3c
    plannedAt: '2027-01-01T09:43:55.979601Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 1
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://pending.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: urls, resourceVersion: '1508', uid: 68f9148f-ea4f-4063-8549-009682f23e85}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:51eced8730ef1163f048c4653df73700660c63d1936c37ad461c7a6027451470', name: urls-pending}
  - {digest: 'sha256:998b34bcf55ec7413d17b340ba2e5f96ee8b1ad8848e2444a2064489f075e140', name: urls-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:43:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:43:55.979601Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:43:57.293836Z'
    title: Approvals 1/2
    type: sign
  uid: b42284a1-847c-4eb5-bcbb-52a3a8c00fc7
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:43:58Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:43:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:notPasswords: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:43:58Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:43:59Z'
  name: stated
  namespace: urls
  uid: 08814355-a2bc-4b59-ab12-dee8427450bf
spec:
  action: kubectl set env deployment/stated TOKEN=eos
  cancelled: false
  dryRun: false
  notPasswords: [TOKEN]
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:3927d397db3c6fd0611b826d6f8f87db9a7905cc504d01951910f00645a394da
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:58.540850Z', message: Set TOKEN in all containers of Deployment urls/stated (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:43:58.540850Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: SetEnv
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment urls/stated, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment urls/stated: 1 pod']
    digest: sha256:3927d397db3c6fd0611b826d6f8f87db9a7905cc504d01951910f00645a394da
    managedBy: []
    notices:
    - {reason: NotAPassword, text: The requester states that there is no password in TOKEN. Check that.}
    plannedAt: '2027-01-01T09:43:58.540850Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/stated}
      allChanges: []
      changes:
      - {after: eos, field: 'spec.template.spec.containers[main].env[TOKEN].value'}
      dangers: []
      deletes: []
      effect: sha256:6bfce9f1b92bf5b0813ae9404e5668d62a85e8a3f14f58dc90ff2ef8f1f9410c
      format: 7
      operation:
        setEnv:
          set: {TOKEN: eos}
        target: {kind: Deployment, name: stated, namespace: urls}
        type: SetEnv
      pods: 1
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Set TOKEN in all containers of Deployment urls/stated (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: stated, namespace: urls, resourceVersion: '1513', uid: 09caa3c2-70c6-40b0-b55b-493b9ae84555}
      undo:
        setEnv:
          container: main
          remove: [TOKEN]
        target: {kind: Deployment, name: stated, namespace: urls}
        type: SetEnv
    summary: Set TOKEN in all containers of Deployment urls/stated (1 pod)
    warnings: [The requester states that there is no password in TOKEN. Check that.]
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:998b34bcf55ec7413d17b340ba2e5f96ee8b1ad8848e2444a2064489f075e140', name: urls-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/stated
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:43:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set TOKEN in all containers of Deployment urls/stated (1 pod), status: success, time: '2027-01-01T09:43:58.540850Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:43:59.572086Z'
    title: Approvals 1/2
    type: sign
  uid: 08814355-a2bc-4b59-ab12-dee8427450bf
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:43:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: url-waits
  uid: f87730ea-04c7-45c8-88a3-8de3bb36e94d
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: url-waits
  uid: 381c8766-faed-49d0-8817-e5bce4abac38
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:43:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: url-waits
  uid: dd6e68db-44a7-4cad-840b-af2979d962c4
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-approver-critical, namespace: url-waits, uid: fd36e32f-d614-4298-b33c-f6e79645797d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-approver-high, namespace: url-waits, uid: 403d6573-0717-47b4-9771-a1594af1c2a0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-approver-low, namespace: url-waits, uid: df3f9711-7c23-46ed-9198-d8d68eea9a73}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-approver-medium, namespace: url-waits, uid: 1ef21f5e-9b65-4917-8dcb-d1b673cea348}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-gitops-signer, namespace: url-waits, uid: 375dbaff-1f55-4b77-a58c-07207eb886ce}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-proposer, namespace: url-waits, uid: deda5745-9749-49ab-a90f-33e19308916b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-countersign-viewer, namespace: url-waits, uid: 2bb63943-67cb-4f71-bc82-f0b9dec5bf1e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:43:53Z', name: test-users-view, namespace: url-waits, uid: 3332f018-afc0-417b-acff-a9f7eeb2e0e3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1f29717e-b88f-47cc-920c-e3243ae1fa57.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:43:53Z'
  generation: 2
  labels: {app: sleeping}
  name: sleeping
  namespace: url-waits
  uid: 8add4d62-8c4b-481d-b47c-df4c570c910d
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: sleeping}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: sleeping}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-01T09:43:53Z', lastUpdateTime: '2027-01-01T09:43:53Z', message: ReplicaSet "sleeping-66d85b4c89" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:44:12Z', lastUpdateTime: '2027-01-01T09:44:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:44:10Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-01T09:44:11Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-01T09:44:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:44:44Z'
  name: sleeping
  namespace: url-waits
  uid: 1f29717e-b88f-47cc-920c-e3243ae1fa57
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:efeeb18c8d2d1e5ee9cb92620e5e19bd54691ac77c5c019dec6532c86073f021
    signer: alice
  steps:
  - {action: kubectl scale deployment/sleeping --replicas=2}
  - {action: sleep 14m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:44:11.912638Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:44:10.574774Z', message: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:44:11.912638Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:44:12.188537Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:44:12.188537Z', message: 'Applied; waiting until 2027-01-01T09:58:12Z. Deployment url-waits/sleeping has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; waiting until 2027-01-01T09:58:12Z. Deployment url-waits/sleeping has 2 of 2 pods ready.
  missingSignatures: []
  operation: Scale
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:efeeb18c8d2d1e5ee9cb92620e5e19bd54691ac77c5c019dec6532c86073f021
    plannedAt: '2027-01-01T09:44:10.574774Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 1
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://sleeping.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: url-waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: url-waits, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment url-waits/sleeping}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: sleeping, namespace: url-waits}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment url-waits/sleeping from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: sleeping, namespace: url-waits, resourceVersion: '1540', uid: 8add4d62-8c4b-481d-b47c-df4c570c910d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: sleeping, namespace: url-waits}
        type: Scale
      waits:
      - {seconds: 840, until: time}
    summary: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:8bc6751212b9dca2a32e4d1ad819446166256f54d851ab168e0c3821287be7cc', name: url-waits-sleeping}
  progress:
    checks: []
    podSpecs: {Deployment url-waits/sleeping: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:44:12.150582Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:44:12.351561Z', waitingSince: '2027-01-01T09:44:12.354895Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:44:12.100684Z', failures: 0}
    writer: 583f46e4af590fb0
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/sleeping
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:44:10.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:44:10.574774Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:44:11.912638Z'
    title: Approved
    type: sign
  uid: 1f29717e-b88f-47cc-920c-e3243ae1fa57
  workloads:
  - baseline:
      at: '2027-01-01T09:44:12.119827Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 564c47436c83c39a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment url-waits/sleeping
    ready: 2
    readyChanges:
    - {at: '2027-01-01T09:44:13.883039Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Exec'}
  creationTimestamp: '2027-01-01T09:40:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: commands
  uid: f2eaf6d4-b4b3-4f7a-b41a-8bbf0de1c260
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:40:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-exec
  namespace: commands
  uid: 9154f0fe-73c2-4fa0-89b9-40f82aab9178
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-exec}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:40:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: commands
  uid: b505d535-f02c-4b03-88c4-61b83e68c594
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:40:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: commands
  uid: 645e9901-bf6f-456d-abe7-2579a6e1afa6
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-countersign-approver-critical, namespace: commands, uid: 81e078cf-124c-436d-8ec6-ddab31403b20}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-countersign-approver-high, namespace: commands, uid: 358e7f09-fdbc-4016-a533-b655281086fe}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-countersign-approver-low, namespace: commands, uid: 6eb455d5-cf57-4b3a-a995-c415577f9529}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-countersign-approver-medium, namespace: commands, uid: 2b0f5858-8628-4c62-8c42-53f05352c84a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:14Z', name: test-users-countersign-gitops-signer, namespace: commands, uid: 6cde7914-3d79-4ce1-967f-69e49069232d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-countersign-proposer, namespace: commands, uid: 97a55294-4575-494f-9793-43f1f1bf1cbf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:14Z', name: test-users-countersign-viewer, namespace: commands, uid: c501ead8-4b3a-404c-ad07-59ad87cb744d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:40:15Z', name: test-users-view, namespace: commands, uid: 585e52ee-65f0-49d9-a062-b563aed561a3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:40:15Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: commands
  uid: 01e0f2d8-c638-4b9f-af2e-b97fbf65529e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-01T09:40:15Z', lastUpdateTime: '2027-01-01T09:40:15Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:40:15Z', lastUpdateTime: '2027-01-01T09:40:15Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: 98e0e1aa-562d-44cb-beb2-fd67ba236fe1}
  creationTimestamp: '2027-01-01T09:40:20Z'
  generation: 1
  name: listed
  namespace: commands
  uid: 98e0e1aa-562d-44cb-beb2-fd67ba236fe1
spec:
  action: kubectl exec deployment/web -- echo hello
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    listedCommand: true
    mode: Automatic
    reason: approvedCommands of commands-policy
    signers: []
  approvedAt: '2027-01-01T09:40:20.264129Z'
  attempts:
  - {finishedAt: '2027-01-01T09:40:20.437504Z', startedAt: '2027-01-01T09:40:20.322154Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:40:20.072500Z', message: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:40:20.264129Z', message: Approved automatically (approvedCommands of commands-policy)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:40:20.448534Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:40:20.448534Z', message: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:40:20.448534Z', message: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:40:20.498234Z', message: 'ConfigMap countersign-system/countersign-knowledge-27, key 98e0e1aa-562d-44cb-beb2-fd67ba236fe1', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:40:20.498234Z', state: Done}
  knowledge: {entry: 98e0e1aa-562d-44cb-beb2-fd67ba236fe1, location: 'ConfigMap countersign-system/countersign-knowledge-27, key 98e0e1aa-562d-44cb-beb2-fd67ba236fe1', store: configmap}
  message: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.'
  operation: Exec
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Pod commands/web-68679955d6-xvj24, needsRestart: false, pods: 0}
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of the code that it runs
      workloads: [Pod commands/web-68679955d6-xvj24]
    digest: sha256:595ee4383a2c9fbb7cc9edc416a5db00c519a9d9720c91b5a2b78f107a512e08
    plannedAt: '2027-01-01T09:40:20.072500Z'
    revision: 1
    riskReasons: [a command runs with all permissions of the pod]
    steps:
    - affects: []
      allChanges: []
      changes:
      - {after: echo hello, field: command in container main}
      dangers: []
      deletes: []
      effect: sha256:c5bbac09946923a3b4214d80a9a382569f5b0e19aa49f82e7654cbd332c4cc34
      format: 2
      operation:
        exec:
          command: [echo, hello]
        target: {kind: Pod, name: web-68679955d6-xvj24, namespace: commands}
        type: Exec
      serverWarnings: []
      state: Its phase is Running; it is ready.
      summary: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello'
      target: {apiVersion: v1, kind: Pod, name: web-68679955d6-xvj24, namespace: commands, resourceVersion: '406', uid: fe03da12-8039-4402-be06-320836412cb1}
    summary: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:916db02524171d11738652acef297eac0c6c25059eba3bb82f92ebbbc30c17ca', name: commands-policy}
  requiredSignatures: 2
  result:
    changed: true
    command: {altered: false, exitCode: 0, stdout: 'hello

        ', truncated: false}
    durationMilliseconds: 115
    message: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.'
    note: {needsAttention: false, state: Done; exit status 0.}
    output: hello
    podSpecs: {}
    steps: []
  riskLevel: high
  signed: automatic
  target: Pod/web-68679955d6-xvj24
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:40:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Run in Pod commands/web-68679955d6-xvj24, container main: echo hello', status: success, time: '2027-01-01T09:40:20.072500Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: approvedCommands of commands-policy., status: success, time: '2027-01-01T09:40:20.264129Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Pod/web-68679955d6-xvj24 @ commands, 115 ms. Run in Pod commands/web-68679955d6-xvj24, container main: echo hello: done; exit status 0.', status: success, time: '2027-01-01T09:40:20.448534Z', title: Executed, type: exec}
  uid: 98e0e1aa-562d-44cb-beb2-fd67ba236fe1
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 20e14cbf-35eb-4bbd-8358-00465335dfaa.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:45:18Z'
  generation: 1
  labels: {run: created}
  name: created-1013b
  namespace: tests
  uid: 62eb120f-fb30-4869-8d5d-548563e3dc9f
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: created
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-68gmm, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  schedulingGates:
  - {name: countersign.dev/test}
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-68gmm
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:18Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 6f9346b4-0be6-498b-8c9b-ff576d3acd27.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:45:28Z'
  generation: 2
  labels: {run: exited}
  name: exited-53bad
  namespace: tests
  uid: 75e338f3-bc67-4378-8ff5-68ff409b8ce8
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: exited
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4b24t, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-4b24t
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:34Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:34Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:34Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:34Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/passes
    imageID: ''
    lastState: {}
    name: exited
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2027-01-01T09:45:34Z', startedAt: null}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Succeeded
  podIP: 10.244.0.66
  podIPs:
  - {ip: 10.244.0.66}
  qosClass: BestEffort
  startTime: '2027-01-01T09:45:34Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: d1d6b756-ac64-4464-a6c1-1b3bc452971f.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:45:45Z'
  generation: 2
  labels: {run: failing}
  name: failing-39a5d
  namespace: tests
  uid: 84ae8b6b-be1a-438f-a106-f701a7e684e3
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/runs
    imagePullPolicy: Always
    name: failing
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-lzfdb, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-lzfdb
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:51Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:51Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:51Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:50Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: failing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-01T09:45:51Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.70
  podIPs:
  - {ip: 10.244.0.70}
  qosClass: BestEffort
  startTime: '2027-01-01T09:45:51Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 3a8ce864-b238-4abf-be03-20ffccfc7286.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:45:20Z'
  generation: 1
  labels: {run: gated}
  name: gated-2eb9d
  namespace: tests
  uid: 02dc38ff-a5ff-470b-939d-8779f0eff118
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: gated
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-ggpfc, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  schedulingGates:
  - {name: countersign.dev/test}
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-ggpfc
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:20Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 30458bbd-f2f1-4c52-808e-1f3ac3f41ad0.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:45:37Z'
  generation: 2
  labels: {run: passing}
  name: passing-e784c
  namespace: tests
  uid: 4ceffb62-939f-4016-97b6-d7b59b1555d1
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/runs
    imagePullPolicy: Always
    name: passing
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-xftbp, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-xftbp
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:42Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:42Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:42Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:45:42Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: passing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-01T09:45:42Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.68
  podIPs:
  - {ip: 10.244.0.68}
  qosClass: BestEffort
  startTime: '2027-01-01T09:45:42Z'
