apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:53:54Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: ee0662f8-be67-4fa4-a985-b38e7d3969ea
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:54:11Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 12be9b6c-feae-4ac0-b4e6-6c8d56dc2c7f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2026-12-30T05:54:22Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: a656733f-31e2-439f-8009-3dedf1054d78
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:54:23Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: bb3f2ecc-fa80-485a-93cc-69b61ee47dd1
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:54:25Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 6361ec3c-4c91-461d-894e-f9c9de5e9a37
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:57:27Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: 43c2b112-495d-4eb0-83b3-4f18875c600b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:53:31Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: 26e33dc8-02c0-42e4-9419-87862ff989a1
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:56:39Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: 121f5938-aea2-4022-91ef-bed8ea981c9c
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:54:31Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: fc6700cc-3546-4fd0-898d-d6f30bfd0c64
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:54:58Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: d12162b6-31c6-4988-aa27-d74a6105b363
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:55:26Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: 7c3687f0-a52b-42ea-b0e2-a84bf309c634
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:55:37Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 83ed98b8-1811-4599-b2a5-9b541b73f4c3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:55:54Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: 6de1c3c2-5dae-4fff-b6f7-c64bd2ff4e00
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:56:10Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: 24d03bd7-e1be-4d76-a667-e75a62f17217
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T05:56:26Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: a74d5f6b-89bf-4d78-99a8-822815955e1e
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:56:13Z', generation: 1, name: checks-two, uid: 94b73db8-ba8a-4ca2-a1a6-73a51941a117}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:13.260315Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:53:56Z', generation: 1, name: done-undo-alone, uid: 56f6bbd0-c22f-4b01-aed1-56453036ae08}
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
  - {lastTransitionTime: '2026-12-30T05:53:56.911694Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:54:14Z', generation: 1, name: open-day, uid: 0961386c-36db-4477-b628-fc4604a673f4}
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
  - {lastTransitionTime: '2026-12-30T05:54:14.405162Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:54:14Z', generation: 1, name: open-night, uid: 193777c7-694f-45b5-8357-60193fcc6dee}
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
  - {lastTransitionTime: '2026-12-30T05:54:14.485839Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:54:14Z', generation: 1, name: open-two, uid: 2ed798ca-0578-476d-b08f-8a6ddc7ef6eb}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:14.335092Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:56:48Z', generation: 1, name: steps-steps, uid: 0030216c-2e9c-48f8-894c-b710ee2ee72e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:48.244937Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:55:50Z', generation: 1, name: waits-stop, uid: 531f89b2-83bf-4654-95a2-f1b613fe4abb}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-30T05:55:50.776691Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-30T05:55:41Z', generation: 1, name: waits-two, uid: 364c0015-9d83-4d14-9d74-daf8f7caee41}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-30T05:55:41.314194Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-30T05:55:35Z', generateName: slack-, generation: 1, name: slack-xw9fh, uid: cf1d7ff6-7528-495f-b9e9-a633896185bc}
