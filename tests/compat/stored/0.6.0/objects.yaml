apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:14Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: ae090762-1a42-4f03-994d-329b04438664
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:26Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 41082a3d-1bd6-4e3b-90eb-e5a7ef938c00
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2026-12-31T05:09:35Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: 79494afa-c7ea-4213-a3d5-ecd4d0dd8593
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:36Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: 94238796-da37-42bb-9f45-b23e83da9ea9
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:38Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: e3c0c93c-a9b1-4e17-8a3c-6e6cebd36711
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:12:28Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: a9ecdfa0-9636-4735-afe6-85ae7a074c79
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:00Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: 5da5188c-a556-43cd-9605-7659cfcfc094
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:12:02Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: f9a4764f-0a1e-46dd-a39a-9a32f27b67e8
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:09:41Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: 2c08bb05-515e-4e59-8987-5b6724cb851f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:10:04Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: a7e45e17-51b6-4f55-b7ed-a72d69ebfcdb
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:10:28Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: f1d3224e-ab32-46c3-a155-3e0f57f20b19
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:10:35Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 4dc21d59-b665-436a-b0fd-22cbe01985e3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:10:49Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: 881195f0-523f-4b6d-93d7-fca50a64633b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:11:00Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: f1308740-2742-4349-a315-53d8b1721a83
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:11:53Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: b24b58f8-e248-49f8-bc86-cb03fb8080df
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-31T05:11:12Z'
  labels: {kubernetes.io/metadata.name: tests}
  name: tests
  uid: 7a629894-039d-4bdf-9c14-489e49b69b7a
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:11:02Z', generation: 1, name: checks-two, uid: 20eb288c-1fc1-42c3-a6fd-e43d7b1ccb3b}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:02.987126Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:09:15Z', generation: 1, name: done-undo-alone, uid: 201f8a63-f304-4f7a-9e66-e3aa514843d6}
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
  - {lastTransitionTime: '2026-12-31T05:09:15.948637Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:09:28Z', generation: 1, name: open-day, uid: 7d39f833-e288-4a68-8f47-e4fe406ab079}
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
  - {lastTransitionTime: '2026-12-31T05:09:28.406509Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:09:28Z', generation: 1, name: open-night, uid: 2fea871c-c5ca-47be-bc2e-899bb4df522c}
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
  - {lastTransitionTime: '2026-12-31T05:09:28.470981Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:09:28Z', generation: 1, name: open-two, uid: 7b2f17bc-5176-43e9-a4b3-09972206dce7}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:28.343971Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:12:07Z', generation: 1, name: steps-steps, uid: c5b611c0-524c-4dca-8e41-9b7c950cdf5a}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:07.144878Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:11:15Z', generation: 1, name: tests-two, uid: 0d6c2d15-7a35-4cc9-b930-c2a5043e150e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: tests}
    targetNames: [pending, timeout]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:15.763135Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:10:46Z', generation: 1, name: waits-stop, uid: 333c932e-d584-4657-a78f-cde43db63e69}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:46.629968Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2026-12-31T05:10:38Z', generation: 1, name: waits-two, uid: ab5f89c6-2ff4-4e86-a809-b783425fc1cf}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:39.000512Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-31T05:10:34Z', generateName: slack-, generation: 1, name: slack-r27tj, uid: acd204f9-215c-4c73-af0b-6648b132c917}
