configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-10T01:02:25Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '806', uid: 51ecf1eb-3df9-48de-a233-bbff7d04d6bd}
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
          plan: sha256:ad51d8a280ef1ec25edf5379390182ecfc82ec204e351001e68e16a92a71879a
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:02:25.410319Z', message: Scale Deployment configmap/web from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:02:25.410319Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:02:26.710614Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:02:25.514112Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:02:26.711056Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'True', type: Stalled}
        expiresAt: '2027-01-17T01:02:25.000000Z'
        lifetime: {seconds: 604800, since: '2027-01-10T01:02:25.000000Z'}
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
          digest: sha256:ad51d8a280ef1ec25edf5379390182ecfc82ec204e351001e68e16a92a71879a
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:02:25.410319Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment configmap/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: configmap}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: bd1f19e7-b96c-4e85-af78-707f7c0184d6, kind: Deployment, name: web, namespace: configmap, resourceVersion: '773', uid: d4a386d5-9705-421f-a7cb-82fb0a59282a}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: configmap}
              type: Scale
          summary: Scale Deployment configmap/web from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-10T01:02:25.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:02:25.410319Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-10T01:02:26.710614Z'
          title: Denied
          type: decide
        uid: 51ecf1eb-3df9-48de-a233-bbff7d04d6bd
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-10T01:02:22Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '797', uid: c49a05c8-4e1d-479b-b7a2-9693239ae3be}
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
          plan: sha256:80b7716207d99794fa2492e27a5a5d64968077ab97321973406ed0b0b0a0fb5b
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:02:23.947945Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-10T01:02:24.070573Z', startedAt: '2027-01-10T01:02:23.978421Z', transient: false}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:02:22.307822Z', message: Scale Deployment configmap/cart from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:02:23.947945Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:02:24.098514Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:02:24.098514Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:02:24.159811Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key c49a05c8-4e1d-479b-b7a2-9693239ae3be', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:02:22.429382Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:02:24.161391Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'True', type: Stalled}
        effects:
          knowledge: {since: '2027-01-10T01:02:24.159811Z', state: Done}
        expiresAt: '2027-01-17T01:02:22.000000Z'
        knowledge: {entry: c49a05c8-4e1d-479b-b7a2-9693239ae3be, location: 'ConfigMap countersign-system/countersign-knowledge-00, key c49a05c8-4e1d-479b-b7a2-9693239ae3be', store: configmap}
        lifetime: {seconds: 604800, since: '2027-01-10T01:02:22.000000Z'}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-10T01:02:24.098514Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:80b7716207d99794fa2492e27a5a5d64968077ab97321973406ed0b0b0a0fb5b
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:02:22.307822Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment configmap/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: configmap}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment configmap/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '732', uid: e50aa52e-366e-49b0-b24c-c381f8f398fa}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: configmap}
              type: Scale
          summary: Scale Deployment configmap/cart from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 0}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-10T01:02:24.024615Z', state: Failed, step: 0}
          urlChecks: []
          writer: a188ac88f23d9fa2
        requiredSignatures: 1
        result:
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 92
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          steps: []
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-10T01:02:22.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:02:22.307822Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:02:23.947945Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-10T01:02:24.098514Z', title: Failed, type: exec}
        uid: c49a05c8-4e1d-479b-b7a2-9693239ae3be
        workloads:
        - baseline:
            at: '2027-01-10T01:02:23.984980Z'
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
      metadata: {creationTimestamp: '2027-01-10T01:02:18Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '784', uid: bd1f19e7-b96c-4e85-af78-707f7c0184d6}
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
          plan: sha256:dab6bd47be1262bc327ce3a634290f8175fc2fc516592f1254fc927638a78c43
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:02:19.945546Z'
        attempts:
        - {finishedAt: '2027-01-10T01:02:21.293507Z', startedAt: '2027-01-10T01:02:19.989342Z'}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:02:18.256610Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:02:19.945546Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:02:20.235784Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:02:21.321610Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-10T01:02:21.321610Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:02:21.541016Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key bd1f19e7-b96c-4e85-af78-707f7c0184d6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:02:21.397008Z', message: The request is Succeeded., reason: Succeeded, status: 'True', type: Ready}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-10T01:02:21.490766Z', state: Done}
          knowledge: {since: '2027-01-10T01:02:21.394520Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-10T01:02:21.541016Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-10T01:02:21.520592Z', state: Done}
        expiresAt: '2027-01-17T01:02:18.000000Z'
        knowledge: {entry: bd1f19e7-b96c-4e85-af78-707f7c0184d6, location: 'ConfigMap countersign-system/countersign-knowledge-00, key bd1f19e7-b96c-4e85-af78-707f7c0184d6', store: configmap}
        lifetime: {seconds: 604800, since: '2027-01-10T01:02:18.000000Z'}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-10T01:02:21.321610Z'}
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
          digest: sha256:dab6bd47be1262bc327ce3a634290f8175fc2fc516592f1254fc927638a78c43
          managedBy: []
          noRollback: {reason: NoReverse}
          plannedAt: '2027-01-10T01:02:18.256610Z'
          revision: 1
          riskReasons: [pods may be replaced]
          safeguards: {observeSeconds: 1}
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '733', uid: d4a386d5-9705-421f-a7cb-82fb0a59282a}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          observation: 'Observed for 1s: Deployment configmap/web has 1 of 1 pods ready, and had 1 before the request.'
          observedSince: '2027-01-10T01:02:20.235430Z'
          observedUntil: '2027-01-10T01:02:21.235430Z'
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-10T01:02:20.048799Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-10T01:02:20.202134Z'}
          urlChecks: []
          writer: d37199c6f1b5574b
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 1304
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
          workloads:
          - {desired: 1, name: Deployment configmap/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:02:18.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-10T01:02:18.256610Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:02:19.945546Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 1304 ms', status: success, time: '2027-01-10T01:02:21.321610Z', title: Executed, type: exec}
        uid: bd1f19e7-b96c-4e85-af78-707f7c0184d6
        workloads:
        - baseline:
            at: '2027-01-10T01:02:20.010390Z'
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

      - **Approval ID**: configmap/failed (c49a05c8-4e1d-479b-b7a2-9693239ae3be)

      - **Outcome**: Change: None (at 2027-01-10T01:02:24Z)


      ## Steps


      - Step 1 (Failed, changed nothing): Scale cart from 1 to 2 replicas


      ## Rollback


      - Not needed: nothing was changed.


      ## Description


      Sale at noon.'
    createdAt: '2027-01-10T01:02:24.099619Z'
    createdBy: approval_execution
    id: c49a05c8-4e1d-479b-b7a2-9693239ae3be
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment configmap/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (bd1f19e7-b96c-4e85-af78-707f7c0184d6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:02:21Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:02:21.327855Z'
    createdBy: approval_execution
    id: bd1f19e7-b96c-4e85-af78-707f7c0184d6
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:02:18.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-10T01:02:18.256610Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-10T01:02:19.945546Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 1304 ms', status: success, time: '2027-01-10T01:02:21.321610Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n configmap -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment configmap/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (bd1f19e7-b96c-4e85-af78-707f7c0184d6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:02:21Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:02:21.327855Z'
    createdBy: approval_execution
    id: bd1f19e7-b96c-4e85-af78-707f7c0184d6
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
    createdAt: '2027-01-10T01:02:21.440856Z'
    createdBy: approval_execution
    id: dc35b5a0-7328-46c9-b107-b9f8f73befe1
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment configmap/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: configmap/repair (bd1f19e7-b96c-4e85-af78-707f7c0184d6)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:02:21Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:02:21.327855Z'
    createdBy: approval_execution
    id: bd1f19e7-b96c-4e85-af78-707f7c0184d6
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
      metadata: {creationTimestamp: '2027-01-10T01:01:53Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '675', uid: 5b845ba7-d737-4160-b0d6-0dbd75e15b51}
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
          plan: sha256:aebdf981dc4d2d7e7013815007884358d3dd25d1e15d5166e6e9493eeec64cbc
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:53.987120Z', message: Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:53.987120Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:55.466522Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:54.153510Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:01:55.467056Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'True', type: Stalled}
        expiresAt: '2027-01-17T01:01:53.000000Z'
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:53.000000Z'}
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
          digest: sha256:aebdf981dc4d2d7e7013815007884358d3dd25d1e15d5166e6e9493eeec64cbc
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:01:53.987120Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment postgresql/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 39dc604f-0dd9-4c59-9011-b905bebd1bbc, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '649', uid: 5940fcf5-4884-4b16-93b1-433a2bd49761}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: postgresql}
              type: Scale
          summary: Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-10T01:01:53.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:01:53.987120Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-10T01:01:55.466522Z'
          title: Denied
          type: decide
        uid: 5b845ba7-d737-4160-b0d6-0dbd75e15b51
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-10T01:01:50Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '668', uid: 75ab0f4f-0157-41a8-90a6-5da61c327374}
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
          plan: sha256:2c006ffb1133f4dbb7cf2d962da69522158c32ba9191c1b37293d98ce3a4727b
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:01:52.300939Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-10T01:01:52.537517Z', startedAt: '2027-01-10T01:01:52.347814Z', transient: false}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:50.589860Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:52.300939Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:52.588941Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:01:52.588941Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:52.917472Z', message: 'table countersign_knowledge, id 75ab0f4f-0157-41a8-90a6-5da61c327374', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:01:50.884977Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:01:52.919142Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'True', type: Stalled}
        effects:
          knowledge: {since: '2027-01-10T01:01:52.917472Z', state: Done}
        expiresAt: '2027-01-17T01:01:50.000000Z'
        knowledge: {entry: 75ab0f4f-0157-41a8-90a6-5da61c327374, location: 'table countersign_knowledge, id 75ab0f4f-0157-41a8-90a6-5da61c327374', store: sql}
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:50.000000Z'}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-10T01:01:52.588941Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:2c006ffb1133f4dbb7cf2d962da69522158c32ba9191c1b37293d98ce3a4727b
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:01:50.589860Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment postgresql/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: postgresql}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment postgresql/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '608', uid: 267d367d-87a6-4cf4-9920-3ebd6db5ba5b}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: postgresql}
              type: Scale
          summary: Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 0}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-10T01:01:52.421952Z', state: Failed, step: 0}
          urlChecks: []
          writer: 579836e9f705222d
        requiredSignatures: 1
        result:
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 190
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          steps: []
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-10T01:01:50.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:01:50.589860Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:01:52.300939Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-10T01:01:52.588941Z', title: Failed, type: exec}
        uid: 75ab0f4f-0157-41a8-90a6-5da61c327374
        workloads:
        - baseline:
            at: '2027-01-10T01:01:52.360462Z'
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
      metadata: {creationTimestamp: '2027-01-10T01:01:46Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '659', uid: 39dc604f-0dd9-4c59-9011-b905bebd1bbc}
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
          plan: sha256:4b59b189784a430c4a2eb618c7fe5c102b4a209f2cfd99bf41d2f159662462d6
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:01:48.498017Z'
        attempts:
        - {finishedAt: '2027-01-10T01:01:49.908101Z', startedAt: '2027-01-10T01:01:48.546199Z'}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:46.903751Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:48.498017Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:48.849266Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:01:49.930116Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-10T01:01:49.930116Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:50.761632Z', message: 'table countersign_knowledge, id 39dc604f-0dd9-4c59-9011-b905bebd1bbc', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:01:50.311269Z', message: The request is Succeeded., reason: Succeeded, status: 'True', type: Ready}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-10T01:01:50.649134Z', state: Done}
          knowledge: {since: '2027-01-10T01:01:50.307270Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-10T01:01:50.761632Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-10T01:01:50.718720Z', state: Done}
        expiresAt: '2027-01-17T01:01:46.000000Z'
        knowledge: {entry: 39dc604f-0dd9-4c59-9011-b905bebd1bbc, location: 'table countersign_knowledge, id 39dc604f-0dd9-4c59-9011-b905bebd1bbc', store: sql}
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:46.000000Z'}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-10T01:01:49.930116Z'}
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
          digest: sha256:4b59b189784a430c4a2eb618c7fe5c102b4a209f2cfd99bf41d2f159662462d6
          managedBy: []
          noRollback: {reason: NoReverse}
          plannedAt: '2027-01-10T01:01:46.903751Z'
          revision: 1
          riskReasons: [pods may be replaced]
          safeguards: {observeSeconds: 1}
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '609', uid: 5940fcf5-4884-4b16-93b1-433a2bd49761}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          observation: 'Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.'
          observedSince: '2027-01-10T01:01:48.848780Z'
          observedUntil: '2027-01-10T01:01:49.848780Z'
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-10T01:01:48.605151Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-10T01:01:48.803195Z'}
          urlChecks: []
          writer: 6d821e8dfa19d37c
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 1362
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
          workloads:
          - {desired: 1, name: Deployment postgresql/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:01:46.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-10T01:01:46.903751Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:01:48.498017Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 1362 ms', status: success, time: '2027-01-10T01:01:49.930116Z', title: Executed, type: exec}
        uid: 39dc604f-0dd9-4c59-9011-b905bebd1bbc
        workloads:
        - baseline:
            at: '2027-01-10T01:01:48.566204Z'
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

      - **Approval ID**: postgresql/failed (75ab0f4f-0157-41a8-90a6-5da61c327374)

      - **Outcome**: Change: None (at 2027-01-10T01:01:52Z)


      ## Steps


      - Step 1 (Failed, changed nothing): Scale cart from 1 to 2 replicas


      ## Rollback


      - Not needed: nothing was changed.


      ## Description


      Sale at noon.'
    createdAt: '2027-01-10T01:01:52.590262Z'
    createdBy: approval_execution
    id: 75ab0f4f-0157-41a8-90a6-5da61c327374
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (39dc604f-0dd9-4c59-9011-b905bebd1bbc)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:49Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:49.937975Z'
    createdBy: approval_execution
    id: 39dc604f-0dd9-4c59-9011-b905bebd1bbc
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:01:46.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-10T01:01:46.903751Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-10T01:01:48.498017Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 1362 ms', status: success, time: '2027-01-10T01:01:49.930116Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n postgresql -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (39dc604f-0dd9-4c59-9011-b905bebd1bbc)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:49Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:49.937975Z'
    createdBy: approval_execution
    id: 39dc604f-0dd9-4c59-9011-b905bebd1bbc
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
    createdAt: '2027-01-10T01:01:50.373197Z'
    createdBy: approval_execution
    id: 790474b8-5cb7-4312-b6f2-2bed9f37f7b4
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment postgresql/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: postgresql/repair (39dc604f-0dd9-4c59-9011-b905bebd1bbc)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:49Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:49.937975Z'
    createdBy: approval_execution
    id: 39dc604f-0dd9-4c59-9011-b905bebd1bbc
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
      metadata: {creationTimestamp: '2027-01-10T01:01:19Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '554', uid: 207b621a-c48f-41d7-a2cb-05ea61ae7a9c}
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
          plan: sha256:9413680d1e8dc033d448a7fb22efc3394b27cfded6fcf4f37d69ed7c76fa858e
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:19.161627Z', message: Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:19.161627Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:20.735858Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:19.406557Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:01:20.736486Z', message: 'Denied by bob: Not today.', reason: Denied, status: 'True', type: Stalled}
        expiresAt: '2027-01-17T01:01:19.000000Z'
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:19.000000Z'}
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
          digest: sha256:9413680d1e8dc033d448a7fb22efc3394b27cfded6fcf4f37d69ed7c76fa858e
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:01:19.161627Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment sqlite/web}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/web from 1 to 2 replicas
            target: {apiVersion: apps/v1, executed: 774ca197-3ef0-415b-a0f3-43cf4d92ed98, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '525', uid: e7fc62ff-118c-4549-8c8b-2227ec5f6525}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: web, namespace: sqlite}
              type: Scale
          summary: Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        riskLevel: medium
        signed: 0/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-10T01:01:19.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:01:19.161627Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-10T01:01:20.735858Z'
          title: Denied
          type: decide
        uid: 207b621a-c48f-41d7-a2cb-05ea61ae7a9c
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-10T01:01:15Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '547', uid: 85450887-55ce-4ef3-8b86-ff1b24c95194}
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
          plan: sha256:5d34f36392f494387a5e63054c7012e0965b318dce33ec73aedbf92a6a81543d
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:01:17.379000Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-10T01:01:17.565689Z', startedAt: '2027-01-10T01:01:17.414730Z', transient: false}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:15.880612Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:17.379000Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:17.599524Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:01:17.599524Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:17.637491Z', message: 'table countersign_knowledge, id 85450887-55ce-4ef3-8b86-ff1b24c95194', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:01:16.033461Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'False', type: Ready}
        - {lastTransitionTime: '2027-01-10T01:01:17.639181Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', reason: Failed, status: 'True', type: Stalled}
        effects:
          knowledge: {since: '2027-01-10T01:01:17.637491Z', state: Done}
        expiresAt: '2027-01-17T01:01:15.000000Z'
        knowledge: {entry: 85450887-55ce-4ef3-8b86-ff1b24c95194, location: 'table countersign_knowledge, id 85450887-55ce-4ef3-8b86-ff1b24c95194', store: sql}
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:15.000000Z'}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-10T01:01:17.599524Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:5d34f36392f494387a5e63054c7012e0965b318dce33ec73aedbf92a6a81543d
          managedBy: []
          oneAction: true
          plannedAt: '2027-01-10T01:01:15.880612Z'
          revision: 1
          riskReasons: [the number of replicas changes]
          safeguards: {observeSeconds: 1, rollback: true, rollbackByDefault: true}
          steps:
          - affects:
            - {how: Spec, name: Deployment sqlite/cart}
            allChanges: []
            changes:
            - {after: '2', before: '1', field: spec.replicas}
            dangers: []
            deletes: []
            effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
            format: 9
            operation:
              scale: {replicas: 2}
              target: {kind: Deployment, name: cart, namespace: sqlite}
              type: Scale
            pods: 0
            reachesNode: false
            risk: medium
            rollback: true
            serverWarnings: []
            state: 1 of 1 replicas are ready.
            summary: Scale Deployment sqlite/cart from 1 to 2 replicas
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '488', uid: 0c7166a1-1768-480e-a950-da78e0593a05}
            undo:
              scale: {replicas: 1}
              target: {kind: Deployment, name: cart, namespace: sqlite}
              type: Scale
          summary: Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 0}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-10T01:01:17.497929Z', state: Failed, step: 0}
          urlChecks: []
          writer: 4665dd2a553f4f92
        requiredSignatures: 1
        result:
          cause: ActionFailed
          change: None
          changed: false
          durationMilliseconds: 151
          message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: 'The API server rejected the change: injected.', needsAttention: false, state: 'The request failed, and nothing was changed.'}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          steps: []
          workloads: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-10T01:01:15.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-10T01:01:15.880612Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:01:17.379000Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-10T01:01:17.599524Z', title: Failed, type: exec}
        uid: 85450887-55ce-4ef3-8b86-ff1b24c95194
        workloads:
        - baseline:
            at: '2027-01-10T01:01:17.419605Z'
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
      metadata: {creationTimestamp: '2027-01-10T01:01:12Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '535', uid: 774ca197-3ef0-415b-a0f3-43cf4d92ed98}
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
          plan: sha256:66b2859daa6f3682a2b7d30c3b1e5583b074a93b875baa9c789bffeef50e4c59
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-10T01:01:13.917686Z'
        attempts:
        - {finishedAt: '2027-01-10T01:01:15.316109Z', startedAt: '2027-01-10T01:01:13.973457Z'}
        completedOn: '2027-01-10'
        conditions:
        - {lastTransitionTime: '2027-01-10T01:01:12.375988Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-10T01:01:13.917686Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-10T01:01:14.268735Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-10T01:01:15.329600Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-10T01:01:15.329600Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-10T01:01:15.556113Z', message: 'table countersign_knowledge, id 774ca197-3ef0-415b-a0f3-43cf4d92ed98', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        - {lastTransitionTime: '2027-01-10T01:01:15.392621Z', message: The request is Succeeded., reason: Succeeded, status: 'True', type: Ready}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-10T01:01:15.490550Z', state: Done}
          knowledge: {since: '2027-01-10T01:01:15.390678Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-10T01:01:15.556113Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-10T01:01:15.527009Z', state: Done}
        expiresAt: '2027-01-17T01:01:12.000000Z'
        knowledge: {entry: 774ca197-3ef0-415b-a0f3-43cf4d92ed98, location: 'table countersign_knowledge, id 774ca197-3ef0-415b-a0f3-43cf4d92ed98', store: sql}
        lifetime: {seconds: 604800, since: '2027-01-10T01:01:12.000000Z'}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-10T01:01:15.329600Z'}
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
          digest: sha256:66b2859daa6f3682a2b7d30c3b1e5583b074a93b875baa9c789bffeef50e4c59
          managedBy: []
          noRollback: {reason: NoReverse}
          plannedAt: '2027-01-10T01:01:12.375988Z'
          revision: 1
          riskReasons: [pods may be replaced]
          safeguards: {observeSeconds: 1}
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '486', uid: e7fc62ff-118c-4549-8c8b-2227ec5f6525}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        progress:
          checks: []
          observation: 'Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.'
          observedSince: '2027-01-10T01:01:14.264423Z'
          observedUntil: '2027-01-10T01:01:15.264423Z'
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          rollback: []
          steps:
          - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-10T01:01:14.036026Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-10T01:01:14.229679Z'}
          urlChecks: []
          writer: 9196433330ae3deb
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 1343
          health: Healthy
          message: web is healthy. The change was made. Only readiness was checked.
          note: {needsAttention: false, state: web is healthy. The change was made. Only readiness was checked.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
          workloads:
          - {desired: 1, name: Deployment sqlite/web, ready: 1}
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:01:12.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-10T01:01:12.375988Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-10T01:01:13.917686Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 1343 ms', status: success, time: '2027-01-10T01:01:15.329600Z', title: Executed, type: exec}
        uid: 774ca197-3ef0-415b-a0f3-43cf4d92ed98
        workloads:
        - baseline:
            at: '2027-01-10T01:01:13.986697Z'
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

      - **Approval ID**: sqlite/failed (85450887-55ce-4ef3-8b86-ff1b24c95194)

      - **Outcome**: Change: None (at 2027-01-10T01:01:17Z)


      ## Steps


      - Step 1 (Failed, changed nothing): Scale cart from 1 to 2 replicas


      ## Rollback


      - Not needed: nothing was changed.


      ## Description


      Sale at noon.'
    createdAt: '2027-01-10T01:01:17.601015Z'
    createdBy: approval_execution
    id: 85450887-55ce-4ef3-8b86-ff1b24c95194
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (774ca197-3ef0-415b-a0f3-43cf4d92ed98)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:15Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:15.332463Z'
    createdBy: approval_execution
    id: 774ca197-3ef0-415b-a0f3-43cf4d92ed98
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-10T01:01:12.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-10T01:01:12.375988Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-10T01:01:13.917686Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 1343 ms', status: success, time: '2027-01-10T01:01:15.329600Z', title: Executed, type: exec}
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
  search memroy grows -n sqlite -o json:
  - category: memory
    content: '# ✅ Human-approved repair: KubePodOOMKilled


      - **Alert name**: KubePodOOMKilled

      - **Category**: memory

      - **Command**: `kubectl rollout restart deployment/web`

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (774ca197-3ef0-415b-a0f3-43cf4d92ed98)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:15Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:15.332463Z'
    createdBy: approval_execution
    id: 774ca197-3ef0-415b-a0f3-43cf4d92ed98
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
    createdAt: '2027-01-10T01:01:15.429624Z'
    createdBy: approval_execution
    id: 3f3ab610-4478-4112-9be1-fc6f3e021773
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

      - **Result**: web is healthy. The change was made. Only readiness was checked. Observed for 1s: Deployment sqlite/web has 1 of 1 pods ready, and had 1 before the request.

      - **Risk level**: medium

      - **Path**: approved manually

      - **Approved by**: alice

      - **Incident ID**: inc-1

      - **Approval ID**: sqlite/repair (774ca197-3ef0-415b-a0f3-43cf4d92ed98)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-10T01:01:15Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-10T01:01:15.332463Z'
    createdBy: approval_execution
    id: 774ca197-3ef0-415b-a0f3-43cf4d92ed98
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
