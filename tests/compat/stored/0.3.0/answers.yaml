configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:19:01Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '675', uid: 7ff35c1a-d25f-4e26-8dc6-ad89d16156b8}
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
          plan: sha256:4c85299ceefe9eb3b5331d48ec53baaea6c5ec54cc86d7b92f5102e61c4c21fd
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:19:01.275978Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:19:01.275978Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:19:03.870194Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:4c85299ceefe9eb3b5331d48ec53baaea6c5ec54cc86d7b92f5102e61c4c21fd
          plannedAt: '2026-12-26T09:19:01.275978Z'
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
              target: {kind: Deployment, name: web, namespace: configmap}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 3782b6a0-3266-4c28-a157-a71d07eba00d, kind: Deployment, name: web, namespace: configmap, resourceVersion: '650', uid: 64d068de-f0d8-4f7a-b031-18e93e72851e}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T09:19:01.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2026-12-26T09:19:01.275978Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T09:19:03.870194Z'
          title: Denied
          type: decide
        uid: 7ff35c1a-d25f-4e26-8dc6-ad89d16156b8
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:18:56Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '666', uid: 4cf83b21-4fb1-4001-af15-5b62552419c3}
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
          plan: sha256:36e6c976cd6ce9b061c26b92fda848cb16ba907de00fcf1e39dac4998cb14be7
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:18:58.777287Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T09:18:58.875770Z', startedAt: '2026-12-26T09:18:58.852010Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:18:56.288625Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:18:58.777287Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:18:58.885156Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:18:58.885156Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:18:58.928983Z', message: 'ConfigMap countersign-system/countersign-knowledge-06, key 4cf83b21-4fb1-4001-af15-5b62552419c3', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T09:18:58.928983Z', state: Done}
        knowledge: {entry: 4cf83b21-4fb1-4001-af15-5b62552419c3, location: 'ConfigMap countersign-system/countersign-knowledge-06, key 4cf83b21-4fb1-4001-af15-5b62552419c3', store: configmap}
        message: 'The API server rejected the change: injected'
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
          digest: sha256:36e6c976cd6ce9b061c26b92fda848cb16ba907de00fcf1e39dac4998cb14be7
          plannedAt: '2026-12-26T09:18:56.288625Z'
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
              target: {kind: Deployment, name: cart, namespace: configmap}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '612', uid: 8d5a05d5-913c-4c2b-b1f1-514cabd9b2a4}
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
          durationMilliseconds: 24
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T09:18:56.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2026-12-26T09:18:56.288625Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:18:58.777287Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T09:18:58.885156Z', title: Failed, type: exec}
        uid: 4cf83b21-4fb1-4001-af15-5b62552419c3
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:18:51Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '658', uid: 3782b6a0-3266-4c28-a157-a71d07eba00d}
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
          plan: sha256:9d459fa61bd36fe5536e52fd22b2556681c70b82301bed614a4c8df25591c1c2
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:18:53.758143Z'
        attempts:
        - {finishedAt: '2026-12-26T09:18:54.018486Z', startedAt: '2026-12-26T09:18:53.807162Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:18:51.224550Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:18:53.758143Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:18:54.022441Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:18:54.022441Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T09:18:54.022441Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:18:54.294783Z', message: 'ConfigMap countersign-system/countersign-knowledge-15, key 3782b6a0-3266-4c28-a157-a71d07eba00d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T09:18:54.245525Z', state: Done}
          knowledge: {since: '2026-12-26T09:18:54.167177Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2026-12-26T09:18:54.294783Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2026-12-26T09:18:54.273264Z', state: Done}
        knowledge: {entry: 3782b6a0-3266-4c28-a157-a71d07eba00d, location: 'ConfigMap countersign-system/countersign-knowledge-15, key 3782b6a0-3266-4c28-a157-a71d07eba00d', store: configmap}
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
          digest: sha256:9d459fa61bd36fe5536e52fd22b2556681c70b82301bed614a4c8df25591c1c2
          plannedAt: '2026-12-26T09:18:51.224550Z'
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
              target: {kind: Deployment, name: web, namespace: configmap}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment configmap/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '610', uid: 64d068de-f0d8-4f7a-b031-18e93e72851e}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 211
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:18:51.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-26T09:18:51.224550Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:18:53.758143Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 211 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:18:54.022441Z', title: Executed, type: exec}
        uid: 3782b6a0-3266-4c28-a157-a71d07eba00d
    kind: List
  search --outcome failure -n configmap -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: configmap/failed (4cf83b21-4fb1-4001-af15-5b62552419c3)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T09:18:58.886140Z'
    createdBy: approval_execution
    id: 4cf83b21-4fb1-4001-af15-5b62552419c3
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

      - **Approval ID**: configmap/repair (3782b6a0-3266-4c28-a157-a71d07eba00d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:54.030609Z'
    createdBy: approval_execution
    id: 3782b6a0-3266-4c28-a157-a71d07eba00d
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:18:51.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-26T09:18:51.224550Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T09:18:53.758143Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 211 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:18:54.022441Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (3782b6a0-3266-4c28-a157-a71d07eba00d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:54.030609Z'
    createdBy: approval_execution
    id: 3782b6a0-3266-4c28-a157-a71d07eba00d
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
    createdAt: '2026-12-26T09:18:54.193340Z'
    createdBy: approval_execution
    id: fae1f414-2629-4b48-aa6a-b85f606bb941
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

      - **Approval ID**: configmap/repair (3782b6a0-3266-4c28-a157-a71d07eba00d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:54.030609Z'
    createdBy: approval_execution
    id: 3782b6a0-3266-4c28-a157-a71d07eba00d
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
      metadata: {creationTimestamp: '2026-12-26T09:18:18Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '565', uid: 21d1176f-5d2d-4855-b6e3-33801e315efc}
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
          plan: sha256:a74f2ae410dfec3aeb361ac064728d8a71cd08303cd65a3fec7c1279914148b0
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:18:18.057406Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:18:18.057406Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:18:20.886739Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:a74f2ae410dfec3aeb361ac064728d8a71cd08303cd65a3fec7c1279914148b0
          plannedAt: '2026-12-26T09:18:18.057406Z'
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
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: f9d5839b-fa7e-428e-a5e6-b648e85e333f, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '541', uid: 795362f5-d579-4d26-8757-2a1525dc4a1d}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T09:18:18.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2026-12-26T09:18:18.057406Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T09:18:20.886739Z'
          title: Denied
          type: decide
        uid: 21d1176f-5d2d-4855-b6e3-33801e315efc
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:18:12Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '558', uid: 258c0bd4-28f0-44db-9632-4ebf25da5b4b}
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
          plan: sha256:cca834df44500ae97eff5fa98090032c6ea51803d16efd0ea7ed748eb1530f0b
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:18:15.092231Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T09:18:15.145742Z', startedAt: '2026-12-26T09:18:15.124750Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:18:12.489516Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:18:15.092231Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:18:15.155263Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:18:15.155263Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:18:15.206848Z', message: 'table countersign_knowledge, id 258c0bd4-28f0-44db-9632-4ebf25da5b4b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T09:18:15.206848Z', state: Done}
        knowledge: {entry: 258c0bd4-28f0-44db-9632-4ebf25da5b4b, location: 'table countersign_knowledge, id 258c0bd4-28f0-44db-9632-4ebf25da5b4b', store: sql}
        message: 'The API server rejected the change: injected'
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
          digest: sha256:cca834df44500ae97eff5fa98090032c6ea51803d16efd0ea7ed748eb1530f0b
          plannedAt: '2026-12-26T09:18:12.489516Z'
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
              target: {kind: Deployment, name: cart, namespace: postgresql}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '507', uid: 2079078a-5a8c-4246-8d80-358b812d98af}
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
          durationMilliseconds: 21
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T09:18:12.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2026-12-26T09:18:12.489516Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:18:15.092231Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T09:18:15.155263Z', title: Failed, type: exec}
        uid: 258c0bd4-28f0-44db-9632-4ebf25da5b4b
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:18:06Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '547', uid: f9d5839b-fa7e-428e-a5e6-b648e85e333f}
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
          plan: sha256:345cda55ffa92ecea17b95e328f3601a64625a11f53328a62ad0c8b7bc045953
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:18:09.374708Z'
        attempts:
        - {finishedAt: '2026-12-26T09:18:09.633313Z', startedAt: '2026-12-26T09:18:09.422163Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:18:06.401507Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:18:09.374708Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:18:09.635537Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:18:09.635537Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T09:18:09.635537Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:18:10.020318Z', message: 'table countersign_knowledge, id f9d5839b-fa7e-428e-a5e6-b648e85e333f', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T09:18:09.952306Z', state: Done}
          knowledge: {since: '2026-12-26T09:18:09.834589Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2026-12-26T09:18:10.020318Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2026-12-26T09:18:09.991705Z', state: Done}
        knowledge: {entry: f9d5839b-fa7e-428e-a5e6-b648e85e333f, location: 'table countersign_knowledge, id f9d5839b-fa7e-428e-a5e6-b648e85e333f', store: sql}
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
          digest: sha256:345cda55ffa92ecea17b95e328f3601a64625a11f53328a62ad0c8b7bc045953
          plannedAt: '2026-12-26T09:18:06.401507Z'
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
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment postgresql/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '503', uid: 795362f5-d579-4d26-8757-2a1525dc4a1d}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 211
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:18:06.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-26T09:18:06.401507Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:18:09.374708Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 211 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:18:09.635537Z', title: Executed, type: exec}
        uid: f9d5839b-fa7e-428e-a5e6-b648e85e333f
    kind: List
  search --outcome failure -n postgresql -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: postgresql/failed (258c0bd4-28f0-44db-9632-4ebf25da5b4b)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T09:18:15.156030Z'
    createdBy: approval_execution
    id: 258c0bd4-28f0-44db-9632-4ebf25da5b4b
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

      - **Approval ID**: postgresql/repair (f9d5839b-fa7e-428e-a5e6-b648e85e333f)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:09.643628Z'
    createdBy: approval_execution
    id: f9d5839b-fa7e-428e-a5e6-b648e85e333f
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:18:06.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-26T09:18:06.401507Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T09:18:09.374708Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 211 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:18:09.635537Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (f9d5839b-fa7e-428e-a5e6-b648e85e333f)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:09.643628Z'
    createdBy: approval_execution
    id: f9d5839b-fa7e-428e-a5e6-b648e85e333f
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
    createdAt: '2026-12-26T09:18:09.871713Z'
    createdBy: approval_execution
    id: 68c521ec-d83a-4529-88d7-3ce3cda0be22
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

      - **Approval ID**: postgresql/repair (f9d5839b-fa7e-428e-a5e6-b648e85e333f)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:18:09.643628Z'
    createdBy: approval_execution
    id: f9d5839b-fa7e-428e-a5e6-b648e85e333f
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
      metadata: {creationTimestamp: '2026-12-26T09:17:36Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '459', uid: 72328668-94ad-4146-b82e-e9b0362442b9}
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
          plan: sha256:8f07a1ffedb49f467b961f87513f10fe769053031e43c0d17d6cbc4acbf44006
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:17:36.061211Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:17:36.061211Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:17:38.097953Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:8f07a1ffedb49f467b961f87513f10fe769053031e43c0d17d6cbc4acbf44006
          plannedAt: '2026-12-26T09:17:36.061211Z'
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
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 8ebb6fc7-629c-44f3-ba30-00c35a141603, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '437', uid: 8058eba3-ee30-4f7c-aadc-3bd98642f9a9}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T09:17:36.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2026-12-26T09:17:36.061211Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T09:17:38.097953Z'
          title: Denied
          type: decide
        uid: 72328668-94ad-4146-b82e-e9b0362442b9
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:17:32Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '454', uid: d431bf2a-89f1-44e2-9703-3712a0a644f4}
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
          plan: sha256:fe953866c85dd9b3072bbbb0032178b6fe5a0b04f0ef96e55aeae1a5b5aa226a
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:17:34.186436Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T09:17:34.254122Z', startedAt: '2026-12-26T09:17:34.229549Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:17:32.074016Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:17:34.186436Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:17:34.262363Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:17:34.262363Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:17:34.312008Z', message: 'table countersign_knowledge, id d431bf2a-89f1-44e2-9703-3712a0a644f4', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T09:17:34.312008Z', state: Done}
        knowledge: {entry: d431bf2a-89f1-44e2-9703-3712a0a644f4, location: 'table countersign_knowledge, id d431bf2a-89f1-44e2-9703-3712a0a644f4', store: sql}
        message: 'The API server rejected the change: injected'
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
          digest: sha256:fe953866c85dd9b3072bbbb0032178b6fe5a0b04f0ef96e55aeae1a5b5aa226a
          plannedAt: '2026-12-26T09:17:32.074016Z'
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
              target: {kind: Deployment, name: cart, namespace: sqlite}
              type: Scale
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '402', uid: 1239982f-850a-4dd2-bcb3-df45ac77c1c4}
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
          durationMilliseconds: 25
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T09:17:32.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2026-12-26T09:17:32.074016Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:17:34.186436Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T09:17:34.262363Z', title: Failed, type: exec}
        uid: d431bf2a-89f1-44e2-9703-3712a0a644f4
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T09:17:26Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '443', uid: 8ebb6fc7-629c-44f3-ba30-00c35a141603}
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
          plan: sha256:2e0f54543f4720fa812fe70f5be27a031007b2092922fd7e401858d0264debe4
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T09:17:29.158595Z'
        attempts:
        - {finishedAt: '2026-12-26T09:17:29.479344Z', startedAt: '2026-12-26T09:17:29.202335Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T09:17:26.577770Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T09:17:29.158595Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T09:17:29.484723Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T09:17:29.484723Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T09:17:29.484723Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T09:17:29.713343Z', message: 'table countersign_knowledge, id 8ebb6fc7-629c-44f3-ba30-00c35a141603', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T09:17:29.654077Z', state: Done}
          knowledge: {since: '2026-12-26T09:17:29.566832Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2026-12-26T09:17:29.713343Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2026-12-26T09:17:29.685781Z', state: Done}
        knowledge: {entry: 8ebb6fc7-629c-44f3-ba30-00c35a141603, location: 'table countersign_knowledge, id 8ebb6fc7-629c-44f3-ba30-00c35a141603', store: sql}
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
          digest: sha256:2e0f54543f4720fa812fe70f5be27a031007b2092922fd7e401858d0264debe4
          plannedAt: '2026-12-26T09:17:26.577770Z'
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
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: RestartRollout
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment sqlite/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '403', uid: 8058eba3-ee30-4f7c-aadc-3bd98642f9a9}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 277
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:17:26.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-26T09:17:26.577770Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T09:17:29.158595Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 277 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:17:29.484723Z', title: Executed, type: exec}
        uid: 8ebb6fc7-629c-44f3-ba30-00c35a141603
    kind: List
  search --outcome failure -n sqlite -o json:
  - category: general
    content: '# ❌ Human-approved repair


      - **Alert name**: none

      - **Category**: general

      - **Affected services**: not linked

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: sqlite/failed (d431bf2a-89f1-44e2-9703-3712a0a644f4)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T09:17:34.262923Z'
    createdBy: approval_execution
    id: d431bf2a-89f1-44e2-9703-3712a0a644f4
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

      - **Approval ID**: sqlite/repair (8ebb6fc7-629c-44f3-ba30-00c35a141603)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:17:29.488171Z'
    createdBy: approval_execution
    id: 8ebb6fc7-629c-44f3-ba30-00c35a141603
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T09:17:26.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-26T09:17:26.577770Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T09:17:29.158595Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 277 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T09:17:29.484723Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (8ebb6fc7-629c-44f3-ba30-00c35a141603)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:17:29.488171Z'
    createdBy: approval_execution
    id: 8ebb6fc7-629c-44f3-ba30-00c35a141603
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
    createdAt: '2026-12-26T09:17:29.597797Z'
    createdBy: approval_execution
    id: 96c90c8c-37d8-44b5-b471-5af5698c762c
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

      - **Approval ID**: sqlite/repair (8ebb6fc7-629c-44f3-ba30-00c35a141603)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T09:17:29.488171Z'
    createdBy: approval_execution
    id: 8ebb6fc7-629c-44f3-ba30-00c35a141603
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
