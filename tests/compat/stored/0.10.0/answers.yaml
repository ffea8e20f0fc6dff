configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-04T17:26:07Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '770', uid: c2f61273-76e3-4258-aa53-42a18df18eea}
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
          plan: sha256:30d6fea163cbe5ac37e1e6b140fb5462892dc2705076d76651ebdb9bf7e9338a
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:26:07.077504Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:26:07.077504Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:26:07.830142Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None}
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:30d6fea163cbe5ac37e1e6b140fb5462892dc2705076d76651ebdb9bf7e9338a
          plannedAt: '2027-01-04T17:26:07.077504Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 66deacbd-e450-465b-b364-3b2d5882e8db, kind: Deployment, name: web, namespace: configmap, resourceVersion: '743', uid: 3b9780da-b7ee-4793-9918-c9f23a32b9dc}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:07.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:07.077504Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-04T17:26:07.830142Z'
          title: Denied
          type: decide
        uid: c2f61273-76e3-4258-aa53-42a18df18eea
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-04T17:26:05Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '762', uid: 4a2dec2f-7b6e-448b-b3b1-10cafd230d09}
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
          plan: sha256:5cd117dc15f04cac2c9f9b704d3f36b0328d3e5e5302bbd74e8cb7b28532627f
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:26:06.194591Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-04T17:26:06.237819Z', startedAt: '2027-01-04T17:26:06.207777Z', transient: false}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:26:05.433289Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:26:06.194591Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:26:06.239373Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:26:06.239373Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:26:06.251767Z', message: 'ConfigMap countersign-system/countersign-knowledge-08, key 4a2dec2f-7b6e-448b-b3b1-10cafd230d09', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-04T17:26:06.251767Z', state: Done}
        knowledge: {entry: 4a2dec2f-7b6e-448b-b3b1-10cafd230d09, location: 'ConfigMap countersign-system/countersign-knowledge-08, key 4a2dec2f-7b6e-448b-b3b1-10cafd230d09', store: configmap}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-04T17:26:06.239373Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:5cd117dc15f04cac2c9f9b704d3f36b0328d3e5e5302bbd74e8cb7b28532627f
          plannedAt: '2027-01-04T17:26:05.433289Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '706', uid: 4c91df6f-a261-4c73-8799-e5cc3d8939ff}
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
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 30
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', outcome: Failed, target: Deployment/cart}
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-04T17:26:05.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:05.433289Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:26:06.194591Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-04T17:26:06.239373Z', title: Failed, type: exec}
        uid: 4a2dec2f-7b6e-448b-b3b1-10cafd230d09
        workloads:
        - baseline:
            at: '2027-01-04T17:26:06.208752Z'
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
      metadata: {creationTimestamp: '2027-01-04T17:26:03Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '751', uid: 66deacbd-e450-465b-b364-3b2d5882e8db}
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
          plan: sha256:bf9778e18ce83b13dfe6d4b9604df59a460de7a127225c5eb88531e2493836d5
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:26:04.481224Z'
        attempts:
        - {finishedAt: '2027-01-04T17:26:04.615906Z', startedAt: '2027-01-04T17:26:04.493345Z'}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:26:03.720582Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:26:04.481224Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:26:04.622572Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:26:04.622572Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-04T17:26:04.622572Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:26:04.685914Z', message: 'ConfigMap countersign-system/countersign-knowledge-18, key 66deacbd-e450-465b-b364-3b2d5882e8db', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-04T17:26:04.670179Z', state: Done}
          knowledge: {since: '2027-01-04T17:26:04.639231Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-04T17:26:04.685914Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-04T17:26:04.679436Z', state: Done}
        knowledge: {entry: 66deacbd-e450-465b-b364-3b2d5882e8db, location: 'ConfigMap countersign-system/countersign-knowledge-18, key 66deacbd-e450-465b-b364-3b2d5882e8db', store: configmap}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:26:04.622572Z'}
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
          digest: sha256:bf9778e18ce83b13dfe6d4b9604df59a460de7a127225c5eb88531e2493836d5
          plannedAt: '2027-01-04T17:26:03.720582Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment configmap/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '705', uid: 3b9780da-b7ee-4793-9918-c9f23a32b9dc}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 123
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps:
          - {changed: true, message: 1 of 1 replicas are available, outcome: Succeeded, target: Deployment/web}
          workloads:
          - {desired: 1, name: Deployment configmap/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:26:03.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-04T17:26:03.720582Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:26:04.481224Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 123 ms', status: success, time: '2027-01-04T17:26:04.622572Z', title: Executed, type: exec}
        uid: 66deacbd-e450-465b-b364-3b2d5882e8db
        workloads:
        - baseline:
            at: '2027-01-04T17:26:04.503304Z'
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


      - **Category**: general

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Approval ID**: configmap/failed (4a2dec2f-7b6e-448b-b3b1-10cafd230d09)

      - **Outcome**: Change: None (at 2027-01-04T17:26:06Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-04T17:26:06.239982Z'
    createdBy: approval_execution
    id: 4a2dec2f-7b6e-448b-b3b1-10cafd230d09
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (66deacbd-e450-465b-b364-3b2d5882e8db)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:04Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:26:04.623710Z'
    createdBy: approval_execution
    id: 66deacbd-e450-465b-b364-3b2d5882e8db
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:26:03.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-04T17:26:03.720582Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-04T17:26:04.481224Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 123 ms', status: success, time: '2027-01-04T17:26:04.622572Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n configmap -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (66deacbd-e450-465b-b364-3b2d5882e8db)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:04Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:26:04.623710Z'
    createdBy: approval_execution
    id: 66deacbd-e450-465b-b364-3b2d5882e8db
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

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: configmap/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-04T17:26:04.655154Z'
    createdBy: approval_execution
    id: 660af810-f3bd-413e-8fc6-2e276ccc2da0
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (66deacbd-e450-465b-b364-3b2d5882e8db)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:04Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:26:04.623710Z'
    createdBy: approval_execution
    id: 66deacbd-e450-465b-b364-3b2d5882e8db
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
      metadata: {creationTimestamp: '2027-01-04T17:25:47Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '651', uid: 324003eb-6218-4fcf-a524-e2b22feaa6ce}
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
          plan: sha256:3ddfb79235f68f2fa04807563ad558fd752aab91e2dd783db6296064a0016752
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:47.530577Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:47.530577Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:48.229067Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None}
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:3ddfb79235f68f2fa04807563ad558fd752aab91e2dd783db6296064a0016752
          plannedAt: '2027-01-04T17:25:47.530577Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 640c3893-f74a-42be-88f7-8142a19ae61a, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '627', uid: 6f2f308b-efd2-49a9-bea9-a24408cde6e1}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:25:47.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:25:47.530577Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-04T17:25:48.229067Z'
          title: Denied
          type: decide
        uid: 324003eb-6218-4fcf-a524-e2b22feaa6ce
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-04T17:25:46Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '644', uid: 9dafc588-e092-44ad-8ef9-829d50d6b4b1}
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
          plan: sha256:e597e296d8d2aaad18dcea39d28024019531f922526a8fb2a2479aa43c79c169
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:25:46.728951Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-04T17:25:46.761716Z', startedAt: '2027-01-04T17:25:46.738453Z', transient: false}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:46.034215Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:46.728951Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:46.763244Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:25:46.763244Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:25:46.780932Z', message: 'table countersign_knowledge, id 9dafc588-e092-44ad-8ef9-829d50d6b4b1', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-04T17:25:46.780932Z', state: Done}
        knowledge: {entry: 9dafc588-e092-44ad-8ef9-829d50d6b4b1, location: 'table countersign_knowledge, id 9dafc588-e092-44ad-8ef9-829d50d6b4b1', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-04T17:25:46.763244Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:e597e296d8d2aaad18dcea39d28024019531f922526a8fb2a2479aa43c79c169
          plannedAt: '2027-01-04T17:25:46.034215Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '592', uid: 230732aa-4e55-47ad-8579-89280c178d89}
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
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 23
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', outcome: Failed, target: Deployment/cart}
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-04T17:25:46.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2027-01-04T17:25:46.034215Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:25:46.728951Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-04T17:25:46.763244Z', title: Failed, type: exec}
        uid: 9dafc588-e092-44ad-8ef9-829d50d6b4b1
        workloads:
        - baseline:
            at: '2027-01-04T17:25:46.739218Z'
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
      metadata: {creationTimestamp: '2027-01-04T17:25:44Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '634', uid: 640c3893-f74a-42be-88f7-8142a19ae61a}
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
          plan: sha256:00d366999eb14e68242d8169c41cf09015b51a6410e1e36b1da2734dfe6fda9a
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:25:45.096013Z'
        attempts:
        - {finishedAt: '2027-01-04T17:25:45.227273Z', startedAt: '2027-01-04T17:25:45.107967Z'}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:44.345851Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:45.096013Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:45.233370Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:25:45.233370Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-04T17:25:45.233370Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:25:45.316619Z', message: 'table countersign_knowledge, id 640c3893-f74a-42be-88f7-8142a19ae61a', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-04T17:25:45.300580Z', state: Done}
          knowledge: {since: '2027-01-04T17:25:45.263725Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-04T17:25:45.316619Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-04T17:25:45.310114Z', state: Done}
        knowledge: {entry: 640c3893-f74a-42be-88f7-8142a19ae61a, location: 'table countersign_knowledge, id 640c3893-f74a-42be-88f7-8142a19ae61a', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:25:45.233370Z'}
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
          digest: sha256:00d366999eb14e68242d8169c41cf09015b51a6410e1e36b1da2734dfe6fda9a
          plannedAt: '2027-01-04T17:25:44.345851Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment postgresql/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '590', uid: 6f2f308b-efd2-49a9-bea9-a24408cde6e1}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 119
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps:
          - {changed: true, message: 1 of 1 replicas are available, outcome: Succeeded, target: Deployment/web}
          workloads:
          - {desired: 1, name: Deployment postgresql/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:25:44.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-04T17:25:44.345851Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:25:45.096013Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 119 ms', status: success, time: '2027-01-04T17:25:45.233370Z', title: Executed, type: exec}
        uid: 640c3893-f74a-42be-88f7-8142a19ae61a
        workloads:
        - baseline:
            at: '2027-01-04T17:25:45.116483Z'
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


      - **Category**: general

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Approval ID**: postgresql/failed (9dafc588-e092-44ad-8ef9-829d50d6b4b1)

      - **Outcome**: Change: None (at 2027-01-04T17:25:46Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-04T17:25:46.763795Z'
    createdBy: approval_execution
    id: 9dafc588-e092-44ad-8ef9-829d50d6b4b1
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (640c3893-f74a-42be-88f7-8142a19ae61a)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:45Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:45.234544Z'
    createdBy: approval_execution
    id: 640c3893-f74a-42be-88f7-8142a19ae61a
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:25:44.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-04T17:25:44.345851Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-04T17:25:45.096013Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 119 ms', status: success, time: '2027-01-04T17:25:45.233370Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n postgresql -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (640c3893-f74a-42be-88f7-8142a19ae61a)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:45Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:45.234544Z'
    createdBy: approval_execution
    id: 640c3893-f74a-42be-88f7-8142a19ae61a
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

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: postgresql/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-04T17:25:45.275869Z'
    createdBy: approval_execution
    id: ad3e194d-8b9a-45c7-a9cb-f5efb2181443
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (640c3893-f74a-42be-88f7-8142a19ae61a)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:45Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:45.234544Z'
    createdBy: approval_execution
    id: 640c3893-f74a-42be-88f7-8142a19ae61a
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
      metadata: {creationTimestamp: '2027-01-04T17:25:28Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '540', uid: 49d242ef-030a-4121-a51d-dec8b57be240}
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
          plan: sha256:450a346889ed42210447d81139bb95c7de38ce86fc7bd15dcaafcb968854a80b
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:28.360882Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:28.360882Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:29.084225Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        message: 'Denied by bob: Not today.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None}
        phase: Denied
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:450a346889ed42210447d81139bb95c7de38ce86fc7bd15dcaafcb968854a80b
          plannedAt: '2027-01-04T17:25:28.360882Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '517', uid: bf58b5c6-4b7c-4a5d-a492-94c3e448d5ee}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:25:28.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:25:28.360882Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-04T17:25:29.084225Z'
          title: Denied
          type: decide
        uid: 49d242ef-030a-4121-a51d-dec8b57be240
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-04T17:25:26Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '533', uid: 1f7ed04d-463b-4672-947e-4b6437589ea4}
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
          plan: sha256:92a5fa6adaea94a9b732353cc90aa4b16e0d1971dd04d6b10c21126eb26cbc3c
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:25:27.549991Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-04T17:25:27.588062Z', startedAt: '2027-01-04T17:25:27.561784Z', transient: false}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:26.821505Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:27.549991Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:27.589623Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:25:27.589623Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:25:27.603911Z', message: 'table countersign_knowledge, id 1f7ed04d-463b-4672-947e-4b6437589ea4', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-04T17:25:27.603911Z', state: Done}
        knowledge: {entry: 1f7ed04d-463b-4672-947e-4b6437589ea4, location: 'table countersign_knowledge, id 1f7ed04d-463b-4672-947e-4b6437589ea4', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-04T17:25:27.589623Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:92a5fa6adaea94a9b732353cc90aa4b16e0d1971dd04d6b10c21126eb26cbc3c
          plannedAt: '2027-01-04T17:25:26.821505Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '480', uid: dd54bc7d-d6df-4924-8728-6fe97d2367ae}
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
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 26
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', outcome: Failed, target: Deployment/cart}
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-04T17:25:26.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2027-01-04T17:25:26.821505Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:25:27.549991Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-04T17:25:27.589623Z', title: Failed, type: exec}
        uid: 1f7ed04d-463b-4672-947e-4b6437589ea4
        workloads:
        - baseline:
            at: '2027-01-04T17:25:27.562842Z'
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
      metadata: {creationTimestamp: '2027-01-04T17:25:25Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '524', uid: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6}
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
          plan: sha256:d8c954890223f43814f862f5def6b1f027f67cdfd1d673ff053cdbefbc5e73df
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-04T17:25:25.840252Z'
        attempts:
        - {finishedAt: '2027-01-04T17:25:25.975714Z', startedAt: '2027-01-04T17:25:25.855243Z'}
        completedOn: '2027-01-04'
        conditions:
        - {lastTransitionTime: '2027-01-04T17:25:25.091658Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-04T17:25:25.840252Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-04T17:25:25.981946Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-04T17:25:25.981946Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-04T17:25:25.981946Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-04T17:25:26.052343Z', message: 'table countersign_knowledge, id 232f63cf-d306-4ad7-865d-d5e1bdd03ea6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-04T17:25:26.036521Z', state: Done}
          knowledge: {since: '2027-01-04T17:25:26.005834Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-04T17:25:26.052343Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-04T17:25:26.046427Z', state: Done}
        knowledge: {entry: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6, location: 'table countersign_knowledge, id 232f63cf-d306-4ad7-865d-d5e1bdd03ea6', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:25:25.981946Z'}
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
          digest: sha256:d8c954890223f43814f862f5def6b1f027f67cdfd1d673ff053cdbefbc5e73df
          plannedAt: '2027-01-04T17:25:25.091658Z'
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
            reachesNode: false
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Restart Deployment sqlite/web (1 pod)
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '479', uid: bf58b5c6-4b7c-4a5d-a492-94c3e448d5ee}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 120
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps:
          - {changed: true, message: 1 of 1 replicas are available, outcome: Succeeded, target: Deployment/web}
          workloads:
          - {desired: 1, name: Deployment sqlite/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:25:25.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-04T17:25:25.091658Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-04T17:25:25.840252Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 120 ms', status: success, time: '2027-01-04T17:25:25.981946Z', title: Executed, type: exec}
        uid: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6
        workloads:
        - baseline:
            at: '2027-01-04T17:25:25.865894Z'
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


      - **Category**: general

      - **Command**: `kubectl scale deployment/cart --replicas=2`

      - **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Approval ID**: sqlite/failed (1f7ed04d-463b-4672-947e-4b6437589ea4)

      - **Outcome**: Change: None (at 2027-01-04T17:25:27Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-04T17:25:27.590185Z'
    createdBy: approval_execution
    id: 1f7ed04d-463b-4672-947e-4b6437589ea4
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (232f63cf-d306-4ad7-865d-d5e1bdd03ea6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:25Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:25.983163Z'
    createdBy: approval_execution
    id: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-04T17:25:25.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-04T17:25:25.091658Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-04T17:25:25.840252Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 120 ms', status: success, time: '2027-01-04T17:25:25.981946Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n sqlite -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (232f63cf-d306-4ad7-865d-d5e1bdd03ea6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:25Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:25.983163Z'
    createdBy: approval_execution
    id: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6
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

      - **Repaired by**: repair (human_approved)

      - **Effectiveness**: 4/5

      - **Incident ID**: sqlite/inc-1


      ## Description


      web 記憶體不足. It began at noon.


      ## What repaired it


      kubectl rollout restart deployment/web'
    createdAt: '2027-01-04T17:25:26.019819Z'
    createdBy: approval_execution
    id: 5479452a-7031-438b-b0c5-dbe8081aa6f4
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

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (232f63cf-d306-4ad7-865d-d5e1bdd03ea6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:25:25Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-04T17:25:25.983163Z'
    createdBy: approval_execution
    id: 232f63cf-d306-4ad7-865d-d5e1bdd03ea6
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
