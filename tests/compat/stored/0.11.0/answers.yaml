configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-05T17:34:40Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '841', uid: 16091610-7111-4c07-8ff7-5239d3f4d9c2}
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
          plan: sha256:3b37a3ca7ff4010ec457d264ab30b6f56ae35dc090e8cd49e3443d34589f9d26
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:34:40.696764Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:34:40.696764Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:34:43.766258Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:3b37a3ca7ff4010ec457d264ab30b6f56ae35dc090e8cd49e3443d34589f9d26
          plannedAt: '2027-01-05T17:34:40.696764Z'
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
            target: {apiVersion: apps/v1, executed: 5f70ce13-6702-4588-913a-be322eeefd82, kind: Deployment, name: web, namespace: configmap, resourceVersion: '808', uid: 588ce205-1c87-40e5-8a36-452141126ae1}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-05T17:34:40.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2027-01-05T17:34:40.696764Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-05T17:34:43.766258Z'
          title: Denied
          type: decide
        uid: 16091610-7111-4c07-8ff7-5239d3f4d9c2
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-05T17:34:34Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '830', uid: 667b7b88-2037-48fc-bbac-24ef67215cee}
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
          plan: sha256:c793865a8aaab4f3160ba75dfb7a8bb7a7eaf9737150d1291b262d5cc42748e3
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:34:37.257175Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-05T17:34:37.433728Z', startedAt: '2027-01-05T17:34:37.298602Z', transient: false}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:34:34.219069Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:34:37.257175Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:34:37.436362Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:34:37.436362Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:34:37.468507Z', message: 'ConfigMap countersign-system/countersign-knowledge-24, key 667b7b88-2037-48fc-bbac-24ef67215cee', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-05T17:34:37.468507Z', state: Done}
        knowledge: {entry: 667b7b88-2037-48fc-bbac-24ef67215cee, location: 'ConfigMap countersign-system/countersign-knowledge-24, key 667b7b88-2037-48fc-bbac-24ef67215cee', store: configmap}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-05T17:34:37.436362Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:c793865a8aaab4f3160ba75dfb7a8bb7a7eaf9737150d1291b262d5cc42748e3
          plannedAt: '2027-01-05T17:34:34.219069Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '766', uid: a144b212-0f27-456f-9762-e8758a13f629}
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
          durationMilliseconds: 135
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-05T17:34:34.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2027-01-05T17:34:34.219069Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:34:37.257175Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-05T17:34:37.436362Z', title: Failed, type: exec}
        uid: 667b7b88-2037-48fc-bbac-24ef67215cee
        workloads:
        - baseline:
            at: '2027-01-05T17:34:37.300182Z'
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
      metadata: {creationTimestamp: '2027-01-05T17:34:27Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '816', uid: 5f70ce13-6702-4588-913a-be322eeefd82}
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
          plan: sha256:0a1acd1ad103b85d389bd0c9cdd04d01be2cd1bd5594955caf0b48d365077b52
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:34:29.795029Z'
        attempts:
        - {finishedAt: '2027-01-05T17:34:30.397493Z', startedAt: '2027-01-05T17:34:29.856049Z'}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:34:27.083684Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:34:29.795029Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:34:30.419538Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:34:30.419538Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-05T17:34:30.419538Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:34:30.782367Z', message: 'ConfigMap countersign-system/countersign-knowledge-22, key 5f70ce13-6702-4588-913a-be322eeefd82', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-05T17:34:30.696821Z', state: Done}
          knowledge: {since: '2027-01-05T17:34:30.534837Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-05T17:34:30.782367Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-05T17:34:30.743445Z', state: Done}
        knowledge: {entry: 5f70ce13-6702-4588-913a-be322eeefd82, location: 'ConfigMap countersign-system/countersign-knowledge-22, key 5f70ce13-6702-4588-913a-be322eeefd82', store: configmap}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-05T17:34:30.419538Z'}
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
          digest: sha256:0a1acd1ad103b85d389bd0c9cdd04d01be2cd1bd5594955caf0b48d365077b52
          plannedAt: '2027-01-05T17:34:27.083684Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '765', uid: 588ce205-1c87-40e5-8a36-452141126ae1}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 541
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:34:27.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-05T17:34:27.083684Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:34:29.795029Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 541 ms', status: success, time: '2027-01-05T17:34:30.419538Z', title: Executed, type: exec}
        uid: 5f70ce13-6702-4588-913a-be322eeefd82
        workloads:
        - baseline:
            at: '2027-01-05T17:34:29.890268Z'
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

      - **Approval ID**: configmap/failed (667b7b88-2037-48fc-bbac-24ef67215cee)

      - **Outcome**: Change: None (at 2027-01-05T17:34:37Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-05T17:34:37.437661Z'
    createdBy: approval_execution
    id: 667b7b88-2037-48fc-bbac-24ef67215cee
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

      - **Approval ID**: configmap/repair (5f70ce13-6702-4588-913a-be322eeefd82)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:34:30Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:34:30.422761Z'
    createdBy: approval_execution
    id: 5f70ce13-6702-4588-913a-be322eeefd82
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:34:27.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-05T17:34:27.083684Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-05T17:34:29.795029Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 541 ms', status: success, time: '2027-01-05T17:34:30.419538Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (5f70ce13-6702-4588-913a-be322eeefd82)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:34:30Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:34:30.422761Z'
    createdBy: approval_execution
    id: 5f70ce13-6702-4588-913a-be322eeefd82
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
    createdAt: '2027-01-05T17:34:30.619668Z'
    createdBy: approval_execution
    id: 727f977a-45e5-4236-a60e-c2b25bc709ce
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

      - **Approval ID**: configmap/repair (5f70ce13-6702-4588-913a-be322eeefd82)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:34:30Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:34:30.422761Z'
    createdBy: approval_execution
    id: 5f70ce13-6702-4588-913a-be322eeefd82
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
      metadata: {creationTimestamp: '2027-01-05T17:33:39Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '705', uid: c7709b60-6349-4ada-89c4-18cb99fc5549}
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
          plan: sha256:391a0a141192e33e59b46daebc4a2468c9c7e00698c71f6b6293a0c4303692c0
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:33:39.376945Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:33:39.376945Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:33:43.174843Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:391a0a141192e33e59b46daebc4a2468c9c7e00698c71f6b6293a0c4303692c0
          plannedAt: '2027-01-05T17:33:39.376945Z'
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
            target: {apiVersion: apps/v1, executed: 51237e77-b145-4388-87cd-65b69cc8e027, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '675', uid: 643a45c3-6ad6-45e8-840a-02e660ecacee}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-05T17:33:39.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2027-01-05T17:33:39.376945Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-05T17:33:43.174843Z'
          title: Denied
          type: decide
        uid: c7709b60-6349-4ada-89c4-18cb99fc5549
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-05T17:33:32Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '693', uid: 8f725a3b-da0b-4b0e-a827-dc295072a4e3}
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
          plan: sha256:9f8b00632d38fd6423607d4b6792e4e67617e67962a7cc9b0e3f46e16e78dab4
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:33:35.320259Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-05T17:33:35.567139Z', startedAt: '2027-01-05T17:33:35.390525Z', transient: false}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:33:32.555749Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:33:35.320259Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:33:35.571841Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:33:35.571841Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:33:35.670365Z', message: 'table countersign_knowledge, id 8f725a3b-da0b-4b0e-a827-dc295072a4e3', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-05T17:33:35.670365Z', state: Done}
        knowledge: {entry: 8f725a3b-da0b-4b0e-a827-dc295072a4e3, location: 'table countersign_knowledge, id 8f725a3b-da0b-4b0e-a827-dc295072a4e3', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-05T17:33:35.571841Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:9f8b00632d38fd6423607d4b6792e4e67617e67962a7cc9b0e3f46e16e78dab4
          plannedAt: '2027-01-05T17:33:32.555749Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '631', uid: adc3f60d-853f-4b47-b9a3-8061961b1d1c}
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
          durationMilliseconds: 177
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-05T17:33:32.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2027-01-05T17:33:32.555749Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:33:35.320259Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-05T17:33:35.571841Z', title: Failed, type: exec}
        uid: 8f725a3b-da0b-4b0e-a827-dc295072a4e3
        workloads:
        - baseline:
            at: '2027-01-05T17:33:35.395036Z'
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
      metadata: {creationTimestamp: '2027-01-05T17:33:24Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '682', uid: 51237e77-b145-4388-87cd-65b69cc8e027}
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
          plan: sha256:a80d27addc45585d70ff3b20c6b0c04dcfaf0428f120ac17665b485376ca7fb7
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:33:28.155164Z'
        attempts:
        - {finishedAt: '2027-01-05T17:33:28.926803Z', startedAt: '2027-01-05T17:33:28.238092Z'}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:33:24.933098Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:33:28.155164Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:33:28.976191Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:33:28.976191Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-05T17:33:28.976191Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:33:29.524949Z', message: 'table countersign_knowledge, id 51237e77-b145-4388-87cd-65b69cc8e027', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-05T17:33:29.430030Z', state: Done}
          knowledge: {since: '2027-01-05T17:33:29.200943Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-05T17:33:29.524949Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-05T17:33:29.477160Z', state: Done}
        knowledge: {entry: 51237e77-b145-4388-87cd-65b69cc8e027, location: 'table countersign_knowledge, id 51237e77-b145-4388-87cd-65b69cc8e027', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-05T17:33:28.976191Z'}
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
          digest: sha256:a80d27addc45585d70ff3b20c6b0c04dcfaf0428f120ac17665b485376ca7fb7
          plannedAt: '2027-01-05T17:33:24.933098Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '628', uid: 643a45c3-6ad6-45e8-840a-02e660ecacee}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 689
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:33:24.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-05T17:33:24.933098Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:33:28.155164Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 689 ms', status: success, time: '2027-01-05T17:33:28.976191Z', title: Executed, type: exec}
        uid: 51237e77-b145-4388-87cd-65b69cc8e027
        workloads:
        - baseline:
            at: '2027-01-05T17:33:28.298964Z'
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

      - **Approval ID**: postgresql/failed (8f725a3b-da0b-4b0e-a827-dc295072a4e3)

      - **Outcome**: Change: None (at 2027-01-05T17:33:35Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-05T17:33:35.574865Z'
    createdBy: approval_execution
    id: 8f725a3b-da0b-4b0e-a827-dc295072a4e3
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

      - **Approval ID**: postgresql/repair (51237e77-b145-4388-87cd-65b69cc8e027)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:33:28Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:33:28.991169Z'
    createdBy: approval_execution
    id: 51237e77-b145-4388-87cd-65b69cc8e027
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:33:24.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-05T17:33:24.933098Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-05T17:33:28.155164Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 689 ms', status: success, time: '2027-01-05T17:33:28.976191Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (51237e77-b145-4388-87cd-65b69cc8e027)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:33:28Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:33:28.991169Z'
    createdBy: approval_execution
    id: 51237e77-b145-4388-87cd-65b69cc8e027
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
    createdAt: '2027-01-05T17:33:29.293724Z'
    createdBy: approval_execution
    id: 7d0a1d64-f966-41a1-a77e-1bfd6699c908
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

      - **Approval ID**: postgresql/repair (51237e77-b145-4388-87cd-65b69cc8e027)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:33:28Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:33:28.991169Z'
    createdBy: approval_execution
    id: 51237e77-b145-4388-87cd-65b69cc8e027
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
      metadata: {creationTimestamp: '2027-01-05T17:32:35Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '571', uid: 30110e7e-0c59-41b8-9d52-46ab5c83cf41}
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
          plan: sha256:0200854e64260cf4225f6ee4a2507392d4271eace673c44f3c94659d9b7b5839
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:32:35.487850Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:32:35.487850Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:32:39.108335Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:0200854e64260cf4225f6ee4a2507392d4271eace673c44f3c94659d9b7b5839
          plannedAt: '2027-01-05T17:32:35.487850Z'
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
            target: {apiVersion: apps/v1, executed: b2696a9b-0af1-44fd-9cda-d537c28f3d53, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '541', uid: d0ca4692-95a4-4156-b7a1-f76ebda4d89f}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-05T17:32:35.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2027-01-05T17:32:35.487850Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-05T17:32:39.108335Z'
          title: Denied
          type: decide
        uid: 30110e7e-0c59-41b8-9d52-46ab5c83cf41
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-05T17:32:28Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '560', uid: 4e9a658b-0e84-4a64-979f-96321c92efa5}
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
          plan: sha256:b3d654a2c476e39f0c97d5106e6c42080c3a3c954de875bdcef40576beea54a9
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:32:31.839610Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-05T17:32:31.977452Z', startedAt: '2027-01-05T17:32:31.881859Z', transient: false}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:32:28.710905Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:32:31.839610Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:32:31.979525Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:32:31.979525Z', message: 'The request failed, and nothing was changed. The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:32:32.030902Z', message: 'table countersign_knowledge, id 4e9a658b-0e84-4a64-979f-96321c92efa5', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-05T17:32:32.030902Z', state: Done}
        knowledge: {entry: 4e9a658b-0e84-4a64-979f-96321c92efa5, location: 'table countersign_knowledge, id 4e9a658b-0e84-4a64-979f-96321c92efa5', store: sql}
        message: 'The request failed, and nothing was changed. The API server rejected the change: injected.'
        missingSignatures: []
        operation: Scale
        outcome: {change: None, observedAt: '2027-01-05T17:32:31.979525Z'}
        phase: Failed
        plan:
          blastRadius:
            affected: []
            allReplicas: false
            disruptionBudgets: []
            pods: 0
            services: []
            workloads: []
          digest: sha256:b3d654a2c476e39f0c97d5106e6c42080c3a3c954de875bdcef40576beea54a9
          plannedAt: '2027-01-05T17:32:28.710905Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '502', uid: 56ecda92-eefd-4b05-9cbc-d90760250f4c}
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
          durationMilliseconds: 96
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
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-05T17:32:28.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2027-01-05T17:32:28.710905Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:32:31.839610Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-05T17:32:31.979525Z', title: Failed, type: exec}
        uid: 4e9a658b-0e84-4a64-979f-96321c92efa5
        workloads:
        - baseline:
            at: '2027-01-05T17:32:31.883567Z'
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
      metadata: {creationTimestamp: '2027-01-05T17:32:20Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '549', uid: b2696a9b-0af1-44fd-9cda-d537c28f3d53}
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
          plan: sha256:401d3c36611fc62e36da3591353c23a6819ace32fda857c1d386cc2a4af15586
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-05T17:32:23.020415Z'
        attempts:
        - {finishedAt: '2027-01-05T17:32:23.565180Z', startedAt: '2027-01-05T17:32:23.067662Z'}
        completedOn: '2027-01-05'
        conditions:
        - {lastTransitionTime: '2027-01-05T17:32:20.148727Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-05T17:32:23.020415Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-05T17:32:23.589051Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-05T17:32:23.589051Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-05T17:32:23.589051Z', message: web is healthy. The change was made. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-05T17:32:24.139689Z', message: 'table countersign_knowledge, id b2696a9b-0af1-44fd-9cda-d537c28f3d53', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-05T17:32:24.013288Z', state: Done}
          knowledge: {since: '2027-01-05T17:32:23.782225Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-05T17:32:24.139689Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-05T17:32:24.083006Z', state: Done}
        knowledge: {entry: b2696a9b-0af1-44fd-9cda-d537c28f3d53, location: 'table countersign_knowledge, id b2696a9b-0af1-44fd-9cda-d537c28f3d53', store: sql}
        message: web is healthy. The change was made. Only readiness was checked.
        missingSignatures: []
        operation: RestartRollout
        outcome: {change: Applied, health: Healthy, observedAt: '2027-01-05T17:32:23.589051Z'}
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
          digest: sha256:401d3c36611fc62e36da3591353c23a6819ace32fda857c1d386cc2a4af15586
          plannedAt: '2027-01-05T17:32:20.148727Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '499', uid: d0ca4692-95a4-4156-b7a1-f76ebda4d89f}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          change: Applied
          changed: true
          durationMilliseconds: 498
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
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:32:20.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-05T17:32:20.148727Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-05T17:32:23.020415Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 498 ms', status: success, time: '2027-01-05T17:32:23.589051Z', title: Executed, type: exec}
        uid: b2696a9b-0af1-44fd-9cda-d537c28f3d53
        workloads:
        - baseline:
            at: '2027-01-05T17:32:23.106085Z'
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

      - **Approval ID**: sqlite/failed (4e9a658b-0e84-4a64-979f-96321c92efa5)

      - **Outcome**: Change: None (at 2027-01-05T17:32:31Z)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-05T17:32:31.980272Z'
    createdBy: approval_execution
    id: 4e9a658b-0e84-4a64-979f-96321c92efa5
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

      - **Approval ID**: sqlite/repair (b2696a9b-0af1-44fd-9cda-d537c28f3d53)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:32:23Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:32:23.595586Z'
    createdBy: approval_execution
    id: b2696a9b-0af1-44fd-9cda-d537c28f3d53
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-05T17:32:20.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-05T17:32:20.148727Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-05T17:32:23.020415Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 498 ms', status: success, time: '2027-01-05T17:32:23.589051Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (b2696a9b-0af1-44fd-9cda-d537c28f3d53)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:32:23Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:32:23.595586Z'
    createdBy: approval_execution
    id: b2696a9b-0af1-44fd-9cda-d537c28f3d53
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
    createdAt: '2027-01-05T17:32:23.856634Z'
    createdBy: approval_execution
    id: 6c43e1d1-26a8-401d-b789-061ea917c58c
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

      - **Approval ID**: sqlite/repair (b2696a9b-0af1-44fd-9cda-d537c28f3d53)

      - **Outcome**: Health: Healthy, Change: Applied (at 2027-01-05T17:32:23Z)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-05T17:32:23.595586Z'
    createdBy: approval_execution
    id: b2696a9b-0af1-44fd-9cda-d537c28f3d53
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
