apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:01:40Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: 14859530-8344-4774-aa5f-8387f864e760
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:01:58Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: 1be039c7-3f6e-41ed-964a-1cd9aeb9fb57
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2027-01-01T09:02:18Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: 10fdbc7e-f2f1-44f2-b5f1-1e96b8996096
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:02:21Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: 90622190-b048-403f-8e52-58e9941ea193
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:02:23Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 5962b696-0f95-491e-b0a3-07b57b30f331
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:06:21Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: 11ebf008-d0d9-49d6-9db0-210936bee731
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:01:16Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: c804a3b6-e28f-4a42-b91c-c41e93fc2aa1
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:05:51Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: 955d687a-418c-4e7e-8dbb-e7cf45fef019
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:02:29Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: 5f3bdeb3-edec-49e6-8199-7bc7f30bbff3
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:02:57Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: 486ab898-e3ff-432e-b3f5-02a6ab2b9b62
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:03:24Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: ac7aa15c-6096-4610-8f92-cef383de5d3b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:04:05Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 8a368f1b-67b5-4849-b4c3-c8a2816d1406
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:04:23Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: f97fd580-44ed-4afe-9d95-8e6cdb0a8a4d
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:04:36Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: 6e054ded-0571-4308-878e-086c787e0f3b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:05:41Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: 8c1c9c54-cc08-4248-a7c0-8bec4f5716fd
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:04:52Z'
  labels: {kubernetes.io/metadata.name: tests}
  name: tests
  uid: b8a833b7-ff66-4061-8aaf-a83a02a15309
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:03:37Z'
  labels: {kubernetes.io/metadata.name: urls}
  name: urls
  uid: 85b7a267-3325-41f3-8258-081054e65fe0
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:03:40Z'
  labels: {kubernetes.io/metadata.name: url-waits}
  name: url-waits
  uid: ada91103-533d-425e-be4d-22aa6812258b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T09:03:33Z'
  labels: {kubernetes.io/metadata.name: commands}
  name: commands
  uid: 092fd782-cdae-4f2f-81db-9b46ed9e3c3d
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:04:40Z', generation: 1, name: checks-two, uid: d55d0d6a-3a96-45cd-ba32-8bcb873c5d50}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:40.628333Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:35Z', generation: 1, name: commands-policy, uid: 63bc8eea-690f-446b-a1a7-ac83a07f17e9}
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
  - {lastTransitionTime: '2027-01-01T09:03:35.746294Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:01:43Z', generation: 1, name: done-undo-alone, uid: 2d1be417-6f9a-4afb-8629-7fea14de9754}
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
  - {lastTransitionTime: '2027-01-01T09:01:43.393678Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:02:02Z', generation: 1, name: open-day, uid: 5e336c41-8817-4fc6-b83d-8c984912e6aa}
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
  - {lastTransitionTime: '2027-01-01T09:02:02.531847Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:02:02Z', generation: 1, name: open-night, uid: 0a3e70f9-9a7a-426c-87ed-f877be90939a}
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
  - {lastTransitionTime: '2027-01-01T09:02:02.602177Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:02:02Z', generation: 1, name: open-two, uid: 50f749cd-7988-455d-b06c-4a8936eecb83}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:02:02.441725Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:05:57Z', generation: 1, name: steps-steps, uid: edc9d1a0-5eb5-43cd-9e51-6903a0e27118}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:57.112305Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:04:57Z', generation: 1, name: tests-two, uid: 9a9ef67f-25f4-4a60-8a75-3f340743427f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: tests}
    targetNames: [pending, timeout]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:57.571895Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:04:01Z', generation: 1, name: url-waits-sleeping, uid: bebcf547-8613-48c4-b828-6d9c0a3e9b9f}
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
  - {lastTransitionTime: '2027-01-01T09:04:01.751717Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:52Z', generation: 1, name: urls-harmful, uid: 1c81f427-734f-47c1-991f-d70cc367ae79}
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
  - {lastTransitionTime: '2027-01-01T09:03:52.219896Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:47Z', generation: 1, name: urls-healthy, uid: f1743d88-946c-4398-986e-d90e6d537d77}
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
  - {lastTransitionTime: '2027-01-01T09:03:48.012694Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:56Z', generation: 1, name: urls-kept, uid: 2ea2366c-be3b-4a6c-bb13-3d2ef4e5ba72}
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
  - {lastTransitionTime: '2027-01-01T09:03:56.784202Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:41Z', generation: 1, name: urls-pending, uid: ff335d62-d137-483a-bf64-d01022ba9ec1}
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
  - {lastTransitionTime: '2027-01-01T09:03:41.781909Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:03:41Z', generation: 1, name: urls-two, uid: 19c5b85e-81e5-4e77-bc18-14dea0233f0a}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending, stated]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:41.681932Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:04:20Z', generation: 1, name: waits-stop, uid: c41665ef-b55f-4519-9102-5b2e1ecaebfe}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:20.518360Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-01T09:04:09Z', generation: 1, name: waits-two, uid: e87aeaa7-cc94-494e-a59c-8ceb8c9dd794}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:09.822587Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-01T09:03:32Z', generateName: slack-, generation: 1, name: slack-zmn82, uid: e104c07d-1000-4a67-a373-1d59e499828e}
