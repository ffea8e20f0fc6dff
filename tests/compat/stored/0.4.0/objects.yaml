apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:50:38Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: 50f8d64d-b63d-42f7-a3a2-a8802aa370ed
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:51:00Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 526ac286-f770-4ada-8e45-1e59e5ffaf96
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2026-12-28T07:51:19Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: d6a338d0-76c3-4025-9537-83901757728c
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:51:21Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: b5cfa200-7c9f-4ef4-bd02-afe7662cffd9
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:51:23Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 30466c8b-ee88-4159-a7cc-a03df5841ff6
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:54:26Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: ae8469b8-32f9-4144-9386-641f812c3d6b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:50:05Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: cf7e3e27-ec2e-434a-9714-4304c39710d3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:53:32Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: 991b31c7-0128-40f0-8bcf-d9ff3d3dcd18
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:51:30Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: ac4dd349-b7c0-4817-8815-570ffd66fecb
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:51:58Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: dae781d6-c1a1-4a66-9638-ccf399a41882
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:52:29Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: 066d1830-f65b-46f7-a335-db15ea66b89f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:52:44Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 9c4590d0-d26d-44a3-8278-66fedc2d7739
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-28T07:53:13Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: 9264ab55-94e2-4e7f-9ec4-f6e7f1ac28b5
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:50:41Z', generation: 1, name: done-undo-alone, uid: 5102c1eb-8802-420d-a1d8-7c99e3b64117}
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
  - {lastTransitionTime: '2026-12-28T07:50:41.484782Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:51:04Z', generation: 1, name: open-day, uid: dbb3f39d-c5cb-4c37-a475-400dc0b854a2}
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
  - {lastTransitionTime: '2026-12-28T07:51:04.127393Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:51:04Z', generation: 1, name: open-night, uid: 609fc0bf-9240-47bb-a48a-ff7eeab71118}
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
  - {lastTransitionTime: '2026-12-28T07:51:04.207383Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:51:04Z', generation: 1, name: open-two, uid: 523a4ad1-fe88-4d75-908e-f73464abdb19}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-28T07:51:04.102410Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:53:39Z', generation: 1, name: steps-steps, uid: ce09d170-bcba-4a97-ad9a-4850e03b85fa}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:39.388751Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:53:10Z', generation: 1, name: waits-stop, uid: 02507a2c-a1cf-4904-a6ea-53c5cb2a2727}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:10.601665Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-28T07:52:49Z', generation: 1, name: waits-two, uid: 503e8bf2-a5d2-4988-a0bf-92ceb6a47bdf}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-28T07:52:49.957337Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-28T07:52:41Z', generateName: slack-, generation: 1, name: slack-jxpgf, uid: 697c2435-75c6-45d4-9ff7-7165ab8d8ea3}
spec:
  codeHash: 407758335beb0bcb8fb105630dc967f58d2ffb9ecb0aea184d9b373e48a8d8ad
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-28T07:52:43Z', generateName: telegram-, generation: 1, name: telegram-r66rs, uid: 6bdfdb18-a1c0-46ab-bcbe-12f6e335bd2d}
spec:
  codeHash: 8c5510b747296049997c08caf07d8e507450e201697b51a62003562862427471
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {4cfd0ce0-e15d-4a71-8f1d-ab55004771bf: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2026-12-28T07:51:00.000000Z", "id": "4cfd0ce0-e15d-4a71-8f1d-ab55004771bf", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:51:00Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-01
  namespace: countersign-system
  uid: 4d56c8c2-5e95-4773-a30d-31d93cd4bce8
---
apiVersion: v1
data: {4ef9503f-40ce-4bd9-a518-30c9a8a80d36: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2026-12-28T07:50:08.000000Z", "id": "4ef9503f-40ce-4bd9-a518-30c9a8a80d36", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:08Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-02
  namespace: countersign-system
  uid: 7b7fe9f0-5478-47ff-ad28-8d67bb82b9d2
---
apiVersion: v1
data: {ddf7e79a-039d-4b78-96f1-875ea27afe25: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (ddf7e79a-039d-4b78-96f1-875ea27afe25)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2026-12-28T07:50:57.851429Z", "createdBy": "auto_execute", "id": "ddf7e79a-039d-4b78-96f1-875ea27afe25", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', ddf7e79a-039d-4b78-96f1-875ea27afe25.execution: '{"disposition":
    "auto_executed", "durationSeconds": 0.174, "finishedAt": "2026-12-28T07:50:57.846750Z", "id": "ddf7e79a-039d-4b78-96f1-875ea27afe25", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', ddf7e79a-039d-4b78-96f1-875ea27afe25.timeline-9a9cb57db7a3a8120c1ae4f7: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2026-12-28T07:50:57.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2026-12-28T07:50:57.341616Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2026-12-28T07:50:57.571325Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description":
    "Deployment/web @ done, 174 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-28T07:50:57.846901Z", "title": "Executed", "type": "exec"}]}', fe80613f-7af6-4ae4-9e79-d3aec023ab73: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2 kubectl set env deployment/web QUEUE=new`\n- **Result**: All 2 steps succeeded. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held-client-side/hold (fe80613f-7af6-4ae4-9e79-d3aec023ab73)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl
    countersign release held-client-side/hold\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:52:28.167704Z", "createdBy": "approval_execution", "id": "fe80613f-7af6-4ae4-9e79-d3aec023ab73", "namespace": "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl ", "type": "INCIDENT_CASE"}', fe80613f-7af6-4ae4-9e79-d3aec023ab73.execution: '{"disposition": "human_approved", "durationSeconds": 21.371, "finishedAt": "2026-12-28T07:52:28.129689Z", "id": "fe80613f-7af6-4ae4-9e79-d3aec023ab73", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', fe80613f-7af6-4ae4-9e79-d3aec023ab73.timeline-a3e1e469035329e2861f5ce1: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time":
    "2026-12-28T07:52:04.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2026-12-28T07:52:04.195836Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:52:06.679377Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 21371 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-28T07:52:28.167092Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:57Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-00
  namespace: countersign-system
  uid: a725b3ff-39ef-4551-a885-b43143b9e260
