configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-30T05:53:43Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '699', uid: d328025c-6466-4c32-aac1-88a8e6ea2805}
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
          plan: sha256:1fdda08604a0408b415f1689569ad55fbb1a215be852db70b043cbdc7eb9ba0e
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:43.205412Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:43.205412Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:45.040729Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:1fdda08604a0408b415f1689569ad55fbb1a215be852db70b043cbdc7eb9ba0e
          plannedAt: '2026-12-30T05:53:43.205412Z'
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
            target: {apiVersion: apps/v1, executed: f840657d-fb61-4072-9685-b62fa388c73c, kind: Deployment, name: web, namespace: configmap, resourceVersion: '675', uid: a35ac281-e3bc-47a3-b212-e90171361ca2}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:53:43.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:53:43.205412Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-30T05:53:45.040729Z'
          title: Denied
          type: decide
        uid: d328025c-6466-4c32-aac1-88a8e6ea2805
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-30T05:53:39Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '694', uid: dfadd7ae-81fb-4906-9147-75f739033a19}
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
          plan: sha256:7d80078690dce8cc7fa3aa55221eedf6eee96028c913199d4bde0ae6caec2413
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:53:40.751767Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-30T05:53:40.916249Z', startedAt: '2026-12-30T05:53:40.802960Z', transient: false}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:39.086603Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:40.751767Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:40.916550Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:53:40.916550Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:53:40.956596Z', message: 'ConfigMap countersign-system/countersign-knowledge-28, key dfadd7ae-81fb-4906-9147-75f739033a19', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-30T05:53:40.956596Z', state: Done}
        knowledge: {entry: dfadd7ae-81fb-4906-9147-75f739033a19, location: 'ConfigMap countersign-system/countersign-knowledge-28, key dfadd7ae-81fb-4906-9147-75f739033a19', store: configmap}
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
          digest: sha256:7d80078690dce8cc7fa3aa55221eedf6eee96028c913199d4bde0ae6caec2413
          plannedAt: '2026-12-30T05:53:39.086603Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '639', uid: f1fa58e0-31b8-4abe-8362-ef00a94bd879}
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
          durationMilliseconds: 113
          message: 'The API server rejected the change: injected'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-30T05:53:39.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2026-12-30T05:53:39.086603Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:53:40.751767Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-30T05:53:40.916550Z', title: Failed, type: exec}
        uid: dfadd7ae-81fb-4906-9147-75f739033a19
        workloads:
        - baseline:
            at: '2026-12-30T05:53:40.812281Z'
            desired: 1
            failingPods: []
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
      metadata: {creationTimestamp: '2026-12-30T05:53:34Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '683', uid: f840657d-fb61-4072-9685-b62fa388c73c}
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
          plan: sha256:c8b9483dd9ed88b9924dc9f915748f4aa04ba7c376a2b0b226d434fd0c06e14d
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:53:36.755771Z'
        attempts:
        - {finishedAt: '2026-12-30T05:53:37.179147Z', startedAt: '2026-12-30T05:53:36.818679Z'}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:34.947244Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:36.755771Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:37.184048Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:53:37.184048Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-30T05:53:37.184048Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:53:37.471063Z', message: 'ConfigMap countersign-system/countersign-knowledge-22, key f840657d-fb61-4072-9685-b62fa388c73c', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-30T05:53:37.386022Z', state: Done}
          knowledge: {since: '2026-12-30T05:53:37.259100Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2026-12-30T05:53:37.471063Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2026-12-30T05:53:37.436840Z', state: Done}
        knowledge: {entry: f840657d-fb61-4072-9685-b62fa388c73c, location: 'ConfigMap countersign-system/countersign-knowledge-22, key f840657d-fb61-4072-9685-b62fa388c73c', store: configmap}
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
          digest: sha256:c8b9483dd9ed88b9924dc9f915748f4aa04ba7c376a2b0b226d434fd0c06e14d
          plannedAt: '2026-12-30T05:53:34.947244Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '635', uid: a35ac281-e3bc-47a3-b212-e90171361ca2}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 360
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:53:34.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-30T05:53:34.947244Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:53:36.755771Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 360 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:53:37.184048Z', title: Executed, type: exec}
        uid: f840657d-fb61-4072-9685-b62fa388c73c
        workloads:
        - baseline:
            at: '2026-12-30T05:53:36.852537Z'
            desired: 1
            failingPods: []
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

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: configmap/failed (dfadd7ae-81fb-4906-9147-75f739033a19)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-30T05:53:40.916964Z'
    createdBy: approval_execution
    id: dfadd7ae-81fb-4906-9147-75f739033a19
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

      - **Approval ID**: configmap/repair (f840657d-fb61-4072-9685-b62fa388c73c)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:37.186259Z'
    createdBy: approval_execution
    id: f840657d-fb61-4072-9685-b62fa388c73c
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:53:34.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-30T05:53:34.947244Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-30T05:53:36.755771Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 360 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:53:37.184048Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (f840657d-fb61-4072-9685-b62fa388c73c)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:37.186259Z'
    createdBy: approval_execution
    id: f840657d-fb61-4072-9685-b62fa388c73c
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
    createdAt: '2026-12-30T05:53:37.315579Z'
    createdBy: approval_execution
    id: d333ab85-e447-4c4c-acb8-68aaa5f894cf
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

      - **Approval ID**: configmap/repair (f840657d-fb61-4072-9685-b62fa388c73c)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:37.186259Z'
    createdBy: approval_execution
    id: f840657d-fb61-4072-9685-b62fa388c73c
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
      metadata: {creationTimestamp: '2026-12-30T05:53:11Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '586', uid: 2d919a5e-ac6f-4dd5-adc8-9bdf65fec9a0}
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
          plan: sha256:cde6ef64d5da4f602c3ac247509c6989970ed45aa24915b4e0c2535b29f395ae
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:11.761487Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:11.761487Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:13.465599Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:cde6ef64d5da4f602c3ac247509c6989970ed45aa24915b4e0c2535b29f395ae
          plannedAt: '2026-12-30T05:53:11.761487Z'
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
            target: {apiVersion: apps/v1, executed: c6eef878-0183-4347-b141-d7dc40786d88, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '565', uid: f3f21964-13e5-4db6-9e30-b1a3425d0d7e}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:53:11.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:53:11.761487Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-30T05:53:13.465599Z'
          title: Denied
          type: decide
        uid: 2d919a5e-ac6f-4dd5-adc8-9bdf65fec9a0
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-30T05:53:08Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '581', uid: 28e12005-face-4dc3-a9b6-57bf39b0ee39}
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
          plan: sha256:fc116b94619f7d73d57696721e80e93ef6dd5af892c7ec7bd3d30ea5ae0e58e4
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:53:09.927199Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-30T05:53:10.070121Z', startedAt: '2026-12-30T05:53:09.975159Z', transient: false}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:08.365829Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:09.927199Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:10.070440Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:53:10.070440Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:53:10.149834Z', message: 'table countersign_knowledge, id 28e12005-face-4dc3-a9b6-57bf39b0ee39', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-30T05:53:10.149834Z', state: Done}
        knowledge: {entry: 28e12005-face-4dc3-a9b6-57bf39b0ee39, location: 'table countersign_knowledge, id 28e12005-face-4dc3-a9b6-57bf39b0ee39', store: sql}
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
          digest: sha256:fc116b94619f7d73d57696721e80e93ef6dd5af892c7ec7bd3d30ea5ae0e58e4
          plannedAt: '2026-12-30T05:53:08.365829Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '530', uid: 9b674b1a-5e3d-4993-9fbb-bc9561efe830}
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
          durationMilliseconds: 95
          message: 'The API server rejected the change: injected'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-30T05:53:08.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2026-12-30T05:53:08.365829Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:53:09.927199Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-30T05:53:10.070440Z', title: Failed, type: exec}
        uid: 28e12005-face-4dc3-a9b6-57bf39b0ee39
        workloads:
        - baseline:
            at: '2026-12-30T05:53:09.986344Z'
            desired: 1
            failingPods: []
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
      metadata: {creationTimestamp: '2026-12-30T05:53:04Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '571', uid: c6eef878-0183-4347-b141-d7dc40786d88}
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
          plan: sha256:05f38895e18baeb5a7611eeef3a34803d7595dd3bb1e66b80b9a6fddca5b6ee8
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:53:06.099267Z'
        attempts:
        - {finishedAt: '2026-12-30T05:53:06.455721Z', startedAt: '2026-12-30T05:53:06.149985Z'}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:53:04.219510Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:53:06.099267Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:53:06.461926Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:53:06.461926Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-30T05:53:06.461926Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:53:06.777700Z', message: 'table countersign_knowledge, id c6eef878-0183-4347-b141-d7dc40786d88', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-30T05:53:06.713005Z', state: Done}
          knowledge: {since: '2026-12-30T05:53:06.564342Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2026-12-30T05:53:06.777700Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2026-12-30T05:53:06.741169Z', state: Done}
        knowledge: {entry: c6eef878-0183-4347-b141-d7dc40786d88, location: 'table countersign_knowledge, id c6eef878-0183-4347-b141-d7dc40786d88', store: sql}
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
          digest: sha256:05f38895e18baeb5a7611eeef3a34803d7595dd3bb1e66b80b9a6fddca5b6ee8
          plannedAt: '2026-12-30T05:53:04.219510Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '525', uid: f3f21964-13e5-4db6-9e30-b1a3425d0d7e}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 306
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:53:04.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-30T05:53:04.219510Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:53:06.099267Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 306 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:53:06.461926Z', title: Executed, type: exec}
        uid: c6eef878-0183-4347-b141-d7dc40786d88
        workloads:
        - baseline:
            at: '2026-12-30T05:53:06.180900Z'
            desired: 1
            failingPods: []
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

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: postgresql/failed (28e12005-face-4dc3-a9b6-57bf39b0ee39)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-30T05:53:10.070844Z'
    createdBy: approval_execution
    id: 28e12005-face-4dc3-a9b6-57bf39b0ee39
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

      - **Approval ID**: postgresql/repair (c6eef878-0183-4347-b141-d7dc40786d88)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:06.464541Z'
    createdBy: approval_execution
    id: c6eef878-0183-4347-b141-d7dc40786d88
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:53:04.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-30T05:53:04.219510Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-30T05:53:06.099267Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 306 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:53:06.461926Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (c6eef878-0183-4347-b141-d7dc40786d88)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:06.464541Z'
    createdBy: approval_execution
    id: c6eef878-0183-4347-b141-d7dc40786d88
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
    createdAt: '2026-12-30T05:53:06.622283Z'
    createdBy: approval_execution
    id: 808edb2c-251d-45a5-8341-bb1b7396e8bf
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

      - **Approval ID**: postgresql/repair (c6eef878-0183-4347-b141-d7dc40786d88)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:53:06.464541Z'
    createdBy: approval_execution
    id: c6eef878-0183-4347-b141-d7dc40786d88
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
      metadata: {creationTimestamp: '2026-12-30T05:52:33Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '476', uid: 40ad572c-e9d1-41ba-a632-6c49a67afb3f}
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
          plan: sha256:2fe2e00a381e8af5fe22f5715b05a8bd0f65c43154770f28124d2548e3fe3a7e
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:52:33.045947Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:52:33.045947Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:52:35.273350Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:2fe2e00a381e8af5fe22f5715b05a8bd0f65c43154770f28124d2548e3fe3a7e
          plannedAt: '2026-12-30T05:52:33.045947Z'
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
            target: {apiVersion: apps/v1, executed: 3bd3a294-efc4-4191-8919-a66d098241a5, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '453', uid: d965eaa3-2e9c-42a4-9c66-c7abd137420e}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-30T05:52:33.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2026-12-30T05:52:33.045947Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-30T05:52:35.273350Z'
          title: Denied
          type: decide
        uid: 40ad572c-e9d1-41ba-a632-6c49a67afb3f
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-30T05:52:27Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '470', uid: 1f648240-d6bc-4766-b894-49e685e90e87}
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
          plan: sha256:a99c1756aeec67adf54a153a7149e3a9e90b2987edfacfbefac7250c7bc00912
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:52:29.972265Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-30T05:52:30.206709Z', startedAt: '2026-12-30T05:52:30.063405Z', transient: false}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:52:27.199042Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:52:29.972265Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:52:30.208636Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:52:30.208636Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:52:30.320688Z', message: 'table countersign_knowledge, id 1f648240-d6bc-4766-b894-49e685e90e87', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-30T05:52:30.320688Z', state: Done}
        knowledge: {entry: 1f648240-d6bc-4766-b894-49e685e90e87, location: 'table countersign_knowledge, id 1f648240-d6bc-4766-b894-49e685e90e87', store: sql}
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
          digest: sha256:a99c1756aeec67adf54a153a7149e3a9e90b2987edfacfbefac7250c7bc00912
          plannedAt: '2026-12-30T05:52:27.199042Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '419', uid: 8d909e23-6d7c-4228-acdf-4fea37a2de72}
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
          durationMilliseconds: 143
          message: 'The API server rejected the change: injected'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-30T05:52:27.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2026-12-30T05:52:27.199042Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:52:29.972265Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-30T05:52:30.208636Z', title: Failed, type: exec}
        uid: 1f648240-d6bc-4766-b894-49e685e90e87
        workloads:
        - baseline:
            at: '2026-12-30T05:52:30.066790Z'
            desired: 1
            failingPods: []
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
      metadata: {creationTimestamp: '2026-12-30T05:52:22Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '460', uid: 3bd3a294-efc4-4191-8919-a66d098241a5}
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
          plan: sha256:0b8b3ce06ea97596f4e721249f9f64899d734959b03596437b2519deef483099
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-30T05:52:24.356554Z'
        attempts:
        - {finishedAt: '2026-12-30T05:52:24.792186Z', startedAt: '2026-12-30T05:52:24.406470Z'}
        completedOn: '2026-12-30'
        conditions:
        - {lastTransitionTime: '2026-12-30T05:52:22.841648Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-30T05:52:24.356554Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-30T05:52:24.794730Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-30T05:52:24.794730Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-30T05:52:24.794730Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-30T05:52:25.198959Z', message: 'table countersign_knowledge, id 3bd3a294-efc4-4191-8919-a66d098241a5', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-30T05:52:25.108840Z', state: Done}
          knowledge: {since: '2026-12-30T05:52:25.004503Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2026-12-30T05:52:25.198959Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2026-12-30T05:52:25.156192Z', state: Done}
        knowledge: {entry: 3bd3a294-efc4-4191-8919-a66d098241a5, location: 'table countersign_knowledge, id 3bd3a294-efc4-4191-8919-a66d098241a5', store: sql}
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
          digest: sha256:0b8b3ce06ea97596f4e721249f9f64899d734959b03596437b2519deef483099
          plannedAt: '2026-12-30T05:52:22.841648Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '418', uid: d965eaa3-2e9c-42a4-9c66-c7abd137420e}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 386
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:52:22.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-30T05:52:22.841648Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-30T05:52:24.356554Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 386 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:52:24.794730Z', title: Executed, type: exec}
        uid: 3bd3a294-efc4-4191-8919-a66d098241a5
        workloads:
        - baseline:
            at: '2026-12-30T05:52:24.426059Z'
            desired: 1
            failingPods: []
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

      - **Result**: failed: The API server rejected the change: injected

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: none

      - **Approval ID**: sqlite/failed (1f648240-d6bc-4766-b894-49e685e90e87)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-30T05:52:30.210175Z'
    createdBy: approval_execution
    id: 1f648240-d6bc-4766-b894-49e685e90e87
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

      - **Approval ID**: sqlite/repair (3bd3a294-efc4-4191-8919-a66d098241a5)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:52:24.805575Z'
    createdBy: approval_execution
    id: 3bd3a294-efc4-4191-8919-a66d098241a5
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-30T05:52:22.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-30T05:52:22.841648Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-30T05:52:24.356554Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 386 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-30T05:52:24.794730Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (3bd3a294-efc4-4191-8919-a66d098241a5)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:52:24.805575Z'
    createdBy: approval_execution
    id: 3bd3a294-efc4-4191-8919-a66d098241a5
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
    createdAt: '2026-12-30T05:52:25.043079Z'
    createdBy: approval_execution
    id: 2595e98b-2ddb-4064-81f5-3d3e984837cd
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

      - **Approval ID**: sqlite/repair (3bd3a294-efc4-4191-8919-a66d098241a5)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-30T05:52:24.805575Z'
    createdBy: approval_execution
    id: 3bd3a294-efc4-4191-8919-a66d098241a5
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
