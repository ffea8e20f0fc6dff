apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:36:10Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: abb3a4be-dbaf-4434-9014-9ad233a5b1c7
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:36:33Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 702ce16d-1f64-4863-8013-50c7e783c101
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2026-12-26T10:36:50Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: f60c51a0-f6cd-4e01-a206-0f673a6b32fe
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:36:51Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: b6f059d3-5be0-4c98-8b3f-162edba9e932
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:36:53Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 78c078b5-7f3f-4d47-a469-08d89975e3cc
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:38:08Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: a5c1965a-f817-472a-8a2c-1fef3a375dd7
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:35:45Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: b9d78777-0274-4015-86eb-ca6c800ce2de
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:37:36Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: 8416c9a9-273a-4d50-a47d-fb95f27012de
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:37:01Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: b7494fca-bfa2-4da3-9791-548840317d3c
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-26T10:37:26Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: c106444b-eeda-462e-9bfc-6836d7ba7183
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-26T10:36:13Z', generation: 1, name: done-undo-alone, uid: e3f690e6-1e43-46f4-a72a-716a002a0785}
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
  - {lastTransitionTime: '2026-12-26T10:36:13.463351Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-26T10:36:37Z', generation: 1, name: open-day, uid: b69419da-f2d9-4d57-a048-63b29b50299c}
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
  - {lastTransitionTime: '2026-12-26T10:36:37.682985Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-26T10:36:37Z', generation: 1, name: open-night, uid: 0c71304a-87df-4391-ad63-583ae5f90cd8}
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
  - {lastTransitionTime: '2026-12-26T10:36:37.777996Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-26T10:36:37Z', generation: 1, name: open-two, uid: dc89438f-700f-457f-9e6d-f1460b0d7580}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:37.562098Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-26T10:37:42Z', generation: 1, name: steps-steps, uid: d92a606e-4a8d-4905-b2c2-c761be53efcb}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:42.743011Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-26T10:37:35Z', generateName: slack-, generation: 1, name: slack-4wm62, uid: 59f33d34-ed57-4325-b6f6-1263a66465aa}
