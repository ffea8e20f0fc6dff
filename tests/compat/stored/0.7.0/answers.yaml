configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:01:30Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '712', uid: 27754853-a71c-4459-8e4c-3eebc609e1e3}
      spec:
        action: kubectl scale deployment/web --replicas=2
        cancelled: false
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Not today.
          decision: Deny
          groups: [sre]
          plan: sha256:86472861a78d38c0d1241b0cc382b9ac75194f2957ce861e31842dd91adea5dd
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:01:30.405339Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:01:30.405339Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:01:31.633043Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:86472861a78d38c0d1241b0cc382b9ac75194f2957ce861e31842dd91adea5dd
          plannedAt: '2027-01-01T09:01:30.405339Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment configmap/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: configmap}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 19ec645b-8f79-49a3-b87a-1a81029da525, kind: Deployment, name: web, namespace: configmap, resourceVersion: '688', uid: 9a338279-2235-48ad-9c2f-b577f1fa3d6e}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: configmap}
              type: Scale
          summary: Scale Deployment configmap/web from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:01:30.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:01:30.405339Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:01:31.633043Z'
          title: Denied
          type: decide
        uid: 27754853-a71c-4459-8e4c-3eebc609e1e3
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:01:26Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '707', uid: 211ec962-8028-4437-972b-cef8501b4f9b}
      spec:
        action: kubectl scale deployment/cart --replicas=2
        cancelled: false
        description: Sale at noon.
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:21ae974ada8d2dcb3b422172d332075d54eec6a78e7896cf1c7ada871b29471b
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:01:28.452456Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:01:28.585973Z', startedAt: '2027-01-01T09:01:28.490983Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:01:26.402649Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:01:28.452456Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:01:28.586690Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:01:28.586690Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:01:28.607626Z', message: 'ConfigMap countersign-system/countersign-knowledge-07, key 211ec962-8028-4437-972b-cef8501b4f9b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:01:28.607626Z', state: Done}
        knowledge: {entry: 211ec962-8028-4437-972b-cef8501b4f9b, location: 'ConfigMap countersign-system/countersign-knowledge-07, key 211ec962-8028-4437-972b-cef8501b4f9b', store: configmap}
        message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:21ae974ada8d2dcb3b422172d332075d54eec6a78e7896cf1c7ada871b29471b
          plannedAt: '2027-01-01T09:01:26.402649Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment configmap/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: configmap}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '651', uid: abf97f2f-3df0-4be7-867c-1c7affccb4bf}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: configmap}
              type: Scale
          summary: Scale Deployment configmap/cart from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: false
          durationMilliseconds: 95
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:01:26.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:01:26.402649Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:01:28.452456Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:01:28.586690Z', title: Failed, type: exec}
        uid: 211ec962-8028-4437-972b-cef8501b4f9b
        workloads:
        - baseline:
            at: '2027-01-01T09:01:28.492628Z'
            desired: 1
            failingPods: []
            idleNeighbors: ''
            probes: 0de3c0ad0c69a39a
            ready: 1
            starting: 0
            startupSeconds: 0
            stayUpSeconds: 0
          desired: 1
          interruptions: []
          name: Deployment configmap/cart
          ready: 1
          readyChanges: []
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:01:21Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '697', uid: 19ec645b-8f79-49a3-b87a-1a81029da525}
      spec:
        action: kubectl rollout restart deployment/web
        cancelled: false
        description: Memory grows. 記憶體不足.
        dryRun: false
        incident: inc-1
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:5098c533bc1f269794c56a0de19933dc489b4d7c9b30ae08302a27699188f91e
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:01:23.166341Z'
        attempts:
        - {finishedAt: '2027-01-01T09:01:23.565567Z', startedAt: '2027-01-01T09:01:23.202765Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:01:21.148053Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:01:23.166341Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:01:23.570789Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:01:23.570789Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:01:23.570789Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:01:23.816201Z', message: 'ConfigMap countersign-system/countersign-knowledge-30, key 19ec645b-8f79-49a3-b87a-1a81029da525', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:01:23.763527Z', state: Done}
          knowledge: {since: '2027-01-01T09:01:23.649522Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-01T09:01:23.816201Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-01T09:01:23.797594Z', state: Done}
        knowledge: {entry: 19ec645b-8f79-49a3-b87a-1a81029da525, location: 'ConfigMap countersign-system/countersign-knowledge-30, key 19ec645b-8f79-49a3-b87a-1a81029da525', store: configmap}
        message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
        missingSignatures: []
        operation: RestartRollout
        phase: Succeeded
        plan:
          blastRadius:
            affected:
            - {allReplicas: false, name: Deployment configmap/web, needsRestart: false, pods: 1}
            allReplicas: false
            disruptionBudgets: []
            pods: 1
            services: []
            workloads: ['Deployment configmap/web: 1 pod']
          digest: sha256:5098c533bc1f269794c56a0de19933dc489b4d7c9b30ae08302a27699188f91e
          plannedAt: '2027-01-01T09:01:21.148053Z'
          revision: 1
          riskReasons: [pods may be replaced]
          steps:
          - affects:
            - {how: Spec, name: Deployment configmap/web}
            allChanges: []
            changes:
            - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
            dangers: []
            deletes: []
            effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
            format: 2
            operation:
              target: {kind: Deployment, name: web, namespace: configmap}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment configmap/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '650', uid: 9a338279-2235-48ad-9c2f-b577f1fa3d6e}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 363
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:01:21.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-01T09:01:21.148053Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:01:23.166341Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 363 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:01:23.570789Z', title: Executed, type: exec}
        uid: 19ec645b-8f79-49a3-b87a-1a81029da525
        workloads:
        - baseline:
            at: '2027-01-01T09:01:23.228206Z'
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
          name: Deployment configmap/web
          ready: 1
          readyChanges: []
    kind: List
  search --outcome failure -n configmap -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: configmap/failed (211ec962-8028-4437-972b-cef8501b4f9b)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:01:28.587630Z'
    createdBy: approval_execution
    id: 211ec962-8028-4437-972b-cef8501b4f9b
    namespace: configmap
    request: failed
    source: AI_EXTRACTED
    tags: [human_approved, failure, general, execution, execution_failed]
    title: '[Human-approved repair] kubectl scale deployment/cart --replicas=2'
    type: INCIDENT_CASE
  search --show configmap/repair -o json:
    category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (19ec645b-8f79-49a3-b87a-1a81029da525)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:01:23.580225Z'
    createdBy: approval_execution
    id: 19ec645b-8f79-49a3-b87a-1a81029da525
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:01:21.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-01T09:01:21.148053Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:01:23.166341Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 363 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:01:23.570789Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n configmap -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (19ec645b-8f79-49a3-b87a-1a81029da525)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:01:23.580225Z'
    createdBy: approval_execution
    id: 19ec645b-8f79-49a3-b87a-1a81029da525
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search 記憶體 -n configmap -o json:
  - category: memory
    content: '# ✅ Resolved incident: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: configmap/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-01T09:01:23.686615Z'
    createdBy: approval_execution
    id: 55c1ca90-87eb-4cc3-8372-abeeb937853a
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, incident]
    title: '[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.'
    type: INCIDENT_CASE
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (19ec645b-8f79-49a3-b87a-1a81029da525)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:01:23.580225Z'
    createdBy: approval_execution
    id: 19ec645b-8f79-49a3-b87a-1a81029da525
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
postgresql:
  history -n postgresql -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:55Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '598', uid: 2a8bcb3d-742c-4f2e-8c32-827a0e00d5f0}
      spec:
        action: kubectl scale deployment/web --replicas=2
        cancelled: false
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Not today.
          decision: Deny
          groups: [sre]
          plan: sha256:0a123eb894e7b8fee14297368e9f50a89d82b9bbde42554f47be9c2e66b72d35
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:55.067752Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:55.067752Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:57.261216Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:0a123eb894e7b8fee14297368e9f50a89d82b9bbde42554f47be9c2e66b72d35
          plannedAt: '2027-01-01T09:00:55.067752Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment postgresql/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 3ed79feb-98b3-46b7-a790-96f0900e43ac, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '576', uid: db14cf09-2090-4ebb-8f50-6fb57207cf02}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: Scale
          summary: Scale Deployment postgresql/web from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:00:55.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:00:55.067752Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:00:57.261216Z'
          title: Denied
          type: decide
        uid: 2a8bcb3d-742c-4f2e-8c32-827a0e00d5f0
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:50Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '589', uid: 3bcbe2b9-e44a-4870-9689-b14c951728f7}
      spec:
        action: kubectl scale deployment/cart --replicas=2
        cancelled: false
        description: Sale at noon.
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:f7bbf18afb87ab25cc860202333879458aaf295ec3be2b0cf1ed6b79607a98b6
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:00:52.573244Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:00:52.710208Z', startedAt: '2027-01-01T09:00:52.601454Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:50.364497Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:52.573244Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:52.710788Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:00:52.710788Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:00:52.764540Z', message: 'table countersign_knowledge, id 3bcbe2b9-e44a-4870-9689-b14c951728f7', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:00:52.764540Z', state: Done}
        knowledge: {entry: 3bcbe2b9-e44a-4870-9689-b14c951728f7, location: 'table countersign_knowledge, id 3bcbe2b9-e44a-4870-9689-b14c951728f7', store: sql}
        message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:f7bbf18afb87ab25cc860202333879458aaf295ec3be2b0cf1ed6b79607a98b6
          plannedAt: '2027-01-01T09:00:50.364497Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment postgresql/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: postgresql}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '536', uid: ab69dd69-ac68-4603-85b1-c483cad8d100}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: postgresql}
              type: Scale
          summary: Scale Deployment postgresql/cart from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: false
          durationMilliseconds: 109
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:00:50.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:00:50.364497Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:00:52.573244Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:00:52.710788Z', title: Failed, type: exec}
        uid: 3bcbe2b9-e44a-4870-9689-b14c951728f7
        workloads:
        - baseline:
            at: '2027-01-01T09:00:52.603348Z'
            desired: 1
            failingPods: []
            idleNeighbors: ''
            probes: 0de3c0ad0c69a39a
            ready: 1
            starting: 0
            startupSeconds: 0
            stayUpSeconds: 0
          desired: 1
          interruptions: []
          name: Deployment postgresql/cart
          ready: 1
          readyChanges: []
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:45Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '582', uid: 3ed79feb-98b3-46b7-a790-96f0900e43ac}
      spec:
        action: kubectl rollout restart deployment/web
        cancelled: false
        description: Memory grows. 記憶體不足.
        dryRun: false
        incident: inc-1
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:376acdae4b2d4a7d40812f32c6ba94fb63aaaf216d1ef4ecb809e37a25dd47ea
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:00:47.692732Z'
        attempts:
        - {finishedAt: '2027-01-01T09:00:48.010686Z', startedAt: '2027-01-01T09:00:47.735380Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:45.902814Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:47.692732Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:48.015324Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:00:48.015324Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:00:48.015324Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:00:48.333826Z', message: 'table countersign_knowledge, id 3ed79feb-98b3-46b7-a790-96f0900e43ac', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:00:48.265113Z', state: Done}
          knowledge: {since: '2027-01-01T09:00:48.130602Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-01T09:00:48.333826Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-01T09:00:48.303828Z', state: Done}
        knowledge: {entry: 3ed79feb-98b3-46b7-a790-96f0900e43ac, location: 'table countersign_knowledge, id 3ed79feb-98b3-46b7-a790-96f0900e43ac', store: sql}
        message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
        missingSignatures: []
        operation: RestartRollout
        phase: Succeeded
        plan:
          blastRadius:
            affected:
            - {allReplicas: false, name: Deployment postgresql/web, needsRestart: false, pods: 1}
            allReplicas: false
            disruptionBudgets: []
            pods: 1
            services: []
            workloads: ['Deployment postgresql/web: 1 pod']
          digest: sha256:376acdae4b2d4a7d40812f32c6ba94fb63aaaf216d1ef4ecb809e37a25dd47ea
          plannedAt: '2027-01-01T09:00:45.902814Z'
          revision: 1
          riskReasons: [pods may be replaced]
          steps:
          - affects:
            - {how: Spec, name: Deployment postgresql/web}
            allChanges: []
            changes:
            - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
            dangers: []
            deletes: []
            effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
            format: 2
            operation:
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment postgresql/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '535', uid: db14cf09-2090-4ebb-8f50-6fb57207cf02}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 275
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:00:45.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-01T09:00:45.902814Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:00:47.692732Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 275 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:00:48.015324Z', title: Executed, type: exec}
        uid: 3ed79feb-98b3-46b7-a790-96f0900e43ac
        workloads:
        - baseline:
            at: '2027-01-01T09:00:47.751548Z'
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
          name: Deployment postgresql/web
          ready: 1
          readyChanges: []
    kind: List
  search --outcome failure -n postgresql -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: postgresql/failed (3bcbe2b9-e44a-4870-9689-b14c951728f7)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:00:52.711634Z'
    createdBy: approval_execution
    id: 3bcbe2b9-e44a-4870-9689-b14c951728f7
    namespace: postgresql
    request: failed
    source: AI_EXTRACTED
    tags: [human_approved, failure, general, execution, execution_failed]
    title: '[Human-approved repair] kubectl scale deployment/cart --replicas=2'
    type: INCIDENT_CASE
  search --show postgresql/repair -o json:
    category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (3ed79feb-98b3-46b7-a790-96f0900e43ac)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:48.021528Z'
    createdBy: approval_execution
    id: 3ed79feb-98b3-46b7-a790-96f0900e43ac
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:00:45.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-01T09:00:45.902814Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:00:47.692732Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 275 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:00:48.015324Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n postgresql -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (3ed79feb-98b3-46b7-a790-96f0900e43ac)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:48.021528Z'
    createdBy: approval_execution
    id: 3ed79feb-98b3-46b7-a790-96f0900e43ac
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search 記憶體 -n postgresql -o json:
  - category: memory
    content: '# ✅ Resolved incident: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: postgresql/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-01T09:00:48.167508Z'
    createdBy: approval_execution
    id: 2478f88b-24bd-429d-a19b-c7d040f59386
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, incident]
    title: '[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.'
    type: INCIDENT_CASE
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (3ed79feb-98b3-46b7-a790-96f0900e43ac)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:48.021528Z'
    createdBy: approval_execution
    id: 3ed79feb-98b3-46b7-a790-96f0900e43ac
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
sqlite:
  history -n sqlite -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:16Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '484', uid: f27a7c4e-705a-49e3-85e2-1ddccc7734ca}
      spec:
        action: kubectl scale deployment/web --replicas=2
        cancelled: false
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Not today.
          decision: Deny
          groups: [sre]
          plan: sha256:22bef80d9c60eb22208295e6168feec0f13760859cecbd7011b0c8841e7f4063
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:16.137894Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:16.137894Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:17.542005Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:22bef80d9c60eb22208295e6168feec0f13760859cecbd7011b0c8841e7f4063
          plannedAt: '2027-01-01T09:00:16.137894Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment sqlite/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 7c4c7e48-a907-47ba-a85f-7a880063a6bd, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '462', uid: aca5cd73-9265-4921-9c79-5d7ed0c8386c}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: Scale
          summary: Scale Deployment sqlite/web from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:00:16.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:00:16.137894Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:00:17.542005Z'
          title: Denied
          type: decide
        uid: f27a7c4e-705a-49e3-85e2-1ddccc7734ca
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:12Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '479', uid: b39e7eec-76f7-45da-9c74-72bfb0c76d25}
      spec:
        action: kubectl scale deployment/cart --replicas=2
        cancelled: false
        description: Sale at noon.
        dryRun: false
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:2a9ef35e6e1c6eb3b0301ce6e5ede5756bb9c79bb33c816a518167589cba6157
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:00:14.145774Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:00:14.273111Z', startedAt: '2027-01-01T09:00:14.174902Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:12.712260Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:14.145774Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:14.274203Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:00:14.274203Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:00:14.308237Z', message: 'table countersign_knowledge, id b39e7eec-76f7-45da-9c74-72bfb0c76d25', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:00:14.308237Z', state: Done}
        knowledge: {entry: b39e7eec-76f7-45da-9c74-72bfb0c76d25, location: 'table countersign_knowledge, id b39e7eec-76f7-45da-9c74-72bfb0c76d25', store: sql}
        message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:2a9ef35e6e1c6eb3b0301ce6e5ede5756bb9c79bb33c816a518167589cba6157
          plannedAt: '2027-01-01T09:00:12.712260Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          steps:
          - affects:
            - {how: Spec, name: Deployment sqlite/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 2
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: sqlite}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '423', uid: 11113b3b-b778-4820-b1b2-904c7b17265d}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: sqlite}
              type: Scale
          summary: Scale Deployment sqlite/cart from 1 to 2 replicas
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: false
          durationMilliseconds: 98
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:00:12.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:00:12.712260Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:00:14.145774Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:00:14.274203Z', title: Failed, type: exec}
        uid: b39e7eec-76f7-45da-9c74-72bfb0c76d25
        workloads:
        - baseline:
            at: '2027-01-01T09:00:14.176508Z'
            desired: 1
            failingPods: []
            idleNeighbors: ''
            probes: 0de3c0ad0c69a39a
            ready: 1
            starting: 0
            startupSeconds: 0
            stayUpSeconds: 0
          desired: 1
          interruptions: []
          name: Deployment sqlite/cart
          ready: 1
          readyChanges: []
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:00:06Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '468', uid: 7c4c7e48-a907-47ba-a85f-7a880063a6bd}
      spec:
        action: kubectl rollout restart deployment/web
        cancelled: false
        description: Memory grows. 記憶體不足.
        dryRun: false
        incident: inc-1
        requestedBy: agent
        retry: {delay: 30s, limit: 2}
        serviceAccountName: countersign-executor
        signatures:
        - comment: Go ahead.
          decision: Approve
          groups: [sre]
          plan: sha256:588f7697fe22a05a3270d51d7e5c12ff3c4e94e77f0d4cf40abf655566dc3f88
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:00:09.262474Z'
        attempts:
        - {finishedAt: '2027-01-01T09:00:09.825967Z', startedAt: '2027-01-01T09:00:09.357539Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:00:06.747637Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:00:09.262474Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:00:09.828835Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:00:09.828835Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:00:09.828835Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:00:10.203684Z', message: 'table countersign_knowledge, id 7c4c7e48-a907-47ba-a85f-7a880063a6bd', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:00:10.087704Z', state: Done}
          knowledge: {since: '2027-01-01T09:00:09.919529Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-01T09:00:10.203684Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-01T09:00:10.140007Z', state: Done}
        knowledge: {entry: 7c4c7e48-a907-47ba-a85f-7a880063a6bd, location: 'table countersign_knowledge, id 7c4c7e48-a907-47ba-a85f-7a880063a6bd', store: sql}
        message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
        missingSignatures: []
        operation: RestartRollout
        phase: Succeeded
        plan:
          blastRadius:
            affected:
            - {allReplicas: false, name: Deployment sqlite/web, needsRestart: false, pods: 1}
            allReplicas: false
            disruptionBudgets: []
            pods: 1
            services: []
            workloads: ['Deployment sqlite/web: 1 pod']
          digest: sha256:588f7697fe22a05a3270d51d7e5c12ff3c4e94e77f0d4cf40abf655566dc3f88
          plannedAt: '2027-01-01T09:00:06.747637Z'
          revision: 1
          riskReasons: [pods may be replaced]
          steps:
          - affects:
            - {how: Spec, name: Deployment sqlite/web}
            allChanges: []
            changes:
            - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
            dangers: []
            deletes: []
            effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
            format: 2
            operation:
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment sqlite/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '422', uid: aca5cd73-9265-4921-9c79-5d7ed0c8386c}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 468
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:00:06.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-01T09:00:06.747637Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:00:09.262474Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 468 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:00:09.828835Z', title: Executed, type: exec}
        uid: 7c4c7e48-a907-47ba-a85f-7a880063a6bd
        workloads:
        - baseline:
            at: '2027-01-01T09:00:09.375109Z'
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
          name: Deployment sqlite/web
          ready: 1
          readyChanges: []
    kind: List
  search --outcome failure -n sqlite -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: Nothing was changed. The action failed. Cause: The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: sqlite/failed (b39e7eec-76f7-45da-9c74-72bfb0c76d25)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:00:14.275757Z'
    createdBy: approval_execution
    id: b39e7eec-76f7-45da-9c74-72bfb0c76d25
    namespace: sqlite
    request: failed
    source: AI_EXTRACTED
    tags: [human_approved, failure, general, execution, execution_failed]
    title: '[Human-approved repair] kubectl scale deployment/cart --replicas=2'
    type: INCIDENT_CASE
  search --show sqlite/repair -o json:
    category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (7c4c7e48-a907-47ba-a85f-7a880063a6bd)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:09.841299Z'
    createdBy: approval_execution
    id: 7c4c7e48-a907-47ba-a85f-7a880063a6bd
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:00:06.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-01T09:00:06.747637Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:00:09.262474Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 468 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:00:09.828835Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n sqlite -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (7c4c7e48-a907-47ba-a85f-7a880063a6bd)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:09.841299Z'
    createdBy: approval_execution
    id: 7c4c7e48-a907-47ba-a85f-7a880063a6bd
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search 記憶體 -n sqlite -o json:
  - category: memory
    content: '# ✅ Resolved incident: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: sqlite/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-01T09:00:10.009536Z'
    createdBy: approval_execution
    id: bd066fc9-8257-454a-884f-d70adba20dd3
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, incident]
    title: '[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.'
    type: INCIDENT_CASE
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (7c4c7e48-a907-47ba-a85f-7a880063a6bd)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:00:09.841299Z'
    createdBy: approval_execution
    id: 7c4c7e48-a907-47ba-a85f-7a880063a6bd
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
