configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-31T05:09:06Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '682', uid: d54274b1-2b5c-4b33-a7a8-afe639aa8065}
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
          plan: sha256:5ed4855ebf5f65e9c9ec1945361356397763392925aa00aeff0a06487d842909
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:09:06.943560Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:09:06.943560Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:09:07.944736Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:5ed4855ebf5f65e9c9ec1945361356397763392925aa00aeff0a06487d842909
          plannedAt: '2026-12-31T05:09:06.943560Z'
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
            target: {apiVersion: apps/v1, executed: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a, kind: Deployment, name: web, namespace: configmap, resourceVersion: '661', uid: 7d9fb3a4-f399-4794-915a-cbc4903f8fd5}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:09:06.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:06.943560Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-31T05:09:07.944736Z'
          title: Denied
          type: decide
        uid: d54274b1-2b5c-4b33-a7a8-afe639aa8065
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-31T05:09:04Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '677', uid: 5a636907-9fa8-4581-a697-b6d3dd425a7c}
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
          plan: sha256:c6d234fdc7b69960817bd79d0b0894c36e718f2d71fb2683c2462d85f342a06c
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:09:05.606862Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-31T05:09:05.686342Z', startedAt: '2026-12-31T05:09:05.625397Z', transient: false}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:09:04.548439Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:09:05.606862Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:09:05.686850Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:09:05.686850Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:09:05.704414Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key 5a636907-9fa8-4581-a697-b6d3dd425a7c', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-31T05:09:05.704414Z', state: Done}
        knowledge: {entry: 5a636907-9fa8-4581-a697-b6d3dd425a7c, location: 'ConfigMap countersign-system/countersign-knowledge-16, key 5a636907-9fa8-4581-a697-b6d3dd425a7c', store: configmap}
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
          digest: sha256:c6d234fdc7b69960817bd79d0b0894c36e718f2d71fb2683c2462d85f342a06c
          plannedAt: '2026-12-31T05:09:04.548439Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '623', uid: 5cfe225f-82a1-4174-8ab6-6b378e23782b}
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
          durationMilliseconds: 61
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-31T05:09:04.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2026-12-31T05:09:04.548439Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:09:05.606862Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2026-12-31T05:09:05.686850Z', title: Failed, type: exec}
        uid: 5a636907-9fa8-4581-a697-b6d3dd425a7c
        workloads:
        - baseline:
            at: '2026-12-31T05:09:05.627053Z'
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
      metadata: {creationTimestamp: '2026-12-31T05:09:02Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '669', uid: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a}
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
          plan: sha256:68473f3889a2bbeb2b2b538413a62f5a8d4926ba790cd2295f3fb815644bd368
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:09:03.364443Z'
        attempts:
        - {finishedAt: '2026-12-31T05:09:03.535990Z', startedAt: '2026-12-31T05:09:03.385902Z'}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:09:02.435613Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:09:03.364443Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:09:03.538190Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:09:03.538190Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-31T05:09:03.538190Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:09:03.637186Z', message: 'ConfigMap countersign-system/countersign-knowledge-05, key 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-31T05:09:03.610024Z', state: Done}
          knowledge: {since: '2026-12-31T05:09:03.563992Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2026-12-31T05:09:03.637186Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2026-12-31T05:09:03.626012Z', state: Done}
        knowledge: {entry: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a, location: 'ConfigMap countersign-system/countersign-knowledge-05, key 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a', store: configmap}
        message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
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
          digest: sha256:68473f3889a2bbeb2b2b538413a62f5a8d4926ba790cd2295f3fb815644bd368
          plannedAt: '2026-12-31T05:09:02.435613Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '622', uid: 7d9fb3a4-f399-4794-915a-cbc4903f8fd5}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 150
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:09:02.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-31T05:09:02.435613Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:09:03.364443Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 150 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:09:03.538190Z', title: Executed, type: exec}
        uid: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a
        workloads:
        - baseline:
            at: '2026-12-31T05:09:03.395473Z'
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

      - **Approval ID**: configmap/failed (5a636907-9fa8-4581-a697-b6d3dd425a7c)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-31T05:09:05.687452Z'
    createdBy: approval_execution
    id: 5a636907-9fa8-4581-a697-b6d3dd425a7c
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

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:09:03.540016Z'
    createdBy: approval_execution
    id: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:09:02.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-31T05:09:02.435613Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-31T05:09:03.364443Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 150 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:09:03.538190Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n configmap -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:09:03.540016Z'
    createdBy: approval_execution
    id: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a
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
    createdAt: '2026-12-31T05:09:03.582690Z'
    createdBy: approval_execution
    id: b72f28cb-1a85-4930-bcf7-4a0afe6c7d39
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

      - **Result**: Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:09:03.540016Z'
    createdBy: approval_execution
    id: 12503e0b-bc6e-43cb-ad4d-1ea4aa2ff20a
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
      metadata: {creationTimestamp: '2026-12-31T05:08:48Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '574', uid: 02bd2c0a-7782-4859-ac5d-6124830b49f9}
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
          plan: sha256:9e3854dd955c645059bd3a3e296ce850a23661a8cb21b3ce09b7d135a04d9910
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:48.505970Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:48.505970Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:49.214963Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:9e3854dd955c645059bd3a3e296ce850a23661a8cb21b3ce09b7d135a04d9910
          plannedAt: '2026-12-31T05:08:48.505970Z'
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
            target: {apiVersion: apps/v1, executed: 45069bce-322f-48d1-a34f-40a31501d6b8, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '556', uid: d3412557-3ae4-4e3e-b19a-cf0e82f798f8}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:08:48.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:08:48.505970Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-31T05:08:49.214963Z'
          title: Denied
          type: decide
        uid: 02bd2c0a-7782-4859-ac5d-6124830b49f9
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-31T05:08:46Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '569', uid: d1b02743-5eee-4f0e-8614-f1b57b82f5e9}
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
          plan: sha256:d43a917ca38b78eb126ea86db799379b5a3537fe0f9981275c6bb69dbaf9e6f2
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:08:47.624892Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-31T05:08:47.666446Z', startedAt: '2026-12-31T05:08:47.638794Z', transient: false}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:46.948456Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:47.624892Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:47.666655Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:08:47.666655Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:08:47.687489Z', message: 'table countersign_knowledge, id d1b02743-5eee-4f0e-8614-f1b57b82f5e9', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-31T05:08:47.687489Z', state: Done}
        knowledge: {entry: d1b02743-5eee-4f0e-8614-f1b57b82f5e9, location: 'table countersign_knowledge, id d1b02743-5eee-4f0e-8614-f1b57b82f5e9', store: sql}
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
          digest: sha256:d43a917ca38b78eb126ea86db799379b5a3537fe0f9981275c6bb69dbaf9e6f2
          plannedAt: '2026-12-31T05:08:46.948456Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '521', uid: b47e2cea-6cf1-4a84-9aab-5e0d1a3bda91}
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
          durationMilliseconds: 28
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-31T05:08:46.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2026-12-31T05:08:46.948456Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:08:47.624892Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2026-12-31T05:08:47.666655Z', title: Failed, type: exec}
        uid: d1b02743-5eee-4f0e-8614-f1b57b82f5e9
        workloads:
        - baseline:
            at: '2026-12-31T05:08:47.639483Z'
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
      metadata: {creationTimestamp: '2026-12-31T05:08:45Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '562', uid: 45069bce-322f-48d1-a34f-40a31501d6b8}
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
          plan: sha256:322f79617aaa28d4b89d8362978d11c6eba4ca4e3551c581b2992aadf7c2f1cd
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:08:45.808770Z'
        attempts:
        - {finishedAt: '2026-12-31T05:08:45.940752Z', startedAt: '2026-12-31T05:08:45.820571Z'}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:45.096167Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:45.808770Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:45.943655Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:08:45.943655Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-31T05:08:45.943655Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:08:46.062725Z', message: 'table countersign_knowledge, id 45069bce-322f-48d1-a34f-40a31501d6b8', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-31T05:08:46.041750Z', state: Done}
          knowledge: {since: '2026-12-31T05:08:45.987160Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2026-12-31T05:08:46.062725Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2026-12-31T05:08:46.053197Z', state: Done}
        knowledge: {entry: 45069bce-322f-48d1-a34f-40a31501d6b8, location: 'table countersign_knowledge, id 45069bce-322f-48d1-a34f-40a31501d6b8', store: sql}
        message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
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
          digest: sha256:322f79617aaa28d4b89d8362978d11c6eba4ca4e3551c581b2992aadf7c2f1cd
          plannedAt: '2026-12-31T05:08:45.096167Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '520', uid: d3412557-3ae4-4e3e-b19a-cf0e82f798f8}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 120
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:08:45.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-31T05:08:45.096167Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:08:45.808770Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 120 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:08:45.943655Z', title: Executed, type: exec}
        uid: 45069bce-322f-48d1-a34f-40a31501d6b8
        workloads:
        - baseline:
            at: '2026-12-31T05:08:45.825699Z'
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

      - **Approval ID**: postgresql/failed (d1b02743-5eee-4f0e-8614-f1b57b82f5e9)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-31T05:08:47.667021Z'
    createdBy: approval_execution
    id: d1b02743-5eee-4f0e-8614-f1b57b82f5e9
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

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (45069bce-322f-48d1-a34f-40a31501d6b8)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:45.946230Z'
    createdBy: approval_execution
    id: 45069bce-322f-48d1-a34f-40a31501d6b8
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:08:45.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-31T05:08:45.096167Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-31T05:08:45.808770Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 120 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:08:45.943655Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n postgresql -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (45069bce-322f-48d1-a34f-40a31501d6b8)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:45.946230Z'
    createdBy: approval_execution
    id: 45069bce-322f-48d1-a34f-40a31501d6b8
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
    createdAt: '2026-12-31T05:08:46.005521Z'
    createdBy: approval_execution
    id: d5ad65fe-ba92-4e9d-897a-9547c38ce089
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

      - **Result**: Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (45069bce-322f-48d1-a34f-40a31501d6b8)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:45.946230Z'
    createdBy: approval_execution
    id: 45069bce-322f-48d1-a34f-40a31501d6b8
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
      metadata: {creationTimestamp: '2026-12-31T05:08:30Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '469', uid: be1280ba-6807-4d9f-9891-70c01af75d17}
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
          plan: sha256:e36e7d10e618a893bc122712d3af1d97e874ea1231d904978ed163ca8f890dd7
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:30.700168Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:30.700168Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:31.711672Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:e36e7d10e618a893bc122712d3af1d97e874ea1231d904978ed163ca8f890dd7
          plannedAt: '2026-12-31T05:08:30.700168Z'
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
            target: {apiVersion: apps/v1, executed: ae5f57de-7798-4994-9914-cc9b39ffec78, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '452', uid: cb56995d-7e81-4460-b164-662acd22630e}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-31T05:08:30.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2026-12-31T05:08:30.700168Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-31T05:08:31.711672Z'
          title: Denied
          type: decide
        uid: be1280ba-6807-4d9f-9891-70c01af75d17
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-31T05:08:28Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '464', uid: e1a6abd0-9b12-4ea6-b649-20e49d9c9738}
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
          plan: sha256:1775d0717b73a7086940758b5aab2805305782b46794ba7e97f3699388194fd2
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:08:29.417331Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-31T05:08:29.481805Z', startedAt: '2026-12-31T05:08:29.437521Z', transient: false}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:28.614922Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:29.417331Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:29.482131Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:08:29.482131Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:08:29.500928Z', message: 'table countersign_knowledge, id e1a6abd0-9b12-4ea6-b649-20e49d9c9738', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-31T05:08:29.500928Z', state: Done}
        knowledge: {entry: e1a6abd0-9b12-4ea6-b649-20e49d9c9738, location: 'table countersign_knowledge, id e1a6abd0-9b12-4ea6-b649-20e49d9c9738', store: sql}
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
          digest: sha256:1775d0717b73a7086940758b5aab2805305782b46794ba7e97f3699388194fd2
          plannedAt: '2026-12-31T05:08:28.614922Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '416', uid: 9a012bdc-b860-475e-8a8d-9d2a37de6114}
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
          durationMilliseconds: 44
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-31T05:08:28.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2026-12-31T05:08:28.614922Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:08:29.417331Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2026-12-31T05:08:29.482131Z', title: Failed, type: exec}
        uid: e1a6abd0-9b12-4ea6-b649-20e49d9c9738
        workloads:
        - baseline:
            at: '2026-12-31T05:08:29.438826Z'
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
      metadata: {creationTimestamp: '2026-12-31T05:08:26Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '458', uid: ae5f57de-7798-4994-9914-cc9b39ffec78}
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
          plan: sha256:52506281855138d16df7dddaf3b3983c390e5d710fa616652188740aceda1913
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-31T05:08:27.516757Z'
        attempts:
        - {finishedAt: '2026-12-31T05:08:27.663832Z', startedAt: '2026-12-31T05:08:27.533115Z'}
        completedOn: '2026-12-31'
        conditions:
        - {lastTransitionTime: '2026-12-31T05:08:26.636420Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-31T05:08:27.516757Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-31T05:08:27.665926Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-31T05:08:27.665926Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-31T05:08:27.665926Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-31T05:08:27.766248Z', message: 'table countersign_knowledge, id ae5f57de-7798-4994-9914-cc9b39ffec78', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-31T05:08:27.742203Z', state: Done}
          knowledge: {since: '2026-12-31T05:08:27.698876Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2026-12-31T05:08:27.766248Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2026-12-31T05:08:27.755450Z', state: Done}
        knowledge: {entry: ae5f57de-7798-4994-9914-cc9b39ffec78, location: 'table countersign_knowledge, id ae5f57de-7798-4994-9914-cc9b39ffec78', store: sql}
        message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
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
          digest: sha256:52506281855138d16df7dddaf3b3983c390e5d710fa616652188740aceda1913
          plannedAt: '2026-12-31T05:08:26.636420Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '415', uid: cb56995d-7e81-4460-b164-662acd22630e}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 131
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:08:26.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-31T05:08:26.636420Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-31T05:08:27.516757Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 131 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:08:27.665926Z', title: Executed, type: exec}
        uid: ae5f57de-7798-4994-9914-cc9b39ffec78
        workloads:
        - baseline:
            at: '2026-12-31T05:08:27.543852Z'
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

      - **Approval ID**: sqlite/failed (e1a6abd0-9b12-4ea6-b649-20e49d9c9738)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-31T05:08:29.482643Z'
    createdBy: approval_execution
    id: e1a6abd0-9b12-4ea6-b649-20e49d9c9738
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

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (ae5f57de-7798-4994-9914-cc9b39ffec78)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:27.667691Z'
    createdBy: approval_execution
    id: ae5f57de-7798-4994-9914-cc9b39ffec78
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-31T05:08:26.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-31T05:08:26.636420Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-31T05:08:27.516757Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 131 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-31T05:08:27.665926Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n sqlite -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Affected services**: not linked

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (ae5f57de-7798-4994-9914-cc9b39ffec78)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:27.667691Z'
    createdBy: approval_execution
    id: ae5f57de-7798-4994-9914-cc9b39ffec78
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
    createdAt: '2026-12-31T05:08:27.719592Z'
    createdBy: approval_execution
    id: 0c976c2e-5d28-4e63-a834-e5c1e569d383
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

      - **Result**: Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (ae5f57de-7798-4994-9914-cc9b39ffec78)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-31T05:08:27.667691Z'
    createdBy: approval_execution
    id: ae5f57de-7798-4994-9914-cc9b39ffec78
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