spec:
  codeHash: 3412cfc7d4d551352f667aeb971dab7a5bdcabb2e612045237f91dad2657d5ea
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-26T10:37:36Z', generateName: telegram-, generation: 1, name: telegram-swqnp, uid: ca0e2786-05c8-4f26-9015-708232f9299e}
spec:
  codeHash: 8d654580f06026ff7a3dbf7247d47762346482e094de42d212dd7cb5a604db33
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {adfd1c44-ad6f-4d93-8910-aa492f698a68: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2026-12-26T10:35:47.000000Z", "id": "adfd1c44-ad6f-4d93-8910-aa492f698a68", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:35:47Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: 058ee929-8e05-431f-a707-855e4c258133
---
apiVersion: v1
data: {3a87341c-84ce-4c3a-982e-5df97fd1b127: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2026-12-26T10:36:33.000000Z", "id": "3a87341c-84ce-4c3a-982e-5df97fd1b127", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:36:33Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-02
  namespace: countersign-system
  uid: 688f0c9c-b6d3-4370-a21c-a1ce2904a547
---
apiVersion: v1
data: {784f3049-9dae-4209-85b4-fa47d42c89e2: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (784f3049-9dae-4209-85b4-fa47d42c89e2)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.\n\n## Description\n\nno description", "createdAt": "2026-12-26T10:37:50.479636Z", "createdBy": "approval_execution",
    "id": "784f3049-9dae-4209-85b4-fa47d42c89e2", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', 784f3049-9dae-4209-85b4-fa47d42c89e2.execution: '{"disposition": "human_approved", "durationSeconds": 1.05, "error": "Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "finishedAt": "2026-12-26T10:37:50.475764Z", "id": "784f3049-9dae-4209-85b4-fa47d42c89e2", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 784f3049-9dae-4209-85b4-fa47d42c89e2.timeline-91ad1e657b1e7daa8d303f88: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-26T10:37:47.000000Z",
    "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2026-12-26T10:37:47.393009Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:37:49.373395Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.", "status": "error", "time": "2026-12-26T10:37:50.475945Z", "title": "Failed", "type": "exec"}]}', a89a8047-7bf6-4cc7-803c-7bda44cc3f31: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**:
    general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (a89a8047-7bf6-4cc7-803c-7bda44cc3f31)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n\n## Description\n\nno description", "createdAt": "2026-12-26T10:37:26.440513Z", "createdBy": "approval_execution", "id": "a89a8047-7bf6-4cc7-803c-7bda44cc3f31", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', a89a8047-7bf6-4cc7-803c-7bda44cc3f31.execution: '{"disposition":
    "human_approved", "durationSeconds": 20.28, "finishedAt": "2026-12-26T10:37:26.439505Z", "id": "a89a8047-7bf6-4cc7-803c-7bda44cc3f31", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', a89a8047-7bf6-4cc7-803c-7bda44cc3f31.timeline-a0086f2b5ff347041e84ce5e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-26T10:37:04.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2026-12-26T10:37:04.302355Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:37:06.139224Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor",
    "description": "Deployment/web @ held, 20280 ms. Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.", "status": "success", "time": "2026-12-26T10:37:26.439625Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:37:26Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-05
  namespace: countersign-system
  uid: 3fc637e1-6d4e-4dab-b001-0c0515cc2975
---
apiVersion: v1
data: {3a87341c-84ce-4c3a-982e-5df97fd1b127: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2026-12-26T10:36:33.628175Z", "createdBy": "approval_execution", "id": "3a87341c-84ce-4c3a-982e-5df97fd1b127", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:36:33Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-06
  namespace: countersign-system
  uid: 05c40937-3cc2-4303-a8db-afbd1579cf31
---
apiVersion: v1
data: {adfd1c44-ad6f-4d93-8910-aa492f698a68: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-26T10:35:50.582505Z", "createdBy": "approval_execution", "id": "adfd1c44-ad6f-4d93-8910-aa492f698a68", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:35:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-12
  namespace: countersign-system
  uid: c8f8441c-d95a-424f-afac-f5baa439c5ed
---
apiVersion: v1
data: {61023174-be0a-46b8-a9a7-2eb5cfc7a6e3: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (61023174-be0a-46b8-a9a7-2eb5cfc7a6e3)\n\n## Description\n\nno description", "createdAt": "2026-12-26T10:36:27.314319Z", "createdBy": "approval_execution", "id": "61023174-be0a-46b8-a9a7-2eb5cfc7a6e3", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.234, "finishedAt": "2026-12-26T10:36:27.310102Z", "id": "61023174-be0a-46b8-a9a7-2eb5cfc7a6e3", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3.timeline-b6cc746bf5ac0d314e559453: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-26T10:36:25.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2026-12-26T10:36:25.294545Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:36:27.037925Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock
    @ done, 234 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-26T10:36:27.310383Z", "title": "Executed", "type": "exec"}]}', a0fd0e2f-a06f-4875-8c83-ae8746daf0ea: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The API server rejected the change: injected\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (a0fd0e2f-a06f-4875-8c83-ae8746daf0ea)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-26T10:35:55.378451Z", "createdBy": "approval_execution", "id": "a0fd0e2f-a06f-4875-8c83-ae8746daf0ea", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution",
    "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', a0fd0e2f-a06f-4875-8c83-ae8746daf0ea.execution: '{"disposition": "human_approved", "durationSeconds": 0.023, "error": "The API server rejected the change: injected", "finishedAt": "2026-12-26T10:35:55.361500Z", "id": "a0fd0e2f-a06f-4875-8c83-ae8746daf0ea", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', a0fd0e2f-a06f-4875-8c83-ae8746daf0ea.timeline-1abfcc3717d1001964c3497b: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-26T10:35:52.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-26T10:35:52.846064Z", "title": "Planned", "type": "plan"}, {"actor":
    "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:35:55.311145Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected", "status": "error", "time": "2026-12-26T10:35:55.377729Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:35:55Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-16
  namespace: countersign-system
  uid: cd026215-804f-4aaf-9072-3cc3722e2027
---
apiVersion: v1
data: {755a30ba-4012-4ace-a0de-a227ea4462b3: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (755a30ba-4012-4ace-a0de-a227ea4462b3)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2026-12-26T10:36:31.070297Z", "createdBy": "auto_execute", "id": "755a30ba-4012-4ace-a0de-a227ea4462b3", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', 755a30ba-4012-4ace-a0de-a227ea4462b3.execution: '{"disposition":
    "auto_executed", "durationSeconds": 0.287, "finishedAt": "2026-12-26T10:36:31.052152Z", "id": "755a30ba-4012-4ace-a0de-a227ea4462b3", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', 755a30ba-4012-4ace-a0de-a227ea4462b3.timeline-5d8a8b71927b703c6a0986bf: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2026-12-26T10:36:30.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2026-12-26T10:36:30.235747Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2026-12-26T10:36:30.614829Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description":
    "Deployment/web @ done, 287 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-26T10:36:31.058953Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:36:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-24
  namespace: countersign-system
  uid: dea7e67d-6cba-4ef0-9d8e-a1832fb934a1
---
apiVersion: v1
data: {382a9c0b-88e1-4e37-aaea-19a2d59d2e77: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (382a9c0b-88e1-4e37-aaea-19a2d59d2e77)\n\n## Description\n\nno description", "createdAt": "2026-12-26T10:36:17.399122Z", "createdBy": "approval_execution", "id": "382a9c0b-88e1-4e37-aaea-19a2d59d2e77", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 382a9c0b-88e1-4e37-aaea-19a2d59d2e77.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.248, "finishedAt": "2026-12-26T10:36:17.397938Z", "id": "382a9c0b-88e1-4e37-aaea-19a2d59d2e77", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', 382a9c0b-88e1-4e37-aaea-19a2d59d2e77.timeline-4058e722cf5a8d2db399b936: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-26T10:36:15.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2026-12-26T10:36:15.428744Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:36:17.049572Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 248 ms. Scale
    Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-26T10:36:17.398191Z", "title": "Executed", "type": "exec"}]}', f9d15e39-909b-406d-ae9e-33ccdd9844b6: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (f9d15e39-909b-406d-ae9e-33ccdd9844b6)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2026-12-26T10:35:50.399404Z", "createdBy": "approval_execution", "id": "f9d15e39-909b-406d-ae9e-33ccdd9844b6", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED",
    "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}', f9d15e39-909b-406d-ae9e-33ccdd9844b6.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.172, "finishedAt": "2026-12-26T10:35:50.392614Z", "id": "f9d15e39-909b-406d-ae9e-33ccdd9844b6", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', f9d15e39-909b-406d-ae9e-33ccdd9844b6.timeline-569bd9da147c8ced3f8e9275: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2026-12-26T10:35:48.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment
    configmap/web (1 pod)", "status": "success", "time": "2026-12-26T10:35:48.324154Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-26T10:35:50.194906Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 172 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-26T10:35:50.394964Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:35:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-26
  namespace: countersign-system
  uid: 149dd422-396a-4953-9294-110402d13efb
---
apiVersion: v1
data: {00649335-8697-481e-aa4d-356c5675d325: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: 2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (00649335-8697-481e-aa4d-356c5675d325)\n\n## Description\n\nno description", "createdAt": "2026-12-26T10:36:23.151989Z", "createdBy": "approval_execution", "id": "00649335-8697-481e-aa4d-356c5675d325", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type":
    "INCIDENT_CASE"}', 00649335-8697-481e-aa4d-356c5675d325.execution: '{"disposition": "human_approved", "durationSeconds": 0.459, "finishedAt": "2026-12-26T10:36:23.146323Z", "id": "00649335-8697-481e-aa4d-356c5675d325", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', 00649335-8697-481e-aa4d-356c5675d325.timeline-3457ce5e7b62b14528a558f2: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-26T10:36:20.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2026-12-26T10:36:20.210015Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status":
    "success", "time": "2026-12-26T10:36:22.631411Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/cart, tills @ done, 459 ms. 2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-26T10:36:23.149287Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-26T10:36:23Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-31
  namespace: countersign-system
  uid: 1d7093ec-d818-48cd-9189-84ed3d3b7029
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-26T10:36:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: 9e84688a-681a-4f08-9e81-b3adfe121f75
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 7fba3ea6-100f-41d6-920b-44ab33b6a75b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: 466d307e-d7ef-4104-987a-035bf3c083a2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 00649335-8697-481e-aa4d-356c5675d325, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:10Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: d1cf6efa-3a60-428d-8aad-d6076fe7a5cb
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
  - {lastTransitionTime: '2026-12-26T10:36:10Z', lastUpdateTime: '2026-12-26T10:36:10Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:36:22Z', lastUpdateTime: '2026-12-26T10:36:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:10Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: f837b0ea-7c0d-4a90-a9a1-05329a25e114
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
  - {lastTransitionTime: '2026-12-26T10:36:10Z', lastUpdateTime: '2026-12-26T10:36:10Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:36:27Z', lastUpdateTime: '2026-12-26T10:36:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 00649335-8697-481e-aa4d-356c5675d325, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:10Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 394e40ed-09f4-4ff4-aa49-e2feaab3f14e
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
  - {lastTransitionTime: '2026-12-26T10:36:10Z', lastUpdateTime: '2026-12-26T10:36:10Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:36:23Z', lastUpdateTime: '2026-12-26T10:36:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '755a30ba-4012-4ace-a0de-a227ea4462b3,382a9c0b-88e1-4e37-aaea-19a2d59d2e77', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:10Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 071a26a2-e5b8-4502-bfbc-e73d731727bd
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
  - {lastTransitionTime: '2026-12-26T10:36:10Z', lastUpdateTime: '2026-12-26T10:36:10Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:36:17Z', lastUpdateTime: '2026-12-26T10:36:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-26T10:36:33Z', generation: 1, name: inc-2, namespace: done, uid: 3a87341c-84ce-4c3a-982e-5df97fd1b127}
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-26T10:36:33.642767Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: 3a87341c-84ce-4c3a-982e-5df97fd1b127, location: 'ConfigMap countersign-system/countersign-knowledge-06, key 3a87341c-84ce-4c3a-982e-5df97fd1b127', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: 3a87341c-84ce-4c3a-982e-5df97fd1b127
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-26T10:36:33Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: 15dfb9f3-eeab-45d9-804c-b1d056477629}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2026-12-26.'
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:36:33Z'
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
    time: '2026-12-26T10:36:33Z'
  name: open-undo
  namespace: done
  uid: dff619e5-0479-4b5c-a0d7-2b1ac195d796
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
  - {lastTransitionTime: '2026-12-26T10:36:33.264945Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:33.264945Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:6e45e3c499d3054b11d37be389f9123c2c7bcadff56225fe00c8ce65b65489e3
    plannedAt: '2026-12-26T10:36:33.264945Z'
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
      target: {apiVersion: apps/v1, executed: 00649335-8697-481e-aa4d-356c5675d325, kind: Deployment, name: tills, namespace: done, resourceVersion: '825', uid: 394e40ed-09f4-4ff4-aa49-e2feaab3f14e}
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
      target: {apiVersion: apps/v1, executed: 00649335-8697-481e-aa4d-356c5675d325, kind: Deployment, name: cart, namespace: done, resourceVersion: '810', uid: d1cf6efa-3a60-428d-8aad-d6076fe7a5cb}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2026-12-26T10:36:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2026-12-26T10:36:33.264945Z', title: Planned, type: plan}
  uid: dff619e5-0479-4b5c-a0d7-2b1ac195d796
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:36:25Z', generation: 2, name: scaled, namespace: done, uid: 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3}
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
    plan: sha256:5943dc4ec889cac48b1129ad2441b83cfaf27ef5a1b83d6bc4752bf76bb8dbdd
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:36:27.037925Z'
  attempts:
  - {finishedAt: '2026-12-26T10:36:27.310102Z', startedAt: '2026-12-26T10:36:27.075722Z'}
  completedOn: '2026-12-26'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:25.294545Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:27.037925Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:36:27.310383Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:36:27.310383Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:36:27.310383Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:36:27.378288Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-26T10:36:27.378288Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:36:27.310383Z', state: Skipped}
  knowledge: {entry: 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3, location: 'ConfigMap countersign-system/countersign-knowledge-16, key 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3', store: configmap}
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
    digest: sha256:5943dc4ec889cac48b1129ad2441b83cfaf27ef5a1b83d6bc4752bf76bb8dbdd
    plannedAt: '2026-12-26T10:36:25.294545Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '753', uid: f837b0ea-7c0d-4a90-a9a1-05329a25e114}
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
    durationMilliseconds: 234
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2026-12-26T10:36:25.294545Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:36:27.037925Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 234 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-26T10:36:27.310383Z', title: Executed, type: exec}
  uid: 61023174-be0a-46b8-a9a7-2eb5cfc7a6e3
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:36:20Z', generation: 2, name: several, namespace: done, uid: 00649335-8697-481e-aa4d-356c5675d325}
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
    plan: sha256:e1981f9da5a0a8c3a8bf5fd1fa012e4089f28e2b0591ad627ee15d7607c60255
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:36:22.631411Z'
  attempts:
  - {finishedAt: '2026-12-26T10:36:23.146323Z', startedAt: '2026-12-26T10:36:22.687303Z'}
  completedOn: '2026-12-26'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:20.210015Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:22.631411Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:36:23.149287Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:36:23.149287Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:36:23.149287Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:36:23.216270Z', message: 'ConfigMap countersign-system/countersign-knowledge-31, key 00649335-8697-481e-aa4d-356c5675d325', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-26T10:36:23.216270Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:36:23.149287Z', state: Skipped}
  knowledge: {entry: 00649335-8697-481e-aa4d-356c5675d325, location: 'ConfigMap countersign-system/countersign-knowledge-31, key 00649335-8697-481e-aa4d-356c5675d325', store: configmap}
  message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.'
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
    digest: sha256:e1981f9da5a0a8c3a8bf5fd1fa012e4089f28e2b0591ad627ee15d7607c60255
    plannedAt: '2026-12-26T10:36:20.210015Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '741', uid: d1cf6efa-3a60-428d-8aad-d6076fe7a5cb}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '752', uid: 394e40ed-09f4-4ff4-aa49-e2feaab3f14e}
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
    durationMilliseconds: 459
    message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/cart}
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/tills}
  riskLevel: medium
  signed: 1/1
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2026-12-26T10:36:20.210015Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:36:22.631411Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 459 ms. 2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-26T10:36:23.149287Z', title: Executed, type: exec}
  uid: 00649335-8697-481e-aa4d-356c5675d325
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: 755a30ba-4012-4ace-a0de-a227ea4462b3}
  creationTimestamp: '2026-12-26T10:36:30Z'
  generation: 1
  name: undo
  namespace: done
  uid: 755a30ba-4012-4ace-a0de-a227ea4462b3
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
  approvedAt: '2026-12-26T10:36:30.614829Z'
  attempts:
  - {finishedAt: '2026-12-26T10:36:31.052152Z', startedAt: '2026-12-26T10:36:30.764779Z'}
  completedOn: '2026-12-26'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:30.235747Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:30.614829Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:36:31.058953Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:36:31.058953Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:36:31.058953Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:36:31.369492Z', message: 'ConfigMap countersign-system/countersign-knowledge-24, key 755a30ba-4012-4ace-a0de-a227ea4462b3', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-26T10:36:31.192447Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:36:31.058953Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2026-12-26T10:36:31.369492Z', state: Done}
  knowledge: {entry: 755a30ba-4012-4ace-a0de-a227ea4462b3, location: 'ConfigMap countersign-system/countersign-knowledge-24, key 755a30ba-4012-4ace-a0de-a227ea4462b3', store: configmap}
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
    digest: sha256:c33d0810cbe8e357810cf8d6dc0990a5b8c6ece97aa104b9e0ab916256fd8fe3
    plannedAt: '2026-12-26T10:36:30.235747Z'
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
      target: {apiVersion: apps/v1, executed: 382a9c0b-88e1-4e37-aaea-19a2d59d2e77, kind: Deployment, name: web, namespace: done, resourceVersion: '783', uid: 071a26a2-e5b8-4502-bfbc-e73d731727bd}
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
    durationMilliseconds: 287
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.'
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2026-12-26T10:36:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2026-12-26T10:36:30.235747Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2026-12-26T10:36:30.614829Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 287 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:36:31.058953Z', title: Executed, type: exec}
  uid: 755a30ba-4012-4ace-a0de-a227ea4462b3
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:36:15Z', generation: 2, name: undone, namespace: done, uid: 382a9c0b-88e1-4e37-aaea-19a2d59d2e77}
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
    plan: sha256:10977aaf0a15de502de4f6c57979becf76324ab368259146f7afe2d3c730e8b0
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:36:17.049572Z'
  attempts:
  - {finishedAt: '2026-12-26T10:36:17.397938Z', startedAt: '2026-12-26T10:36:17.149575Z'}
  completedOn: '2026-12-26'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:15.428744Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:17.049572Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:36:17.398191Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:36:17.398191Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:36:17.398191Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:36:17.587594Z', message: 'ConfigMap countersign-system/countersign-knowledge-26, key 382a9c0b-88e1-4e37-aaea-19a2d59d2e77', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-26T10:36:17.587594Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:36:17.398191Z', state: Skipped}
  knowledge: {entry: 382a9c0b-88e1-4e37-aaea-19a2d59d2e77, location: 'ConfigMap countersign-system/countersign-knowledge-26, key 382a9c0b-88e1-4e37-aaea-19a2d59d2e77', store: configmap}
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
    digest: sha256:10977aaf0a15de502de4f6c57979becf76324ab368259146f7afe2d3c730e8b0
    plannedAt: '2026-12-26T10:36:15.428744Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '744', uid: 071a26a2-e5b8-4502-bfbc-e73d731727bd}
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
    durationMilliseconds: 248
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:36:15.428744Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:36:17.049572Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 248 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-26T10:36:17.398191Z', title: Executed, type: exec}
  uid: 382a9c0b-88e1-4e37-aaea-19a2d59d2e77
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
  creationTimestamp: '2026-12-26T10:36:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: fb6fc8d2-242a-48d8-9e57-c50071a6d6a7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 91ea398c-0fe9-486b-9ac7-62858bf19452
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: f7dcf6da-ddd9-4f6e-aa43-d04a14027b4d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 70592f89-3cdc-4743-b0a2-dd95e8f07c7e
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:33Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: e5060cc9-6230-4de7-b56d-76d679159d39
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: c0d02db7-85d4-41f5-bf86-960f5a4779fe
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: b51b16c2-4fac-4197-8bfb-2f7d495d8771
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:33Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 627b4e63-7a8c-4e21-aaec-1aa963cb6ad6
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:33Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: 21aa4daa-f110-4040-b53e-04b3a906012d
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:33Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:36:33Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: 882a4917-279e-4d5e-a14b-d952ef0d7663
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
  - {lastTransitionTime: '2026-12-26T10:36:34Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:33Z', lastUpdateTime: '2026-12-26T10:36:34Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:36:39Z'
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
    time: '2026-12-26T10:36:41Z'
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
    time: '2026-12-26T10:36:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:36:41Z'
  name: half-approved
  namespace: open
  uid: fc2d0484-5ad5-4b30-afd4-ea145a8edb9f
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
    plan: sha256:79c991f94dac075abcc8de64de9fa234c298dab65547b9f999bc82501e1df475
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:39.731277Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:39.731277Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:79c991f94dac075abcc8de64de9fa234c298dab65547b9f999bc82501e1df475
    plannedAt: '2026-12-26T10:36:39.731277Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '953', uid: 882a4917-279e-4d5e-a14b-d952ef0d7663}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2026-12-26T10:36:39.731277Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-26T10:36:41.275494Z'
    title: Approvals 1/2
    type: sign
  uid: fc2d0484-5ad5-4b30-afd4-ea145a8edb9f
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:36:43Z'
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
    time: '2026-12-26T10:36:45Z'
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
    time: '2026-12-26T10:36:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:36:45Z'
  name: half-approved-several
  namespace: open
  uid: 6425c5e9-f205-4fed-8053-0660ed79ea10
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
    plan: sha256:c7dc7f9215e3f13dc5e9bfbbd539b9d9a5b3d25d56ae9fc651bbf7919e3e4b93
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-26T10:36:43.340886Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:43.340886Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:c7dc7f9215e3f13dc5e9bfbbd539b9d9a5b3d25d56ae9fc651bbf7919e3e4b93
    plannedAt: '2026-12-26T10:36:43.340886Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '954', uid: 70592f89-3cdc-4743-b0a2-dd95e8f07c7e}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '964', uid: 21aa4daa-f110-4040-b53e-04b3a906012d}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2026-12-26T10:36:43.340886Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-26T10:36:45.371315Z'
    title: Approvals 1/2
    type: sign
  uid: 6425c5e9-f205-4fed-8053-0660ed79ea10
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:36:49Z'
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
    time: '2026-12-26T10:36:49Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:36:50Z'
  name: long
  namespace: open
  uid: 651b0686-c95b-43c8-93c0-37c262c554d5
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
  - {lastTransitionTime: '2026-12-26T10:36:49.922349Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:49.922349Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:5af24f5a454179769ff6063a1222c41500f04a15f39c1b352ee064aec3a6a12b
    plannedAt: '2026-12-26T10:36:49.922349Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '979', uid: b51b16c2-4fac-4197-8bfb-2f7d495d8771}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:49.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2026-12-26T10:36:49.922349Z', title: Planned, type: plan}
  uid: 651b0686-c95b-43c8-93c0-37c262c554d5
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
  creationTimestamp: '2026-12-26T10:36:47Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:36:47Z'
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
    time: '2026-12-26T10:36:47Z'
  name: unsigned
  namespace: open
  uid: f81652d8-c888-4168-b6f5-090bd0d72be9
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
  - {lastTransitionTime: '2026-12-26T10:36:47.696039Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:36:47.696039Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:6c7b1f4bbdbb9a7141fb77b71112931f9fadcda318ca1bbfb644a1905a8543ee
    plannedAt: '2026-12-26T10:36:47.696039Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '976', uid: 627b4e63-7a8c-4e21-aaec-1aa963cb6ad6}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:36:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2026-12-26T10:36:47.696039Z', title: Planned, type: plan}
  uid: f81652d8-c888-4168-b6f5-090bd0d72be9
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
  creationTimestamp: '2026-12-26T10:36:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: ce1a38f6-3e02-4633-916a-1b1eaecd1279
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: f4aeda86-efbb-4fa6-9b1c-c7ccc8f93d3e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 8fb9ae5c-e5bb-40b9-b73d-ff8eb7d17e65
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-26T10:36:53Z', name: other-edits, namespace: protected, uid: 27862e07-4d7b-41bb-9a78-8d4b9ec9f51d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-26T10:36:53Z', name: writer-edits, namespace: protected, uid: 43672902-183a-4eac-ac94-77586806582b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:50Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: 656baa25-9040-4ebd-97ee-2fec78e72395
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
  - {lastTransitionTime: '2026-12-26T10:36:50Z', lastUpdateTime: '2026-12-26T10:36:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:50Z', lastUpdateTime: '2026-12-26T10:36:50Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:01Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:37:01Z'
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
    time: '2026-12-26T10:37:01Z'
  name: unsigned
  namespace: protected
  uid: 692bf182-aaaa-4ec4-83d4-bcecad75d670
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
  - {lastTransitionTime: '2026-12-26T10:37:01.165603Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:01.165603Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:7881f9c6fc26bc766ae07ed081e6a720c6b0f14b550e6bba175b01e181d0f727
    plannedAt: '2026-12-26T10:37:01.165603Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1031', uid: 656baa25-9040-4ebd-97ee-2fec78e72395}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:37:01.165603Z', title: Planned, type: plan}
  uid: 692bf182-aaaa-4ec4-83d4-bcecad75d670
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
  creationTimestamp: '2026-12-26T10:36:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 1d59db80-2f6d-4f74-9688-195043a8b978
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 51a31069-cbc1-4a75-b3a8-a8a5f02dd43a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:36:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 3d2eaf5d-5759-4cee-8fbb-5f52081a18d7
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:36:51Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: 40bc9205-fe13-42ca-a5fd-e34599803979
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
  - {lastTransitionTime: '2026-12-26T10:36:51Z', lastUpdateTime: '2026-12-26T10:36:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:36:51Z', lastUpdateTime: '2026-12-26T10:36:51Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-26T10:36:53Z', name: other, namespace: programs, uid: b9165d3c-95e9-4d8d-ac10-54408007eb27}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-26T10:36:53Z', name: writer, namespace: programs, uid: 390dda1b-3a73-4e49-b6b3-aac1491877f7}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-26T10:38:10Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 82f1d1b0-a183-4a2d-926d-1bcd6a369cda
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:38:10Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: d1883a2b-5dd3-40ea-b262-72e9eb77dd13
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:38:10Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: d6c21c46-ad06-4f62-85d4-9594b0486f1f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: baa4b4f2-6a19-462c-88bd-3fd011c26653, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:38:08Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: ef6ac2e7-7050-4fd5-a266-d46861f154f9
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
  - {lastTransitionTime: '2026-12-26T10:38:08Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:39Z', lastUpdateTime: '2026-12-26T10:38:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:38:08Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: 6f07f67c-28df-4041-85de-fd4d5adb66ab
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:38:08Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5a19411a-51a8-4fea-b10d-fe662cb05203, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:38:08Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: 90db742c-0830-4021-bf9f-8b9c8aacf227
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:46Z', lastUpdateTime: '2026-12-26T10:38:46Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: 4fa9068c-e005-46da-894b-20ed9f542950, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:38:09Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 41864278-827d-4ce1-873a-8d7b2ba75fc9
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:32Z', lastUpdateTime: '2026-12-26T10:38:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:38:09Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: f3fd974d-2bdc-4250-8a5e-f4d1e856c7cc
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:38:09Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: d349e1d0-e9ee-499a-946a-811aee0e71f3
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9297a81f-1fad-4747-b723-59d1a2eac9c8, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:38:09Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: 9f2fcf6d-2ff8-4bbb-ac8a-2ba1d47b909c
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
  - {lastTransitionTime: '2026-12-26T10:38:09Z', lastUpdateTime: '2026-12-26T10:38:09Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:23Z', lastUpdateTime: '2026-12-26T10:38:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:21Z'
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
    time: '2026-12-26T10:38:32Z'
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
    time: '2026-12-26T10:38:21Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:32Z'
  name: between
  namespace: moving
  uid: 4fa9068c-e005-46da-894b-20ed9f542950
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
    plan: sha256:4970942ef6f5f72f1eb97d0f53d371bf06deae6583fac4b3ae218ad2f85f9618
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:32.110117Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:21.464546Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:32.110117Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:4970942ef6f5f72f1eb97d0f53d371bf06deae6583fac4b3ae218ad2f85f9618
    plannedAt: '2026-12-26T10:38:21.464546Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '1884', uid: 41864278-827d-4ce1-873a-8d7b2ba75fc9}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '1889', uid: d349e1d0-e9ee-499a-946a-811aee0e71f3}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2026-12-26T10:38:21.464546Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:32.110117Z'
    title: Approved
    type: sign
  uid: 4fa9068c-e005-46da-894b-20ed9f542950
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:14Z'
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
    time: '2026-12-26T10:38:39Z'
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
    time: '2026-12-26T10:38:14Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:39Z'
  name: changed
  namespace: moving
  uid: baa4b4f2-6a19-462c-88bd-3fd011c26653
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
    plan: sha256:d68ce0f575b134199177b131099e06d48a910b217f8f7e05696208b7c682aa55
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:39.038687Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:14.233578Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:39.038687Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:d68ce0f575b134199177b131099e06d48a910b217f8f7e05696208b7c682aa55
    plannedAt: '2026-12-26T10:38:14.233578Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '1869', uid: ef6ac2e7-7050-4fd5-a266-d46861f154f9}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2026-12-26T10:38:14.233578Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:39.038687Z'
    title: Approved
    type: sign
  uid: baa4b4f2-6a19-462c-88bd-3fd011c26653
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:12Z'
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
    time: '2026-12-26T10:38:24Z'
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
    time: '2026-12-26T10:38:12Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:25Z'
  name: claimed
  namespace: moving
  uid: f33870ec-b31b-4a1f-afc3-3b83284a32c4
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
    plan: sha256:60d029d2805a32c20c0d69280349c59e8c0d6f23ab035f90759a25614a87a174
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:25.016948Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:12.891606Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:25.016948Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:60d029d2805a32c20c0d69280349c59e8c0d6f23ab035f90759a25614a87a174
    plannedAt: '2026-12-26T10:38:12.891606Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '1857', uid: 6f07f67c-28df-4041-85de-fd4d5adb66ab}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:12.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2026-12-26T10:38:12.891606Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:25.016948Z'
    title: Approved
    type: sign
  uid: f33870ec-b31b-4a1f-afc3-3b83284a32c4
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:15Z'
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
    time: '2026-12-26T10:38:46Z'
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
    time: '2026-12-26T10:38:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:48Z'
  name: executing
  namespace: moving
  uid: 5a19411a-51a8-4fea-b10d-fe662cb05203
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
    plan: sha256:e10a035d33ad24ef1a95cd34360bc9679ede1c878bfa07299779436c80d78791
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:46.094371Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:15.887093Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:46.094371Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:48.151867Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:38:48.151867Z', message: Applied; 1 of 2 replicas are available., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
    digest: sha256:e10a035d33ad24ef1a95cd34360bc9679ede1c878bfa07299779436c80d78791
    plannedAt: '2026-12-26T10:38:15.887093Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '1865', uid: 90db742c-0830-4021-bf9f-8b9c8aacf227}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2026-12-26T10:38:15.887093Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:46.094371Z'
    title: Approved
    type: sign
  uid: 5a19411a-51a8-4fea-b10d-fe662cb05203
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:19Z'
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
    time: '2026-12-26T10:38:50Z'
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
    time: '2026-12-26T10:38:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:50Z'
  name: retrying
  namespace: moving
  uid: 66c39491-adb8-4b45-8480-8d939aec3d4d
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
    plan: sha256:be218b850f2df497f629c0b1add1c86d5ee037a90287958e77ce02aedc86366f
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:50.220202Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-26T10:38:50.282023Z', startedAt: '2026-12-26T10:38:50.265896Z', transient: true}
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:19.769150Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:50.220202Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:50.282320Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2026-12-26T10:39:20.282320Z'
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
    digest: sha256:be218b850f2df497f629c0b1add1c86d5ee037a90287958e77ce02aedc86366f
    plannedAt: '2026-12-26T10:38:19.769150Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '1886', uid: f3fd974d-2bdc-4250-8a5e-f4d1e856c7cc}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2026-12-26T10:38:19.769150Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:50.220202Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2026-12-26T10:38:50.282320Z', title: Retry 1/2, type: exec}
  uid: 66c39491-adb8-4b45-8480-8d939aec3d4d
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:38:17Z', generation: 2, name: unrecorded, namespace: moving, uid: 9297a81f-1fad-4747-b723-59d1a2eac9c8}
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
    plan: sha256:6cd42e7c0f086d1f26bd073f23ddb0bf7b0f93d249b3c1c39cfdf33df0160d56
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:38:23.182342Z'
  attempts:
  - {finishedAt: '2026-12-26T10:38:23.365549Z', startedAt: '2026-12-26T10:38:23.220569Z'}
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:17.761066Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:23.182342Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:23.365778Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:38:23.365778Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:38:23.365778Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:38:23.365778Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2026-12-26T10:38:23.365778Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:38:23.365778Z', state: Skipped}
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
    digest: sha256:6cd42e7c0f086d1f26bd073f23ddb0bf7b0f93d249b3c1c39cfdf33df0160d56
    plannedAt: '2026-12-26T10:38:17.761066Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '1876', uid: 9f2fcf6d-2ff8-4bbb-ac8a-2ba1d47b909c}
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
    durationMilliseconds: 145
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2026-12-26T10:38:17.761066Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:23.182342Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 145 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-26T10:38:23.365778Z', title: Executed, type: exec}
  uid: 9297a81f-1fad-4747-b723-59d1a2eac9c8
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
  creationTimestamp: '2026-12-26T10:35:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: fa31c7dd-ff85-452b-9ffd-dc539ff30715
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:35:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 8b8d443c-8692-47fd-8006-56affaf38b32
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:35:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 466cd388-dd85-468c-a3bb-a57a083fc486
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:35:45Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: 6cb70ddb-acb7-4466-8697-13ba5f337926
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
  - {lastTransitionTime: '2026-12-26T10:35:45Z', lastUpdateTime: '2026-12-26T10:35:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:35:45Z', lastUpdateTime: '2026-12-26T10:35:45Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f9d15e39-909b-406d-ae9e-33ccdd9844b6, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-26T10:35:45Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: a5a78e40-f2e3-4c83-9b2b-1cf0785806f7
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-26T10:35:50.194906Z'}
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
  - {lastTransitionTime: '2026-12-26T10:35:45Z', lastUpdateTime: '2026-12-26T10:35:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:35:45Z', lastUpdateTime: '2026-12-26T10:35:50Z', message: ReplicaSet "web-5c9bd6f767" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata: {creationTimestamp: '2026-12-26T10:35:47Z', generation: 1, name: inc-1, namespace: configmap, uid: adfd1c44-ad6f-4d93-8910-aa492f698a68}
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-26T10:35:47.077355Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2026-12-26T10:35:50.582505Z', disposition: human_approved, request: repair, uid: f9d15e39-909b-406d-ae9e-33ccdd9844b6}
  knowledge: {entry: adfd1c44-ad6f-4d93-8910-aa492f698a68, location: 'ConfigMap countersign-system/countersign-knowledge-12, key adfd1c44-ad6f-4d93-8910-aa492f698a68', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2026-12-26T10:35:50.582505Z'
  scoreAtRepair: 0
  uid: adfd1c44-ad6f-4d93-8910-aa492f698a68
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-26T10:35:50Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 3f1f1dba-410d-401f-9e72-cd89b7cc708b}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2026-12-26.'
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
  lastUsed: '2026-12-26T10:35:50.392614Z'
  outcomes:
  - {at: '2026-12-26T10:35:50.392614Z', success: true, uid: f9d15e39-909b-406d-ae9e-33ccdd9844b6}
  successes: 1
  trust: 0.2065
  uid: 3f1f1dba-410d-401f-9e72-cd89b7cc708b
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-26T10:37:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: f3f9074b-d2ac-4163-8c8c-9ed7703a7bcf
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: 17aed181-6bc9-4922-9d20-7c96f9c96a95
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: 77b66513-7f1e-4506-b40b-0eb7dc74bbbd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 79163eea-6482-4b0c-b98a-b95b2b1b5afa.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: 0b7b357e-3c9d-443c-9345-bb885f41958e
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:58Z', lastUpdateTime: '2026-12-26T10:37:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 79163eea-6482-4b0c-b98a-b95b2b1b5afa.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: e30b6e73-7017-47e3-931d-123e87e18111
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:58Z', lastUpdateTime: '2026-12-26T10:37:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: d6ab624b-a7c5-48e9-a52f-f3a89cbb847a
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0b83a579-0237-4f25-9218-2d19c20dd115.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: f3c26cba-2006-486b-a233-d44891f233d6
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:04Z', lastUpdateTime: '2026-12-26T10:38:04Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0b83a579-0237-4f25-9218-2d19c20dd115.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 0775e0e4-d5c2-480d-b173-d9872aa8ff96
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:05Z', lastUpdateTime: '2026-12-26T10:38:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: e217e716-2f77-49e6-880d-758ef6380962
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 784f3049-9dae-4209-85b4-fa47d42c89e2.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: 92ab319f-1d0e-4526-b76b-d55f18e40ae1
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:49Z', lastUpdateTime: '2026-12-26T10:37:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 784f3049-9dae-4209-85b4-fa47d42c89e2.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 49f2f89d-248d-4451-9be7-7de2ec1c2475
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:49Z', lastUpdateTime: '2026-12-26T10:37:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 1957029f-ed18-47ca-a736-3cd51619f31f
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
  - {lastTransitionTime: '2026-12-26T10:37:38Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:38Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f9eb6e0b-b874-4a87-a949-72de48ba2054.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 3910b4b7-4010-4787-8353-a5fa190192bb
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
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:54Z', lastUpdateTime: '2026-12-26T10:37:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: 01f2c830-2cc4-4eed-8a23-91d031aec1ec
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: 875ed5ab-7df0-44be-a80d-77759b790c37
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7b34ab31-d509-45ea-992e-27db0786d3e9.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: ce4ffc88-664b-43f2-8668-d1c79c262b6d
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:01Z', lastUpdateTime: '2026-12-26T10:38:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 7b34ab31-d509-45ea-992e-27db0786d3e9.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 03788fda-f210-405a-83f6-3a2ab5d16d0f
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:01Z', lastUpdateTime: '2026-12-26T10:38:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: a3391620-4385-4011-8c87-87d1efc9ea14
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a8a1a8c1-5815-442d-8f60-a1cf0d38553f.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 4b95ea82-9898-425f-9a2a-aebbc54c96a1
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:08Z', lastUpdateTime: '2026-12-26T10:38:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a8a1a8c1-5815-442d-8f60-a1cf0d38553f.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: 9473a4ce-c49c-4512-961d-e2baa5fdbee2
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:08Z', lastUpdateTime: '2026-12-26T10:38:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a8a1a8c1-5815-442d-8f60-a1cf0d38553f.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:37Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 693ab9e0-2ba3-4c6d-b38b-851ed079db8a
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:38:08Z', lastUpdateTime: '2026-12-26T10:38:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 4bcac486-1a62-4590-8a34-68b220eb58d3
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 1f9906f9-8f53-44cb-8791-a89842814008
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-26T10:37:36Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 23a159bb-709d-47ca-92c7-2d125b205025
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
  - {lastTransitionTime: '2026-12-26T10:37:37Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:36Z', lastUpdateTime: '2026-12-26T10:37:37Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:55Z'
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
    time: '2026-12-26T10:37:58Z'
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
    time: '2026-12-26T10:37:55Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:37:58Z'
  name: after-2
  namespace: steps
  uid: 79163eea-6482-4b0c-b98a-b95b2b1b5afa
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
    plan: sha256:55a1a7ac5fee7ba11191b41fd9f2a109816a0382a6ee3f843f166bc824084801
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
  approvedAt: '2026-12-26T10:37:58.121829Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:55.923400Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:58.121829Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:37:58.385820Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:55a1a7ac5fee7ba11191b41fd9f2a109816a0382a6ee3f843f166bc824084801
    plannedAt: '2026-12-26T10:37:55.923400Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '1326', uid: 0b7b357e-3c9d-443c-9345-bb885f41958e}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '1337', uid: e30b6e73-7017-47e3-931d-123e87e18111}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '1396', uid: d6ab624b-a7c5-48e9-a52f-f3a89cbb847a}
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
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:37:58.385738Z', state: Succeeded, step: 0, verified: true}
    - {startedAt: '2026-12-26T10:37:58.628528Z', state: Started, step: 1}
    writer: 6f37193dea70010c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:37:55.923400Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:37:58.121829Z'
    title: Approved
    type: sign
  uid: 79163eea-6482-4b0c-b98a-b95b2b1b5afa
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:03Z'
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
    time: '2026-12-26T10:38:04Z'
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
    time: '2026-12-26T10:38:03Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:05Z'
  name: after-back
  namespace: steps
  uid: 0b83a579-0237-4f25-9218-2d19c20dd115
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
    plan: sha256:8bd0f36f428a2d6e9f835dcdbe9d7088540b4cb8f4d481e6c77fc170c6fe26b2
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
  approvedAt: '2026-12-26T10:38:04.568482Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:03.107543Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:04.568482Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:04.732152Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:8bd0f36f428a2d6e9f835dcdbe9d7088540b4cb8f4d481e6c77fc170c6fe26b2
    plannedAt: '2026-12-26T10:38:03.107543Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '1430', uid: f3c26cba-2006-486b-a233-d44891f233d6}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '1438', uid: 0775e0e4-d5c2-480d-b173-d9872aa8ff96}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '1427', uid: e217e716-2f77-49e6-880d-758ef6380962}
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
    rollback:
    - changed: true
      message: 1 of 1 replicas are available
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 0b83a579-0237-4f25-9218-2d19c20dd115.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '1703', uid: 0775e0e4-d5c2-480d-b173-d9872aa8ff96}
      startedAt: '2026-12-26T10:38:05.127611Z'
      state: Succeeded
      step: 1
      verified: true
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 0b83a579-0237-4f25-9218-2d19c20dd115.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '1685', uid: f3c26cba-2006-486b-a233-d44891f233d6}
      startedAt: '2026-12-26T10:38:05.261757Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:04.732000Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:04.901463Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-26T10:38:05.062454Z', state: Failed, step: 2}
    writer: 9b3c28df971edd58
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:38:03.107543Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:04.568482Z'
    title: Approved
    type: sign
  uid: 0b83a579-0237-4f25-9218-2d19c20dd115
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:37:47Z', generation: 2, name: back, namespace: steps, uid: 784f3049-9dae-4209-85b4-fa47d42c89e2}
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
    plan: sha256:cdaf8f46a9bcdb04b53714db958d80d0538ca921cbdf840477e7b991a77ef85b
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
  approvedAt: '2026-12-26T10:37:49.373395Z'
  attempts:
  - {finishedAt: '2026-12-26T10:37:50.475764Z', startedAt: '2026-12-26T10:37:49.426002Z'}
  completedOn: '2026-12-26'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:47.393009Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:49.373395Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:37:50.475945Z', message: 'Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:37:50.475945Z', message: 'Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:37:50.500521Z', message: 'ConfigMap countersign-system/countersign-knowledge-05, key 784f3049-9dae-4209-85b4-fa47d42c89e2', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-26T10:37:50.500521Z', state: Done}
  knowledge: {entry: 784f3049-9dae-4209-85b4-fa47d42c89e2, location: 'ConfigMap countersign-system/countersign-knowledge-05, key 784f3049-9dae-4209-85b4-fa47d42c89e2', store: configmap}
  message: 'Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.'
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
    digest: sha256:cdaf8f46a9bcdb04b53714db958d80d0538ca921cbdf840477e7b991a77ef85b
    plannedAt: '2026-12-26T10:37:47.393009Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '1447', uid: 92ab319f-1d0e-4526-b76b-d55f18e40ae1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '1445', uid: 49f2f89d-248d-4451-9be7-7de2ec1c2475}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '1448', uid: 1957029f-ed18-47ca-a736-3cd51619f31f}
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
    rollback:
    - changed: true
      message: 1 of 1 replicas are available
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 784f3049-9dae-4209-85b4-fa47d42c89e2.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '1505', uid: 49f2f89d-248d-4451-9be7-7de2ec1c2475}
      startedAt: '2026-12-26T10:37:50.066447Z'
      state: Succeeded
      step: 1
      verified: true
    - changed: true
      message: 1 of 1 replicas are available
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 784f3049-9dae-4209-85b4-fa47d42c89e2.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '1487', uid: 92ab319f-1d0e-4526-b76b-d55f18e40ae1}
      startedAt: '2026-12-26T10:37:50.279331Z'
      state: Succeeded
      step: 0
      verified: true
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:37:49.556063Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:37:49.747125Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-26T10:37:49.962011Z', state: Failed, step: 2}
    writer: 2cda62c55692c903
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1050
    message: 'Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.'
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:37:47.393009Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:37:49.373395Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Step 3 of 3 failed. Rolled back: step 1, step 2. Error: The API server rejected the change: injected.', status: error, time: '2026-12-26T10:37:50.475945Z', title: Failed, type: exec}
  uid: 784f3049-9dae-4209-85b4-fa47d42c89e2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:51Z'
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
    time: '2026-12-26T10:37:53Z'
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
    time: '2026-12-26T10:37:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:37:54Z'
  name: before-2
  namespace: steps
  uid: f9eb6e0b-b874-4a87-a949-72de48ba2054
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
    plan: sha256:66b8a1b166a75d0aaefea5dc51dbd0df80591472468e1b0c459e5b95323c931f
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
  approvedAt: '2026-12-26T10:37:53.778444Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:51.769199Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:53.778444Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:37:53.999161Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:66b8a1b166a75d0aaefea5dc51dbd0df80591472468e1b0c459e5b95323c931f
    plannedAt: '2026-12-26T10:37:51.769199Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '1271', uid: 3910b4b7-4010-4787-8353-a5fa190192bb}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '1272', uid: 01f2c830-2cc4-4eed-8a23-91d031aec1ec}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '1340', uid: 875ed5ab-7df0-44be-a80d-77759b790c37}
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
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:37:53.999001Z', state: Succeeded, step: 0, verified: true}
    - {startedAt: '2026-12-26T10:37:54.219885Z', state: Started, step: 1}
    writer: da6384629ccdd767
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:51.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:37:51.769199Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:37:53.778444Z'
    title: Approved
    type: sign
  uid: f9eb6e0b-b874-4a87-a949-72de48ba2054
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:59Z'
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
    time: '2026-12-26T10:38:01Z'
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
    time: '2026-12-26T10:37:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:01Z'
  name: before-back
  namespace: steps
  uid: 7b34ab31-d509-45ea-992e-27db0786d3e9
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
    plan: sha256:8904138b4200ff77984cfa0429cebc36187e00395a3285563f2f6be0b9b0ee1d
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
  approvedAt: '2026-12-26T10:38:01.269547Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:59.938039Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:01.269547Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:01.410689Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:8904138b4200ff77984cfa0429cebc36187e00395a3285563f2f6be0b9b0ee1d
    plannedAt: '2026-12-26T10:37:59.938039Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '1402', uid: ce4ffc88-664b-43f2-8668-d1c79c262b6d}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '1405', uid: 03788fda-f210-405a-83f6-3a2ab5d16d0f}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '1422', uid: a3391620-4385-4011-8c87-87d1efc9ea14}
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
    rollback:
    - changed: true
      message: 1 of 1 replicas are available
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 7b34ab31-d509-45ea-992e-27db0786d3e9.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '1645', uid: 03788fda-f210-405a-83f6-3a2ab5d16d0f}
      startedAt: '2026-12-26T10:38:01.754823Z'
      state: Succeeded
      step: 1
      verified: true
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 7b34ab31-d509-45ea-992e-27db0786d3e9.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '1627', uid: ce4ffc88-664b-43f2-8668-d1c79c262b6d}
      startedAt: '2026-12-26T10:38:01.902631Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:01.410604Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:01.557686Z', state: Succeeded, step: 1, verified: true}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-26T10:38:01.693972Z', state: Failed, step: 2}
    writer: 3804b9b6d2bd949e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:37:59.938039Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:01.269547Z'
    title: Approved
    type: sign
  uid: 7b34ab31-d509-45ea-992e-27db0786d3e9
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:38:06Z'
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
    time: '2026-12-26T10:38:07Z'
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
    time: '2026-12-26T10:38:06Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:38:08Z'
  name: observing
  namespace: steps
  uid: a8a1a8c1-5815-442d-8f60-a1cf0d38553f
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
    plan: sha256:d2543f8fe9d14a517aaf35dfca29b0d53f5fed98662bb79561d7af29dcef100f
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
  approvedAt: '2026-12-26T10:38:07.800877Z'
  conditions:
  - {lastTransitionTime: '2026-12-26T10:38:06.401628Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:38:07.800877Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:38:08.698470Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:38:08.698470Z', message: 'All steps are applied. Observing until 2026-12-26T10:48:08Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2026-12-26T10:48:08Z.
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
    digest: sha256:d2543f8fe9d14a517aaf35dfca29b0d53f5fed98662bb79561d7af29dcef100f
    plannedAt: '2026-12-26T10:38:06.401628Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '1389', uid: 4b95ea82-9898-425f-9a2a-aebbc54c96a1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '1376', uid: 9473a4ce-c49c-4512-961d-e2baa5fdbee2}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '1398', uid: 693ab9e0-2ba3-4c6d-b38b-851ed079db8a}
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
    observedSince: '2026-12-26T10:38:08.698361Z'
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:07.970763Z', state: Succeeded, step: 0, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:08.143127Z', state: Succeeded, step: 1, verified: true}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:38:08.423409Z', state: Succeeded, step: 2, verified: true}
    writer: d0db0ad77af1295d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:38:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:38:06.401628Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:38:07.800877Z'
    title: Approved
    type: sign
  uid: a8a1a8c1-5815-442d-8f60-a1cf0d38553f
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:44Z'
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
    time: '2026-12-26T10:37:45Z'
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
    time: '2026-12-26T10:37:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:37:45Z'
  name: pending
  namespace: steps
  uid: fd1efc95-ed7b-4f82-a66a-cb09f61e7ec5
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
    plan: sha256:e94e74f2c1a3dc3495c331585e1f235e6f1aba189c63b9ac56bcf5d8ec804dd2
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
  - {lastTransitionTime: '2026-12-26T10:37:44.450749Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:44.450749Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:e94e74f2c1a3dc3495c331585e1f235e6f1aba189c63b9ac56bcf5d8ec804dd2
    plannedAt: '2026-12-26T10:37:44.450749Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '1248', uid: 4bcac486-1a62-4590-8a34-68b220eb58d3}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '1256', uid: 1f9906f9-8f53-44cb-8791-a89842814008}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '1253', uid: 23a159bb-709d-47ca-92c7-2d125b205025}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-26T10:37:44.450749Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-26T10:37:45.902835Z'
    title: Approvals 1/2
    type: sign
  uid: fd1efc95-ed7b-4f82-a66a-cb09f61e7ec5
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-26T10:37:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: 1ea92ad7-c9ef-411a-a81d-09c72eae4a7f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: ab73ac7a-7422-4b81-a7cd-7764011b2fef
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: 27e6730c-1038-4c05-921d-1b26e70883e2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a89a8047-7bf6-4cc7-803c-7bda44cc3f31.0, countersign.dev/hold: "spec/replicas\t1\t2\t2026-12-27T10:37:06Z\ta89a8047-7bf6-4cc7-803c-7bda44cc3f31", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:02Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 0c40e301-7fb9-4016-b1bf-f984e9396ad3}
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
    time: '2026-12-26T10:37:02Z'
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
    time: '2026-12-26T10:37:06Z'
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
    time: '2026-12-26T10:37:06Z'
  name: web
  namespace: held
  uid: 0c40e301-7fb9-4016-b1bf-f984e9396ad3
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
  - {lastTransitionTime: '2026-12-26T10:37:02Z', lastUpdateTime: '2026-12-26T10:37:02Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-26T10:37:06Z', lastUpdateTime: '2026-12-26T10:37:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-26T10:37:04Z', generation: 2, name: hold, namespace: held, uid: a89a8047-7bf6-4cc7-803c-7bda44cc3f31}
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
    plan: sha256:fda154931cb763146d6603cb82d66b7d25e10a044c82295449798792f3f2f32e
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-26T10:37:06.139224Z'
  attempts:
  - {finishedAt: '2026-12-26T10:37:26.439505Z', startedAt: '2026-12-26T10:37:06.159401Z'}
  conditions:
  - {lastTransitionTime: '2026-12-26T10:37:04.302355Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:06.139224Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-26T10:37:06.352534Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-26T10:37:26.439625Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-26T10:37:26.439625Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-26T10:37:26.439625Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-26T10:37:26.439625Z', state: Pending}
    knowledge: {since: '2026-12-26T10:37:26.491032Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-26T10:37:26.439625Z', state: Skipped}
    revert-check: {since: '2026-12-26T10:37:26.439625Z', state: Pending}
  hold:
    message: The change is held until 2026-12-27T10:37:06Z.
    objects:
    - {state: Held, step: 0}
    state: Held
    until: '2026-12-27T10:37:06.000000Z'
  knowledge: {entry: a89a8047-7bf6-4cc7-803c-7bda44cc3f31, location: 'ConfigMap countersign-system/countersign-knowledge-05, key a89a8047-7bf6-4cc7-803c-7bda44cc3f31', store: configmap}
  message: 'Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.'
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
    digest: sha256:fda154931cb763146d6603cb82d66b7d25e10a044c82295449798792f3f2f32e
    managedBy: [Flux]
    plannedAt: '2026-12-26T10:37:04.302355Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1094', uid: 0c40e301-7fb9-4016-b1bf-f984e9396ad3}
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
    observation: 'Observed for 20s: Deployment held/web is available, without new restarts.'
    observedSince: '2026-12-26T10:37:06.352448Z'
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-26T10:37:06.183693Z', state: Succeeded, step: 0, verified: true}
    writer: ec8de4d5413f6745
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20280
    message: 'Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.'
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2026-12-26T10:37:04.302355Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-26T10:37:06.139224Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20280 ms. Scale Deployment held/web from 1 to 2 replicas: done. Observed for 20s: Deployment held/web is available, without new restarts.', status: success, time: '2026-12-26T10:37:26.439625Z', title: Executed, type: exec}
  uid: a89a8047-7bf6-4cc7-803c-7bda44cc3f31
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-26T10:37:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 27be95f0-157e-47b7-b838-7cb93086e5d2
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: b55c2049-8923-4d12-8ac5-1d561ba51f1a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-26T10:37:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: 3f53d65c-9efd-4b49-9fa3-aa43cc33d346
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-26T10:37:28Z', name: countersign-relay-low, namespace: chat, uid: a1162bc4-5988-4dfc-b486-84d2048c89df}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-26T10:37:29Z', name: countersign-relay-medium, namespace: chat, uid: ae67f27c-7d4e-47af-86ca-09693a678967}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-26T10:37:26Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: ca660e48-edf7-4540-9dbe-7f09e9411c04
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
  - {lastTransitionTime: '2026-12-26T10:37:26Z', lastUpdateTime: '2026-12-26T10:37:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-26T10:37:26Z', lastUpdateTime: '2026-12-26T10:37:26Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-26T10:37:30Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-26T10:37:30Z'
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
    time: '2026-12-26T10:37:30Z'
  name: unsigned
  namespace: chat
  uid: 3cecce01-eb05-498f-a65c-14a0ade78e7f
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
  - {lastTransitionTime: '2026-12-26T10:37:30.284842Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-26T10:37:30.284842Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a70c18d9be0b95836d4507bd605595453ee3b6aeb2be77d61787856cff98b13b
    plannedAt: '2026-12-26T10:37:30.284842Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1156', uid: ca660e48-edf7-4540-9dbe-7f09e9411c04}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:37:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:37:30.284842Z', title: Planned, type: plan}
  uid: 3cecce01-eb05-498f-a65c-14a0ade78e7f
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: chat}
    type: Scale