spec:
  codeHash: 715ead9e34a3480d6205b0350dc41e09ffaa754463ce66f225ce643e36d84a08
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-30T05:55:36Z', generateName: telegram-, generation: 1, name: telegram-dp89q, uid: eb92f89e-154d-4637-8e56-509b3f05b090}
spec:
  codeHash: 91ee54b8d1417db6bd108ca87ddf67c909084a3c7147734db0df8ee6dc45eefd
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {d333ab85-e447-4c4c-acb8-68aaa5f894cf: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2026-12-30T05:53:33.000000Z", "id": "d333ab85-e447-4c4c-acb8-68aaa5f894cf", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:53:33Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: fad3cd08-48bc-4954-bf9e-2848b6fcb6fe
---
apiVersion: v1
data: {a21d3485-e8eb-4479-979d-784e4da9bc1e: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2026-12-30T05:54:10.000000Z", "id": "a21d3485-e8eb-4479-979d-784e4da9bc1e", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:11Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-02
  namespace: countersign-system
  uid: 684b405c-9d09-4c9e-826f-e3e5b6b47490
---
apiVersion: v1
data: {d333ab85-e447-4c4c-acb8-68aaa5f894cf: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-30T05:53:37.315579Z", "createdBy": "approval_execution", "id": "d333ab85-e447-4c4c-acb8-68aaa5f894cf", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:53:37Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-04
  namespace: countersign-system
  uid: 6afbe7a8-e01b-48bd-be00-8ba8d7b7d1d2
---
apiVersion: v1
data: {a21d3485-e8eb-4479-979d-784e4da9bc1e: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2026-12-30T05:54:11.025964Z", "createdBy": "approval_execution", "id": "a21d3485-e8eb-4479-979d-784e4da9bc1e", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:11Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-06
  namespace: countersign-system
  uid: f06097f8-d422-486c-a332-2613bc77cae5
---
apiVersion: v1
data: {b12a6b26-17ce-4adf-9255-165c64bb9e1e: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (b12a6b26-17ce-4adf-9255-165c64bb9e1e)\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:54:06.769238Z", "createdBy": "approval_execution", "id": "b12a6b26-17ce-4adf-9255-165c64bb9e1e", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', b12a6b26-17ce-4adf-9255-165c64bb9e1e.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.194, "finishedAt": "2026-12-30T05:54:06.768185Z", "id": "b12a6b26-17ce-4adf-9255-165c64bb9e1e", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', b12a6b26-17ce-4adf-9255-165c64bb9e1e.timeline-5fb6fc9b45e89b617df07b9b: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:54:05.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:54:05.337167Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:54:06.542327Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock
    @ done, 194 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-30T05:54:06.768448Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:06Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-13
  namespace: countersign-system
  uid: 938ecb83-0258-4a39-8476-f8f370e70485
---
apiVersion: v1
data: {466ce554-37d5-4574-8066-3223adc124fe: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2 kubectl set env deployment/web QUEUE=new`\n- **Result**: All 2 steps succeeded. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held-client-side/hold (466ce554-37d5-4574-8066-3223adc124fe)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:55:25.569463Z", "createdBy": "approval_execution", "id": "466ce554-37d5-4574-8066-3223adc124fe", "namespace":
    "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl ", "type": "INCIDENT_CASE"}', 466ce554-37d5-4574-8066-3223adc124fe.execution: '{"disposition": "human_approved", "durationSeconds": 20.927, "finishedAt": "2026-12-30T05:55:25.533564Z", "id": "466ce554-37d5-4574-8066-3223adc124fe", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', 466ce554-37d5-4574-8066-3223adc124fe.timeline-ed4a3a3db897471727fb692d: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:55:03.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to
    2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2026-12-30T05:55:03.288716Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:55:04.575425Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 20927 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-30T05:55:25.568179Z", "title": "Executed", "type": "exec"}]}', 73965c45-c873-49b6-b2ad-7753029639f0: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done;
    1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (73965c45-c873-49b6-b2ad-7753029639f0)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2026-12-30T05:54:09.145915Z", "createdBy": "auto_execute", "id": "73965c45-c873-49b6-b2ad-7753029639f0", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', 73965c45-c873-49b6-b2ad-7753029639f0.execution: '{"disposition": "auto_executed", "durationSeconds": 0.228, "finishedAt": "2026-12-30T05:54:09.142769Z", "id": "73965c45-c873-49b6-b2ad-7753029639f0", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', 73965c45-c873-49b6-b2ad-7753029639f0.timeline-6470a09565721cfeabdd29ee: '{"events":
    [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2026-12-30T05:54:08.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2026-12-30T05:54:08.555176Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2026-12-30T05:54:08.854119Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 228 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-30T05:54:09.143796Z", "title": "Executed", "type": "exec"}]}', 7b131115-0280-4baf-973c-31f9549d2f85: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert
    name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' kubectl rollout restart deployment/succeeded`\n- **Result**: All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: copies/succeeded (7b131115-0280-4baf-973c-31f9549d2f85)\n\n## Steps\n\n- Step 1 (Succeeded, not verified): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-06T05:56:05Z.\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:56:05.847949Z", "createdBy": "approval_execution", "id": "7b131115-0280-4baf-973c-31f9549d2f85",
    "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"p", "type": "INCIDENT_CASE"}', 7b131115-0280-4baf-973c-31f9549d2f85.execution: '{"disposition": "human_approved", "durationSeconds": 1.989, "finishedAt": "2026-12-30T05:56:05.767833Z", "id": "7b131115-0280-4baf-973c-31f9549d2f85", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 7b131115-0280-4baf-973c-31f9549d2f85.timeline-19e82008d73bd7c47f313ba2: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:56:01.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment
    copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2026-12-30T05:56:01.866076Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:56:03.672717Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1989 ms. All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.", "status": "success", "time": "2026-12-30T05:56:05.842295Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:09Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-16
  namespace: countersign-system
  uid: d0ad3a1d-c709-473e-ac01-f623ce2c7fce
---
apiVersion: v1
data: {f87699c6-73e7-4400-a269-caeb28c57f02: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (f87699c6-73e7-4400-a269-caeb28c57f02)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:54:58.495468Z", "createdBy": "approval_execution", "id": "f87699c6-73e7-4400-a269-caeb28c57f02", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED",
    "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', f87699c6-73e7-4400-a269-caeb28c57f02.execution: '{"disposition": "human_approved", "durationSeconds": 20.468, "finishedAt": "2026-12-30T05:54:58.465030Z", "id": "f87699c6-73e7-4400-a269-caeb28c57f02", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', f87699c6-73e7-4400-a269-caeb28c57f02.timeline-d2945d0ca63fa7191c041b2e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:54:35.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:54:35.617244Z", "title": "Planned", "type": "plan"}, {"actor":
    "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:54:37.950004Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20468 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-30T05:54:58.494337Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:58Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-18
  namespace: countersign-system
  uid: 592fad80-b7a0-418f-a4d8-3da933cdd4fc
---
apiVersion: v1
data: {f840657d-fb61-4072-9685-b62fa388c73c: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (f840657d-fb61-4072-9685-b62fa388c73c)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2026-12-30T05:53:37.186259Z", "createdBy": "approval_execution", "id": "f840657d-fb61-4072-9685-b62fa388c73c", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}',
  f840657d-fb61-4072-9685-b62fa388c73c.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.36, "finishedAt": "2026-12-30T05:53:37.179147Z", "id": "f840657d-fb61-4072-9685-b62fa388c73c", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', f840657d-fb61-4072-9685-b62fa388c73c.timeline-56cb70accfd817c027727596: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2026-12-30T05:53:34.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2026-12-30T05:53:34.947244Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved
    by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:53:36.755771Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 360 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-30T05:53:37.184048Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:53:37Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-22
  namespace: countersign-system
  uid: bcaeb111-4257-4c44-86be-43b793d20e69
---
apiVersion: v1
data: {dec98b92-1e6e-4472-a9ec-b15915aeb6dd: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: 2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (dec98b92-1e6e-4472-a9ec-b15915aeb6dd)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- 2 workloads have recovered.\n- All changes were rolled back.\n\n## Description\n\nno description",
    "createdAt": "2026-12-30T05:57:03.901213Z", "createdBy": "approval_execution", "id": "dec98b92-1e6e-4472-a9ec-b15915aeb6dd", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', dec98b92-1e6e-4472-a9ec-b15915aeb6dd.execution: '{"disposition": "human_approved", "durationSeconds": 2.373, "error": "2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "finishedAt": "2026-12-30T05:57:03.818799Z", "id": "dec98b92-1e6e-4472-a9ec-b15915aeb6dd", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', dec98b92-1e6e-4472-a9ec-b15915aeb6dd.timeline-b8b17db162ece427b7fe1689: '{"events": [{"actor":
    "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:56:57.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2026-12-30T05:56:57.896704Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:57:01.341644Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "status": "error", "time": "2026-12-30T05:57:03.898712Z", "title": "Failed", "type": "exec"}]}',
  e386cf6d-74b8-49cb-bb3a-2eba13197d58: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: All 2 steps succeeded.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (e386cf6d-74b8-49cb-bb3a-2eba13197d58)\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:54:03.621878Z", "createdBy": "approval_execution", "id": "e386cf6d-74b8-49cb-bb3a-2eba13197d58", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type": "INCIDENT_CASE"}', e386cf6d-74b8-49cb-bb3a-2eba13197d58.execution: '{"disposition": "human_approved", "durationSeconds": 0.35,
    "finishedAt": "2026-12-30T05:54:03.620022Z", "id": "e386cf6d-74b8-49cb-bb3a-2eba13197d58", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', e386cf6d-74b8-49cb-bb3a-2eba13197d58.timeline-fbc75149fa34430e22f5fe2d: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:54:01.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:54:01.937805Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:54:03.244966Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor",
    "description": "Deployment/cart, tills @ done, 350 ms. All 2 steps succeeded.", "status": "success", "time": "2026-12-30T05:54:03.621204Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:03Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-23
  namespace: countersign-system
  uid: 1cdf5f9f-f717-4f66-a01b-24722c47a353
---
apiVersion: v1
data: {23a29294-ac38-4949-9173-3f91173a4234: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (23a29294-ac38-4949-9173-3f91173a4234)\n\n## Description\n\nno description", "createdAt": "2026-12-30T05:54:00.390941Z", "createdBy": "approval_execution", "id": "23a29294-ac38-4949-9173-3f91173a4234", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 23a29294-ac38-4949-9173-3f91173a4234.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.216, "finishedAt": "2026-12-30T05:54:00.388202Z", "id": "23a29294-ac38-4949-9173-3f91173a4234", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', 23a29294-ac38-4949-9173-3f91173a4234.timeline-025641bca7215bbd8d4a14ec: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-30T05:53:58.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:53:58.557072Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:54:00.122524Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 216 ms. Scale
    Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-30T05:54:00.390420Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:54:00Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-27
  namespace: countersign-system
  uid: 55efafb8-3a92-42ae-af1f-1f8c8beff268
---
apiVersion: v1
data: {dfadd7ae-81fb-4906-9147-75f739033a19: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (dfadd7ae-81fb-4906-9147-75f739033a19)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-30T05:53:40.916964Z", "createdBy": "approval_execution", "id": "dfadd7ae-81fb-4906-9147-75f739033a19", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', dfadd7ae-81fb-4906-9147-75f739033a19.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.113, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-30T05:53:40.916249Z", "id": "dfadd7ae-81fb-4906-9147-75f739033a19", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', dfadd7ae-81fb-4906-9147-75f739033a19.timeline-718c954e86140245f8db99fc: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-30T05:53:39.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-30T05:53:39.086603Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-30T05:53:40.751767Z", "title": "Approved", "type": "sign"}, {"actor": "countersign",
    "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-30T05:53:40.916550Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:53:40Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-28
  namespace: countersign-system
  uid: 8c3ef841-2780-4c30-bad4-acc560530f05
---
apiVersion: v1
data: {cluster: '', namespaces: 'baselines

    chat

    checks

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

    waits', required-links: ''}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:52:19Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: d622ea87-4297-4f3c-9aef-e92e2669ee55
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:53:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: 9c71104b-8854-438d-b5d2-cd9c788fae0d
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:53:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: b9e0f342-589c-40a7-8908-d71aa023710a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:53:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: d6fe631f-8705-480a-b4da-4d1ae8cf3b05
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-approver-critical, namespace: done, uid: a5fea940-8f91-4687-9fe1-876ec6c963a8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-approver-high, namespace: done, uid: c0e0fa96-d1be-4a0d-a919-3e383eb6848a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-approver-low, namespace: done, uid: 41324bd4-e129-46e2-9d47-2bbf794bbde9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-approver-medium, namespace: done, uid: dc7bceb6-57f6-47c1-a575-8cef98ff254c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-gitops-signer, namespace: done, uid: eb057538-a346-4d91-af0c-7525836d2809}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-proposer, namespace: done, uid: 615973c5-79a8-42cf-9ec9-bbe8b18b09fe}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-countersign-viewer, namespace: done, uid: e36a43a0-3759-4a66-84e3-e6a7a11fdafa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:54Z', name: test-users-view, namespace: done, uid: d582b74b-e840-4ef8-a249-e2cf23a81caa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e386cf6d-74b8-49cb-bb3a-2eba13197d58, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:53:54Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: a471bea4-a8bf-4180-86ee-df1e05a7ca6f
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
  - {lastTransitionTime: '2026-12-30T05:53:54Z', lastUpdateTime: '2026-12-30T05:53:54Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:54:03Z', lastUpdateTime: '2026-12-30T05:54:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b12a6b26-17ce-4adf-9255-165c64bb9e1e, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:53:54Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: d08ad6f4-a895-46ac-b600-b98daff5d863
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
  - {lastTransitionTime: '2026-12-30T05:53:54Z', lastUpdateTime: '2026-12-30T05:53:54Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:54:06Z', lastUpdateTime: '2026-12-30T05:54:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e386cf6d-74b8-49cb-bb3a-2eba13197d58, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:53:54Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: c29532e1-6914-446f-9327-ee5a35f051db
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
  - {lastTransitionTime: '2026-12-30T05:53:54Z', lastUpdateTime: '2026-12-30T05:53:54Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:54:03Z', lastUpdateTime: '2026-12-30T05:54:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '73965c45-c873-49b6-b2ad-7753029639f0,23a29294-ac38-4949-9173-3f91173a4234', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:53:54Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 89832cb4-d47d-49af-9eef-89e5f07510a7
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
  - {lastTransitionTime: '2026-12-30T05:53:54Z', lastUpdateTime: '2026-12-30T05:53:54Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:54:00Z', lastUpdateTime: '2026-12-30T05:54:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-30T05:54:10Z', generation: 1, name: inc-2, namespace: done, uid: a21d3485-e8eb-4479-979d-784e4da9bc1e}
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-30T05:54:11.045367Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: a21d3485-e8eb-4479-979d-784e4da9bc1e, location: 'ConfigMap countersign-system/countersign-knowledge-06, key a21d3485-e8eb-4479-979d-784e4da9bc1e', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: a21d3485-e8eb-4479-979d-784e4da9bc1e
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: dbb260ed-03a7-40f5-8b5b-7d772dff83bc}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2026-12-30.'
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
  creationTimestamp: '2026-12-30T05:54:10Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:10Z'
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
    time: '2026-12-30T05:54:10Z'
  name: open-undo
  namespace: done
  uid: e8baa14a-0ad9-4f5c-839e-d1330183b591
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
  - {lastTransitionTime: '2026-12-30T05:54:10.560299Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:10.560299Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:1e727bcc05929d4b819d29898b1f238c2744174fa7df22dd7e51bfda64d32206
    plannedAt: '2026-12-30T05:54:10.560299Z'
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
      target: {apiVersion: apps/v1, executed: e386cf6d-74b8-49cb-bb3a-2eba13197d58, kind: Deployment, name: tills, namespace: done, resourceVersion: '843', uid: c29532e1-6914-446f-9327-ee5a35f051db}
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
      target: {apiVersion: apps/v1, executed: e386cf6d-74b8-49cb-bb3a-2eba13197d58, kind: Deployment, name: cart, namespace: done, resourceVersion: '827', uid: a471bea4-a8bf-4180-86ee-df1e05a7ca6f}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2026-12-30T05:54:10.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2026-12-30T05:54:10.560299Z', title: Planned, type: plan}
  uid: e8baa14a-0ad9-4f5c-839e-d1330183b591
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-30T05:54:05Z', generation: 2, name: scaled, namespace: done, uid: b12a6b26-17ce-4adf-9255-165c64bb9e1e}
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
    plan: sha256:09e8de79482f8a55dc0f9135bb626d638d16f1bea3282c2fd561fb7c10585ad1
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:54:06.542327Z'
  attempts:
  - {finishedAt: '2026-12-30T05:54:06.768185Z', startedAt: '2026-12-30T05:54:06.573853Z'}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:05.337167Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:06.542327Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:54:06.768448Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:54:06.768448Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:54:06.768448Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:54:06.829914Z', message: 'ConfigMap countersign-system/countersign-knowledge-13, key b12a6b26-17ce-4adf-9255-165c64bb9e1e', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:54:06.829914Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:54:06.768448Z', state: Skipped}
  knowledge: {entry: b12a6b26-17ce-4adf-9255-165c64bb9e1e, location: 'ConfigMap countersign-system/countersign-knowledge-13, key b12a6b26-17ce-4adf-9255-165c64bb9e1e', store: configmap}
  message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.'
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
    digest: sha256:09e8de79482f8a55dc0f9135bb626d638d16f1bea3282c2fd561fb7c10585ad1
    plannedAt: '2026-12-30T05:54:05.337167Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '772', uid: d08ad6f4-a895-46ac-b600-b98daff5d863}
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
    durationMilliseconds: 194
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:05.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2026-12-30T05:54:05.337167Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:06.542327Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 194 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-30T05:54:06.768448Z', title: Executed, type: exec}
  uid: b12a6b26-17ce-4adf-9255-165c64bb9e1e
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-30T05:54:06.574640Z'
      desired: 1
      failingPods: []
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
metadata: {creationTimestamp: '2026-12-30T05:54:01Z', generation: 2, name: several, namespace: done, uid: e386cf6d-74b8-49cb-bb3a-2eba13197d58}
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
    plan: sha256:73e659fab596f647f3a928fefd875c7c4dc855919f734ec36fcf3cd007d27c48
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:54:03.244966Z'
  attempts:
  - {finishedAt: '2026-12-30T05:54:03.620022Z', startedAt: '2026-12-30T05:54:03.270328Z'}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:01.937805Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:03.244966Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:54:03.621204Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:54:03.621204Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:54:03.621204Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:54:03.671196Z', message: 'ConfigMap countersign-system/countersign-knowledge-23, key e386cf6d-74b8-49cb-bb3a-2eba13197d58', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:54:03.671196Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:54:03.621204Z', state: Skipped}
  knowledge: {entry: e386cf6d-74b8-49cb-bb3a-2eba13197d58, location: 'ConfigMap countersign-system/countersign-knowledge-23, key e386cf6d-74b8-49cb-bb3a-2eba13197d58', store: configmap}
  message: All 2 steps succeeded.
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
    digest: sha256:73e659fab596f647f3a928fefd875c7c4dc855919f734ec36fcf3cd007d27c48
    plannedAt: '2026-12-30T05:54:01.937805Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '767', uid: a471bea4-a8bf-4180-86ee-df1e05a7ca6f}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '771', uid: c29532e1-6914-446f-9327-ee5a35f051db}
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
    durationMilliseconds: 350
    message: All 2 steps succeeded.
    note: {needsAttention: false, state: All 2 steps succeeded.}
    podSpecs: {Deployment done/cart: 884a14fd2268fb6b, Deployment done/tills: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/cart}
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/tills}
  riskLevel: medium
  signed: 1/1
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2026-12-30T05:54:01.937805Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:03.244966Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 350 ms. All 2 steps succeeded.', status: success, time: '2026-12-30T05:54:03.621204Z', title: Executed, type: exec}
  uid: e386cf6d-74b8-49cb-bb3a-2eba13197d58
  workloads:
  - baseline:
      at: '2026-12-30T05:54:03.275488Z'
      desired: 1
      failingPods: []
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
    - {at: '2026-12-30T05:54:03.597329Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:54:03.275488Z'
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
  annotations: {countersign.dev/original: 73965c45-c873-49b6-b2ad-7753029639f0}
  creationTimestamp: '2026-12-30T05:54:08Z'
  generation: 1
  name: undo
  namespace: done
  uid: 73965c45-c873-49b6-b2ad-7753029639f0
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
  approvedAt: '2026-12-30T05:54:08.854119Z'
  attempts:
  - {finishedAt: '2026-12-30T05:54:09.142769Z', startedAt: '2026-12-30T05:54:08.915119Z'}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:08.555176Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:08.854119Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:54:09.143796Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:54:09.143796Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:54:09.143796Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:54:09.331973Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key 73965c45-c873-49b6-b2ad-7753029639f0', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:54:09.193311Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:54:09.143796Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2026-12-30T05:54:09.331973Z', state: Done}
  knowledge: {entry: 73965c45-c873-49b6-b2ad-7753029639f0, location: 'ConfigMap countersign-system/countersign-knowledge-16, key 73965c45-c873-49b6-b2ad-7753029639f0', store: configmap}
  message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.'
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
    digest: sha256:31b930fd1ec166102b7ea7bb675282f6c585068480b31acdb3abe848dd07b7b7
    plannedAt: '2026-12-30T05:54:08.555176Z'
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
      target: {apiVersion: apps/v1, executed: 23a29294-ac38-4949-9173-3f91173a4234, kind: Deployment, name: web, namespace: done, resourceVersion: '802', uid: 89832cb4-d47d-49af-9eef-89e5f07510a7}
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
    durationMilliseconds: 228
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.'
    note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2026-12-30T05:54:08.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2026-12-30T05:54:08.555176Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2026-12-30T05:54:08.854119Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 228 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:54:09.143796Z', title: Executed, type: exec}
  uid: 73965c45-c873-49b6-b2ad-7753029639f0
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2026-12-30T05:54:08.968578Z'
      desired: 2
      failingPods: []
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
metadata: {creationTimestamp: '2026-12-30T05:53:58Z', generation: 2, name: undone, namespace: done, uid: 23a29294-ac38-4949-9173-3f91173a4234}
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
    plan: sha256:f36b0514b2706e22362304affa05b74e318e0e6ac29ef1faaa131291cccbaa4a
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:54:00.122524Z'
  attempts:
  - {finishedAt: '2026-12-30T05:54:00.388202Z', startedAt: '2026-12-30T05:54:00.171749Z'}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:53:58.557072Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:00.122524Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:54:00.390420Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:54:00.390420Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:54:00.390420Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:54:00.434462Z', message: 'ConfigMap countersign-system/countersign-knowledge-27, key 23a29294-ac38-4949-9173-3f91173a4234', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:54:00.434462Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:54:00.390420Z', state: Skipped}
  knowledge: {entry: 23a29294-ac38-4949-9173-3f91173a4234, location: 'ConfigMap countersign-system/countersign-knowledge-27, key 23a29294-ac38-4949-9173-3f91173a4234', store: configmap}
  message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.'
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
    digest: sha256:f36b0514b2706e22362304affa05b74e318e0e6ac29ef1faaa131291cccbaa4a
    plannedAt: '2026-12-30T05:53:58.557072Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '757', uid: 89832cb4-d47d-49af-9eef-89e5f07510a7}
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
    durationMilliseconds: 216
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:53:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:53:58.557072Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:00.122524Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 216 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-30T05:54:00.390420Z', title: Executed, type: exec}
  uid: 23a29294-ac38-4949-9173-3f91173a4234
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {by: undo, step: 0}
  workloads:
  - baseline:
      at: '2026-12-30T05:54:00.179740Z'
      desired: 1
      failingPods: []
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
  creationTimestamp: '2026-12-30T05:54:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: 63af8d2a-b262-4258-8cb3-59ad8ca0fcef
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 3ee2fa68-6722-4a2c-bb90-f41e5328cde1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: 4b1fa752-f77a-44b4-9c8c-8402ccba5d45
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-approver-critical, namespace: open, uid: afdbfdef-0c30-4813-8fae-f91a1360e73b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-approver-high, namespace: open, uid: 9f4f425e-2e1c-4e38-a3b9-641933c4d7a6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-approver-low, namespace: open, uid: 824878a7-4b01-4338-8eff-03cd1051f86e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-approver-medium, namespace: open, uid: a916e3cc-ce39-4728-9989-85579bc95357}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-gitops-signer, namespace: open, uid: a225a733-3c46-4bc0-a505-e848752f623a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-proposer, namespace: open, uid: b698a715-077b-43cf-b0c9-dc5ffdb912ec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-countersign-viewer, namespace: open, uid: 7acf8b9b-0e07-4dfa-8c88-acd74340f4a5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:11Z', name: test-users-view, namespace: open, uid: 9bafaf40-c390-4425-8525-224443224a33}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 0c6067d7-4582-4139-8dee-2e0543996ac8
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: d3e9f079-ee19-4b4e-a7c6-7c6c7bb65823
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: b1d73ab3-0e98-435d-82ad-c8cb2f011085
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 84037113-2887-4c28-b6e6-ff66401108bf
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 6ed681b5-28dd-48d9-b0cb-4b70b888846c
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: 47c36c4a-b284-4bd8-8590-7878c657ba41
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:54:11Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: 4cdb7cba-13f2-4f82-95f0-e8f39e9f4ac7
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
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:11Z', lastUpdateTime: '2026-12-30T05:54:11Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:54:15Z'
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
    time: '2026-12-30T05:54:16Z'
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
    time: '2026-12-30T05:54:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:16Z'
  name: half-approved
  namespace: open
  uid: abe75264-bc8a-4530-83a4-4b087f2052b2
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
    plan: sha256:8d232c7b6ada284e43f6684e9718d0324438b2ee77d490c432ec446c2f09c9ce
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:15.962440Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:15.962440Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:8d232c7b6ada284e43f6684e9718d0324438b2ee77d490c432ec446c2f09c9ce
    plannedAt: '2026-12-30T05:54:15.962440Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '980', uid: 4cdb7cba-13f2-4f82-95f0-e8f39e9f4ac7}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2026-12-30T05:54:15.962440Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:16.908238Z'
    title: Approvals 1/2
    type: sign
  uid: abe75264-bc8a-4530-83a4-4b087f2052b2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:54:17Z'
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
    time: '2026-12-30T05:54:18Z'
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
    time: '2026-12-30T05:54:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:18Z'
  name: half-approved-several
  namespace: open
  uid: 00666f78-972f-4056-baa3-22d01609be90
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
    plan: sha256:380b913052e693928ea58f3a2bf439c3cf12ba32f149e684adb66984fe2a3a2a
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:17.876049Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:17.876049Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:380b913052e693928ea58f3a2bf439c3cf12ba32f149e684adb66984fe2a3a2a
    plannedAt: '2026-12-30T05:54:17.876049Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '990', uid: 0c6067d7-4582-4139-8dee-2e0543996ac8}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1005', uid: 47c36c4a-b284-4bd8-8590-7878c657ba41}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2026-12-30T05:54:17.876049Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:18.804999Z'
    title: Approvals 1/2
    type: sign
  uid: 00666f78-972f-4056-baa3-22d01609be90
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:54:21Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:21Z'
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
    time: '2026-12-30T05:54:21Z'
  name: long
  namespace: open
  uid: e6e3b5d3-60ef-4129-b1ed-f64abc1c4242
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
  - {lastTransitionTime: '2026-12-30T05:54:21.799117Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:21.799117Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:3bdcfb9f26a44621ac765ebe79dc9bde4377e205dca0ad94481bff704e3b004d
    plannedAt: '2026-12-30T05:54:21.799117Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1010', uid: 84037113-2887-4c28-b6e6-ff66401108bf}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2026-12-30T05:54:21.799117Z', title: Planned, type: plan}
  uid: e6e3b5d3-60ef-4129-b1ed-f64abc1c4242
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
  creationTimestamp: '2026-12-30T05:54:20Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:20Z'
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
    time: '2026-12-30T05:54:20Z'
  name: unsigned
  namespace: open
  uid: e21a7487-2640-4abc-a1a3-8eda7e8e3e75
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
  - {lastTransitionTime: '2026-12-30T05:54:20.194449Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:20.194449Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:e50dd002887232138594b9b34212de58434a52d07570cba3803a00ce1ed2fa95
    plannedAt: '2026-12-30T05:54:20.194449Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '984', uid: 6ed681b5-28dd-48d9-b0cb-4b70b888846c}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2026-12-30T05:54:20.194449Z', title: Planned, type: plan}
  uid: e21a7487-2640-4abc-a1a3-8eda7e8e3e75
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
  creationTimestamp: '2026-12-30T05:54:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: df6cbfd8-18d0-4a11-a779-f208757ff363
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: 92e9982d-11b7-4be2-aff3-d3b178c4fda0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 367b6ef6-bbf1-4299-bca4-0e89d480978c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: other-edits, namespace: protected, uid: 6edf1ea9-117d-4ad7-9b63-0dbfd9818017}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-approver-critical, namespace: protected, uid: 980e5e6a-514e-45ec-9be0-d9889df210c8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-approver-high, namespace: protected, uid: a053a964-3d29-4051-a746-85728e307dff}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-approver-low, namespace: protected, uid: a860d67a-3ce1-4b49-8de7-62e49b2ffdd4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-approver-medium, namespace: protected, uid: 6f831374-38d3-46fc-b364-f53b2df4e758}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: 2c6813f4-3349-413e-874e-1233cf13fbaa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-proposer, namespace: protected, uid: 63ec9d74-c5c0-4c69-8d8d-9e9d4e548d5b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-countersign-viewer, namespace: protected, uid: 64159f3b-3347-451e-a266-8346d8ca0c36}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:22Z', name: test-users-view, namespace: protected, uid: 538af59a-5edb-4db8-b6b8-072646276afa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: writer-edits, namespace: protected, uid: 381f721b-0af8-409e-a148-5ec00330f52b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:54:22Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: ea5b608c-7d09-4731-857f-438e786d7e91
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
  - {lastTransitionTime: '2026-12-30T05:54:22Z', lastUpdateTime: '2026-12-30T05:54:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:22Z', lastUpdateTime: '2026-12-30T05:54:22Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:54:30Z'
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
    time: '2026-12-30T05:54:30Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:54:31Z'
  name: unsigned
  namespace: protected
  uid: c466f0a5-78bc-46fb-8915-8bf56f422373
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
  - {lastTransitionTime: '2026-12-30T05:54:30.988026Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:30.988026Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:faa080d570dac295196d28281bf6f07d62433da52f3dcd673e6163f39d30eb5f
    plannedAt: '2026-12-30T05:54:30.988026Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1068', uid: ea5b608c-7d09-4731-857f-438e786d7e91}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:54:30.988026Z', title: Planned, type: plan}
  uid: c466f0a5-78bc-46fb-8915-8bf56f422373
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
  creationTimestamp: '2026-12-30T05:54:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 6a7970dc-42db-4e23-9705-17dc48c40bc8
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 1265edcd-2c4c-490c-a92c-2cf6a6854ffa
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: ac5bdcc8-8aef-40af-a3cb-cb6925a4d8e2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 4b60f1b9-9bba-4ac2-8da4-7672d99695fc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-approver-high, namespace: warned, uid: 67bbf703-f9c2-40c0-b382-aa884941773c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-approver-low, namespace: warned, uid: 73de3b2c-7948-4f5d-9ed9-683c476a7ae6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-approver-medium, namespace: warned, uid: a3c5c62c-dd64-4622-b9e4-ca8a238a602e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: a32cbf92-cda1-464d-bb1c-54639a64d034}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-proposer, namespace: warned, uid: fb9591bf-009e-4082-bf86-3adf993ecbe9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-countersign-viewer, namespace: warned, uid: 141e474e-1523-4be4-91f4-be10cbd958a3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:23Z', name: test-users-view, namespace: warned, uid: d1927b1f-9aa6-4011-96d9-30b18ba79190}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:54:23Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: 8be74864-44e9-4aa7-b7bd-42abf3694214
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
  - {lastTransitionTime: '2026-12-30T05:54:23Z', lastUpdateTime: '2026-12-30T05:54:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:54:23Z', lastUpdateTime: '2026-12-30T05:54:23Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: other, namespace: programs, uid: 3c8be302-1cea-43e2-bf74-5bc00668c56b}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: writer, namespace: programs, uid: 5610774e-b70d-4c74-a51f-60eb697437dd}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-approver-critical, namespace: programs, uid: e3350a44-1e46-4019-92ac-f40a849aca8e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-approver-high, namespace: programs, uid: 5af4c3e8-7204-478f-a1f2-5000f2d821fa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-approver-low, namespace: programs, uid: a56f1a8f-e656-4741-85ad-70b091451bd6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-approver-medium, namespace: programs, uid: 85d998f3-dba0-4db1-ad36-0989d9e31ccf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: 8331f721-62d6-4a70-9c21-88cd207c670c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-proposer, namespace: programs, uid: 4a6e7d1e-7a6c-4a05-b912-c4e42494b010}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-countersign-viewer, namespace: programs, uid: 014e89e7-8093-459f-992a-934ecd74c114}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:25Z', name: test-users-view, namespace: programs, uid: 4f4e4e19-ea34-4dfa-b8eb-3d6eb27fa1a9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:57:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 4cb28a20-7446-45de-a412-5e22fc00ecfc
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:57:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: c4df366c-1910-4d9e-be63-7b73fb68ba1f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:57:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: 65c37775-0c92-428d-bf5c-79b406ea316d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-approver-critical, namespace: moving, uid: aa034a95-b913-475d-838b-837f5b0caff2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-approver-high, namespace: moving, uid: 8f6c742e-e611-4c16-8821-a507a1bddf15}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-approver-low, namespace: moving, uid: 498e087b-d101-4076-8746-62e2738a9cc4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-approver-medium, namespace: moving, uid: 6f6dcb30-931b-449b-95ad-953b905610e9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: d712a78c-7a66-4b08-a7db-d4cbeb8b4762}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-proposer, namespace: moving, uid: 7909861b-1c2d-422c-974a-8de6dcba01f8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-countersign-viewer, namespace: moving, uid: 23221a3a-a684-46a6-b70d-7af12f7fa372}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:57:27Z', name: test-users-view, namespace: moving, uid: eb451a9d-fcc7-4e02-85bc-7fa91604d385}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 370da3ad-d128-4086-931f-6cc14a677e36, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: dc017174-2699-4e0c-ba63-902216ce77dd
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
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:58:01Z', lastUpdateTime: '2026-12-30T05:58:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: 40a6853d-ca09-4105-ab67-0d05d4b8a44e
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
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f290daf2-f5f0-490c-a211-337ef1503165, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: d80a7770-2917-42ad-a580-6ede8cc15094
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
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:58:09Z', lastUpdateTime: '2026-12-30T05:58:09Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: 3b2f2e54-ba4c-4e32-9a28-4f2bb8bb31c8, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 5bfefe81-2a9f-47fe-bcdb-c418a51c945f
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
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:29Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:55Z', lastUpdateTime: '2026-12-30T05:57:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: a648f152-bcce-48e2-82eb-d13fb29d6440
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
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:57:28Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 5c478633-e4e4-4853-a156-95aa104b9c08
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
  - {lastTransitionTime: '2026-12-30T05:57:29Z', lastUpdateTime: '2026-12-30T05:57:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:29Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c9ac8b1e-0976-410e-acf0-653304bef07a, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:57:27Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: 993544b1-b124-4bfd-beb2-69faba7e1969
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
  - {lastTransitionTime: '2026-12-30T05:57:28Z', lastUpdateTime: '2026-12-30T05:57:28Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:46Z', lastUpdateTime: '2026-12-30T05:57:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:44Z'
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
    time: '2026-12-30T05:57:54Z'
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
    time: '2026-12-30T05:57:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:54Z'
  name: between
  namespace: moving
  uid: 3b2f2e54-ba4c-4e32-9a28-4f2bb8bb31c8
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
    plan: sha256:b7fef892b23c54ac8e29118bf4c93c27cd14de1aea45f21f4157c24d76db779c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:57:54.960782Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:44.952091Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:54.960782Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:b7fef892b23c54ac8e29118bf4c93c27cd14de1aea45f21f4157c24d76db779c
    plannedAt: '2026-12-30T05:57:44.952091Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '2753', uid: 5bfefe81-2a9f-47fe-bcdb-c418a51c945f}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '2752', uid: 5c478633-e4e4-4853-a156-95aa104b9c08}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2026-12-30T05:57:44.952091Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:54.960782Z'
    title: Approved
    type: sign
  uid: 3b2f2e54-ba4c-4e32-9a28-4f2bb8bb31c8
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:35Z'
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
    time: '2026-12-30T05:58:01Z'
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
    time: '2026-12-30T05:57:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:58:01Z'
  name: changed
  namespace: moving
  uid: 370da3ad-d128-4086-931f-6cc14a677e36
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
    plan: sha256:ec0680d5d50a14b05aa532d298096bc2ec8fa45af1fb3b7200dbddf274097ec9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:58:01.578851Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:35.937741Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:58:01.578851Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:ec0680d5d50a14b05aa532d298096bc2ec8fa45af1fb3b7200dbddf274097ec9
    plannedAt: '2026-12-30T05:57:35.937741Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '2739', uid: dc017174-2699-4e0c-ba63-902216ce77dd}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2026-12-30T05:57:35.937741Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:58:01.578851Z'
    title: Approved
    type: sign
  uid: 370da3ad-d128-4086-931f-6cc14a677e36
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:33Z'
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
    time: '2026-12-30T05:57:47Z'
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
    time: '2026-12-30T05:57:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:48Z'
  name: claimed
  namespace: moving
  uid: c7037381-0c31-4545-88b2-737592f3117f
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
    plan: sha256:38f93ad95e34a6bc015ed24c042c3b71459bebb4cfbb4f66f48a4e85d99c3f29
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:57:48.014262Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:33.473323Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:48.014262Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:38f93ad95e34a6bc015ed24c042c3b71459bebb4cfbb4f66f48a4e85d99c3f29
    plannedAt: '2026-12-30T05:57:33.473323Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '2720', uid: 40a6853d-ca09-4105-ab67-0d05d4b8a44e}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2026-12-30T05:57:33.473323Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:48.014262Z'
    title: Approved
    type: sign
  uid: c7037381-0c31-4545-88b2-737592f3117f
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:38Z'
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
    time: '2026-12-30T05:58:09Z'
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
    time: '2026-12-30T05:57:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:58:11Z'
  name: executing
  namespace: moving
  uid: f290daf2-f5f0-490c-a211-337ef1503165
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
    plan: sha256:9a8199dbd8edc6cef51aa0838e3238c4962615820320d541d7e83ecb66e04950
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:58:09.208223Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:38.585474Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:58:09.208223Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:58:11.397767Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:58:11.397767Z', message: Applied; 1 of 2 replicas are available. Deployment moving/executing has 1 of 2 pods ready (Unschedulable)., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
    digest: sha256:9a8199dbd8edc6cef51aa0838e3238c4962615820320d541d7e83ecb66e04950
    plannedAt: '2026-12-30T05:57:38.585474Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '2746', uid: d80a7770-2917-42ad-a580-6ede8cc15094}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2026-12-30T05:57:38.585474Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:58:09.208223Z'
    title: Approved
    type: sign
  uid: f290daf2-f5f0-490c-a211-337ef1503165
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2026-12-30T05:58:09.396832Z'
  workloads:
  - baseline:
      at: '2026-12-30T05:58:09.273453Z'
      desired: 1
      failingPods: []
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
    trouble: Pod executing-7c474487bd-4rnps is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:43Z'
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
    time: '2026-12-30T05:58:13Z'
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
    time: '2026-12-30T05:57:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:58:13Z'
  name: retrying
  namespace: moving
  uid: 3576c6ea-8fab-44d0-965f-e3ebbd88fc37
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
    plan: sha256:c000afe5bbefc73fc0602a839c27cae0d164b9ae448b849c988c2ec5b05945a1
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:58:13.174746Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-30T05:58:13.289729Z', startedAt: '2026-12-30T05:58:13.236934Z', transient: true}
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:43.122001Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:58:13.174746Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:58:13.289862Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2026-12-30T05:58:43.289862Z'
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
    digest: sha256:c000afe5bbefc73fc0602a839c27cae0d164b9ae448b849c988c2ec5b05945a1
    plannedAt: '2026-12-30T05:57:43.122001Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '2748', uid: a648f152-bcce-48e2-82eb-d13fb29d6440}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2026-12-30T05:57:43.122001Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:58:13.174746Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2026-12-30T05:58:13.289862Z', title: Retry 1/2, type: exec}
  uid: 3576c6ea-8fab-44d0-965f-e3ebbd88fc37
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-30T05:58:13.238453Z'
      desired: 1
      failingPods: []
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
metadata: {creationTimestamp: '2026-12-30T05:57:40Z', generation: 2, name: unrecorded, namespace: moving, uid: c9ac8b1e-0976-410e-acf0-653304bef07a}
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
    plan: sha256:d33e1df48d126bac6e413a1dcd56773eaf65d65cda00e2ef7be2ce97a67dea43
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:57:46.376783Z'
  attempts:
  - {finishedAt: '2026-12-30T05:57:46.761508Z', startedAt: '2026-12-30T05:57:46.429024Z'}
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:40.797718Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:46.376783Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:46.761690Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:57:46.761690Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:57:46.761690Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:57:46.761690Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2026-12-30T05:57:46.761690Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:57:46.761690Z', state: Skipped}
  message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.'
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
    digest: sha256:d33e1df48d126bac6e413a1dcd56773eaf65d65cda00e2ef7be2ce97a67dea43
    plannedAt: '2026-12-30T05:57:40.797718Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '2747', uid: 993544b1-b124-4bfd-beb2-69faba7e1969}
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
    durationMilliseconds: 332
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:40.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2026-12-30T05:57:40.797718Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:46.376783Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 332 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-30T05:57:46.761690Z', title: Executed, type: exec}
  uid: c9ac8b1e-0976-410e-acf0-653304bef07a
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-30T05:57:46.436126Z'
      desired: 1
      failingPods: []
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
  creationTimestamp: '2026-12-30T05:53:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: 40e249a6-b55d-42d7-a725-3eb072c240c7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:53:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 1f330210-ecc6-4b8f-bf60-a513929a6ff8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:53:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 1e08c589-6ef1-4139-a3ab-5aa2073e4c74
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: ff6b5e9b-7879-4a55-a7a7-90e357cff18a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 507edc60-7221-4e14-8a6d-4d00c9cb681b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-approver-low, namespace: configmap, uid: f44f3afe-99a3-4cad-bb15-2d87afdcdcd1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: 2fa70d98-aae6-42c0-b858-4bbbf7577be1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: a30d1968-0f77-4b8f-ac25-03b4772ffd8b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-proposer, namespace: configmap, uid: 27466901-f84a-42ba-97f8-8ccd63d74aec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-countersign-viewer, namespace: configmap, uid: 0187db51-ea41-4680-8ad5-f0663aa57979}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:53:31Z', name: test-users-view, namespace: configmap, uid: f23c427f-7336-44d2-beec-8ae74af14944}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:53:31Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: f1fa58e0-31b8-4abe-8362-ef00a94bd879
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
  - {lastTransitionTime: '2026-12-30T05:53:31Z', lastUpdateTime: '2026-12-30T05:53:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:53:31Z', lastUpdateTime: '2026-12-30T05:53:31Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f840657d-fb61-4072-9685-b62fa388c73c, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-30T05:53:31Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: a35ac281-e3bc-47a3-b212-e90171361ca2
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-30T05:53:36.755771Z'}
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
  - {lastTransitionTime: '2026-12-30T05:53:31Z', lastUpdateTime: '2026-12-30T05:53:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:53:31Z', lastUpdateTime: '2026-12-30T05:53:37Z', message: ReplicaSet "web-687b49d98f" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-30T05:53:33Z', generation: 1, name: inc-1, namespace: configmap, uid: d333ab85-e447-4c4c-acb8-68aaa5f894cf}
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-30T05:53:33.106500Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2026-12-30T05:53:37.315579Z', disposition: human_approved, request: repair, uid: f840657d-fb61-4072-9685-b62fa388c73c}
  knowledge: {entry: d333ab85-e447-4c4c-acb8-68aaa5f894cf, location: 'ConfigMap countersign-system/countersign-knowledge-04, key d333ab85-e447-4c4c-acb8-68aaa5f894cf', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2026-12-30T05:53:37.315579Z'
  scoreAtRepair: 0
  uid: d333ab85-e447-4c4c-acb8-68aaa5f894cf
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-30T05:53:37Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 8bc509a5-3ee4-4116-9415-a12f3c714dcc}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2026-12-30.'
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
  lastUsed: '2026-12-30T05:53:37.179147Z'
  outcomes:
  - {at: '2026-12-30T05:53:37.179147Z', success: true, uid: f840657d-fb61-4072-9685-b62fa388c73c}
  successes: 1
  trust: 0.2065
  uid: 8bc509a5-3ee4-4116-9415-a12f3c714dcc
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:56:44Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: cade6c22-1c9a-4882-9592-85b5d1bbce82
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:44Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: 3b43e951-b845-4faf-a7f6-905796652d89
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:44Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: c1e0c809-95ee-4940-bbde-c5bf096213a4
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 7780e95d-d8e1-493d-a53c-019a24254a8f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-approver-high, namespace: steps, uid: ce834922-4a38-45f0-a408-a47efb96f2ca}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-approver-low, namespace: steps, uid: 13fcf93a-0e0f-42c1-91a8-6b28feab3478}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-approver-medium, namespace: steps, uid: bcb531aa-0f9f-4c70-832d-4c7e6fc0d8b8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: 2e6d0e8e-309d-4b74-9303-e9e7bfb2178f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-proposer, namespace: steps, uid: 9964c6cb-c795-4f50-8f8f-d4e731357e90}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-countersign-viewer, namespace: steps, uid: c80af1d3-23b7-40cf-afc4-a836b21cb702}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:39Z', name: test-users-view, namespace: steps, uid: ba94d351-ab3c-41f1-ab69-57e28464ed87}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 70ca12d4-0cff-4d42-a97d-c914d49b9640.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: af8fecbc-dd76-4d95-805e-2ee756f05cf9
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:13Z', lastUpdateTime: '2026-12-30T05:57:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 70ca12d4-0cff-4d42-a97d-c914d49b9640.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 8383eb39-05b8-49b7-8bfb-a02160bbf04a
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:13Z', lastUpdateTime: '2026-12-30T05:57:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: 1e0e003d-8a92-40cb-9c04-349bec6a1475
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: eb433514-72f4-4d16-b73e-908fdc4c4edc.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: c41cd191-921e-4b67-935b-7d6e014e6570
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:23Z', lastUpdateTime: '2026-12-30T05:57:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: eb433514-72f4-4d16-b73e-908fdc4c4edc.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 2830f8cd-e693-4590-af1b-d51709f5575d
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:23Z', lastUpdateTime: '2026-12-30T05:57:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: a8995048-1db5-4033-8a5a-bab0ed9b448a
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
  - {lastTransitionTime: '2026-12-30T05:56:42Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: dec98b92-1e6e-4472-a9ec-b15915aeb6dd.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: bdc4d967-4b6d-473d-9130-5cc3bd9648b2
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:02Z', lastUpdateTime: '2026-12-30T05:57:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: dec98b92-1e6e-4472-a9ec-b15915aeb6dd.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: a62c70da-8fcd-44d8-8b5c-ce28a1fb20c7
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:02Z', lastUpdateTime: '2026-12-30T05:57:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 349c163f-7b04-4c7c-8ceb-17fb2ef063ed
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
  - {lastTransitionTime: '2026-12-30T05:56:42Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:42Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5cfedbf2-d297-48fc-b099-7921e641f691.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 0e8b9c44-5d50-4177-a49f-947467ddc3e0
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
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:09Z', lastUpdateTime: '2026-12-30T05:57:09Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: 7d989218-7b58-4196-aa86-7fff8dbf059e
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: d474c1e6-3e32-4874-b36b-b67548c24913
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7ef580f4-e812-4c41-b03b-94a244076197.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: 7fc74617-3ac2-4579-a662-6b82eb56fcb4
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:18Z', lastUpdateTime: '2026-12-30T05:57:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7ef580f4-e812-4c41-b03b-94a244076197.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: d0172820-8f7f-48ad-8243-8f839b3d36d4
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:18Z', lastUpdateTime: '2026-12-30T05:57:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: 4d41582a-68d9-4716-8b05-22799274ac32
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
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:41Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7f4aac84-3c97-4d87-bcad-cdcf5c95f15d.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 10dc9756-ffba-4e95-91ba-d835653aad41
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7f4aac84-3c97-4d87-bcad-cdcf5c95f15d.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: e41e2158-9e5d-4ff7-8e0c-2625729773e8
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7f4aac84-3c97-4d87-bcad-cdcf5c95f15d.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:40Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 57d850c3-7a26-421b-bc03-266f0b02c19d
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:41Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:57:27Z', lastUpdateTime: '2026-12-30T05:57:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 666674fc-5a23-4f69-9b22-4c6a84a34f4d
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 8f12e204-a840-4134-8d3f-278106414588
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:56:39Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 18518c71-796d-466f-a3de-5d8a31fa17e2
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
  - {lastTransitionTime: '2026-12-30T05:56:40Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:40Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:57:11Z'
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
    time: '2026-12-30T05:57:12Z'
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
    time: '2026-12-30T05:57:11Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:13Z'
  name: after-2
  namespace: steps
  uid: 70ca12d4-0cff-4d42-a97d-c914d49b9640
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
    plan: sha256:13b3da414582899ba74054e2952c68f96da17fe4db01ce4a4fa744c59d5492a6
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
  approvedAt: '2026-12-30T05:57:12.999176Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:11.431782Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:12.999176Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:13.195141Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:13b3da414582899ba74054e2952c68f96da17fe4db01ce4a4fa744c59d5492a6
    plannedAt: '2026-12-30T05:57:11.431782Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '2165', uid: af8fecbc-dd76-4d95-805e-2ee756f05cf9}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '2190', uid: 8383eb39-05b8-49b7-8bfb-a02160bbf04a}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '2202', uid: 1e0e003d-8a92-40cb-9c04-349bec6a1475}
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
    podSpecs: {Deployment steps/after-2-1: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:13.195059Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:13.279932Z'}
    - {startedAt: '2026-12-30T05:57:13.513271Z', state: Started, step: 1}
    writer: 6da7b425cd6e210e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:57:11.431782Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:12.999176Z'
    title: Approved
    type: sign
  uid: 70ca12d4-0cff-4d42-a97d-c914d49b9640
  workloads:
  - baseline:
      at: '2026-12-30T05:57:13.151732Z'
      desired: 1
      failingPods: []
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
      at: '2026-12-30T05:57:13.151732Z'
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
      at: '2026-12-30T05:57:13.151732Z'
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
  creationTimestamp: '2026-12-30T05:57:21Z'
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
    time: '2026-12-30T05:57:22Z'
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
    time: '2026-12-30T05:57:21Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:23Z'
  name: after-back
  namespace: steps
  uid: eb433514-72f4-4d16-b73e-908fdc4c4edc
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
    plan: sha256:43b5c2e75218cc3bf2817523e7140da98a2eda351b998027c905de5f3866994d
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
  approvedAt: '2026-12-30T05:57:22.893727Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:21.105186Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:22.893727Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:23.121063Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:43b5c2e75218cc3bf2817523e7140da98a2eda351b998027c905de5f3866994d
    plannedAt: '2026-12-30T05:57:21.105186Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2256', uid: c41cd191-921e-4b67-935b-7d6e014e6570}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2289', uid: 2830f8cd-e693-4590-af1b-d51709f5575d}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '2283', uid: a8995048-1db5-4033-8a5a-bab0ed9b448a}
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
    podSpecs: {Deployment steps/after-back-1: 884a14fd2268fb6b, Deployment steps/after-back-2: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: eb433514-72f4-4d16-b73e-908fdc4c4edc.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2556', uid: 2830f8cd-e693-4590-af1b-d51709f5575d}
      startedAt: '2026-12-30T05:57:23.868590Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: eb433514-72f4-4d16-b73e-908fdc4c4edc.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2538', uid: c41cd191-921e-4b67-935b-7d6e014e6570}
      startedAt: '2026-12-30T05:57:23.973268Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:23.120946Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:23.205159Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:23.466241Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:57:23.549145Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-30T05:57:23.773363Z', state: Failed, step: 2}
    writer: 07bc527fded88be1
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:57:21.105186Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:22.893727Z'
    title: Approved
    type: sign
  uid: eb433514-72f4-4d16-b73e-908fdc4c4edc
  workloads:
  - baseline:
      at: '2026-12-30T05:57:23.067824Z'
      desired: 1
      failingPods: []
      probes: c29b2362bc78530e
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-back-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:23.067824Z'
      desired: 1
      failingPods: []
      probes: debc9db3333a2944
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-back-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:23.067824Z'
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
metadata: {creationTimestamp: '2026-12-30T05:56:57Z', generation: 2, name: back, namespace: steps, uid: dec98b92-1e6e-4472-a9ec-b15915aeb6dd}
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
    plan: sha256:c9ce8b1f7b0efb908d786bc4c0f6942223ca98c8c227f8a2668c5a8e16e08d20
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
  approvedAt: '2026-12-30T05:57:01.341644Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-30T05:57:03.818799Z', startedAt: '2026-12-30T05:57:01.445333Z', transient: false}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:57.896704Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:01.341644Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:03.898712Z', message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:57:03.898712Z', message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:57:03.942685Z', message: 'ConfigMap countersign-system/countersign-knowledge-23, key dec98b92-1e6e-4472-a9ec-b15915aeb6dd', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:57:03.942685Z', state: Done}
  knowledge: {entry: dec98b92-1e6e-4472-a9ec-b15915aeb6dd, location: 'ConfigMap countersign-system/countersign-knowledge-23, key dec98b92-1e6e-4472-a9ec-b15915aeb6dd', store: configmap}
  message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.'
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
    digest: sha256:c9ce8b1f7b0efb908d786bc4c0f6942223ca98c8c227f8a2668c5a8e16e08d20
    plannedAt: '2026-12-30T05:56:57.896704Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2300', uid: bdc4d967-4b6d-473d-9130-5cc3bd9648b2}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2301', uid: a62c70da-8fcd-44d8-8b5c-ce28a1fb20c7}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '2303', uid: 349c163f-7b04-4c7c-8ceb-17fb2ef063ed}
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
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b}
    recoveringSince: '2026-12-30T05:57:03.070142Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: dec98b92-1e6e-4472-a9ec-b15915aeb6dd.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2362', uid: a62c70da-8fcd-44d8-8b5c-ce28a1fb20c7}
      startedAt: '2026-12-30T05:57:02.732385Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: dec98b92-1e6e-4472-a9ec-b15915aeb6dd.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2345', uid: bdc4d967-4b6d-473d-9130-5cc3bd9648b2}
      startedAt: '2026-12-30T05:57:02.871774Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:01.707969Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:01.865405Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:02.178708Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:57:02.288047Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-30T05:57:02.609400Z', state: Failed, step: 2}
    writer: 1f127e2daaa4bbf9
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 2373
    message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.'
    note: {cause: 'The API server rejected the change: injected.', happened: 'Step 3 of 3 failed. Rolled back: step 1, step 2.', needsAttention: false, state: 2 workloads have recovered.}
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:57.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:56:57.896704Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:01.341644Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', status: error, time: '2026-12-30T05:57:03.898712Z', title: Failed, type: exec}
  uid: dec98b92-1e6e-4472-a9ec-b15915aeb6dd
  workloads:
  - baseline:
      at: '2026-12-30T05:57:01.645632Z'
      desired: 1
      failingPods: []
      probes: 16fd7a9bf5f877a3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:01.645632Z'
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
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:01.645632Z'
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
  creationTimestamp: '2026-12-30T05:57:06Z'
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
    time: '2026-12-30T05:57:08Z'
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
    time: '2026-12-30T05:57:06Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:09Z'
  name: before-2
  namespace: steps
  uid: 5cfedbf2-d297-48fc-b099-7921e641f691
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
    plan: sha256:de972ad0895886b5f94ea90d6b5d677d53266803fa786b9b0db77b8d8e82c046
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
  approvedAt: '2026-12-30T05:57:08.653089Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:06.670582Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:08.653089Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:09.221664Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:de972ad0895886b5f94ea90d6b5d677d53266803fa786b9b0db77b8d8e82c046
    plannedAt: '2026-12-30T05:57:06.670582Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '2129', uid: 0e8b9c44-5d50-4177-a49f-947467ddc3e0}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '2148', uid: 7d989218-7b58-4196-aa86-7fff8dbf059e}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '2179', uid: d474c1e6-3e32-4874-b36b-b67548c24913}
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
    podSpecs: {Deployment steps/before-2-1: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:09.221574Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:09.327789Z'}
    - {startedAt: '2026-12-30T05:57:09.591195Z', state: Started, step: 1}
    writer: 0713640d81a69498
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:57:06.670582Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:08.653089Z'
    title: Approved
    type: sign
  uid: 5cfedbf2-d297-48fc-b099-7921e641f691
  workloads:
  - baseline:
      at: '2026-12-30T05:57:09.141230Z'
      desired: 1
      failingPods: []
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
      at: '2026-12-30T05:57:09.141230Z'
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
      at: '2026-12-30T05:57:09.141230Z'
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
  creationTimestamp: '2026-12-30T05:57:15Z'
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
    time: '2026-12-30T05:57:17Z'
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
    time: '2026-12-30T05:57:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:19Z'
  name: before-back
  namespace: steps
  uid: 7ef580f4-e812-4c41-b03b-94a244076197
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
    plan: sha256:1197c623441a8b11587c98126de515a053a24eff4ee55ee578e43811fb3709ba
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
  approvedAt: '2026-12-30T05:57:17.666143Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:15.902179Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:17.666143Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:17.966129Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:1197c623441a8b11587c98126de515a053a24eff4ee55ee578e43811fb3709ba
    plannedAt: '2026-12-30T05:57:15.902179Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2261', uid: 7fc74617-3ac2-4579-a662-6b82eb56fcb4}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2274', uid: d0172820-8f7f-48ad-8243-8f839b3d36d4}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '2273', uid: 4d41582a-68d9-4716-8b05-22799274ac32}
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
    podSpecs: {Deployment steps/before-back-1: 884a14fd2268fb6b, Deployment steps/before-back-2: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 7ef580f4-e812-4c41-b03b-94a244076197.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2500', uid: d0172820-8f7f-48ad-8243-8f839b3d36d4}
      startedAt: '2026-12-30T05:57:18.972847Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 7ef580f4-e812-4c41-b03b-94a244076197.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2481', uid: 7fc74617-3ac2-4579-a662-6b82eb56fcb4}
      startedAt: '2026-12-30T05:57:19.117102Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:17.964627Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:18.096172Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:18.361464Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:57:18.492664Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-30T05:57:18.848669Z', state: Failed, step: 2}
    writer: 62dcc2bc8324c237
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:57:15.902179Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:17.666143Z'
    title: Approved
    type: sign
  uid: 7ef580f4-e812-4c41-b03b-94a244076197
  workloads:
  - baseline:
      at: '2026-12-30T05:57:17.894280Z'
      desired: 1
      failingPods: []
      probes: a5713fa0c1f7f824
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-back-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:17.894280Z'
      desired: 1
      failingPods: []
      probes: 1d9ddbe923f4a381
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-back-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2026-12-30T05:57:17.894280Z'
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
  creationTimestamp: '2026-12-30T05:57:25Z'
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
    time: '2026-12-30T05:57:26Z'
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
    time: '2026-12-30T05:57:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:57:27Z'
  name: observing
  namespace: steps
  uid: 7f4aac84-3c97-4d87-bcad-cdcf5c95f15d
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
    plan: sha256:26151bb041e5454b2f85370172a7fa3df92f90e076d87f1af341a1d6c5c93585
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
  approvedAt: '2026-12-30T05:57:26.744926Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:57:25.531674Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:57:26.744926Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:57:27.347684Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:57:27.347684Z', message: 'All steps are applied. Observing until 2026-12-30T06:07:27Z. Deployment steps/observing-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2026-12-30T06:07:27Z. Deployment steps/observing-1 has 2 of 2 pods ready.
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
    digest: sha256:26151bb041e5454b2f85370172a7fa3df92f90e076d87f1af341a1d6c5c93585
    plannedAt: '2026-12-30T05:57:25.531674Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '2235', uid: 10dc9756-ffba-4e95-91ba-d835653aad41}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '2246', uid: e41e2158-9e5d-4ff7-8e0c-2625729773e8}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '2243', uid: 57d850c3-7a26-421b-bc03-266f0b02c19d}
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
    observedSince: '2026-12-30T05:57:27.525733Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:26.897471Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:57:26.955859Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:27.105163Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:57:27.153432Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:57:27.279025Z', state: Succeeded, step: 2, verified: true, verifyingSince: '2026-12-30T05:57:27.347614Z'}
    writer: 6aec5651fe211e1d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:57:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:57:25.531674Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:57:26.744926Z'
    title: Approved
    type: sign
  uid: 7f4aac84-3c97-4d87-bcad-cdcf5c95f15d
  workloads:
  - baseline:
      at: '2026-12-30T05:57:26.853129Z'
      desired: 1
      failingPods: []
      probes: a3276d1558b41488
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/observing-1
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:57:27.572484Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:57:26.853129Z'
      desired: 1
      failingPods: []
      probes: 1741a6d3474f8577
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/observing-2
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:57:27.572484Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:57:26.853129Z'
      desired: 1
      failingPods: []
      probes: 2dcf3c60c6b603b4
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/observing-3
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:57:27.572484Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:50Z'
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
    time: '2026-12-30T05:56:53Z'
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
    time: '2026-12-30T05:56:50Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:53Z'
  name: pending
  namespace: steps
  uid: 1c0775ff-7d44-4574-b20f-3d62d9a55312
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
    plan: sha256:9e659c8f6524af095410a1d78092e98f19b4751c163ca1681b03a74606f8c11a
    signer: alice
  steps:
  - {action: kubectl scale deployment/pending-1 --replicas=2}
  - {action: kubectl scale deployment/pending-2 --replicas=2}
  - {action: kubectl scale deployment/pending-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:50.804501Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:50.804501Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:9e659c8f6524af095410a1d78092e98f19b4751c163ca1681b03a74606f8c11a
    plannedAt: '2026-12-30T05:56:50.804501Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '2080', uid: 666674fc-5a23-4f69-9b22-4c6a84a34f4d}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '2097', uid: 8f12e204-a840-4134-8d3f-278106414588}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '2117', uid: 18518c71-796d-466f-a3de-5d8a31fa17e2}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:50.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:56:50.804501Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:53.785708Z'
    title: Approvals 1/2
    type: sign
  uid: 1c0775ff-7d44-4574-b20f-3d62d9a55312
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:54:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: 20dd7ccc-c8f6-4766-ac9d-8fd299d89405
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 034eb975-9395-427c-becd-36cb2ab43ca8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:54:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: 03dffad3-7d75-4b21-b29c-c4f650e63c73
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-approver-critical, namespace: held, uid: 2d8602c2-6a5e-48dc-b0e4-42fd6ebcad63}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-approver-high, namespace: held, uid: 13560d2d-a329-4a4a-94be-20ac253fa9f3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-approver-low, namespace: held, uid: 86ff83b8-31eb-4c2e-ae49-696ff2b7eb78}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-approver-medium, namespace: held, uid: 72c3aca9-597b-423b-bc88-7ceebe51e666}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-gitops-signer, namespace: held, uid: 9389b873-379e-4042-b11f-2cc83be72c2a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-proposer, namespace: held, uid: 29ca315e-40a0-4223-b535-a799f7f92115}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-countersign-viewer, namespace: held, uid: 9fa1ed6b-c2c9-464c-97e6-19b9c176874b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:31Z', name: test-users-view, namespace: held, uid: 74b1586d-f5b3-4460-998f-d11cec9893a5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f87699c6-73e7-4400-a269-caeb28c57f02.0, countersign.dev/hold: "spec/replicas\t1\t2\t2026-12-31T05:54:37Z\tf87699c6-73e7-4400-a269-caeb28c57f02", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:54:33Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 1622f514-0561-4e3b-9040-a368aafb4b51}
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
    time: '2026-12-30T05:54:33Z'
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
    time: '2026-12-30T05:54:38Z'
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
    time: '2026-12-30T05:54:38Z'
  name: web
  namespace: held
  uid: 1622f514-0561-4e3b-9040-a368aafb4b51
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
  - {lastTransitionTime: '2026-12-30T05:54:33Z', lastUpdateTime: '2026-12-30T05:54:33Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:54:38Z', lastUpdateTime: '2026-12-30T05:54:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-30T05:54:35Z', generation: 2, name: hold, namespace: held, uid: f87699c6-73e7-4400-a269-caeb28c57f02}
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
    plan: sha256:63393ce390088831a8a00aaa245577fa4123e048defc03851f50b1e33221cee7
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:54:37.950004Z'
  attempts:
  - {finishedAt: '2026-12-30T05:54:58.465030Z', startedAt: '2026-12-30T05:54:37.996953Z'}
  conditions:
  - {lastTransitionTime: '2026-12-30T05:54:35.617244Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:54:37.950004Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:54:38.247646Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:54:58.494337Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:54:58.494337Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:54:58.494337Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-30T05:54:58.494337Z', state: Pending}
    knowledge: {since: '2026-12-30T05:54:58.530592Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:54:58.494337Z', state: Skipped}
    revert-check: {since: '2026-12-30T05:54:58.494337Z', state: Pending}
  hold:
    message: The change is held until 2026-12-31T05:54:37Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2026-12-31T05:54:37.000000Z'
  knowledge: {entry: f87699c6-73e7-4400-a269-caeb28c57f02, location: 'ConfigMap countersign-system/countersign-knowledge-18, key f87699c6-73e7-4400-a269-caeb28c57f02', store: configmap}
  message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'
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
    digest: sha256:63393ce390088831a8a00aaa245577fa4123e048defc03851f50b1e33221cee7
    managedBy: [Flux]
    plannedAt: '2026-12-30T05:54:35.617244Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1155', uid: 1622f514-0561-4e3b-9040-a368aafb4b51}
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
    observedSince: '2026-12-30T05:54:38.454660Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:54:38.092841Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:54:38.247564Z'}
    writer: a46f6d9fcc1b74ba
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20468
    message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'}
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:54:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2026-12-30T05:54:35.617244Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:54:37.950004Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20468 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-30T05:54:58.494337Z', title: Executed, type: exec}
  uid: f87699c6-73e7-4400-a269-caeb28c57f02
  workloads:
  - baseline:
      at: '2026-12-30T05:54:38.068058Z'
      desired: 1
      failingPods: []
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment held/web
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:55:08.504827Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:55:00Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: 88dcd211-1e61-42f1-b158-7d22c16d48ae
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:00Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 009dba55-f550-4f07-a3da-6dd6fb1ec4a6
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:00Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: f26bcbbd-bae2-4a63-a6a0-c771dffcb76d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: ad062c8b-ffc6-4c02-814b-4e7fb2c286ff}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: 7819f22b-9673-4a7b-be2d-c00281d964b8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: 65749512-4531-4b4b-9126-f2a9ac46090e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: 137494cf-da40-4ff4-a908-82e2c925aa9e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: 7e39a050-1b87-457b-9366-fcf707d79074}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: bc5f9181-c479-4cc2-840b-8b0ea9cf528f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: d4aa2da3-04c5-440f-98e9-580f4c517b89}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:54:58Z', name: test-users-view, namespace: held-client-side, uid: 60fc6c51-794c-42ea-858e-13edba03b605}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 466ce554-37d5-4574-8066-3223adc124fe.1, countersign.dev/hold: "spec/replicas\t1\t2\t2026-12-31T05:55:04Z\t466ce554-37d5-4574-8066-3223adc124fe\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2026-12-31T05:55:04Z\t466ce554-37d5-4574-8066-3223adc124fe", countersign.dev/hold-marker.01256: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01256":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2026-12-30T05:55:01Z'
  generation: 3
  labels: {app: web, countersign.dev/held: b62c2e7d-585e-4ea3-b4ac-985d6b3cf1f3}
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
    time: '2026-12-30T05:55:05Z'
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
    time: '2026-12-30T05:55:05Z'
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
    time: '2026-12-30T05:55:26Z'
  name: web
  namespace: held-client-side
  uid: b62c2e7d-585e-4ea3-b4ac-985d6b3cf1f3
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
  - {lastTransitionTime: '2026-12-30T05:55:04Z', lastUpdateTime: '2026-12-30T05:55:04Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:01Z', lastUpdateTime: '2026-12-30T05:55:05Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-30T05:55:03Z', generation: 2, name: hold, namespace: held-client-side, uid: 466ce554-37d5-4574-8066-3223adc124fe}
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
    plan: sha256:ba93d932adea4f23efbdb08a3ca4750a02eedfa001e4c53ad2a0971aeec24412
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:55:04.575425Z'
  attempts:
  - {finishedAt: '2026-12-30T05:55:25.533564Z', startedAt: '2026-12-30T05:55:04.606186Z'}
  conditions:
  - {lastTransitionTime: '2026-12-30T05:55:03.288716Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:55:04.575425Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:55:05.127934Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:55:25.568179Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-30T05:55:25.568179Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:55:25.568179Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-30T05:55:25.568179Z', state: Pending}
    knowledge: {since: '2026-12-30T05:55:25.587533Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:55:25.568179Z', state: Skipped}
    revert-check: {since: '2026-12-30T05:55:25.568179Z', state: Pending}
  hold:
    message: The change is held until 2026-12-31T05:55:04Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2026-12-31T05:55:04.000000Z'
  knowledge: {entry: 466ce554-37d5-4574-8066-3223adc124fe, location: 'ConfigMap countersign-system/countersign-knowledge-16, key 466ce554-37d5-4574-8066-3223adc124fe', store: configmap}
  message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'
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
    digest: sha256:ba93d932adea4f23efbdb08a3ca4750a02eedfa001e4c53ad2a0971aeec24412
    managedBy: [Argo CD]
    plannedAt: '2026-12-30T05:55:03.288716Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1230', uid: b62c2e7d-585e-4ea3-b4ac-985d6b3cf1f3}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1230', uid: b62c2e7d-585e-4ea3-b4ac-985d6b3cf1f3}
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
    observedSince: '2026-12-30T05:55:05.521386Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:55:04.678596Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:55:04.783293Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:55:05.013040Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:55:05.127852Z'}
    writer: a60afb2a859753f2
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20927
    message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'}
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:55:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2026-12-30T05:55:03.288716Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:55:04.575425Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 20927 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-30T05:55:25.568179Z', title: Executed, type: exec}
  uid: 466ce554-37d5-4574-8066-3223adc124fe
  workloads:
  - baseline:
      at: '2026-12-30T05:55:04.667562Z'
      desired: 1
      failingPods: []
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment held-client-side/web
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:55:05.505515Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-30T05:55:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: bad870ae-e2a4-4c8d-8be7-6af5133972f4
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: 1add6d5e-c9c8-4d17-947e-490b027e6b58
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: 1ce7f097-6c55-410b-a316-39c446d7fe7a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:28Z', name: countersign-relay-low, namespace: chat, uid: a807f8df-b9af-46a9-b7bd-a00225a391c1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:28Z', name: countersign-relay-medium, namespace: chat, uid: f612628d-dd1f-4344-b3d4-8224ab52fe62}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-approver-critical, namespace: chat, uid: 62e4b76b-ea58-4dd8-9916-d3cc308cee63}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-approver-high, namespace: chat, uid: 4d80277e-7929-4cb5-8123-0c32c10091dd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-approver-low, namespace: chat, uid: 5ca51199-4d59-4703-a79e-83a0977b0707}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-approver-medium, namespace: chat, uid: e9a36022-b68c-4055-84c7-7f8651debd4c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: 52f04e2c-6957-4024-bc58-17c0911e0e77}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-proposer, namespace: chat, uid: 529bea99-1edb-49cf-bad0-ca847467870f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-countersign-viewer, namespace: chat, uid: 38968b25-c843-4bcc-b6df-86dc4655bc84}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:26Z', name: test-users-view, namespace: chat, uid: af96cbac-5d60-4231-9f9b-4d4829aadd80}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:55:26Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: 5d429912-6c91-4954-a723-bf94337909f2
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
  - {lastTransitionTime: '2026-12-30T05:55:26Z', lastUpdateTime: '2026-12-30T05:55:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:26Z', lastUpdateTime: '2026-12-30T05:55:26Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:55:29Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:55:29Z'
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
    time: '2026-12-30T05:55:29Z'
  name: unsigned
  namespace: chat
  uid: 0a7e47b8-6528-46c1-a1d6-7735e376e4b0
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
  - {lastTransitionTime: '2026-12-30T05:55:29.810737Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:55:29.810737Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:daea3d1a1acc18569c6f8f908dce4007f85c0a90c0ad0d47f5ba1e59ee892f79
    plannedAt: '2026-12-30T05:55:29.810737Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1346', uid: 5d429912-6c91-4954-a723-bf94337909f2}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:55:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:55:29.810737Z', title: Planned, type: plan}
  uid: 0a7e47b8-6528-46c1-a1d6-7735e376e4b0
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
  creationTimestamp: '2026-12-30T05:55:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 054fc172-b324-4bf9-baee-feecc20e33a3
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: c607d6de-a19f-4c30-ab22-dc5de6e1021d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: 375a304e-51a8-4026-8bc3-091ed2ba9650
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: 4632706d-e55c-498d-82fc-96ad5fbc376f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-approver-critical, namespace: waits, uid: c5e49af0-ec5e-4bbd-bc64-74a918f46be0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-approver-high, namespace: waits, uid: 58e05be8-2323-4997-8e46-fe576d7370f0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-approver-low, namespace: waits, uid: a1fba7ab-7553-4de0-b237-85651d070c15}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-approver-medium, namespace: waits, uid: 35946996-2ce1-437f-81ab-24bd17ceb4c9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: 44df1f48-d44e-4db9-9826-f4dae3ee82de}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-proposer, namespace: waits, uid: a65bc729-d06b-4aad-a10d-827a3a4810a0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-countersign-viewer, namespace: waits, uid: 19727e92-ee78-42c5-a610-1cf39bf2b6b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:37Z', name: test-users-view, namespace: waits, uid: d75f71f1-1489-4cbb-bacf-6be68c0c5837}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 58815f89-f5ab-49ee-993d-d7700cc06491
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
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:37Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: badbb04f-585a-419c-b500-53fcb5470dd6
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
  - {lastTransitionTime: '2026-12-30T05:55:38Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0a8e331c-6175-4776-8c20-45301c4c59a4.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 7d891d59-03d1-4c57-968c-f29449444830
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
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:55:50Z', lastUpdateTime: '2026-12-30T05:55:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: e8d83bf3-0f65-469e-afde-df0ed3986612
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
  - {lastTransitionTime: '2026-12-30T05:55:38Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 24c09763-9194-46b2-81dc-cc671697be12.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 45d241bb-49cd-4772-aa0e-23493de2a00e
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
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:55:47Z', lastUpdateTime: '2026-12-30T05:55:47Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:55:37Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: 0630f1ab-cad4-40ac-9a52-ff51c0eaff99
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
  - {lastTransitionTime: '2026-12-30T05:55:38Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:37Z', lastUpdateTime: '2026-12-30T05:55:38Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:55:42Z'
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
    time: '2026-12-30T05:55:44Z'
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
    time: '2026-12-30T05:55:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:55:44Z'
  name: pending
  namespace: waits
  uid: 81ce8f66-45fe-42ea-a9ff-3002f10eb249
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
    plan: sha256:46700ebdb74959c20e2130e72631fa7632c7d052ec8b6de02eae086a7227d34d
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
  - {lastTransitionTime: '2026-12-30T05:55:42.563877Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:55:42.563877Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:46700ebdb74959c20e2130e72631fa7632c7d052ec8b6de02eae086a7227d34d
    plannedAt: '2026-12-30T05:55:42.563877Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '1431', uid: 58815f89-f5ab-49ee-993d-d7700cc06491}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '1455', uid: badbb04f-585a-419c-b500-53fcb5470dd6}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:55:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2026-12-30T05:55:42.563877Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-30T05:55:44.433077Z'
    title: Approvals 1/2
    type: sign
  uid: 81ce8f66-45fe-42ea-a9ff-3002f10eb249
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:55:48Z'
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
    time: '2026-12-30T05:55:50Z'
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
    time: '2026-12-30T05:55:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:55:53Z'
  name: suspended
  namespace: waits
  uid: 0a8e331c-6175-4776-8c20-45301c4c59a4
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
    plan: sha256:fdc29785521c200f8a1247d9fb5f922bcd53a5ae1320d8c8ad80bb4d303cc061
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
  approvedAt: '2026-12-30T05:55:50.185960Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:55:48.987948Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:55:50.185960Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:55:50.383826Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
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
    digest: sha256:fdc29785521c200f8a1247d9fb5f922bcd53a5ae1320d8c8ad80bb4d303cc061
    plannedAt: '2026-12-30T05:55:48.987948Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '1462', uid: 7d891d59-03d1-4c57-968c-f29449444830}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '1464', uid: e8d83bf3-0f65-469e-afde-df0ed3986612}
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
    podSpecs: {Deployment waits/suspended-1: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:55:50.383728Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:55:50.460820Z', waited: 2}
    writer: 8e305ad1400817ab
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:55:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2026-12-30T05:55:48.987948Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:55:50.185960Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2026-12-30T05:55:53.786939Z', title: Suspended, type: exec}
  uid: 0a8e331c-6175-4776-8c20-45301c4c59a4
  workloads:
  - baseline:
      at: '2026-12-30T05:55:50.265888Z'
      desired: 1
      failingPods: []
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
    - {at: '2026-12-30T05:55:52.219071Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:55:50.265888Z'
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
  creationTimestamp: '2026-12-30T05:55:46Z'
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
    time: '2026-12-30T05:55:47Z'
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
    time: '2026-12-30T05:55:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:55:49Z'
  name: waiting
  namespace: waits
  uid: 24c09763-9194-46b2-81dc-cc671697be12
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
    plan: sha256:ff43544c10838256d1c78acb31cb5a0b9a47719c7d726a7d0255409c067e3b2b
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
  approvedAt: '2026-12-30T05:55:47.543099Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:55:46.238959Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:55:47.543099Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:55:47.671280Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-30T06:09:47Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-30T06:09:47Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.'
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
    digest: sha256:ff43544c10838256d1c78acb31cb5a0b9a47719c7d726a7d0255409c067e3b2b
    plannedAt: '2026-12-30T05:55:46.238959Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '1459', uid: 45d241bb-49cd-4772-aa0e-23493de2a00e}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '1463', uid: 0630f1ab-cad4-40ac-9a52-ff51c0eaff99}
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
    podSpecs: {Deployment waits/waiting-1: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:55:47.671202Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:55:47.738259Z', waitingSince: '2026-12-30T05:55:47.893337Z'}
    writer: 484a6c536b279bca
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:55:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2026-12-30T05:55:46.238959Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:55:47.543099Z'
    title: Approved
    type: sign
  uid: 24c09763-9194-46b2-81dc-cc671697be12
  workloads:
  - baseline:
      at: '2026-12-30T05:55:47.630708Z'
      desired: 1
      failingPods: []
      probes: 8829565beae19934
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment waits/waiting-1
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:55:49.446294Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:55:47.630708Z'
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
metadata: {creationTimestamp: '2026-12-30T05:55:41Z', name: pending, namespace: waits, uid: 44ff94dd-28dd-4b9a-8323-67ef49e72261}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2026-12-30T05:55:41Z', name: waiting, namespace: waits, uid: 2bf15d3f-57b2-42fc-9d94-ae00e1ff331d}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2026-12-30T05:55:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: 0e7bd6cf-8b32-4a35-b97b-3ada765adaa5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:59Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: 287d93a9-27de-45be-8578-7e1e976707b8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: ca931355-7506-46a8-848e-b67186fe4147
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:55:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: 7d4eb149-8cbd-418a-bd7a-6782a423c81a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-approver-critical, namespace: copies, uid: 77be5eb8-d4b9-42fa-81ac-9ab86be8283b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-approver-high, namespace: copies, uid: e7550222-3f48-400d-945b-cd6600df0e8d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-approver-low, namespace: copies, uid: 249e37e0-f22e-4b8e-a93e-02e4463a64f5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-approver-medium, namespace: copies, uid: 63b054f1-3854-41c6-b935-4e38d7dc8311}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: 45ddc677-1ea5-42ab-903c-c4ae66842e82}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-proposer, namespace: copies, uid: 6cfebef7-b77d-4817-aaa6-0a75ea3b0a2e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-countersign-viewer, namespace: copies, uid: 1f5157db-b909-4fcb-80d4-9261ec8f1b29}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:55:54Z', name: test-users-view, namespace: copies, uid: 007e870a-e130-4936-9bc4-8c110076381f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:55:54Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 9361c6c5-7173-485a-aa63-09897be3582d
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
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:55:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:55:54Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-30T05:55:54Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: 28131104-e175-4424-b481-35d7c766dbc5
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-30T05:56:09.323869Z'}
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
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:55:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:56:09Z', message: ReplicaSet "rolling-back-669dcb5757" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7b131115-0280-4baf-973c-31f9549d2f85.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-30T05:55:54Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: a191d7fc-f697-42e3-822a-fb4e4b7491cc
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-30T05:56:03.672717Z'}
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
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:55:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:55:54Z', lastUpdateTime: '2026-12-30T05:56:04Z', message: ReplicaSet "succeeded-78458598cd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:07Z'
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
    time: '2026-12-30T05:56:09Z'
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
    time: '2026-12-30T05:56:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:09Z'
  name: rolling-back
  namespace: copies
  uid: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5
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
    plan: sha256:b43a411bd689959e2f37d2137670440c3b1f6f90257ef0dbe9372086a8b2f4ac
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
  approvedAt: '2026-12-30T05:56:09.323869Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:07.869788Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:09.323869Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:56:09.547379Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool; this cannot be undone.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool; this cannot be undone.'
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
    digest: sha256:b43a411bd689959e2f37d2137670440c3b1f6f90257ef0dbe9372086a8b2f4ac
    keepsOldValuesSeconds: 604800
    plannedAt: '2026-12-30T05:56:07.869788Z'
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
      - {after: new, before: (hidden) version 1608, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:cbaf4de2a9bc7d2fc6b316915e978c41f2b4cdaa6bfc2794a48b6eb96c29a3d7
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
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1608', uid: d7f04f48-50d3-4cba-8b7d-58f6e57edeef}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-2007c267-fb2c-4cf8-8633-9a6458bf5ca5-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '1695', uid: 28131104-e175-4424-b481-35d7c766dbc5}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '1597', uid: 9361c6c5-7173-485a-aa63-09897be3582d}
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
    podSpecs: {Deployment copies/rolling-back: 29c58dab6fc6f046}
    rollback:
    - reversal:
        changes:
        - {after: (hidden), before: (hidden), field: data.pool}
        effect: sha256:47234f4c14bd8e5c24eac2345dda8ea2057078c55b0d9e4f0b2c7472d2b7f323
        target: {apiVersion: v1, executed: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1705', uid: d7f04f48-50d3-4cba-8b7d-58f6e57edeef}
      startedAt: '2026-12-30T05:56:09.992899Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 09c2d3a1-3f9c-4d3b-a02f-9634be2c8bfc, startedAt: '2026-12-30T05:56:09.547239Z', state: Succeeded, step: 0, verifyingSince: '2026-12-30T05:56:09.707111Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-30T05:56:09.745594Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:56:09.799222Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-30T05:56:09.944752Z', state: Failed, step: 2}
    writer: e4a1f5ed4234760a
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:07.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:56:07.869788Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:09.323869Z'
    title: Approved
    type: sign
  uid: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5
  workloads:
  - baseline:
      at: '2026-12-30T05:56:09.509316Z'
      desired: 1
      failingPods: []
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
      at: '2026-12-30T05:56:09.509316Z'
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
metadata: {creationTimestamp: '2026-12-30T05:56:01Z', generation: 2, name: succeeded, namespace: copies, uid: 7b131115-0280-4baf-973c-31f9549d2f85}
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
    plan: sha256:2a1b87d754fd14de10c6e4401d06e80b006252662be238336ed2a17ce715e91f
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:56:03.672717Z'
  attempts:
  - {finishedAt: '2026-12-30T05:56:05.767833Z', startedAt: '2026-12-30T05:56:03.778729Z'}
  completedOn: '2026-12-30'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:01.866076Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:03.672717Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:56:04.488337Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:56:05.842295Z', message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-30T05:56:05.889217Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key 7b131115-0280-4baf-973c-31f9549d2f85', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-30T05:56:05.889217Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-30T05:56:05.842295Z', state: Skipped}
  knowledge: {entry: 7b131115-0280-4baf-973c-31f9549d2f85, location: 'ConfigMap countersign-system/countersign-knowledge-16, key 7b131115-0280-4baf-973c-31f9549d2f85', store: configmap}
  message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-06T05:56:05.842295Z'}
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
    digest: sha256:2a1b87d754fd14de10c6e4401d06e80b006252662be238336ed2a17ce715e91f
    keepsOldValuesSeconds: 604800
    plannedAt: '2026-12-30T05:56:01.866076Z'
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
      - {after: new, before: (hidden) version 1606, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:67b935c384f197dd5a91d6781a7af27e6deec9984519eb4039bfb66d118f23a5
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
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '1606', uid: 3e2e8aa2-45eb-47e8-9674-23e8f1edcaaa}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-7b131115-0280-4baf-973c-31f9549d2f85-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '1629', uid: a191d7fc-f697-42e3-822a-fb4e4b7491cc}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
    observedSince: '2026-12-30T05:56:04.681908Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: fd0b7d4d-eb71-4bf1-bfbf-a4893b9e61f3, startedAt: '2026-12-30T05:56:04.134178Z', state: Succeeded, step: 0, verifyingSince: '2026-12-30T05:56:04.365183Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-30T05:56:04.443544Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:56:04.488285Z'}
    writer: 2239770028455fd7
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1989
    message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.'}
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2026-12-30T05:56:01.866076Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:03.672717Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1989 ms. All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.', status: success, time: '2026-12-30T05:56:05.842295Z', title: Executed, type: exec}
  uid: 7b131115-0280-4baf-973c-31f9549d2f85
  workloads:
  - baseline:
      at: '2026-12-30T05:56:04.109576Z'
      desired: 1
      failingPods: []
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
  creationTimestamp: '2026-12-30T05:56:09Z'
  name: countersign-2007c267-fb2c-4cf8-8633-9a6458bf5ca5-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5}
  uid: 09c2d3a1-3f9c-4d3b-a02f-9634be2c8bfc
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-30T05:56:04Z'
  name: countersign-7b131115-0280-4baf-973c-31f9549d2f85-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 7b131115-0280-4baf-973c-31f9549d2f85}
  uid: fd0b7d4d-eb71-4bf1-bfbf-a4893b9e61f3
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 2007c267-fb2c-4cf8-8633-9a6458bf5ca5.0}
  creationTimestamp: '2026-12-30T05:55:59Z'
  name: rolling-back
  namespace: copies
  uid: d7f04f48-50d3-4cba-8b7d-58f6e57edeef
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 7b131115-0280-4baf-973c-31f9549d2f85.0}
  creationTimestamp: '2026-12-30T05:55:59Z'
  name: succeeded
  namespace: copies
  uid: 3e2e8aa2-45eb-47e8-9674-23e8f1edcaaa
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2026-12-30T05:56:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 84ab45e6-8ccf-4947-a95d-3a69ca103436
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: ff431d58-6d19-41a8-8d44-a1403c4c7130
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: 82f2d08e-b42e-49a1-a7fd-d6ad051c7edf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: d1824309-9c9e-49de-b111-c36b7d0fe5bc
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-approver-critical, namespace: checks, uid: dfad6e68-c863-45d0-b34e-f0f9f2a1596c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-approver-high, namespace: checks, uid: f8ccbc73-c61d-43b3-8272-d8b31b80fa37}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-approver-low, namespace: checks, uid: 9588164f-8791-4c80-b7ab-1dfef1fc9b38}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-approver-medium, namespace: checks, uid: af5728ba-7e8d-406c-9ee9-acef64c5e52e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: 6edf0659-688f-4326-8c51-b9eb0d298011}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-proposer, namespace: checks, uid: 4c3f46aa-c2ef-4d23-b04b-3c884c54273d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-countersign-viewer, namespace: checks, uid: 6ad1cd89-961d-41cf-aa15-6b7e21fe82d3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:10Z', name: test-users-view, namespace: checks, uid: 9a467deb-dd63-4560-9bd2-55d4bfb051a6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:10Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: cd99026b-6b3f-4f71-91b6-c20372ee4b5d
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
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:56:10Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: 746044cf-d398-4d7d-ae1c-a6dac540fb5a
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
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a6a567a4-35ba-4b1d-996a-4d8d1ec68894.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:10Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: 02b9692b-8389-4c1a-b2b6-751f9bc51213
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
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:56:26Z', lastUpdateTime: '2026-12-30T05:56:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-30T05:56:10Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: 600ea7cf-1bc2-4a97-82e4-1dfe0f90cefd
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
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:10Z', lastUpdateTime: '2026-12-30T05:56:10Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:24Z'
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
    time: '2026-12-30T05:56:26Z'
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
    time: '2026-12-30T05:56:24Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:28Z'
  name: between
  namespace: checks
  uid: a6a567a4-35ba-4b1d-996a-4d8d1ec68894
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
    plan: sha256:4bac3ef688a86624a9bbb794b758674b1e38eb9156c5ba52e630c84761f1987e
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
  approvedAt: '2026-12-30T05:56:26.358918Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:24.922742Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:26.358918Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:56:26.509410Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2026-12-30T06:10:26Z at most. Deployment checks/first has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2026-12-30T06:10:26Z at most. Deployment checks/first has 2 of 2 pods ready.'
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
    digest: sha256:4bac3ef688a86624a9bbb794b758674b1e38eb9156c5ba52e630c84761f1987e
    plannedAt: '2026-12-30T05:56:24.922742Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '1801', uid: 02b9692b-8389-4c1a-b2b6-751f9bc51213}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '1802', uid: cd99026b-6b3f-4f71-91b6-c20372ee4b5d}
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
    podSpecs: {Deployment checks/first: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:56:26.509344Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:56:26.609487Z', waitingSince: '2026-12-30T05:56:26.772084Z'}
    writer: 42f99f0bab8bcde0
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:56:24.922742Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:26.358918Z'
    title: Approved
    type: sign
  uid: a6a567a4-35ba-4b1d-996a-4d8d1ec68894
  workloads:
  - baseline:
      at: '2026-12-30T05:56:26.473329Z'
      desired: 1
      failingPods: []
      probes: 27af853a488b7cb8
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment checks/first
    ready: 2
    readyChanges:
    - {at: '2026-12-30T05:56:28.303579Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:56:26.473329Z'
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
  creationTimestamp: '2026-12-30T05:56:16Z'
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
    time: '2026-12-30T05:56:17Z'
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
    time: '2026-12-30T05:56:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:17Z'
  name: checking
  namespace: checks
  uid: 7ac59400-086e-4715-b422-db28b5e754b7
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
    plan: sha256:cfe849c6cc653aa2cc38783a5c6b2d6662aa766e80379c7641c80ee3b860aca9
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:56:17.629094Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:16.481455Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:17.629094Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2026-12-30T06:10:17Z at most.'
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
    digest: sha256:cfe849c6cc653aa2cc38783a5c6b2d6662aa766e80379c7641c80ee3b860aca9
    plannedAt: '2026-12-30T05:56:16.481455Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '1794', uid: 746044cf-d398-4d7d-ae1c-a6dac540fb5a}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2026-12-30T05:56:16.481455Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:17.629094Z'
    title: Approved
    type: sign
  uid: 7ac59400-086e-4715-b422-db28b5e754b7
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:14Z'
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
    time: '2026-12-30T05:56:15Z'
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
    time: '2026-12-30T05:56:14Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:15Z'
  name: pending
  namespace: checks
  uid: 727fe9f3-a892-451d-98af-f30d7fdc8af0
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
    plan: sha256:a4c7ac245191cfdbefeac4a23bfb98def995f99800eea4dc7115659f79694dc6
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
  - {lastTransitionTime: '2026-12-30T05:56:14.309707Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:14.309707Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a4c7ac245191cfdbefeac4a23bfb98def995f99800eea4dc7115659f79694dc6
    plannedAt: '2026-12-30T05:56:14.309707Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '1797', uid: 600ea7cf-1bc2-4a97-82e4-1dfe0f90cefd}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2026-12-30T05:56:14.309707Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:15.337569Z'
    title: Approvals 1/2
    type: sign
  uid: 727fe9f3-a892-451d-98af-f30d7fdc8af0
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2026-12-30T05:56:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: 3330c3a6-310e-4468-8ed5-67122b15893f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: cab33987-56ac-442e-a2e2-bc661ec11bed
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-30T05:56:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: 66e643d1-5cb4-436a-9624-5aed19291108
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: f36d8086-5bf4-44f5-bc3c-f54f32770723}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-approver-high, namespace: baselines, uid: eb22c4f1-5246-42f4-af8c-fe565e9b8e61}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-approver-low, namespace: baselines, uid: 6cab59b9-e13d-4a7d-a64d-f4b8f1e5ad70}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: b442c27e-27b5-46a6-8c10-16d507cc7ce9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: b53bdac0-b67c-42df-9aa9-e0aba1d7d093}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-proposer, namespace: baselines, uid: 5ec8a98f-fdd6-4e6d-ae23-e7d18547df81}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-countersign-viewer, namespace: baselines, uid: cabad246-6bc2-41bb-8532-9c0aebb35edf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-30T05:56:26Z', name: test-users-view, namespace: baselines, uid: cdf14c52-0555-4552-bd8b-f926ab5b0a83}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ab9b46b0-072b-4ade-9cea-4ab477c3204a.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-30T05:56:26Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: c47ded46-3c98-46a6-95ff-f8e18d84f533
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
  - {lastTransitionTime: '2026-12-30T05:56:26Z', lastUpdateTime: '2026-12-30T05:56:27Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-30T05:56:38Z', lastUpdateTime: '2026-12-30T05:56:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 4ebb2812-4cea-4239-8623-68fa8e69c8fd.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-30T05:56:29Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: f427bb66-a5e9-4815-adc5-330ac64f0198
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
  - {lastTransitionTime: '2026-12-30T05:56:34Z', lastUpdateTime: '2026-12-30T05:56:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:29Z', lastUpdateTime: '2026-12-30T05:56:34Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-30T05:56:26Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: ac069c4a-6eb8-4a55-91e5-2e17d28e5dc7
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
  - {lastTransitionTime: '2026-12-30T05:56:27Z', lastUpdateTime: '2026-12-30T05:56:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:26Z', lastUpdateTime: '2026-12-30T05:56:27Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ab9b46b0-072b-4ade-9cea-4ab477c3204a.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-30T05:56:34Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: b3ae1f78-3d1b-43b3-ad5c-96f8d3c1c677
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
  - {lastTransitionTime: '2026-12-30T05:56:39Z', lastUpdateTime: '2026-12-30T05:56:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-30T05:56:34Z', lastUpdateTime: '2026-12-30T05:56:39Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:32Z'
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
    time: '2026-12-30T05:56:33Z'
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
    time: '2026-12-30T05:56:32Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:34Z'
  name: observing
  namespace: baselines
  uid: 4ebb2812-4cea-4239-8623-68fa8e69c8fd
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
    plan: sha256:d89d65efb175bd432c5df9589e9a555174b595819843a6c9e07c0c4447a347e7
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-30T05:56:33.821372Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:32.042116Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:33.821372Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:56:34.064167Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-30T05:56:34.064167Z', message: 'Applied. Observing until 2026-12-30T06:06:34Z. Deployment baselines/observing has 1 of 1 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2026-12-30T06:06:34Z. Deployment baselines/observing has 1 of 1 pods ready.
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
    digest: sha256:d89d65efb175bd432c5df9589e9a555174b595819843a6c9e07c0c4447a347e7
    plannedAt: '2026-12-30T05:56:32.042116Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '1912', uid: f427bb66-a5e9-4815-adc5-330ac64f0198}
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
    observedSince: '2026-12-30T05:56:34.471129Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-30T05:56:33.971075Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:56:34.064125Z'}
    writer: 48deacf6fe9888f2
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:32.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2026-12-30T05:56:32.042116Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:33.821372Z'
    title: Approved
    type: sign
  uid: 4ebb2812-4cea-4239-8623-68fa8e69c8fd
  workloads:
  - baseline:
      at: '2026-12-30T05:56:33.948958Z'
      desired: 1
      failingPods: [observing-cb5b94c89-k2d2x]
      fault: Unschedulable
      probes: 970df4c04b0ecc13
      ready: 0
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment baselines/observing
    ready: 1
    readyChanges:
    - {at: '2026-12-30T05:56:34.530951Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-30T05:56:36Z'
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
    time: '2026-12-30T05:56:38Z'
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
    time: '2026-12-30T05:56:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-30T05:56:39Z'
  name: weighing
  namespace: baselines
  uid: ab9b46b0-072b-4ade-9cea-4ab477c3204a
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
    plan: sha256:e5cc29ae3eacc3ed771ecb0fc3565a7bf1bdbbbf3013d1dceba7b3890912d401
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
  approvedAt: '2026-12-30T05:56:38.082602Z'
  conditions:
  - {lastTransitionTime: '2026-12-30T05:56:36.309830Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-30T05:56:38.082602Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-30T05:56:38.375714Z', message: A failure has occurred. Checking whether the change has helped before rolling it back. Deployment baselines/healthy has 2 of 2 pods ready., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:e5cc29ae3eacc3ed771ecb0fc3565a7bf1bdbbbf3013d1dceba7b3890912d401
    plannedAt: '2026-12-30T05:56:36.309830Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '1891', uid: c47ded46-3c98-46a6-95ff-f8e18d84f533}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '1960', uid: b3ae1f78-3d1b-43b3-ad5c-96f8d3c1c677}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '1893', uid: ac069c4a-6eb8-4a55-91e5-2e17d28e5dc7}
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
    podSpecs: {Deployment baselines/healthy: 884a14fd2268fb6b, Deployment baselines/weighing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-30T05:56:38.375632Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-30T05:56:38.503973Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-30T05:56:38.850673Z', state: Succeeded, step: 1, verified: true, verifyingSince: '2026-12-30T05:56:38.932786Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-30T05:56:39.235087Z', state: Failed, step: 2}
    writer: b493d9b18de43fa3
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:56:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-30T05:56:36.309830Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-30T05:56:38.082602Z'
    title: Approved
    type: sign
  uid: ab9b46b0-072b-4ade-9cea-4ab477c3204a
  workloads:
  - baseline:
      at: '2026-12-30T05:56:38.318735Z'
      desired: 1
      failingPods: []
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
    - {at: '2026-12-30T05:56:39.308303Z', ready: 2}
  - baseline:
      at: '2026-12-30T05:56:38.318735Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-rchjb]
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
    - {at: '2026-12-30T05:56:39.308303Z', ready: 1}
  - baseline:
      at: '2026-12-30T05:56:38.318735Z'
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