spec:
  codeHash: 5aff7ca844d3ab9cdc1c96c91e05a22d9d9130aa7a4f25a447be2a3c46c20454
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', generateName: telegram-, generation: 1, name: telegram-hzlwp, uid: ce217ce7-3996-44e2-91a1-e2339c509f4b}
spec:
  codeHash: 5e4d7c3bcdab0241b511702ef441259bdb3e8c0d7b63133df8b3a4f295690f2b
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {b72f28cb-1a85-4930-bcf7-4a0afe6c7d39: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2026-12-31T05:09:01.000000Z", "id": "b72f28cb-1a85-4930-bcf7-4a0afe6c7d39", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:01Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: c4d96d8b-b8b8-4385-beda-db25b087bc42
---
apiVersion: v1
data: {8ac8d63f-1725-465b-ae06-acf1254706d9: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2026-12-31T05:09:26.000000Z", "id": "8ac8d63f-1725-465b-ae06-acf1254706d9", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:26Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-02
  namespace: countersign-system
  uid: 613023a2-c2a9-494d-8d23-c720d4a39212
---
apiVersion: v1
data: {e49359d8-716b-425f-8413-26e051534b4e: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (e49359d8-716b-425f-8413-26e051534b4e)\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:09:23.611733Z", "createdBy": "approval_execution", "id": "e49359d8-716b-425f-8413-26e051534b4e", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', e49359d8-716b-425f-8413-26e051534b4e.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.133, "finishedAt": "2026-12-31T05:09:23.610942Z", "id": "e49359d8-716b-425f-8413-26e051534b4e", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', e49359d8-716b-425f-8413-26e051534b4e.timeline-6f11e549034d069967e3a624: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:09:22.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:09:22.439471Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:23.457481Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock
    @ done, 133 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-31T05:09:23.611197Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:23Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-00
  namespace: countersign-system
  uid: 4a5f2c63-be94-4bc7-9edc-38c68e6387f2
---
apiVersion: v1
data: {8ac8d63f-1725-465b-ae06-acf1254706d9: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2026-12-31T05:09:26.109037Z", "createdBy": "approval_execution", "id": "8ac8d63f-1725-465b-ae06-acf1254706d9", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:26Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-02
  namespace: countersign-system
  uid: 665f4ff9-4863-465c-8ae1-a4fdf1c1b524
---
apiVersion: v1
data: {12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2026-12-31T05:09:03.540016Z", "createdBy": "approval_execution", "id": "12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}',
  12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.15, "finishedAt": "2026-12-31T05:09:03.535990Z", "id": "12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a.timeline-3b33737a4af68e18e1e4d2f0: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2026-12-31T05:09:02.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2026-12-31T05:09:02.435613Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved
    by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:03.364443Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 150 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-31T05:09:03.538190Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:03Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-05
  namespace: countersign-system
  uid: f0e8d5b1-0927-4b8b-a036-2b791199d98a
---
apiVersion: v1
data: {b72f28cb-1a85-4930-bcf7-4a0afe6c7d39: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2026-12-31T05:09:03.582690Z", "createdBy": "approval_execution", "id": "b72f28cb-1a85-4930-bcf7-4a0afe6c7d39", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:03Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-08
  namespace: countersign-system
  uid: e1c55e81-6118-4695-b3b9-366da0b05e4f
---
apiVersion: v1
data: {1c3f51ae-9aa5-401e-b5db-cd8219124997: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (1c3f51ae-9aa5-401e-b5db-cd8219124997)\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:09:18.438620Z", "createdBy": "approval_execution", "id": "1c3f51ae-9aa5-401e-b5db-cd8219124997", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 1c3f51ae-9aa5-401e-b5db-cd8219124997.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.145, "finishedAt": "2026-12-31T05:09:18.437557Z", "id": "1c3f51ae-9aa5-401e-b5db-cd8219124997", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', 1c3f51ae-9aa5-401e-b5db-cd8219124997.timeline-9189aa6fd848f697415b82e7: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:09:17.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:09:17.199703Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:18.274024Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 145 ms. Scale
    Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.", "status": "success", "time": "2026-12-31T05:09:18.437901Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:18Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-10
  namespace: countersign-system
  uid: 2f695dbd-cb16-4c07-886c-d1c26bf06d3c
---
apiVersion: v1
data: {033fe646-9149-4415-87f0-33e3e49aeffe: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (033fe646-9149-4415-87f0-33e3e49aeffe)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2026-12-31T05:09:24.939368Z", "createdBy": "auto_execute", "id": "033fe646-9149-4415-87f0-33e3e49aeffe", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', 033fe646-9149-4415-87f0-33e3e49aeffe.execution: '{"disposition":
    "auto_executed", "durationSeconds": 0.142, "finishedAt": "2026-12-31T05:09:24.937920Z", "id": "033fe646-9149-4415-87f0-33e3e49aeffe", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', 033fe646-9149-4415-87f0-33e3e49aeffe.timeline-6be933af755d2b1e4bada9e7: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2026-12-31T05:09:24.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2026-12-31T05:09:24.664910Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2026-12-31T05:09:24.756545Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description":
    "Deployment/web @ done, 142 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.", "status": "success", "time": "2026-12-31T05:09:24.938229Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:24Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-11
  namespace: countersign-system
  uid: 21d35af1-69d5-46aa-abc9-9b901933a5ce
---
apiVersion: v1
data: {bf8f0589-43bb-4f27-862c-65be9b8a6217: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2 kubectl set env deployment/web QUEUE=new`\n- **Result**: All 2 steps succeeded. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held-client-side/hold (bf8f0589-43bb-4f27-862c-65be9b8a6217)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:10:28.489632Z", "createdBy": "approval_execution", "id": "bf8f0589-43bb-4f27-862c-65be9b8a6217", "namespace":
    "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl ", "type": "INCIDENT_CASE"}', bf8f0589-43bb-4f27-862c-65be9b8a6217.execution: '{"disposition": "human_approved", "durationSeconds": 20.538, "finishedAt": "2026-12-31T05:10:28.469567Z", "id": "bf8f0589-43bb-4f27-862c-65be9b8a6217", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', bf8f0589-43bb-4f27-862c-65be9b8a6217.timeline-4c6063c37a5ad476f558d2d3: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:10:06.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to
    2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2026-12-31T05:10:06.816803Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:10:07.906555Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 20538 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-31T05:10:28.488946Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:10:28Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-12
  namespace: countersign-system
  uid: c91ac570-7bfa-451f-ad81-aae536021f55
---
apiVersion: v1
data: {5a636907-9fa8-4581-a697-b6d3dd425a7c: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (5a636907-9fa8-4581-a697-b6d3dd425a7c)\n\n## Description\n\nSale at noon.", "createdAt": "2026-12-31T05:09:05.687452Z", "createdBy": "approval_execution", "id": "5a636907-9fa8-4581-a697-b6d3dd425a7c", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', 5a636907-9fa8-4581-a697-b6d3dd425a7c.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.061, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2026-12-31T05:09:05.686342Z", "id": "5a636907-9fa8-4581-a697-b6d3dd425a7c", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', 5a636907-9fa8-4581-a697-b6d3dd425a7c.timeline-731683f8451425dca5462974: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2026-12-31T05:09:04.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:09:04.548439Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:05.606862Z",
    "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2026-12-31T05:09:05.686850Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:05Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-16
  namespace: countersign-system
  uid: 2df12aca-0b70-4cc1-a978-535a67e4b1cd
---
apiVersion: v1
data: {e9b57741-5364-4721-be0d-4bb8ed3013bb: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' kubectl rollout restart deployment/succeeded`\n- **Result**: All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: copies/succeeded (e9b57741-5364-4721-be0d-4bb8ed3013bb)\n\n## Steps\n\n- Step 1 (Succeeded): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-07T05:10:56Z.\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:10:56.593157Z",
    "createdBy": "approval_execution", "id": "e9b57741-5364-4721-be0d-4bb8ed3013bb", "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"p", "type": "INCIDENT_CASE"}', e9b57741-5364-4721-be0d-4bb8ed3013bb.execution: '{"disposition": "human_approved", "durationSeconds": 1.443, "finishedAt": "2026-12-31T05:10:56.569991Z", "id": "e9b57741-5364-4721-be0d-4bb8ed3013bb", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', e9b57741-5364-4721-be0d-4bb8ed3013bb.timeline-28bc1fde8c08d892eb4c78e0: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:10:54.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description":
    "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2026-12-31T05:10:54.149560Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:10:55.098089Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1443 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.", "status": "success", "time": "2026-12-31T05:10:56.591192Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:10:56Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-17
  namespace: countersign-system
  uid: be3aa299-54c9-4d70-a6f3-9f328dee9538
---
apiVersion: v1
data: {cee815a4-e48e-47a0-84c1-d5fd185cb21d: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (cee815a4-e48e-47a0-84c1-d5fd185cb21d)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:12:13.343380Z",
    "createdBy": "approval_execution", "id": "cee815a4-e48e-47a0-84c1-d5fd185cb21d", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', cee815a4-e48e-47a0-84c1-d5fd185cb21d.execution: '{"disposition": "human_approved", "durationSeconds": 1.16, "error": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "finishedAt": "2026-12-31T05:12:13.321906Z", "id": "cee815a4-e48e-47a0-84c1-d5fd185cb21d", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', cee815a4-e48e-47a0-84c1-d5fd185cb21d.timeline-dddf6e76a0367c37d480bd92: '{"events": [{"actor": "agent", "actorRole": "requester",
    "description": "", "status": "success", "time": "2026-12-31T05:12:11.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2026-12-31T05:12:11.051160Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:12:12.122760Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "status": "error", "time": "2026-12-31T05:12:13.342906Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:12:13Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-21
  namespace: countersign-system
  uid: 2049c6f8-10d5-42d1-ad05-c4d04a1c339d
---
apiVersion: v1
data: {c380a0af-c14a-43de-a100-6d0375ed1708: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (c380a0af-c14a-43de-a100-6d0375ed1708)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:10:04.355811Z", "createdBy": "approval_execution", "id": "c380a0af-c14a-43de-a100-6d0375ed1708", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED",
    "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', c380a0af-c14a-43de-a100-6d0375ed1708.execution: '{"disposition": "human_approved", "durationSeconds": 20.182, "finishedAt": "2026-12-31T05:10:04.333178Z", "id": "c380a0af-c14a-43de-a100-6d0375ed1708", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', c380a0af-c14a-43de-a100-6d0375ed1708.timeline-c24c192a018e8455a4c76482: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:09:43.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:09:43.305784Z", "title": "Planned", "type": "plan"}, {"actor":
    "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:44.117614Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20182 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.", "status": "success", "time": "2026-12-31T05:10:04.354960Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:10:04Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-23
  namespace: countersign-system
  uid: 61ac8bf9-b299-41c4-a32a-8604743cd172
---
apiVersion: v1
data: {e7de40b7-c9cf-4408-9a26-46a68a6d6640: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: All 2 steps succeeded.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (e7de40b7-c9cf-4408-9a26-46a68a6d6640)\n\n## Description\n\nno description", "createdAt": "2026-12-31T05:09:21.165491Z", "createdBy": "approval_execution", "id": "e7de40b7-c9cf-4408-9a26-46a68a6d6640", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type": "INCIDENT_CASE"}', e7de40b7-c9cf-4408-9a26-46a68a6d6640.execution: '{"disposition": "human_approved", "durationSeconds":
    0.251, "finishedAt": "2026-12-31T05:09:21.162972Z", "id": "e7de40b7-c9cf-4408-9a26-46a68a6d6640", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', e7de40b7-c9cf-4408-9a26-46a68a6d6640.timeline-fcbded088f3493015cdf451e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2026-12-31T05:09:19.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2026-12-31T05:09:19.794814Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2026-12-31T05:09:20.893596Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole":
    "executor", "description": "Deployment/cart, tills @ done, 251 ms. All 2 steps succeeded.", "status": "success", "time": "2026-12-31T05:09:21.164443Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:09:21Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-24
  namespace: countersign-system
  uid: cd1f30a1-9504-48ac-a92f-268c2ec2af1a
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

    tests

    waits'}
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:08:24Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: afffd86b-10ab-405a-b33b-ddcc1853cbd5
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:09:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: ca48bee7-7c47-4d89-bccc-c50792b7804e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: ef4624da-db3a-4a67-8f78-eda4548d27b3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: a67d3879-d8cf-430e-a889-4b415a0c8776
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-approver-critical, namespace: done, uid: fa297126-0386-4a3f-ade5-8ec1ac496df0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-approver-high, namespace: done, uid: 12241a82-ccb5-4d85-a312-9765ef9e0808}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-approver-low, namespace: done, uid: 7d400e5c-ee97-4bd2-8ef4-e2b8a8ee1f80}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-approver-medium, namespace: done, uid: 7a51355f-2907-42b7-b805-71c2eddcad2c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-gitops-signer, namespace: done, uid: d1f4668e-63df-4a67-8092-d294ed4613d9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-proposer, namespace: done, uid: 29dae2e2-b4a4-4f3b-a74e-640cbd98f1e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-countersign-viewer, namespace: done, uid: c230ae64-d2f9-48b8-bd21-b24065139015}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:14Z', name: test-users-view, namespace: done, uid: 04afe7ce-9428-45f7-b47e-921d3374b93a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e7de40b7-c9cf-4408-9a26-46a68a6d6640, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:14Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: f19c8fc2-633e-40ae-8018-9f90a8bcadc9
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
  - {lastTransitionTime: '2026-12-31T05:09:14Z', lastUpdateTime: '2026-12-31T05:09:14Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:09:21Z', lastUpdateTime: '2026-12-31T05:09:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e49359d8-716b-425f-8413-26e051534b4e, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:14Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: ffb9b976-4252-4a87-aa65-2bd78fb0bbdb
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
  - {lastTransitionTime: '2026-12-31T05:09:14Z', lastUpdateTime: '2026-12-31T05:09:14Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:09:23Z', lastUpdateTime: '2026-12-31T05:09:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e7de40b7-c9cf-4408-9a26-46a68a6d6640, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:14Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 7cb51ec5-0f27-4ef5-888d-548cc015be35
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
  - {lastTransitionTime: '2026-12-31T05:09:14Z', lastUpdateTime: '2026-12-31T05:09:14Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:09:21Z', lastUpdateTime: '2026-12-31T05:09:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '033fe646-9149-4415-87f0-33e3e49aeffe,1c3f51ae-9aa5-401e-b5db-cd8219124997', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:14Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: ef8d0a53-4772-46cf-b83b-eedc960d5663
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
  - {lastTransitionTime: '2026-12-31T05:09:14Z', lastUpdateTime: '2026-12-31T05:09:14Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:09:18Z', lastUpdateTime: '2026-12-31T05:09:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: 8ac8d63f-1725-465b-ae06-acf1254706d9}
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  name: inc-2
  namespace: done
  uid: 8ac8d63f-1725-465b-ae06-acf1254706d9
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-31T05:09:26.116806Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: 8ac8d63f-1725-465b-ae06-acf1254706d9, location: 'ConfigMap countersign-system/countersign-knowledge-02, key 8ac8d63f-1725-465b-ae06-acf1254706d9', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: 8ac8d63f-1725-465b-ae06-acf1254706d9
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: b0d2907a-6717-45c1-b531-68989d842504}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2026-12-31.'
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
  creationTimestamp: '2026-12-31T05:09:25Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:25Z'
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
    time: '2026-12-31T05:09:25Z'
  name: open-undo
  namespace: done
  uid: 0b42b321-0eeb-4684-9d0f-b8792c4c5c2d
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
  - {lastTransitionTime: '2026-12-31T05:09:25.810392Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:25.810392Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:85e9f826e5807a0065edca513591e187fc76acbe47a6c3b49b201d16f9f56937
    plannedAt: '2026-12-31T05:09:25.810392Z'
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
      target: {apiVersion: apps/v1, executed: e7de40b7-c9cf-4408-9a26-46a68a6d6640, kind: Deployment, name: tills, namespace: done, resourceVersion: '828', uid: 7cb51ec5-0f27-4ef5-888d-548cc015be35}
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
      target: {apiVersion: apps/v1, executed: e7de40b7-c9cf-4408-9a26-46a68a6d6640, kind: Deployment, name: cart, namespace: done, resourceVersion: '812', uid: f19c8fc2-633e-40ae-8018-9f90a8bcadc9}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2026-12-31T05:09:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2026-12-31T05:09:25.810392Z', title: Planned, type: plan}
  uid: 0b42b321-0eeb-4684-9d0f-b8792c4c5c2d
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-31T05:09:22Z', generation: 2, name: scaled, namespace: done, uid: e49359d8-716b-425f-8413-26e051534b4e}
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
    plan: sha256:099c61e7e527e7f8f69141b29427ec71b351f65edfaad7b9a19b9ff029e27d91
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:09:23.457481Z'
  attempts:
  - {finishedAt: '2026-12-31T05:09:23.610942Z', startedAt: '2026-12-31T05:09:23.477496Z'}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:22.439471Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:23.457481Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:09:23.611197Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:09:23.611197Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:09:23.611197Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:09:23.625194Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key e49359d8-716b-425f-8413-26e051534b4e', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:09:23.625194Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:09:23.611462Z', state: Skipped}
  knowledge: {entry: e49359d8-716b-425f-8413-26e051534b4e, location: 'ConfigMap countersign-system/countersign-knowledge-00, key e49359d8-716b-425f-8413-26e051534b4e', store: configmap}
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
    digest: sha256:099c61e7e527e7f8f69141b29427ec71b351f65edfaad7b9a19b9ff029e27d91
    plannedAt: '2026-12-31T05:09:22.439471Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '759', uid: ffb9b976-4252-4a87-aa65-2bd78fb0bbdb}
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
    durationMilliseconds: 133
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:22.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:22.439471Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:23.457481Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 133 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-31T05:09:23.611197Z', title: Executed, type: exec}
  uid: e49359d8-716b-425f-8413-26e051534b4e
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-31T05:09:23.478673Z'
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
metadata: {creationTimestamp: '2026-12-31T05:09:19Z', generation: 2, name: several, namespace: done, uid: e7de40b7-c9cf-4408-9a26-46a68a6d6640}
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
    plan: sha256:22bec61f11357ad4c039342206783f36fab54e86549a407d46b4b9929429aa2d
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:09:20.893596Z'
  attempts:
  - {finishedAt: '2026-12-31T05:09:21.162972Z', startedAt: '2026-12-31T05:09:20.911711Z'}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:19.794814Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:20.893596Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:09:21.164443Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:09:21.164443Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:09:21.164443Z', message: All 2 steps succeeded., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:09:21.180879Z', message: 'ConfigMap countersign-system/countersign-knowledge-24, key e7de40b7-c9cf-4408-9a26-46a68a6d6640', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:09:21.180879Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:09:21.164791Z', state: Skipped}
  knowledge: {entry: e7de40b7-c9cf-4408-9a26-46a68a6d6640, location: 'ConfigMap countersign-system/countersign-knowledge-24, key e7de40b7-c9cf-4408-9a26-46a68a6d6640', store: configmap}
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
    digest: sha256:22bec61f11357ad4c039342206783f36fab54e86549a407d46b4b9929429aa2d
    plannedAt: '2026-12-31T05:09:19.794814Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '760', uid: f19c8fc2-633e-40ae-8018-9f90a8bcadc9}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '758', uid: 7cb51ec5-0f27-4ef5-888d-548cc015be35}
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
    durationMilliseconds: 251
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2026-12-31T05:09:19.794814Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:20.893596Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 251 ms. All 2 steps succeeded.', status: success, time: '2026-12-31T05:09:21.164443Z', title: Executed, type: exec}
  uid: e7de40b7-c9cf-4408-9a26-46a68a6d6640
  workloads:
  - baseline:
      at: '2026-12-31T05:09:20.912875Z'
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
    - {at: '2026-12-31T05:09:21.123035Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:09:20.912875Z'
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
  annotations: {countersign.dev/original: 033fe646-9149-4415-87f0-33e3e49aeffe}
  creationTimestamp: '2026-12-31T05:09:24Z'
  generation: 1
  name: undo
  namespace: done
  uid: 033fe646-9149-4415-87f0-33e3e49aeffe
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
  approvedAt: '2026-12-31T05:09:24.756545Z'
  attempts:
  - {finishedAt: '2026-12-31T05:09:24.937920Z', startedAt: '2026-12-31T05:09:24.796241Z'}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:24.664910Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:24.756545Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:09:24.938229Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:09:24.938229Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:09:24.938229Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:09:25.003098Z', message: 'ConfigMap countersign-system/countersign-knowledge-11, key 033fe646-9149-4415-87f0-33e3e49aeffe', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:09:24.954094Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:09:24.938546Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2026-12-31T05:09:25.003098Z', state: Done}
  knowledge: {entry: 033fe646-9149-4415-87f0-33e3e49aeffe, location: 'ConfigMap countersign-system/countersign-knowledge-11, key 033fe646-9149-4415-87f0-33e3e49aeffe', store: configmap}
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
    digest: sha256:688a4f802ddb58cd7316942b0d5a5d2ddb77be52af1cd0ef92e989d89beae4f7
    plannedAt: '2026-12-31T05:09:24.664910Z'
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
      target: {apiVersion: apps/v1, executed: 1c3f51ae-9aa5-401e-b5db-cd8219124997, kind: Deployment, name: web, namespace: done, resourceVersion: '789', uid: ef8d0a53-4772-46cf-b83b-eedc960d5663}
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
    durationMilliseconds: 142
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.'
    note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2026-12-31T05:09:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2026-12-31T05:09:24.664910Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2026-12-31T05:09:24.756545Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 142 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:09:24.938229Z', title: Executed, type: exec}
  uid: 033fe646-9149-4415-87f0-33e3e49aeffe
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2026-12-31T05:09:24.809335Z'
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
metadata: {creationTimestamp: '2026-12-31T05:09:17Z', generation: 2, name: undone, namespace: done, uid: 1c3f51ae-9aa5-401e-b5db-cd8219124997}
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
    plan: sha256:d3d50479833f97dd5232c751c1bf11de425affb289bde06f749f9845b5dbcd07
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:09:18.274024Z'
  attempts:
  - {finishedAt: '2026-12-31T05:09:18.437557Z', startedAt: '2026-12-31T05:09:18.292232Z'}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:17.199703Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:18.274024Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:09:18.437901Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:09:18.437901Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:09:18.437901Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:09:18.452123Z', message: 'ConfigMap countersign-system/countersign-knowledge-10, key 1c3f51ae-9aa5-401e-b5db-cd8219124997', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:09:18.452123Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:09:18.438261Z', state: Skipped}
  knowledge: {entry: 1c3f51ae-9aa5-401e-b5db-cd8219124997, location: 'ConfigMap countersign-system/countersign-knowledge-10, key 1c3f51ae-9aa5-401e-b5db-cd8219124997', store: configmap}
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
    digest: sha256:d3d50479833f97dd5232c751c1bf11de425affb289bde06f749f9845b5dbcd07
    plannedAt: '2026-12-31T05:09:17.199703Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '755', uid: ef8d0a53-4772-46cf-b83b-eedc960d5663}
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
    durationMilliseconds: 145
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:17.199703Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:18.274024Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 145 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-31T05:09:18.437901Z', title: Executed, type: exec}
  uid: 1c3f51ae-9aa5-401e-b5db-cd8219124997
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {by: undo, step: 0}
  workloads:
  - baseline:
      at: '2026-12-31T05:09:18.293793Z'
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
  creationTimestamp: '2026-12-31T05:09:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: 0b6eaf43-313b-4fbc-8f82-aa632f30585a
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 2aa3f40e-3820-49f6-907b-36a66196a6fa
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: 28802a7a-eda9-4510-b878-2e7b7b294674
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-approver-critical, namespace: open, uid: 5f94d76b-572e-4b77-9f77-74a45e5dd253}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-approver-high, namespace: open, uid: 2bde11e7-dac8-4a88-a12a-001c37bc8e05}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-approver-low, namespace: open, uid: 5a979b8d-35f9-4b1b-95b5-5969b093131d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-approver-medium, namespace: open, uid: 7cf20c44-f8a5-4c6a-9ab7-8419716bd939}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-gitops-signer, namespace: open, uid: e43485ad-7d85-436c-a924-b04c0456c84e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-proposer, namespace: open, uid: 970a0909-1c85-4b0c-bdad-5ff310ac6e46}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-countersign-viewer, namespace: open, uid: a36c537e-ea36-4d47-ad8f-84a235e211ad}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:26Z', name: test-users-view, namespace: open, uid: e17c8725-da6e-45d5-8252-34add5a80fb3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 810f8d73-6a44-4f94-accf-8e6032d28a5c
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: 61720be1-ebe4-4c14-a4a4-703115c4b5ca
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: 83b071d2-160b-4572-80e4-0e217a2278d7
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 43ec10f6-72c9-430f-a11a-44f06e491a1c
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 608dc665-cdc9-4fe1-a71e-a3426da3995c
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: f5330ce0-6fd5-4b92-84ed-0f4789f14420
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:09:26Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: a1337464-1938-4d11-b6f7-c773074e4995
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
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:26Z', lastUpdateTime: '2026-12-31T05:09:26Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:09:29Z'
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
    time: '2026-12-31T05:09:30Z'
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
    time: '2026-12-31T05:09:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:30Z'
  name: half-approved
  namespace: open
  uid: 72f8bac7-b2fb-4e2d-8731-4cf2b877e89f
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
    plan: sha256:b3d00d4c31b2cbbb4b529372304425588cb53deae9cf53ea89f9763d8d9dc5d9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:29.652613Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:29.652613Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:b3d00d4c31b2cbbb4b529372304425588cb53deae9cf53ea89f9763d8d9dc5d9
    plannedAt: '2026-12-31T05:09:29.652613Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '961', uid: a1337464-1938-4d11-b6f7-c773074e4995}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2026-12-31T05:09:29.652613Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:30.684022Z'
    title: Approvals 1/2
    type: sign
  uid: 72f8bac7-b2fb-4e2d-8731-4cf2b877e89f
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:09:31Z'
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
    time: '2026-12-31T05:09:32Z'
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
    time: '2026-12-31T05:09:31Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:32Z'
  name: half-approved-several
  namespace: open
  uid: a9149e4b-8b70-4962-98b8-5d185bcbde64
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
    plan: sha256:47bd1cbbe72e43f01743d5add4d7147d88a02ee2dca4d50efb025891845e6730
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:31.961892Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:31.961892Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:47bd1cbbe72e43f01743d5add4d7147d88a02ee2dca4d50efb025891845e6730
    plannedAt: '2026-12-31T05:09:31.961892Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '973', uid: 810f8d73-6a44-4f94-accf-8e6032d28a5c}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '994', uid: f5330ce0-6fd5-4b92-84ed-0f4789f14420}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2026-12-31T05:09:31.961892Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:32.987226Z'
    title: Approvals 1/2
    type: sign
  uid: a9149e4b-8b70-4962-98b8-5d185bcbde64
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:09:35Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:35Z'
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
    time: '2026-12-31T05:09:35Z'
  name: long
  namespace: open
  uid: 03591405-1eee-4830-9666-16dbc343a31b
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
  - {lastTransitionTime: '2026-12-31T05:09:35.474786Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:35.474786Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:ca3c0a942f798653ce8ae6a8ebfe5412d8e4abf55972222a2b8fefd975cab5ba
    plannedAt: '2026-12-31T05:09:35.474786Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1002', uid: 43ec10f6-72c9-430f-a11a-44f06e491a1c}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2026-12-31T05:09:35.474786Z', title: Planned, type: plan}
  uid: 03591405-1eee-4830-9666-16dbc343a31b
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
  creationTimestamp: '2026-12-31T05:09:34Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:34Z'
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
    time: '2026-12-31T05:09:34Z'
  name: unsigned
  namespace: open
  uid: e48583b6-fe62-4a1f-9dba-686bff1888ad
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
  - {lastTransitionTime: '2026-12-31T05:09:34.185784Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:34.185784Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:f59a33ec688e0c5ae7a58d6918ca8f91cd8161cfcc2bb7f7a9724f02ba8c99ce
    plannedAt: '2026-12-31T05:09:34.185784Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '988', uid: 608dc665-cdc9-4fe1-a71e-a3426da3995c}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:34.185784Z', title: Planned, type: plan}
  uid: e48583b6-fe62-4a1f-9dba-686bff1888ad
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
  creationTimestamp: '2026-12-31T05:09:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: 6db1291f-ed1c-4c23-8f9c-a02eafecb9d0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: c3d33a14-64ba-4b75-a243-40afdac0eada
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 61e1d11d-e8b2-4628-ad82-7a187f15455a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: other-edits, namespace: protected, uid: 6472db29-33bb-433d-9d24-622a292d6e08}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-approver-critical, namespace: protected, uid: daf9c50c-54f4-4892-b930-743c7ee8850d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-approver-high, namespace: protected, uid: 44b441d3-2604-4fed-b060-71fd94be529c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-approver-low, namespace: protected, uid: 41bc28cf-4b87-473f-b447-97bc577b48a4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-approver-medium, namespace: protected, uid: f5724ef4-aa72-4e9e-be45-38a461b80f4b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: 6840996f-38bb-4b6e-8779-2ac089b36b0b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-proposer, namespace: protected, uid: e6dd87f5-1cba-4be0-8c88-e394e17c594b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-countersign-viewer, namespace: protected, uid: c8c7b0a1-e0a4-4398-962f-ecbf6bb0a26d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:35Z', name: test-users-view, namespace: protected, uid: c8a97293-c69a-4aed-abea-6ecc2bcda58e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: writer-edits, namespace: protected, uid: da03b04f-17eb-4eac-9472-f51382ce2a86}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:35Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: 327ac3ee-47ac-4bc4-a0ba-6d6f06908f6d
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
  - {lastTransitionTime: '2026-12-31T05:09:35Z', lastUpdateTime: '2026-12-31T05:09:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:35Z', lastUpdateTime: '2026-12-31T05:09:35Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:09:41Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:09:41Z'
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
    time: '2026-12-31T05:09:41Z'
  name: unsigned
  namespace: protected
  uid: ddad3f7f-8cc1-4183-9d43-85676f68af80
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
  - {lastTransitionTime: '2026-12-31T05:09:41.054757Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:41.054757Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:f7e548a670ba7ed4d3bc9a2cc0c4cd5c71d6ec8d4d0d016ae96320df80804e48
    plannedAt: '2026-12-31T05:09:41.054757Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1056', uid: 327ac3ee-47ac-4bc4-a0ba-6d6f06908f6d}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:41.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:41.054757Z', title: Planned, type: plan}
  uid: ddad3f7f-8cc1-4183-9d43-85676f68af80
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
  creationTimestamp: '2026-12-31T05:09:37Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 1877c9b3-e15c-489b-8e86-cade1c7dc5fe
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:37Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 80c6b68b-0f0a-449e-9f65-660534481fcf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:37Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 0c6c2186-12af-4384-8dc6-ec58b0f3eadf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 68364625-283e-46d1-ae89-be29804363b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-approver-high, namespace: warned, uid: 5f573822-442f-45e7-a882-e4bdedfaa575}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-approver-low, namespace: warned, uid: eb5fe926-33ed-4cd5-86be-8ee4606e176a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-approver-medium, namespace: warned, uid: ca7f744b-1cea-4320-b0df-1a2c13bb3e8d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: 17860dac-5af6-43d2-87ab-376caacb8ef0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-proposer, namespace: warned, uid: d5560df2-4449-40de-bf27-19bcd2718c98}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-countersign-viewer, namespace: warned, uid: 17cde899-b356-4b1c-a035-4c07f64efbfb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:36Z', name: test-users-view, namespace: warned, uid: 6f05c034-8b9b-4db3-95ce-3bd6ebd4cd94}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:36Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: c63e5625-d04e-4374-be83-c50eeb51af41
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
  - {lastTransitionTime: '2026-12-31T05:09:36Z', lastUpdateTime: '2026-12-31T05:09:36Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:36Z', lastUpdateTime: '2026-12-31T05:09:36Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: other, namespace: programs, uid: a0bc05a1-67c2-458d-b4d3-1815d778a860}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: writer, namespace: programs, uid: 249497b7-e046-49b1-913b-4239eb7a70b1}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-approver-critical, namespace: programs, uid: 94bbe619-49d0-4142-a62f-7bceed84f4a3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-approver-high, namespace: programs, uid: f7d5a106-7c22-45db-b655-e7f246e80b43}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-approver-low, namespace: programs, uid: 523bb2de-f37d-4b4f-bb5a-da5451c33a84}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-approver-medium, namespace: programs, uid: a8d3b01c-4db6-43ca-9cf1-526ccfa4b671}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: 4f5b2e3e-eca7-475f-ab7a-9cc8d7c84b6e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-proposer, namespace: programs, uid: ce4356c4-04ed-4c16-aab2-346a85dbb3c6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-countersign-viewer, namespace: programs, uid: d3e6b0de-a557-454c-af83-c3b81f48fdb3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:38Z', name: test-users-view, namespace: programs, uid: 2bae5773-c0bd-4106-9d7c-caf53cb1c6dc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:12:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 60977f22-0cda-4c53-a8f7-1f911dc733a5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:12:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: bc56ae43-e7de-4263-91cc-9bf11b81acce
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:12:30Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: fb7d6832-0527-409d-b4ca-41a06cabddaf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-approver-critical, namespace: moving, uid: 74e8c404-92f9-49a3-82a5-b8bf06be10cc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-approver-high, namespace: moving, uid: 864c5b15-d21a-4a35-b1ec-0c3ba026de97}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-approver-low, namespace: moving, uid: 0e011320-940f-4e27-a332-67150ac36388}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-approver-medium, namespace: moving, uid: ca76bda1-7267-448d-8067-d9cbbc51efe8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: 9f962902-e7b1-497a-b7bd-2d7868637ef9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-proposer, namespace: moving, uid: 0678b1ee-db35-4a84-af1c-69598eb40e44}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-countersign-viewer, namespace: moving, uid: d59a7256-12b6-4621-bf89-fe48284c10ef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:28Z', name: test-users-view, namespace: moving, uid: b747eedf-c1d5-4530-b8c7-a47c0fe3c36c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9341cd7a-14c3-4ad3-86c4-6a028c4ee07c, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: a25d5e5f-d318-4643-8d10-e3a9d7873bc6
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
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:13:44Z', lastUpdateTime: '2026-12-31T05:13:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: e88fb028-5c73-4441-84c0-33662408a3ca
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
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 19b7ce2e-0772-4449-b2fc-cc92393c7581, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: ba907f62-02fd-4463-af63-0f3f8c86d252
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
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:14:15Z', lastUpdateTime: '2026-12-31T05:14:15Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: b9fcc230-9f79-4013-baee-a962cff562f3, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 222a8337-0ed7-4eef-aa71-b955f7ee4a69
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
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:13:13Z', lastUpdateTime: '2026-12-31T05:13:13Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: d5a84865-9783-415e-b16f-ffac0ce08a63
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
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: e9d13d71-8755-4020-9dfd-5325cb84d6a1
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
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:29Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2a754054-b697-4c57-a16e-a5ca9f85491f, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:28Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: c5a59ff8-b46c-4a1d-8270-a9fc9385dc11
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
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:29Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:40Z', lastUpdateTime: '2026-12-31T05:12:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:39Z'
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
    time: '2026-12-31T05:13:13Z'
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
    time: '2026-12-31T05:12:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:13:13Z'
  name: between
  namespace: moving
  uid: b9fcc230-9f79-4013-baee-a962cff562f3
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
    plan: sha256:13549d6e619ae13c6c5182df60934309781a7709e8b3bd25d6ad3e7fc402ffa4
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:13:13.122341Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:39.375021Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:13:13.122341Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:13549d6e619ae13c6c5182df60934309781a7709e8b3bd25d6ad3e7fc402ffa4
    plannedAt: '2026-12-31T05:12:39.375021Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '3020', uid: 222a8337-0ed7-4eef-aa71-b955f7ee4a69}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '3021', uid: e9d13d71-8755-4020-9dfd-5325cb84d6a1}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2026-12-31T05:12:39.375021Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:13:13.122341Z'
    title: Approved
    type: sign
  uid: b9fcc230-9f79-4013-baee-a962cff562f3
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:34Z'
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
    time: '2026-12-31T05:13:44Z'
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
    time: '2026-12-31T05:12:34Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:13:44Z'
  name: changed
  namespace: moving
  uid: 9341cd7a-14c3-4ad3-86c4-6a028c4ee07c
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
    plan: sha256:ed22b291f5ff2a543b37d8df15de3a9866404642c508dcc7fff20d22821bd4f7
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:13:44.287024Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:34.210727Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:13:44.287024Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:ed22b291f5ff2a543b37d8df15de3a9866404642c508dcc7fff20d22821bd4f7
    plannedAt: '2026-12-31T05:12:34.210727Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '2980', uid: a25d5e5f-d318-4643-8d10-e3a9d7873bc6}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2026-12-31T05:12:34.210727Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:13:44.287024Z'
    title: Approved
    type: sign
  uid: 9341cd7a-14c3-4ad3-86c4-6a028c4ee07c
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:32Z'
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
    time: '2026-12-31T05:12:41Z'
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
    time: '2026-12-31T05:12:32Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:41Z'
  name: claimed
  namespace: moving
  uid: 0b355de3-c9d0-48db-ac5a-b78d8b10a55b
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
    plan: sha256:7c0d4d31c1c7f8bb3f12dd39b83530fad141e56fbb829ccb6596601e8e88bff4
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:12:41.937447Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:32.753911Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:41.937447Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:7c0d4d31c1c7f8bb3f12dd39b83530fad141e56fbb829ccb6596601e8e88bff4
    plannedAt: '2026-12-31T05:12:32.753911Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '2977', uid: e88fb028-5c73-4441-84c0-33662408a3ca}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:32.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2026-12-31T05:12:32.753911Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:41.937447Z'
    title: Approved
    type: sign
  uid: 0b355de3-c9d0-48db-ac5a-b78d8b10a55b
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:35Z'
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
    time: '2026-12-31T05:14:15Z'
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
    time: '2026-12-31T05:12:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:14:17Z'
  name: executing
  namespace: moving
  uid: 19b7ce2e-0772-4449-b2fc-cc92393c7581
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
    plan: sha256:9a063d0685ea9dd3c6cb3334f63b570dd01cf09fe4b6b1537f41e7e497fdf7df
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:14:15.540390Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:35.430320Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:14:15.540390Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:14:17.665229Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:14:17.665229Z', message: Applied; 1 of 2 replicas are available. Deployment moving/executing has 1 of 2 pods ready (Unschedulable)., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
    digest: sha256:9a063d0685ea9dd3c6cb3334f63b570dd01cf09fe4b6b1537f41e7e497fdf7df
    plannedAt: '2026-12-31T05:12:35.430320Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '3005', uid: ba907f62-02fd-4463-af63-0f3f8c86d252}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2026-12-31T05:12:35.430320Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:14:15.540390Z'
    title: Approved
    type: sign
  uid: 19b7ce2e-0772-4449-b2fc-cc92393c7581
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2026-12-31T05:14:15.661058Z'
  workloads:
  - baseline:
      at: '2026-12-31T05:14:15.593815Z'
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
    trouble: Pod executing-7c474487bd-6gv2r is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:38Z'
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
    time: '2026-12-31T05:14:18Z'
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
    time: '2026-12-31T05:12:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:14:18Z'
  name: retrying
  namespace: moving
  uid: 09c3ffd1-fd60-44db-b149-b4f5ae761c4b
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
    plan: sha256:6ac4e76490cde27f27c7c3476c695c9aff866f9ca4d5ab8b9d2ec057bc3c6d2e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:14:18.634601Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-31T05:14:18.726332Z', startedAt: '2026-12-31T05:14:18.658758Z', transient: true}
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:38.064016Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:14:18.634601Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:14:18.726491Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2026-12-31T05:14:48.726491Z'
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
    digest: sha256:6ac4e76490cde27f27c7c3476c695c9aff866f9ca4d5ab8b9d2ec057bc3c6d2e
    plannedAt: '2026-12-31T05:12:38.064016Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '3015', uid: d5a84865-9783-415e-b16f-ffac0ce08a63}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2026-12-31T05:12:38.064016Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:14:18.634601Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2026-12-31T05:14:18.726491Z', title: Retry 1/2, type: exec}
  uid: 09c3ffd1-fd60-44db-b149-b4f5ae761c4b
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-31T05:14:18.677409Z'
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
metadata: {creationTimestamp: '2026-12-31T05:12:36Z', generation: 2, name: unrecorded, namespace: moving, uid: 2a754054-b697-4c57-a16e-a5ca9f85491f}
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
    plan: sha256:91ab75e6faf5ced219757f2c8024c81f254dd39adfde7d6b1de7040d08944724
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:12:40.558758Z'
  attempts:
  - {finishedAt: '2026-12-31T05:12:40.767875Z', startedAt: '2026-12-31T05:12:40.583979Z'}
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:36.666461Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:40.558758Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:40.768200Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:12:40.768200Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:12:40.768200Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:12:40.768495Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2026-12-31T05:12:40.768495Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:12:40.768495Z', state: Skipped}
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
    digest: sha256:91ab75e6faf5ced219757f2c8024c81f254dd39adfde7d6b1de7040d08944724
    plannedAt: '2026-12-31T05:12:36.666461Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '3013', uid: c5a59ff8-b46c-4a1d-8270-a9fc9385dc11}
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
    durationMilliseconds: 184
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available.}
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2026-12-31T05:12:36.666461Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:40.558758Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 184 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available.', status: success, time: '2026-12-31T05:12:40.768200Z', title: Executed, type: exec}
  uid: 2a754054-b697-4c57-a16e-a5ca9f85491f
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2026-12-31T05:12:40.585627Z'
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
  creationTimestamp: '2026-12-31T05:09:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: e19226c1-f29e-41f2-8be2-a90f828455cb
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 85754ad5-a49f-49c4-9700-545446464a42
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: d1d04875-bd95-4424-bebe-0abcf9b721f9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: 3bd90118-b3b8-4fd8-8751-09eba9228c88}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-approver-high, namespace: configmap, uid: d82a550c-d175-4713-b0ae-df2e4a5ad5da}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 5baeb03a-8e51-4d66-9f7c-4ff1a872d587}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: ac3c881e-58d0-44f1-960b-981213686e64}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: 252a3826-9105-4fcc-9506-5a6fa7291be6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-proposer, namespace: configmap, uid: 7f869c26-44c6-4981-b146-d2f3ac158bad}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-countersign-viewer, namespace: configmap, uid: bdbe9a47-e9a0-4b7b-aeb1-f49b30a2a48d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:00Z', name: test-users-view, namespace: configmap, uid: fe72375e-3223-466d-b406-133da4d346df}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:00Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: 5cfe225f-82a1-4174-8ab6-6b378e23782b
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
  - {lastTransitionTime: '2026-12-31T05:09:00Z', lastUpdateTime: '2026-12-31T05:09:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:00Z', lastUpdateTime: '2026-12-31T05:09:00Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-31T05:09:00Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: 7d9fb3a4-f399-4794-915a-cbc4903f8fd5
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-31T05:09:03.364443Z'}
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
  - {lastTransitionTime: '2026-12-31T05:09:00Z', lastUpdateTime: '2026-12-31T05:09:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:09:00Z', lastUpdateTime: '2026-12-31T05:09:03Z', message: ReplicaSet "web-7d96957d65" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: b72f28cb-1a85-4930-bcf7-4a0afe6c7d39}
  creationTimestamp: '2026-12-31T05:09:01Z'
  generation: 1
  name: inc-1
  namespace: configmap
  uid: b72f28cb-1a85-4930-bcf7-4a0afe6c7d39
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2026-12-31T05:09:01.607237Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2026-12-31T05:09:03.582690Z', disposition: human_approved, request: repair, uid: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a}
  knowledge: {entry: b72f28cb-1a85-4930-bcf7-4a0afe6c7d39, location: 'ConfigMap countersign-system/countersign-knowledge-08, key b72f28cb-1a85-4930-bcf7-4a0afe6c7d39', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2026-12-31T05:09:03.582690Z'
  scoreAtRepair: 0
  uid: b72f28cb-1a85-4930-bcf7-4a0afe6c7d39
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2026-12-31T05:09:03Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 9a7c12c9-24a1-4999-9c1c-97e5a3af6fda}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2026-12-31.'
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
  lastUsed: '2026-12-31T05:09:03.535990Z'
  outcomes:
  - {at: '2026-12-31T05:09:03.535990Z', success: true, uid: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a}
  successes: 1
  trust: 0.2065
  uid: 9a7c12c9-24a1-4999-9c1c-97e5a3af6fda
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:12:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: 89ea5f4f-65c2-4053-9388-44ecdfa8c2c5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:12:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: e20834e3-fccc-4307-89c4-e90ba8203d61
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:12:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: ac2bddbb-1338-4b0e-b109-a7d9ce0c7562
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 13eb5c4f-9bdb-442b-b928-3abfeddaa332}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-approver-high, namespace: steps, uid: 3d4cee26-f851-4f16-9305-b50085fb028b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-approver-low, namespace: steps, uid: aca77734-848e-4709-81ca-8840a578d598}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-approver-medium, namespace: steps, uid: a1cf1e2c-8903-4ec6-84fa-36e50a6f9f70}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: 09e3218c-2e2c-408d-aa86-b8cd7c91589d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-proposer, namespace: steps, uid: 960e73ad-7c4a-4f43-bb92-a49b3d150861}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-countersign-viewer, namespace: steps, uid: 8c680c78-6130-4d89-9f6d-101c209b234b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:12:02Z', name: test-users-view, namespace: steps, uid: ee6b76a8-a0ac-4f69-84a6-c3d9996e42c4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 646a1b29-fbba-4bc4-9305-d9aab745ea09.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: 78f38248-bbbf-46b8-9b16-5cafc6327f98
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:19Z', lastUpdateTime: '2026-12-31T05:12:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 646a1b29-fbba-4bc4-9305-d9aab745ea09.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 42fd742f-a9ff-49f7-b34e-772ff4eabd65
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:19Z', lastUpdateTime: '2026-12-31T05:12:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: 8daff373-94b2-4caf-ba3c-509159766cc2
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: 8c711e66-e710-47d5-8e14-2aae67e484af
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:25Z', lastUpdateTime: '2026-12-31T05:12:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 8dbe0321-2991-4018-af03-512e4ae0aa46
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:25Z', lastUpdateTime: '2026-12-31T05:12:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: 5fc2a860-9176-4cf0-942f-0e996668b220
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cee815a4-e48e-47a0-84c1-d5fd185cb21d.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: 33ae70e1-0942-4ca0-b2e0-e5e3d08e92f0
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:12Z', lastUpdateTime: '2026-12-31T05:12:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cee815a4-e48e-47a0-84c1-d5fd185cb21d.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 230fd96c-b47f-4738-9cea-5ffa06f4b336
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:12Z', lastUpdateTime: '2026-12-31T05:12:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 33178345-f5e3-4c3f-b03e-a2ba6602fde5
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c004443b-d5d6-4388-9102-cc74b31786e7.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 3af5889a-933e-4431-bd20-83e7c0594193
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:16Z', lastUpdateTime: '2026-12-31T05:12:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: 4229a16d-a134-4767-9af5-b8f76aa44d44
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: d4f771f4-9f73-4b58-b10a-62708d8b0642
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 29c6fb36-e8e6-4473-a2a7-58a917e22115.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: 6ffa1568-79f3-49c2-8737-ab2febafda80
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:22Z', lastUpdateTime: '2026-12-31T05:12:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 29c6fb36-e8e6-4473-a2a7-58a917e22115.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: edffaaa6-75f2-4094-8ec7-eed4d700ebdb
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:22Z', lastUpdateTime: '2026-12-31T05:12:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: 5db0b204-dae9-4975-afcd-c95d97b9f0b8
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 53b047d4-af17-412e-beee-ba82c18907b0.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 0c9c1876-6bb0-4051-af58-9ed92c00c2b8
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 53b047d4-af17-412e-beee-ba82c18907b0.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: 8d4a7a70-ec89-4d5f-b04f-e922022f01fb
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 53b047d4-af17-412e-beee-ba82c18907b0.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 0ea651f8-d472-43d0-91bb-4ff62ea3c9e7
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:28Z', lastUpdateTime: '2026-12-31T05:12:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 4ccafd7f-d93e-48b2-a66a-c723ec6745be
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: ec5738e0-886d-44b6-a400-f5525fee6335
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:12:02Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 0c7e180a-ac55-42b4-ae69-b90abdfe7462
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
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:12:02Z', lastUpdateTime: '2026-12-31T05:12:02Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:17Z'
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
    time: '2026-12-31T05:12:18Z'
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
    time: '2026-12-31T05:12:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:19Z'
  name: after-2
  namespace: steps
  uid: 646a1b29-fbba-4bc4-9305-d9aab745ea09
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
    plan: sha256:f435e556fead34b253740eea7c193c0098a8c56fe8df9a027807752cbdb40759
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
  approvedAt: '2026-12-31T05:12:18.869316Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:17.705706Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:18.869316Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:19.085345Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:f435e556fead34b253740eea7c193c0098a8c56fe8df9a027807752cbdb40759
    plannedAt: '2026-12-31T05:12:17.705706Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '2459', uid: 78f38248-bbbf-46b8-9b16-5cafc6327f98}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '2476', uid: 42fd742f-a9ff-49f7-b34e-772ff4eabd65}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '2458', uid: 8daff373-94b2-4caf-ba3c-509159766cc2}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:19.085256Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:19.219846Z'}
    - {startedAt: '2026-12-31T05:12:19.225800Z', state: Started, step: 1}
    writer: b7d390a9892b6cbf
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:17.705706Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:18.869316Z'
    title: Approved
    type: sign
  uid: 646a1b29-fbba-4bc4-9305-d9aab745ea09
  workloads:
  - baseline:
      at: '2026-12-31T05:12:18.977792Z'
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
      at: '2026-12-31T05:12:18.977792Z'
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
      at: '2026-12-31T05:12:18.977792Z'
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
  creationTimestamp: '2026-12-31T05:12:23Z'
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
    time: '2026-12-31T05:12:25Z'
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
    time: '2026-12-31T05:12:23Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:25Z'
  name: after-back
  namespace: steps
  uid: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2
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
    plan: sha256:57ce75fd10458bf8f4b71cc5cc16b66a18aeedeb2ad09ec2c991e9734eaf437f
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
  approvedAt: '2026-12-31T05:12:25.153735Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:23.863103Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:25.153735Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:25.304768Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:57ce75fd10458bf8f4b71cc5cc16b66a18aeedeb2ad09ec2c991e9734eaf437f
    plannedAt: '2026-12-31T05:12:23.863103Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2545', uid: 8c711e66-e710-47d5-8e14-2aae67e484af}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2547', uid: 8dbe0321-2991-4018-af03-512e4ae0aa46}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '2549', uid: 5fc2a860-9176-4cf0-942f-0e996668b220}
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
        target: {apiVersion: apps/v1, executed: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2817', uid: 8dbe0321-2991-4018-af03-512e4ae0aa46}
      startedAt: '2026-12-31T05:12:25.693353Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2799', uid: 8c711e66-e710-47d5-8e14-2aae67e484af}
      startedAt: '2026-12-31T05:12:25.738826Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:25.304685Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:25.450016Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:25.456110Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:25.580544Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-31T05:12:25.589088Z', state: Failed, step: 2}
    writer: 61290f0fd19c0bc8
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:23.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:23.863103Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:25.153735Z'
    title: Approved
    type: sign
  uid: bfdbe5a1-33e1-45ee-a369-bd1fa71a3ef2
  workloads:
  - baseline:
      at: '2026-12-31T05:12:25.246395Z'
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
    - {at: '2026-12-31T05:12:25.634935Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:25.246395Z'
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
    - {at: '2026-12-31T05:12:25.634935Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:25.246395Z'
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
metadata: {creationTimestamp: '2026-12-31T05:12:11Z', generation: 2, name: back, namespace: steps, uid: cee815a4-e48e-47a0-84c1-d5fd185cb21d}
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
    plan: sha256:180bd0ad167398512269505ee269599c1a5bb35c3ac7e08d276b922273ae33cb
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
  approvedAt: '2026-12-31T05:12:12.122760Z'
  attempts:
  - {error: injected, finishedAt: '2026-12-31T05:12:13.321906Z', startedAt: '2026-12-31T05:12:12.162184Z', transient: false}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:11.051160Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:12.122760Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:13.342906Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:12:13.342906Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:12:13.358028Z', message: 'ConfigMap countersign-system/countersign-knowledge-21, key cee815a4-e48e-47a0-84c1-d5fd185cb21d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:12:13.358028Z', state: Done}
  knowledge: {entry: cee815a4-e48e-47a0-84c1-d5fd185cb21d, location: 'ConfigMap countersign-system/countersign-knowledge-21, key cee815a4-e48e-47a0-84c1-d5fd185cb21d', store: configmap}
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
    digest: sha256:180bd0ad167398512269505ee269599c1a5bb35c3ac7e08d276b922273ae33cb
    plannedAt: '2026-12-31T05:12:11.051160Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2551', uid: 33ae70e1-0942-4ca0-b2e0-e5e3d08e92f0}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2561', uid: 230fd96c-b47f-4738-9cea-5ffa06f4b336}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '2563', uid: 33178345-f5e3-4c3f-b03e-a2ba6602fde5}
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
    recoveringSince: '2026-12-31T05:12:12.759290Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: cee815a4-e48e-47a0-84c1-d5fd185cb21d.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2619', uid: 230fd96c-b47f-4738-9cea-5ffa06f4b336}
      startedAt: '2026-12-31T05:12:12.643200Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: cee815a4-e48e-47a0-84c1-d5fd185cb21d.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2601', uid: 33ae70e1-0942-4ca0-b2e0-e5e3d08e92f0}
      startedAt: '2026-12-31T05:12:12.704451Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:12.300786Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:12.437161Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:12.442102Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:12.551777Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-31T05:12:12.557321Z', state: Failed, step: 2}
    writer: 94570b6459d0890f
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1160
    message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.'
    note: {cause: 'The API server rejected the change: injected.', happened: 'Step 3 of 3 failed. Rolled back: step 1, step 2.', needsAttention: false, state: All pods of 2 workloads are ready now.}
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:11.051160Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:12.122760Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', status: error, time: '2026-12-31T05:12:13.342906Z', title: Failed, type: exec}
  uid: cee815a4-e48e-47a0-84c1-d5fd185cb21d
  workloads:
  - baseline:
      at: '2026-12-31T05:12:12.226862Z'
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
    - {at: '2026-12-31T05:12:12.601472Z', ready: 2}
    - {at: '2026-12-31T05:12:12.792089Z', ready: 1}
  - baseline:
      at: '2026-12-31T05:12:12.226862Z'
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
    - {at: '2026-12-31T05:12:12.601472Z', ready: 2}
    - {at: '2026-12-31T05:12:12.797255Z', ready: 1}
  - baseline:
      at: '2026-12-31T05:12:12.226862Z'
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
  creationTimestamp: '2026-12-31T05:12:14Z'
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
    time: '2026-12-31T05:12:15Z'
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
    time: '2026-12-31T05:12:14Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:16Z'
  name: before-2
  namespace: steps
  uid: c004443b-d5d6-4388-9102-cc74b31786e7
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
    plan: sha256:8b64a6161dc89c2c4e688cf6e4a76c1e88eabcaa559fd75886d5935511f86882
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
  approvedAt: '2026-12-31T05:12:15.954891Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:14.740957Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:15.954891Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:16.128683Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:8b64a6161dc89c2c4e688cf6e4a76c1e88eabcaa559fd75886d5935511f86882
    plannedAt: '2026-12-31T05:12:14.740957Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '2423', uid: 3af5889a-933e-4431-bd20-83e7c0594193}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '2441', uid: 4229a16d-a134-4767-9af5-b8f76aa44d44}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '2438', uid: d4f771f4-9f73-4b58-b10a-62708d8b0642}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:16.128603Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:16.291724Z'}
    - {startedAt: '2026-12-31T05:12:16.298349Z', state: Started, step: 1}
    writer: 53a653e5a20c260d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:14.740957Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:15.954891Z'
    title: Approved
    type: sign
  uid: c004443b-d5d6-4388-9102-cc74b31786e7
  workloads:
  - baseline:
      at: '2026-12-31T05:12:16.066257Z'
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
      at: '2026-12-31T05:12:16.066257Z'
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
      at: '2026-12-31T05:12:16.066257Z'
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
  creationTimestamp: '2026-12-31T05:12:20Z'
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
    time: '2026-12-31T05:12:21Z'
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
    time: '2026-12-31T05:12:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:22Z'
  name: before-back
  namespace: steps
  uid: 29c6fb36-e8e6-4473-a2a7-58a917e22115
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
    plan: sha256:8e9fd9cf2f4c654f2ad25c8b0f9d31642465c6cb6b259500dc8eb83870c9b68f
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
  approvedAt: '2026-12-31T05:12:21.865221Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:20.627248Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:21.865221Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:22.041539Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:8e9fd9cf2f4c654f2ad25c8b0f9d31642465c6cb6b259500dc8eb83870c9b68f
    plannedAt: '2026-12-31T05:12:20.627248Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2519', uid: 6ffa1568-79f3-49c2-8737-ab2febafda80}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2538', uid: edffaaa6-75f2-4094-8ec7-eed4d700ebdb}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '2532', uid: 5db0b204-dae9-4975-afcd-c95d97b9f0b8}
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
        target: {apiVersion: apps/v1, executed: 29c6fb36-e8e6-4473-a2a7-58a917e22115.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2761', uid: edffaaa6-75f2-4094-8ec7-eed4d700ebdb}
      startedAt: '2026-12-31T05:12:22.421367Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 29c6fb36-e8e6-4473-a2a7-58a917e22115.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2743', uid: 6ffa1568-79f3-49c2-8737-ab2febafda80}
      startedAt: '2026-12-31T05:12:22.481820Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:22.041440Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:22.179329Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:22.185476Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:22.309084Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-31T05:12:22.318615Z', state: Failed, step: 2}
    writer: 821b7e56b4c330ac
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:20.627248Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:21.865221Z'
    title: Approved
    type: sign
  uid: 29c6fb36-e8e6-4473-a2a7-58a917e22115
  workloads:
  - baseline:
      at: '2026-12-31T05:12:21.992196Z'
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
    - {at: '2026-12-31T05:12:22.368816Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:21.992196Z'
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
    - {at: '2026-12-31T05:12:22.368816Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:21.992196Z'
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
  creationTimestamp: '2026-12-31T05:12:26Z'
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
    time: '2026-12-31T05:12:28Z'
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
    time: '2026-12-31T05:12:26Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:59Z'
  name: observing
  namespace: steps
  uid: 53b047d4-af17-412e-beee-ba82c18907b0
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
    plan: sha256:b1b16e661c6e6d77fb6d843c22de073d9fa6f5475061db1f1dae5ce801b62d44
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
  approvedAt: '2026-12-31T05:12:28.168285Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:27.009482Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:28.168285Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:28.615234Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:12:28.615234Z', message: 'All steps are applied. Observing until 2026-12-31T05:22:28Z. Deployment steps/observing-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2026-12-31T05:22:28Z. Deployment steps/observing-1 has 2 of 2 pods ready.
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
    digest: sha256:b1b16e661c6e6d77fb6d843c22de073d9fa6f5475061db1f1dae5ce801b62d44
    plannedAt: '2026-12-31T05:12:27.009482Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '2467', uid: 0c9c1876-6bb0-4051-af58-9ed92c00c2b8}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '2485', uid: 8d4a7a70-ec89-4d5f-b04f-e922022f01fb}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '2495', uid: 0ea651f8-d472-43d0-91bb-4ff62ea3c9e7}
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
    observedSince: '2026-12-31T05:12:28.700250Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:28.322669Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:28.444216Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:28.450507Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:28.568161Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:28.575540Z', state: Succeeded, step: 2, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:28.698244Z'}
    writer: 14d7aa0f474737bc
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:26.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:27.009482Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:28.168285Z'
    title: Approved
    type: sign
  uid: 53b047d4-af17-412e-beee-ba82c18907b0
  workloads:
  - baseline:
      at: '2026-12-31T05:12:28.263330Z'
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
    - {at: '2026-12-31T05:12:28.776821Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:28.263330Z'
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
    - {at: '2026-12-31T05:12:28.776821Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:28.263330Z'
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
    - {at: '2026-12-31T05:12:28.776821Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:08Z'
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
    time: '2026-12-31T05:12:09Z'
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
    time: '2026-12-31T05:12:08Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:10Z'
  name: pending
  namespace: steps
  uid: 791408e8-65f5-4b01-bd86-33a831b2cd8e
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
    plan: sha256:b6e47f4890ff8a9d941fa6b390be67cbb593d0973a551873a0b9c7fb931eac1e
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
  - {lastTransitionTime: '2026-12-31T05:12:08.536914Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:08.536914Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:b6e47f4890ff8a9d941fa6b390be67cbb593d0973a551873a0b9c7fb931eac1e
    plannedAt: '2026-12-31T05:12:08.536914Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '2346', uid: 4ccafd7f-d93e-48b2-a66a-c723ec6745be}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '2342', uid: ec5738e0-886d-44b6-a400-f5525fee6335}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '2397', uid: 0c7e180a-ac55-42b4-ae69-b90abdfe7462}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:08.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:08.536914Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:10.018387Z'
    title: Approvals 1/2
    type: sign
  uid: 791408e8-65f5-4b01-bd86-33a831b2cd8e
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:09:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: 08ea76fe-c944-45a0-b427-7c64436ec95f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 32a4ae94-4918-48d1-b52a-aa334c6b467a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:09:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: e0904ad8-d2a2-4b04-ab5f-257164781644
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-approver-critical, namespace: held, uid: ff9d73dd-defd-4f36-9397-250746efd139}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-approver-high, namespace: held, uid: 8338cd5b-297e-4f8d-8345-84d28c23011a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-approver-low, namespace: held, uid: fa48aa74-9424-4e51-8ae6-355fa3a4de33}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-approver-medium, namespace: held, uid: edd6fbee-e55a-48ab-9083-f6c846d43de6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-gitops-signer, namespace: held, uid: 8b443e50-81ed-45c4-ba65-da2335972f8e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-proposer, namespace: held, uid: b14ee45a-35bd-4837-8e15-f29d1414ce34}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-countersign-viewer, namespace: held, uid: 328077c7-7b5d-4948-aafa-396a711e7b6f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:09:41Z', name: test-users-view, namespace: held, uid: 0c2824f4-f177-4207-b4f3-32ef6788e728}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c380a0af-c14a-43de-a100-6d0375ed1708.0, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-01T05:09:44Z\tc380a0af-c14a-43de-a100-6d0375ed1708", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:09:42Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 02775219-b7ee-4a72-a9c9-6632fa7e9515}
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
    time: '2026-12-31T05:09:42Z'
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
    time: '2026-12-31T05:09:44Z'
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
    time: '2026-12-31T05:09:44Z'
  name: web
  namespace: held
  uid: 02775219-b7ee-4a72-a9c9-6632fa7e9515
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
  - {lastTransitionTime: '2026-12-31T05:09:42Z', lastUpdateTime: '2026-12-31T05:09:42Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:09:44Z', lastUpdateTime: '2026-12-31T05:09:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-31T05:09:43Z', generation: 2, name: hold, namespace: held, uid: c380a0af-c14a-43de-a100-6d0375ed1708}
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
    plan: sha256:0eb055167a2744e15ba242331c92ea0bd5414dd4dc8e9c2f183b1de3580d8de8
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:09:44.117614Z'
  attempts:
  - {finishedAt: '2026-12-31T05:10:04.333178Z', startedAt: '2026-12-31T05:09:44.151003Z'}
  conditions:
  - {lastTransitionTime: '2026-12-31T05:09:43.305784Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:09:44.117614Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:09:44.245044Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:10:04.354960Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:10:04.354960Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:10:04.355309Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-31T05:10:04.355309Z', state: Pending}
    knowledge: {since: '2026-12-31T05:10:04.373065Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:10:04.355309Z', state: Skipped}
    revert-check: {since: '2026-12-31T05:10:04.355309Z', state: Pending}
  hold:
    message: The change is held until 2027-01-01T05:09:44Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2027-01-01T05:09:44.000000Z'
  knowledge: {entry: c380a0af-c14a-43de-a100-6d0375ed1708, location: 'ConfigMap countersign-system/countersign-knowledge-23, key c380a0af-c14a-43de-a100-6d0375ed1708', store: configmap}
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
    digest: sha256:0eb055167a2744e15ba242331c92ea0bd5414dd4dc8e9c2f183b1de3580d8de8
    managedBy: [Flux]
    plannedAt: '2026-12-31T05:09:43.305784Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1137', uid: 02775219-b7ee-4a72-a9c9-6632fa7e9515}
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
    observedSince: '2026-12-31T05:09:44.301512Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:09:44.191658Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:09:44.300071Z'}
    writer: ae3d88f1e3d510ab
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20182
    message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.'}
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2026-12-31T05:09:43.305784Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:09:44.117614Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20182 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-31T05:10:04.354960Z', title: Executed, type: exec}
  uid: c380a0af-c14a-43de-a100-6d0375ed1708
  workloads:
  - baseline:
      at: '2026-12-31T05:09:44.167445Z'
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
    - {at: '2026-12-31T05:10:14.365082Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:10:05Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: 9d120138-9d14-4f7b-8b4c-fd7b2569f8aa
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:05Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 5a3c358c-2578-411f-b836-f178de1d3963
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:05Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: 25a51c4f-0c3b-435b-9d87-1aa1776e90d3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: 381e7730-a0d7-44fb-9e19-d7f9b08213a4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: bb286ba6-da22-4dc7-a8bd-34393c5a398b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: 7f52c14e-66fd-4431-a9f0-cdd2be42d6ef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: 52c02517-5048-4fac-b37d-941f0f7727bd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: 8c87e864-0a73-4c54-bb37-1370de2729ff}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: 692a433a-b403-4f2a-8731-7e5d9f924af0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: 75c1453a-5ffe-4ed2-9396-3b5227040d8d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:04Z', name: test-users-view, namespace: held-client-side, uid: 101bf6de-dbf3-47f6-bba6-7e814e359372}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: bf8f0589-43bb-4f27-862c-65be9b8a6217.1, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-01T05:10:07Z\tbf8f0589-43bb-4f27-862c-65be9b8a6217\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2027-01-01T05:10:07Z\tbf8f0589-43bb-4f27-862c-65be9b8a6217", countersign.dev/hold-marker.01234: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01234":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2026-12-31T05:10:05Z'
  generation: 3
  labels: {app: web, countersign.dev/held: 8a8d64fc-e0f3-450d-958c-856a814b0a6c}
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
    time: '2026-12-31T05:10:08Z'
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
    time: '2026-12-31T05:10:08Z'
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
    time: '2026-12-31T05:10:28Z'
  name: web
  namespace: held-client-side
  uid: 8a8d64fc-e0f3-450d-958c-856a814b0a6c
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
  - {lastTransitionTime: '2026-12-31T05:10:08Z', lastUpdateTime: '2026-12-31T05:10:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:05Z', lastUpdateTime: '2026-12-31T05:10:08Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2026-12-31T05:10:06Z', generation: 2, name: hold, namespace: held-client-side, uid: bf8f0589-43bb-4f27-862c-65be9b8a6217}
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
    plan: sha256:bc498c01b27c743c7b1251ea7ae947962874af415b08a4e7647bcb85d87f59de
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:10:07.906555Z'
  attempts:
  - {finishedAt: '2026-12-31T05:10:28.469567Z', startedAt: '2026-12-31T05:10:07.931650Z'}
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:06.816803Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:07.906555Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:10:08.233729Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:10:28.488946Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:10:28.488946Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:10:28.489330Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2026-12-31T05:10:28.489330Z', state: Pending}
    knowledge: {since: '2026-12-31T05:10:28.506180Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:10:28.489330Z', state: Skipped}
    revert-check: {since: '2026-12-31T05:10:28.489330Z', state: Pending}
  hold:
    message: The change is held until 2027-01-01T05:10:07Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2027-01-01T05:10:07.000000Z'
  knowledge: {entry: bf8f0589-43bb-4f27-862c-65be9b8a6217, location: 'ConfigMap countersign-system/countersign-knowledge-12, key bf8f0589-43bb-4f27-862c-65be9b8a6217', store: configmap}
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
    digest: sha256:bc498c01b27c743c7b1251ea7ae947962874af415b08a4e7647bcb85d87f59de
    managedBy: [Argo CD]
    plannedAt: '2026-12-31T05:10:06.816803Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1210', uid: 8a8d64fc-e0f3-450d-958c-856a814b0a6c}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1210', uid: 8a8d64fc-e0f3-450d-958c-856a814b0a6c}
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
    observedSince: '2026-12-31T05:10:08.422603Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:10:08.015061Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:10:08.155964Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:10:08.159865Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:10:08.384943Z'}
    writer: 1bb6daafbfb39fa3
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20538
    message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 20s: The change is still in effect.'}
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2026-12-31T05:10:06.816803Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:07.906555Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 20538 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect.', status: success, time: '2026-12-31T05:10:28.488946Z', title: Executed, type: exec}
  uid: bf8f0589-43bb-4f27-862c-65be9b8a6217
  workloads:
  - baseline:
      at: '2026-12-31T05:10:07.981388Z'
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
    - {at: '2026-12-31T05:10:08.411729Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2026-12-31T05:10:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 7f53bb4e-7979-4047-8938-1a1979ea189c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: b588af5a-10a1-4b1c-9c5e-cde0652fd49e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: 8cf39643-d4a9-4008-ab2c-fa0ce10772d9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:30Z', name: countersign-relay-low, namespace: chat, uid: b6aa1e39-d3c1-4a8b-9516-1bd203aa0fd8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:30Z', name: countersign-relay-medium, namespace: chat, uid: fd735221-1166-4cf0-8c93-abff5ad76a3b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-approver-critical, namespace: chat, uid: 5d55d872-23d4-45cd-946d-c4f3c47e9ef7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-approver-high, namespace: chat, uid: cfa74eb4-ba51-4204-a933-7b7ab72bf7e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-approver-low, namespace: chat, uid: 56160816-4212-40c4-8a4e-ed1a7e1cdbf9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-approver-medium, namespace: chat, uid: 8b48ee75-f29f-4ed9-b4cd-43a1981f2f9f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: 39c67229-00c2-43cb-b538-f61f0f84174c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-proposer, namespace: chat, uid: 5a007e96-9a86-481a-9cbb-26bf1211c673}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-countersign-viewer, namespace: chat, uid: 688e3ecb-a07c-4fc5-b654-20f60c2624e0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:28Z', name: test-users-view, namespace: chat, uid: 1321843b-d49e-4079-b0b9-6a14618846d0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:10:28Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: 28ec232b-2ae7-4c46-83de-8f7fc35ee26b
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
  - {lastTransitionTime: '2026-12-31T05:10:29Z', lastUpdateTime: '2026-12-31T05:10:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:29Z', lastUpdateTime: '2026-12-31T05:10:29Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:10:31Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:10:31Z'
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
    time: '2026-12-31T05:10:31Z'
  name: unsigned
  namespace: chat
  uid: 49255747-9559-40b4-a0fb-363934f1d1e0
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
  - {lastTransitionTime: '2026-12-31T05:10:31.711913Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:31.711913Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:d72b0ce003ed9779ed137e22f39d259dd0c98340abcdf225f1439e43c9b9a711
    plannedAt: '2026-12-31T05:10:31.711913Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1325', uid: 28ec232b-2ae7-4c46-83de-8f7fc35ee26b}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:10:31.711913Z', title: Planned, type: plan}
  uid: 49255747-9559-40b4-a0fb-363934f1d1e0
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
  creationTimestamp: '2026-12-31T05:10:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: cafc85bf-a766-40c4-8cf5-34c6bbcf67f1
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: b8252b68-b601-43b7-99cf-2a00da1e7442
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: ab2f13f5-66c5-4f3b-a1e4-9ba9804af080
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:36Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: 3d8b7669-1612-4785-bdc5-e3a7aebbe30e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-approver-critical, namespace: waits, uid: aec9c75f-c932-4148-bcfd-886b97482a52}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-approver-high, namespace: waits, uid: 36cb47f8-fb3a-4952-ba7d-1539a2fed8e6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-approver-low, namespace: waits, uid: de99a1c8-7676-4390-9a1c-ea50173c5b85}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-approver-medium, namespace: waits, uid: f146b4ee-f5d7-45c2-ad0a-ddea6f6f7fe0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: bd119a3d-2c2c-410a-bc33-621c75b13e0a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-proposer, namespace: waits, uid: 210a994c-4ebe-45e9-9a59-ab16a9d4c70e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-countersign-viewer, namespace: waits, uid: a47fff7a-8ece-431f-b229-1f2be0029494}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:35Z', name: test-users-view, namespace: waits, uid: 7538bc3c-9f5a-4b06-bc79-6566a05bb885}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: b487f592-8683-4f84-ac24-1cce6bb8f506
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
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:35Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: e2083811-59d8-4c77-a51a-6a3d9e4659a2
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
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:35Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 98eee9d5-387a-48c2-b774-d3b8fee940d0.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 398430b7-2ba1-4611-ab16-9882af840948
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
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:10:46Z', lastUpdateTime: '2026-12-31T05:10:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: dff4f410-5ba1-4cd5-b011-86241de26b39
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
  - {lastTransitionTime: '2026-12-31T05:10:36Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c7d35b44-23f1-474b-90c6-6de654002590.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 0f36f4c2-f7b0-460a-9a05-9e1df6f236cd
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
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:10:44Z', lastUpdateTime: '2026-12-31T05:10:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:10:35Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: e5b1573e-cc83-4de9-a471-0aa98167987a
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
  - {lastTransitionTime: '2026-12-31T05:10:36Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:35Z', lastUpdateTime: '2026-12-31T05:10:36Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:10:40Z'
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
    time: '2026-12-31T05:10:41Z'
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
    time: '2026-12-31T05:10:40Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:10:41Z'
  name: pending
  namespace: waits
  uid: 773c809a-a632-4123-9e9c-bec711d928f3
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
    plan: sha256:51007e286c360133892dcbd2b05dd3066b9742687b3a66863d78923279e11b8b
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
  - {lastTransitionTime: '2026-12-31T05:10:40.324903Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:40.324903Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:51007e286c360133892dcbd2b05dd3066b9742687b3a66863d78923279e11b8b
    plannedAt: '2026-12-31T05:10:40.324903Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '1405', uid: b487f592-8683-4f84-ac24-1cce6bb8f506}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '1394', uid: e2083811-59d8-4c77-a51a-6a3d9e4659a2}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:40.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2026-12-31T05:10:40.324903Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:41.547958Z'
    title: Approvals 1/2
    type: sign
  uid: 773c809a-a632-4123-9e9c-bec711d928f3
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:10:45Z'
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
    time: '2026-12-31T05:10:46Z'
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
    time: '2026-12-31T05:10:45Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:10:49Z'
  name: suspended
  namespace: waits
  uid: 98eee9d5-387a-48c2-b774-d3b8fee940d0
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
    plan: sha256:2b7dd5ed5fdd3185a0e47c43781b1ead9ab3c3ba171ef900f974c04d288882c2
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
  approvedAt: '2026-12-31T05:10:46.343850Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:45.444041Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:46.343850Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:10:46.445689Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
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
    digest: sha256:2b7dd5ed5fdd3185a0e47c43781b1ead9ab3c3ba171ef900f974c04d288882c2
    plannedAt: '2026-12-31T05:10:45.444041Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '1435', uid: 398430b7-2ba1-4611-ab16-9882af840948}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '1438', uid: dff4f410-5ba1-4cd5-b011-86241de26b39}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:10:46.445618Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-31T05:10:46.480822Z', waited: 2}
    writer: d2629ec124e055af
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:45.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2026-12-31T05:10:45.444041Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:46.343850Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2026-12-31T05:10:49.621914Z', title: Suspended, type: exec}
  uid: 98eee9d5-387a-48c2-b774-d3b8fee940d0
  workloads:
  - baseline:
      at: '2026-12-31T05:10:46.408684Z'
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
    - {at: '2026-12-31T05:10:48.086360Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:10:46.408684Z'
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
  creationTimestamp: '2026-12-31T05:10:42Z'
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
    time: '2026-12-31T05:10:43Z'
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
    time: '2026-12-31T05:10:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:15Z'
  name: waiting
  namespace: waits
  uid: c7d35b44-23f1-474b-90c6-6de654002590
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
    plan: sha256:62092ab2cc378ffa9164ef57d7dc2f3dc326ce52c5e16b18e4a85bb5114b0238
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
  approvedAt: '2026-12-31T05:10:43.977746Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:42.865895Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:43.977746Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:10:44.088714Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-31T05:24:44Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2026-12-31T05:24:44Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.'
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
    digest: sha256:62092ab2cc378ffa9164ef57d7dc2f3dc326ce52c5e16b18e4a85bb5114b0238
    plannedAt: '2026-12-31T05:10:42.865895Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '1428', uid: 0f36f4c2-f7b0-460a-9a05-9e1df6f236cd}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '1436', uid: e5b1573e-cc83-4de9-a471-0aa98167987a}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:10:44.088632Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-31T05:10:44.122748Z', waitingSince: '2026-12-31T05:10:44.202756Z'}
    writer: a12c5e0807e34495
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2026-12-31T05:10:42.865895Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:43.977746Z'
    title: Approved
    type: sign
  uid: c7d35b44-23f1-474b-90c6-6de654002590
  workloads:
  - baseline:
      at: '2026-12-31T05:10:44.040900Z'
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
    - {at: '2026-12-31T05:10:45.727292Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:10:44.040900Z'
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
metadata: {creationTimestamp: '2026-12-31T05:10:38Z', name: pending, namespace: waits, uid: 3df8ab66-0382-4a69-b3d4-98cef031bd47}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2026-12-31T05:10:38Z', name: waiting, namespace: waits, uid: 57c1c179-e345-4b64-8852-5c8d620b6d20}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2026-12-31T05:10:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: 1e907b11-e1df-49c1-9491-1ccf9f483b11
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:52Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: fd3de2ec-c180-456f-aff4-140d9ccda8ce
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: e1f89b95-e456-4121-ac6b-5cf8ee6f3f82
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:10:51Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: e5412975-7b3f-4a19-bcfb-78f69eb958ff
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-approver-critical, namespace: copies, uid: 6c05c021-aa5e-447c-906c-fa6df05d86f8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-approver-high, namespace: copies, uid: 028f7aff-8a8e-4fba-8db5-43b09b692898}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-approver-low, namespace: copies, uid: ae408f8f-8ae9-47ff-af92-aac14f81a38c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-approver-medium, namespace: copies, uid: 8e0d593f-e6f1-4ba2-bd9c-7cbdbc4cda8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: f7701e9b-3db3-44f1-b8f4-773a6ac89ecf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-proposer, namespace: copies, uid: 0d4ba25a-50de-4259-99c3-3467532bfb48}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-countersign-viewer, namespace: copies, uid: 8f270ed5-9ef4-4c0b-b934-623343e15196}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:10:50Z', name: test-users-view, namespace: copies, uid: 1902f5e2-5fee-48e2-b7b6-c8931899e6d7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:10:50Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 240f1937-b115-41dc-8bb7-c97b9c41068a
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
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:50Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2aa85514-07ca-4fa6-9019-57287cd6aaa7.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-31T05:10:50Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: 7abb66b4-5355-4f04-8aec-c762d4902bfb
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-31T05:10:59.530205Z'}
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
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:59Z', message: ReplicaSet "rolling-back-6558d6bf77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: e9b57741-5364-4721-be0d-4bb8ed3013bb.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2026-12-31T05:10:50Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: 51463383-1e54-4456-8b6f-342f9bd4b992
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2026-12-31T05:10:55.098089Z'}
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
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:10:50Z', lastUpdateTime: '2026-12-31T05:10:55Z', message: ReplicaSet "succeeded-5c584dc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:10:58Z'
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
    time: '2026-12-31T05:10:59Z'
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
    time: '2026-12-31T05:10:58Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:10:59Z'
  name: rolling-back
  namespace: copies
  uid: 2aa85514-07ca-4fa6-9019-57287cd6aaa7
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
    plan: sha256:5f8793dc0ef3f18d8e5c1ddcfcecc5205458e4261115cad34f0f7a005cefa6b4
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
  approvedAt: '2026-12-31T05:10:59.530205Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:58.344130Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:59.530205Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:10:59.680025Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:5f8793dc0ef3f18d8e5c1ddcfcecc5205458e4261115cad34f0f7a005cefa6b4
    keepsOldValuesSeconds: 604800
    plannedAt: '2026-12-31T05:10:58.344130Z'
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
      - {after: new, before: (hidden) version 1575, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:b28dc44d38f53169378179d5d7110c3b111a34cdd87457aa8d9a5c61126b5ff7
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
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1575', uid: 156fdd4c-0279-4e1b-baf1-e24fd2e36900}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-2aa85514-07ca-4fa6-9019-57287cd6aaa7-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '1664', uid: 7abb66b4-5355-4f04-8aec-c762d4902bfb}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '1567', uid: 240f1937-b115-41dc-8bb7-c97b9c41068a}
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
        target: {apiVersion: v1, executed: 2aa85514-07ca-4fa6-9019-57287cd6aaa7.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1673', uid: 156fdd4c-0279-4e1b-baf1-e24fd2e36900}
      startedAt: '2026-12-31T05:10:59.976483Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 351ea198-9c69-46a7-ba3d-ab6adb586ba8, startedAt: '2026-12-31T05:10:59.679818Z', state: Succeeded, step: 0, verifyingSince: '2026-12-31T05:10:59.765928Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-31T05:10:59.786650Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2026-12-31T05:10:59.885314Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-31T05:10:59.914146Z', state: Failed, step: 2}
    writer: 182832da838dfedf
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:10:58.344130Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:59.530205Z'
    title: Approved
    type: sign
  uid: 2aa85514-07ca-4fa6-9019-57287cd6aaa7
  workloads:
  - baseline:
      at: '2026-12-31T05:10:59.648686Z'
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
      at: '2026-12-31T05:10:59.648686Z'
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
metadata: {creationTimestamp: '2026-12-31T05:10:54Z', generation: 2, name: succeeded, namespace: copies, uid: e9b57741-5364-4721-be0d-4bb8ed3013bb}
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
    plan: sha256:a3426b0169f26cb159ba49dc27c38c0dcb544770f6166653b85ce5fb9d0ebb07
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:10:55.098089Z'
  attempts:
  - {finishedAt: '2026-12-31T05:10:56.569991Z', startedAt: '2026-12-31T05:10:55.126590Z'}
  completedOn: '2026-12-31'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:10:54.149560Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:10:55.098089Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:10:55.408899Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:10:56.591192Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2026-12-31T05:10:56.591192Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2026-12-31T05:10:56.613425Z', message: 'ConfigMap countersign-system/countersign-knowledge-17, key e9b57741-5364-4721-be0d-4bb8ed3013bb', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2026-12-31T05:10:56.613425Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2026-12-31T05:10:56.592711Z', state: Skipped}
  knowledge: {entry: e9b57741-5364-4721-be0d-4bb8ed3013bb, location: 'ConfigMap countersign-system/countersign-knowledge-17, key e9b57741-5364-4721-be0d-4bb8ed3013bb', store: configmap}
  message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-07T05:10:56.591192Z'}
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
    digest: sha256:a3426b0169f26cb159ba49dc27c38c0dcb544770f6166653b85ce5fb9d0ebb07
    keepsOldValuesSeconds: 604800
    plannedAt: '2026-12-31T05:10:54.149560Z'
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
      - {after: new, before: (hidden) version 1574, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:abbbc53f3d881abbd80afa333f79600d8fd4dc80ac5955deb458f667d84177fb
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
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '1574', uid: 3cf55a49-eaac-496d-b20b-791fc669fa4f}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-e9b57741-5364-4721-be0d-4bb8ed3013bb-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '1597', uid: 51463383-1e54-4456-8b6f-342f9bd4b992}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2026-12-31T05:10:55.523687Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: f8cf769a-7a24-47cc-896b-03f259a6aadf, startedAt: '2026-12-31T05:10:55.256921Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-31T05:10:55.347551Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-31T05:10:55.369770Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2026-12-31T05:10:55.493428Z'}
    writer: e7260e56ca56a253
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1443
    message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'}
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:10:54.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2026-12-31T05:10:54.149560Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:10:55.098089Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1443 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.', status: success, time: '2026-12-31T05:10:56.591192Z', title: Executed, type: exec}
  uid: e9b57741-5364-4721-be0d-4bb8ed3013bb
  workloads:
  - baseline:
      at: '2026-12-31T05:10:55.217394Z'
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
  creationTimestamp: '2026-12-31T05:10:59Z'
  name: countersign-2aa85514-07ca-4fa6-9019-57287cd6aaa7-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 2aa85514-07ca-4fa6-9019-57287cd6aaa7}
  uid: 351ea198-9c69-46a7-ba3d-ab6adb586ba8
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2026-12-31T05:10:55Z'
  name: countersign-e9b57741-5364-4721-be0d-4bb8ed3013bb-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: e9b57741-5364-4721-be0d-4bb8ed3013bb}
  uid: f8cf769a-7a24-47cc-896b-03f259a6aadf
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 2aa85514-07ca-4fa6-9019-57287cd6aaa7.0}
  creationTimestamp: '2026-12-31T05:10:52Z'
  name: rolling-back
  namespace: copies
  uid: 156fdd4c-0279-4e1b-baf1-e24fd2e36900
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: e9b57741-5364-4721-be0d-4bb8ed3013bb.0}
  creationTimestamp: '2026-12-31T05:10:52Z'
  name: succeeded
  namespace: copies
  uid: 3cf55a49-eaac-496d-b20b-791fc669fa4f
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2026-12-31T05:11:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 69e8c684-b5dc-471d-87f0-5e4a2dd76c40
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: b221007a-2a66-4f17-877d-b0ee31fbdc8c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: 2a3c606a-f58b-4e68-9a5f-ef197346b95f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: 376141a2-9769-4cbd-bb01-5f2f6c7c00ed
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-approver-critical, namespace: checks, uid: 239096ac-b26b-4d0f-84d6-cbd9549777ea}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-approver-high, namespace: checks, uid: 0ddd3583-49eb-4d82-b809-16a55c2c6145}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-approver-low, namespace: checks, uid: 07cd311e-0109-4982-b9bf-bf34cf85c37b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-approver-medium, namespace: checks, uid: 0175f084-9d17-4a2e-86a5-98225201e6d3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: e364a2d9-2b57-4595-8352-c074101ccefd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-proposer, namespace: checks, uid: f8c215cb-a1df-4e8b-b3ae-8b75399b431e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-countersign-viewer, namespace: checks, uid: 8ad48348-6459-4cfa-b39d-79a5171165bd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:00Z', name: test-users-view, namespace: checks, uid: 1cc32a24-de83-4fcf-9fb2-a4247cf1a381}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:00Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: aee97055-6546-4b42-98a5-9c7e3729eb03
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
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:11:00Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: 138e2a56-13b2-4f66-969e-9a882478ea9e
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
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 687eeb83-ad48-48a2-b214-c33073bb23ed.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:00Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: 2325a3a0-cb30-4056-8419-1d9abdf42c53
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
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:11:00Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: fca87ec2-527b-4193-b55d-e2216f2a283a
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
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:00Z', lastUpdateTime: '2026-12-31T05:11:00Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:10Z'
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
    time: '2026-12-31T05:11:11Z'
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
    time: '2026-12-31T05:11:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:43Z'
  name: between
  namespace: checks
  uid: 687eeb83-ad48-48a2-b214-c33073bb23ed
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
    plan: sha256:9063dc92a5b3113b324a72523250377b1cf2258137e0fa69048415fa47d97bb9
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
  approvedAt: '2026-12-31T05:11:11.769892Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:10.658773Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:11.769892Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:11.977073Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2026-12-31T05:25:12Z at most. Deployment checks/first has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2026-12-31T05:25:12Z at most. Deployment checks/first has 2 of 2 pods ready.'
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
    digest: sha256:9063dc92a5b3113b324a72523250377b1cf2258137e0fa69048415fa47d97bb9
    plannedAt: '2026-12-31T05:11:10.658773Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '1770', uid: 2325a3a0-cb30-4056-8419-1d9abdf42c53}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '1769', uid: aee97055-6546-4b42-98a5-9c7e3729eb03}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:11.976908Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2026-12-31T05:11:12.026553Z', waitingSince: '2026-12-31T05:11:12.108781Z'}
    writer: ba08987409bc0b25
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:10.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:11:10.658773Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:11:11.769892Z'
    title: Approved
    type: sign
  uid: 687eeb83-ad48-48a2-b214-c33073bb23ed
  workloads:
  - baseline:
      at: '2026-12-31T05:11:11.911634Z'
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
    - {at: '2026-12-31T05:11:13.637528Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:11:11.911634Z'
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
  creationTimestamp: '2026-12-31T05:11:05Z'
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
    time: '2026-12-31T05:11:07Z'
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
    time: '2026-12-31T05:11:05Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:07Z'
  name: checking
  namespace: checks
  uid: eda09aea-8190-49b0-8c97-fd8f0d7a3f17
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
    plan: sha256:b7b37294a568e56e0389985c86f33d81ce61df1150dbd7ae45aa6c534892afc4
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:11:07.126560Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:05.989316Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:07.126560Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2026-12-31T05:25:07Z at most.'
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
    digest: sha256:b7b37294a568e56e0389985c86f33d81ce61df1150dbd7ae45aa6c534892afc4
    plannedAt: '2026-12-31T05:11:05.989316Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '1766', uid: 138e2a56-13b2-4f66-969e-9a882478ea9e}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:05.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2026-12-31T05:11:05.989316Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:11:07.126560Z'
    title: Approved
    type: sign
  uid: eda09aea-8190-49b0-8c97-fd8f0d7a3f17
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:04Z'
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
    time: '2026-12-31T05:11:04Z'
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
    time: '2026-12-31T05:11:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:05Z'
  name: pending
  namespace: checks
  uid: 76383bc8-ff39-4822-8cfb-7411e2b4d0aa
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
    plan: sha256:085f4e3657a6e72189a8df1c03d054469e316fdf9582a97313c934ad0ef215f7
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
  - {lastTransitionTime: '2026-12-31T05:11:04.055996Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:04.055996Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:085f4e3657a6e72189a8df1c03d054469e316fdf9582a97313c934ad0ef215f7
    plannedAt: '2026-12-31T05:11:04.055996Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '1763', uid: fca87ec2-527b-4193-b55d-e2216f2a283a}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2026-12-31T05:11:04.055996Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2026-12-31T05:11:05.000952Z'
    title: Approvals 1/2
    type: sign
  uid: 76383bc8-ff39-4822-8cfb-7411e2b4d0aa
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2026-12-31T05:11:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: e06deaae-98b4-46cf-b1f0-31ebe618fff3
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: 1fa962b1-943a-4f9e-b9ee-678259c78659
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: 4613e0b1-f28f-4942-ab67-4b100d5b758c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: 23d597e2-a51a-47fc-ae61-ef2ca47b00b2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-approver-high, namespace: baselines, uid: d25272e8-d092-4425-afc6-05c3a9b1ef1b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-approver-low, namespace: baselines, uid: af72fa90-3361-40e4-b148-cefb87dd35ac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: 118344d9-385e-4309-a2a6-19be3db85477}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: c3790f33-c5bc-47b3-bee1-060935b90c5b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-proposer, namespace: baselines, uid: 9377c649-bc2b-4150-bd78-50a1178eba96}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-countersign-viewer, namespace: baselines, uid: 01667a92-d339-492d-8315-65a6b7c08787}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:53Z', name: test-users-view, namespace: baselines, uid: 09041212-7507-4112-a86b-20e2b7c14a2a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9d8ab0a7-dbc5-49f9-a999-4433aa58ab16.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:53Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: 100f9bad-8c44-4998-8d6c-b055aa9599ad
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
  - {lastTransitionTime: '2026-12-31T05:11:53Z', lastUpdateTime: '2026-12-31T05:11:54Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:12:01Z', lastUpdateTime: '2026-12-31T05:12:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3d752bd3-f265-418a-bf80-c2007158e07d.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-31T05:11:56Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: 03b4874c-aca4-4049-9784-072f30a46c0b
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
  - {lastTransitionTime: '2026-12-31T05:11:58Z', lastUpdateTime: '2026-12-31T05:11:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:56Z', lastUpdateTime: '2026-12-31T05:11:58Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:11:53Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: 5bbc8930-f751-4134-a29d-8ab4ea685469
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
  - {lastTransitionTime: '2026-12-31T05:11:54Z', lastUpdateTime: '2026-12-31T05:11:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:53Z', lastUpdateTime: '2026-12-31T05:11:54Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9d8ab0a7-dbc5-49f9-a999-4433aa58ab16.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2026-12-31T05:11:58Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: 26d96734-73ee-486c-8f6a-aa4fa23db389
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
  - {lastTransitionTime: '2026-12-31T05:12:01Z', lastUpdateTime: '2026-12-31T05:12:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:58Z', lastUpdateTime: '2026-12-31T05:12:01Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:57Z'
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
    time: '2026-12-31T05:11:58Z'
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
    time: '2026-12-31T05:11:57Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:29Z'
  name: observing
  namespace: baselines
  uid: 3d752bd3-f265-418a-bf80-c2007158e07d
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
    plan: sha256:e36514313d5cc686a3e84713aea11f60ac9879ad49bcc6010d720605fbebbb23
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2026-12-31T05:11:58.618218Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:57.699575Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:58.618218Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:58.754836Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:11:58.754836Z', message: 'Applied. Observing until 2026-12-31T05:21:58Z. Deployment baselines/observing has 1 of 1 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2026-12-31T05:21:58Z. Deployment baselines/observing has 1 of 1 pods ready.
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
    digest: sha256:e36514313d5cc686a3e84713aea11f60ac9879ad49bcc6010d720605fbebbb23
    plannedAt: '2026-12-31T05:11:57.699575Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '2173', uid: 03b4874c-aca4-4049-9784-072f30a46c0b}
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
    observedSince: '2026-12-31T05:11:58.850129Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-31T05:11:58.710860Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2026-12-31T05:11:58.848306Z'}
    writer: c47d5c7c26776d2d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:57.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2026-12-31T05:11:57.699575Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:11:58.618218Z'
    title: Approved
    type: sign
  uid: 3d752bd3-f265-418a-bf80-c2007158e07d
  workloads:
  - baseline:
      at: '2026-12-31T05:11:58.675676Z'
      desired: 1
      failingPods: [observing-cb5b94c89-9h2lg]
      fault: Unschedulable
      idleNeighbors: a75c248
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
    - {at: '2026-12-31T05:11:58.873124Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:12:00Z'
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
    time: '2026-12-31T05:12:01Z'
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
    time: '2026-12-31T05:12:00Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:02Z'
  name: weighing
  namespace: baselines
  uid: 9d8ab0a7-dbc5-49f9-a999-4433aa58ab16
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
    plan: sha256:460153f1eb9bbac79217b03c9c69a4634431ce88b76867b488deb13166dc0db2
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
  approvedAt: '2026-12-31T05:12:01.525422Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:12:00.298876Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:12:01.525422Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:12:01.685473Z', message: A failure has occurred. Checking whether the change has helped before rolling it back. Deployment baselines/healthy has 2 of 2 pods ready., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:460153f1eb9bbac79217b03c9c69a4634431ce88b76867b488deb13166dc0db2
    plannedAt: '2026-12-31T05:12:00.298876Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '2155', uid: 100f9bad-8c44-4998-8d6c-b055aa9599ad}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '2221', uid: 26d96734-73ee-486c-8f6a-aa4fa23db389}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '2153', uid: 5bbc8930-f751-4134-a29d-8ab4ea685469}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:12:01.685390Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:12:01.825816Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2026-12-31T05:12:01.832784Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2026-12-31T05:12:01.966525Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2026-12-31T05:12:01.973262Z', state: Failed, step: 2}
    writer: 34b3db4e53c8cd7e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:12:00.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2026-12-31T05:12:00.298876Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2026-12-31T05:12:01.525422Z'
    title: Approved
    type: sign
  uid: 9d8ab0a7-dbc5-49f9-a999-4433aa58ab16
  workloads:
  - baseline:
      at: '2026-12-31T05:12:01.624079Z'
      desired: 1
      failingPods: []
      idleNeighbors: 74b014a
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
    - {at: '2026-12-31T05:12:02.015984Z', ready: 2}
  - baseline:
      at: '2026-12-31T05:12:01.624079Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-jzwtj]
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
    - {at: '2026-12-31T05:12:02.015984Z', ready: 1}
  - baseline:
      at: '2026-12-31T05:12:01.624079Z'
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
  creationTimestamp: '2026-12-31T05:11:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: tests
  uid: 23d6f502-75e0-41cd-9efb-50d2e105d02f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: tests
  uid: 25fb5924-60c9-459d-81c2-a1770e41e57e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-pods
  namespace: tests
  uid: b6e5e292-12cb-4948-918e-4a42d1f61504
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-pods}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: tests
  uid: d639f2f8-0dde-4bc5-9cde-3f9f70d66975
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2026-12-31T05:11:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: tests
  uid: e8835528-b38a-4386-bd76-00eaa1abbcf3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-approver-critical, namespace: tests, uid: 9d268b21-1dbb-4d01-836c-ed6d23fbf568}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-approver-high, namespace: tests, uid: b61c1ad8-dce6-411b-bb19-23c19d5e435b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-approver-low, namespace: tests, uid: 195397dd-3b9e-4f02-a611-0bc29c75b635}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-approver-medium, namespace: tests, uid: 72d8d0e1-e364-4516-a729-70ced35ac9d5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-gitops-signer, namespace: tests, uid: c7416d18-6b30-4b2a-afe4-55e62933d3b5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-proposer, namespace: tests, uid: 438669e7-55f8-4bc7-aa21-880f7628e7c8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-countersign-viewer, namespace: tests, uid: 31cd4ddd-e4c2-40f9-923d-a7c087aaebe6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2026-12-31T05:11:12Z', name: test-users-view, namespace: tests, uid: ab7bfba3-9afa-426c-937d-4f15e02f74b1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a314e857-2795-4b12-8a82-4fa9dafd1e92.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 2
  labels: {app: created}
  name: created
  namespace: tests
  uid: e0667480-d23d-4c2e-a809-f8b675eed12d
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "created-7b9b9b5bd8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:22Z', lastUpdateTime: '2026-12-31T05:11:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 4ced4026-6c24-4d29-ab5a-8895ebd81fa3.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 2
  labels: {app: exited}
  name: exited
  namespace: tests
  uid: 5ba3a3be-d46d-40a3-94ba-1454402a4415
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "exited-84c67d7949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:32Z', lastUpdateTime: '2026-12-31T05:11:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c8b53a6a-3830-4a37-a75e-09682f7cdfea.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 2
  labels: {app: failing}
  name: failing
  namespace: tests
  uid: e2b009b6-dbc3-4e28-9a6b-9ea2e1a17426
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "failing-7bc8df8df6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:48Z', lastUpdateTime: '2026-12-31T05:11:48Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 171aa578-fc56-4d4c-a47e-fea1b68fddfe.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 2
  labels: {app: gated}
  name: gated
  namespace: tests
  uid: c2b03e1b-e7e0-4acd-894c-979c08ba9737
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "gated-679d48785c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:25Z', lastUpdateTime: '2026-12-31T05:11:25Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 63e55ea7-8fa1-48d7-97db-5eb12891b457.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 2
  labels: {app: passing}
  name: passing
  namespace: tests
  uid: f65ddc27-aaae-4315-b748-bea83c9c32e1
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "passing-865fd46b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2026-12-31T05:11:41Z', lastUpdateTime: '2026-12-31T05:11:41Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: tests
  uid: 8fbdafa9-ee06-4c26-b5ba-507c6ef78bfe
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2026-12-31T05:11:12Z'
  generation: 1
  labels: {app: timeout}
  name: timeout
  namespace: tests
  uid: 33aa7488-2e84-4f31-929c-2be3df0f7bbb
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
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2026-12-31T05:11:12Z', lastUpdateTime: '2026-12-31T05:11:12Z', message: ReplicaSet "timeout-bc5d6f47" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:21Z'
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
    time: '2026-12-31T05:11:22Z'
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
    time: '2026-12-31T05:11:21Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:23Z'
  name: created
  namespace: tests
  uid: a314e857-2795-4b12-8a82-4fa9dafd1e92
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
    plan: sha256:b249141aa72ca44ceb1256ef7ffc2431ead0004f02032cf2509826c71a401d2f
    signer: carol
  steps:
  - {action: kubectl scale deployment/created --replicas=2}
  - {action: 'kubectl run created --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2026-12-31T05:11:22.792869Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:21.659284Z', message: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:22.792869Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:22.880498Z', message: 'Step 2 of 2: Run Pod tests/created once as a test, and delete it.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 2: Run Pod tests/created once as a test, and delete it.'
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
      unknown: the effect of Pod tests/created on pods and their traffic
      workloads: []
    digest: sha256:b249141aa72ca44ceb1256ef7ffc2431ead0004f02032cf2509826c71a401d2f
    plannedAt: '2026-12-31T05:11:21.659284Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: created, namespace: tests, resourceVersion: '1898', uid: e0667480-d23d-4c2e-a809-f8b675eed12d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/created, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "created"}, "name": "created", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "created", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: created, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/created once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: created, namespace: tests}
    summary: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/created: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:22.880404Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:11:22.993389Z'}
    - {startedAt: '2026-12-31T05:11:23.000361Z', state: Started, step: 1}
    writer: 16732f64805627c6
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/created, Pod/created
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:21.659284Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:22.792869Z'
    title: Approved
    type: sign
  uid: a314e857-2795-4b12-8a82-4fa9dafd1e92
  workloads:
  - baseline:
      at: '2026-12-31T05:11:22.858608Z'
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
  creationTimestamp: '2026-12-31T05:11:31Z'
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
    time: '2026-12-31T05:11:32Z'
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
    time: '2026-12-31T05:11:31Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:38Z'
  name: exited
  namespace: tests
  uid: 4ced4026-6c24-4d29-ab5a-8895ebd81fa3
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
    plan: sha256:1291ed91ae2f3f4c565acb4f708d524711cfc88bb7cb084885e85a2fb9212b4f
    signer: carol
  steps:
  - {action: kubectl scale deployment/exited --replicas=2}
  - {action: 'kubectl run exited --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2026-12-31T05:11:32.395975Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:31.361356Z', message: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:32.395975Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:32.626691Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:11:32.626691Z', message: 'Step 2 of 2: applied; deleting its pod.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
      unknown: the effect of Pod tests/exited on pods and their traffic
      workloads: []
    digest: sha256:1291ed91ae2f3f4c565acb4f708d524711cfc88bb7cb084885e85a2fb9212b4f
    plannedAt: '2026-12-31T05:11:31.361356Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: exited, namespace: tests, resourceVersion: '1923', uid: 5ba3a3be-d46d-40a3-94ba-1454402a4415}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/exited, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "exited"}, "name": "exited", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "exited", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: exited, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/exited once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: exited, namespace: tests}
    summary: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    output: '(its log cannot be read: pods "exited" is forbidden: User "system:serviceaccount:tests:countersign-executor" cannot get resource "pods/log" in API group "" in the namespace "tests")'
    podSpecs: {Deployment tests/exited: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:32.484021Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:11:32.588527Z'}
    - {changed: true, message: the test passed, startedAt: '2026-12-31T05:11:32.591504Z', state: Succeeded, step: 1, uid: cf9c9e78-e9dc-4107-8fa9-2b161ec8e52f, verified: true, verifyingSince: '2026-12-31T05:11:32.626641Z'}
    writer: 739c83e582e36a74
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/exited, Pod/exited
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:31.361356Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:32.395975Z'
    title: Approved
    type: sign
  uid: 4ced4026-6c24-4d29-ab5a-8895ebd81fa3
  workloads:
  - baseline:
      at: '2026-12-31T05:11:32.458471Z'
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
    - {at: '2026-12-31T05:11:34.141595Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:47Z'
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
    time: '2026-12-31T05:11:48Z'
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
    time: '2026-12-31T05:11:47Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:25Z'
  name: failing
  namespace: tests
  uid: c8b53a6a-3830-4a37-a75e-09682f7cdfea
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
    plan: sha256:91c3e9d0985d5577e887d2762552aa776c1a6450b062af46de70d8545715b01c
    signer: carol
  steps:
  - {action: kubectl scale deployment/failing --replicas=2}
  - {action: 'kubectl run failing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2026-12-31T05:11:48.482759Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:47.521375Z', message: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:48.482759Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:48.745452Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:11:48.745452Z', message: 'Step 2 of 2: applied; the test is running. Pod failing: not ready. Deployment tests/failing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod failing: not ready. Deployment tests/failing has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/failing on pods and their traffic
      workloads: []
    digest: sha256:91c3e9d0985d5577e887d2762552aa776c1a6450b062af46de70d8545715b01c
    plannedAt: '2026-12-31T05:11:47.521375Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: failing, namespace: tests, resourceVersion: '1926', uid: e2b009b6-dbc3-4e28-9a6b-9ea2e1a17426}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/failing, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "failing"}, "name": "failing", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "failing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: failing, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/failing once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: failing, namespace: tests}
    summary: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/failing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:48.575151Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:11:48.694292Z'}
    - {changed: true, startedAt: '2026-12-31T05:11:48.698370Z', state: Applied, step: 1, uid: 2c57c90e-1ff3-4f2b-b3ab-a08d7f24fd84, verifyingSince: '2026-12-31T05:11:48.745388Z'}
    writer: 8b52349f27a34e9f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/failing, Pod/failing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:47.521375Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:48.482759Z'
    title: Approved
    type: sign
  uid: c8b53a6a-3830-4a37-a75e-09682f7cdfea
  workloads:
  - baseline:
      at: '2026-12-31T05:11:48.544105Z'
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
    - {at: '2026-12-31T05:11:50.268176Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:24Z'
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
    time: '2026-12-31T05:11:24Z'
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
    time: '2026-12-31T05:11:24Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:57Z'
  name: gated
  namespace: tests
  uid: 171aa578-fc56-4d4c-a47e-fea1b68fddfe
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
    plan: sha256:d3e12002370c967a3d4a0274199d1d8c56f551fec960e629fe55ffdfb182056a
    signer: carol
  steps:
  - {action: kubectl scale deployment/gated --replicas=2}
  - {action: 'kubectl run gated --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2026-12-31T05:11:24.865380Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:24.028958Z', message: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:24.865380Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:25.126190Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:11:25.126190Z', message: 'Step 2 of 2: applied; . Pod gated: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; . Pod gated: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/gated on pods and their traffic
      workloads: []
    digest: sha256:d3e12002370c967a3d4a0274199d1d8c56f551fec960e629fe55ffdfb182056a
    plannedAt: '2026-12-31T05:11:24.028958Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: gated, namespace: tests, resourceVersion: '1874', uid: c2b03e1b-e7e0-4acd-894c-979c08ba9737}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/gated, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "gated"}, "name": "gated", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "gated", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: gated, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/gated once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: gated, namespace: tests}
    summary: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/gated: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:24.967673Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:11:25.078403Z'}
    - {changed: true, startedAt: '2026-12-31T05:11:25.082176Z', state: Applied, step: 1, uid: 8ac0c9e1-9d14-4520-9219-1e9dda7e879d, verifyingSince: '2026-12-31T05:11:25.125884Z'}
    writer: effc3cd88c619cda
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/gated, Pod/gated
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:24.028958Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:24.865380Z'
    title: Approved
    type: sign
  uid: 171aa578-fc56-4d4c-a47e-fea1b68fddfe
  workloads:
  - baseline:
      at: '2026-12-31T05:11:24.930431Z'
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
    - {at: '2026-12-31T05:11:26.646809Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:39Z'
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
    time: '2026-12-31T05:11:41Z'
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
    time: '2026-12-31T05:11:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:12:18Z'
  name: passing
  namespace: tests
  uid: 63e55ea7-8fa1-48d7-97db-5eb12891b457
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
    plan: sha256:9367745bf8525c77a12af02c01237d2e3ea500dfa1ab733c0ee93592cc8541db
    signer: carol
  steps:
  - {action: kubectl scale deployment/passing --replicas=2}
  - {action: 'kubectl run passing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2026-12-31T05:11:41.102802Z'
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:39.972117Z', message: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:41.102802Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2026-12-31T05:11:41.383349Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2026-12-31T05:11:41.383349Z', message: 'Step 2 of 2: applied; the test is running. Pod passing: not ready. Deployment tests/passing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod passing: not ready. Deployment tests/passing has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/passing on pods and their traffic
      workloads: []
    digest: sha256:9367745bf8525c77a12af02c01237d2e3ea500dfa1ab733c0ee93592cc8541db
    plannedAt: '2026-12-31T05:11:39.972117Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: passing, namespace: tests, resourceVersion: '1925', uid: f65ddc27-aaae-4315-b748-bea83c9c32e1}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/passing, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "passing"}, "name": "passing", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "passing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: passing, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/passing once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: passing, namespace: tests}
    summary: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/passing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2026-12-31T05:11:41.211946Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2026-12-31T05:11:41.336104Z'}
    - {changed: true, startedAt: '2026-12-31T05:11:41.340050Z', state: Applied, step: 1, uid: 424b14fb-4cc9-4131-8b5c-2439cd4e1982, verifyingSince: '2026-12-31T05:11:41.383284Z'}
    writer: 7e21d3a385c7214d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/passing, Pod/passing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:39.972117Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:41.102802Z'
    title: Approved
    type: sign
  uid: 63e55ea7-8fa1-48d7-97db-5eb12891b457
  workloads:
  - baseline:
      at: '2026-12-31T05:11:41.174442Z'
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
    - {at: '2026-12-31T05:11:42.903730Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:19Z'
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
    time: '2026-12-31T05:11:20Z'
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
    time: '2026-12-31T05:11:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:20Z'
  name: pending
  namespace: tests
  uid: 66d814fa-f9d0-44ce-bd98-c8bef2a80e51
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
    plan: sha256:9eb54132f5dd540189c1f85eee74b7fde23c9f039f23c87edea045f6cd9e3f45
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
  - {lastTransitionTime: '2026-12-31T05:11:19.248344Z', message: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending once as a test, and delete it; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:19.248344Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
      unknown: the effect of Pod tests/pending on pods and their traffic
      workloads: []
    digest: sha256:9eb54132f5dd540189c1f85eee74b7fde23c9f039f23c87edea045f6cd9e3f45
    plannedAt: '2026-12-31T05:11:19.248344Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: tests, resourceVersion: '1892', uid: 8fbdafa9-ee06-4c26-b5ba-507c6ef78bfe}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/pending, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "pending"}, "name": "pending", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "pending", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: pending, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/pending once as a test, and delete it
      target: {apiVersion: v1, kind: Pod, name: pending, namespace: tests}
    summary: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending once as a test, and delete it; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending, Pod/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending once as a test, and delete it; rolls back on failure', status: success, time: '2026-12-31T05:11:19.248344Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:20.310106Z'
    title: Approvals 1/2
    type: sign
  uid: 66d814fa-f9d0-44ce-bd98-c8bef2a80e51
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2026-12-31T05:11:17Z'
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
    time: '2026-12-31T05:11:18Z'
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
    time: '2026-12-31T05:11:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2026-12-31T05:11:18Z'
  name: timeout
  namespace: tests
  uid: 081989d8-c417-4653-9013-c468d151cd88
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
    plan: sha256:263f5c02b7261122624ad36c525997988d0507fd16f680a00bf6c40b82b493c3
    signer: carol
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads]
    names: sre-leads
  conditions:
  - {lastTransitionTime: '2026-12-31T05:11:17.071925Z', message: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2026-12-31T05:11:17.071925Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:263f5c02b7261122624ad36c525997988d0507fd16f680a00bf6c40b82b493c3
    plannedAt: '2026-12-31T05:11:17.071925Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: timeout, namespace: tests, resourceVersion: '1924', uid: 33aa7488-2e84-4f31-929c-2be3df0f7bbb}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:11:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, status: success, time: '2026-12-31T05:11:17.071925Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2026-12-31T05:11:18.220700Z'
    title: Approvals 1/2
    type: sign
  uid: 081989d8-c417-4653-9013-c468d151cd88
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: a314e857-2795-4b12-8a82-4fa9dafd1e92.1, countersign.dev/test: 'true'}
  creationTimestamp: '2026-12-31T05:11:23Z'
  generation: 1
  labels: {run: created}
  name: created
  namespace: tests
  uid: 9d4f46d3-a8be-4df7-a42a-ea33afa841e6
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-l7wvj, readOnly: true}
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
  - name: kube-api-access-l7wvj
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:23Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 4ced4026-6c24-4d29-ab5a-8895ebd81fa3.1, countersign.dev/test: 'true'}
  creationTimestamp: '2026-12-31T05:11:32Z'
  generation: 2
  labels: {run: exited}
  name: exited
  namespace: tests
  uid: cf9c9e78-e9dc-4107-8fa9-2b161ec8e52f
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-24gbc, readOnly: true}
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
  - name: kube-api-access-24gbc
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:37Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:37Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:37Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:37Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/passes
    imageID: ''
    lastState: {}
    name: exited
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-31T05:11:37Z', startedAt: null}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Succeeded
  podIP: 10.244.0.55
  podIPs:
  - {ip: 10.244.0.55}
  qosClass: BestEffort
  startTime: '2026-12-31T05:11:37Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: c8b53a6a-3830-4a37-a75e-09682f7cdfea.1, countersign.dev/test: 'true'}
  creationTimestamp: '2026-12-31T05:11:48Z'
  generation: 2
  labels: {run: failing}
  name: failing
  namespace: tests
  uid: 2c57c90e-1ff3-4f2b-b3ab-a08d7f24fd84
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-2bk9p, readOnly: true}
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
  - name: kube-api-access-2bk9p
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:53Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:53Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:53Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:53Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: failing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-31T05:11:53Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.59
  podIPs:
  - {ip: 10.244.0.59}
  qosClass: BestEffort
  startTime: '2026-12-31T05:11:53Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 171aa578-fc56-4d4c-a47e-fea1b68fddfe.1, countersign.dev/test: 'true'}
  creationTimestamp: '2026-12-31T05:11:25Z'
  generation: 1
  labels: {run: gated}
  name: gated
  namespace: tests
  uid: 8ac0c9e1-9d14-4520-9219-1e9dda7e879d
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-8v684, readOnly: true}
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
  - name: kube-api-access-8v684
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:25Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 63e55ea7-8fa1-48d7-97db-5eb12891b457.1, countersign.dev/test: 'true'}
  creationTimestamp: '2026-12-31T05:11:41Z'
  generation: 2
  labels: {run: passing}
  name: passing
  namespace: tests
  uid: 424b14fb-4cc9-4131-8b5c-2439cd4e1982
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-hbl2q, readOnly: true}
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
  - name: kube-api-access-hbl2q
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:46Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:46Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:46Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-31T05:11:46Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: passing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-31T05:11:46Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.57
  podIPs:
  - {ip: 10.244.0.57}
  qosClass: BestEffort
  startTime: '2026-12-31T05:11:46Z'
