configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:41:56Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '760', uid: 0b6f52fd-31e7-498b-9ac1-6d0d72cf64be}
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
          plan: sha256:05114de152d2a6dfcab424a232ab9e942dbfb9101fb24958dc39a6a8d2e5a745
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:56.595392Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:56.595392Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:58.437066Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:05114de152d2a6dfcab424a232ab9e942dbfb9101fb24958dc39a6a8d2e5a745
          plannedAt: '2027-01-01T09:41:56.595392Z'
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
            target: {apiVersion: apps/v1, executed: bd508c9b-dae8-42ef-b60a-81bd693a9276, kind: Deployment, name: web, namespace: configmap, resourceVersion: '738', uid: 41a8636e-b6fb-4283-ad52-8e89638ab1af}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:41:56.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:41:56.595392Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:41:58.437066Z'
          title: Denied
          type: decide
        uid: 0b6f52fd-31e7-498b-9ac1-6d0d72cf64be
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:41:52Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '755', uid: 7eed3d50-f2e8-47d1-bc38-6768f659a741}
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
          plan: sha256:ce75d5b0313a9836eb2cece08685438ca98f675fb33906020286fd3291a7b291
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:41:54.437579Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:41:54.581769Z', startedAt: '2027-01-01T09:41:54.473836Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:52.815258Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:54.437579Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:54.582184Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:41:54.582184Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:41:54.603289Z', message: 'ConfigMap countersign-system/countersign-knowledge-01, key 7eed3d50-f2e8-47d1-bc38-6768f659a741', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:41:54.603289Z', state: Done}
        knowledge: {entry: 7eed3d50-f2e8-47d1-bc38-6768f659a741, location: 'ConfigMap countersign-system/countersign-knowledge-01, key 7eed3d50-f2e8-47d1-bc38-6768f659a741', store: configmap}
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
          digest: sha256:ce75d5b0313a9836eb2cece08685438ca98f675fb33906020286fd3291a7b291
          plannedAt: '2027-01-01T09:41:52.815258Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '700', uid: b92ad4a4-de2f-49cc-b0d6-9383827839b5}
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
          durationMilliseconds: 108
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment configmap/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:41:52.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:41:52.815258Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:41:54.437579Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:41:54.582184Z', title: Failed, type: exec}
        uid: 7eed3d50-f2e8-47d1-bc38-6768f659a741
        workloads:
        - baseline:
            at: '2027-01-01T09:41:54.477011Z'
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
      metadata: {creationTimestamp: '2027-01-01T09:41:48Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '746', uid: bd508c9b-dae8-42ef-b60a-81bd693a9276}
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
          plan: sha256:d4d65257149c446fd1c4f8362b87ed03a6d009ee8776f475e9cc19590e4d5ddd
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:41:50.344659Z'
        attempts:
        - {finishedAt: '2027-01-01T09:41:50.742799Z', startedAt: '2027-01-01T09:41:50.381407Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:48.643615Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:50.344659Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:50.747814Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:41:50.747814Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:41:50.747814Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:41:50.935037Z', message: 'ConfigMap countersign-system/countersign-knowledge-21, key bd508c9b-dae8-42ef-b60a-81bd693a9276', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:41:50.891832Z', state: Done}
          knowledge: {since: '2027-01-01T09:41:50.820245Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2027-01-01T09:41:50.935037Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2027-01-01T09:41:50.916945Z', state: Done}
        knowledge: {entry: bd508c9b-dae8-42ef-b60a-81bd693a9276, location: 'ConfigMap countersign-system/countersign-knowledge-21, key bd508c9b-dae8-42ef-b60a-81bd693a9276', store: configmap}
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
          digest: sha256:d4d65257149c446fd1c4f8362b87ed03a6d009ee8776f475e9cc19590e4d5ddd
          plannedAt: '2027-01-01T09:41:48.643615Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '698', uid: 41a8636e-b6fb-4283-ad52-8e89638ab1af}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 361
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:41:48.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-01T09:41:48.643615Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:41:50.344659Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 361 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:41:50.747814Z', title: Executed, type: exec}
        uid: bd508c9b-dae8-42ef-b60a-81bd693a9276
        workloads:
        - baseline:
            at: '2027-01-01T09:41:50.409774Z'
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

      - **Approval ID**: configmap/failed (7eed3d50-f2e8-47d1-bc38-6768f659a741)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:41:54.582694Z'
    createdBy: approval_execution
    id: 7eed3d50-f2e8-47d1-bc38-6768f659a741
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

      - **Approval ID**: configmap/repair (bd508c9b-dae8-42ef-b60a-81bd693a9276)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:50.757150Z'
    createdBy: approval_execution
    id: bd508c9b-dae8-42ef-b60a-81bd693a9276
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:41:48.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2027-01-01T09:41:48.643615Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:41:50.344659Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 361 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:41:50.747814Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (bd508c9b-dae8-42ef-b60a-81bd693a9276)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:50.757150Z'
    createdBy: approval_execution
    id: bd508c9b-dae8-42ef-b60a-81bd693a9276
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
    createdAt: '2027-01-01T09:41:50.852674Z'
    createdBy: approval_execution
    id: 30c76f42-5446-44f1-9993-377a8e1cd14a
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

      - **Approval ID**: configmap/repair (bd508c9b-dae8-42ef-b60a-81bd693a9276)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:50.757150Z'
    createdBy: approval_execution
    id: bd508c9b-dae8-42ef-b60a-81bd693a9276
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
      metadata: {creationTimestamp: '2027-01-01T09:41:18Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '645', uid: 44b0b16b-a58a-4079-884b-13224ab3be94}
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
          plan: sha256:884593e272c391f746a00bd72ba0260ec16da9b22481c0301360c181f4c1bb80
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:18.972585Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:18.972585Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:20.435962Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:884593e272c391f746a00bd72ba0260ec16da9b22481c0301360c181f4c1bb80
          plannedAt: '2027-01-01T09:41:18.972585Z'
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
            target: {apiVersion: apps/v1, executed: 4e574f85-9d2c-4d55-96ef-81ef554551c9, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '625', uid: 472cca2a-c900-40d4-9bf7-f807528eecfb}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:41:18.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:41:18.972585Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:41:20.435962Z'
          title: Denied
          type: decide
        uid: 44b0b16b-a58a-4079-884b-13224ab3be94
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:41:15Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '638', uid: 3b5d5463-0386-45e1-b8c7-5a8e87fe2560}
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
          plan: sha256:fdeb4c3cab32c3834830a82054ece6d8eb1968a390f3bfb5613a0047b75b92ed
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:41:17.096823Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:41:17.251473Z', startedAt: '2027-01-01T09:41:17.136640Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:15.574773Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:17.096823Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:17.251833Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:41:17.251833Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:41:17.302583Z', message: 'table countersign_knowledge, id 3b5d5463-0386-45e1-b8c7-5a8e87fe2560', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:41:17.302583Z', state: Done}
        knowledge: {entry: 3b5d5463-0386-45e1-b8c7-5a8e87fe2560, location: 'table countersign_knowledge, id 3b5d5463-0386-45e1-b8c7-5a8e87fe2560', store: sql}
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
          digest: sha256:fdeb4c3cab32c3834830a82054ece6d8eb1968a390f3bfb5613a0047b75b92ed
          plannedAt: '2027-01-01T09:41:15.574773Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '587', uid: 22731b73-807b-4a00-9e8c-06b30d0eedca}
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
          durationMilliseconds: 115
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment postgresql/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:41:15.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:41:15.574773Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:41:17.096823Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:41:17.251833Z', title: Failed, type: exec}
        uid: 3b5d5463-0386-45e1-b8c7-5a8e87fe2560
        workloads:
        - baseline:
            at: '2027-01-01T09:41:17.137820Z'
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
      metadata: {creationTimestamp: '2027-01-01T09:41:11Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '631', uid: 4e574f85-9d2c-4d55-96ef-81ef554551c9}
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
          plan: sha256:94535c3ba650399afadf6cd2e7508b6491cf9536394c70a55b05c091a1ef3060
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:41:13.572972Z'
        attempts:
        - {finishedAt: '2027-01-01T09:41:13.943240Z', startedAt: '2027-01-01T09:41:13.618771Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:41:11.912938Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:41:13.572972Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:41:13.945646Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:41:13.945646Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:41:13.945646Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:41:14.185016Z', message: 'table countersign_knowledge, id 4e574f85-9d2c-4d55-96ef-81ef554551c9', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:41:14.111688Z', state: Done}
          knowledge: {since: '2027-01-01T09:41:14.018802Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2027-01-01T09:41:14.185016Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2027-01-01T09:41:14.156619Z', state: Done}
        knowledge: {entry: 4e574f85-9d2c-4d55-96ef-81ef554551c9, location: 'table countersign_knowledge, id 4e574f85-9d2c-4d55-96ef-81ef554551c9', store: sql}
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
          digest: sha256:94535c3ba650399afadf6cd2e7508b6491cf9536394c70a55b05c091a1ef3060
          plannedAt: '2027-01-01T09:41:11.912938Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '586', uid: 472cca2a-c900-40d4-9bf7-f807528eecfb}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 324
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:41:11.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-01T09:41:11.912938Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:41:13.572972Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 324 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:41:13.945646Z', title: Executed, type: exec}
        uid: 4e574f85-9d2c-4d55-96ef-81ef554551c9
        workloads:
        - baseline:
            at: '2027-01-01T09:41:13.646557Z'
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

      - **Approval ID**: postgresql/failed (3b5d5463-0386-45e1-b8c7-5a8e87fe2560)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:41:17.254174Z'
    createdBy: approval_execution
    id: 3b5d5463-0386-45e1-b8c7-5a8e87fe2560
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

      - **Approval ID**: postgresql/repair (4e574f85-9d2c-4d55-96ef-81ef554551c9)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:13.948931Z'
    createdBy: approval_execution
    id: 4e574f85-9d2c-4d55-96ef-81ef554551c9
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:41:11.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2027-01-01T09:41:11.912938Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:41:13.572972Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 324 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:41:13.945646Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (4e574f85-9d2c-4d55-96ef-81ef554551c9)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:13.948931Z'
    createdBy: approval_execution
    id: 4e574f85-9d2c-4d55-96ef-81ef554551c9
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
    createdAt: '2027-01-01T09:41:14.053004Z'
    createdBy: approval_execution
    id: d8945e1d-35f1-46e0-84f1-38d52e629d12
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

      - **Approval ID**: postgresql/repair (4e574f85-9d2c-4d55-96ef-81ef554551c9)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:41:13.948931Z'
    createdBy: approval_execution
    id: 4e574f85-9d2c-4d55-96ef-81ef554551c9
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
      metadata: {creationTimestamp: '2027-01-01T09:40:44Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '531', uid: 9f334e20-85c1-4abe-9c80-65603c1a1544}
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
          plan: sha256:5f97657661e87bf87490032bc37883e7e89595773b9e1f6567a92573646c6e04
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:40:44.225979Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:40:44.225979Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:40:45.573849Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:5f97657661e87bf87490032bc37883e7e89595773b9e1f6567a92573646c6e04
          plannedAt: '2027-01-01T09:40:44.225979Z'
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
            target: {apiVersion: apps/v1, executed: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '512', uid: e982779b-0117-460f-9f6e-200a9ea540d0}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-01T09:40:44.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2027-01-01T09:40:44.225979Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2027-01-01T09:40:45.573849Z'
          title: Denied
          type: decide
        uid: 9f334e20-85c1-4abe-9c80-65603c1a1544
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2027-01-01T09:40:41Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '526', uid: 9849b87d-ada7-44a3-9b0b-b220522f77a6}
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
          plan: sha256:d8dd20e686bad91480aa52fcf39bf5c509593672c952636d2912a0226666e3e7
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:40:42.677847Z'
        attempts:
        - {error: injected, finishedAt: '2027-01-01T09:40:42.808072Z', startedAt: '2027-01-01T09:40:42.716832Z', transient: false}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:40:41.179249Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:40:42.677847Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:40:42.808431Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:40:42.808431Z', message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:40:42.853608Z', message: 'table countersign_knowledge, id 9849b87d-ada7-44a3-9b0b-b220522f77a6', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2027-01-01T09:40:42.853608Z', state: Done}
        knowledge: {entry: 9849b87d-ada7-44a3-9b0b-b220522f77a6, location: 'table countersign_knowledge, id 9849b87d-ada7-44a3-9b0b-b220522f77a6', store: sql}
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
          digest: sha256:d8dd20e686bad91480aa52fcf39bf5c509593672c952636d2912a0226666e3e7
          plannedAt: '2027-01-01T09:40:41.179249Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '476', uid: 77918630-5ad6-438d-a170-5f53da914cdd}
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
          durationMilliseconds: 91
          message: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.'
          note: {cause: 'The API server rejected the change: injected.', happened: The action failed., needsAttention: false, state: Nothing was changed.}
          podSpecs: {Deployment sqlite/cart: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2027-01-01T09:40:41.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2027-01-01T09:40:41.179249Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:40:42.677847Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Nothing was changed. The action failed. Cause: The API server rejected the change: injected.', status: error, time: '2027-01-01T09:40:42.808431Z', title: Failed, type: exec}
        uid: 9849b87d-ada7-44a3-9b0b-b220522f77a6
        workloads:
        - baseline:
            at: '2027-01-01T09:40:42.718883Z'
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
      metadata: {creationTimestamp: '2027-01-01T09:40:37Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '518', uid: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d}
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
          plan: sha256:95c3d756327865701d576dad065045c308c883e3d57beb3b3d81c6fddce36ef4
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2027-01-01T09:40:38.939107Z'
        attempts:
        - {finishedAt: '2027-01-01T09:40:39.257818Z', startedAt: '2027-01-01T09:40:38.984453Z'}
        completedOn: '2027-01-01'
        conditions:
        - {lastTransitionTime: '2027-01-01T09:40:37.176325Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2027-01-01T09:40:38.939107Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2027-01-01T09:40:39.259987Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2027-01-01T09:40:39.259987Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2027-01-01T09:40:39.259987Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2027-01-01T09:40:39.491110Z', message: 'table countersign_knowledge, id 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2027-01-01T09:40:39.430135Z', state: Done}
          knowledge: {since: '2027-01-01T09:40:39.333551Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2027-01-01T09:40:39.491110Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2027-01-01T09:40:39.455447Z', state: Done}
        knowledge: {entry: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d, location: 'table countersign_knowledge, id 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d', store: sql}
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
          digest: sha256:95c3d756327865701d576dad065045c308c883e3d57beb3b3d81c6fddce36ef4
          plannedAt: '2027-01-01T09:40:37.176325Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '475', uid: e982779b-0117-460f-9f6e-200a9ea540d0}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 273
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.'
          note: {needsAttention: false, state: Done; 1 of 1 replicas are available. Only readiness was checked.}
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:40:37.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-01T09:40:37.176325Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2027-01-01T09:40:38.939107Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 273 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:40:39.259987Z', title: Executed, type: exec}
        uid: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d
        workloads:
        - baseline:
            at: '2027-01-01T09:40:39.000621Z'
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

      - **Approval ID**: sqlite/failed (9849b87d-ada7-44a3-9b0b-b220522f77a6)


      ## Description


      Sale at noon.'
    createdAt: '2027-01-01T09:40:42.809021Z'
    createdBy: approval_execution
    id: 9849b87d-ada7-44a3-9b0b-b220522f77a6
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

      - **Approval ID**: sqlite/repair (01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:40:39.263306Z'
    createdBy: approval_execution
    id: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2027-01-01T09:40:37.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2027-01-01T09:40:37.176325Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2027-01-01T09:40:38.939107Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 273 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available. Only readiness was checked.', status: success, time: '2027-01-01T09:40:39.259987Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:40:39.263306Z'
    createdBy: approval_execution
    id: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d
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
    createdAt: '2027-01-01T09:40:39.357964Z'
    createdBy: approval_execution
    id: a6df6171-3622-4b5d-b899-de710f552aca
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

      - **Approval ID**: sqlite/repair (01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2027-01-01T09:40:39.263306Z'
    createdBy: approval_execution
    id: 01ff3bd5-6b5e-4d75-9eb9-b27e9f46be2d
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
