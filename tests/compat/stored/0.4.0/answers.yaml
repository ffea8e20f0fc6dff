configmap:
  history -n configmap -o json:
    apiVersion: v1
    items:
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:50:20Z', generation: 2, name: denied, namespace: configmap, resourceVersion: '717', uid: 7cd38c1f-c47f-4608-b4ec-ba1ea4707f23}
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
          plan: sha256:399ccdc2723638214c50d8d52a29640d64b855d031fb01a332cafeea5d2d11fc
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:50:20.855952Z', message: Scale Deployment configmap/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:50:20.855952Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:50:22.980196Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:399ccdc2723638214c50d8d52a29640d64b855d031fb01a332cafeea5d2d11fc
          plannedAt: '2026-12-28T07:50:20.855952Z'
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
            target: {apiVersion: apps/v1, executed: 4e5a4d29-17ad-4004-8089-0523c1de9f26, kind: Deployment, name: web, namespace: configmap, resourceVersion: '693', uid: 7b049ed4-06c7-473f-8258-5874bbe03209}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:50:20.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:50:20.855952Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-28T07:50:22.980196Z'
          title: Denied
          type: decide
        uid: 7cd38c1f-c47f-4608-b4ec-ba1ea4707f23
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:50:16Z', generation: 2, name: failed, namespace: configmap, resourceVersion: '710', uid: a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb}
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
          plan: sha256:7aa852f4face1b5731db065be3f7a8268392890056dfbbe520ef508cb1a439aa
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:50:18.569327Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-28T07:50:18.676226Z', startedAt: '2026-12-28T07:50:18.622303Z', transient: false}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:50:16.338331Z', message: Scale Deployment configmap/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:50:18.569327Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:50:18.676389Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:50:18.676389Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:50:18.716888Z', message: 'ConfigMap countersign-system/countersign-knowledge-28, key a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-28T07:50:18.716888Z', state: Done}
        knowledge: {entry: a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb, location: 'ConfigMap countersign-system/countersign-knowledge-28, key a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb', store: configmap}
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
          digest: sha256:7aa852f4face1b5731db065be3f7a8268392890056dfbbe520ef508cb1a439aa
          plannedAt: '2026-12-28T07:50:16.338331Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: configmap, resourceVersion: '654', uid: 63be04f9-f21d-4e7d-b2a6-0ee4c695bfe8}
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
          durationMilliseconds: 54
          message: 'The API server rejected the change: injected'
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-28T07:50:16.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment configmap/cart from 1 to 2 replicas, status: success, time: '2026-12-28T07:50:16.338331Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:50:18.569327Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-28T07:50:18.676389Z', title: Failed, type: exec}
        uid: a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:50:10Z', generation: 2, name: repair, namespace: configmap, resourceVersion: '701', uid: 4e5a4d29-17ad-4004-8089-0523c1de9f26}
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
          plan: sha256:2d9120c6bc380b35fc27e0e95a67c55f4e13678db09de0c5b233e4ac5e89e791
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:50:13.220898Z'
        attempts:
        - {finishedAt: '2026-12-28T07:50:13.565494Z', startedAt: '2026-12-28T07:50:13.277587Z'}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:50:10.632692Z', message: Restart Deployment configmap/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:50:13.220898Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:50:13.573540Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:50:13.573540Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-28T07:50:13.573540Z', message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:50:13.809375Z', message: 'ConfigMap countersign-system/countersign-knowledge-29, key 4e5a4d29-17ad-4004-8089-0523c1de9f26', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-28T07:50:13.753710Z', state: Done}
          knowledge: {since: '2026-12-28T07:50:13.672237Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: 1 of 1 succeeded.', since: '2026-12-28T07:50:13.809375Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d5a02bf22c: created as Draft.', since: '2026-12-28T07:50:13.783244Z', state: Done}
        knowledge: {entry: 4e5a4d29-17ad-4004-8089-0523c1de9f26, location: 'ConfigMap countersign-system/countersign-knowledge-29, key 4e5a4d29-17ad-4004-8089-0523c1de9f26', store: configmap}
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
          digest: sha256:2d9120c6bc380b35fc27e0e95a67c55f4e13678db09de0c5b233e4ac5e89e791
          plannedAt: '2026-12-28T07:50:10.632692Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: configmap, resourceVersion: '651', uid: 7b049ed4-06c7-473f-8258-5874bbe03209}
          summary: Restart Deployment configmap/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 288
          message: 'Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.'
          podSpecs: {Deployment configmap/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:50:10.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-28T07:50:10.632692Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:50:13.220898Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 288 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:50:13.573540Z', title: Executed, type: exec}
        uid: 4e5a4d29-17ad-4004-8089-0523c1de9f26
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

      - **Approval ID**: configmap/failed (a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-28T07:50:18.677020Z'
    createdBy: approval_execution
    id: a247c2bd-d36a-46f7-8fc3-185c9dc9b9fb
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

      - **Approval ID**: configmap/repair (4e5a4d29-17ad-4004-8089-0523c1de9f26)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:50:13.588782Z'
    createdBy: approval_execution
    id: 4e5a4d29-17ad-4004-8089-0523c1de9f26
    namespace: configmap
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:50:10.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment configmap/web (1 pod), status: success, time: '2026-12-28T07:50:10.632692Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-28T07:50:13.220898Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ configmap, 288 ms. Restart Deployment configmap/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:50:13.573540Z', title: Executed, type: exec}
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

      - **Approval ID**: configmap/repair (4e5a4d29-17ad-4004-8089-0523c1de9f26)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:50:13.588782Z'
    createdBy: approval_execution
    id: 4e5a4d29-17ad-4004-8089-0523c1de9f26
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
    createdAt: '2026-12-28T07:50:13.695179Z'
    createdBy: approval_execution
    id: 4ef9503f-40ce-4bd9-a518-30c9a8a80d36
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

      - **Approval ID**: configmap/repair (4e5a4d29-17ad-4004-8089-0523c1de9f26)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:50:13.588782Z'
    createdBy: approval_execution
    id: 4e5a4d29-17ad-4004-8089-0523c1de9f26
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
      metadata: {creationTimestamp: '2026-12-28T07:49:35Z', generation: 2, name: denied, namespace: postgresql, resourceVersion: '598', uid: 1812f73a-5530-4f46-9653-d6f81f763589}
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
          plan: sha256:a74509f6375c046ce04a4668c20950383745d0cb76cb3c889927d49ba920be53
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:49:35.862117Z', message: Scale Deployment postgresql/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:49:35.862117Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:49:38.317996Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:a74509f6375c046ce04a4668c20950383745d0cb76cb3c889927d49ba920be53
          plannedAt: '2026-12-28T07:49:35.862117Z'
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
            target: {apiVersion: apps/v1, executed: 5cfaf05a-d30c-400d-a8a4-473060df5902, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '576', uid: 8e76bbe5-68e4-423d-b99d-079bcff5f0be}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:49:35.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:49:35.862117Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-28T07:49:38.317996Z'
          title: Denied
          type: decide
        uid: 1812f73a-5530-4f46-9653-d6f81f763589
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:49:30Z', generation: 2, name: failed, namespace: postgresql, resourceVersion: '591', uid: bc7cd810-b784-4198-9660-d97df448498b}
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
          plan: sha256:ef3e9c6e72ee4dc68493997168271c970dc464dff394378d0f4d73308367fe03
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:49:32.091068Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-28T07:49:32.314664Z', startedAt: '2026-12-28T07:49:32.146477Z', transient: false}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:49:30.216187Z', message: Scale Deployment postgresql/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:49:32.091068Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:49:32.314946Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:49:32.314946Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:49:32.412032Z', message: 'table countersign_knowledge, id bc7cd810-b784-4198-9660-d97df448498b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-28T07:49:32.412032Z', state: Done}
        knowledge: {entry: bc7cd810-b784-4198-9660-d97df448498b, location: 'table countersign_knowledge, id bc7cd810-b784-4198-9660-d97df448498b', store: sql}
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
          digest: sha256:ef3e9c6e72ee4dc68493997168271c970dc464dff394378d0f4d73308367fe03
          plannedAt: '2026-12-28T07:49:30.216187Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: postgresql, resourceVersion: '541', uid: b19d514b-02a6-42cf-9fb7-aa0e4920e11b}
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
          durationMilliseconds: 168
          message: 'The API server rejected the change: injected'
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-28T07:49:30.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment postgresql/cart from 1 to 2 replicas, status: success, time: '2026-12-28T07:49:30.216187Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:49:32.091068Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-28T07:49:32.314946Z', title: Failed, type: exec}
        uid: bc7cd810-b784-4198-9660-d97df448498b
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:49:25Z', generation: 2, name: repair, namespace: postgresql, resourceVersion: '582', uid: 5cfaf05a-d30c-400d-a8a4-473060df5902}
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
          plan: sha256:6881c988e7e2d4363b4cde50be0bee19daea48d7405662fa3b920ba4da74194a
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:49:27.257557Z'
        attempts:
        - {finishedAt: '2026-12-28T07:49:27.436526Z', startedAt: '2026-12-28T07:49:27.297955Z'}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:49:25.394253Z', message: Restart Deployment postgresql/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:49:27.257557Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:49:27.439051Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:49:27.439051Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-28T07:49:27.439051Z', message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:49:27.718199Z', message: 'table countersign_knowledge, id 5cfaf05a-d30c-400d-a8a4-473060df5902', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-28T07:49:27.664015Z', state: Done}
          knowledge: {since: '2026-12-28T07:49:27.549462Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: 1 of 1 succeeded.', since: '2026-12-28T07:49:27.718199Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-0ae062d024: created as Draft.', since: '2026-12-28T07:49:27.700485Z', state: Done}
        knowledge: {entry: 5cfaf05a-d30c-400d-a8a4-473060df5902, location: 'table countersign_knowledge, id 5cfaf05a-d30c-400d-a8a4-473060df5902', store: sql}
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
          digest: sha256:6881c988e7e2d4363b4cde50be0bee19daea48d7405662fa3b920ba4da74194a
          plannedAt: '2026-12-28T07:49:25.394253Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: postgresql, resourceVersion: '538', uid: 8e76bbe5-68e4-423d-b99d-079bcff5f0be}
          summary: Restart Deployment postgresql/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 139
          message: 'Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.'
          podSpecs: {Deployment postgresql/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:49:25.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-28T07:49:25.394253Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:49:27.257557Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 139 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:49:27.439051Z', title: Executed, type: exec}
        uid: 5cfaf05a-d30c-400d-a8a4-473060df5902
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

      - **Approval ID**: postgresql/failed (bc7cd810-b784-4198-9660-d97df448498b)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-28T07:49:32.315671Z'
    createdBy: approval_execution
    id: bc7cd810-b784-4198-9660-d97df448498b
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

      - **Approval ID**: postgresql/repair (5cfaf05a-d30c-400d-a8a4-473060df5902)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:49:27.443950Z'
    createdBy: approval_execution
    id: 5cfaf05a-d30c-400d-a8a4-473060df5902
    namespace: postgresql
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:49:25.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment postgresql/web (1 pod), status: success, time: '2026-12-28T07:49:25.394253Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-28T07:49:27.257557Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ postgresql, 139 ms. Restart Deployment postgresql/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:49:27.439051Z', title: Executed, type: exec}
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

      - **Approval ID**: postgresql/repair (5cfaf05a-d30c-400d-a8a4-473060df5902)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:49:27.443950Z'
    createdBy: approval_execution
    id: 5cfaf05a-d30c-400d-a8a4-473060df5902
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
    createdAt: '2026-12-28T07:49:27.589269Z'
    createdBy: approval_execution
    id: 561c10a1-f182-4abe-b7d1-0ba4374dfe11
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

      - **Approval ID**: postgresql/repair (5cfaf05a-d30c-400d-a8a4-473060df5902)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:49:27.443950Z'
    createdBy: approval_execution
    id: 5cfaf05a-d30c-400d-a8a4-473060df5902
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
      metadata: {creationTimestamp: '2026-12-28T07:48:52Z', generation: 2, name: denied, namespace: sqlite, resourceVersion: '488', uid: c6076e45-8de6-4e50-b225-f9a69b9da76c}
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
          plan: sha256:81564c3af6baefcdf48c0caeeb6342cbeaa5dfd620addfb75a064b168d523693
          signer: bob
        verify: {enabled: true, timeout: 5m}
      status:
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:48:52.446935Z', message: Scale Deployment sqlite/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:48:52.446935Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'False', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:48:54.492008Z', message: 'Denied by bob: Not today.', observedGeneration: 2, reason: Denied, status: 'True', type: Finished}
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
          digest: sha256:81564c3af6baefcdf48c0caeeb6342cbeaa5dfd620addfb75a064b168d523693
          plannedAt: '2026-12-28T07:48:52.446935Z'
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
            target: {apiVersion: apps/v1, executed: 56eb5498-ad34-42f8-a9da-7ca8cc9485df, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '465', uid: 395b2d41-6409-445d-b4a0-80217e0559d7}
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
        - {actor: agent, actorRole: requester, description: '', status: success, time: '2026-12-28T07:48:52.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/web from 1 to 2 replicas, status: success, time: '2026-12-28T07:48:52.446935Z', title: Planned, type: plan}
        - actor: bob
          actorRole: signer
          description: 'Denied by bob: Not today.'
          signers: [bob]
          status: success
          time: '2026-12-28T07:48:54.492008Z'
          title: Denied
          type: decide
        uid: c6076e45-8de6-4e50-b225-f9a69b9da76c
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:48:47Z', generation: 2, name: failed, namespace: sqlite, resourceVersion: '479', uid: bca49c41-c7ff-4d1b-8f06-d28eac765e4c}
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
          plan: sha256:def1edf892bca8e008c7d5ff5dead9ca9b8d4b1c6e542eb6056dc497efd8b913
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:48:49.464993Z'
        attempts:
        - {error: injected, finishedAt: '2026-12-28T07:48:49.659550Z', startedAt: '2026-12-28T07:48:49.528583Z', transient: false}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:48:47.296467Z', message: Scale Deployment sqlite/cart from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:48:49.464993Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:48:49.659701Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:48:49.659701Z', message: 'The API server rejected the change: injected', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:48:49.822054Z', message: 'table countersign_knowledge, id bca49c41-c7ff-4d1b-8f06-d28eac765e4c', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          knowledge: {since: '2026-12-28T07:48:49.822054Z', state: Done}
        knowledge: {entry: bca49c41-c7ff-4d1b-8f06-d28eac765e4c, location: 'table countersign_knowledge, id bca49c41-c7ff-4d1b-8f06-d28eac765e4c', store: sql}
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
          digest: sha256:def1edf892bca8e008c7d5ff5dead9ca9b8d4b1c6e542eb6056dc497efd8b913
          plannedAt: '2026-12-28T07:48:47.296467Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: sqlite, resourceVersion: '425', uid: 83502cb8-4f18-4215-ba69-820641f61484}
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
          durationMilliseconds: 131
          message: 'The API server rejected the change: injected'
          podSpecs: {}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/cart
        timeline:
        - {actor: agent, actorRole: requester, description: Sale at noon., status: success, time: '2026-12-28T07:48:47.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Scale Deployment sqlite/cart from 1 to 2 replicas, status: success, time: '2026-12-28T07:48:47.296467Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:48:49.464993Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected', status: error, time: '2026-12-28T07:48:49.659701Z', title: Failed, type: exec}
        uid: bca49c41-c7ff-4d1b-8f06-d28eac765e4c
    - apiVersion: countersign.dev/v1alpha1
      kind: ApprovalRequest
      metadata: {creationTimestamp: '2026-12-28T07:48:40Z', generation: 2, name: repair, namespace: sqlite, resourceVersion: '471', uid: 56eb5498-ad34-42f8-a9da-7ca8cc9485df}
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
          plan: sha256:07e09d9074a7e49417909a22ebad5999b4cbf742607b1f42894390b61b5cabf6
          signer: alice
        verify: {enabled: true, timeout: 5m}
      status:
        approval:
          mode: Signatures
          signers: [alice]
        approvedAt: '2026-12-28T07:48:43.925827Z'
        attempts:
        - {finishedAt: '2026-12-28T07:48:44.288941Z', startedAt: '2026-12-28T07:48:43.992445Z'}
        completedOn: '2026-12-28'
        conditions:
        - {lastTransitionTime: '2026-12-28T07:48:41.012370Z', message: Restart Deployment sqlite/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
        - {lastTransitionTime: '2026-12-28T07:48:43.925827Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
        - {lastTransitionTime: '2026-12-28T07:48:44.293664Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
        - {lastTransitionTime: '2026-12-28T07:48:44.293664Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Done, status: 'True', type: Verified}
        - {lastTransitionTime: '2026-12-28T07:48:44.293664Z', message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
        - {lastTransitionTime: '2026-12-28T07:48:44.631424Z', message: 'table countersign_knowledge, id 56eb5498-ad34-42f8-a9da-7ca8cc9485df', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
        effects:
          incident: {message: 'Incident inc-1: Resolved.', since: '2026-12-28T07:48:44.598345Z', state: Done}
          knowledge: {since: '2026-12-28T07:48:44.492468Z', state: Done}
          learning: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: 1 of 1 succeeded.', since: '2026-12-28T07:48:44.631424Z', state: Done}
          playbook: {message: 'Playbook kube-pod-oom-killed-restart-rollout-d7b497e676: created as Draft.', since: '2026-12-28T07:48:44.615598Z', state: Done}
        knowledge: {entry: 56eb5498-ad34-42f8-a9da-7ca8cc9485df, location: 'table countersign_knowledge, id 56eb5498-ad34-42f8-a9da-7ca8cc9485df', store: sql}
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
          digest: sha256:07e09d9074a7e49417909a22ebad5999b4cbf742607b1f42894390b61b5cabf6
          plannedAt: '2026-12-28T07:48:41.012370Z'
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
            target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: sqlite, resourceVersion: '427', uid: 395b2d41-6409-445d-b4a0-80217e0559d7}
          summary: Restart Deployment sqlite/web (1 pod)
          warnings: []
        policies:
        - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
        requiredSignatures: 1
        result:
          changed: true
          durationMilliseconds: 296
          message: 'Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.'
          podSpecs: {Deployment sqlite/web: 884a14fd2268fb6b}
          steps: []
        riskLevel: medium
        signed: 1/1
        target: Deployment/web
        timeline:
        - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:48:40.000000Z', title: Proposed, type: propose}
        - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-28T07:48:41.012370Z', title: Planned, type: plan}
        - actor: alice
          actorRole: signer
          description: Approved by alice.
          signers: [alice]
          status: success
          time: '2026-12-28T07:48:43.925827Z'
          title: Approved
          type: sign
        - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 296 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:48:44.293664Z', title: Executed, type: exec}
        uid: 56eb5498-ad34-42f8-a9da-7ca8cc9485df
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

      - **Approval ID**: sqlite/failed (bca49c41-c7ff-4d1b-8f06-d28eac765e4c)


      ## Description


      Sale at noon.'
    createdAt: '2026-12-28T07:48:49.764742Z'
    createdBy: approval_execution
    id: bca49c41-c7ff-4d1b-8f06-d28eac765e4c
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

      - **Approval ID**: sqlite/repair (56eb5498-ad34-42f8-a9da-7ca8cc9485df)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:48:44.310052Z'
    createdBy: approval_execution
    id: 56eb5498-ad34-42f8-a9da-7ca8cc9485df
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    timeline:
    - {actor: agent, actorRole: requester, description: Memory grows. 記憶體不足., status: success, time: '2026-12-28T07:48:40.000000Z', title: Proposed, type: propose}
    - {actor: countersign, actorRole: planner, description: Restart Deployment sqlite/web (1 pod), status: success, time: '2026-12-28T07:48:41.012370Z', title: Planned, type: plan}
    - actor: alice
      actorRole: signer
      description: Approved by alice.
      signers: [alice]
      status: success
      time: '2026-12-28T07:48:43.925827Z'
      title: Approved
      type: sign
    - {actor: countersign, actorRole: executor, description: 'Deployment/web @ sqlite, 296 ms. Restart Deployment sqlite/web (1 pod): done; 1 of 1 replicas are available.', status: success, time: '2026-12-28T07:48:44.293664Z', title: Executed, type: exec}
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

      - **Approval ID**: sqlite/repair (56eb5498-ad34-42f8-a9da-7ca8cc9485df)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:48:44.310052Z'
    createdBy: approval_execution
    id: 56eb5498-ad34-42f8-a9da-7ca8cc9485df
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
    createdAt: '2026-12-28T07:48:44.531049Z'
    createdBy: approval_execution
    id: 5ba10736-a692-4616-a18d-218ebd86fc82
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

      - **Approval ID**: sqlite/repair (56eb5498-ad34-42f8-a9da-7ca8cc9485df)


      ## Description


      Memory grows. 記憶體不足.'
    createdAt: '2026-12-28T07:48:44.310052Z'
    createdBy: approval_execution
    id: 56eb5498-ad34-42f8-a9da-7ca8cc9485df
    namespace: sqlite
    relatedIncident: inc-1
    request: repair
    source: AI_EXTRACTED
    tags: [human_approved, success, memory, execution]
    title: '[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web'
    type: INCIDENT_CASE