spec:
  codeHash: ca8f4d39bf1608fb27eb7682a1e552400957a375cd9513f403551f8610f27ebc
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-01T09:03:32Z', generateName: telegram-, generation: 1, name: telegram-457qt, uid: 01547a4e-a250-4c0c-b004-e7cf1bb3980f}
spec:
  codeHash: 17e80a6641833cfd25cacd2fc271cf66829050ed36cbf9828b24b2512d75375b
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {fa867a83-03f7-457b-bf3d-b723b55dec69: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2027-01-01T09:01:58.000000Z", "id": "fa867a83-03f7-457b-bf3d-b723b55dec69", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:58Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: 5aa144ba-9f1a-4353-92ab-d79c72acc543
---
apiVersion: v1
data: {55c1ca90-87eb-4cc3-8372-abeeb937853a: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2027-01-01T09:01:19.000000Z", "id": "55c1ca90-87eb-4cc3-8372-abeeb937853a", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:19Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-01
  namespace: countersign-system
  uid: ac29ac0b-9943-48f7-ac10-dab354d0be52
---
apiVersion: v1
data: {55c1ca90-87eb-4cc3-8372-abeeb937853a: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-01T09:01:23.686615Z", "createdBy": "approval_execution", "id": "55c1ca90-87eb-4cc3-8372-abeeb937853a", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:23Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-01
  namespace: countersign-system
  uid: 12fc46bd-6878-44f1-bff1-bc0fd41147ed
---
apiVersion: v1
data: {79c05b26-d182-4167-aab1-85afaa2ed814: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' kubectl rollout restart deployment/succeeded`\n- **Result**: All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: copies/succeeded (79c05b26-d182-4167-aab1-85afaa2ed814)\n\n## Steps\n\n- Step 1 (Succeeded): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-08T09:04:31Z.\n\n## Description\n\nno description", "createdAt":
    "2027-01-01T09:04:31.935089Z", "createdBy": "approval_execution", "id": "79c05b26-d182-4167-aab1-85afaa2ed814", "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"p", "type": "INCIDENT_CASE"}', 79c05b26-d182-4167-aab1-85afaa2ed814.execution: '{"disposition": "human_approved", "durationSeconds": 1.514, "finishedAt": "2027-01-01T09:04:31.911119Z", "id": "79c05b26-d182-4167-aab1-85afaa2ed814", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 79c05b26-d182-4167-aab1-85afaa2ed814.timeline-c3fbc8512ba7db18f1a0c566: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:04:29.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign",
    "actorRole": "planner", "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2027-01-01T09:04:29.041323Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:04:30.374744Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1514 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:04:31.933551Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:04:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-03
  namespace: countersign-system
  uid: 5091fda9-558b-444a-a10f-2e9474b272d4
---
apiVersion: v1
data: {02f5443d-8640-4b5e-853a-897fb552da6c: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held/hold (02f5443d-8640-4b5e-853a-897fb552da6c)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:02:57.236663Z", "createdBy": "approval_execution", "id": "02f5443d-8640-4b5e-853a-897fb552da6c", "namespace": "held", "request":
    "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 02f5443d-8640-4b5e-853a-897fb552da6c.execution: '{"disposition": "human_approved", "durationSeconds": 20.464, "finishedAt": "2027-01-01T09:02:57.214704Z", "id": "02f5443d-8640-4b5e-853a-897fb552da6c", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', 02f5443d-8640-4b5e-853a-897fb552da6c.timeline-bb2956883049c71cc1f3920b: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:02:34.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:02:34.900930Z", "title": "Planned",
    "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:02:36.698362Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20464 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:02:57.235980Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:02:57Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-06
  namespace: countersign-system
  uid: 96eee035-43cf-4004-a85e-9daf108b4579
---
apiVersion: v1
data: {211ec962-8028-4437-972b-cef8501b4f9b: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: configmap/failed (211ec962-8028-4437-972b-cef8501b4f9b)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-01T09:01:28.587630Z", "createdBy": "approval_execution", "id": "211ec962-8028-4437-972b-cef8501b4f9b", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', 211ec962-8028-4437-972b-cef8501b4f9b.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.095, "error": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:01:28.585973Z", "id": "211ec962-8028-4437-972b-cef8501b4f9b", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', 211ec962-8028-4437-972b-cef8501b4f9b.timeline-ab1a948350f909f733afdc89: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-01T09:01:26.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:01:26.402649Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:01:28.452456Z",
    "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:01:28.586690Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:28Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-07
  namespace: countersign-system
  uid: 104701c0-c3a6-48a5-bba5-49360aca8cdc
---
apiVersion: v1
data: {c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: All 2 steps succeeded. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/several (c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:01:50.081168Z", "createdBy": "approval_execution", "id": "c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --r", "type": "INCIDENT_CASE"}', c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.554, "finishedAt": "2027-01-01T09:01:50.077410Z", "id": "c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0.timeline-3ac1a9c5b780bde6181b2070: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:01:48.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:01:48.065323Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:01:49.468801Z", "title": "Approved", "type": "sign"}, {"actor": "countersign",
    "actorRole": "executor", "description": "Deployment/cart, tills @ done, 554 ms. All 2 steps succeeded. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:01:50.079615Z", "title": "Executed", "type": "exec"}]}', fa867a83-03f7-457b-bf3d-b723b55dec69: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Affected services**: not linked\n- **Repaired by**: nobody\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2027-01-01T09:01:58.508964Z", "createdBy": "approval_execution", "id": "fa867a83-03f7-457b-bf3d-b723b55dec69", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency:
    web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-12
  namespace: countersign-system
  uid: e9bfe149-050d-46cd-801d-4891592bb2ec
---
apiVersion: v1
data: {93936f07-850f-4cca-a2f6-088fe42979e6: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/undone (93936f07-850f-4cca-a2f6-088fe42979e6)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:01:46.689625Z", "createdBy": "approval_execution", "id": "93936f07-850f-4cca-a2f6-088fe42979e6", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 93936f07-850f-4cca-a2f6-088fe42979e6.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.2, "finishedAt": "2027-01-01T09:01:46.688663Z", "id": "93936f07-850f-4cca-a2f6-088fe42979e6", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', 93936f07-850f-4cca-a2f6-088fe42979e6.timeline-5ecb71bf73928e3e175a0609: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:01:44.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:01:44.797547Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:01:46.461415Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done,
    200 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:01:46.689070Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:46Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-18
  namespace: countersign-system
  uid: e3ef6117-29bd-49ea-bf2d-09e32269cac5
---
apiVersion: v1
data: {d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf: '{"category": "general", "content": "# ❌ Listed command\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: commands/listed (d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:03:37.709488Z", "createdBy": "auto_execute", "id": "d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "failure", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}', d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf.timeline-80dcd42c2be7e29b0474d1c2: '{"events":
    [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:03:37.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Run in Pod commands/web-68679955d6-2wpz7, container main: echo hello", "status": "success", "time": "2027-01-01T09:03:37.412421Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "approvedCommands of commands-policy.", "status": "success", "time": "2027-01-01T09:03:37.600387Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.", "status": "error", "time": "2027-01-01T09:03:37.706829Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:03:37Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-19
  namespace: countersign-system
  uid: 6933aa8a-4e32-4e7a-bffd-0e9066f59a78
---
apiVersion: v1
data: {94297a14-58b0-4626-99bf-d4eb52fe08e7: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 kubectl scale deployment/back-2 --replicas=2 kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: steps/back (94297a14-58b0-4626-99bf-d4eb52fe08e7)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:06:05.404298Z",
    "createdBy": "approval_execution", "id": "94297a14-58b0-4626-99bf-d4eb52fe08e7", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubec", "type": "INCIDENT_CASE"}', 94297a14-58b0-4626-99bf-d4eb52fe08e7.execution: '{"disposition": "human_approved", "durationSeconds": 1.318, "error": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "finishedAt": "2027-01-01T09:06:05.372897Z", "id": "94297a14-58b0-4626-99bf-d4eb52fe08e7", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 94297a14-58b0-4626-99bf-d4eb52fe08e7.timeline-e4f87f13a92941605b8ea1e8: '{"events": [{"actor": "agent", "actorRole": "requester",
    "description": "", "status": "success", "time": "2027-01-01T09:06:02.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-01T09:06:02.444795Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:06:04.030692Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.", "status": "error", "time": "2027-01-01T09:06:05.403007Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:06:05Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-22
  namespace: countersign-system
  uid: 552722cb-742d-421b-a71f-3413a942d5f5
---
apiVersion: v1
data: {29eab13e-4f50-40cc-bad4-38730752309a: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=2 kubectl set env deployment/web QUEUE=new`\n- **Result**: All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: held-client-side/hold (29eab13e-4f50-40cc-bad4-38730752309a)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:03:24.059063Z", "createdBy": "approval_execution", "id": "29eab13e-4f50-40cc-bad4-38730752309a",
    "namespace": "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl ", "type": "INCIDENT_CASE"}', 29eab13e-4f50-40cc-bad4-38730752309a.execution: '{"disposition": "human_approved", "durationSeconds": 20.721, "finishedAt": "2027-01-01T09:03:24.027948Z", "id": "29eab13e-4f50-40cc-bad4-38730752309a", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', 29eab13e-4f50-40cc-bad4-38730752309a.timeline-03a4f5679a81881fae4d3981: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:03:01.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web
    from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2027-01-01T09:03:01.358960Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:03:03.246718Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 20721 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:03:24.058204Z", "title": "Executed", "type": "exec"}]}', 97ae9f81-be30-4957-8602-6f586b79af1d: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: Scale Deployment done/stock
    from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: done/scaled (97ae9f81-be30-4957-8602-6f586b79af1d)\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:01:54.363074Z", "createdBy": "approval_execution", "id": "97ae9f81-be30-4957-8602-6f586b79af1d", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 97ae9f81-be30-4957-8602-6f586b79af1d.execution: '{"disposition": "human_approved", "durationSeconds": 0.254, "finishedAt": "2027-01-01T09:01:54.361226Z", "id": "97ae9f81-be30-4957-8602-6f586b79af1d", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 97ae9f81-be30-4957-8602-6f586b79af1d.timeline-9fa2aa9101d38d770a127d40: '{"events":
    [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:01:52.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2027-01-01T09:01:52.249116Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:01:54.056603Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock @ done, 254 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:01:54.361902Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:54Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-25
  namespace: countersign-system
  uid: 2f347a6f-dcaf-4361-b125-e490b0aefbb6
---
apiVersion: v1
data: {0a581a89-b5ee-4e58-af2a-201946af0c42: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approved by**: nobody\n- **Incident ID**: none\n- **Approval ID**: done/undo (0a581a89-b5ee-4e58-af2a-201946af0c42)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2027-01-01T09:01:56.498739Z", "createdBy": "auto_execute", "id": "0a581a89-b5ee-4e58-af2a-201946af0c42", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namesp", "type": "INCIDENT_CASE"}', 0a581a89-b5ee-4e58-af2a-201946af0c42.execution: '{"disposition":
    "auto_executed", "durationSeconds": 0.2, "finishedAt": "2027-01-01T09:01:56.491077Z", "id": "0a581a89-b5ee-4e58-af2a-201946af0c42", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', 0a581a89-b5ee-4e58-af2a-201946af0c42.timeline-eaa274106312eda5beef6d4e: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2027-01-01T09:01:55.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2027-01-01T09:01:56.001214Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2027-01-01T09:01:56.218102Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description":
    "Deployment/web @ done, 200 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:01:56.491503Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:56Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-27
  namespace: countersign-system
  uid: f1812032-fad9-481a-ae6a-a0e5165399a3
---
apiVersion: v1
data: {69239866-4cac-4b98-a5f8-802cf5315eae: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Alert name**: none\n- **Category**: general\n- **Affected services**: not linked\n- **Command**: `kubectl scale deployment/kept --replicas=2`\n- **Result**: Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: none\n- **Approval ID**: urls/kept (69239866-4cac-4b98-a5f8-802cf5315eae)\n\n## Steps\n\n- Step 1 (Succeeded): Scale kept from 1 to 2 replicas\n\n## URLs\n\n- cart: 20 of 20 requests succeeded before.\n- cart: http://kept.example/cart\n\n## Rollback\n\n- Approved with the plan, and not run.\n\n## Description\n\nno description", "createdAt": "2027-01-01T09:04:01.594284Z",
    "createdBy": "approval_execution", "id": "69239866-4cac-4b98-a5f8-802cf5315eae", "namespace": "urls", "request": "kept", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/kept --replicas=2", "type": "INCIDENT_CASE"}', 69239866-4cac-4b98-a5f8-802cf5315eae.execution: '{"disposition": "human_approved", "durationSeconds": 1.876, "finishedAt": "2027-01-01T09:04:01.512151Z", "id": "69239866-4cac-4b98-a5f8-802cf5315eae", "inconclusive": true, "namespace": "urls", "operation": "Scale", "request": "kept", "success": true, "targets": ["urls/Deployment/kept"]}', 69239866-4cac-4b98-a5f8-802cf5315eae.timeline-c89153c0b47b67ab7af64e41: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-01T09:03:58.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment urls/kept
    from 1 to 2 replicas; rolls back on failure; checks URLs (cart)", "status": "success", "time": "2027-01-01T09:03:58.314325Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:03:59.591778Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/kept @ urls, 1876 ms. Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.", "status": "success", "time": "2027-01-01T09:04:01.593578Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:04:01Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-29
  namespace: countersign-system
  uid: d7046632-d0a8-49b7-aa5e-787b3138953a
---
apiVersion: v1
data: {19ec645b-8f79-49a3-b87a-1a81029da525: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Affected services**: not linked\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (19ec645b-8f79-49a3-b87a-1a81029da525)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2027-01-01T09:01:23.580225Z", "createdBy": "approval_execution", "id": "19ec645b-8f79-49a3-b87a-1a81029da525", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web",
    "type": "INCIDENT_CASE"}', 19ec645b-8f79-49a3-b87a-1a81029da525.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.363, "finishedAt": "2027-01-01T09:01:23.565567Z", "id": "19ec645b-8f79-49a3-b87a-1a81029da525", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', 19ec645b-8f79-49a3-b87a-1a81029da525.timeline-3e3ae779fe3d3254c934f398: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2027-01-01T09:01:21.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2027-01-01T09:01:21.148053Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole":
    "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-01T09:01:23.166341Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 363 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.", "status": "success", "time": "2027-01-01T09:01:23.570789Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:01:23Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-30
  namespace: countersign-system
  uid: bad4aa66-bd6c-4ec7-834e-a4a8e075c926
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
  creationTimestamp: '2027-01-01T09:00:02Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: 63469b83-82bf-45c2-b190-4c8d58a2ad65
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:01:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: 0dbff2d5-403b-4adb-82a8-4fb9884a87f7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:01:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 2e23f427-6dad-4a7d-9cba-b47cd231fc27
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:01:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: 20d89f7a-e7ab-404c-99ca-6f0eaced483e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-approver-critical, namespace: done, uid: 33e35423-1547-4882-adb4-6ef08acbde8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-approver-high, namespace: done, uid: 2533d058-ade6-4121-a163-52c166d5cd47}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-approver-low, namespace: done, uid: b0c8a5a2-9174-4dbe-ad5b-57e24b04f422}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-approver-medium, namespace: done, uid: 6929f5fb-44a5-4e11-a89b-ed5e31b45f32}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:40Z', name: test-users-countersign-gitops-signer, namespace: done, uid: 30e1b463-bb0d-4e04-9505-a604a2acc17d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-proposer, namespace: done, uid: 9c272d80-5054-4dd6-9a06-342a8066d5bd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-countersign-viewer, namespace: done, uid: f7b25e6a-cdf4-44c9-be7a-4d74cf68a120}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:41Z', name: test-users-view, namespace: done, uid: 3cf7a420-c1b4-4868-9873-94926c032068}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:41Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: 7b6443f5-ceeb-4b3e-afa5-30b6e6ba3d20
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
  - {lastTransitionTime: '2027-01-01T09:01:41Z', lastUpdateTime: '2027-01-01T09:01:41Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:01:49Z', lastUpdateTime: '2027-01-01T09:01:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 97ae9f81-be30-4957-8602-6f586b79af1d, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:41Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: 2adfeee0-a697-4827-9f1f-7294fbb6805b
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
  - {lastTransitionTime: '2027-01-01T09:01:41Z', lastUpdateTime: '2027-01-01T09:01:41Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:01:54Z', lastUpdateTime: '2027-01-01T09:01:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:41Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 6c187e0c-f8e4-4ef8-80c4-04ea8ab820c5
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
  - {lastTransitionTime: '2027-01-01T09:01:41Z', lastUpdateTime: '2027-01-01T09:01:41Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:01:49Z', lastUpdateTime: '2027-01-01T09:01:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '0a581a89-b5ee-4e58-af2a-201946af0c42,93936f07-850f-4cca-a2f6-088fe42979e6', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:41Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 52ca4d9f-01d6-40cf-9d1d-08e364d2c971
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
  - {lastTransitionTime: '2027-01-01T09:01:41Z', lastUpdateTime: '2027-01-01T09:01:41Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:01:46Z', lastUpdateTime: '2027-01-01T09:01:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: fa867a83-03f7-457b-bf3d-b723b55dec69}
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  name: inc-2
  namespace: done
  uid: fa867a83-03f7-457b-bf3d-b723b55dec69
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-01T09:01:58.520409Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: fa867a83-03f7-457b-bf3d-b723b55dec69, location: 'ConfigMap countersign-system/countersign-knowledge-12, key fa867a83-03f7-457b-bf3d-b723b55dec69', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: fa867a83-03f7-457b-bf3d-b723b55dec69
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: 8061b7b3-c490-439d-af1a-6857a338a129}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:01:58Z'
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
    time: '2027-01-01T09:01:58Z'
  name: open-undo
  namespace: done
  uid: 53c22219-7e26-4b43-bf78-228b13e09935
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
  - {lastTransitionTime: '2027-01-01T09:01:58.129076Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:01:58.129076Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:6ac04a4ba0810327baf4b1e75f5ef909ed86e5f37484d833d657ed718246695e
    plannedAt: '2027-01-01T09:01:58.129076Z'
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
      target: {apiVersion: apps/v1, executed: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0, kind: Deployment, name: tills, namespace: done, resourceVersion: '861', uid: 6c187e0c-f8e4-4ef8-80c4-04ea8ab820c5}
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
      target: {apiVersion: apps/v1, executed: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0, kind: Deployment, name: cart, namespace: done, resourceVersion: '845', uid: 7b6443f5-ceeb-4b3e-afa5-30b6e6ba3d20}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2027-01-01T09:01:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2027-01-01T09:01:58.129076Z', title: Planned, type: plan}
  uid: 53c22219-7e26-4b43-bf78-228b13e09935
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:01:52Z', generation: 2, name: scaled, namespace: done, uid: 97ae9f81-be30-4957-8602-6f586b79af1d}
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
    plan: sha256:aa2616472502c63f7794403b737f2512a36246dcc3572d1702575cd39aadac57
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:01:54.056603Z'
  attempts:
  - {finishedAt: '2027-01-01T09:01:54.361226Z', startedAt: '2027-01-01T09:01:54.107409Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:01:52.249116Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:01:54.056603Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:01:54.361902Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:01:54.361902Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:01:54.361902Z', message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:01:54.398877Z', message: 'ConfigMap countersign-system/countersign-knowledge-25, key 97ae9f81-be30-4957-8602-6f586b79af1d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:01:54.398877Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:01:54.362429Z', state: Skipped}
  knowledge: {entry: 97ae9f81-be30-4957-8602-6f586b79af1d, location: 'ConfigMap countersign-system/countersign-knowledge-25, key 97ae9f81-be30-4957-8602-6f586b79af1d', store: configmap}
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
    digest: sha256:aa2616472502c63f7794403b737f2512a36246dcc3572d1702575cd39aadac57
    plannedAt: '2027-01-01T09:01:52.249116Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '791', uid: 2adfeee0-a697-4827-9f1f-7294fbb6805b}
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
    durationMilliseconds: 254
    message: 'Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:01:52.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2027-01-01T09:01:52.249116Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:01:54.056603Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 254 ms. Scale Deployment done/stock from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:01:54.361902Z', title: Executed, type: exec}
  uid: 97ae9f81-be30-4957-8602-6f586b79af1d
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:01:54.111170Z'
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
metadata: {creationTimestamp: '2027-01-01T09:01:48Z', generation: 2, name: several, namespace: done, uid: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0}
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
    plan: sha256:2cb05adeaec8606ce067549cce50200da8116a4c3ee90029fbfb51ac09ad7526
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:01:49.468801Z'
  attempts:
  - {finishedAt: '2027-01-01T09:01:50.077410Z', startedAt: '2027-01-01T09:01:49.523404Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:01:48.065323Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:01:49.468801Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:01:50.079615Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:01:50.079615Z', message: All 2 steps succeeded. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:01:50.079615Z', message: All 2 steps succeeded. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:01:50.119258Z', message: 'ConfigMap countersign-system/countersign-knowledge-12, key c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:01:50.119258Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:01:50.080534Z', state: Skipped}
  knowledge: {entry: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0, location: 'ConfigMap countersign-system/countersign-knowledge-12, key c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0', store: configmap}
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
    digest: sha256:2cb05adeaec8606ce067549cce50200da8116a4c3ee90029fbfb51ac09ad7526
    plannedAt: '2027-01-01T09:01:48.065323Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '787', uid: 7b6443f5-ceeb-4b3e-afa5-30b6e6ba3d20}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '788', uid: 6c187e0c-f8e4-4ef8-80c4-04ea8ab820c5}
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
    durationMilliseconds: 554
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:01:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2027-01-01T09:01:48.065323Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:01:49.468801Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 554 ms. All 2 steps succeeded. Only readiness was checked.', status: success, time: '2027-01-01T09:01:50.079615Z', title: Executed, type: exec}
  uid: c05e0da6-e6c8-44d9-b15d-5cb0ba758ae0
  workloads:
  - baseline:
      at: '2027-01-01T09:01:49.525391Z'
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
    - {at: '2027-01-01T09:01:50.002494Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:01:49.525391Z'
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
  annotations: {countersign.dev/original: 0a581a89-b5ee-4e58-af2a-201946af0c42}
  creationTimestamp: '2027-01-01T09:01:55Z'
  generation: 1
  name: undo
  namespace: done
  uid: 0a581a89-b5ee-4e58-af2a-201946af0c42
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
  approvedAt: '2027-01-01T09:01:56.218102Z'
  attempts:
  - {finishedAt: '2027-01-01T09:01:56.491077Z', startedAt: '2027-01-01T09:01:56.290970Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:01:56.001214Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:01:56.218102Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:01:56.491503Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:01:56.491503Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:01:56.491503Z', message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:01:56.628603Z', message: 'ConfigMap countersign-system/countersign-knowledge-27, key 0a581a89-b5ee-4e58-af2a-201946af0c42', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:01:56.539820Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:01:56.491739Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2027-01-01T09:01:56.628603Z', state: Done}
  knowledge: {entry: 0a581a89-b5ee-4e58-af2a-201946af0c42, location: 'ConfigMap countersign-system/countersign-knowledge-27, key 0a581a89-b5ee-4e58-af2a-201946af0c42', store: configmap}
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
    digest: sha256:f85cd68ab5877451f7751c3e517f88f3e534bf137c244e4746f0ff7f8e4c4042
    plannedAt: '2027-01-01T09:01:56.001214Z'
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
      target: {apiVersion: apps/v1, executed: 93936f07-850f-4cca-a2f6-088fe42979e6, kind: Deployment, name: web, namespace: done, resourceVersion: '822', uid: 52ca4d9f-01d6-40cf-9d1d-08e364d2c971}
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
    durationMilliseconds: 200
    message: 'Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2027-01-01T09:01:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2027-01-01T09:01:56.001214Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2027-01-01T09:01:56.218102Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 200 ms. Scale Deployment done/web from 2 to 1 replicas: done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:01:56.491503Z', title: Executed, type: exec}
  uid: 0a581a89-b5ee-4e58-af2a-201946af0c42
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:01:56.312287Z'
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
metadata: {creationTimestamp: '2027-01-01T09:01:44Z', generation: 2, name: undone, namespace: done, uid: 93936f07-850f-4cca-a2f6-088fe42979e6}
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
    plan: sha256:c28b179d82a85bb6cac1f4980c0f97d503f6a3c53f07ceffbc3a9f23270b9e3b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:01:46.461415Z'
  attempts:
  - {finishedAt: '2027-01-01T09:01:46.688663Z', startedAt: '2027-01-01T09:01:46.489007Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:01:44.797547Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:01:46.461415Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:01:46.689070Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:01:46.689070Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:01:46.689070Z', message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:01:46.705386Z', message: 'ConfigMap countersign-system/countersign-knowledge-18, key 93936f07-850f-4cca-a2f6-088fe42979e6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:01:46.705386Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:01:46.689319Z', state: Skipped}
  knowledge: {entry: 93936f07-850f-4cca-a2f6-088fe42979e6, location: 'ConfigMap countersign-system/countersign-knowledge-18, key 93936f07-850f-4cca-a2f6-088fe42979e6', store: configmap}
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
    digest: sha256:c28b179d82a85bb6cac1f4980c0f97d503f6a3c53f07ceffbc3a9f23270b9e3b
    plannedAt: '2027-01-01T09:01:44.797547Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '784', uid: 52ca4d9f-01d6-40cf-9d1d-08e364d2c971}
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
    durationMilliseconds: 200
    message: 'Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:01:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:01:44.797547Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:01:46.461415Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 200 ms. Scale Deployment done/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:01:46.689070Z', title: Executed, type: exec}
  uid: 93936f07-850f-4cca-a2f6-088fe42979e6
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {by: undo, step: 0}
  workloads:
  - baseline:
      at: '2027-01-01T09:01:46.491283Z'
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
  creationTimestamp: '2027-01-01T09:02:00Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: a994fabe-bb10-4d0b-b7b0-f34008e7e5c6
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:00Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 532a8fc8-f64d-4952-9c41-221544aff2de
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:01Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: c18b15cc-2ca9-40c5-9442-7be6ac10f33b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-approver-critical, namespace: open, uid: aecce238-6ae3-4073-82d7-d7936d1ac0b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-approver-high, namespace: open, uid: 41ddbd9a-489b-4d2d-a1c2-a0e430dba6dd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-approver-low, namespace: open, uid: 9fd2f2b7-65d2-4b8d-804b-ee3f71935a9f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-approver-medium, namespace: open, uid: ecdff96e-7e48-4bb1-bee1-728c839ded59}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-gitops-signer, namespace: open, uid: b0be8f1e-b13b-49a8-b285-45df3e4409e2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-proposer, namespace: open, uid: 0e0c4e8f-bf35-4420-bf7f-bea72f54c793}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-countersign-viewer, namespace: open, uid: 0e693741-fc35-421c-99a5-6aebad3a56c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:58Z', name: test-users-view, namespace: open, uid: c16c3e0e-ac05-4532-b10f-cc41a6c12ca5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 773bc5b7-6487-4b73-ac86-21e5214585e5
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:58Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: 415ccb68-7fed-4478-8e63-5e66add403dc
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: 0cd11cc1-fd1e-410b-8746-bb4c41bc9fbd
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 1cad8852-6d2e-47cc-bd50-ec96befebf6f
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:58Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 463ac039-ea9a-4434-8daa-a90f4403bb56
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:58Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: 01d20fe2-e531-4cfe-858d-d6db7c7c7ec4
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:58Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:01:58Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: 5c6231f6-708b-4833-8d93-a2d50e57577a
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
  - {lastTransitionTime: '2027-01-01T09:01:59Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:58Z', lastUpdateTime: '2027-01-01T09:01:59Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:02:04Z'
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
    time: '2027-01-01T09:02:06Z'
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
    time: '2027-01-01T09:02:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:02:06Z'
  name: half-approved
  namespace: open
  uid: 4e7e3fa0-7d37-4e94-bee7-43f97cf2fc59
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
    plan: sha256:8a61f5dddf67fbac29e63b4966ae791a2f425c0cc1b0ac047e91219c0b3d9cdb
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:02:04.412111Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:04.412111Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:8a61f5dddf67fbac29e63b4966ae791a2f425c0cc1b0ac047e91219c0b3d9cdb
    plannedAt: '2027-01-01T09:02:04.412111Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '1014', uid: 5c6231f6-708b-4833-8d93-a2d50e57577a}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2027-01-01T09:02:04.412111Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:02:06.389429Z'
    title: Approvals 1/2
    type: sign
  uid: 4e7e3fa0-7d37-4e94-bee7-43f97cf2fc59
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:02:09Z'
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
    time: '2027-01-01T09:02:12Z'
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
    time: '2027-01-01T09:02:09Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:02:12Z'
  name: half-approved-several
  namespace: open
  uid: 054cdb81-373f-42a4-aacc-cb90fd120786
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
    plan: sha256:5091eab40fcb6fab5940fa739aa425f9548a61f4a7f4ca5fc4988bb4b287d8b9
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:02:09.642337Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:09.642337Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:5091eab40fcb6fab5940fa739aa425f9548a61f4a7f4ca5fc4988bb4b287d8b9
    plannedAt: '2027-01-01T09:02:09.642337Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '998', uid: 773bc5b7-6487-4b73-ac86-21e5214585e5}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1010', uid: 01d20fe2-e531-4cfe-858d-d6db7c7c7ec4}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:09.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2027-01-01T09:02:09.642337Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:02:12.175819Z'
    title: Approvals 1/2
    type: sign
  uid: 054cdb81-373f-42a4-aacc-cb90fd120786
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:02:18Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:02:18Z'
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
    time: '2027-01-01T09:02:18Z'
  name: long
  namespace: open
  uid: 0edd3149-ded3-43ba-8db9-b4d6147cce01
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
  - {lastTransitionTime: '2027-01-01T09:02:18.386090Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:18.386090Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:8586dbf94d39da8b6b464b31529d5fbb56eceae2b594f1e14e1ef011848dc415
    plannedAt: '2027-01-01T09:02:18.386090Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1030', uid: 1cad8852-6d2e-47cc-bd50-ec96befebf6f}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:18.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2027-01-01T09:02:18.386090Z', title: Planned, type: plan}
  uid: 0edd3149-ded3-43ba-8db9-b4d6147cce01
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
  creationTimestamp: '2027-01-01T09:02:15Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:02:15Z'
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
    time: '2027-01-01T09:02:15Z'
  name: unsigned
  namespace: open
  uid: 4797b230-faef-42ed-986c-263958934ca9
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
  - {lastTransitionTime: '2027-01-01T09:02:15.481586Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:15.481586Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:9b3075de39a3fc560b49b81debed6ee12d43e32b3a4de20f4dffa4d1dd3c2660
    plannedAt: '2027-01-01T09:02:15.481586Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '1020', uid: 463ac039-ea9a-4434-8daa-a90f4403bb56}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2027-01-01T09:02:15.481586Z', title: Planned, type: plan}
  uid: 4797b230-faef-42ed-986c-263958934ca9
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
  creationTimestamp: '2027-01-01T09:02:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: f91513e4-d9f2-4998-ae28-0c3db0670737
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: f0e2e205-e3aa-4c54-8d21-21306acc7898
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:20Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 03acc056-cf62-4e98-a9eb-2bff2114f6bd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: other-edits, namespace: protected, uid: 43a15b76-43ea-4c17-9fe9-6fcb0a30c9f4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-approver-critical, namespace: protected, uid: 4ca2fa71-b2d1-445c-8e3d-4d6de7d98bd2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-approver-high, namespace: protected, uid: 9a8c7d42-f1ed-4827-bcdc-bcf49a1c2187}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-approver-low, namespace: protected, uid: 358c7baf-1018-474d-82d9-78348f138177}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-approver-medium, namespace: protected, uid: 280ab927-942f-4dcf-99af-c0be769f091d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: b85fc454-1dc1-4955-918e-0dd12b71f272}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-proposer, namespace: protected, uid: 183c91ca-f6fe-45c0-b426-e50a0c2d0039}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-countersign-viewer, namespace: protected, uid: 5923547d-38fa-48c4-abb4-e4e424abbf75}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:18Z', name: test-users-view, namespace: protected, uid: c73b162d-d4d1-459a-942b-c680e8cb8850}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: writer-edits, namespace: protected, uid: c996d0b5-4a92-41c7-ba79-672c6e755c0d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:02:18Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: 39610275-659f-4fd6-a146-d5275afeb0b8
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
  - {lastTransitionTime: '2027-01-01T09:02:19Z', lastUpdateTime: '2027-01-01T09:02:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:02:18Z', lastUpdateTime: '2027-01-01T09:02:19Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:02:29Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:02:29Z'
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
    time: '2027-01-01T09:02:29Z'
  name: unsigned
  namespace: protected
  uid: e22ba246-f9b4-4c62-9c16-db2bf3ddc506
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
  - {lastTransitionTime: '2027-01-01T09:02:29.650276Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:29.650276Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:56373a83ed30325fcdc3a815cc789638f1205380155ac72ee721dab1b20bd265
    plannedAt: '2027-01-01T09:02:29.650276Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1092', uid: 39610275-659f-4fd6-a146-d5275afeb0b8}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:02:29.650276Z', title: Planned, type: plan}
  uid: e22ba246-f9b4-4c62-9c16-db2bf3ddc506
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
  creationTimestamp: '2027-01-01T09:02:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: bc467e82-7f4e-46ed-9467-2ff3e2206bea
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 3e2ebb4d-3d94-492d-8b3d-973137cb494c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 8f8f95e4-e3a7-4238-9b21-9c7e2279b15e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 0c4e97ee-cab5-47f6-b5c1-87585ae5eca4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-approver-high, namespace: warned, uid: b537c354-7302-4ba3-a791-35e0710a3c0b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-approver-low, namespace: warned, uid: b8b919b3-c240-4fd0-9647-c4292425037a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-approver-medium, namespace: warned, uid: d483fd13-86dd-4514-bbfd-cc1e2af98ace}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: 00f3bb0e-f586-4fb7-aa85-0ffdbbb340eb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-proposer, namespace: warned, uid: f8b457f5-3230-453c-a732-cbc60ce2748c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-countersign-viewer, namespace: warned, uid: 87efd37f-5171-4d35-b59c-2f81d20caa29}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:21Z', name: test-users-view, namespace: warned, uid: 71bbba3a-1152-483b-8136-f3ebe631570a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:02:21Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: 763e010c-7c61-46ea-9a04-7ed74d296dc6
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
  - {lastTransitionTime: '2027-01-01T09:02:21Z', lastUpdateTime: '2027-01-01T09:02:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:02:21Z', lastUpdateTime: '2027-01-01T09:02:21Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: other, namespace: programs, uid: ef771686-3a03-41d2-aceb-0ffcf47db4f0}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: writer, namespace: programs, uid: 935bdef6-6d48-4ae8-9579-686c402c0502}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-approver-critical, namespace: programs, uid: 019eb764-6a4e-46cd-a9f8-2a47f36deb5d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-approver-high, namespace: programs, uid: 821bf8b4-07a2-4465-8c32-bb7b9eb70fae}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-approver-low, namespace: programs, uid: 1095b6b9-c638-4905-8cc4-f40b8b0377d5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-approver-medium, namespace: programs, uid: cb87faa7-2a5b-481a-bef4-37d153e810b4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: a09ebeb7-572b-43bb-a4e0-d8bd54b894a1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-proposer, namespace: programs, uid: b70cb604-63ab-46a7-ae5f-1253aeaa8b45}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-countersign-viewer, namespace: programs, uid: 9198dedd-679e-4d70-9310-ef0c899f21e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:23Z', name: test-users-view, namespace: programs, uid: 8b070abc-0eeb-4ca3-b6fe-d84a959ad7b8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:06:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: b805c122-8883-4eed-860c-0c2713fa2b86
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:06:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: 6ff71eb7-fcc2-451e-8510-126f5747984f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:06:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: 62d034fc-a681-4ea0-ac0e-ba280efbb17c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-approver-critical, namespace: moving, uid: 7a899e00-ce32-4f39-ae32-3f7242a3b2d4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-approver-high, namespace: moving, uid: 9f555808-31cf-4301-8009-351a2276dd80}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-approver-low, namespace: moving, uid: 2676e18c-c1ea-4cc1-9a1f-b98ebd041732}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-approver-medium, namespace: moving, uid: f2aa3122-5f21-4f73-b071-a879b2a0a116}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: d12f8e97-0153-434a-9c11-ae010cff5f31}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-proposer, namespace: moving, uid: 7876b840-48c8-465f-a136-ba13ce7cee10}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-countersign-viewer, namespace: moving, uid: 7c8d74d8-0f0e-4ca9-870b-f70dd2d14804}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:06:21Z', name: test-users-view, namespace: moving, uid: 4f2bc3d4-5972-43b0-8d7a-a7aabe3600be}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: d768ffc1-ab49-486f-939c-bb5c913c9c1b, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: 90a018da-8041-4079-9d6c-654c0030dde4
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
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:07:37Z', lastUpdateTime: '2027-01-01T09:07:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: d66dc010-c4d1-4188-96f1-78d21c3e39ef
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
  - {lastTransitionTime: '2027-01-01T09:06:22Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cb2d80f1-9eef-452b-9269-352b591f137c, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: e42e22c5-2359-43a1-a5e7-5019f6b0a81f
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
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:08:08Z', lastUpdateTime: '2027-01-01T09:08:08Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: 0661cd34-b57a-4505-8630-53b3e8e31db8, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 7fe7918a-b1e3-41f4-8aac-4a760e3a15a8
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
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:07:06Z', lastUpdateTime: '2027-01-01T09:07:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: f40bf234-3441-454b-821c-325e17cc3291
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
  - {lastTransitionTime: '2027-01-01T09:06:22Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 4fdf3fb8-3237-43be-9b80-1928ded091d1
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
  - {lastTransitionTime: '2027-01-01T09:06:22Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:06:22Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 664535f3-3a19-45fe-a501-95fbad1d75af, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:06:21Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: f867dc08-f8a8-427c-b47c-9b93694ea294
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
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:22Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:33Z', lastUpdateTime: '2027-01-01T09:06:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:32Z'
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
    time: '2027-01-01T09:07:05Z'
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
    time: '2027-01-01T09:06:32Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:07:06Z'
  name: between
  namespace: moving
  uid: 0661cd34-b57a-4505-8630-53b3e8e31db8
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
    plan: sha256:de311e9690dcc86f026eec786ed59ae0c4e1a293d5b1c9be0f8877a4c17ea403
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:07:06.010571Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:32.511986Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:07:06.010571Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:de311e9690dcc86f026eec786ed59ae0c4e1a293d5b1c9be0f8877a4c17ea403
    plannedAt: '2027-01-01T09:06:32.511986Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '3380', uid: 7fe7918a-b1e3-41f4-8aac-4a760e3a15a8}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '3384', uid: 4fdf3fb8-3237-43be-9b80-1928ded091d1}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:32.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2027-01-01T09:06:32.511986Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:07:06.010571Z'
    title: Approved
    type: sign
  uid: 0661cd34-b57a-4505-8630-53b3e8e31db8
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:26Z'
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
    time: '2027-01-01T09:07:37Z'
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
    time: '2027-01-01T09:06:26Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:07:37Z'
  name: changed
  namespace: moving
  uid: d768ffc1-ab49-486f-939c-bb5c913c9c1b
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
    plan: sha256:660b2299cedf9d464d0820015df4508e9561efa75b56092a30911eb727a67f8a
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:07:37.159802Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:26.599117Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:07:37.159802Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:660b2299cedf9d464d0820015df4508e9561efa75b56092a30911eb727a67f8a
    plannedAt: '2027-01-01T09:06:26.599117Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '3361', uid: 90a018da-8041-4079-9d6c-654c0030dde4}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:26.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2027-01-01T09:06:26.599117Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:07:37.159802Z'
    title: Approved
    type: sign
  uid: d768ffc1-ab49-486f-939c-bb5c913c9c1b
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:25Z'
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
    time: '2027-01-01T09:06:34Z'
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
    time: '2027-01-01T09:06:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:34Z'
  name: claimed
  namespace: moving
  uid: a89fd2de-ecdd-4062-be35-8b80d86a1676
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
    plan: sha256:fca32589a464c8bba9b66ed89a6eb36d83842409d35833a3bf964a5db990db4c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:06:34.890934Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:25.408709Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:34.890934Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:fca32589a464c8bba9b66ed89a6eb36d83842409d35833a3bf964a5db990db4c
    plannedAt: '2027-01-01T09:06:25.408709Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '3355', uid: d66dc010-c4d1-4188-96f1-78d21c3e39ef}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2027-01-01T09:06:25.408709Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:34.890934Z'
    title: Approved
    type: sign
  uid: a89fd2de-ecdd-4062-be35-8b80d86a1676
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:27Z'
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
    time: '2027-01-01T09:08:08Z'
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
    time: '2027-01-01T09:06:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:08:10Z'
  name: executing
  namespace: moving
  uid: cb2d80f1-9eef-452b-9269-352b591f137c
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
    plan: sha256:86e03b210d9be5d281603433714759b2d59159a532f12fedf8fb4c3e74a399c5
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:08:08.696450Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:27.894896Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:08:08.696450Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:08:10.816810Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:08:10.816810Z', message: Applied; 1 of 2 replicas are available. Deployment moving/executing has 1 of 2 pods ready (Unschedulable)., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
    digest: sha256:86e03b210d9be5d281603433714759b2d59159a532f12fedf8fb4c3e74a399c5
    plannedAt: '2027-01-01T09:06:27.894896Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '3371', uid: e42e22c5-2359-43a1-a5e7-5019f6b0a81f}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2027-01-01T09:06:27.894896Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:08:08.696450Z'
    title: Approved
    type: sign
  uid: cb2d80f1-9eef-452b-9269-352b591f137c
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2027-01-01T09:08:08.814847Z'
  workloads:
  - baseline:
      at: '2027-01-01T09:08:08.750550Z'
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
    trouble: Pod executing-7c474487bd-lj89x is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:30Z'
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
    time: '2027-01-01T09:08:12Z'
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
    time: '2027-01-01T09:06:30Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:08:12Z'
  name: retrying
  namespace: moving
  uid: 5e1e274b-1f2d-4b37-99ad-10ebf671f478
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
    plan: sha256:dcd58a3702074f57f8e8ae91a11689ffbc46738cd757a123f43c61dc33c284fb
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:08:12.094641Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-01T09:08:12.211030Z', startedAt: '2027-01-01T09:08:12.125139Z', transient: true}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:30.894258Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:08:12.094641Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:08:12.211297Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2027-01-01T09:08:42.211297Z'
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
    digest: sha256:dcd58a3702074f57f8e8ae91a11689ffbc46738cd757a123f43c61dc33c284fb
    plannedAt: '2027-01-01T09:06:30.894258Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '3383', uid: f40bf234-3441-454b-821c-325e17cc3291}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2027-01-01T09:06:30.894258Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:08:12.094641Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2027-01-01T09:08:12.211297Z', title: Retry 1/2, type: exec}
  uid: 5e1e274b-1f2d-4b37-99ad-10ebf671f478
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:08:12.152877Z'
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
metadata: {creationTimestamp: '2027-01-01T09:06:29Z', generation: 2, name: unrecorded, namespace: moving, uid: 664535f3-3a19-45fe-a501-95fbad1d75af}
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
    plan: sha256:c763f349665651134c7027dcf6c7830f032533a0d8dfdc47a6d80eda75777ecd
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:06:33.728705Z'
  attempts:
  - {finishedAt: '2027-01-01T09:06:33.903553Z', startedAt: '2027-01-01T09:06:33.754457Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:29.565336Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:33.728705Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:33.903920Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:06:33.903920Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:06:33.903920Z', message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:06:33.904189Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2027-01-01T09:06:33.904189Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:06:33.904189Z', state: Skipped}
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
    digest: sha256:c763f349665651134c7027dcf6c7830f032533a0d8dfdc47a6d80eda75777ecd
    plannedAt: '2027-01-01T09:06:29.565336Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '3377', uid: f867dc08-f8a8-427c-b47c-9b93694ea294}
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
    durationMilliseconds: 149
    message: 'Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.'
    note: {needsAttention: false, state: Done; 2 of 2 replicas are available. Only readiness was checked.}
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2027-01-01T09:06:29.565336Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:33.728705Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 149 ms. Scale Deployment moving/unrecorded from 1 to 2 replicas: done; 2 of 2 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:06:33.903920Z', title: Executed, type: exec}
  uid: 664535f3-3a19-45fe-a501-95fbad1d75af
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-01T09:06:33.756515Z'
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
  creationTimestamp: '2027-01-01T09:01:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: fb5a0a2d-46c1-4b6c-8da9-466f822c8411
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:01:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 64af43eb-e8ec-4f69-b418-cf64b248b6e2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:01:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 06e7ab95-4147-4b16-a285-80a71694015f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: f4d62dea-d205-4d02-86f3-54b943567065}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 6872c8cc-4611-497e-b3e6-b6f959126621}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 47509c61-d3b6-406e-a03c-8db4265dea78}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: c126b64c-8262-4b20-9728-24059e74ba73}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: 5793a6c9-29a1-4ecb-8381-13d8bac2dea0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-proposer, namespace: configmap, uid: 53955968-8e05-4bd2-93c0-9cd1663e9323}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-countersign-viewer, namespace: configmap, uid: 7d00ceef-879d-4edb-a9d8-ebac37181f12}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:01:16Z', name: test-users-view, namespace: configmap, uid: e55d7d0e-2855-49ae-aac7-4581833bc78e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:01:16Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: abf97f2f-3df0-4be7-867c-1c7affccb4bf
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
  - {lastTransitionTime: '2027-01-01T09:01:17Z', lastUpdateTime: '2027-01-01T09:01:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:16Z', lastUpdateTime: '2027-01-01T09:01:17Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 19ec645b-8f79-49a3-b87a-1a81029da525, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:01:16Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: 9a338279-2235-48ad-9c2f-b577f1fa3d6e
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:01:23.166341Z'}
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
  - {lastTransitionTime: '2027-01-01T09:01:17Z', lastUpdateTime: '2027-01-01T09:01:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:01:16Z', lastUpdateTime: '2027-01-01T09:01:23Z', message: ReplicaSet "web-58bd9c55b8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: 55c1ca90-87eb-4cc3-8372-abeeb937853a}
  creationTimestamp: '2027-01-01T09:01:19Z'
  generation: 1
  name: inc-1
  namespace: configmap
  uid: 55c1ca90-87eb-4cc3-8372-abeeb937853a
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-01T09:01:19.393648Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2027-01-01T09:01:23.686615Z', disposition: human_approved, request: repair, uid: 19ec645b-8f79-49a3-b87a-1a81029da525}
  knowledge: {entry: 55c1ca90-87eb-4cc3-8372-abeeb937853a, location: 'ConfigMap countersign-system/countersign-knowledge-01, key 55c1ca90-87eb-4cc3-8372-abeeb937853a', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2027-01-01T09:01:23.686615Z'
  scoreAtRepair: 0
  uid: 55c1ca90-87eb-4cc3-8372-abeeb937853a
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-01T09:01:23Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 0f06355f-a4fa-4674-9ba6-e3c4815e94ff}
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
  lastUsed: '2027-01-01T09:01:23.565567Z'
  outcomes:
  - {at: '2027-01-01T09:01:23.565567Z', success: true, uid: 19ec645b-8f79-49a3-b87a-1a81029da525}
  successes: 1
  trust: 0.2065
  uid: 0f06355f-a4fa-4674-9ba6-e3c4815e94ff
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:05:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: 6c1873a2-7189-4678-b680-b1a14b55136e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:05:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: ecc47676-e3b3-492e-90a7-337a098ad223
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:05:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: 208f5881-caff-48a8-944d-abfc22173557
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 0aa7f879-275b-47b4-95ce-fed29c11604c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-approver-high, namespace: steps, uid: 23f05315-de03-4a6d-96b7-45fb0caf116b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-approver-low, namespace: steps, uid: 83bae97e-d21e-4501-809b-78c51853bb85}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-approver-medium, namespace: steps, uid: 9f65727b-cae8-4ffc-afd6-e98638e54a93}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: 7e827e64-d854-40e8-a8cb-71b868cb77fc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-proposer, namespace: steps, uid: 7f66e137-16e3-495e-bf2b-2498470c0818}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-countersign-viewer, namespace: steps, uid: 03b008d7-d019-4f96-98f9-f7d6dad0ddef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:51Z', name: test-users-view, namespace: steps, uid: b251a807-b3b5-4248-91c4-8af1922cd812}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 30ea0160-d7a1-41c3-be62-843d56c641c2.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: bc75e9e6-cbb0-4ee4-9494-d56e5615931d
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:11Z', lastUpdateTime: '2027-01-01T09:06:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 30ea0160-d7a1-41c3-be62-843d56c641c2.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 12c2c9fc-a9d3-44c7-934f-069280968c1c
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:11Z', lastUpdateTime: '2027-01-01T09:06:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: d97b14e0-87e6-4df8-9a54-9d34b9f7431c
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fdcc0817-9391-45f7-b138-b6b4430f0277.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: afcbe711-9a39-432b-9b37-74aa12ce2525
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:18Z', lastUpdateTime: '2027-01-01T09:06:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fdcc0817-9391-45f7-b138-b6b4430f0277.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:52Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 0fc74e68-6605-47f3-b5a6-16c9fbf8d8e3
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:18Z', lastUpdateTime: '2027-01-01T09:06:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:52Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: be617899-fa29-47e2-95bb-033e4199f649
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 94297a14-58b0-4626-99bf-d4eb52fe08e7.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:52Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: 56b76d1f-1702-452e-9b36-9130b73b0c33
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:04Z', lastUpdateTime: '2027-01-01T09:06:04Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 94297a14-58b0-4626-99bf-d4eb52fe08e7.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:52Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 7f34c6ed-565d-4fbe-9427-7e0a8ccd1573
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:04Z', lastUpdateTime: '2027-01-01T09:06:04Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:52Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 18028f79-330c-4c40-b9e6-a3cce90ac4bf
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fd439c90-a8e4-43b8-b201-e3f855f9bf21.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 437d0772-1f91-4d6c-92fe-0d24ed884d97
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:08Z', lastUpdateTime: '2027-01-01T09:06:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: 3d10235e-7507-4cd2-8158-65822e67bcc9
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: 807ace2d-c39c-4c54-bb6d-7c5078c26cbe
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: 90ce9653-08e1-4e21-85f4-2b100b509d09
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:14Z', lastUpdateTime: '2027-01-01T09:06:14Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 87b7fbd8-4567-4f68-a1e4-e113a4b62ecc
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:14Z', lastUpdateTime: '2027-01-01T09:06:14Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: a5f579ea-a2e8-45d7-a28b-65380611f498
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3013a6a2-59fb-4150-84a1-adfb7970ee9b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: dcb48e64-81db-4e30-aca1-020e89859ee9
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3013a6a2-59fb-4150-84a1-adfb7970ee9b.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: 14e10eb4-37a6-4b12-abb8-bdda60a21db2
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3013a6a2-59fb-4150-84a1-adfb7970ee9b.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 7bb56cc2-701f-4223-9fa7-e6dee91845e1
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:06:21Z', lastUpdateTime: '2027-01-01T09:06:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 7508684c-1c78-4b92-aa51-ccaf9c95c63f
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 74d5c270-3641-4d06-959c-b974343597e1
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:05:51Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 2d259a3c-2235-4786-89f2-72f7817d323f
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
  - {lastTransitionTime: '2027-01-01T09:05:52Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:52Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:06:09Z'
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
    time: '2027-01-01T09:06:11Z'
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
    time: '2027-01-01T09:06:09Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:11Z'
  name: after-2
  namespace: steps
  uid: 30ea0160-d7a1-41c3-be62-843d56c641c2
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
    plan: sha256:15d3dec6a9e42342ec57846da8e2b53e16e7a0e0ed254183118a5917f84c168f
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
  approvedAt: '2027-01-01T09:06:11.262864Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:09.863665Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:11.262864Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:11.512882Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:15d3dec6a9e42342ec57846da8e2b53e16e7a0e0ed254183118a5917f84c168f
    plannedAt: '2027-01-01T09:06:09.863665Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '2826', uid: bc75e9e6-cbb0-4ee4-9494-d56e5615931d}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '2784', uid: 12c2c9fc-a9d3-44c7-934f-069280968c1c}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '2816', uid: d97b14e0-87e6-4df8-9a54-9d34b9f7431c}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:11.512796Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:11.691988Z'}
    - {startedAt: '2027-01-01T09:06:11.711469Z', state: Started, step: 1}
    urlChecks: []
    writer: 7aab91f3341bc6b9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:09.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:09.863665Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:11.262864Z'
    title: Approved
    type: sign
  uid: 30ea0160-d7a1-41c3-be62-843d56c641c2
  workloads:
  - baseline:
      at: '2027-01-01T09:06:11.381180Z'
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
      at: '2027-01-01T09:06:11.381180Z'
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
      at: '2027-01-01T09:06:11.381180Z'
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
  creationTimestamp: '2027-01-01T09:06:16Z'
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
    time: '2027-01-01T09:06:17Z'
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
    time: '2027-01-01T09:06:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:18Z'
  name: after-back
  namespace: steps
  uid: fdcc0817-9391-45f7-b138-b6b4430f0277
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
    plan: sha256:cc6e7583a2b0a5e67866a8e79bc113e5b8c25e837b1d202d8fbf66352cd96301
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
  approvedAt: '2027-01-01T09:06:17.915304Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:16.568478Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:17.915304Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:18.094917Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:cc6e7583a2b0a5e67866a8e79bc113e5b8c25e837b1d202d8fbf66352cd96301
    plannedAt: '2027-01-01T09:06:16.568478Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '2894', uid: afcbe711-9a39-432b-9b37-74aa12ce2525}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '2915', uid: 0fc74e68-6605-47f3-b5a6-16c9fbf8d8e3}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '2925', uid: be617899-fa29-47e2-95bb-033e4199f649}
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
        target: {apiVersion: apps/v1, executed: fdcc0817-9391-45f7-b138-b6b4430f0277.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3183', uid: 0fc74e68-6605-47f3-b5a6-16c9fbf8d8e3}
      startedAt: '2027-01-01T09:06:18.573764Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: fdcc0817-9391-45f7-b138-b6b4430f0277.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3164', uid: afcbe711-9a39-432b-9b37-74aa12ce2525}
      startedAt: '2027-01-01T09:06:18.636441Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:18.094798Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:18.240014Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:18.248390Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:18.396876Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:06:18.403871Z', state: Failed, step: 2}
    urlChecks: []
    writer: f097784a389d8a13
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:16.568478Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:17.915304Z'
    title: Approved
    type: sign
  uid: fdcc0817-9391-45f7-b138-b6b4430f0277
  workloads:
  - baseline:
      at: '2027-01-01T09:06:18.020386Z'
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
    - {at: '2027-01-01T09:06:18.442036Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:18.020386Z'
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
    - {at: '2027-01-01T09:06:18.442036Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:18.020386Z'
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
metadata: {creationTimestamp: '2027-01-01T09:06:02Z', generation: 2, name: back, namespace: steps, uid: 94297a14-58b0-4626-99bf-d4eb52fe08e7}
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
    plan: sha256:8e2f920f10ec1f92871433e27b53b2fb8e4e9f08824b84bc03f30cfc167df8fa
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
  approvedAt: '2027-01-01T09:06:04.030692Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-01T09:06:05.372897Z', startedAt: '2027-01-01T09:06:04.054438Z', transient: false}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:02.444795Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:04.030692Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:05.403007Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:06:05.403007Z', message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:06:05.429180Z', message: 'ConfigMap countersign-system/countersign-knowledge-22, key 94297a14-58b0-4626-99bf-d4eb52fe08e7', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:06:05.429180Z', state: Done}
  knowledge: {entry: 94297a14-58b0-4626-99bf-d4eb52fe08e7, location: 'ConfigMap countersign-system/countersign-knowledge-22, key 94297a14-58b0-4626-99bf-d4eb52fe08e7', store: configmap}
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
    digest: sha256:8e2f920f10ec1f92871433e27b53b2fb8e4e9f08824b84bc03f30cfc167df8fa
    plannedAt: '2027-01-01T09:06:02.444795Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2919', uid: 56b76d1f-1702-452e-9b36-9130b73b0c33}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2927', uid: 7f34c6ed-565d-4fbe-9427-7e0a8ccd1573}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '2924', uid: 18028f79-330c-4c40-b9e6-a3cce90ac4bf}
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
    recoveringSince: '2027-01-01T09:06:04.768212Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 94297a14-58b0-4626-99bf-d4eb52fe08e7.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '2987', uid: 7f34c6ed-565d-4fbe-9427-7e0a8ccd1573}
      startedAt: '2027-01-01T09:06:04.634056Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 94297a14-58b0-4626-99bf-d4eb52fe08e7.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '2969', uid: 56b76d1f-1702-452e-9b36-9130b73b0c33}
      startedAt: '2027-01-01T09:06:04.701443Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:04.187249Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:04.340358Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:04.355710Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:04.495750Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:06:04.512634Z', state: Failed, step: 2}
    urlChecks: []
    writer: 37684e88850805d4
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1318
    message: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.'
    note: {cause: 'The API server rejected the change: injected.', happened: 'Step 3 of 3 failed. Rolled back: step 1, step 2.', needsAttention: false, state: All pods of 2 workloads are ready now.}
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:02.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:02.444795Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:04.030692Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'All pods of 2 workloads are ready now. Step 3 of 3 failed. Rolled back: step 1, step 2. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:06:05.403007Z', title: Failed, type: exec}
  uid: 94297a14-58b0-4626-99bf-d4eb52fe08e7
  workloads:
  - baseline:
      at: '2027-01-01T09:06:04.122100Z'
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
    - {at: '2027-01-01T09:06:04.585210Z', ready: 2}
    - {at: '2027-01-01T09:06:04.820027Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:06:04.122100Z'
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
    - {at: '2027-01-01T09:06:04.585210Z', ready: 2}
    - {at: '2027-01-01T09:06:04.821544Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:06:04.122100Z'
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
  creationTimestamp: '2027-01-01T09:06:06Z'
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
    time: '2027-01-01T09:06:08Z'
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
    time: '2027-01-01T09:06:06Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:08Z'
  name: before-2
  namespace: steps
  uid: fd439c90-a8e4-43b8-b201-e3f855f9bf21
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
    plan: sha256:23ce4731f51bac27aa9c42ef7925ec3193939480ddfd5b9f2c01aaed643aaea2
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
  approvedAt: '2027-01-01T09:06:08.091932Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:06.891455Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:08.091932Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:08.281918Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:23ce4731f51bac27aa9c42ef7925ec3193939480ddfd5b9f2c01aaed643aaea2
    plannedAt: '2027-01-01T09:06:06.891455Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '2797', uid: 437d0772-1f91-4d6c-92fe-0d24ed884d97}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '2774', uid: 3d10235e-7507-4cd2-8158-65822e67bcc9}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '2809', uid: 807ace2d-c39c-4c54-bb6d-7c5078c26cbe}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:08.281848Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:08.416746Z'}
    - {startedAt: '2027-01-01T09:06:08.431663Z', state: Started, step: 1}
    urlChecks: []
    writer: 44487f297d1963b5
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:06.891455Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:08.091932Z'
    title: Approved
    type: sign
  uid: fd439c90-a8e4-43b8-b201-e3f855f9bf21
  workloads:
  - baseline:
      at: '2027-01-01T09:06:08.222276Z'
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
      at: '2027-01-01T09:06:08.222276Z'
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
      at: '2027-01-01T09:06:08.222276Z'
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
  creationTimestamp: '2027-01-01T09:06:12Z'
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
    time: '2027-01-01T09:06:14Z'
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
    time: '2027-01-01T09:06:12Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:15Z'
  name: before-back
  namespace: steps
  uid: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375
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
    plan: sha256:404721eda10446d5fc49bbc93c988bdedcd3e868b446d34b3245c5b8b74c5095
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
  approvedAt: '2027-01-01T09:06:14.404974Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:13.006555Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:14.404974Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:14.563446Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:404721eda10446d5fc49bbc93c988bdedcd3e868b446d34b3245c5b8b74c5095
    plannedAt: '2027-01-01T09:06:13.006555Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '2865', uid: 90ce9653-08e1-4e21-85f4-2b100b509d09}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '2890', uid: 87b7fbd8-4567-4f68-a1e4-e113a4b62ecc}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '2888', uid: a5f579ea-a2e8-45d7-a28b-65380611f498}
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
        target: {apiVersion: apps/v1, executed: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3127', uid: 87b7fbd8-4567-4f68-a1e4-e113a4b62ecc}
      startedAt: '2027-01-01T09:06:14.957650Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3109', uid: 90ce9653-08e1-4e21-85f4-2b100b509d09}
      startedAt: '2027-01-01T09:06:15.028730Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:14.563329Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:14.709187Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:14.719082Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:14.846230Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:06:14.860315Z', state: Failed, step: 2}
    urlChecks: []
    writer: ea4be43b3e232be1
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:12.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:13.006555Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:14.404974Z'
    title: Approved
    type: sign
  uid: 2eb06cdb-bfb1-428a-9c33-1edfcc49b375
  workloads:
  - baseline:
      at: '2027-01-01T09:06:14.489764Z'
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
    - {at: '2027-01-01T09:06:14.907475Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:14.489764Z'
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
    - {at: '2027-01-01T09:06:14.907475Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:14.489764Z'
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
  creationTimestamp: '2027-01-01T09:06:19Z'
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
    time: '2027-01-01T09:06:21Z'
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
    time: '2027-01-01T09:06:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:52Z'
  name: observing
  namespace: steps
  uid: 3013a6a2-59fb-4150-84a1-adfb7970ee9b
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
    plan: sha256:b5f96dab97a1d72833d3e352997555ae7588a5ab34cf99282049f198e215fff4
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
  approvedAt: '2027-01-01T09:06:21.052876Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:06:19.828050Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:06:21.052876Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:06:21.563471Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:06:21.563471Z', message: 'All steps are applied. Observing until 2027-01-01T09:16:21Z. Deployment steps/observing-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: All steps are applied. Observing until 2027-01-01T09:16:21Z. Deployment steps/observing-1 has 2 of 2 pods ready.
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
    digest: sha256:b5f96dab97a1d72833d3e352997555ae7588a5ab34cf99282049f198e215fff4
    plannedAt: '2027-01-01T09:06:19.828050Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '2843', uid: dcb48e64-81db-4e30-aca1-020e89859ee9}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '2873', uid: 14e10eb4-37a6-4b12-abb8-bdda60a21db2}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '2855', uid: 7bb56cc2-701f-4223-9fa7-e6dee91845e1}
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
    observedSince: '2027-01-01T09:06:21.758552Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:21.212725Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:21.401415Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:21.407738Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:21.522419Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:06:21.529527Z', state: Succeeded, step: 2, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:06:21.756710Z'}
    urlChecks: []
    writer: df54fcd83a9f2233
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:06:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:06:19.828050Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:21.052876Z'
    title: Approved
    type: sign
  uid: 3013a6a2-59fb-4150-84a1-adfb7970ee9b
  workloads:
  - baseline:
      at: '2027-01-01T09:06:21.136111Z'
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
    - {at: '2027-01-01T09:06:21.856015Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:21.136111Z'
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
    - {at: '2027-01-01T09:06:21.856015Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:06:21.136111Z'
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
    - {at: '2027-01-01T09:06:21.856015Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:58Z'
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
    time: '2027-01-01T09:06:00Z'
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
    time: '2027-01-01T09:05:58Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:00Z'
  name: pending
  namespace: steps
  uid: 91e10b7c-374b-4d71-8e25-d899b9da0bef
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
    plan: sha256:9d17353db331bb91d0ddcbe8c49de253fcd07cdfd2a7b6c1155c55cabc727864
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
  - {lastTransitionTime: '2027-01-01T09:05:58.518607Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:58.518607Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:9d17353db331bb91d0ddcbe8c49de253fcd07cdfd2a7b6c1155c55cabc727864
    plannedAt: '2027-01-01T09:05:58.518607Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '2699', uid: 7508684c-1c78-4b92-aa51-ccaf9c95c63f}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '2729', uid: 74d5c270-3641-4d06-959c-b974343597e1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '2827', uid: 2d259a3c-2235-4786-89f2-72f7817d323f}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:05:58.518607Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:06:00.202136Z'
    title: Approvals 1/2
    type: sign
  uid: 91e10b7c-374b-4d71-8e25-d899b9da0bef
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:02:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: bdef5d48-48b2-417b-aaa4-54b3296c881c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 9ec15581-3025-4912-8eab-eff12c837a15
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: c25da635-3bbf-4381-9628-abcc80667759
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-countersign-approver-critical, namespace: held, uid: e503bc79-d101-4ee2-b4c1-9a9a7abe9863}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-countersign-approver-high, namespace: held, uid: fd75a7e2-7cd2-4d49-9ffa-f44348a45c20}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-countersign-approver-low, namespace: held, uid: 7c3e899c-8839-4f72-9453-aac00fb3a365}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-countersign-approver-medium, namespace: held, uid: d6a83f2c-0d82-4721-ae8c-2b3ee4bb3d26}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:29Z', name: test-users-countersign-gitops-signer, namespace: held, uid: 2808a43a-fe9d-4ee4-ae66-fdb7b6c31017}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-countersign-proposer, namespace: held, uid: 802c79ad-cd52-439b-8745-cb350795d6c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:29Z', name: test-users-countersign-viewer, namespace: held, uid: c030fea3-8331-4e36-9869-beeabf6f61fc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:30Z', name: test-users-view, namespace: held, uid: 770094e1-ce0a-4326-ae9e-0abb43e2bed2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 02f5443d-8640-4b5e-853a-897fb552da6c.0, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-02T09:02:36Z\t02f5443d-8640-4b5e-853a-897fb552da6c", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:02:32Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 79cb7739-ac80-48de-9b2a-25447203783d}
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
    time: '2027-01-01T09:02:32Z'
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
    time: '2027-01-01T09:02:36Z'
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
    time: '2027-01-01T09:02:37Z'
  name: web
  namespace: held
  uid: 79cb7739-ac80-48de-9b2a-25447203783d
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
  - {lastTransitionTime: '2027-01-01T09:02:32Z', lastUpdateTime: '2027-01-01T09:02:32Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:02:37Z', lastUpdateTime: '2027-01-01T09:02:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:02:34Z', generation: 2, name: hold, namespace: held, uid: 02f5443d-8640-4b5e-853a-897fb552da6c}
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
    plan: sha256:e16239bee639fc978d26e52282e262d63d0181a25090001d5bb71b84a027459f
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:02:36.698362Z'
  attempts:
  - {finishedAt: '2027-01-01T09:02:57.214704Z', startedAt: '2027-01-01T09:02:36.750413Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:02:34.900930Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:02:36.698362Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:02:36.982722Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:02:57.235980Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:02:57.235980Z', message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:07:57.307878Z', message: 'ConfigMap countersign-system/countersign-knowledge-06, key 02f5443d-8640-4b5e-853a-897fb552da6c', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    hold: {since: '2027-01-01T09:02:57.236280Z', state: Pending}
    knowledge: {since: '2027-01-01T09:02:57.254281Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:02:57.236280Z', state: Skipped}
    revert-check: {message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', since: '2027-01-01T09:07:57.307878Z', state: Done}
  helped: {answer: Unknown, at: '2027-01-01T09:07:57.248739Z', message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', reason: NotObservable}
  hold:
    message: The change is held until 2027-01-02T09:02:36Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2027-01-02T09:02:36.000000Z'
  knowledge: {entry: 02f5443d-8640-4b5e-853a-897fb552da6c, location: 'ConfigMap countersign-system/countersign-knowledge-06, key 02f5443d-8640-4b5e-853a-897fb552da6c', store: configmap}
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
    digest: sha256:e16239bee639fc978d26e52282e262d63d0181a25090001d5bb71b84a027459f
    managedBy: [Flux]
    plannedAt: '2027-01-01T09:02:34.900930Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1180', uid: 79cb7739-ac80-48de-9b2a-25447203783d}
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
    observedSince: '2027-01-01T09:02:37.161937Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:02:36.863509Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:02:37.153760Z'}
    urlChecks: []
    writer: ef67ce69c7275627
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20464
    message: 'Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.'}
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:02:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2027-01-01T09:02:34.900930Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:02:36.698362Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20464 ms. Scale Deployment held/web from 1 to 2 replicas: done; 2 of 2 replicas are available. Observed for 20s: The change is still in effect. Only readiness was checked.', status: success, time: '2027-01-01T09:02:57.235980Z', title: Executed, type: exec}
  uid: 02f5443d-8640-4b5e-853a-897fb552da6c
  workloads:
  - baseline:
      at: '2027-01-01T09:02:36.794546Z'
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
    - {at: '2027-01-01T09:03:07.275849Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:02:58Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: be35de0e-d01a-4111-b7b6-d188b38e685d
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:58Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 9ae490b8-fb77-4f18-97d3-c2b8e9ca3059
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:02:58Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: 37d767fb-d398-4053-bf6b-9162ce24f047
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: 5c4a256d-ac9b-42a6-aadd-94ce45df4a88}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: 39207676-bf35-401e-8ecb-94b23849e7c7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: cb9a6ac0-cc1f-4423-ad31-11e587b1f9aa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: b992cc16-69c9-4f69-a8ae-3bff24511538}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: eee649ef-8615-4bb4-ade4-bbadae9fb386}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: ccb8be8b-ea2c-4891-8241-6b04eed6f353}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: b0e74740-e7c4-49ed-9ac4-108c821852aa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:02:57Z', name: test-users-view, namespace: held-client-side, uid: ca214f12-d9c2-4765-9391-ba051b85470d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 29eab13e-4f50-40cc-bad4-38730752309a.1, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-02T09:03:03Z\t29eab13e-4f50-40cc-bad4-38730752309a\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2027-01-02T09:03:03Z\t29eab13e-4f50-40cc-bad4-38730752309a", countersign.dev/hold-marker.01281: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01281":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2027-01-01T09:02:59Z'
  generation: 3
  labels: {app: web, countersign.dev/held: bf09404b-2602-4f88-80f7-54a3de17e9dc}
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
    time: '2027-01-01T09:03:03Z'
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
    time: '2027-01-01T09:03:03Z'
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
    time: '2027-01-01T09:03:24Z'
  name: web
  namespace: held-client-side
  uid: bf09404b-2602-4f88-80f7-54a3de17e9dc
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
  - {lastTransitionTime: '2027-01-01T09:03:03Z', lastUpdateTime: '2027-01-01T09:03:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:02:59Z', lastUpdateTime: '2027-01-01T09:03:03Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:03:01Z', generation: 2, name: hold, namespace: held-client-side, uid: 29eab13e-4f50-40cc-bad4-38730752309a}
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
    plan: sha256:129ac0dd7f4386c8bae9a3e077c15ba1cf5d8abe81206816ea4628344bf14312
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:03:03.246718Z'
  attempts:
  - {finishedAt: '2027-01-01T09:03:24.027948Z', startedAt: '2027-01-01T09:03:03.306817Z'}
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:01.358960Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:03.246718Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:03:03.687454Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:03:24.058204Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:03:24.058204Z', message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:03:24.058583Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2027-01-01T09:03:24.058583Z', state: Pending}
    knowledge: {since: '2027-01-01T09:03:24.081689Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:03:24.058583Z', state: Skipped}
    revert-check: {since: '2027-01-01T09:03:24.058583Z', state: Pending}
  hold:
    message: The change is held until 2027-01-02T09:03:03Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2027-01-02T09:03:03.000000Z'
  knowledge: {entry: 29eab13e-4f50-40cc-bad4-38730752309a, location: 'ConfigMap countersign-system/countersign-knowledge-25, key 29eab13e-4f50-40cc-bad4-38730752309a', store: configmap}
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
    digest: sha256:129ac0dd7f4386c8bae9a3e077c15ba1cf5d8abe81206816ea4628344bf14312
    managedBy: [Argo CD]
    plannedAt: '2027-01-01T09:03:01.358960Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1256', uid: bf09404b-2602-4f88-80f7-54a3de17e9dc}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1256', uid: bf09404b-2602-4f88-80f7-54a3de17e9dc}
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
    observedSince: '2027-01-01T09:03:03.975245Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:03:03.422752Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:03:03.589500Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:03:03.601763Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:03:03.894682Z'}
    urlChecks: []
    writer: c0687c8832684843
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 20721
    message: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.'}
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2027-01-01T09:03:01.358960Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:03.246718Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 20721 ms. All 2 steps succeeded. Observed for 20s: The change is still in effect. Only readiness was checked.', status: success, time: '2027-01-01T09:03:24.058204Z', title: Executed, type: exec}
  uid: 29eab13e-4f50-40cc-bad4-38730752309a
  workloads:
  - baseline:
      at: '2027-01-01T09:03:03.397671Z'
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
    - {at: '2027-01-01T09:03:03.957640Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:03:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 1e8815d6-7fc9-4d52-82fb-74441ed102fe
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:26Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: a49197c1-2c6b-4b6e-bd00-d2d0e1c010f8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:26Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: 5b0fbfdc-752a-4d4e-b2fa-b01307ab222e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:26Z', name: countersign-relay-low, namespace: chat, uid: 0d96de84-8e22-48d3-9661-5dd97ce95ebc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:26Z', name: countersign-relay-medium, namespace: chat, uid: a77a937e-4f6b-45f3-813e-46891cc98689}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-approver-critical, namespace: chat, uid: c2e8395f-c55c-4148-92f8-0b38a42ec25b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-approver-high, namespace: chat, uid: 97419cbe-bc1d-43a2-a300-79855f2d8fcf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-approver-low, namespace: chat, uid: 3d97c286-3b7e-4f7b-9f13-125d3c68eb8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-approver-medium, namespace: chat, uid: 9f76a5a0-a51c-44cc-8e27-e0ca140b3e21}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: dcb21007-85bb-408f-bf8c-6434336ef96f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-proposer, namespace: chat, uid: 36dc1610-4610-478b-8cba-340107ef5aab}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-countersign-viewer, namespace: chat, uid: 5fbc3624-3e81-426f-99dc-b7d273f9a020}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:24Z', name: test-users-view, namespace: chat, uid: 833327f6-6783-4a6f-95ca-c2e8a1172344}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:24Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: a83ca65d-01f6-4ad3-abd4-5b326ce3d2c8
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
  - {lastTransitionTime: '2027-01-01T09:03:24Z', lastUpdateTime: '2027-01-01T09:03:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:03:24Z', lastUpdateTime: '2027-01-01T09:03:24Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:03:27Z'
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
    time: '2027-01-01T09:03:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:03:28Z'
  name: unsigned
  namespace: chat
  uid: 2a4bc1e7-56b0-44e7-902b-b32be3ab1569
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
  - {lastTransitionTime: '2027-01-01T09:03:27.977904Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:27.977904Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:f18834dcf875e2160d32b3f9f38ac3ed02b8c6d5c8390e267ded749a33f26bcf
    plannedAt: '2027-01-01T09:03:27.977904Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1370', uid: a83ca65d-01f6-4ad3-abd4-5b326ce3d2c8}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:03:27.977904Z', title: Planned, type: plan}
  uid: 2a4bc1e7-56b0-44e7-902b-b32be3ab1569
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
  creationTimestamp: '2027-01-01T09:04:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 271a7056-b083-4afb-84f6-979519d85b5b
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:09Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: be8a2a2c-58d1-4e0c-99e7-1308679e6f5c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: 946cb5c2-03a1-4ae3-9227-d4eba6f8593b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: 05ef8fd1-faa3-4dce-94b5-da08eac98aea
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-approver-critical, namespace: waits, uid: 50425fc7-13ec-410d-87a2-0b14c2b67634}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-approver-high, namespace: waits, uid: 3e6043b7-84b2-41b1-ada7-fb8cb18f0917}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-approver-low, namespace: waits, uid: 6599f2bb-10d6-4e82-9ad9-d671b19d73ec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-approver-medium, namespace: waits, uid: ce736b04-8f8b-4f98-8afa-7ee625273425}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: 83cd5aa7-de4b-4c6b-a7b6-08ad877e631d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-proposer, namespace: waits, uid: 807ed5d0-99ed-476c-9b59-a2376b99e556}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-countersign-viewer, namespace: waits, uid: 98b7e6dd-e70f-476a-bab0-0e4cc37a5211}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:05Z', name: test-users-view, namespace: waits, uid: 15858e2c-91e7-46bf-9667-7a1838e1e60e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 5e56154f-f971-4e72-bfba-aac79f7dca16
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
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: 16c9c7f1-77aa-4875-8b64-a90d459c5359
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
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: efd1eff5-9cb1-4288-a8de-d8da7803b513.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 24f07b1b-00b3-44f2-b071-c07ece67464b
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
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:06Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:04:20Z', lastUpdateTime: '2027-01-01T09:04:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: 7e25f92c-7b39-452e-b4d8-24256e921a66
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
  - {lastTransitionTime: '2027-01-01T09:04:06Z', lastUpdateTime: '2027-01-01T09:04:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:06Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5cbec0b3-3218-467b-a132-c5063fdeee49.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 0471007d-bb3c-4585-9fb9-6630f98913c0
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
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:04:15Z', lastUpdateTime: '2027-01-01T09:04:15Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:04:05Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: 8d437fe6-6214-497a-9ed9-740cea604d7e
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
  - {lastTransitionTime: '2027-01-01T09:04:06Z', lastUpdateTime: '2027-01-01T09:04:06Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:06Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:11Z'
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
    time: '2027-01-01T09:04:12Z'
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
    time: '2027-01-01T09:04:11Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:12Z'
  name: pending
  namespace: waits
  uid: cde7d17c-1353-4da7-9b0d-110888075db3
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
    plan: sha256:d118ceced87cbed8502207f0b0e6d484b96bc65cf8b377e2a2523fcd3df2d10a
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
  - {lastTransitionTime: '2027-01-01T09:04:11.313964Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:11.313964Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:d118ceced87cbed8502207f0b0e6d484b96bc65cf8b377e2a2523fcd3df2d10a
    plannedAt: '2027-01-01T09:04:11.313964Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '1772', uid: 5e56154f-f971-4e72-bfba-aac79f7dca16}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '1773', uid: 16c9c7f1-77aa-4875-8b64-a90d459c5359}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:04:11.313964Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:12.643813Z'
    title: Approvals 1/2
    type: sign
  uid: cde7d17c-1353-4da7-9b0d-110888075db3
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:17Z'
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
    time: '2027-01-01T09:04:19Z'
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
    time: '2027-01-01T09:04:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:23Z'
  name: suspended
  namespace: waits
  uid: efd1eff5-9cb1-4288-a8de-d8da7803b513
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
    plan: sha256:e7ccc2edef563d81c474a21c1a3a9841aa88e7d4a80fcec9127af1e2ef2ed088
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
  approvedAt: '2027-01-01T09:04:19.970791Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:17.910247Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:19.970791Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:20.205421Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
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
    digest: sha256:e7ccc2edef563d81c474a21c1a3a9841aa88e7d4a80fcec9127af1e2ef2ed088
    plannedAt: '2027-01-01T09:04:17.910247Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '1785', uid: 24f07b1b-00b3-44f2-b071-c07ece67464b}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '1788', uid: 7e25f92c-7b39-452e-b4d8-24256e921a66}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:04:20.205298Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:04:20.299574Z', waited: 2}
    urlChecks: []
    writer: a52269c1831e08c0
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:04:17.910247Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:19.970791Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2027-01-01T09:04:23.546411Z', title: Suspended, type: exec}
  uid: efd1eff5-9cb1-4288-a8de-d8da7803b513
  workloads:
  - baseline:
      at: '2027-01-01T09:04:20.114207Z'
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
    - {at: '2027-01-01T09:04:21.988377Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:04:20.114207Z'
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
  creationTimestamp: '2027-01-01T09:04:14Z'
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
    time: '2027-01-01T09:04:15Z'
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
    time: '2027-01-01T09:04:14Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:47Z'
  name: waiting
  namespace: waits
  uid: 5cbec0b3-3218-467b-a132-c5063fdeee49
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
    plan: sha256:523f194269e24496dc6dd826d596d1cd98cf4e00d7caf45648b34fb4ea9df882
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
  approvedAt: '2027-01-01T09:04:15.452155Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:14.085676Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:15.452155Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:15.645955Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-01T09:18:15Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-01T09:18:15Z at most. Deployment waits/waiting-1 has 2 of 2 pods ready.'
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
    digest: sha256:523f194269e24496dc6dd826d596d1cd98cf4e00d7caf45648b34fb4ea9df882
    plannedAt: '2027-01-01T09:04:14.085676Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '1782', uid: 0471007d-bb3c-4585-9fb9-6630f98913c0}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '1779', uid: 8d437fe6-6214-497a-9ed9-740cea604d7e}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:04:15.645832Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:04:15.694677Z', waitingSince: '2027-01-01T09:04:15.837945Z'}
    urlChecks: []
    writer: 2159a3a1f1dce426
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2027-01-01T09:04:14.085676Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:15.452155Z'
    title: Approved
    type: sign
  uid: 5cbec0b3-3218-467b-a132-c5063fdeee49
  workloads:
  - baseline:
      at: '2027-01-01T09:04:15.558309Z'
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
    - {at: '2027-01-01T09:04:17.372472Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:04:15.558309Z'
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
metadata: {creationTimestamp: '2027-01-01T09:04:09Z', name: pending, namespace: waits, uid: 1637546b-55d4-4a5e-bd96-3f2bc5229057}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-01T09:04:09Z', name: waiting, namespace: waits, uid: ec832f6d-7601-48bf-9ef4-4c73bd6945f9}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-01T09:04:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: dd1d4847-51bf-42ee-bf20-b05b1029e017
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: 047864cb-6c31-44e6-a090-54ae8ae96521
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: fffd4e87-5cff-4a2f-95e8-24fc13e2da8b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: a148b959-55c0-45d5-a4b7-ffb89b63b984
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:24Z', name: test-users-countersign-approver-critical, namespace: copies, uid: 1d313f36-b538-42a9-ae66-c20066f51ceb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:24Z', name: test-users-countersign-approver-high, namespace: copies, uid: ba265d83-adfb-4e07-9a2f-80ee21742f0d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:23Z', name: test-users-countersign-approver-low, namespace: copies, uid: b7ee3715-6ee1-48f2-ada4-d8fde770f58a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:24Z', name: test-users-countersign-approver-medium, namespace: copies, uid: 2230f51e-df72-4a88-b4bb-a2703e3cdbf8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:23Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: 0b92b0f8-9665-41b6-a22d-68bc9330aae3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:23Z', name: test-users-countersign-proposer, namespace: copies, uid: d43b152d-208a-477e-905b-fc7dbbaf02f0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:23Z', name: test-users-countersign-viewer, namespace: copies, uid: 5dfb17ad-422c-45a0-88a4-92dc430d2a0b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:23Z', name: test-users-view, namespace: copies, uid: 3db8043a-0dd0-47c3-82c4-b8bf310ef8d8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:24Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 9569ce28-25c3-47b6-b4a5-90ceacc39965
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
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:24Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 09f0557f-54c2-4fd7-bbc8-8998d9206064.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-01T09:04:24Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: 40114d0e-d6e3-4265-acb0-7237ef821508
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:04:35.890021Z'}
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
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:36Z', message: ReplicaSet "rolling-back-68b669d9df" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 79c05b26-d182-4167-aab1-85afaa2ed814.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-01T09:04:24Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: 481d7ad3-8a58-409a-a451-8087085c3fa0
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-01T09:04:30.374744Z'}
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
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:24Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:24Z', lastUpdateTime: '2027-01-01T09:04:30Z', message: ReplicaSet "succeeded-bf7d8cbb5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:34Z'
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
    time: '2027-01-01T09:04:35Z'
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
    time: '2027-01-01T09:04:34Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:36Z'
  name: rolling-back
  namespace: copies
  uid: 09f0557f-54c2-4fd7-bbc8-8998d9206064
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
    plan: sha256:de4f905e8ca12ffda8c16f88f05f14e6ef5c8d52a9b5f0392bbce4d313ccadbb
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
  approvedAt: '2027-01-01T09:04:35.890021Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:34.094371Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:35.890021Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:36.160033Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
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
    digest: sha256:de4f905e8ca12ffda8c16f88f05f14e6ef5c8d52a9b5f0392bbce4d313ccadbb
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-01T09:04:34.094371Z'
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
      - {after: new, before: (hidden) version 1932, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:ac0f0a8ecadb8bf0a031b51d59be6e385672ff073240b4045eb743877b44a94e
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
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '1932', uid: 3a542db1-bc32-462b-992d-cb01f5e5c766}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-09f0557f-54c2-4fd7-bbc8-8998d9206064-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '2022', uid: 40114d0e-d6e3-4265-acb0-7237ef821508}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '1924', uid: 9569ce28-25c3-47b6-b4a5-90ceacc39965}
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
        target: {apiVersion: v1, executed: 09f0557f-54c2-4fd7-bbc8-8998d9206064.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2033', uid: 3a542db1-bc32-462b-992d-cb01f5e5c766}
      startedAt: '2027-01-01T09:04:36.708806Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 118d87b8-0f31-4838-8134-b8650c440d99, startedAt: '2027-01-01T09:04:36.159957Z', state: Succeeded, step: 0, verifyingSince: '2027-01-01T09:04:36.305183Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:04:36.336416Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:04:36.530508Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:04:36.568507Z', state: Failed, step: 2}
    urlChecks: []
    writer: 69405a5bf672312f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:04:34.094371Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:35.890021Z'
    title: Approved
    type: sign
  uid: 09f0557f-54c2-4fd7-bbc8-8998d9206064
  workloads:
  - baseline:
      at: '2027-01-01T09:04:36.079874Z'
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
      at: '2027-01-01T09:04:36.079874Z'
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
metadata: {creationTimestamp: '2027-01-01T09:04:29Z', generation: 2, name: succeeded, namespace: copies, uid: 79c05b26-d182-4167-aab1-85afaa2ed814}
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
    plan: sha256:3af0d2ea7b5d9e1aba91f88ef0a91a48059eb9eb9f6156a03c5ff0899ff23826
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:04:30.374744Z'
  attempts:
  - {finishedAt: '2027-01-01T09:04:31.911119Z', startedAt: '2027-01-01T09:04:30.397127Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:29.041323Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:30.374744Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:30.698065Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:04:31.933551Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-01T09:04:31.933551Z', message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:04:31.955593Z', message: 'ConfigMap countersign-system/countersign-knowledge-03, key 79c05b26-d182-4167-aab1-85afaa2ed814', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:04:31.955593Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:04:31.934784Z', state: Skipped}
  knowledge: {entry: 79c05b26-d182-4167-aab1-85afaa2ed814, location: 'ConfigMap countersign-system/countersign-knowledge-03, key 79c05b26-d182-4167-aab1-85afaa2ed814', store: configmap}
  message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-08T09:04:31.933551Z'}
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
    digest: sha256:3af0d2ea7b5d9e1aba91f88ef0a91a48059eb9eb9f6156a03c5ff0899ff23826
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-01T09:04:29.041323Z'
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
      - {after: new, before: (hidden) version 1931, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:3c4bea0858e1bd3094c58df45ac036749a917ac5bcb930097a58bc6efd2e9605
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
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '1931', uid: 864f5c15-f197-4e86-8c8d-9863538bd33a}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-79c05b26-d182-4167-aab1-85afaa2ed814-1}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '1956', uid: 481d7ad3-8a58-409a-a451-8087085c3fa0}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2027-01-01T09:04:30.845889Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: fab14884-2b2d-4655-8095-7049b6cc4177, startedAt: '2027-01-01T09:04:30.517428Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:04:30.624663Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:04:30.651245Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:04:30.816491Z'}
    urlChecks: []
    writer: 450fb0812e01baa1
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1514
    message: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'
    note: {needsAttention: false, state: 'All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.'}
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2027-01-01T09:04:29.041323Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:30.374744Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1514 ms. All 2 steps succeeded. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request. Only readiness was checked.', status: success, time: '2027-01-01T09:04:31.933551Z', title: Executed, type: exec}
  uid: 79c05b26-d182-4167-aab1-85afaa2ed814
  workloads:
  - baseline:
      at: '2027-01-01T09:04:30.477529Z'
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
  creationTimestamp: '2027-01-01T09:04:36Z'
  name: countersign-09f0557f-54c2-4fd7-bbc8-8998d9206064-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 09f0557f-54c2-4fd7-bbc8-8998d9206064}
  uid: 118d87b8-0f31-4838-8134-b8650c440d99
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-01T09:04:30Z'
  name: countersign-79c05b26-d182-4167-aab1-85afaa2ed814-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 79c05b26-d182-4167-aab1-85afaa2ed814}
  uid: fab14884-2b2d-4655-8095-7049b6cc4177
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 09f0557f-54c2-4fd7-bbc8-8998d9206064.0}
  creationTimestamp: '2027-01-01T09:04:27Z'
  name: rolling-back
  namespace: copies
  uid: 3a542db1-bc32-462b-992d-cb01f5e5c766
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 79c05b26-d182-4167-aab1-85afaa2ed814.0}
  creationTimestamp: '2027-01-01T09:04:27Z'
  name: succeeded
  namespace: copies
  uid: 864f5c15-f197-4e86-8c8d-9863538bd33a
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-01T09:04:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 3bb8b68c-5752-4f74-8f08-1de3ddf7fa2b
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: b6f1d900-f8e0-4ffc-bec6-f9bcba767930
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: 75c414d1-db0e-4f22-8436-4e1ba9e320ea
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: 548ee73c-7bcf-46e8-8466-75ee92f511a7
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-approver-critical, namespace: checks, uid: 5ca3b29a-94f7-4709-99eb-06993d611eb9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-approver-high, namespace: checks, uid: 65b1c0f1-ec7a-4c6f-af9c-5d652f883156}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-approver-low, namespace: checks, uid: a2606045-5d4e-4cb0-992e-75a703a6690d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-approver-medium, namespace: checks, uid: 7126b190-de8e-4202-aab9-3a99dc229dc0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: 2f56ed87-311a-46e4-9443-f05d0d890e86}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-proposer, namespace: checks, uid: 9b9eeb51-05fa-4888-a075-dc7cbde74ee3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-countersign-viewer, namespace: checks, uid: d6b77f22-19a8-4576-a69b-26d25becfd29}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:36Z', name: test-users-view, namespace: checks, uid: ed7cba94-bedd-4fa6-8697-3a86381a9b22}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:36Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: 6f6ba9d1-0cec-41c8-a117-f9ba5d8f0fa7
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
  - {lastTransitionTime: '2027-01-01T09:04:37Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:37Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:04:36Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: 2ff06533-4e83-4039-b5de-70f835650f6e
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
  - {lastTransitionTime: '2027-01-01T09:04:37Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:36Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f5793470-8f41-4a24-93e4-6bbe25b8a38a.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:36Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: eef3e12f-4a84-4110-9da0-3084461bbec8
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
  - {lastTransitionTime: '2027-01-01T09:04:37Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:04:52Z', lastUpdateTime: '2027-01-01T09:04:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:04:36Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: 17aea588-5b47-434e-87a9-bd64322f6847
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
  - {lastTransitionTime: '2027-01-01T09:04:37Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:36Z', lastUpdateTime: '2027-01-01T09:04:37Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:50Z'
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
    time: '2027-01-01T09:04:52Z'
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
    time: '2027-01-01T09:04:50Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:24Z'
  name: between
  namespace: checks
  uid: f5793470-8f41-4a24-93e4-6bbe25b8a38a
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
    plan: sha256:43a9e83d17d8acaea034a655ef57c7b7b1aa84f27c75769874eb9eb44c34b1fb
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
  approvedAt: '2027-01-01T09:04:52.074501Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:50.685166Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:52.074501Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:52.274854Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-01T09:18:52Z at most. Deployment checks/first has 2 of 2 pods ready.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-01T09:18:52Z at most. Deployment checks/first has 2 of 2 pods ready.'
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
    digest: sha256:43a9e83d17d8acaea034a655ef57c7b7b1aa84f27c75769874eb9eb44c34b1fb
    plannedAt: '2027-01-01T09:04:50.685166Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '2127', uid: eef3e12f-4a84-4110-9da0-3084461bbec8}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '2126', uid: 6f6ba9d1-0cec-41c8-a117-f9ba5d8f0fa7}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:04:52.274784Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-01T09:04:52.389699Z', waitingSince: '2027-01-01T09:04:52.712634Z'}
    urlChecks: []
    writer: 404eede68fbe6126
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:50.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:04:50.685166Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:52.074501Z'
    title: Approved
    type: sign
  uid: f5793470-8f41-4a24-93e4-6bbe25b8a38a
  workloads:
  - baseline:
      at: '2027-01-01T09:04:52.202708Z'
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
    - {at: '2027-01-01T09:04:54.321873Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:04:52.202708Z'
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
  creationTimestamp: '2027-01-01T09:04:45Z'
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
    time: '2027-01-01T09:04:46Z'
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
    time: '2027-01-01T09:04:45Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:46Z'
  name: checking
  namespace: checks
  uid: 4cefb070-c6b0-47e1-85df-e3444a13241b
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
    plan: sha256:34f8bcf05194520fadc9fe4b662c489f7355f06dda86e7d62258d026623a9202
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:04:46.546878Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:45.243378Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:46.546878Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2027-01-01T09:18:46Z at most.'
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
    digest: sha256:34f8bcf05194520fadc9fe4b662c489f7355f06dda86e7d62258d026623a9202
    plannedAt: '2027-01-01T09:04:45.243378Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '2125', uid: 2ff06533-4e83-4039-b5de-70f835650f6e}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:45.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-01T09:04:45.243378Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:46.546878Z'
    title: Approved
    type: sign
  uid: 4cefb070-c6b0-47e1-85df-e3444a13241b
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:42Z'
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
    time: '2027-01-01T09:04:43Z'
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
    time: '2027-01-01T09:04:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:43Z'
  name: pending
  namespace: checks
  uid: 5bec9ef1-e07e-422c-b011-a8c613ea5a91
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
    plan: sha256:146233101ffa9e32922450218b74b59050fcd2c6397adf62e2820f1d755a686d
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
  - {lastTransitionTime: '2027-01-01T09:04:42.354341Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:42.354341Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:146233101ffa9e32922450218b74b59050fcd2c6397adf62e2820f1d755a686d
    plannedAt: '2027-01-01T09:04:42.354341Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '2122', uid: 17aea588-5b47-434e-87a9-bd64322f6847}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-01T09:04:42.354341Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:43.821462Z'
    title: Approvals 1/2
    type: sign
  uid: 5bec9ef1-e07e-422c-b011-a8c613ea5a91
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2027-01-01T09:05:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: ae5c0a0d-5c7c-4962-95fb-ced92113e3e3
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:05:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: 62659570-6f95-4562-a7ac-f7ec3a4349a8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:05:43Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: 519f4c1f-fa85-43cc-8846-556dd517fb14
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: 75119c2c-75b3-48d7-81a1-141d244ab0ba}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-approver-high, namespace: baselines, uid: cb42f98b-0719-4e4e-aeab-7130860ec6af}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-approver-low, namespace: baselines, uid: 31bf044b-9330-4c96-bd2b-5b0a94322d0d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: ed8e8b79-f3f9-46d7-b7e2-5cbf7c96548a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: f37333ef-a86e-4339-96f3-391df5bdb997}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-proposer, namespace: baselines, uid: 4c0c22b6-f600-4feb-9bfa-a8488ffdbc03}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-countersign-viewer, namespace: baselines, uid: ea52bcd9-3c75-498e-a912-af772980346f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:05:41Z', name: test-users-view, namespace: baselines, uid: 3cdac326-f46f-4203-b12b-2d86f98b180b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1ae97545-5ccb-4277-9546-5d44773f6b15.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:05:41Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: d286ebc1-0932-4165-8d3c-fc7145002fcc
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
  - {lastTransitionTime: '2027-01-01T09:05:41Z', lastUpdateTime: '2027-01-01T09:05:41Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 369c4cf1-6bf1-4edd-9018-b2cfafcea72d.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:05:44Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: 94e9cd44-35ad-4e51-b8d9-64b85d1976a4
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
  - {lastTransitionTime: '2027-01-01T09:05:47Z', lastUpdateTime: '2027-01-01T09:05:47Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:44Z', lastUpdateTime: '2027-01-01T09:05:47Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:05:41Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: 658a61cf-2d23-48c6-9219-000444e905a4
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
  - {lastTransitionTime: '2027-01-01T09:05:41Z', lastUpdateTime: '2027-01-01T09:05:41Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:41Z', lastUpdateTime: '2027-01-01T09:05:41Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1ae97545-5ccb-4277-9546-5d44773f6b15.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-01T09:05:48Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: 2c73f1bb-ee7e-434c-a07b-d096a7bf17a2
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
  - {lastTransitionTime: '2027-01-01T09:05:51Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:05:48Z', lastUpdateTime: '2027-01-01T09:05:51Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:46Z'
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
    time: '2027-01-01T09:05:47Z'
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
    time: '2027-01-01T09:05:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:18Z'
  name: observing
  namespace: baselines
  uid: 369c4cf1-6bf1-4edd-9018-b2cfafcea72d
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
    plan: sha256:61e32be2ed90055d38712e688c6731deda913e755d61f4a540636db3bddbba54
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:05:47.686464Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:46.406368Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:47.686464Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:47.822472Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:05:47.822472Z', message: 'Applied. Observing until 2027-01-01T09:15:47Z. Deployment baselines/observing has 1 of 1 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:15:47Z. Deployment baselines/observing has 1 of 1 pods ready.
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
    digest: sha256:61e32be2ed90055d38712e688c6731deda913e755d61f4a540636db3bddbba54
    plannedAt: '2027-01-01T09:05:46.406368Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '2535', uid: 94e9cd44-35ad-4e51-b8d9-64b85d1976a4}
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
    observedSince: '2027-01-01T09:05:47.969379Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:05:47.776025Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:05:47.966336Z'}
    urlChecks: []
    writer: 69954ce00b736252
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2027-01-01T09:05:46.406368Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:05:47.686464Z'
    title: Approved
    type: sign
  uid: 369c4cf1-6bf1-4edd-9018-b2cfafcea72d
  workloads:
  - baseline:
      at: '2027-01-01T09:05:47.739624Z'
      desired: 1
      failingPods: [observing-cb5b94c89-rr4pp]
      fault: Unschedulable
      idleNeighbors: e85ced5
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
    - {at: '2027-01-01T09:05:48.009804Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:49Z'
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
    time: '2027-01-01T09:05:50Z'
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
    time: '2027-01-01T09:05:49Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:51Z'
  name: weighing
  namespace: baselines
  uid: 1ae97545-5ccb-4277-9546-5d44773f6b15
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
    plan: sha256:6d7055600f848fac9e299a6d4a2f435cd54d2d5531259a2d7181f3930834efc9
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
  approvedAt: '2027-01-01T09:05:50.713403Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:49.563324Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:50.713403Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:51.015256Z', message: A failure has occurred. Checking whether the change has helped before rolling it back. Deployment baselines/healthy has 2 of 2 pods ready., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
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
    digest: sha256:6d7055600f848fac9e299a6d4a2f435cd54d2d5531259a2d7181f3930834efc9
    plannedAt: '2027-01-01T09:05:49.563324Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '2514', uid: d286ebc1-0932-4165-8d3c-fc7145002fcc}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '2581', uid: 2c73f1bb-ee7e-434c-a07b-d096a7bf17a2}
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
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '2516', uid: 658a61cf-2d23-48c6-9219-000444e905a4}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:51.015188Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:51.164782Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-01T09:05:51.200285Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-01T09:05:51.419636Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-01T09:05:51.425996Z', state: Failed, step: 2}
    urlChecks: []
    writer: b1cc50858436040f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:49.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-01T09:05:49.563324Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:05:50.713403Z'
    title: Approved
    type: sign
  uid: 1ae97545-5ccb-4277-9546-5d44773f6b15
  workloads:
  - baseline:
      at: '2027-01-01T09:05:50.946011Z'
      desired: 1
      failingPods: []
      idleNeighbors: 15073c6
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
    - {at: '2027-01-01T09:05:51.465949Z', ready: 2}
  - baseline:
      at: '2027-01-01T09:05:50.946011Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-j2h5t]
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
    - {at: '2027-01-01T09:05:51.465949Z', ready: 1}
  - baseline:
      at: '2027-01-01T09:05:50.946011Z'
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
  creationTimestamp: '2027-01-01T09:04:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: tests
  uid: 007e64aa-385b-4cd2-9dee-0021e062ad6f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:57Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: tests
  uid: f0d0a23c-8451-4c7c-be29-a251768e52e0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:57Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-pods
  namespace: tests
  uid: e58d43c4-6eff-4abd-ab68-2938003959c7
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-pods}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: tests
  uid: 034590fa-bbe8-4de8-b3ed-99e60120c70a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:04:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: tests
  uid: 10f0bef3-8d23-4648-93ad-db2bd4e67102
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-approver-critical, namespace: tests, uid: 46c3f083-ceeb-427e-b1c8-23298002f58b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-approver-high, namespace: tests, uid: 7934d2f8-81b5-4aee-a0bd-ce29fc471632}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-approver-low, namespace: tests, uid: 5ed7dfc7-7380-42c1-8caa-6d7488a0b1a2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-approver-medium, namespace: tests, uid: 24e6487c-ea09-46bd-bfe7-f33078272fdd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-gitops-signer, namespace: tests, uid: 417249bb-8655-4f36-8d43-237cf7cc1fdd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-proposer, namespace: tests, uid: 7a8e76ac-bc21-4e41-8ac7-0413a5a52386}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-countersign-viewer, namespace: tests, uid: 603602e8-a855-43b1-9633-3859eb84de2d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:04:52Z', name: test-users-view, namespace: tests, uid: 12540575-a41d-42ae-94ec-674fb0b2d96b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 693646bf-18c1-4ae8-a2cf-7c7d2875c931.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:52Z'
  generation: 2
  labels: {app: created}
  name: created
  namespace: tests
  uid: 833d3d2f-3aba-4e86-8493-e742027cf0df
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
  - {lastTransitionTime: '2027-01-01T09:04:52Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "created-7b9b9b5bd8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:05Z', lastUpdateTime: '2027-01-01T09:05:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9aa8f43d-ee28-4b26-9dfd-bdaf7c0d02af.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:53Z'
  generation: 2
  labels: {app: exited}
  name: exited
  namespace: tests
  uid: 95a99409-16f8-4f8e-ac3f-1ee33252ff7a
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "exited-84c67d7949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:17Z', lastUpdateTime: '2027-01-01T09:05:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 6d2f84c5-fef3-4210-81b6-988c3960bb52.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:53Z'
  generation: 2
  labels: {app: failing}
  name: failing
  namespace: tests
  uid: 815f299f-e2f0-4841-a42a-091d1075161f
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "failing-7bc8df8df6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:35Z', lastUpdateTime: '2027-01-01T09:05:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: bf1e4a70-0679-4efc-88dc-cfdffa548624.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:53Z'
  generation: 2
  labels: {app: gated}
  name: gated
  namespace: tests
  uid: 53f60052-6e7d-4f5e-9550-56f6166cf0b8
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "gated-679d48785c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:08Z', lastUpdateTime: '2027-01-01T09:05:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ec0690fe-f618-4c6e-9442-44e680d48b19.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:04:53Z'
  generation: 2
  labels: {app: passing}
  name: passing
  namespace: tests
  uid: 80c37853-0bc3-4e0d-b7a5-706729a405fa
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "passing-865fd46b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:05:26Z', lastUpdateTime: '2027-01-01T09:05:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:04:52Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: tests
  uid: 0628c2f4-adf0-4522-9650-6c403ff441d9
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:52Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:04:53Z'
  generation: 1
  labels: {app: timeout}
  name: timeout
  namespace: tests
  uid: abaae19a-c936-479b-831a-9dab39f9bca7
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
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:04:53Z', lastUpdateTime: '2027-01-01T09:04:53Z', message: ReplicaSet "timeout-bc5d6f47" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:04Z'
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
    time: '2027-01-01T09:05:05Z'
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
    time: '2027-01-01T09:05:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:05Z'
  name: created
  namespace: tests
  uid: 693646bf-18c1-4ae8-a2cf-7c7d2875c931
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
    plan: sha256:1d292c45d60aeddd84ece85a9fc82d710c9c91c3fa4aa155d331854212cc6a0d
    signer: carol
  steps:
  - {action: kubectl scale deployment/created --replicas=2}
  - {action: 'kubectl run created --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:05:05.685979Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:04.468542Z', message: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:05.685979Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:05.775083Z', message: 'Step 2 of 2: Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 2: Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.'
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
      unknown: the effect of Pod tests/created-182b9 on pods and their traffic
      workloads: []
    digest: sha256:1d292c45d60aeddd84ece85a9fc82d710c9c91c3fa4aa155d331854212cc6a0d
    plannedAt: '2027-01-01T09:05:04.468542Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: created, namespace: tests, resourceVersion: '2268', uid: 833d3d2f-3aba-4e86-8493-e742027cf0df}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/created-182b9, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "created"}, "name": "created-182b9", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "created", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: created-182b9, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: created-182b9, namespace: tests}
    summary: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/created: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:05.775010Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:05.921025Z'}
    - {startedAt: '2027-01-01T09:05:05.927613Z', state: Started, step: 1}
    urlChecks: []
    writer: b82e366740635cd5
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/created, Pod/created-182b9
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-182b9 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:04.468542Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:05.685979Z'
    title: Approved
    type: sign
  uid: 693646bf-18c1-4ae8-a2cf-7c7d2875c931
  workloads:
  - baseline:
      at: '2027-01-01T09:05:05.750040Z'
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
  creationTimestamp: '2027-01-01T09:05:15Z'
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
    time: '2027-01-01T09:05:16Z'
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
    time: '2027-01-01T09:05:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:23Z'
  name: exited
  namespace: tests
  uid: 9aa8f43d-ee28-4b26-9dfd-bdaf7c0d02af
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
    plan: sha256:6bac8f143d3615e8df56ae92eb94989ea08f0a5f5f423a3bbd4e10959a27a9d6
    signer: carol
  steps:
  - {action: kubectl scale deployment/exited --replicas=2}
  - {action: 'kubectl run exited --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:05:16.968020Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:15.649324Z', message: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c456e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:16.968020Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:17.441395Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:05:17.441395Z', message: 'Step 2 of 2: applied; deleting its pod.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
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
      unknown: the effect of Pod tests/exited-c456e on pods and their traffic
      workloads: []
    digest: sha256:6bac8f143d3615e8df56ae92eb94989ea08f0a5f5f423a3bbd4e10959a27a9d6
    plannedAt: '2027-01-01T09:05:15.649324Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: exited, namespace: tests, resourceVersion: '2284', uid: 95a99409-16f8-4f8e-ac3f-1ee33252ff7a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/exited-c456e, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "exited"}, "name": "exited-c456e", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "exited", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: exited-c456e, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/exited-c456e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: exited-c456e, namespace: tests}
    summary: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c456e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    output: '(its log cannot be read: pods "exited-c456e" is forbidden: User "system:serviceaccount:tests:countersign-executor" cannot get resource "pods/log" in API group "" in the namespace "tests")'
    podSpecs: {Deployment tests/exited: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:17.126884Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:17.346211Z'}
    - {changed: true, message: the test passed, startedAt: '2027-01-01T09:05:17.364746Z', state: Succeeded, step: 1, uid: e7910c88-c2a5-4c28-b948-40867c567efe, verified: true, verifyingSince: '2027-01-01T09:05:17.441325Z'}
    urlChecks: []
    writer: a4b80ef1c54771c9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/exited, Pod/exited-c456e
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:15.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c456e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:15.649324Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:16.968020Z'
    title: Approved
    type: sign
  uid: 9aa8f43d-ee28-4b26-9dfd-bdaf7c0d02af
  workloads:
  - baseline:
      at: '2027-01-01T09:05:17.068187Z'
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
    - {at: '2027-01-01T09:05:18.966011Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:33Z'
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
    time: '2027-01-01T09:05:35Z'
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
    time: '2027-01-01T09:05:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:13Z'
  name: failing
  namespace: tests
  uid: 6d2f84c5-fef3-4210-81b6-988c3960bb52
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
    plan: sha256:171aac8fde05bb3c7ac90e19d3d3b8a234e51d6dc7dcf9e684c8307d59917f5d
    signer: carol
  steps:
  - {action: kubectl scale deployment/failing --replicas=2}
  - {action: 'kubectl run failing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:05:35.576897Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:33.726633Z', message: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-8ebad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:35.576897Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:36.035047Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:05:36.035047Z', message: 'Step 2 of 2: applied; the test is running. Pod failing-8ebad: not ready. Deployment tests/failing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod failing-8ebad: not ready. Deployment tests/failing has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/failing-8ebad on pods and their traffic
      workloads: []
    digest: sha256:171aac8fde05bb3c7ac90e19d3d3b8a234e51d6dc7dcf9e684c8307d59917f5d
    plannedAt: '2027-01-01T09:05:33.726633Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: failing, namespace: tests, resourceVersion: '2283', uid: 815f299f-e2f0-4841-a42a-091d1075161f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/failing-8ebad, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "failing"}, "name": "failing-8ebad", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "failing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: failing-8ebad, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/failing-8ebad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: failing-8ebad, namespace: tests}
    summary: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-8ebad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/failing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:35.779861Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:35.979007Z'}
    - {changed: true, startedAt: '2027-01-01T09:05:35.992121Z', state: Applied, step: 1, uid: f3cdad54-f9fa-45cf-adab-753134915ed3, verifyingSince: '2027-01-01T09:05:36.034997Z'}
    urlChecks: []
    writer: de2147c17d784982
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/failing, Pod/failing-8ebad
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-8ebad once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:33.726633Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:35.576897Z'
    title: Approved
    type: sign
  uid: 6d2f84c5-fef3-4210-81b6-988c3960bb52
  workloads:
  - baseline:
      at: '2027-01-01T09:05:35.693744Z'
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
    - {at: '2027-01-01T09:05:37.560682Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:07Z'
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
    time: '2027-01-01T09:05:08Z'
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
    time: '2027-01-01T09:05:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:41Z'
  name: gated
  namespace: tests
  uid: bf1e4a70-0679-4efc-88dc-cfdffa548624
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
    plan: sha256:fd6a8b74974af553943d8dfd2bdf287ce94c9942d96c6802b5999ce601ec44fd
    signer: carol
  steps:
  - {action: kubectl scale deployment/gated --replicas=2}
  - {action: 'kubectl run gated --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:05:08.630743Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:07.334285Z', message: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-a3513 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:08.630743Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:09.030674Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:05:09.030674Z', message: 'Step 2 of 2: applied; . Pod gated-a3513: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; . Pod gated-a3513: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates. Deployment tests/gated has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/gated-a3513 on pods and their traffic
      workloads: []
    digest: sha256:fd6a8b74974af553943d8dfd2bdf287ce94c9942d96c6802b5999ce601ec44fd
    plannedAt: '2027-01-01T09:05:07.334285Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: gated, namespace: tests, resourceVersion: '2257', uid: 53f60052-6e7d-4f5e-9550-56f6166cf0b8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/gated-a3513, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "gated"}, "name": "gated-a3513", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "gated", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: gated-a3513, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/gated-a3513 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: gated-a3513, namespace: tests}
    summary: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-a3513 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/gated: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:08.752480Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:08.935116Z'}
    - {changed: true, startedAt: '2027-01-01T09:05:08.947215Z', state: Applied, step: 1, uid: 8edfc923-8e47-4fbe-a78a-5d4c5f211e74, verifyingSince: '2027-01-01T09:05:09.028006Z'}
    urlChecks: []
    writer: 66e1da29acd86665
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/gated, Pod/gated-a3513
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:07.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-a3513 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:07.334285Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:08.630743Z'
    title: Approved
    type: sign
  uid: bf1e4a70-0679-4efc-88dc-cfdffa548624
  workloads:
  - baseline:
      at: '2027-01-01T09:05:08.700752Z'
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
    - {at: '2027-01-01T09:05:10.567856Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:25Z'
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
    time: '2027-01-01T09:05:26Z'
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
    time: '2027-01-01T09:05:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:06:03Z'
  name: passing
  namespace: tests
  uid: ec0690fe-f618-4c6e-9442-44e680d48b19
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
    plan: sha256:cbc431fb23b600b86c9df18c5a792de106246104a57f9516c4ca65bb7149232b
    signer: carol
  steps:
  - {action: kubectl scale deployment/passing --replicas=2}
  - {action: 'kubectl run passing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-01T09:05:26.382708Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:05:25.146963Z', message: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-8f896 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:26.382708Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:05:26.770559Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:05:26.770559Z', message: 'Step 2 of 2: applied; the test is running. Pod passing-8f896: not ready. Deployment tests/passing has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod passing-8f896: not ready. Deployment tests/passing has 2 of 2 pods ready.'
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
      unknown: the effect of Pod tests/passing-8f896 on pods and their traffic
      workloads: []
    digest: sha256:cbc431fb23b600b86c9df18c5a792de106246104a57f9516c4ca65bb7149232b
    plannedAt: '2027-01-01T09:05:25.146963Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: passing, namespace: tests, resourceVersion: '2279', uid: 80c37853-0bc3-4e0d-b7a5-706729a405fa}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/passing-8f896, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "passing"}, "name": "passing-8f896", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "passing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: passing-8f896, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/passing-8f896 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: passing-8f896, namespace: tests}
    summary: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-8f896 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/passing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:05:26.514881Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:05:26.674911Z'}
    - {changed: true, startedAt: '2027-01-01T09:05:26.693523Z', state: Applied, step: 1, uid: 424092f9-ee58-4cc7-9cd8-de244de9ed8c, verifyingSince: '2027-01-01T09:05:26.770505Z'}
    urlChecks: []
    writer: 836e57a0d7cf9448
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/passing, Pod/passing-8f896
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-8f896 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:25.146963Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:26.382708Z'
    title: Approved
    type: sign
  uid: ec0690fe-f618-4c6e-9442-44e680d48b19
  workloads:
  - baseline:
      at: '2027-01-01T09:05:26.467007Z'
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
    - {at: '2027-01-01T09:05:28.292727Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:05:01Z'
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
    time: '2027-01-01T09:05:02Z'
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
    time: '2027-01-01T09:05:01Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:03Z'
  name: pending
  namespace: tests
  uid: 00d1c4b5-d842-4af4-b17f-6795dc2a530d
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
    plan: sha256:f7de8401813997df79e243eac3e85266f4a0760c9bb9bbaf8484a73b364c8b8b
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
  - {lastTransitionTime: '2027-01-01T09:05:01.699116Z', message: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-a9534 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:05:01.699116Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
      unknown: the effect of Pod tests/pending-a9534 on pods and their traffic
      workloads: []
    digest: sha256:f7de8401813997df79e243eac3e85266f4a0760c9bb9bbaf8484a73b364c8b8b
    plannedAt: '2027-01-01T09:05:01.699116Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: tests, resourceVersion: '2272', uid: 0628c2f4-adf0-4522-9650-6c403ff441d9}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/pending-a9534, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "pending"}, "name": "pending-a9534", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "pending", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: pending-a9534, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/pending-a9534 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: pending-a9534, namespace: tests}
    summary: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-a9534 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending, Pod/pending-a9534
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:05:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-a9534 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-01T09:05:01.699116Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:03.009164Z'
    title: Approvals 1/2
    type: sign
  uid: 00d1c4b5-d842-4af4-b17f-6795dc2a530d
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:58Z'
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
    time: '2027-01-01T09:05:00Z'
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
    time: '2027-01-01T09:04:58Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:05:00Z'
  name: timeout
  namespace: tests
  uid: 9fcf1e31-b48b-4524-8773-004af0a65678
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
    plan: sha256:450080cca320f2fe10c5d270b75bf85e112b637297f547a318dfe8f31d8693f0
    signer: carol
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads]
    names: sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:58.815989Z', message: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:58.815989Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:450080cca320f2fe10c5d270b75bf85e112b637297f547a318dfe8f31d8693f0
    plannedAt: '2027-01-01T09:04:58.815989Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: timeout, namespace: tests, resourceVersion: '2285', uid: abaae19a-c936-479b-831a-9dab39f9bca7}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, status: success, time: '2027-01-01T09:04:58.815989Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-01T09:05:00.142905Z'
    title: Approvals 1/2
    type: sign
  uid: 9fcf1e31-b48b-4524-8773-004af0a65678
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:03:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: urls
  uid: 0eb47b41-79f8-4566-b80a-68af864def32
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: urls
  uid: 8febfc0b-bb43-4928-9ba1-0acca57a3797
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:39Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: urls
  uid: d08f6c12-9fb3-478e-ae4f-5c1c31dad807
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-approver-critical, namespace: urls, uid: b403c071-e4b7-4ee2-87cc-4525d0803f01}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-approver-high, namespace: urls, uid: 93139cc8-a50d-486c-b8d6-401cba59104e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-approver-low, namespace: urls, uid: 4c067b0a-ff2b-405b-bc52-7d1e0e8bae79}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-approver-medium, namespace: urls, uid: 0e8400c4-4cfc-4dca-84f0-68833a660b66}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-gitops-signer, namespace: urls, uid: 676e8b05-ece1-4655-9198-2bae27ec315f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-proposer, namespace: urls, uid: 5c1ccc91-a656-4647-a1f5-85d691f6bead}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-countersign-viewer, namespace: urls, uid: 8af18165-e30a-453a-a42d-3975e22cf1de}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:37Z', name: test-users-view, namespace: urls, uid: 7cc237cf-022c-4be3-b10d-81852f6d91a0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: faa2ce89-4874-4c9f-84be-2ffa642f4a8e.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: urls
  uid: 6d66ab16-4ecf-4e90-a144-0b939e294e4f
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
  - {lastTransitionTime: '2027-01-01T09:03:37Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:03:56Z', lastUpdateTime: '2027-01-01T09:03:56Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 4d66c427-8ef3-414c-a92c-263043036356.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: urls
  uid: 3ba47042-4a78-4036-bf16-855ca31d791d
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
  - {lastTransitionTime: '2027-01-01T09:03:37Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:03:52Z', lastUpdateTime: '2027-01-01T09:03:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 69239866-4cac-4b98-a5f8-802cf5315eae.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 2
  labels: {app: kept}
  name: kept
  namespace: urls
  uid: c06ed5fc-9dd6-4673-849c-dc668508c403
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
  - {lastTransitionTime: '2027-01-01T09:03:37Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: ReplicaSet "kept-79fc6ff856" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:04:00Z', lastUpdateTime: '2027-01-01T09:04:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: urls
  uid: 86b68ac7-aee8-4881-9486-08a8508d5e49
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
  - {lastTransitionTime: '2027-01-01T09:03:38Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:03:37Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 1
  labels: {app: stated}
  name: stated
  namespace: urls
  uid: 5611dd33-f193-4116-8861-da2934dae3c7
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
  - {lastTransitionTime: '2027-01-01T09:03:38Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:03:37Z', lastUpdateTime: '2027-01-01T09:03:38Z', message: ReplicaSet "stated-5bb5d44dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:03:54Z'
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
    time: '2027-01-01T09:03:56Z'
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
    time: '2027-01-01T09:03:54Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:27Z'
  name: harmful
  namespace: urls
  uid: faa2ce89-4874-4c9f-84be-2ffa642f4a8e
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
    plan: sha256:618ccf290464d5c35fc1a588bb9e91f95debe52600db3cdc5a2bd75c8067f0ea
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:03:56.075480Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:54.238435Z', message: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:56.075480Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:03:56.533202Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:03:56.533202Z', message: 'Applied. Observing until 2027-01-01T09:13:56Z. Deployment urls/harmful has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:13:56Z. Deployment urls/harmful has 2 of 2 pods ready.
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
    digest: sha256:618ccf290464d5c35fc1a588bb9e91f95debe52600db3cdc5a2bd75c8067f0ea
    plannedAt: '2027-01-01T09:03:54.238435Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: urls, resourceVersion: '1512', uid: 6d66ab16-4ecf-4e90-a144-0b939e294e4f}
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
    observedSince: '2027-01-01T09:03:56.684674Z'
    podSpecs: {Deployment urls/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:03:56.479678Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:03:56.666463Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:03:56.383781Z', failures: 0}
      - {at: '2027-01-01T09:04:01.409013Z', failures: 0}
    writer: ec535aa247758332
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:54.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:03:54.238435Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:56.075480Z'
    title: Approved
    type: sign
  uid: faa2ce89-4874-4c9f-84be-2ffa642f4a8e
  workloads:
  - baseline:
      at: '2027-01-01T09:03:56.418123Z'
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
    - {at: '2027-01-01T09:03:56.742315Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:03:49Z'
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
    time: '2027-01-01T09:03:51Z'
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
    time: '2027-01-01T09:03:49Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:22Z'
  name: healthy
  namespace: urls
  uid: 4d66c427-8ef3-414c-a92c-263043036356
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
    plan: sha256:a278fd7d5a26af165ce0d8173c42c4e0a4611c89dab042601fc21c17e812ce17
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:03:51.525401Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:49.871390Z', message: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:51.525401Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:03:51.984438Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:03:51.984438Z', message: 'Applied. Observing until 2027-01-01T09:13:52Z. Deployment urls/healthy has 2 of 2 pods ready.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: Applied. Observing until 2027-01-01T09:13:52Z. Deployment urls/healthy has 2 of 2 pods ready.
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
    digest: sha256:a278fd7d5a26af165ce0d8173c42c4e0a4611c89dab042601fc21c17e812ce17
    plannedAt: '2027-01-01T09:03:49.871390Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: urls, resourceVersion: '1516', uid: 3ba47042-4a78-4036-bf16-855ca31d791d}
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
    observedSince: '2027-01-01T09:03:52.156765Z'
    podSpecs: {Deployment urls/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:03:51.923956Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:03:52.152216Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:03:51.845801Z', failures: 0}
      - {at: '2027-01-01T09:03:56.781995Z', failures: 0}
    writer: 524dcd97d28f36bc
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:49.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:03:49.871390Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:51.525401Z'
    title: Approved
    type: sign
  uid: 4d66c427-8ef3-414c-a92c-263043036356
  workloads:
  - baseline:
      at: '2027-01-01T09:03:51.871326Z'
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
    - {at: '2027-01-01T09:03:52.182900Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-01T09:03:58Z', generation: 3, name: kept, namespace: urls, uid: 69239866-4cac-4b98-a5f8-802cf5315eae}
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
    plan: sha256:de4be07adb3e725705b3d5b18cea4377a558d1f7f3522436b59d793db6bc0720
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:03:59.591778Z'
  attempts:
  - {finishedAt: '2027-01-01T09:04:01.512151Z', startedAt: '2027-01-01T09:03:59.636277Z'}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:58.314325Z', message: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:59.591778Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:03:59.999818Z', message: The change has been applied., observedGeneration: 3, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:04:01.593578Z', message: 'Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.', observedGeneration: 3, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:04:01.626513Z', message: 'ConfigMap countersign-system/countersign-knowledge-29, key 69239866-4cac-4b98-a5f8-802cf5315eae', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:04:01.626513Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-01T09:04:01.593971Z', state: Skipped}
  knowledge: {entry: 69239866-4cac-4b98-a5f8-802cf5315eae, location: 'ConfigMap countersign-system/countersign-knowledge-29, key 69239866-4cac-4b98-a5f8-802cf5315eae', store: configmap}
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
    digest: sha256:de4be07adb3e725705b3d5b18cea4377a558d1f7f3522436b59d793db6bc0720
    plannedAt: '2027-01-01T09:03:58.314325Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: kept, namespace: urls, resourceVersion: '1514', uid: c06ed5fc-9dd6-4673-849c-dc668508c403}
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
    observedSince: '2027-01-01T09:04:00.116616Z'
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:03:59.947248Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:04:00.115362Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:03:59.904571Z', failures: 0}
    writer: 4c15df51cd96094b
  requiredSignatures: 1
  result:
    changed: true
    durationMilliseconds: 1876
    message: 'Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
    note: {needsAttention: false, state: 'Done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'}
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    steps: []
  riskLevel: medium
  signed: 1/1
  target: Deployment/kept
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:58.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:03:58.314325Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:59.591778Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/kept @ urls, 1876 ms. Scale Deployment urls/kept from 1 to 2 replicas: done; 2 of 2 replicas are available. Kept by alice, so it is not verified. The observation ended after 1s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.', status: success, time: '2027-01-01T09:04:01.593578Z', title: Executed, type: exec}
  uid: 69239866-4cac-4b98-a5f8-802cf5315eae
  workloads:
  - baseline:
      at: '2027-01-01T09:03:59.923791Z'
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
    - {at: '2027-01-01T09:04:00.142762Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:03:43Z'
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
    time: '2027-01-01T09:03:44Z'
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
    time: '2027-01-01T09:03:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:03:45Z'
  name: pending
  namespace: urls
  uid: 8762dc4b-8b41-49ed-8c23-56932a9c2f71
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
    plan: sha256:f4d75faff5052f229d6e7b9821631cb325f60a8fa989dde6cbc5e509cbe4fc43
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:43.536308Z', message: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:43.536308Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:f4d75faff5052f229d6e7b9821631cb325f60a8fa989dde6cbc5e509cbe4fc43
    plannedAt: '2027-01-01T09:03:43.536308Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: urls, resourceVersion: '1506', uid: 86b68ac7-aee8-4881-9486-08a8508d5e49}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:03:43.536308Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:44.985722Z'
    title: Approvals 1/2
    type: sign
  uid: 8762dc4b-8b41-49ed-8c23-56932a9c2f71
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:03:46Z'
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
    time: '2027-01-01T09:03:47Z'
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
    time: '2027-01-01T09:03:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:03:47Z'
  name: stated
  namespace: urls
  uid: 55c15c76-b39a-4c80-9d3a-24a1f95876c6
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
    plan: sha256:3ffdc68747f5b2862584075a15806f5d5bec130c2d260ffe953fde817f3f7705
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:46.534280Z', message: Set TOKEN in all containers of Deployment urls/stated (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:46.534280Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:3ffdc68747f5b2862584075a15806f5d5bec130c2d260ffe953fde817f3f7705
    managedBy: []
    notices:
    - {reason: NotAPassword, text: The requester states that there is no password in TOKEN. Check that.}
    plannedAt: '2027-01-01T09:03:46.534280Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: stated, namespace: urls, resourceVersion: '1515', uid: 5611dd33-f193-4116-8861-da2934dae3c7}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set TOKEN in all containers of Deployment urls/stated (1 pod), status: success, time: '2027-01-01T09:03:46.534280Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-01T09:03:47.846482Z'
    title: Approvals 1/2
    type: sign
  uid: 55c15c76-b39a-4c80-9d3a-24a1f95876c6
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-01T09:03:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: url-waits
  uid: abd4d4ab-e084-4336-a043-b17a573eb7f2
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: url-waits
  uid: 47881aae-f959-4669-bf6d-0f8cc75099e9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: url-waits
  uid: 7ed5851d-e374-4201-9c35-78894914de68
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-approver-critical, namespace: url-waits, uid: 96b647c7-d423-4334-908d-2dc48b3fd180}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-approver-high, namespace: url-waits, uid: 3cfa4cbb-1103-40e5-b4a8-2ec47eb6dce9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-approver-low, namespace: url-waits, uid: d10f59c8-66bf-4386-a41a-6e8633f50b2d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-approver-medium, namespace: url-waits, uid: 76730955-b01c-4063-8068-65a1cd37126b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-gitops-signer, namespace: url-waits, uid: 0c7604e2-a48b-45e5-8aa1-3374258ff0e5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-proposer, namespace: url-waits, uid: 8b477715-fd47-4585-b763-6b1067f41614}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-countersign-viewer, namespace: url-waits, uid: 8669979d-6c56-4009-903c-0e6417b07788}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:40Z', name: test-users-view, namespace: url-waits, uid: 3da09ee6-3ebc-41f8-a3e8-161d57369365}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c1175182-1b10-4837-a778-9c5bc5a69a2c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:40Z'
  generation: 2
  labels: {app: sleeping}
  name: sleeping
  namespace: url-waits
  uid: b96d418b-f8bd-4eb9-bdf5-8ec6620baa99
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
  - {lastTransitionTime: '2027-01-01T09:03:40Z', lastUpdateTime: '2027-01-01T09:03:40Z', message: ReplicaSet "sleeping-66d85b4c89" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-01T09:04:05Z', lastUpdateTime: '2027-01-01T09:04:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-01T09:04:03Z'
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
    time: '2027-01-01T09:04:04Z'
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
    time: '2027-01-01T09:04:03Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-01T09:04:37Z'
  name: sleeping
  namespace: url-waits
  uid: c1175182-1b10-4837-a778-9c5bc5a69a2c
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
    plan: sha256:f969bf040b920830cf39b5efb8127a86105b5d5493853d84862c7e293f7a1251
    signer: alice
  steps:
  - {action: kubectl scale deployment/sleeping --replicas=2}
  - {action: sleep 14m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-01T09:04:04.948240Z'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:04:03.392941Z', message: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:04:04.948240Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:04:05.287168Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:04:05.287168Z', message: 'Applied; waiting until 2027-01-01T09:18:05Z. Deployment url-waits/sleeping has 2 of 2 pods ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; waiting until 2027-01-01T09:18:05Z. Deployment url-waits/sleeping has 2 of 2 pods ready.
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
    digest: sha256:f969bf040b920830cf39b5efb8127a86105b5d5493853d84862c7e293f7a1251
    plannedAt: '2027-01-01T09:04:03.392941Z'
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
      target: {apiVersion: apps/v1, kind: Deployment, name: sleeping, namespace: url-waits, resourceVersion: '1547', uid: b96d418b-f8bd-4eb9-bdf5-8ec6620baa99}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-01T09:04:05.219408Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-01T09:04:05.427558Z', waitingSince: '2027-01-01T09:04:05.429380Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-01T09:04:05.164340Z', failures: 0}
    writer: 55ed6f533689006f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/sleeping
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:04:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-01T09:04:03.392941Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-01T09:04:04.948240Z'
    title: Approved
    type: sign
  uid: c1175182-1b10-4837-a778-9c5bc5a69a2c
  workloads:
  - baseline:
      at: '2027-01-01T09:04:05.186344Z'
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
    - {at: '2027-01-01T09:04:06.963954Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Exec'}
  creationTimestamp: '2027-01-01T09:03:34Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: commands
  uid: 4dc92071-b223-48f5-8e55-fc72054ea972
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:35Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-exec
  namespace: commands
  uid: 0217a13b-579a-4c37-94b0-fc28a89debca
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-exec}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:34Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: commands
  uid: 2f9e078d-a339-4b47-861d-70a309be025b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-01T09:03:34Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: commands
  uid: 63a98bab-f4b9-4476-acca-fe24223a6c6e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-approver-critical, namespace: commands, uid: d9f095bd-73ef-4181-9153-cbe45304fbd0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-approver-high, namespace: commands, uid: 3a7519b9-2df7-4322-ac36-f46bcb52e026}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-approver-low, namespace: commands, uid: 95d791d3-39fd-475b-ac66-d37d6cf47ac0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-approver-medium, namespace: commands, uid: 71e2a51e-bcdd-4738-8e87-829f101565bc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-gitops-signer, namespace: commands, uid: 32e27d50-3be4-4e18-83d4-ecb76809f99a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-proposer, namespace: commands, uid: 3dfdf3e1-535e-44cf-a60f-8fa092c2929e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-countersign-viewer, namespace: commands, uid: fbad0e0c-5aa2-4938-b65c-e75181663e1b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-01T09:03:33Z', name: test-users-view, namespace: commands, uid: 90691e79-c9f2-491e-a255-cc8d479b6fd9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-01T09:03:33Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: commands
  uid: 3afd8c7e-18b2-4e74-8131-6a5649fbf4c3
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
  - {lastTransitionTime: '2027-01-01T09:03:33Z', lastUpdateTime: '2027-01-01T09:03:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-01T09:03:33Z', lastUpdateTime: '2027-01-01T09:03:33Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf}
  creationTimestamp: '2027-01-01T09:03:37Z'
  generation: 1
  name: listed
  namespace: commands
  uid: d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf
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
  approvedAt: '2027-01-01T09:03:37.600387Z'
  attempts:
  - {error: Upgrade request required, finishedAt: '2027-01-01T09:03:37.706201Z', startedAt: '2027-01-01T09:03:37.656987Z', transient: false}
  completedOn: '2027-01-01'
  conditions:
  - {lastTransitionTime: '2027-01-01T09:03:37.412421Z', message: 'Run in Pod commands/web-68679955d6-2wpz7, container main: echo hello', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-01T09:03:37.600387Z', message: Approved automatically (approvedCommands of commands-policy)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-01T09:03:37.706829Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.', observedGeneration: 1, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2027-01-01T09:03:37.706829Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.', observedGeneration: 1, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-01T09:03:37.739796Z', message: 'ConfigMap countersign-system/countersign-knowledge-19, key d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-01T09:03:37.739796Z', state: Done}
  knowledge: {entry: d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf, location: 'ConfigMap countersign-system/countersign-knowledge-19, key d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf', store: configmap}
  message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.'
  operation: Exec
  phase: Failed
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Pod commands/web-68679955d6-2wpz7, needsRestart: false, pods: 0}
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of the code that it runs
      workloads: [Pod commands/web-68679955d6-2wpz7]
    digest: sha256:ee4de7691dcd641668b38f3f41cfe2b74d7c98f823806abeaed9a843ba2094d0
    plannedAt: '2027-01-01T09:03:37.412421Z'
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
        target: {kind: Pod, name: web-68679955d6-2wpz7, namespace: commands}
        type: Exec
      serverWarnings: []
      state: Its phase is Running; it is ready.
      summary: 'Run in Pod commands/web-68679955d6-2wpz7, container main: echo hello'
      target: {apiVersion: v1, kind: Pod, name: web-68679955d6-2wpz7, namespace: commands, resourceVersion: '1409', uid: 293add17-289e-4175-8d8e-b30d3f0d742c}
    summary: 'Run in Pod commands/web-68679955d6-2wpz7, container main: echo hello'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:916db02524171d11738652acef297eac0c6c25059eba3bb82f92ebbbc30c17ca', name: commands-policy}
  requiredSignatures: 2
  result:
    changed: false
    durationMilliseconds: 49
    message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.'
    note: {cause: 'The API server rejected the change: Upgrade request required.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
    podSpecs: {}
    steps: []
  riskLevel: high
  signed: automatic
  target: Pod/web-68679955d6-2wpz7
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:03:37.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Run in Pod commands/web-68679955d6-2wpz7, container main: echo hello', status: success, time: '2027-01-01T09:03:37.412421Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: approvedCommands of commands-policy., status: success, time: '2027-01-01T09:03:37.600387Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: Upgrade request required.', status: error, time: '2027-01-01T09:03:37.706829Z', title: Failed, type: exec}
  uid: d1bfa24f-eaa2-4d6c-96ac-27509a51dcaf
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 693646bf-18c1-4ae8-a2cf-7c7d2875c931.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:05:05Z'
  generation: 1
  labels: {run: created}
  name: created-182b9
  namespace: tests
  uid: df133ed1-3be6-4506-95f3-2fb0e4433361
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-2kpbl, readOnly: true}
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
  - name: kube-api-access-2kpbl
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:05Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 9aa8f43d-ee28-4b26-9dfd-bdaf7c0d02af.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:05:17Z'
  generation: 2
  labels: {run: exited}
  name: exited-c456e
  namespace: tests
  uid: e7910c88-c2a5-4c28-b948-40867c567efe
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-7zqvv, readOnly: true}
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
  - name: kube-api-access-7zqvv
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:22Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:22Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:22Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:22Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/passes
    imageID: ''
    lastState: {}
    name: exited
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2027-01-01T09:05:22Z', startedAt: null}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Succeeded
  podIP: 10.244.0.66
  podIPs:
  - {ip: 10.244.0.66}
  qosClass: BestEffort
  startTime: '2027-01-01T09:05:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 6d2f84c5-fef3-4210-81b6-988c3960bb52.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:05:36Z'
  generation: 2
  labels: {run: failing}
  name: failing-8ebad
  namespace: tests
  uid: f3cdad54-f9fa-45cf-adab-753134915ed3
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-8tn5p, readOnly: true}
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
  - name: kube-api-access-8tn5p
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:41Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:41Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:41Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:41Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: failing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-01T09:05:41Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.70
  podIPs:
  - {ip: 10.244.0.70}
  qosClass: BestEffort
  startTime: '2027-01-01T09:05:41Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: bf1e4a70-0679-4efc-88dc-cfdffa548624.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:05:09Z'
  generation: 1
  labels: {run: gated}
  name: gated-a3513
  namespace: tests
  uid: 8edfc923-8e47-4fbe-a78a-5d4c5f211e74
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-k8bv8, readOnly: true}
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
  - name: kube-api-access-k8bv8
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:09Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: ec0690fe-f618-4c6e-9442-44e680d48b19.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-01T09:05:26Z'
  generation: 2
  labels: {run: passing}
  name: passing-8f896
  namespace: tests
  uid: 424092f9-ee58-4cc7-9cd8-de244de9ed8c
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-78xnf, readOnly: true}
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
  - name: kube-api-access-78xnf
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:31Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:31Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:31Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-01T09:05:31Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: passing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-01T09:05:31Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.68
  podIPs:
  - {ip: 10.244.0.68}
  qosClass: BestEffort
  startTime: '2027-01-01T09:05:31Z'
