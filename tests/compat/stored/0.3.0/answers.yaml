configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:35:57Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '681', uid: 38055fda-4453-463b-90b6-50423f6644f6}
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
          plan: sha256:e20de751a00587ca3a7017d1f25cfa6820915a1536d65ed92bc6b08d1a4e19fa
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:57.143610Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:57.143610Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:58.689961Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:e20de751a00587ca3a7017d1f25cfa6820915a1536d65ed92bc6b08d1a4e19fa
          plannedAt: '2026-12-26T10:35:57.143610Z'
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
            target: {apiVersion: apps/v1, executed: f9d15e39-909b-406d-ae9e-33ccdd9844b6, kind: Deployment, name: web, namespace: configmap, resourceVersion: '656', uid: a5a78e40-f2e3-4c83-9b2b-1cf0785806f7}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:35:57.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:35:57.143610Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T10:35:58.689961Z'
          title: Denied
          type: decide
        uid: 38055fda-4453-463b-90b6-50423f6644f6
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:35:52Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '675', uid: a0fd0e2f-a06f-4875-8c83-ae8746daf0ea}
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
          plan: sha256:2c5f82c8faa9ca3a81f53ec40870c52efe26509672098763a4ff1982b61de678
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:35:55.311145Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T10:35:55.361500Z', startedAt: '2026-12-26T10:35:55.338812Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:52.846064Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:55.311145Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:55.377729Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:35:55.377729Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:35:55.417070Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key a0fd0e2f-a06f-4875-8c83-ae8746daf0ea', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T10:35:55.417070Z', state: Done}
        knowledge: {entry: a0fd0e2f-a06f-4875-8c83-ae8746daf0ea, location: 'ConfigMap countersign-system/countersign-knowledge-16, key a0fd0e2f-a06f-4875-8c83-ae8746daf0ea', store: configmap}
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
          digest: sha256:2c5f82c8faa9ca3a81f53ec40870c52efe26509672098763a4ff1982b61de678
          plannedAt: '2026-12-26T10:35:52.846064Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '619', uid: 6cb70ddb-acb7-4466-8697-13ba5f337926}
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
          durationMilliseconds: 23
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T10:35:52.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2026-12-26T10:35:52.846064Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:35:55.311145Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T10:35:55.377729Z', title: Failed, type: exec}
        uid: a0fd0e2f-a06f-4875-8c83-ae8746daf0ea
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:35:48Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '664', uid: f9d15e39-909b-406d-ae9e-33ccdd9844b6}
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
          plan: sha256:4045af2e899b2bb9122a4363285831061158a3a5a2d0c959bc249b87a9edf3bf
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:35:50.194906Z'
        attempts:
        - {finishedAt: '2026-12-26T10:35:50.392614Z', startedAt: '2026-12-26T10:35:50.220651Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:48.324154Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:50.194906Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:50.394964Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:35:50.394964Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T10:35:50.394964Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:35:50.694396Z', message: 'ConfigMap countersign-system/countersign-knowledge-26, key f9d15e39-909b-406d-ae9e-33ccdd9844b6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T10:35:50.633911Z', state: Done}
          knowledge: {since: '2026-12-26T10:35:50.534246Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2026-12-26T10:35:50.694396Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2026-12-26T10:35:50.673457Z', state: Done}
        knowledge: {entry: f9d15e39-909b-406d-ae9e-33ccdd9844b6, location: 'ConfigMap countersign-system/countersign-knowledge-26, key f9d15e39-909b-406d-ae9e-33ccdd9844b6', store: configmap}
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
          digest: sha256:4045af2e899b2bb9122a4363285831061158a3a5a2d0c959bc249b87a9edf3bf
          plannedAt: '2026-12-26T10:35:48.324154Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '621', uid: a5a78e40-f2e3-4c83-9b2b-1cf0785806f7}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 172
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:35:48.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-26T10:35:48.324154Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:35:50.194906Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 172 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:35:50.394964Z', title: Executed, type: exec}
        uid: f9d15e39-909b-406d-ae9e-33ccdd9844b6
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

      - **Approval ID**: configmap/failed (a0fd0e2f-a06f-4875-8c83-ae8746daf0ea)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T10:35:55.378451Z'
    createdBy: approval_execution
    id: a0fd0e2f-a06f-4875-8c83-ae8746daf0ea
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

      - **Approval ID**: configmap/repair (f9d15e39-909b-406d-ae9e-33ccdd9844b6)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:50.399404Z'
    createdBy: approval_execution
    id: f9d15e39-909b-406d-ae9e-33ccdd9844b6
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:35:48.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-26T10:35:48.324154Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T10:35:50.194906Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 172 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:35:50.394964Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (f9d15e39-909b-406d-ae9e-33ccdd9844b6)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:50.399404Z'
    createdBy: approval_execution
    id: f9d15e39-909b-406d-ae9e-33ccdd9844b6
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
    createdAt: '2026-12-26T10:35:50.582505Z'
    createdBy: approval_execution
    id: adfd1c44-ad6f-4d93-8910-aa492f698a68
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

      - **Approval ID**: configmap/repair (f9d15e39-909b-406d-ae9e-33ccdd9844b6)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:50.399404Z'
    createdBy: approval_execution
    id: f9d15e39-909b-406d-ae9e-33ccdd9844b6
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
      metadata: {creationTimestamp: '2026-12-26T10:35:24Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '577', uid: 633cf1c4-62cb-4de7-8d82-a3e0027f7981}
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
          plan: sha256:83c35dfff07eb341cf9a5ca0d1168b0cc124e50d2853a4ddc2b6f96b13f65ad6
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:24.642690Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:24.642690Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:26.727597Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:83c35dfff07eb341cf9a5ca0d1168b0cc124e50d2853a4ddc2b6f96b13f65ad6
          plannedAt: '2026-12-26T10:35:24.642690Z'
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
            target: {apiVersion: apps/v1, executed: 85873676-1b38-406b-b191-26e6d6158877, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '556', uid: e5728fcb-b871-45cb-bc5d-6f4347cba897}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:35:24.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:35:24.642690Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T10:35:26.727597Z'
          title: Denied
          type: decide
        uid: 633cf1c4-62cb-4de7-8d82-a3e0027f7981
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:35:19Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '571', uid: 0a22fd32-9250-4e1e-a709-c12f65293da0}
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
          plan: sha256:00f7b756f416d98f69f05245cbe4df611a9a4262dd2c8e397861da978d4df28c
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:35:22.016967Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T10:35:22.121040Z', startedAt: '2026-12-26T10:35:22.079991Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:19.705801Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:22.016967Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:22.138407Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:35:22.138407Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:35:22.229066Z', message: 'table countersign_knowledge, id 0a22fd32-9250-4e1e-a709-c12f65293da0', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T10:35:22.229066Z', state: Done}
        knowledge: {entry: 0a22fd32-9250-4e1e-a709-c12f65293da0, location: 'table countersign_knowledge, id 0a22fd32-9250-4e1e-a709-c12f65293da0', store: sql}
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
          digest: sha256:00f7b756f416d98f69f05245cbe4df611a9a4262dd2c8e397861da978d4df28c
          plannedAt: '2026-12-26T10:35:19.705801Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '520', uid: fcc29051-7a37-4a38-a3b2-1c5e85e5583e}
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
          durationMilliseconds: 41
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T10:35:19.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2026-12-26T10:35:19.705801Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:35:22.016967Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T10:35:22.138407Z', title: Failed, type: exec}
        uid: 0a22fd32-9250-4e1e-a709-c12f65293da0
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:35:15Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '562', uid: 85873676-1b38-406b-b191-26e6d6158877}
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
          plan: sha256:a51337b1afbcd4c79fca00642cb378313b781b9f0e5d1d17e95cd6c5a036b0e4
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:35:17.397624Z'
        attempts:
        - {finishedAt: '2026-12-26T10:35:17.744116Z', startedAt: '2026-12-26T10:35:17.476991Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:35:15.164324Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:35:17.397624Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:35:17.747145Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:35:17.747145Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T10:35:17.747145Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:35:18.144201Z', message: 'table countersign_knowledge, id 85873676-1b38-406b-b191-26e6d6158877', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T10:35:18.047292Z', state: Done}
          knowledge: {since: '2026-12-26T10:35:17.911311Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2026-12-26T10:35:18.144201Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2026-12-26T10:35:18.103860Z', state: Done}
        knowledge: {entry: 85873676-1b38-406b-b191-26e6d6158877, location: 'table countersign_knowledge, id 85873676-1b38-406b-b191-26e6d6158877', store: sql}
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
          digest: sha256:a51337b1afbcd4c79fca00642cb378313b781b9f0e5d1d17e95cd6c5a036b0e4
          plannedAt: '2026-12-26T10:35:15.164324Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '521', uid: e5728fcb-b871-45cb-bc5d-6f4347cba897}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 267
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:35:15.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-26T10:35:15.164324Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:35:17.397624Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 267 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:35:17.747145Z', title: Executed, type: exec}
        uid: 85873676-1b38-406b-b191-26e6d6158877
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

      - **Approval ID**: postgresql/failed (0a22fd32-9250-4e1e-a709-c12f65293da0)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T10:35:22.144818Z'
    createdBy: approval_execution
    id: 0a22fd32-9250-4e1e-a709-c12f65293da0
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

      - **Approval ID**: postgresql/repair (85873676-1b38-406b-b191-26e6d6158877)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:17.761808Z'
    createdBy: approval_execution
    id: 85873676-1b38-406b-b191-26e6d6158877
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:35:15.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-26T10:35:15.164324Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T10:35:17.397624Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 267 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:35:17.747145Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (85873676-1b38-406b-b191-26e6d6158877)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:17.761808Z'
    createdBy: approval_execution
    id: 85873676-1b38-406b-b191-26e6d6158877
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
    createdAt: '2026-12-26T10:35:17.952076Z'
    createdBy: approval_execution
    id: 5a10aefe-bd88-42f4-9b53-585b082f37a2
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

      - **Approval ID**: postgresql/repair (85873676-1b38-406b-b191-26e6d6158877)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:35:17.761808Z'
    createdBy: approval_execution
    id: 85873676-1b38-406b-b191-26e6d6158877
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
      metadata: {creationTimestamp: '2026-12-26T10:34:30Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '471', uid: 5bc0dac3-3ed8-45b9-b647-c8683e62ef03}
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
          plan: sha256:36f6c447fd3f239226eaeb131d143daab6885f314effa66a718deb6583138599
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:34:30.818686Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:34:30.818686Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:34:32.664935Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:36f6c447fd3f239226eaeb131d143daab6885f314effa66a718deb6583138599
          plannedAt: '2026-12-26T10:34:30.818686Z'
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
            target: {apiVersion: apps/v1, executed: 68f44cee-bf51-4a02-8450-a0da3c78b0c1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '448', uid: 1442d27d-3549-409a-a4b5-06a0938badc9}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-26T10:34:30.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2026-12-26T10:34:30.818686Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-26T10:34:32.664935Z'
          title: Denied
          type: decide
        uid: 5bc0dac3-3ed8-45b9-b647-c8683e62ef03
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:34:26Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '464', uid: 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae}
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
          plan: sha256:779fbd879d31a4447eac0512e3a4c50d4fd3e092ae6befd89f641b19789bc378
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:34:28.424150Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-26T10:34:28.463314Z', startedAt: '2026-12-26T10:34:28.445836Z', transient: false}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:34:26.045672Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:34:28.424150Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:34:28.469793Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:34:28.469793Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:34:28.493589Z', message: 'table countersign_knowledge, id 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-26T10:34:28.493589Z', state: Done}
        knowledge: {entry: 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae, location: 'table countersign_knowledge, id 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae', store: sql}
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
          digest: sha256:779fbd879d31a4447eac0512e3a4c50d4fd3e092ae6befd89f641b19789bc378
          plannedAt: '2026-12-26T10:34:26.045672Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '409', uid: 63464d9a-84f4-439c-987a-38c32896ac98}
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
          durationMilliseconds: 17
          message: 'The API server rejected the change: injected'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-26T10:34:26.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2026-12-26T10:34:26.045672Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:34:28.424150Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-26T10:34:28.469793Z', title: Failed, type: exec}
        uid: 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-26T10:34:16Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '456', uid: 68f44cee-bf51-4a02-8450-a0da3c78b0c1}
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
          plan: sha256:2d28bedd8f97b67392d90324ee21226bea0da186cf7c2bdc6f3c3b335640953b
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-26T10:34:21.861574Z'
        attempts:
        - {finishedAt: '2026-12-26T10:34:22.646166Z', startedAt: '2026-12-26T10:34:22.025425Z'}
        completedOn: '2026-12-26'
        conditions:
        - {lastTransitionTime: '2026-12-26T10:34:16.515597Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-26T10:34:21.861574Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-26T10:34:22.661214Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-26T10:34:22.661214Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-26T10:34:22.661214Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-26T10:34:23.375253Z', message: 'table countersign_knowledge, id 68f44cee-bf51-4a02-8450-a0da3c78b0c1', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-26T10:34:23.232316Z', state: Done}
          knowledge: {since: '2026-12-26T10:34:23.008174Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2026-12-26T10:34:23.375253Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2026-12-26T10:34:23.303226Z', state: Done}
        knowledge: {entry: 68f44cee-bf51-4a02-8450-a0da3c78b0c1, location: 'table countersign_knowledge, id 68f44cee-bf51-4a02-8450-a0da3c78b0c1', store: sql}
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
          digest: sha256:2d28bedd8f97b67392d90324ee21226bea0da186cf7c2bdc6f3c3b335640953b
          plannedAt: '2026-12-26T10:34:16.515597Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '408', uid: 1442d27d-3549-409a-a4b5-06a0938badc9}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 621
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:34:16.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-26T10:34:16.515597Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-26T10:34:21.861574Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 621 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:34:22.661214Z', title: Executed, type: exec}
        uid: 68f44cee-bf51-4a02-8450-a0da3c78b0c1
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

      - **Approval ID**: sqlite/failed (65097b8e-a87e-4eb6-b774-6ad3fc61d3ae)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-26T10:34:28.470467Z'
    createdBy: approval_execution
    id: 65097b8e-a87e-4eb6-b774-6ad3fc61d3ae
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

      - **Approval ID**: sqlite/repair (68f44cee-bf51-4a02-8450-a0da3c78b0c1)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:34:22.689773Z'
    createdBy: approval_execution
    id: 68f44cee-bf51-4a02-8450-a0da3c78b0c1
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-26T10:34:16.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-26T10:34:16.515597Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-26T10:34:21.861574Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 621 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-26T10:34:22.661214Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (68f44cee-bf51-4a02-8450-a0da3c78b0c1)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:34:22.689773Z'
    createdBy: approval_execution
    id: 68f44cee-bf51-4a02-8450-a0da3c78b0c1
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
    createdAt: '2026-12-26T10:34:23.122978Z'
    createdBy: approval_execution
    id: 2d7deb4c-bf6e-4360-bd5f-12170b102c62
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

      - **Approval ID**: sqlite/repair (68f44cee-bf51-4a02-8450-a0da3c78b0c1)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-26T10:34:22.689773Z'
    createdBy: approval_execution
    id: 68f44cee-bf51-4a02-8450-a0da3c78b0c1
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
