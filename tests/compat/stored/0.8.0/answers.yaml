configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-02T20:28:12Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '851', uid: d0fba3da-2135-422b-be88-3a703267419c}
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
          plan: sha256:ff92ce1eec931103b05b2466c82832115470e83e8bb9afeda0ef29703f8e6760
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:28:12.169822Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:28:12.169822Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:28:15.146465Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:ff92ce1eec931103b05b2466c82832115470e83e8bb9afeda0ef29703f8e6760
          plannedAt: '2027-01-02T20:28:12.169822Z'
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
            target: {apiVersion: apps/v1, executed: 32b72436-a743-4f63-adbc-44771d012c0b, kind: Deployment, name: web, namespace: configmap, resourceVersion: '818', uid: fd57a09c-59b2-4fe7-8bd0-8b8fe1b240a9}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:28:12.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:28:12.169822Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-02T20:28:15.146465Z'
          title: Denied
          type: decide
        uid: d0fba3da-2135-422b-be88-3a703267419c
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-02T20:28:03Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '841', uid: 02711eba-ecd7-426d-82eb-9feb5d9e5a53}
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
          plan: sha256:9581cfd5df9188615dec3e120ba520feb0708019920384a776481366bd92238e
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:28:06.908140Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-02T20:28:07.111551Z', startedAt: '2027-01-02T20:28:06.998083Z', transient: false}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:28:03.603150Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:28:06.908140Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:28:07.116031Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:28:07.116031Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:28:07.167203Z', message: 'ConfigMap countersign-system/countersign-knowledge-27, key 02711eba-ecd7-426d-82eb-9feb5d9e5a53', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-02T20:28:07.167203Z', state: Done}
        knowledge: {entry: 02711eba-ecd7-426d-82eb-9feb5d9e5a53, location: 'ConfigMap countersign-system/countersign-knowledge-27, key 02711eba-ecd7-426d-82eb-9feb5d9e5a53', store: configmap}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-02T20:28:07.116031Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:9581cfd5df9188615dec3e120ba520feb0708019920384a776481366bd92238e
          plannedAt: '2027-01-02T20:28:03.603150Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '774', uid: 2c844b4c-0491-465c-b89c-33fb891ac689}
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
          durationMilliseconds: 113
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-02T20:28:03.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2027-01-02T20:28:03.603150Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:28:06.908140Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-02T20:28:07.116031Z', title: Failed, type: exec}
        uid: 02711eba-ecd7-426d-82eb-9feb5d9e5a53
        workloads:
        - baseline:
            at: '2027-01-02T20:28:07.006852Z'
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
      metadata: {creationTimestamp: '2027-01-02T20:27:55Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '827', uid: 32b72436-a743-4f63-adbc-44771d012c0b}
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
          plan: sha256:93d7ebb0d6360b79598cafa21b30ac2a967665cd53fc702d6895411a7c5d5277
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:27:59.101728Z'
        attempts:
        - {finishedAt: '2027-01-02T20:27:59.696026Z', startedAt: '2027-01-02T20:27:59.167848Z'}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:27:55.490941Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:27:59.101728Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:27:59.726693Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:27:59.726693Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-02T20:27:59.726693Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:28:00.027159Z', message: 'ConfigMap countersign-system/countersign-knowledge-15, key 32b72436-a743-4f63-adbc-44771d012c0b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-02T20:27:59.958755Z', state: Done}
          knowledge: {since: '2027-01-02T20:27:59.804453Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-02T20:28:00.027159Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-02T20:28:00.000399Z', state: Done}
        knowledge: {entry: 32b72436-a743-4f63-adbc-44771d012c0b, location: 'ConfigMap countersign-system/countersign-knowledge-15, key 32b72436-a743-4f63-adbc-44771d012c0b', store: configmap}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:27:59.726693Z'}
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
          digest: sha256:93d7ebb0d6360b79598cafa21b30ac2a967665cd53fc702d6895411a7c5d5277
          plannedAt: '2027-01-02T20:27:55.490941Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '775', uid: fd57a09c-59b2-4fe7-8bd0-8b8fe1b240a9}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 528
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:27:55.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-02T20:27:55.490941Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:27:59.101728Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 528 ms', status: success, time: '2027-01-02T20:27:59.726693Z', title: Executed, type: exec}
        uid: 32b72436-a743-4f63-adbc-44771d012c0b
        workloads:
        - baseline:
            at: '2027-01-02T20:27:59.284894Z'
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

      - **Approval ID**: configmap/failed (02711eba-ecd7-426d-82eb-9feb5d9e5a53)

      - **Outcome**: Change: None (at 2027-01-02T20:28:07Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-02T20:28:07.119664Z'
    createdBy: approval_execution
    id: 02711eba-ecd7-426d-82eb-9feb5d9e5a53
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

      - **Approval ID**: configmap/repair (32b72436-a743-4f63-adbc-44771d012c0b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:27:59Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:27:59.732693Z'
    createdBy: approval_execution
    id: 32b72436-a743-4f63-adbc-44771d012c0b
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:27:55.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-02T20:27:55.490941Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-02T20:27:59.101728Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 528 ms', status: success, time: '2027-01-02T20:27:59.726693Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (32b72436-a743-4f63-adbc-44771d012c0b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:27:59Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:27:59.732693Z'
    createdBy: approval_execution
    id: 32b72436-a743-4f63-adbc-44771d012c0b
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
    createdAt: '2027-01-02T20:27:59.862778Z'
    createdBy: approval_execution
    id: afb44867-4b98-4501-9f06-d466c5792eef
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

      - **Approval ID**: configmap/repair (32b72436-a743-4f63-adbc-44771d012c0b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:27:59Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:27:59.732693Z'
    createdBy: approval_execution
    id: 32b72436-a743-4f63-adbc-44771d012c0b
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
      metadata: {creationTimestamp: '2027-01-02T20:26:44Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '705', uid: 8f46084c-dd08-4703-b6cb-ea132e8c1f26}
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
          plan: sha256:4ebc90a462692290be6a157477413bd6d15e2085435471a595e516bdcf9315ee
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:26:44.180590Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:26:44.180590Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:26:48.581942Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:4ebc90a462692290be6a157477413bd6d15e2085435471a595e516bdcf9315ee
          plannedAt: '2027-01-02T20:26:44.180590Z'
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
            target: {apiVersion: apps/v1, executed: 177dacf7-1125-45b7-9862-cf98d20f526d, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '675', uid: df52904e-974b-42e8-b70b-0c0e061d8d16}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:26:44.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:26:44.180590Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-02T20:26:48.581942Z'
          title: Denied
          type: decide
        uid: 8f46084c-dd08-4703-b6cb-ea132e8c1f26
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-02T20:26:35Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '694', uid: 27db0726-dddc-4bd8-9111-7ad4304bd019}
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
          plan: sha256:caaaf61feadc5882112ae4892be869b07355d1d83829cbbc16adf3fcdb5d452f
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:26:38.645283Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-02T20:26:38.806957Z', startedAt: '2027-01-02T20:26:38.699564Z', transient: false}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:26:35.698104Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:26:38.645283Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:26:38.813114Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:26:38.813114Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:26:38.892645Z', message: 'table countersign_knowledge, id 27db0726-dddc-4bd8-9111-7ad4304bd019', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-02T20:26:38.892645Z', state: Done}
        knowledge: {entry: 27db0726-dddc-4bd8-9111-7ad4304bd019, location: 'table countersign_knowledge, id 27db0726-dddc-4bd8-9111-7ad4304bd019', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-02T20:26:38.813114Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:caaaf61feadc5882112ae4892be869b07355d1d83829cbbc16adf3fcdb5d452f
          plannedAt: '2027-01-02T20:26:35.698104Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '635', uid: ce270d96-c8df-4af0-aa72-a253689d3ed5}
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
          durationMilliseconds: 107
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-02T20:26:35.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2027-01-02T20:26:35.698104Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:26:38.645283Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-02T20:26:38.813114Z', title: Failed, type: exec}
        uid: 27db0726-dddc-4bd8-9111-7ad4304bd019
        workloads:
        - baseline:
            at: '2027-01-02T20:26:38.712318Z'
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
      metadata: {creationTimestamp: '2027-01-02T20:26:30Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '681', uid: 177dacf7-1125-45b7-9862-cf98d20f526d}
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
          plan: sha256:688d509fe2fe71b801997d037ccc4a5936133c6eb26fcc6ba597e6fcdd6abf07
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:26:32.910267Z'
        attempts:
        - {finishedAt: '2027-01-02T20:26:33.221634Z', startedAt: '2027-01-02T20:26:32.938726Z'}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:26:30.307097Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:26:32.910267Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:26:33.233835Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:26:33.233835Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-02T20:26:33.233835Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:26:33.501339Z', message: 'table countersign_knowledge, id 177dacf7-1125-45b7-9862-cf98d20f526d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-02T20:26:33.457801Z', state: Done}
          knowledge: {since: '2027-01-02T20:26:33.360353Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-02T20:26:33.501339Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-02T20:26:33.478066Z', state: Done}
        knowledge: {entry: 177dacf7-1125-45b7-9862-cf98d20f526d, location: 'table countersign_knowledge, id 177dacf7-1125-45b7-9862-cf98d20f526d', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:26:33.233835Z'}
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
          digest: sha256:688d509fe2fe71b801997d037ccc4a5936133c6eb26fcc6ba597e6fcdd6abf07
          plannedAt: '2027-01-02T20:26:30.307097Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '633', uid: df52904e-974b-42e8-b70b-0c0e061d8d16}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 283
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:26:30.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-02T20:26:30.307097Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:26:32.910267Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 283 ms', status: success, time: '2027-01-02T20:26:33.233835Z', title: Executed, type: exec}
        uid: 177dacf7-1125-45b7-9862-cf98d20f526d
        workloads:
        - baseline:
            at: '2027-01-02T20:26:32.964029Z'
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

      - **Approval ID**: postgresql/failed (27db0726-dddc-4bd8-9111-7ad4304bd019)

      - **Outcome**: Change: None (at 2027-01-02T20:26:38Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-02T20:26:38.818781Z'
    createdBy: approval_execution
    id: 27db0726-dddc-4bd8-9111-7ad4304bd019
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

      - **Approval ID**: postgresql/repair (177dacf7-1125-45b7-9862-cf98d20f526d)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:26:33Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:26:33.236134Z'
    createdBy: approval_execution
    id: 177dacf7-1125-45b7-9862-cf98d20f526d
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:26:30.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-02T20:26:30.307097Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-02T20:26:32.910267Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 283 ms', status: success, time: '2027-01-02T20:26:33.233835Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (177dacf7-1125-45b7-9862-cf98d20f526d)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:26:33Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:26:33.236134Z'
    createdBy: approval_execution
    id: 177dacf7-1125-45b7-9862-cf98d20f526d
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
    createdAt: '2027-01-02T20:26:33.406444Z'
    createdBy: approval_execution
    id: cd805408-8251-4926-a663-cf9864be31b2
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

      - **Approval ID**: postgresql/repair (177dacf7-1125-45b7-9862-cf98d20f526d)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:26:33Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:26:33.236134Z'
    createdBy: approval_execution
    id: 177dacf7-1125-45b7-9862-cf98d20f526d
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
      metadata: {creationTimestamp: '2027-01-02T20:25:24Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '569', uid: 7551066a-14ab-4511-9b56-84ea0760d6d6}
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
          plan: sha256:64fb1ddc05b1fa2d329d27a43e1d0637a7ff7aaaa2f1a607c6f85afc538a0136
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:25:24.934085Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:25:24.934085Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:25:27.943697Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:64fb1ddc05b1fa2d329d27a43e1d0637a7ff7aaaa2f1a607c6f85afc538a0136
          plannedAt: '2027-01-02T20:25:24.934085Z'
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
            target: {apiVersion: apps/v1, executed: af24b327-0f41-45e1-8987-4c9b1f01200b, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '538', uid: a8bbc608-0fc8-4040-a269-4db469fa3fc2}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:25:24.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:25:24.934085Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-02T20:25:27.943697Z'
          title: Denied
          type: decide
        uid: 7551066a-14ab-4511-9b56-84ea0760d6d6
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-02T20:25:18Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '558', uid: fe0510e7-daf0-479c-a97a-a58620a49de4}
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
          plan: sha256:c3289faf1618ce71051d604f5913d4095db5b75a7e2b2636eb2bb1a620d6b2d3
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:25:20.989693Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-02T20:25:21.176404Z', startedAt: '2027-01-02T20:25:21.040846Z', transient: false}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:25:18.227066Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:25:20.989693Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:25:21.180665Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:25:21.180665Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:25:21.242285Z', message: 'table countersign_knowledge, id fe0510e7-daf0-479c-a97a-a58620a49de4', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-02T20:25:21.242285Z', state: Done}
        knowledge: {entry: fe0510e7-daf0-479c-a97a-a58620a49de4, location: 'table countersign_knowledge, id fe0510e7-daf0-479c-a97a-a58620a49de4', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-02T20:25:21.180665Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:c3289faf1618ce71051d604f5913d4095db5b75a7e2b2636eb2bb1a620d6b2d3
          plannedAt: '2027-01-02T20:25:18.227066Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '496', uid: 0f3a7071-3610-4fd5-ab7f-894541691668}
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
          durationMilliseconds: 136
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-02T20:25:18.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2027-01-02T20:25:18.227066Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:25:20.989693Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-02T20:25:21.180665Z', title: Failed, type: exec}
        uid: fe0510e7-daf0-479c-a97a-a58620a49de4
        workloads:
        - baseline:
            at: '2027-01-02T20:25:21.047239Z'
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
      metadata: {creationTimestamp: '2027-01-02T20:25:08Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '546', uid: af24b327-0f41-45e1-8987-4c9b1f01200b}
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
          plan: sha256:c882a68c4ca0fef00d87ac78106097933027aad9c0d8229058df9f8464621917
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-02T20:25:12.193430Z'
        attempts:
        - {finishedAt: '2027-01-02T20:25:12.763010Z', startedAt: '2027-01-02T20:25:12.275531Z'}
        completedOn: '2027-01-02'
        conditions:
        - {lastTransitionTime: '2027-01-02T20:25:08.285252Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-02T20:25:12.193430Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-02T20:25:12.795369Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-02T20:25:12.795369Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-02T20:25:12.795369Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-02T20:25:13.363300Z', message: 'table countersign_knowledge, id af24b327-0f41-45e1-8987-4c9b1f01200b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-02T20:25:13.262543Z', state: Done}
          knowledge: {since: '2027-01-02T20:25:13.018562Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-02T20:25:13.363300Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-02T20:25:13.316382Z', state: Done}
        knowledge: {entry: af24b327-0f41-45e1-8987-4c9b1f01200b, location: 'table countersign_knowledge, id af24b327-0f41-45e1-8987-4c9b1f01200b', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:25:12.795369Z'}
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
          digest: sha256:c882a68c4ca0fef00d87ac78106097933027aad9c0d8229058df9f8464621917
          plannedAt: '2027-01-02T20:25:08.285252Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '494', uid: a8bbc608-0fc8-4040-a269-4db469fa3fc2}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 487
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:25:08.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-02T20:25:08.285252Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-02T20:25:12.193430Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 487 ms', status: success, time: '2027-01-02T20:25:12.795369Z', title: Executed, type: exec}
        uid: af24b327-0f41-45e1-8987-4c9b1f01200b
        workloads:
        - baseline:
            at: '2027-01-02T20:25:12.357292Z'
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

      - **Approval ID**: sqlite/failed (fe0510e7-daf0-479c-a97a-a58620a49de4)

      - **Outcome**: Change: None (at 2027-01-02T20:25:21Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-02T20:25:21.181410Z'
    createdBy: approval_execution
    id: fe0510e7-daf0-479c-a97a-a58620a49de4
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

      - **Approval ID**: sqlite/repair (af24b327-0f41-45e1-8987-4c9b1f01200b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:25:12Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:25:12.801929Z'
    createdBy: approval_execution
    id: af24b327-0f41-45e1-8987-4c9b1f01200b
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-02T20:25:08.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-02T20:25:08.285252Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-02T20:25:12.193430Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 487 ms', status: success, time: '2027-01-02T20:25:12.795369Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (af24b327-0f41-45e1-8987-4c9b1f01200b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:25:12Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:25:12.801929Z'
    createdBy: approval_execution
    id: af24b327-0f41-45e1-8987-4c9b1f01200b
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
    createdAt: '2027-01-02T20:25:13.111413Z'
    createdBy: approval_execution
    id: a9352349-4f77-4a8f-a7c2-15c0fceba577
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

      - **Approval ID**: sqlite/repair (af24b327-0f41-45e1-8987-4c9b1f01200b)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:25:12Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-02T20:25:12.801929Z'
    createdBy: approval_execution
    id: af24b327-0f41-45e1-8987-4c9b1f01200b
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