---
apiVersion: v1
data: {4cfd0ce0-e15d-4a71-8f1d-ab55004771bf: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2026-12-28T07:51:00.465326Z", "createdBy": "approval_execution", "id": "4cfd0ce0-e15d-4a71-8f1d-ab55004771bf", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:51:00Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-01
  namespace: countersign-system
  uid: 4cad8c4a-1ada-4687-b5bb-b02e79c2a70c
---
apiVersion: v1
data: {721908f5-06a6-4e7e-a99b-731ec2335717: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' kubectl rollout restart deployment/succeeded`\n- **Result**: All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: copies/succeeded (721908f5-06a6-4e7e-a99b-731ec2335717)\n\n## Steps\n\n- Step 1 (Succeeded, not verified): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:53:24.857603Z", "createdBy": "approval_execution", "id": "721908f5-06a6-4e7e-a99b-731ec2335717",
    "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"p", "type": "INCIDENT_CASE"}', 721908f5-06a6-4e7e-a99b-731ec2335717.execution: '{"disposition": "human_approved", "durationSeconds": 1.647, "finishedAt": "2026-12-28T07:53:24.817152Z", "id": "721908f5-06a6-4e7e-a99b-731ec2335717", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 721908f5-06a6-4e7e-a99b-731ec2335717.timeline-7768836f2466a929f602512d: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:53:20.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment
    copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2026-12-28T07:53:20.769341Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:53:23.067165Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1647 ms. All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.", "status": "success", "time": "2026-12-28T07:53:24.856853Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:53:24Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-11
  namespace: countersign-system
  uid: dd4f8942-142f-4740-8edc-6bb91371b9b4
---
apiVersion: v1
data: {f958bc3a-add0-4420-8e51-e7c3fd949419: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (f958bc3a-add0-4420-8e51-e7c3fd949419)\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:50:45.201217Z", "createdBy": "approval_execution", "id": "f958bc3a-add0-4420-8e51-e7c3fd949419", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', f958bc3a-add0-4420-8e51-e7c3fd949419.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.164, "finishedAt": "2026-12-28T07:50:45.195366Z", "id": "f958bc3a-add0-4420-8e51-e7c3fd949419", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', f958bc3a-add0-4420-8e51-e7c3fd949419.timeline-734e2c2fdc269711924a68ef: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:50:42.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:50:42.820688Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:50:44.992984Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 164 ms. Scale
    Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-28T07:50:45.195541Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:45Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-16
  namespace: countersign-system
  uid: 4ab964e4-63b8-4d9a-82b7-719f8c7be829
---
apiVersion: v1
data: {b25ca628-09e7-4a05-8dc6-7de0f28e05ed: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: All 2 steps succeeded.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (b25ca628-09e7-4a05-8dc6-7de0f28e05ed)\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:50:50.813032Z", "createdBy": "approval_execution", "id": "b25ca628-09e7-4a05-8dc6-7de0f28e05ed", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type": "INCIDENT_CASE"}', b25ca628-09e7-4a05-8dc6-7de0f28e05ed.execution: '{"disposition": "human_approved", "durationSeconds":
    0.375, "finishedAt": "2026-12-28T07:50:50.811402Z", "id": "b25ca628-09e7-4a05-8dc6-7de0f28e05ed", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', b25ca628-09e7-4a05-8dc6-7de0f28e05ed.timeline-f275fc7e70c86e7e59d5f373: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:50:47.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:50:47.711205Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:50:50.382485Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole":
    "executor", "description": "Deployment/cart, tills @ done, 375 ms. All 2 steps succeeded.", "status": "success", "time": "2026-12-28T07:50:50.812458Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-18
  namespace: countersign-system
  uid: 949e92a5-7d5f-4d6f-a148-a396c013fee2
---
apiVersion: v1
data: {11e374a9-db96-4d34-9b3a-6f30bb05936a: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (11e374a9-db96-4d34-9b3a-6f30bb05936a)\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:50:55.346268Z", "createdBy": "approval_execution", "id": "11e374a9-db96-4d34-9b3a-6f30bb05936a", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 11e374a9-db96-4d34-9b3a-6f30bb05936a.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.146, "finishedAt": "2026-12-28T07:50:55.344406Z", "id": "11e374a9-db96-4d34-9b3a-6f30bb05936a", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 11e374a9-db96-4d34-9b3a-6f30bb05936a.timeline-fdc4999ad48fca0fd6495176: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:50:52.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:50:52.913936Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:50:55.147069Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock
    @ done, 146 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-28T07:50:55.345618Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:55Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-20
  namespace: countersign-system
  uid: 06ba3192-10a9-4a29-bf3f-a82f6156e0ac
---
apiVersion: v1
data: {a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-28T07:50:18.677020Z", "createdBy": "approval_execution", "id": "a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.054, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-28T07:50:18.676226Z", "id": "a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb.timeline-0bb2a53551f0c6cd11a4a3a6: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-28T07:50:16.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:50:16.338331Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:50:18.569327Z", "title": "Approved", "type": "sign"}, {"actor": "countersign",
    "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-28T07:50:18.676389Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:18Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-28
  namespace: countersign-system
  uid: 89ef16d3-f074-40e6-85f5-d09de21eb67e
---
apiVersion: v1
data: {4e5a4d29-17ad-4004-8089-0523c1de9f26: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (4e5a4d29-17ad-4004-8089-0523c1de9f26)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2026-12-28T07:50:13.588782Z", "createdBy": "approval_execution", "id": "4e5a4d29-17ad-4004-8089-0523c1de9f26", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}',
  4e5a4d29-17ad-4004-8089-0523c1de9f26.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.288, "finishedAt": "2026-12-28T07:50:13.565494Z", "id": "4e5a4d29-17ad-4004-8089-0523c1de9f26", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', 4e5a4d29-17ad-4004-8089-0523c1de9f26.timeline-a5e4a4b9aa8bb300aacfe486: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2026-12-28T07:50:10.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2026-12-28T07:50:10.632692Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved
    by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:50:13.220898Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 288 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-28T07:50:13.573540Z", "title": "Executed", "type": "exec"}]}', d7a5cbd3-d89f-41b0-89f4-f705255fe70a: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (d7a5cbd3-d89f-41b0-89f4-f705255fe70a)\n\n## Steps\n\n-
    Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:51:58.696799Z", "createdBy": "approval_execution", "id": "d7a5cbd3-d89f-41b0-89f4-f705255fe70a", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', d7a5cbd3-d89f-41b0-89f4-f705255fe70a.execution: '{"disposition": "human_approved", "durationSeconds": 20.472, "finishedAt": "2026-12-28T07:51:58.638679Z", "id": "d7a5cbd3-d89f-41b0-89f4-f705255fe70a", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', d7a5cbd3-d89f-41b0-89f4-f705255fe70a.timeline-5e0ccf954b97afb70df275b2: '{"events":
    [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:51:34.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2026-12-28T07:51:34.934198Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:51:37.937573Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20472 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-28T07:51:58.692601Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:13Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-29
  namespace: countersign-system
  uid: b9afb165-51e7-4f14-a61a-5d81f090dc05
---
apiVersion: v1
data: {4ef9503f-40ce-4bd9-a518-30c9a8a80d36: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-28T07:50:13.695179Z", "createdBy": "approval_execution", "id": "4ef9503f-40ce-4bd9-a518-30c9a8a80d36", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}', 60b69710-995a-4fd6-91d1-cf640bd81ee2: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected
    services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: 2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (60b69710-995a-4fd6-91d1-cf640bd81ee2)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- 2 workloads have recovered.\n- All changes were rolled back.\n\n## Description\n\nno description", "createdAt": "2026-12-28T07:53:53.514147Z", "createdBy": "approval_execution", "id": "60b69710-995a-4fd6-91d1-cf640bd81ee2", "namespace": "steps", "request": "back", "source":
    "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', 60b69710-995a-4fd6-91d1-cf640bd81ee2.execution: '{"disposition": "human_approved", "durationSeconds": 1.882, "error": "2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "finishedAt": "2026-12-28T07:53:53.483608Z", "id": "60b69710-995a-4fd6-91d1-cf640bd81ee2", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 60b69710-995a-4fd6-91d1-cf640bd81ee2.timeline-543d94bedc75d323daccdaf1: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-28T07:53:48.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign",
    "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2026-12-28T07:53:48.899023Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-28T07:53:51.569819Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "status": "error", "time": "2026-12-28T07:53:53.513757Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:50:13Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-30
  namespace: countersign-system
  uid: d56a57e3-44fb-446c-a5cf-3250da570cb2
---
apiVersion: v1
data: {namespaces: 'chat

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

    waits'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:48:36Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: fb2c8d15-52ef-4be0-bf67-974e11080b61
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:50:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: 482d7afa-66b3-49df-a1a9-ba1b7643f2f7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:50:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 13e7bedf-14eb-4818-ae69-29d369ff1809
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:50:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: 837f3ce5-7aac-44c6-9d71-5a4d2e408b6c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-approver-critical, namespace: done, uid: 94ed2e44-9a62-4453-8525-a5be3a494682}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-approver-high, namespace: done, uid: f89d408b-55d8-4007-a73d-c8c309bd772a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-approver-low, namespace: done, uid: 56eba307-bc1c-470b-9991-8a5662756ab6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-approver-medium, namespace: done, uid: da835150-4b1f-4d26-953b-3f89654c487b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-gitops-signer, namespace: done, uid: 32dd74b2-7200-4064-b903-57f5f099c2c8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-proposer, namespace: done, uid: bb0bf705-5055-47c8-97ad-f4d4587b293a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-countersign-viewer, namespace: done, uid: 3b2a0202-4343-4fc0-8624-553ffbc1a8f2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:38Z', name: test-users-view, namespace: done, uid: 49ea5899-0348-40b5-a5f3-7a69bd73dbe2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b25ca628-09e7-4a05-8dc6-7de0f28e05ed, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:50:38Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: f5c9c95f-9439-402a-8489-46f8c00f1b46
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
  - {lastTransitionTime: '2026-12-28T07:50:38Z', lastUpdateTime: '2026-12-28T07:50:38Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:50:50Z', lastUpdateTime: '2026-12-28T07:50:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 11e374a9-db96-4d34-9b3a-6f30bb05936a, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:50:38Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: c51a4f14-89f1-4a8a-b6c4-671d4941d5da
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
  - {lastTransitionTime: '2026-12-28T07:50:38Z', lastUpdateTime: '2026-12-28T07:50:38Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:50:55Z', lastUpdateTime: '2026-12-28T07:50:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b25ca628-09e7-4a05-8dc6-7de0f28e05ed, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:50:38Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 4fb89c7f-ef37-43aa-a858-59b8bb252b68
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
  - {lastTransitionTime: '2026-12-28T07:50:38Z', lastUpdateTime: '2026-12-28T07:50:38Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:50:50Z', lastUpdateTime: '2026-12-28T07:50:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 'ddf7e79a-039d-4b78-96f1-875ea27afe25,f958bc3a-add0-4420-8e51-e7c3fd949419', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:50:38Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 5770e7cd-100d-4b3a-a496-e7621e6c0575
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
  - {lastTransitionTime: '2026-12-28T07:50:38Z', lastUpdateTime: '2026-12-28T07:50:38Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:50:45Z', lastUpdateTime: '2026-12-28T07:50:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', generation: 1, name: inc-2, namespace: done, uid: 4cfd0ce0-e15d-4a71-8f1d-ab55004771bf}
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-28T07:51:00.480581Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: 4cfd0ce0-e15d-4a71-8f1d-ab55004771bf, location: 'ConfigMap countersign-system/countersign-knowledge-01, key 4cfd0ce0-e15d-4a71-8f1d-ab55004771bf', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: 4cfd0ce0-e15d-4a71-8f1d-ab55004771bf
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: fac30657-132e-41c0-8ee6-e19c888a3f87}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2026-12-28.'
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
  creationTimestamp: '2026-12-28T07:50:59Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:50:59Z'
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
    time: '2026-12-28T07:50:59Z'
  name: open-undo
  namespace: done
  uid: 8738e38e-aad2-4aad-ad9c-f27634864261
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
  - {lastTransitionTime: '2026-12-28T07:50:59.727941Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:50:59.727941Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:2fcacbe7835d2acb9fa07eae5c6c0c002a9cfafc5089540f9e32f5559248b592
    plannedAt: '2026-12-28T07:50:59.727941Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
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
      target: {apiVersion: apps/v1, executed: b25ca628-09e7-4a05-8dc6-7de0f28e05ed, kind: Deployment, name: tills, namespace: done, resourceVersion: '873', uid: 4fb89c7f-ef37-43aa-a858-59b8bb252b68}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
    - allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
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
      target: {apiVersion: apps/v1, executed: b25ca628-09e7-4a05-8dc6-7de0f28e05ed, kind: Deployment, name: cart, namespace: done, resourceVersion: '857', uid: f5c9c95f-9439-402a-8489-46f8c00f1b46}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2026-12-28T07:50:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2026-12-28T07:50:59.727941Z', title: Planned, type: plan}
  uid: 8738e38e-aad2-4aad-ad9c-f27634864261
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:50:52Z', generation: 2, name: scaled, namespace: done, uid: 11e374a9-db96-4d34-9b3a-6f30bb05936a}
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
    plan: sha256:02c5aa9c51e1ebd05439a2d582194415cd568563c253ab4443fb988bee71ca6b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:50:55.147069Z'
  attempts:
  - {finishedAt: '2026-12-28T07:50:55.344406Z', startedAt: '2026-12-28T07:50:55.197927Z'}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:50:52.913936Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:50:55.147069Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:50:55.345618Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:50:55.345618Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:50:55.345618Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:50:55.390361Z', message: 'ConfigMap countersign-system/countersign-knowledge-20, key 11e374a9-db96-4d34-9b3a-6f30bb05936a', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:50:55.390361Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:50:55.345618Z', state: Skipped}
  knowledge: {entry: 11e374a9-db96-4d34-9b3a-6f30bb05936a, location: 'ConfigMap countersign-system/countersign-knowledge-20, key 11e374a9-db96-4d34-9b3a-6f30bb05936a', store: configmap}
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
    digest: sha256:02c5aa9c51e1ebd05439a2d582194415cd568563c253ab4443fb988bee71ca6b
    plannedAt: '2026-12-28T07:50:52.913936Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '798', uid: c51a4f14-89f1-4a8a-b6c4-671d4941d5da}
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
    durationMilliseconds: 146
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:50:52.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2026-12-28T07:50:52.913936Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:50:55.147069Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 146 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-28T07:50:55.345618Z', title: Executed, type: exec}
  uid: 11e374a9-db96-4d34-9b3a-6f30bb05936a
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:50:47Z', generation: 2, name: several, namespace: done, uid: b25ca628-09e7-4a05-8dc6-7de0f28e05ed}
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
    plan: sha256:f87c09c4bc317b1fc286247cb4e1f16584e4a05287af3c8ffd1a815f78f4cffa
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:50:50.382485Z'
  attempts:
  - {finishedAt: '2026-12-28T07:50:50.811402Z', startedAt: '2026-12-28T07:50:50.436062Z'}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:50:47.711205Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:50:50.382485Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:50:50.812458Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:50:50.812458Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:50:50.812458Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:50:50.854127Z', message: 'ConfigMap countersign-system/countersign-knowledge-18, key b25ca628-09e7-4a05-8dc6-7de0f28e05ed', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:50:50.854127Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:50:50.812458Z', state: Skipped}
  knowledge: {entry: b25ca628-09e7-4a05-8dc6-7de0f28e05ed, location: 'ConfigMap countersign-system/countersign-knowledge-18, key b25ca628-09e7-4a05-8dc6-7de0f28e05ed', store: configmap}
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
    digest: sha256:f87c09c4bc317b1fc286247cb4e1f16584e4a05287af3c8ffd1a815f78f4cffa
    plannedAt: '2026-12-28T07:50:47.711205Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '786', uid: f5c9c95f-9439-402a-8489-46f8c00f1b46}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '800', uid: 4fb89c7f-ef37-43aa-a858-59b8bb252b68}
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
    durationMilliseconds: 375
    message: All 2 steps succeeded.
    podSpecs: {Deployment done/cart: 884a14fd2268fb6b, Deployment done/tills: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/cart}
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/tills}
  riskLevel: medium
  signed: 1/1
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:50:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2026-12-28T07:50:47.711205Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:50:50.382485Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 375 ms. All 2 steps succeeded.', status: success, time: '2026-12-28T07:50:50.812458Z', title: Executed, type: exec}
  uid: b25ca628-09e7-4a05-8dc6-7de0f28e05ed
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: ddf7e79a-039d-4b78-96f1-875ea27afe25}
  creationTimestamp: '2026-12-28T07:50:57Z'
  generation: 1
  name: undo
  namespace: done
  uid: ddf7e79a-039d-4b78-96f1-875ea27afe25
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
  approvedAt: '2026-12-28T07:50:57.571325Z'
  attempts:
  - {finishedAt: '2026-12-28T07:50:57.846750Z', startedAt: '2026-12-28T07:50:57.672407Z'}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:50:57.341616Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:50:57.571325Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:50:57.846901Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:50:57.846901Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:50:57.846901Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:50:58.189688Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key ddf7e79a-039d-4b78-96f1-875ea27afe25', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:50:58.003502Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:50:57.846901Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2026-12-28T07:50:58.189688Z', state: Done}
  knowledge: {entry: ddf7e79a-039d-4b78-96f1-875ea27afe25, location: 'ConfigMap countersign-system/countersign-knowledge-00, key ddf7e79a-039d-4b78-96f1-875ea27afe25', store: configmap}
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
    digest: sha256:70a23f0e1d4431c8c43e6fac074fab92e89226727bb60be51567d62df85bf625
    plannedAt: '2026-12-28T07:50:57.341616Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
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
      target: {apiVersion: apps/v1, executed: f958bc3a-add0-4420-8e51-e7c3fd949419, kind: Deployment, name: web, namespace: done, resourceVersion: '832', uid: 5770e7cd-100d-4b3a-a496-e7621e6c0575}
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
    durationMilliseconds: 174
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.'
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2026-12-28T07:50:57.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2026-12-28T07:50:57.341616Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2026-12-28T07:50:57.571325Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 174 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:50:57.846901Z', title: Executed, type: exec}
  uid: ddf7e79a-039d-4b78-96f1-875ea27afe25
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:50:42Z', generation: 2, name: undone, namespace: done, uid: f958bc3a-add0-4420-8e51-e7c3fd949419}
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
    plan: sha256:eb35360a0f46e37bb8e3409863898539a5a99f354d1ed7db89ab2313a866a13d
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:50:44.992984Z'
  attempts:
  - {finishedAt: '2026-12-28T07:50:45.195366Z', startedAt: '2026-12-28T07:50:45.031580Z'}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:50:42.820688Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:50:44.992984Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:50:45.195541Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:50:45.195541Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:50:45.195541Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:50:45.274716Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key f958bc3a-add0-4420-8e51-e7c3fd949419', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:50:45.274716Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:50:45.195541Z', state: Skipped}
  knowledge: {entry: f958bc3a-add0-4420-8e51-e7c3fd949419, location: 'ConfigMap countersign-system/countersign-knowledge-16, key f958bc3a-add0-4420-8e51-e7c3fd949419', store: configmap}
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
    digest: sha256:eb35360a0f46e37bb8e3409863898539a5a99f354d1ed7db89ab2313a866a13d
    plannedAt: '2026-12-28T07:50:42.820688Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '790', uid: 5770e7cd-100d-4b3a-a496-e7621e6c0575}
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
    durationMilliseconds: 164
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:50:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:50:42.820688Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:50:44.992984Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 164 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-28T07:50:45.195541Z', title: Executed, type: exec}
  uid: f958bc3a-add0-4420-8e51-e7c3fd949419
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {by: undo, step: 0}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:51:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: 5467fff1-1aad-4643-bf77-2c3810251442
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 735f3354-8e2f-4ec1-86c9-97530663bc7f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: 76a16de2-d555-4c95-9751-43371d5c0584
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-approver-critical, namespace: open, uid: 8c1f17a7-d540-4414-bcce-00767116056c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-approver-high, namespace: open, uid: ff00c730-4a90-4227-9b27-9ce0da5e5283}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-approver-low, namespace: open, uid: bab15d73-455b-416f-9278-3377481e54d5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-approver-medium, namespace: open, uid: b59c0c28-1036-4de9-a524-82b8fb55027d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-gitops-signer, namespace: open, uid: 7c943f07-4839-4e52-b63c-a83d52959cf9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-proposer, namespace: open, uid: 107d323b-b7b4-4eaf-8ecc-08834b1ad6a1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-countersign-viewer, namespace: open, uid: fb686bd6-0bb6-4bd7-923f-9e9397c99d23}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:00Z', name: test-users-view, namespace: open, uid: 2f8a96cc-ceb8-4f31-9505-6a2df8908681}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 687355ed-7ea3-4e0d-abc0-3816dd60319d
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
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: d15020f5-f2a4-42e8-aa9e-657c2ec24709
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
  - {lastTransitionTime: '2026-12-28T07:51:01Z', lastUpdateTime: '2026-12-28T07:51:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:01Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: 489d19a0-9db7-44bb-9a3f-3faab2d1e149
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
  - {lastTransitionTime: '2026-12-28T07:51:01Z', lastUpdateTime: '2026-12-28T07:51:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:01Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 267458cb-43c1-4c7d-b40c-9930d46852ac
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
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 86d94390-a75d-4c99-b2c0-360d84122fc3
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
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: c64d33d8-9950-4515-a2d9-6fde9647b1f8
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
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:51:00Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: b3b73412-81d1-40e4-beb5-2171860b2ff0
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
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:00Z', lastUpdateTime: '2026-12-28T07:51:00Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:51:06Z'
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
    time: '2026-12-28T07:51:08Z'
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
    time: '2026-12-28T07:51:06Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:51:08Z'
  name: half-approved
  namespace: open
  uid: 91d1d6cc-4daf-4ccc-8e80-ba559328c08e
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
    plan: sha256:5b1b792ad53aa06789cbf34b0f97eee223b908f19f3761d349681f6675c05dae
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-28T07:51:06.182271Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:06.182271Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:5b1b792ad53aa06789cbf34b0f97eee223b908f19f3761d349681f6675c05dae
    plannedAt: '2026-12-28T07:51:06.182271Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 2
      operation:
        target: {kind: Deployment, name: web, namespace: open}
        type: RestartRollout
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment open/web (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '991', uid: b3b73412-81d1-40e4-beb5-2171860b2ff0}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2026-12-28T07:51:06.182271Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-28T07:51:08.149574Z'
    title: Approvals 1/2
    type: sign
  uid: 91d1d6cc-4daf-4ccc-8e80-ba559328c08e
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:51:10Z'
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
    time: '2026-12-28T07:51:12Z'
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
    time: '2026-12-28T07:51:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:51:12Z'
  name: half-approved-several
  namespace: open
  uid: d1ef4ccf-2a9b-4908-b751-264747160afc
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
    plan: sha256:262626af010d9311b3c4687bdadb822e39ed84d1a49cdd4ffbffa4fdae7e44ad
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-28T07:51:10.312376Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:10.312376Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:262626af010d9311b3c4687bdadb822e39ed84d1a49cdd4ffbffa4fdae7e44ad
    plannedAt: '2026-12-28T07:51:10.312376Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '1011', uid: 687355ed-7ea3-4e0d-abc0-3816dd60319d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: open}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1042', uid: c64d33d8-9950-4515-a2d9-6fde9647b1f8}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:10.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2026-12-28T07:51:10.312376Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-28T07:51:12.713311Z'
    title: Approvals 1/2
    type: sign
  uid: d1ef4ccf-2a9b-4908-b751-264747160afc
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:51:18Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:51:18Z'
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
    time: '2026-12-28T07:51:18Z'
  name: long
  namespace: open
  uid: 2e14e4be-2773-4b9d-be49-deb6b0bd222e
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
  - {lastTransitionTime: '2026-12-28T07:51:18.777962Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:18.777962Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a2449a1f65b937f3d4969d96920010e882bd3fe498f4c8fe48774e878a14fe6c
    plannedAt: '2026-12-28T07:51:18.777962Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - allChanges:
      - {after: A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan., field: 'spec.template.spec.containers[main].env[BANNER].value'}
      changes:
      - {after: 'A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value t… (sha256:94e3efdf11f87d5d)', field: 'spec.template.spec.containers[main].env[BANNER].value'}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1041', uid: 267458cb-43c1-4c7d-b40c-9930d46852ac}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:18.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2026-12-28T07:51:18.777962Z', title: Planned, type: plan}
  uid: 2e14e4be-2773-4b9d-be49-deb6b0bd222e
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
  creationTimestamp: '2026-12-28T07:51:15Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:51:15Z'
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
    time: '2026-12-28T07:51:15Z'
  name: unsigned
  namespace: open
  uid: 97ffc83a-b91d-4484-a405-582cd1c98e87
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
  - {lastTransitionTime: '2026-12-28T07:51:15.460821Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:15.460821Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:181aa85a6eff7d19d104351fca7b8bb448062159325c297c959e537b9577d5d8
    plannedAt: '2026-12-28T07:51:15.460821Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '1038', uid: 86d94390-a75d-4c99-b2c0-360d84122fc3}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2026-12-28T07:51:15.460821Z', title: Planned, type: plan}
  uid: 97ffc83a-b91d-4484-a405-582cd1c98e87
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
  creationTimestamp: '2026-12-28T07:51:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: ad84c327-2587-4c1d-8ed9-05862e9203c5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: 478d966e-2030-4b7e-b8d5-5ec29d29f7c6
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 841737d0-7d30-436b-8831-f60efc2d8314
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: other-edits, namespace: protected, uid: b252cf28-6333-4dc3-9b99-b375b4cb7b0c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-approver-critical, namespace: protected, uid: 01e81c74-825e-47f1-89a3-e97363351f70}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-approver-high, namespace: protected, uid: 855bd9d5-3f1d-4a0f-a556-ef787ddaba64}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-approver-low, namespace: protected, uid: 42dbd2b4-472d-4232-9c55-12d0b370c61c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-approver-medium, namespace: protected, uid: 3a2b661e-8cb3-462b-bdab-88922eb48c85}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: 088e08ec-4468-49d8-b48e-79229d3cbd0e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-proposer, namespace: protected, uid: 469e73e8-5899-4121-8fbd-3cfc6eb934ef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-countersign-viewer, namespace: protected, uid: c5b84266-cc49-45af-ae56-074245de00e8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:19Z', name: test-users-view, namespace: protected, uid: bb083c82-540b-46de-8d34-3c168e57f2f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: writer-edits, namespace: protected, uid: 5a7b082c-5593-4134-b230-570a145489cc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:51:19Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: b8ec0e39-ce5d-403a-94e0-2ba0b7cf4ecf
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
  - {lastTransitionTime: '2026-12-28T07:51:19Z', lastUpdateTime: '2026-12-28T07:51:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:19Z', lastUpdateTime: '2026-12-28T07:51:19Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:51:29Z'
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
    time: '2026-12-28T07:51:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:51:30Z'
  name: unsigned
  namespace: protected
  uid: 8fe46e83-3b63-41f4-a2db-0ff696bbfd3c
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
  - {lastTransitionTime: '2026-12-28T07:51:29.998403Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:29.998403Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:21006ecf9de2410eac7ab906c10df239fce3360b2a87bc3221cf8c124ca42ad4
    plannedAt: '2026-12-28T07:51:29.998403Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1107', uid: b8ec0e39-ce5d-403a-94e0-2ba0b7cf4ecf}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:51:29.998403Z', title: Planned, type: plan}
  uid: 8fe46e83-3b63-41f4-a2db-0ff696bbfd3c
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
  creationTimestamp: '2026-12-28T07:51:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 718db9f7-9a11-48b4-a833-cf8d9b5dd629
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 6d7cd82e-ae38-4c1a-a277-59df2b8e9b7c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 70b7bf1d-2ea3-408f-8794-94a77d873179
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 0fafaf7e-2bce-4d92-b58c-57d2275d4a24}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-approver-high, namespace: warned, uid: 4f093175-70eb-4ab4-956c-ef204e685ebc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-approver-low, namespace: warned, uid: 7b83fe7c-a642-4407-8a71-e7e1354a15af}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-approver-medium, namespace: warned, uid: 7872ec68-edfb-4248-b31b-b5c065d973b9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: 0629598f-6cb9-4f81-a8f8-6f56c2956655}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-proposer, namespace: warned, uid: 9a301c2d-bd1b-4b78-989e-f20b80ac1aaa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-countersign-viewer, namespace: warned, uid: 66b6cc4f-2058-4967-ad19-91f44cc69a98}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:21Z', name: test-users-view, namespace: warned, uid: 9d6781f4-13ea-4dc8-9668-71974ec0eb49}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:51:21Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: 8cffb84c-8429-45f5-aec7-67465c019175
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
  - {lastTransitionTime: '2026-12-28T07:51:21Z', lastUpdateTime: '2026-12-28T07:51:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:51:21Z', lastUpdateTime: '2026-12-28T07:51:21Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: other, namespace: programs, uid: 4b8f13e1-ab97-4b79-9132-07ba7903ae93}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: writer, namespace: programs, uid: cf6c0187-a877-48a3-b195-298d6622568f}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-approver-critical, namespace: programs, uid: ac9f7a66-09d1-4206-b6bc-4f6657dc41d1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-approver-high, namespace: programs, uid: 83f05183-9a89-4181-8fe1-004300b3de7c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-approver-low, namespace: programs, uid: 32cd51a0-b400-4835-aaf7-b24372c07cd8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-approver-medium, namespace: programs, uid: ea71bac1-345f-4ebc-a953-5bc7211aa8f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: ae3dc729-f3a9-4056-b978-9b5522b8b9dc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-proposer, namespace: programs, uid: b4b2b0aa-efe6-404e-a3f1-8e497d7ccb6f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-countersign-viewer, namespace: programs, uid: b4fca723-d9f5-44e1-b8fa-8111c0c0b796}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:23Z', name: test-users-view, namespace: programs, uid: 58dfbaaf-d28a-4db2-bc92-6d90d00c5b3b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:54:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 9f45ddbc-8a01-4102-a1d9-88e4a354bf6b
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:54:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: 23047376-5cbe-4cbc-89a9-518955a490b2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:54:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: c3c23a53-b41a-4315-a320-1620ed7aba91
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-approver-critical, namespace: moving, uid: 948767ea-83c0-4c55-9afb-939f267608ec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-approver-high, namespace: moving, uid: 60927213-a796-4fde-8887-b80c671af45f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-approver-low, namespace: moving, uid: 2cd2fbf4-a741-49c9-9120-d2006a9ad95f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-approver-medium, namespace: moving, uid: 96033800-63b1-49be-81d4-7ddd8e581de7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: dfe74d94-5d24-4ace-8ce2-b0d3a929f92c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-proposer, namespace: moving, uid: 28165943-6604-468e-975a-c09dae345b6f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-countersign-viewer, namespace: moving, uid: 3a1dfcc6-f399-40dd-bb00-95f04c9d315c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:54:26Z', name: test-users-view, namespace: moving, uid: 76c2a81b-88e1-4c86-bd74-046439afaf04}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2fc55149-b765-4aee-88d0-6e0e6baa6b04, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: d511aa45-09f6-429a-8994-9ebb78e5743e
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
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:55:06Z', lastUpdateTime: '2026-12-28T07:55:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: 5ce6c3d6-6ccf-4c95-a44d-b4dab6c17fed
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
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:26Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ce814a8c-e856-4251-9a2a-900f2d201fd1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: 71a55650-d9ba-4352-a2c2-72c9c107affb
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
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:55:14Z', lastUpdateTime: '2026-12-28T07:55:14Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: ccacf3a3-5a24-44da-92fc-89dc72fff7a0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: cca2fc83-c298-44fd-8a2c-08318ddaa1cb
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
  - {lastTransitionTime: '2026-12-28T07:54:27Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:59Z', lastUpdateTime: '2026-12-28T07:54:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: e8e1f093-0b74-46bc-b666-35bf99764bbc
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
  - {lastTransitionTime: '2026-12-28T07:54:27Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:54:27Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 51363bed-231d-463b-bca0-1bd579ca7a3e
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
  - {lastTransitionTime: '2026-12-28T07:54:27Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:54:27Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7be09aee-1e90-4da0-9080-4966ef9e0eca, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:54:26Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: 4ed28452-75f4-41a2-b176-98c290df80af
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
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:27Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:49Z', lastUpdateTime: '2026-12-28T07:54:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:47Z'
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
    time: '2026-12-28T07:54:59Z'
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
    time: '2026-12-28T07:54:47Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:59Z'
  name: between
  namespace: moving
  uid: ccacf3a3-5a24-44da-92fc-89dc72fff7a0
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
    plan: sha256:e640bc4e4bdacbfd7579c049cf97db5c67180970c4e3fe0cea2f00e13798bba9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:54:59.300939Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:47.068299Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:59.300939Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:e640bc4e4bdacbfd7579c049cf97db5c67180970c4e3fe0cea2f00e13798bba9
    plannedAt: '2026-12-28T07:54:47.068299Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '2523', uid: cca2fc83-c298-44fd-8a2c-08318ddaa1cb}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: first, namespace: moving}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '2525', uid: 51363bed-231d-463b-bca0-1bd579ca7a3e}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2026-12-28T07:54:47.068299Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:59.300939Z'
    title: Approved
    type: sign
  uid: ccacf3a3-5a24-44da-92fc-89dc72fff7a0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:35Z'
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
    time: '2026-12-28T07:55:06Z'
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
    time: '2026-12-28T07:54:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:55:06Z'
  name: changed
  namespace: moving
  uid: 2fc55149-b765-4aee-88d0-6e0e6baa6b04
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
    plan: sha256:8cf00f46ff52c1bfea6b0d9adde4a5dff006cece9281d47817421ca7715a9a74
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:55:06.426110Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:35.686105Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:55:06.426110Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:8cf00f46ff52c1bfea6b0d9adde4a5dff006cece9281d47817421ca7715a9a74
    plannedAt: '2026-12-28T07:54:35.686105Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '2502', uid: d511aa45-09f6-429a-8994-9ebb78e5743e}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2026-12-28T07:54:35.686105Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:55:06.426110Z'
    title: Approved
    type: sign
  uid: 2fc55149-b765-4aee-88d0-6e0e6baa6b04
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:33Z'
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
    time: '2026-12-28T07:54:52Z'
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
    time: '2026-12-28T07:54:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:52Z'
  name: claimed
  namespace: moving
  uid: 622f6818-4acb-448c-9fc4-727bab11ce33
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
    plan: sha256:94d74d842d009b905786bd679461bd7661c83778190a9ac3ab9125c106cb11c7
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:54:52.274690Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:33.818348Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:52.274690Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:94d74d842d009b905786bd679461bd7661c83778190a9ac3ab9125c106cb11c7
    plannedAt: '2026-12-28T07:54:33.818348Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '2443', uid: 5ce6c3d6-6ccf-4c95-a44d-b4dab6c17fed}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2026-12-28T07:54:33.818348Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:52.274690Z'
    title: Approved
    type: sign
  uid: 622f6818-4acb-448c-9fc4-727bab11ce33
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:39Z'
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
    time: '2026-12-28T07:55:14Z'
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
    time: '2026-12-28T07:54:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:55:16Z'
  name: executing
  namespace: moving
  uid: ce814a8c-e856-4251-9a2a-900f2d201fd1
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
    plan: sha256:2fa51a7cd5afdb360dcef4ef3a31f87f12d08f04c91ab8c1216440b5f4783204
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:55:14.481347Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:39.059343Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:55:14.481347Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:55:16.619115Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:55:16.619115Z', message: Applied; 1 of 2 replicas are available., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; 1 of 2 replicas are available.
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
    digest: sha256:2fa51a7cd5afdb360dcef4ef3a31f87f12d08f04c91ab8c1216440b5f4783204
    plannedAt: '2026-12-28T07:54:39.059343Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '2512', uid: 71a55650-d9ba-4352-a2c2-72c9c107affb}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2026-12-28T07:54:39.059343Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:55:14.481347Z'
    title: Approved
    type: sign
  uid: ce814a8c-e856-4251-9a2a-900f2d201fd1
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:44Z'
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
    time: '2026-12-28T07:55:19Z'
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
    time: '2026-12-28T07:54:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:55:19Z'
  name: retrying
  namespace: moving
  uid: 5248b259-e7ae-4892-bf99-86c28b4fe0a2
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
    plan: sha256:4f2d16ecbffb9850030890d4808ad7fa163328d8c2743dfb6c43a2d7e0ee10b9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:55:19.042127Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-28T07:55:19.209258Z', startedAt: '2026-12-28T07:55:19.189057Z', transient: true}
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:44.182495Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:55:19.042127Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:55:19.209453Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2026-12-28T07:55:49.209453Z'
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
    digest: sha256:4f2d16ecbffb9850030890d4808ad7fa163328d8c2743dfb6c43a2d7e0ee10b9
    plannedAt: '2026-12-28T07:54:44.182495Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '2522', uid: e8e1f093-0b74-46bc-b666-35bf99764bbc}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2026-12-28T07:54:44.182495Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:55:19.042127Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2026-12-28T07:55:19.209453Z', title: Retry 1/2, type: exec}
  uid: 5248b259-e7ae-4892-bf99-86c28b4fe0a2
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:54:41Z', generation: 2, name: unrecorded, namespace: moving, uid: 7be09aee-1e90-4da0-9080-4966ef9e0eca}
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
    plan: sha256:52dd7f91f4d224718630b3b1d6413c23ed8ca2534bbd9a02911c318660bd7c10
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:54:49.733895Z'
  attempts:
  - {finishedAt: '2026-12-28T07:54:49.920972Z', startedAt: '2026-12-28T07:54:49.777931Z'}
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:41.138615Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:49.733895Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:54:49.921078Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:54:49.921078Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:54:49.921078Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:54:49.921078Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2026-12-28T07:54:49.921078Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:54:49.921078Z', state: Skipped}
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
    digest: sha256:52dd7f91f4d224718630b3b1d6413c23ed8ca2534bbd9a02911c318660bd7c10
    plannedAt: '2026-12-28T07:54:41.138615Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '2513', uid: 4ed28452-75f4-41a2-b176-98c290df80af}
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
    durationMilliseconds: 143
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:41.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2026-12-28T07:54:41.138615Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:49.733895Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 143 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-28T07:54:49.921078Z', title: Executed, type: exec}
  uid: 7be09aee-1e90-4da0-9080-4966ef9e0eca
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:50:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: f3128e99-a856-4f7c-919e-bf26f9ca1e05
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:50:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 592ef2d2-323a-4dcb-861a-18438fc7611b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:50:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 7e274c04-91b2-4146-99f3-c1facb8b9acd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: 6c1bac34-c4ac-4f7a-b699-3715abfeedc8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 2e8aa893-92d1-461e-adb6-feeabfba4c2a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 2e9a0b60-6287-4017-88e6-3e2815094c1a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: 3b8286f9-9c3e-494f-9be4-13927ea4a268}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: a60f3e0d-2168-4ff1-aba7-992ef751ed7f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-proposer, namespace: configmap, uid: eb20cc92-42c8-4f69-b5f1-efc3f1640d80}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-countersign-viewer, namespace: configmap, uid: bc36036c-6884-44a8-ba93-0bf7274e862e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:50:05Z', name: test-users-view, namespace: configmap, uid: 60bf03d1-8fad-4ef1-b946-ee826e034e06}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:50:05Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: 63be04f9-f21d-4e7d-b2a6-0ee4c695bfe8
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
  - {lastTransitionTime: '2026-12-28T07:50:06Z', lastUpdateTime: '2026-12-28T07:50:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:50:06Z', lastUpdateTime: '2026-12-28T07:50:06Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 4e5a4d29-17ad-4004-8089-0523c1de9f26, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-28T07:50:05Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: 7b049ed4-06c7-473f-8258-5874bbe03209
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-28T07:50:13.220898Z'}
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
  - {lastTransitionTime: '2026-12-28T07:50:06Z', lastUpdateTime: '2026-12-28T07:50:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:50:05Z', lastUpdateTime: '2026-12-28T07:50:13Z', message: ReplicaSet "web-8d47f49c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-28T07:50:08Z', generation: 1, name: inc-1, namespace: configmap, uid: 4ef9503f-40ce-4bd9-a518-30c9a8a80d36}
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-28T07:50:08.474491Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2026-12-28T07:50:13.695179Z', disposition: human_approved, request: repair, uid: 4e5a4d29-17ad-4004-8089-0523c1de9f26}
  knowledge: {entry: 4ef9503f-40ce-4bd9-a518-30c9a8a80d36, location: 'ConfigMap countersign-system/countersign-knowledge-30, key 4ef9503f-40ce-4bd9-a518-30c9a8a80d36', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2026-12-28T07:50:13.695179Z'
  scoreAtRepair: 0
  uid: 4ef9503f-40ce-4bd9-a518-30c9a8a80d36
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-28T07:50:13Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 4ed1691c-77bc-49a5-b14d-36a922533d55}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2026-12-28.'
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
  lastUsed: '2026-12-28T07:50:13.565494Z'
  outcomes:
  - {at: '2026-12-28T07:50:13.565494Z', success: true, uid: 4e5a4d29-17ad-4004-8089-0523c1de9f26}
  successes: 1
  trust: 0.2065
  uid: 4ed1691c-77bc-49a5-b14d-36a922533d55
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:53:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: be432530-2ad1-4e35-b319-de77f3935820
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:53:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: 123582c7-7255-4c3d-98b8-7d23f977c579
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:53:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: 0491e765-4320-4046-8602-ff916c7e4105
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-approver-critical, namespace: steps, uid: e4e2438c-e2bc-4cd3-a132-6fed27dead33}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-approver-high, namespace: steps, uid: 863bc1be-d936-444e-8226-f3fd4206b830}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-approver-low, namespace: steps, uid: 3cf9f766-cdbb-421a-88aa-bf6728cf08d9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-approver-medium, namespace: steps, uid: ea64c8cc-7409-4ebd-8301-12a8c427f931}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: 08376c2d-2150-4c6d-8d28-7da3dacb8c70}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-proposer, namespace: steps, uid: 6e1f3ee2-fe98-4142-a087-300cb45f8ce7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-countersign-viewer, namespace: steps, uid: 0a4c2b48-8033-4eaf-bca9-ee449ba300a4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:32Z', name: test-users-view, namespace: steps, uid: 55802b4f-7620-4498-96c6-bc3d10b731b3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: dcb68702-7d9a-4cc7-a35d-c32e41184d7c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: d0e3243e-1fb2-4e9f-bcaf-4a6e0174a922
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:06Z', lastUpdateTime: '2026-12-28T07:54:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: dcb68702-7d9a-4cc7-a35d-c32e41184d7c.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 8cf4d157-7050-4894-ad8e-ccc0be396e52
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:07Z', lastUpdateTime: '2026-12-28T07:54:07Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: 37311fee-da40-4d29-b6a8-ea1e34454f93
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a6f0b127-e7dc-4bd5-881d-240e3ada02f9.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: 5c2e0c2c-1d9b-41a5-b8b8-b3ee64f4b8c0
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:19Z', lastUpdateTime: '2026-12-28T07:54:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a6f0b127-e7dc-4bd5-881d-240e3ada02f9.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: a380c679-b0d0-4130-8599-218eaae67fd9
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:19Z', lastUpdateTime: '2026-12-28T07:54:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: 5fd3d212-a8e9-47e9-928f-f63c332d91cc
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 60b69710-995a-4fd6-91d1-cf640bd81ee2.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: 8a49911b-7915-4f5c-9a42-93a392530de2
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:53:52Z', lastUpdateTime: '2026-12-28T07:53:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 60b69710-995a-4fd6-91d1-cf640bd81ee2.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 6866ccd1-28a5-440e-9c5d-2f316e2feb2b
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:53:52Z', lastUpdateTime: '2026-12-28T07:53:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: d0d9ff21-4f23-4f9f-acf0-5f36fa8c1445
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 29d00328-7b3c-43e4-8799-77db60f42174.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 31fd3c04-dcda-486b-a941-12cbffc44f30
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:32Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:53:59Z', lastUpdateTime: '2026-12-28T07:53:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: d6f2e646-9d53-4ec0-9c0b-444e13473adc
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: 7d4f90da-0437-4c73-b46f-a0702dce171c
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 350167fb-872f-4116-b359-8ed8020ee6f2.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: 41bf18fa-f477-415e-a470-ceb8c4e02032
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:12Z', lastUpdateTime: '2026-12-28T07:54:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 350167fb-872f-4116-b359-8ed8020ee6f2.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 418bb3bc-d3d1-4ff7-8f97-c2ecb773ea04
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:12Z', lastUpdateTime: '2026-12-28T07:54:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: a598ad1b-b825-4f68-baba-7cfd3168d8f4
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cc55e2d8-6c6e-4ef0-b8c4-85e67903eb08.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 3e584610-b932-4f51-a000-2ab570663c5a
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:25Z', lastUpdateTime: '2026-12-28T07:54:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cc55e2d8-6c6e-4ef0-b8c4-85e67903eb08.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: a1c4f68d-9b16-4543-a9f3-55ff4fd72c66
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:25Z', lastUpdateTime: '2026-12-28T07:54:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cc55e2d8-6c6e-4ef0-b8c4-85e67903eb08.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 7bb8f10f-ff76-4500-8cad-ec15e718f039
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:54:26Z', lastUpdateTime: '2026-12-28T07:54:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 0ad6203e-b116-4724-b9bb-0c00f6442ce8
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:32Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 415585e2-94e1-4e42-b681-92eb31e8359e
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
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:32Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:53:32Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 2929a3ca-6980-452d-a491-73366f905995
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
  - {lastTransitionTime: '2026-12-28T07:53:33Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:32Z', lastUpdateTime: '2026-12-28T07:53:33Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:02Z'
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
    time: '2026-12-28T07:54:05Z'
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
    time: '2026-12-28T07:54:02Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:06Z'
  name: after-2
  namespace: steps
  uid: dcb68702-7d9a-4cc7-a35d-c32e41184d7c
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
    plan: sha256:9add89cbb0ecb3039902e0e9f7f88393ca45485cddbaa4689e2a119c6ea28184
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
  approvedAt: '2026-12-28T07:54:05.444967Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:02.922686Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:05.444967Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:54:05.879256Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:9add89cbb0ecb3039902e0e9f7f88393ca45485cddbaa4689e2a119c6ea28184
    plannedAt: '2026-12-28T07:54:02.922686Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '1961', uid: d0e3243e-1fb2-4e9f-bcaf-4a6e0174a922}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '1975', uid: 8cf4d157-7050-4894-ad8e-ccc0be396e52}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '1977', uid: 37311fee-da40-4d29-b6a8-ea1e34454f93}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:05.879122Z', state: Succeeded, step: 0, verified: true}
    - {startedAt: '2026-12-28T07:54:06.634706Z', state: Started, step: 1}
    writer: 7b493f1567003181
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:02.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:54:02.922686Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:05.444967Z'
    title: Approved
    type: sign
  uid: dcb68702-7d9a-4cc7-a35d-c32e41184d7c
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:15Z'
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
    time: '2026-12-28T07:54:18Z'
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
    time: '2026-12-28T07:54:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:19Z'
  name: after-back
  namespace: steps
  uid: a6f0b127-e7dc-4bd5-881d-240e3ada02f9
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
    plan: sha256:dfffae70545a099695f9221c3c1a0d2df4c5ad852dc83f22a6b1cb9a1606dd6f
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
  approvedAt: '2026-12-28T07:54:18.595944Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:15.957454Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:18.595944Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:54:18.825689Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:dfffae70545a099695f9221c3c1a0d2df4c5ad852dc83f22a6b1cb9a1606dd6f
    plannedAt: '2026-12-28T07:54:15.957454Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2041', uid: 5c2e0c2c-1d9b-41a5-b8b8-b3ee64f4b8c0}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2059', uid: a380c679-b0d0-4130-8599-218eaae67fd9}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '2049', uid: 5fd3d212-a8e9-47e9-928f-f63c332d91cc}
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
    podSpecs: {Deployment steps/after-back-1: 884a14fd2268fb6b, Deployment steps/after-back-2: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: a6f0b127-e7dc-4bd5-881d-240e3ada02f9.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2326', uid: a380c679-b0d0-4130-8599-218eaae67fd9}
      startedAt: '2026-12-28T07:54:19.670726Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: a6f0b127-e7dc-4bd5-881d-240e3ada02f9.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2309', uid: 5c2e0c2c-1d9b-41a5-b8b8-b3ee64f4b8c0}
      startedAt: '2026-12-28T07:54:19.809647Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:18.825490Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:19.119070Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-28T07:54:19.518497Z', state: Failed, step: 2}
    writer: 60323c88090871d1
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:54:15.957454Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:18.595944Z'
    title: Approved
    type: sign
  uid: a6f0b127-e7dc-4bd5-881d-240e3ada02f9
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:53:48Z', generation: 2, name: back, namespace: steps, uid: 60b69710-995a-4fd6-91d1-cf640bd81ee2}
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
    plan: sha256:7b9300f09560b05a79463a035b3520a20ab4af6c0ae31dcb2a49e51154cbe74a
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
  approvedAt: '2026-12-28T07:53:51.569819Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-28T07:53:53.483608Z', startedAt: '2026-12-28T07:53:51.601403Z', transient: false}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:48.899023Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:51.569819Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:53.513757Z', message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:53:53.513757Z', message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:53:53.540998Z', message: 'ConfigMap countersign-system/countersign-knowledge-30, key 60b69710-995a-4fd6-91d1-cf640bd81ee2', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:53:53.540998Z', state: Done}
  knowledge: {entry: 60b69710-995a-4fd6-91d1-cf640bd81ee2, location: 'ConfigMap countersign-system/countersign-knowledge-30, key 60b69710-995a-4fd6-91d1-cf640bd81ee2', store: configmap}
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
    digest: sha256:7b9300f09560b05a79463a035b3520a20ab4af6c0ae31dcb2a49e51154cbe74a
    plannedAt: '2026-12-28T07:53:48.899023Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2053', uid: 8a49911b-7915-4f5c-9a42-93a392530de2}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2062', uid: 6866ccd1-28a5-440e-9c5d-2f316e2feb2b}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '2063', uid: d0d9ff21-4f23-4f9f-acf0-5f36fa8c1445}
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
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b}
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 60b69710-995a-4fd6-91d1-cf640bd81ee2.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2124', uid: 6866ccd1-28a5-440e-9c5d-2f316e2feb2b}
      startedAt: '2026-12-28T07:53:52.617209Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 60b69710-995a-4fd6-91d1-cf640bd81ee2.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2107', uid: 8a49911b-7915-4f5c-9a42-93a392530de2}
      startedAt: '2026-12-28T07:53:52.722842Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:53:51.756979Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:53:52.164975Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-28T07:53:52.449986Z', state: Failed, step: 2}
    writer: ae1242b886a4ae31
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1882
    message: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.'
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:53:48.899023Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:51.569819Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: '2 workloads have recovered. Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', status: error, time: '2026-12-28T07:53:53.513757Z', title: Failed, type: exec}
  uid: 60b69710-995a-4fd6-91d1-cf640bd81ee2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:53:55Z'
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
    time: '2026-12-28T07:53:58Z'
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
    time: '2026-12-28T07:53:55Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:53:59Z'
  name: before-2
  namespace: steps
  uid: 29d00328-7b3c-43e4-8799-77db60f42174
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
    plan: sha256:2aed169de4efb3a5e3b3a24a793255bb2037439dd7b3f291ec4ebb1437f09bb6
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
  approvedAt: '2026-12-28T07:53:59.022112Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:55.968939Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:59.022112Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:59.281160Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:2aed169de4efb3a5e3b3a24a793255bb2037439dd7b3f291ec4ebb1437f09bb6
    plannedAt: '2026-12-28T07:53:55.968939Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '1905', uid: 31fd3c04-dcda-486b-a941-12cbffc44f30}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '1971', uid: d6f2e646-9d53-4ec0-9c0b-444e13473adc}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '1960', uid: 7d4f90da-0437-4c73-b46f-a0702dce171c}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:53:59.281042Z', state: Succeeded, step: 0, verified: true}
    - {startedAt: '2026-12-28T07:53:59.646191Z', state: Started, step: 1}
    writer: 58a77f505ab2a8a4
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:53:55.968939Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:59.022112Z'
    title: Approved
    type: sign
  uid: 29d00328-7b3c-43e4-8799-77db60f42174
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:09Z'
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
    time: '2026-12-28T07:54:11Z'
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
    time: '2026-12-28T07:54:09Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:12Z'
  name: before-back
  namespace: steps
  uid: 350167fb-872f-4116-b359-8ed8020ee6f2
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
    plan: sha256:cf5073483b7e395715fa45b848bb72224b050800836feeff757eca321b419212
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
  approvedAt: '2026-12-28T07:54:11.569657Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:09.953131Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:11.569657Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:54:11.922129Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:cf5073483b7e395715fa45b848bb72224b050800836feeff757eca321b419212
    plannedAt: '2026-12-28T07:54:09.953131Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2033', uid: 41bf18fa-f477-415e-a470-ceb8c4e02032}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2034', uid: 418bb3bc-d3d1-4ff7-8f97-c2ecb773ea04}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '2045', uid: a598ad1b-b825-4f68-baba-7cfd3168d8f4}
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
    podSpecs: {Deployment steps/before-back-1: 884a14fd2268fb6b, Deployment steps/before-back-2: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 350167fb-872f-4116-b359-8ed8020ee6f2.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2269', uid: 418bb3bc-d3d1-4ff7-8f97-c2ecb773ea04}
      startedAt: '2026-12-28T07:54:12.792562Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 350167fb-872f-4116-b359-8ed8020ee6f2.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2251', uid: 41bf18fa-f477-415e-a470-ceb8c4e02032}
      startedAt: '2026-12-28T07:54:12.893843Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:11.921968Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:12.300926Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-28T07:54:12.662926Z', state: Failed, step: 2}
    writer: 8a4f0672c23b9849
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:09.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:54:09.953131Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:11.569657Z'
    title: Approved
    type: sign
  uid: 350167fb-872f-4116-b359-8ed8020ee6f2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:54:22Z'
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
    time: '2026-12-28T07:54:24Z'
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
    time: '2026-12-28T07:54:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:54:26Z'
  name: observing
  namespace: steps
  uid: cc55e2d8-6c6e-4ef0-b8c4-85e67903eb08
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
    plan: sha256:6d2b5fd66aa4f651d2f7b638d6b053d791d0a3ad5ab1d695d39066051cfb70aa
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
  approvedAt: '2026-12-28T07:54:24.633398Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:54:22.577279Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:54:24.633398Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:54:25.915132Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:54:25.915132Z', message: 'All steps are applied. Observing until 2026-12-28T08:04:26Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2026-12-28T08:04:26Z.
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
    digest: sha256:6d2b5fd66aa4f651d2f7b638d6b053d791d0a3ad5ab1d695d39066051cfb70aa
    plannedAt: '2026-12-28T07:54:22.577279Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '2011', uid: 3e584610-b932-4f51-a000-2ab570663c5a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '2028', uid: a1c4f68d-9b16-4543-a9f3-55ff4fd72c66}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '2035', uid: 7bb8f10f-ff76-4500-8cad-ec15e718f039}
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
    observedSince: '2026-12-28T07:54:26.161818Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:24.839214Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:25.359718Z', state: Succeeded, step: 1, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:54:25.739785Z', state: Succeeded, step: 2, verified: true}
    writer: f343534274c0a714
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:54:22.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:54:22.577279Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:54:24.633398Z'
    title: Approved
    type: sign
  uid: cc55e2d8-6c6e-4ef0-b8c4-85e67903eb08
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:53:42Z'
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
    time: '2026-12-28T07:53:45Z'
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
    time: '2026-12-28T07:53:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:53:45Z'
  name: pending
  namespace: steps
  uid: 3fd6cec7-18bd-48a0-8ac8-08f614a315a1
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
    plan: sha256:2e37a7b432637c1f01f5187b03dbf1e73ffb32599f95bdd5fb198eb1aa7fefcd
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
  - {lastTransitionTime: '2026-12-28T07:53:42.556819Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:42.556819Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:2e37a7b432637c1f01f5187b03dbf1e73ffb32599f95bdd5fb198eb1aa7fefcd
    plannedAt: '2026-12-28T07:53:42.556819Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '1903', uid: 0ad6203e-b116-4724-b9bb-0c00f6442ce8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-1, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '1917', uid: 415585e2-94e1-4e42-b681-92eb31e8359e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-2, namespace: steps}
        type: Scale
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '1944', uid: 2929a3ca-6980-452d-a491-73366f905995}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:53:42.556819Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:45.580977Z'
    title: Approvals 1/2
    type: sign
  uid: 3fd6cec7-18bd-48a0-8ac8-08f614a315a1
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:51:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: 453923f7-2025-46ed-8171-e8219e48def0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 4ce5a3be-3f35-464d-893f-a1fb643bd53f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:51:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: 1e8fbe6c-ab68-47c8-9793-8170f88cf0fc
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-approver-critical, namespace: held, uid: 73a578bf-a6a0-4fb3-aba7-4144bf70244e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-approver-high, namespace: held, uid: 18399d38-0849-4fef-b216-b92934a00663}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-approver-low, namespace: held, uid: 031504ad-e5bf-4220-9427-78bdcce608e1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-approver-medium, namespace: held, uid: a13188c4-3e09-45b5-b312-b4c7da7f172c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-gitops-signer, namespace: held, uid: 889754ed-53d6-448c-ad3c-34013d109084}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-proposer, namespace: held, uid: c1421a39-a1c6-419c-ae2d-bbf587a36747}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-countersign-viewer, namespace: held, uid: 4fae78ac-71ae-492b-a873-ad3eefc8171f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:30Z', name: test-users-view, namespace: held, uid: b67729cb-6810-491d-938a-d31ecf732bcf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: d7a5cbd3-d89f-41b0-89f4-f705255fe70a.0, countersign.dev/hold: "spec/replicas\t1\t2\t2026-12-29T07:51:37Z\td7a5cbd3-d89f-41b0-89f4-f705255fe70a", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:51:32Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 43fb868f-00bf-4912-8c8c-c8651669461c}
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
    time: '2026-12-28T07:51:32Z'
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
    time: '2026-12-28T07:51:38Z'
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
    time: '2026-12-28T07:51:38Z'
  name: web
  namespace: held
  uid: 43fb868f-00bf-4912-8c8c-c8651669461c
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
  - {lastTransitionTime: '2026-12-28T07:51:32Z', lastUpdateTime: '2026-12-28T07:51:32Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:51:38Z', lastUpdateTime: '2026-12-28T07:51:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:51:34Z', generation: 2, name: hold, namespace: held, uid: d7a5cbd3-d89f-41b0-89f4-f705255fe70a}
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
    plan: sha256:96a51090536d191b7e85dd35bcdafe43fd88494b6e39e6342cffc7cf0b7c62c5
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:51:37.937573Z'
  attempts:
  - {finishedAt: '2026-12-28T07:51:58.638679Z', startedAt: '2026-12-28T07:51:38.167067Z'}
  conditions:
  - {lastTransitionTime: '2026-12-28T07:51:34.934198Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:51:37.937573Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:51:38.494626Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:51:58.692601Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:51:58.692601Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:51:58.692601Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-28T07:51:58.692601Z', state: Pending}
    knowledge: {since: '2026-12-28T07:51:58.738284Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:51:58.692601Z', state: Skipped}
    revert-check: {since: '2026-12-28T07:51:58.692601Z', state: Pending}
  hold:
    message: The change is held until 2026-12-29T07:51:37Z.
    objects:
    - {state: Held, step: 0}
    state: Held
    until: '2026-12-29T07:51:37.000000Z'
  knowledge: {entry: d7a5cbd3-d89f-41b0-89f4-f705255fe70a, location: 'ConfigMap countersign-system/countersign-knowledge-29, key d7a5cbd3-d89f-41b0-89f4-f705255fe70a', store: configmap}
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
    digest: sha256:96a51090536d191b7e85dd35bcdafe43fd88494b6e39e6342cffc7cf0b7c62c5
    managedBy: [Flux]
    plannedAt: '2026-12-28T07:51:34.934198Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1196', uid: 43fb868f-00bf-4912-8c8c-c8651669461c}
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
    observedSince: '2026-12-28T07:51:38.621675Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:51:38.215769Z', state: Succeeded, step: 0, verified: true}
    writer: 12285ceffa1359c4
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20472
    message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:51:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2026-12-28T07:51:34.934198Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:51:37.937573Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20472 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-28T07:51:58.692601Z', title: Executed, type: exec}
  uid: d7a5cbd3-d89f-41b0-89f4-f705255fe70a
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:52:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: 49ef42e2-8ad7-478e-b555-3d93c8aff49f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 31519f5c-a385-43ef-b7c6-2eb32d539227
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: ec2d8434-3a64-46f7-824d-e0f10d9999fd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: a2331a4e-0d9f-4e21-b6f4-b7daaeb87962}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: 2d7b1eba-e5e4-4efc-8fff-40c7ec8ba3f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: 2813f2b8-dd1f-4043-9aec-23fabf9134cc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: ceea01e5-6379-484f-bb19-f8f9400701a8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: f3b7d014-9972-4bdf-8ab1-d9bb1583414d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: 24a8dc78-b57a-4bd6-872c-f0feb1b7a97f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: 82a6b586-5ebe-49d9-965d-3d684c3fd045}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:51:58Z', name: test-users-view, namespace: held-client-side, uid: 00b1ee16-5cdc-4df7-94a7-e5013288d21d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fe80613f-7af6-4ae4-9e79-d3aec023ab73.1, countersign.dev/hold: "spec/replicas\t1\t2\t2026-12-29T07:52:06Z\tfe80613f-7af6-4ae4-9e79-d3aec023ab73\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2026-12-29T07:52:06Z\tfe80613f-7af6-4ae4-9e79-d3aec023ab73", deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2026-12-28T07:52:01Z'
  generation: 4
  labels: {app: web, countersign.dev/held: bf468892-f12a-464c-9996-932ae429ff7f}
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
    time: '2026-12-28T07:52:07Z'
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
    time: '2026-12-28T07:52:29Z'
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
    time: '2026-12-28T07:52:29Z'
  name: web
  namespace: held-client-side
  uid: bf468892-f12a-464c-9996-932ae429ff7f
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
  - {lastTransitionTime: '2026-12-28T07:52:07Z', lastUpdateTime: '2026-12-28T07:52:07Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:01Z', lastUpdateTime: '2026-12-28T07:52:07Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 4
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:52:04Z', generation: 2, name: hold, namespace: held-client-side, uid: fe80613f-7af6-4ae4-9e79-d3aec023ab73}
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
    plan: sha256:6977f98c83b369a3798da519356b8f88fc2a9cb196904e38d95145eea165e804
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:52:06.679377Z'
  attempts:
  - {finishedAt: '2026-12-28T07:52:28.129689Z', startedAt: '2026-12-28T07:52:06.758810Z'}
  conditions:
  - {lastTransitionTime: '2026-12-28T07:52:04.195836Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:52:06.679377Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:52:07.518713Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:52:28.167092Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-28T07:52:28.167092Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:52:28.167092Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-28T07:52:28.167092Z', state: Pending}
    knowledge: {since: '2026-12-28T07:52:28.200861Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:52:28.167092Z', state: Skipped}
    revert-check: {since: '2026-12-28T07:52:28.167092Z', state: Pending}
  hold:
    message: The change is held until 2026-12-29T07:52:06Z.
    objects:
    - {state: Held, step: 0}
    state: Held
    until: '2026-12-29T07:52:06.000000Z'
  knowledge: {entry: fe80613f-7af6-4ae4-9e79-d3aec023ab73, location: 'ConfigMap countersign-system/countersign-knowledge-00, key fe80613f-7af6-4ae4-9e79-d3aec023ab73', store: configmap}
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
    digest: sha256:6977f98c83b369a3798da519356b8f88fc2a9cb196904e38d95145eea165e804
    managedBy: [Argo CD]
    plannedAt: '2026-12-28T07:52:04.195836Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side, uid: 00000000-0000-0000-0000-000000000000}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held-client-side/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1273', uid: bf468892-f12a-464c-9996-932ae429ff7f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
    - allChanges: []
      changes:
      - {after: new, before: old, field: 'spec.template.spec.containers[main].env[QUEUE].value'}
      deletes: []
      effect: sha256:b7d69d0f7bc2e028438fbbe98a051bf309534ffae3be7bd1728abfb976015840
      format: 3
      operation:
        setEnv:
          set: {QUEUE: new}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
      pods: 2
      risk: medium
      serverWarnings: []
      summary: Set QUEUE in all containers of Deployment held-client-side/web (2 pods)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1273', uid: bf468892-f12a-464c-9996-932ae429ff7f}
      undo:
        setEnv:
          container: main
          set: {QUEUE: old}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
    summary: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)'
    warnings: ['Countersign may not notice when Git has this change, and would then hold back a revert of that commit. After the merge, end the hold: kubectl countersign release held-client-side/hold']
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 20s: The change is still in effect.'
    observedSince: '2026-12-28T07:52:08.098567Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:52:07.068120Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:52:07.369399Z', state: Succeeded, step: 1, verified: true}
    writer: d0f15f40d6caee44
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 21371
    message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:52:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2026-12-28T07:52:04.195836Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:52:06.679377Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 21371 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-28T07:52:28.167092Z', title: Executed, type: exec}
  uid: fe80613f-7af6-4ae4-9e79-d3aec023ab73
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-28T07:52:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: e3353704-ce26-410b-9fd6-7e92949964f7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: 5a82347f-dcbc-4efc-bcb0-1a097051cb1c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: e7a5f9dc-fbb9-4805-b303-e6e683b97055
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:31Z', name: countersign-relay-low, namespace: chat, uid: 9458e4af-9033-4971-840d-abf269ed98d6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:31Z', name: countersign-relay-medium, namespace: chat, uid: b2fe9261-2330-4bbc-9f2f-7e9dfc50e700}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-approver-critical, namespace: chat, uid: 203115dd-fc39-4a42-9f69-7c0f1aa8b116}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-approver-high, namespace: chat, uid: 7f52035f-1725-4816-bf6c-e479f18eb679}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-approver-low, namespace: chat, uid: 24b7c10e-1bdd-4282-bffd-86652e957b11}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-approver-medium, namespace: chat, uid: cab03c49-cdce-430d-a6f4-f647f460cc5a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: b31b82fb-ef37-41bd-90f3-2bfcfa99abf0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-proposer, namespace: chat, uid: 5c646cd1-a043-47a7-a304-8aec78f89c92}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-countersign-viewer, namespace: chat, uid: 0b95716f-10d7-4aef-81ff-798a369b7528}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:29Z', name: test-users-view, namespace: chat, uid: 985644a0-24d8-4587-a0e0-56d0cbbefaef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:52:29Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: 9fd2cfa7-3455-404d-8c12-408414b8661b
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
  - {lastTransitionTime: '2026-12-28T07:52:29Z', lastUpdateTime: '2026-12-28T07:52:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:29Z', lastUpdateTime: '2026-12-28T07:52:29Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:52:33Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:52:33Z'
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
    time: '2026-12-28T07:52:33Z'
  name: unsigned
  namespace: chat
  uid: 9c72b380-d960-4de7-bc91-2d7ad2ff0bed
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
  - {lastTransitionTime: '2026-12-28T07:52:33.710924Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:52:33.710924Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:e836020a7ab6425dea9ac29720e4143cf4be45e5b1ec7ca5503f1baa46289fd6
    plannedAt: '2026-12-28T07:52:33.710924Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1389', uid: 9fd2cfa7-3455-404d-8c12-408414b8661b}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:52:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:52:33.710924Z', title: Planned, type: plan}
  uid: 9c72b380-d960-4de7-bc91-2d7ad2ff0bed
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
  creationTimestamp: '2026-12-28T07:52:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 2d6b2ac8-49bf-4ea2-8057-7ec3b7b936c7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: 82518cbb-ae96-48bf-b85b-3aca90f12ba2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: 48366649-146b-4604-88fc-b1786b623076
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:52:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: 9a58899d-82f0-43b3-9a5a-e4c88a2b0bbe
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-approver-critical, namespace: waits, uid: c8d16483-d795-480a-9c74-322c284d0cb4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-approver-high, namespace: waits, uid: 7522b470-7101-44d1-801d-111e6aaaa74c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-approver-low, namespace: waits, uid: 10115385-f9af-46e0-894c-03a2ff3b46e5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-approver-medium, namespace: waits, uid: 89bf38f3-78a4-4ec0-ba69-4f16afbbdb26}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: cbf1fb97-ef84-460b-8a40-35e9a6f5a0ab}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-proposer, namespace: waits, uid: 439ca2c8-9cbe-46a0-9402-9951f6af7215}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-countersign-viewer, namespace: waits, uid: f86d34a3-9c09-45c5-a58c-83a101ddc322}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:52:44Z', name: test-users-view, namespace: waits, uid: cb602365-8382-4694-8cd0-4d334a31b503}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 1a850980-3405-417f-a4f5-091f5cafcc96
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: 5ee5ff5e-4054-4e99-939c-28cf4c8bceb5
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 8bf98e0b-5544-457c-8b98-41b3203b27a3.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 2e578bfb-8732-4417-b569-2f271b0996b4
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:53:10Z', lastUpdateTime: '2026-12-28T07:53:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: 8ebbe87d-fc5c-4655-be10-b95c65312ed7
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f65f5523-9742-4fc5-8bdf-53fe22edbe3f.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 0f73acda-8c0a-4ab9-9575-8f812a744498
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-28T07:53:03Z', lastUpdateTime: '2026-12-28T07:53:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-28T07:52:44Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: bdfdc82f-21df-4526-bb6b-1f8870813ac7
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
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:52:44Z', lastUpdateTime: '2026-12-28T07:52:44Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:52:52Z'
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
    time: '2026-12-28T07:52:56Z'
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
    time: '2026-12-28T07:52:52Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:52:56Z'
  name: pending
  namespace: waits
  uid: 6fd9c4ac-e5af-4809-bb05-00a52a78339d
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
    plan: sha256:e2116bfc3661da81cc5783fa647b0c395abecffcd62bcc43164df99c4045d653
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
  - {lastTransitionTime: '2026-12-28T07:52:52.893428Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:52:52.893428Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:e2116bfc3661da81cc5783fa647b0c395abecffcd62bcc43164df99c4045d653
    plannedAt: '2026-12-28T07:52:52.893428Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.4.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.4.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.4.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000004}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '1483', uid: 1a850980-3405-417f-a4f5-091f5cafcc96}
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
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '1469', uid: 5ee5ff5e-4054-4e99-939c-28cf4c8bceb5}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:52:52.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2026-12-28T07:52:52.893428Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-28T07:52:56.858645Z'
    title: Approvals 1/2
    type: sign
  uid: 6fd9c4ac-e5af-4809-bb05-00a52a78339d
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:53:07Z'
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
    time: '2026-12-28T07:53:09Z'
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
    time: '2026-12-28T07:53:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:53:13Z'
  name: suspended
  namespace: waits
  uid: 8bf98e0b-5544-457c-8b98-41b3203b27a3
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
    plan: sha256:a1e9d16f3dff829db92aca998c62fc75ec155d20d2ade19c378e179d94464e19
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
  approvedAt: '2026-12-28T07:53:09.949280Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:07.394944Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:09.949280Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:10.115740Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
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
    digest: sha256:a1e9d16f3dff829db92aca998c62fc75ec155d20d2ade19c378e179d94464e19
    plannedAt: '2026-12-28T07:53:07.394944Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.4.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.4.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.4.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000004}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '1502', uid: 2e578bfb-8732-4417-b569-2f271b0996b4}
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
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '1500', uid: 8ebbe87d-fc5c-4655-be10-b95c65312ed7}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:53:10.115551Z', state: Succeeded, step: 0, verified: true, waited: 2}
    writer: 4f8cb594b46d245a
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:07.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2026-12-28T07:53:07.394944Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:09.949280Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2026-12-28T07:53:13.610045Z', title: Suspended, type: exec}
  uid: 8bf98e0b-5544-457c-8b98-41b3203b27a3
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:53:01Z'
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
    time: '2026-12-28T07:53:03Z'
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
    time: '2026-12-28T07:53:01Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:53:03Z'
  name: waiting
  namespace: waits
  uid: f65f5523-9742-4fc5-8bdf-53fe22edbe3f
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
    plan: sha256:eb12b21c1e58ac41159c3e70c0b4ca9d4af262abbe0241b6f76afe40b98a770b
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
  approvedAt: '2026-12-28T07:53:03.536404Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:01.438191Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:03.536404Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:03.641251Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-28T08:07:03Z at most.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-28T08:07:03Z at most.'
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
    digest: sha256:eb12b21c1e58ac41159c3e70c0b4ca9d4af262abbe0241b6f76afe40b98a770b
    plannedAt: '2026-12-28T07:53:01.438191Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.4.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.4.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.4.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000004}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '1492', uid: 0f73acda-8c0a-4ab9-9575-8f812a744498}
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
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '1501', uid: bdfdc82f-21df-4526-bb6b-1f8870813ac7}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-28T07:53:03.641136Z', state: Succeeded, step: 0, verified: true, waitingSince: '2026-12-28T07:53:03.874989Z'}
    writer: 74ca17f5fe99e978
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2026-12-28T07:53:01.438191Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:03.536404Z'
    title: Approved
    type: sign
  uid: f65f5523-9742-4fc5-8bdf-53fe22edbe3f
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2026-12-28T07:52:49Z', name: pending, namespace: waits, uid: 5d6dd08d-9697-41d4-88b8-57f2ac60736a}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2026-12-28T07:52:49Z', name: waiting, namespace: waits, uid: 149ebc70-e155-46df-820c-10f5224f7ff3}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2026-12-28T07:53:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: 3b27c8d2-5f76-4b9c-acde-bc714d05d6a7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:53:17Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: 650dde68-860b-4b54-8c03-d1c07668d504
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:53:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: b9efbce9-758c-4544-b9ea-b8018713f8fc
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-28T07:53:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: beaf1e2d-1399-43c4-94a4-f3ab6a7ae613
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-approver-critical, namespace: copies, uid: d6f14bef-b202-496b-95c7-8a3d8ca7d09f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-approver-high, namespace: copies, uid: 077e834e-b22a-4bc6-b4d5-07ec8ad1c895}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-approver-low, namespace: copies, uid: 4941891c-8e4a-499d-9694-03f30f2912a5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-approver-medium, namespace: copies, uid: fd7f1817-8bf3-4772-95f3-a8ea9cfc9157}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: b09a8dcb-662c-4a0f-bd35-e1b3f1273f2c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-proposer, namespace: copies, uid: f575a546-915e-4cbb-9ef3-3c4d9c980ab9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-countersign-viewer, namespace: copies, uid: 12720326-d6c6-4e53-8afc-4d243a005d73}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-28T07:53:13Z', name: test-users-view, namespace: copies, uid: ebcc340b-97ba-4899-b697-9fceabccc357}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-28T07:53:13Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 0532f6d6-3294-4a10-964d-734fcefbed80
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
  - {lastTransitionTime: '2026-12-28T07:53:14Z', lastUpdateTime: '2026-12-28T07:53:14Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:14Z', lastUpdateTime: '2026-12-28T07:53:14Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-28T07:53:13Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: 8972316d-e832-4101-885e-d502c06707de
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-28T07:53:31.361518Z'}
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
  - {lastTransitionTime: '2026-12-28T07:53:14Z', lastUpdateTime: '2026-12-28T07:53:14Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:13Z', lastUpdateTime: '2026-12-28T07:53:31Z', message: ReplicaSet "rolling-back-57ddf95965" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 721908f5-06a6-4e7e-a99b-731ec2335717.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-28T07:53:13Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: 0678b967-72ce-43eb-b794-86c0b65ac559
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-28T07:53:23.067165Z'}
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
  - {lastTransitionTime: '2026-12-28T07:53:14Z', lastUpdateTime: '2026-12-28T07:53:14Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-28T07:53:13Z', lastUpdateTime: '2026-12-28T07:53:23Z', message: ReplicaSet "succeeded-5cb45d7f9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-28T07:53:28Z'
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
    time: '2026-12-28T07:53:31Z'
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
    time: '2026-12-28T07:53:28Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-28T07:53:32Z'
  name: rolling-back
  namespace: copies
  uid: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1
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
    plan: sha256:d776727cf311cbe2f48fae2d5d6c0bcd0282ed6adb47fc0c099d2eeb6ab19a60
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
  approvedAt: '2026-12-28T07:53:31.361518Z'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:28.875868Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:31.361518Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:31.548870Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool; this cannot be undone.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:d776727cf311cbe2f48fae2d5d6c0bcd0282ed6adb47fc0c099d2eeb6ab19a60
    plannedAt: '2026-12-28T07:53:28.875868Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.4.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.4.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.4.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000004}
    - allChanges: []
      changes:
      - {after: new, before: (hidden) version 1653, field: data.pool}
      deletes: []
      effect: sha256:dfa78ff51a4994e3673e5237bed7bd29da04c17621110975e71510c29dfa97b7
      format: 4
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/rolling-back: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1653', uid: 4a8bca21-d862-41f1-8958-dab82db536c8}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-41e5864d-d0d9-4559-8ebf-6e8b35dd01a1-1}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
    - allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 4
      operation:
        target: {kind: Deployment, name: rolling-back, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/rolling-back (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '1741', uid: 8972316d-e832-4101-885e-d502c06707de}
    - allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 4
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '1643', uid: 0532f6d6-3294-4a10-964d-734fcefbed80}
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
    podSpecs: {Deployment copies/rolling-back: 29c58dab6fc6f046}
    rollback:
    - reversal:
        changes:
        - {after: (hidden), before: (hidden), field: data.pool}
        effect: sha256:47234f4c14bd8e5c24eac2345dda8ea2057078c55b0d9e4f0b2c7472d2b7f323
        target: {apiVersion: v1, executed: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1754', uid: 4a8bca21-d862-41f1-8958-dab82db536c8}
      startedAt: '2026-12-28T07:53:31.997854Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: b184190b-627e-453d-85fa-84615226d8ee, startedAt: '2026-12-28T07:53:31.548746Z', state: Succeeded, step: 0}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-28T07:53:31.669100Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-28T07:53:31.901853Z', state: Failed, step: 2}
    writer: e5f804c36611bc3e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:28.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-28T07:53:28.875868Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:31.361518Z'
    title: Approved
    type: sign
  uid: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-28T07:53:20Z', generation: 2, name: succeeded, namespace: copies, uid: 721908f5-06a6-4e7e-a99b-731ec2335717}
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
    plan: sha256:2cf82893174448bfea801492f5d78a98dc038c6771b51b33002b96a8bf48022a
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-28T07:53:23.067165Z'
  attempts:
  - {finishedAt: '2026-12-28T07:53:24.817152Z', startedAt: '2026-12-28T07:53:23.170630Z'}
  completedOn: '2026-12-28'
  conditions:
  - {lastTransitionTime: '2026-12-28T07:53:20.769341Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-28T07:53:23.067165Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-28T07:53:23.550345Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-28T07:53:24.856853Z', message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-28T07:53:24.912948Z', message: 'ConfigMap countersign-system/countersign-knowledge-11, key 721908f5-06a6-4e7e-a99b-731ec2335717', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-28T07:53:24.912948Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-28T07:53:24.856853Z', state: Skipped}
  knowledge: {entry: 721908f5-06a6-4e7e-a99b-731ec2335717, location: 'ConfigMap countersign-system/countersign-knowledge-11, key 721908f5-06a6-4e7e-a99b-731ec2335717', store: configmap}
  message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
  missingSignatures: []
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
    digest: sha256:2cf82893174448bfea801492f5d78a98dc038c6771b51b33002b96a8bf48022a
    plannedAt: '2026-12-28T07:53:20.769341Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.4.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.4.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.4.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000004}
    - allChanges: []
      changes:
      - {after: new, before: (hidden) version 1652, field: data.pool}
      deletes: []
      effect: sha256:f1fed37935d21996a4dfc6c0147821a6c74a816824311d69a43c7688ef2defb3
      format: 4
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/succeeded: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '1652', uid: 97fb406b-218d-4e52-9a6d-3aab2efb9abf}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-721908f5-06a6-4e7e-a99b-731ec2335717-1}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
    - allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 4
      operation:
        target: {kind: Deployment, name: succeeded, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/succeeded (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '1676', uid: 0678b967-72ce-43eb-b794-86c0b65ac559}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
    observedSince: '2026-12-28T07:53:23.782461Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: 0aa3be58-f2f4-448d-8058-27f50d458259, startedAt: '2026-12-28T07:53:23.290135Z', state: Succeeded, step: 0}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-28T07:53:23.486166Z', state: Succeeded, step: 1, verified: true}
    writer: 14cd286f0c124384
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1647
    message: 'All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:53:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2026-12-28T07:53:20.769341Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-28T07:53:23.067165Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1647 ms. All 2 steps succeeded. Applied, not verified: step 1. Observed for 1s: Deployment copies/succeeded is available, without new restarts.', status: success, time: '2026-12-28T07:53:24.856853Z', title: Executed, type: exec}
  uid: 721908f5-06a6-4e7e-a99b-731ec2335717
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:53:31Z'
  name: countersign-41e5864d-d0d9-4559-8ebf-6e8b35dd01a1-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1}
  uid: b184190b-627e-453d-85fa-84615226d8ee
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-28T07:53:23Z'
  name: countersign-721908f5-06a6-4e7e-a99b-731ec2335717-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 721908f5-06a6-4e7e-a99b-731ec2335717}
  uid: 0aa3be58-f2f4-448d-8058-27f50d458259
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 41e5864d-d0d9-4559-8ebf-6e8b35dd01a1.0}
  creationTimestamp: '2026-12-28T07:53:18Z'
  name: rolling-back
  namespace: copies
  uid: 4a8bca21-d862-41f1-8958-dab82db536c8
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 721908f5-06a6-4e7e-a99b-731ec2335717.0}
  creationTimestamp: '2026-12-28T07:53:18Z'
  name: succeeded
  namespace: copies
  uid: 97fb406b-218d-4e52-9a6d-3aab2efb9abf
