apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:28:37Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: 96cd13f8-79aa-4d1e-9cf7-43c175d93905
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:29:41Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: cc48fb80-a60c-4391-a38b-d6c742435a1a
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2027-01-02T20:30:42Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: 06a79d29-0c1f-4263-9ae4-16b32dd9ca68
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:30:46Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: 3de208e9-3e23-42f3-9d7d-8f49842f0033
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:30:50Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 1be72094-2ef9-4091-850e-59c247f1c044
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:38:54Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: aaefb5c0-9b9c-43f7-b41f-7153a5376dae
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:27:46Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: 929d5a8c-a9fc-4bfa-a499-7e4879914899
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:38:16Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: 0d4efeb5-f7b5-4b61-a24d-96a23643fd10
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:31:11Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: efea6cf2-9175-4963-816c-051102d06874
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:31:48Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: 6c28233a-ca41-45f1-8a63-c54d36a9e1b4
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:32:26Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: 59f978ca-6061-421e-8d66-1609b04ddc4a
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:36:07Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 1096cb9f-5be0-4e32-a92e-ad573f167779
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:36:36Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: 91d769c1-5d8f-497c-8cf8-b896235d8900
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:36:52Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: fb8a467f-2c4d-488d-9cb8-6b768fef838b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:38:05Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: a84d49e7-3df1-466f-b444-74474ced910c
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:37:10Z'
  labels: {kubernetes.io/metadata.name: tests}
  name: tests
  uid: 0c500a41-36e5-4b88-a509-9947092a5d30
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:33:58Z'
  labels: {kubernetes.io/metadata.name: urls}
  name: urls
  uid: 04f0ec62-1a3f-4b38-9b87-8460ae7a4320
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:34:04Z'
  labels: {kubernetes.io/metadata.name: url-waits}
  name: url-waits
  uid: 28126c33-f342-4bb4-a090-8891416cd92f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:24:24Z'
  labels: {kubernetes.io/metadata.name: commands}
  name: commands
  uid: bcbb2ac2-0c15-447a-93bf-eff4c21b3ca2
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:35:22Z'
  labels: {kubernetes.io/metadata.name: headers}
  name: headers
  uid: d44757dc-e52d-48df-9912-b84b03dd898d
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-02T20:33:03Z'
  labels: {kubernetes.io/metadata.name: reviews}
  name: reviews
  uid: 7ff52ee8-5775-46d7-84bb-06c15fa2cc19
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:36:57Z', generation: 1, name: checks-two, uid: 9646881c-fcd7-429a-8621-8085bf14ffd2}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:57.141465Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:24:33Z', generation: 1, name: commands-policy, uid: 705f78fa-7cd8-462b-8a2a-c03813609090}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: commands}
  require:
    approvedCommands:
    - [echo, hello]
status:
  automatic: listed commands
  conditions:
  - {lastTransitionTime: '2027-01-02T20:24:33.605908Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:28:42Z', generation: 1, name: done-undo-alone, uid: 550b8cee-cf96-4aae-b3ff-7a0502409446}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: done}
    targetNames: [web]
  require:
    undoAlone: {within: 1h}
status:
  automatic: undos
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:42.825801Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:35:55Z', generation: 1, name: headers-harmful, uid: 018a7240-31d6-43de-a493-29d8b05b7c65}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: headers}
    targetNames: [harmful]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - expectStatus: 200
      httpHeaders:
      - {name: Host, value: www.harmful.example}
      name: cart
      url: http://harmful.example/cart
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:55.767413Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:35:46Z', generation: 1, name: headers-healthy, uid: 5263081b-4929-4cbf-8fc8-717d5c9ce11f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: headers}
    targetNames: [healthy]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - expectStatus: 200
      httpHeaders:
      - {name: Host, value: www.healthy.example}
      name: cart
      url: http://healthy.example/cart
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:46.387304Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:35:32Z', generation: 1, name: headers-pending, uid: 51ca8d22-a659-4849-bbe9-a60184c2b338}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: headers}
    targetNames: [pending]
  require:
    observeFor: 1s
    rollbackOnFailure: true
    urlChecks:
    - expectStatus: 200
      httpHeaders:
      - {name: Host, value: www.pending.example}
      name: cart
      url: http://pending.example/cart
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:32.213740Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:35:32Z', generation: 1, name: headers-two, uid: d8a26f65-f5b9-4677-b976-d4a83e21c72f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: headers}
    targetNames: [pending, old]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:32.087503Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:29:52Z', generation: 1, name: open-day, uid: 85952042-a10c-48df-bfe4-8fc4837001dc}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [day]
  require:
    autoApprove:
      during:
      - absolute: {from: '2000-01-01T00:00:00Z', to: '2200-01-01T00:00:00Z'}
        name: day
        timeZone: UTC
      riskAtMost: medium
status:
  automatic: everything up to medium risk
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:53.064599Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:29:53Z', generation: 1, name: open-night, uid: d5cef0c3-af02-48ba-b681-c68c18610c74}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [night]
  require:
    autoApprove:
      during:
      - absolute: {from: '2000-01-01T00:00:00Z', to: '2001-01-01T00:00:00Z'}
        name: night
        timeZone: UTC
      riskAtMost: medium
status:
  automatic: everything up to medium risk
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:53.351885Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:29:52Z', generation: 1, name: open-two, uid: 0b48eb0c-ae9d-4603-b307-a152ee4f7897}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:52.827631Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:33:13Z', generation: 1, name: reviews-policy, uid: 2c4099e5-5a4b-4a80-a496-e773cbcb4708}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: reviews}
  require:
    breakGlass:
      groups: [on-call]
      ownRequests: {riskAtMost: high}
      reviewWithin: 72h
    observeFor: 1s
    rollbackOnFailure: true
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:13.257594Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:38:23Z', generation: 1, name: steps-steps, uid: b05894e0-e902-4d9a-a397-8ee7e1ba3f7a}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:23.365592Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:37:15Z', generation: 1, name: tests-two, uid: b4628336-9e68-4224-824f-1df3a18fb82a}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: tests}
    targetNames: [pending, timeout]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:15.582771Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:35:08Z', generation: 1, name: url-waits-sleeping, uid: b08f201c-6ca2-4a0b-8e3f-1c0c7b56a036}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: url-waits}
    targetNames: [sleeping]
  require:
    observeFor: 1s
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://sleeping.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:08.070108Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:34:37Z', generation: 1, name: urls-harmful, uid: f6115d27-15b2-4ce7-bb9e-286433e3b09f}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [harmful]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://harmful.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:37.283375Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:34:25Z', generation: 1, name: urls-healthy, uid: d474a7b1-f617-44d8-8d0d-f5d3c7bb8a60}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [healthy]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://healthy.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:25.235927Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:34:51Z', generation: 1, name: urls-kept, uid: 94a395eb-84d9-4c78-bdb8-89e609d0d37e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [kept]
  require:
    observeFor: 10m
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://kept.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:51.332516Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:34:09Z', generation: 1, name: urls-pending, uid: 6a727427-0de2-44ec-bd86-1e353f181466}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending]
  require:
    observeFor: 1s
    rollbackOnFailure: true
    urlChecks:
    - {name: cart, url: 'http://pending.example/cart'}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:09.072073Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:34:08Z', generation: 1, name: urls-two, uid: b6a3e889-b263-4076-8121-4ec41ec60377}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending, stated]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:08.920701Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:36:33Z', generation: 1, name: waits-stop, uid: 1d18340d-530d-4bfc-8b94-a7314ee2fada}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:33.567531Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-02T20:36:18Z', generation: 1, name: waits-two, uid: b0039992-32d4-4162-a9fd-804d10413f5e}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:18.331679Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-02T20:32:55Z', generateName: slack-, generation: 1, name: slack-hkmb8, uid: c0622f4c-6396-4827-918d-0f204a06a9b8}
spec:
  codeHash: 85a1928d918f14825dbb66238a8083a3fe97f3988215e2538e40c705058096a6
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-02T20:33:01Z', generateName: telegram-, generation: 1, name: telegram-jdpxk, uid: c50b6a35-c402-4ddb-9e68-286bb1c7a470}
spec:
  codeHash: 665c186d10f810a0ad997e6416185f175b31adbea66109b64afb7f414299d4be
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {fcc2030d-43a9-41db-a866-6d48843fdcfd: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2027-01-02T20:29:41.000000Z", "id": "fcc2030d-43a9-41db-a866-6d48843fdcfd", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:29:41Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: ef33216b-2481-4fe2-860d-95ad10b84765
---
apiVersion: v1
data: {afb44867-4b98-4501-9f06-d466c5792eef: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2027-01-02T20:27:50.000000Z", "id": "afb44867-4b98-4501-9f06-d466c5792eef", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:27:50Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-01
  namespace: countersign-system
  uid: 933511bf-8579-4cda-9968-c4789ecb30dc
---
apiVersion: v1
data: {report: '{"removed":[{"place":"the table countersign_request","witnesses":["7551066a-14ab-4511-9b56-84ea0760d6d6","af24b327-0f41-45e1-8987-4c9b1f01200b"],"othersUntil":"2027-01-02T20:25:27.943697Z","earliest":"2027-01-02T20:25:12.795369Z"},{"place":"the table countersign_request","witnesses":["8f46084c-dd08-4703-b6cb-ea132e8c1f26","177dacf7-1125-45b7-9862-cf98d20f526d"],"othersUntil":"2027-01-02T20:26:48.581942Z","earliest":"2027-01-02T20:26:33.233835Z"},{"place":"/tmp/tmpt7qm36hv/archive.jsonl","witnesses":["d0fba3da-2135-422b-be88-3a703267419c","32b72436-a743-4f63-adbc-44771d012c0b"],"othersUntil":"2027-01-02T20:28:15.146465Z","earliest":"2027-01-02T20:27:59.726693Z"}],"lastSuccess":{"at":"2027-02-01T20:28:17.241333Z","managed":0,"onlyCommands":false}}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:25:40Z'
  labels: {app.kubernetes.io/name: countersign, countersign.dev/store: archive}
  name: countersign-archive
  namespace: countersign-system
  uid: 6758cb14-a3f4-46a9-ac78-7aea167467a3
---
apiVersion: v1
data: {02529e3d-6a7e-4034-a257-9b5291ea3118: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/kept --replicas=2`\n- **Result**: kept is healthy. The change is in place. alice ended the observation early. Kept by alice, so it is not verified. The observation ended after 4s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: urls/kept (02529e3d-6a7e-4034-a257-9b5291ea3118)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:35:07Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale kept from 1 to 2 replicas\n\n## URLs\n\n- cart: 20 of 20 requests succeeded before, 2 of 2 now.\n- cart: http://kept.example/cart\n\n## Rollback\n\n- Approved with the plan, and not run.", "createdAt": "2027-01-02T20:35:07.608372Z", "createdBy": "approval_execution",
    "id": "02529e3d-6a7e-4034-a257-9b5291ea3118", "namespace": "urls", "request": "kept", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/kept --replicas=2", "type": "INCIDENT_CASE"}', 02529e3d-6a7e-4034-a257-9b5291ea3118.execution: '{"disposition": "human_approved", "durationSeconds": 5.343, "finishedAt": "2027-01-02T20:35:07.474505Z", "id": "02529e3d-6a7e-4034-a257-9b5291ea3118", "inconclusive": true, "namespace": "urls", "operation": "Scale", "request": "kept", "success": true, "targets": ["urls/Deployment/kept"]}', 02529e3d-6a7e-4034-a257-9b5291ea3118.timeline-402e6f4977d9c132299a112e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:34:57.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment urls/kept from 1 to 2 replicas; rolls back on
    failure; checks URLs (cart)", "status": "success", "time": "2027-01-02T20:34:57.428491Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:35:02.061512Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/kept @ urls, 5343 ms", "status": "success", "time": "2027-01-02T20:35:07.592478Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:35:07Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-00
  namespace: countersign-system
  uid: a44dc656-4b03-43b4-961d-9c516e192324
---
apiVersion: v1
data: {da272769-ecbb-4405-be00-58e7c9c3022b: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: cart and tills are healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/several (da272769-ecbb-4405-be00-58e7c9c3022b)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:29:10Z)", "createdAt": "2027-01-02T20:29:10.891224Z", "createdBy": "approval_execution", "id": "da272769-ecbb-4405-be00-58e7c9c3022b", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --replicas=2", "type": "INCIDENT_CASE"}', da272769-ecbb-4405-be00-58e7c9c3022b.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.887, "finishedAt": "2027-01-02T20:29:10.883126Z", "id": "da272769-ecbb-4405-be00-58e7c9c3022b", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', da272769-ecbb-4405-be00-58e7c9c3022b.timeline-8478e809a29291620c388576: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:29:03.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:29:03.911855Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:29:09.928617Z", "title": "Approved", "type": "sign"}, {"actor": "countersign",
    "actorRole": "executor", "description": "Deployment/cart, tills @ done, 887 ms", "status": "success", "time": "2027-01-02T20:29:10.888687Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:29:10Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-03
  namespace: countersign-system
  uid: 3f839b29-0574-45e7-a112-9e7e2160b1b3
---
apiVersion: v1
data: {afb44867-4b98-4501-9f06-d466c5792eef: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-02T20:27:59.862778Z", "createdBy": "approval_execution", "id": "afb44867-4b98-4501-9f06-d466c5792eef", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:27:59Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-05
  namespace: countersign-system
  uid: 6df66102-668b-4ef0-bc2e-fe5dbee0672a
---
apiVersion: v1
data: {cdde8cad-1d55-4329-bd4c-cbc8baf7fd54: '{"category": "general", "content": "# ✅ Listed command\n\n- **Category**: general\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: The command has run. Exit status 0.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approval ID**: commands/listed (cdde8cad-1d55-4329-bd4c-cbc8baf7fd54)\n- **Outcome**: Change: Applied (at 2027-01-02T20:24:37Z)", "createdAt": "2027-01-02T20:24:37.686239Z", "createdBy": "auto_execute", "id": "cdde8cad-1d55-4329-bd4c-cbc8baf7fd54", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "success", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}', cdde8cad-1d55-4329-bd4c-cbc8baf7fd54.timeline-6aa39d2156fd3fbd7cf36ee0: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:24:37.000000Z",
    "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Run in Pod commands/web-68679955d6-fgtb7, container main: echo hello", "status": "success", "time": "2027-01-02T20:24:37.135317Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "approvedCommands of commands-policy.", "status": "success", "time": "2027-01-02T20:24:37.423280Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Pod/web-68679955d6-fgtb7 @ commands, 142 ms", "status": "success", "time": "2027-01-02T20:24:37.680280Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:24:37Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-06
  namespace: countersign-system
  uid: dc45ec16-3d7b-440c-a1cd-6d3aa2ab0320
---
apiVersion: v1
data: {1c65a770-e10c-469f-b665-b89c266cf36d: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2 && kubectl set env deployment/web QUEUE=new`\n- **Result**: web is healthy. The change is in place. Only readiness was checked. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: held-client-side/hold (1c65a770-e10c-469f-b665-b89c266cf36d)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:32:25Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold", "createdAt": "2027-01-02T20:32:25.242866Z", "createdBy": "approval_execution", "id": "1c65a770-e10c-469f-b665-b89c266cf36d", "namespace":
    "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl …", "type": "INCIDENT_CASE"}', 1c65a770-e10c-469f-b665-b89c266cf36d.execution: '{"disposition": "human_approved", "durationSeconds": 21.651, "finishedAt": "2027-01-02T20:32:25.116457Z", "id": "1c65a770-e10c-469f-b665-b89c266cf36d", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', 1c65a770-e10c-469f-b665-b89c266cf36d.timeline-99ab6d91dd1cf4ac00612bc7: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:31:59.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to
    2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2027-01-02T20:31:59.096125Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:32:03.367470Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 21651 ms", "status": "success", "time": "2027-01-02T20:32:25.234734Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:32:25Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-07
  namespace: countersign-system
  uid: 8e3dd290-3fff-430f-a2ac-fdd91e878835
---
apiVersion: v1
data: {74a44a48-2294-4b86-95e6-16daadb8a33c: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: stock is healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/scaled (74a44a48-2294-4b86-95e6-16daadb8a33c)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:29:23Z)", "createdAt": "2027-01-02T20:29:23.419662Z", "createdBy": "approval_execution", "id": "74a44a48-2294-4b86-95e6-16daadb8a33c", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 74a44a48-2294-4b86-95e6-16daadb8a33c.execution: '{"disposition": "human_approved", "durationSeconds": 0.771, "finishedAt": "2027-01-02T20:29:23.364739Z",
    "id": "74a44a48-2294-4b86-95e6-16daadb8a33c", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 74a44a48-2294-4b86-95e6-16daadb8a33c.timeline-cf4cea9c6e57cbd1ae34d52a: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:29:17.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:29:17.178505Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:29:22.537387Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock @ done, 771 ms", "status": "success", "time": "2027-01-02T20:29:23.395950Z", "title":
    "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:29:23Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-13
  namespace: countersign-system
  uid: 3dfbe6b3-6349-4dd4-b92e-a99cefc21368
---
apiVersion: v1
data: {32b72436-a743-4f63-adbc-44771d012c0b: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (32b72436-a743-4f63-adbc-44771d012c0b)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:27:59Z)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2027-01-02T20:27:59.732693Z", "createdBy": "approval_execution", "id": "32b72436-a743-4f63-adbc-44771d012c0b", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web",
    "type": "INCIDENT_CASE"}', 32b72436-a743-4f63-adbc-44771d012c0b.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.528, "finishedAt": "2027-01-02T20:27:59.696026Z", "id": "32b72436-a743-4f63-adbc-44771d012c0b", "incident": "inc-1", "namespace": "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', 32b72436-a743-4f63-adbc-44771d012c0b.timeline-2211060c0c3fa9c76a83c041: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2027-01-02T20:27:55.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2027-01-02T20:27:55.490941Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole":
    "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:27:59.101728Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 528 ms", "status": "success", "time": "2027-01-02T20:27:59.726693Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:27:59Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-15
  namespace: countersign-system
  uid: b17a6179-653c-4e83-b721-2dd4c15c52cd
---
apiVersion: v1
data: {ba465188-1270-4cee-b74e-1b9441168f06: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: The change was undone by undo. The result of request undo has the health since then.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/undone (ba465188-1270-4cee-b74e-1b9441168f06)\n- **Outcome**: Health: Unknown, Change: Undone (at 2027-01-02T20:29:31Z)", "createdAt": "2027-01-02T20:29:31.967432Z", "createdBy": "approval_execution", "id": "ba465188-1270-4cee-b74e-1b9441168f06", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', ba465188-1270-4cee-b74e-1b9441168f06.execution: '{"disposition": "human_approved", "durationSeconds": 0.52, "finishedAt":
    "2027-01-02T20:28:56.033719Z", "id": "ba465188-1270-4cee-b74e-1b9441168f06", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', ba465188-1270-4cee-b74e-1b9441168f06.timeline-4acc946adc95b90a33957f35: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:28:50.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:28:50.514940Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:28:55.443277Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 520 ms", "status": "success", "time": "2027-01-02T20:28:56.047122Z",
    "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:28:56Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-16
  namespace: countersign-system
  uid: fe6dca0a-6585-4716-9415-74abb76eb886
---
apiVersion: v1
data: {a3054c3e-caf4-4392-9153-1e5454c3d0c3: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: web is healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approval ID**: done/undo (a3054c3e-caf4-4392-9153-1e5454c3d0c3)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:29:31Z)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2027-01-02T20:29:31.712897Z", "createdBy": "auto_execute", "id": "a3054c3e-caf4-4392-9153-1e5454c3d0c3", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic repair] kubectl scale deployment/web --replicas=1 --namespace=done", "type": "INCIDENT_CASE"}', a3054c3e-caf4-4392-9153-1e5454c3d0c3.execution: '{"disposition": "auto_executed",
    "durationSeconds": 0.44, "finishedAt": "2027-01-02T20:29:31.694501Z", "id": "a3054c3e-caf4-4392-9153-1e5454c3d0c3", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', a3054c3e-caf4-4392-9153-1e5454c3d0c3.timeline-b5437620f99750b9ddf2ed33: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2027-01-02T20:29:30.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2027-01-02T20:29:30.661089Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status": "success", "time": "2027-01-02T20:29:31.112629Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web
    @ done, 440 ms", "status": "success", "time": "2027-01-02T20:29:31.704448Z", "title": "Executed", "type": "exec"}]}', fcc2030d-43a9-41db-a866-6d48843fdcfd: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2027-01-02T20:29:41.501564Z", "createdBy": "approval_execution", "id": "fcc2030d-43a9-41db-a866-6d48843fdcfd", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:29:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-20
  namespace: countersign-system
  uid: 7a6102f5-f062-4717-81c5-1267af581372
---
apiVersion: v1
data: {53015cb6-2d3a-4433-adf4-05cb93579c2b: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/open --replicas=2`\n- **Result**: open is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment reviews/open has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: break-glass by the requester alone: It is down.\n- **Approved by**: olga\n- **Approval ID**: reviews/open (53015cb6-2d3a-4433-adf4-05cb93579c2b)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:33:48Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale open from 1 to 2 replicas\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed open for 1s.", "createdAt": "2027-01-02T20:33:48.766902Z", "createdBy": "approval_execution", "id": "53015cb6-2d3a-4433-adf4-05cb93579c2b", "namespace": "reviews", "request": "open", "source": "AI_EXTRACTED", "tags": ["human_approved",
    "success", "general", "execution", "break_glass"], "title": "[Human-approved repair] kubectl scale deployment/open --replicas=2", "type": "INCIDENT_CASE"}', 53015cb6-2d3a-4433-adf4-05cb93579c2b.execution: '{"disposition": "human_approved", "durationSeconds": 1.535, "finishedAt": "2027-01-02T20:33:48.736387Z", "id": "53015cb6-2d3a-4433-adf4-05cb93579c2b", "inconclusive": true, "namespace": "reviews", "operation": "Scale", "request": "open", "success": true, "targets": ["reviews/Deployment/open"]}', 53015cb6-2d3a-4433-adf4-05cb93579c2b.timeline-46ea320a53ea30a220d2b97b: '{"events": [{"actor": "olga", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:33:20.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-02T20:33:20.198030Z", "title": "Planned", "type": "plan"}, {"actor":
    "olga", "actorRole": "signer", "description": "Proposed and approved by olga alone: It is down.", "signers": ["olga"], "status": "warning", "time": "2027-01-02T20:33:47.121441Z", "title": "Emergency approval", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/open @ reviews, 1535 ms", "status": "success", "time": "2027-01-02T20:33:48.763978Z", "title": "Executed", "type": "exec"}]}', b2d29507-1a75-49a0-a36d-8d17165071e5: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/closed --replicas=2`\n- **Result**: closed is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment reviews/closed has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: break-glass by the requester alone: It is down.\n- **Approved by**: olga\n- **Approval ID**: reviews/closed (b2d29507-1a75-49a0-a36d-8d17165071e5)\n- **Outcome**:
    Health: Healthy, Change: Applied (at 2027-01-02T20:33:53Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale closed from 1 to 2 replicas\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed closed for 1s.", "createdAt": "2027-01-02T20:33:53.363315Z", "createdBy": "approval_execution", "id": "b2d29507-1a75-49a0-a36d-8d17165071e5", "namespace": "reviews", "request": "closed", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution", "break_glass"], "title": "[Human-approved repair] kubectl scale deployment/closed --replicas=2", "type": "INCIDENT_CASE"}', b2d29507-1a75-49a0-a36d-8d17165071e5.execution: '{"disposition": "human_approved", "durationSeconds": 1.734, "finishedAt": "2027-01-02T20:33:53.283902Z", "id": "b2d29507-1a75-49a0-a36d-8d17165071e5", "inconclusive": true, "namespace": "reviews", "operation": "Scale", "request": "closed", "success": true, "targets": ["reviews/Deployment/closed"]}', b2d29507-1a75-49a0-a36d-8d17165071e5.timeline-7d92073a5dcfb2a98a9c36f4: '{"events":
    [{"actor": "olga", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:33:30.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-02T20:33:30.767328Z", "title": "Planned", "type": "plan"}, {"actor": "olga", "actorRole": "signer", "description": "Proposed and approved by olga alone: It is down.", "signers": ["olga"], "status": "warning", "time": "2027-01-02T20:33:51.457030Z", "title": "Emergency approval", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/closed @ reviews, 1734 ms", "status": "success", "time": "2027-01-02T20:33:53.348894Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:33:48Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-22
  namespace: countersign-system
  uid: b7d7e6cd-9e1e-43e6-8d38-24dce1bd0d5f
---
apiVersion: v1
data: {02711eba-ecd7-426d-82eb-9feb5d9e5a53: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: configmap/failed (02711eba-ecd7-426d-82eb-9feb5d9e5a53)\n- **Outcome**: Change: None (at 2027-01-02T20:28:07Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-02T20:28:07.119664Z", "createdBy": "approval_execution", "id": "02711eba-ecd7-426d-82eb-9feb5d9e5a53", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', 02711eba-ecd7-426d-82eb-9feb5d9e5a53.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.113, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-02T20:28:07.111551Z", "id": "02711eba-ecd7-426d-82eb-9feb5d9e5a53", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', 02711eba-ecd7-426d-82eb-9feb5d9e5a53.timeline-e08293b80e336689347fb770: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-02T20:28:03.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:28:03.603150Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:28:06.908140Z",
    "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-02T20:28:07.116031Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:28:07Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-27
  namespace: countersign-system
  uid: 4d7cf160-853e-45ba-8fea-8371cc376810
---
apiVersion: v1
data: {76ed40fe-af12-49a5-9a39-695976215b52: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: web is healthy. The change is in place. Only readiness was checked. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: held/hold (76ed40fe-af12-49a5-9a39-695976215b52)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:31:48Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold", "createdAt": "2027-01-02T20:31:48.111579Z", "createdBy": "approval_execution", "id": "76ed40fe-af12-49a5-9a39-695976215b52", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"],
    "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 76ed40fe-af12-49a5-9a39-695976215b52.execution: '{"disposition": "human_approved", "durationSeconds": 20.843, "finishedAt": "2027-01-02T20:31:48.023578Z", "id": "76ed40fe-af12-49a5-9a39-695976215b52", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', 76ed40fe-af12-49a5-9a39-695976215b52.timeline-e36bb90a74fa5f9244d634f6: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:31:21.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2027-01-02T20:31:21.653171Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.",
    "signers": ["alice"], "status": "success", "time": "2027-01-02T20:31:27.093875Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20843 ms", "status": "success", "time": "2027-01-02T20:31:48.110348Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:31:48Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-28
  namespace: countersign-system
  uid: e83bb3d4-2866-401c-8473-6e3affd4ddf3
---
apiVersion: v1
data: {3fa51da8-7c73-4788-8df8-de004a0adc7b: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 && kubectl scale deployment/back-2 --replicas=2 && kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: steps/back (3fa51da8-7c73-4788-8df8-de004a0adc7b)\n- **Outcome**: Health: Healthy, Change: RolledBack (at 2027-01-02T20:38:31Z)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.", "createdAt": "2027-01-02T20:38:31.342051Z", "createdBy":
    "approval_execution", "id": "3fa51da8-7c73-4788-8df8-de004a0adc7b", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubectl …", "type": "INCIDENT_CASE"}', 3fa51da8-7c73-4788-8df8-de004a0adc7b.execution: '{"disposition": "human_approved", "durationSeconds": 0.974, "error": "back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.", "finishedAt": "2027-01-02T20:38:31.295998Z", "id": "3fa51da8-7c73-4788-8df8-de004a0adc7b", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 3fa51da8-7c73-4788-8df8-de004a0adc7b.timeline-5d3b5f05198cbc9eec93f36d: '{"events": [{"actor": "agent", "actorRole": "requester",
    "description": "", "status": "success", "time": "2027-01-02T20:38:28.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-02T20:38:28.670043Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:38:30.287488Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-02T20:38:31.337958Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:38:31Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-30
  namespace: countersign-system
  uid: 2ea76c78-77fd-4224-9539-7e08d4a58775
---
apiVersion: v1
data: {9a2f4dea-2739-4458-99f8-d9ee69525109: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' && kubectl rollout restart deployment/succeeded`\n- **Result**: succeeded is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: copies/succeeded (9a2f4dea-2739-4458-99f8-d9ee69525109)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-02T20:36:46Z)\n\n## Steps\n\n- Step 1 (Succeeded): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-09T20:36:46Z.", "createdAt": "2027-01-02T20:36:46.077619Z",
    "createdBy": "approval_execution", "id": "9a2f4dea-2739-4458-99f8-d9ee69525109", "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": …", "type": "INCIDENT_CASE"}', 9a2f4dea-2739-4458-99f8-d9ee69525109.execution: '{"disposition": "human_approved", "durationSeconds": 1.625, "finishedAt": "2027-01-02T20:36:46.013045Z", "id": "9a2f4dea-2739-4458-99f8-d9ee69525109", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 9a2f4dea-2739-4458-99f8-d9ee69525109.timeline-87583e4cca71058e35f92fe4: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-02T20:36:42.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner",
    "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2027-01-02T20:36:42.422753Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-02T20:36:44.348551Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1625 ms", "status": "success", "time": "2027-01-02T20:36:46.074507Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:36:46Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-31
  namespace: countersign-system
  uid: 6134dab5-890f-4bb8-ab39-408342116927
---
apiVersion: v1
data: {cluster: '', knowledgeSince: '2027-01-02', knowledgeStore: configmap, namespaces: 'baselines

    chat

    checks

    commands

    configmap

    copies

    done

    headers

    held

    held-client-side

    moving

    open

    postgresql

    protected

    reviews

    sqlite

    steps

    tests

    url-waits

    urls

    waits'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:24:25Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: 8adabff0-63e6-4c00-a79e-9c2cbd4dca4c
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:28:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: cce5df0f-3739-42e8-8ecb-8d8c8b599332
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:28:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 4596813a-d1a9-4e4a-8082-debacaedc490
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:28:41Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: e9f04d43-73d7-42be-bdc4-cca8e56c72d3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-approver-critical, namespace: done, uid: 273e7029-6fba-417e-ab37-241467b59762}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-approver-high, namespace: done, uid: a14ac469-945f-47dc-8490-2be3f555078d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-approver-low, namespace: done, uid: 4ad90822-c1d8-449f-89d2-f2b9383d0e82}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-approver-medium, namespace: done, uid: 9c5296be-d93b-4dba-8386-164d756bdc4a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-gitops-signer, namespace: done, uid: 086baba5-ecfd-4fe2-b187-085704db073e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-proposer, namespace: done, uid: ddc3c198-76ac-44d8-a1e8-aeb104134d99}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-countersign-viewer, namespace: done, uid: 07e25c10-e59a-4065-b142-d9dd8c358ac0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:28:37Z', name: test-users-view, namespace: done, uid: 7ecc2384-b689-42ea-b64f-6e8e28f6adeb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: da272769-ecbb-4405-be00-58e7c9c3022b, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:28:37Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: bdf3dffd-67c4-493b-bcd3-32e71e81d0f3
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:37Z', lastUpdateTime: '2027-01-02T20:28:38Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:29:10Z', lastUpdateTime: '2027-01-02T20:29:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 74a44a48-2294-4b86-95e6-16daadb8a33c, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:28:37Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: 6a4c4c20-ca18-4a64-9d16-517d24437a11
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stock}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stock}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:37Z', lastUpdateTime: '2027-01-02T20:28:38Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:29:23Z', lastUpdateTime: '2027-01-02T20:29:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: da272769-ecbb-4405-be00-58e7c9c3022b, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:28:37Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 2ede3ee8-a6c6-411d-8b76-f0f646056942
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: tills}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: tills}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:37Z', lastUpdateTime: '2027-01-02T20:28:38Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:29:10Z', lastUpdateTime: '2027-01-02T20:29:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 'a3054c3e-caf4-4392-9153-1e5454c3d0c3,ba465188-1270-4cee-b74e-1b9441168f06', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:28:37Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 1a162a4e-15ee-4d7f-96c2-6eada0187291
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:37Z', lastUpdateTime: '2027-01-02T20:28:38Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:28:55Z', lastUpdateTime: '2027-01-02T20:28:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: fcc2030d-43a9-41db-a866-6d48843fdcfd}
  creationTimestamp: '2027-01-02T20:29:41Z'
  generation: 1
  name: inc-2
  namespace: done
  uid: fcc2030d-43a9-41db-a866-6d48843fdcfd
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-02T20:29:41.539088Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: fcc2030d-43a9-41db-a866-6d48843fdcfd, location: 'ConfigMap countersign-system/countersign-knowledge-20, key fcc2030d-43a9-41db-a866-6d48843fdcfd', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: fcc2030d-43a9-41db-a866-6d48843fdcfd
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: 705a31d3-256e-427b-815e-125fbdd2c701}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2027-01-02.'
  sourceIncidents: [inc-2]
  state: Draft
  steps:
  - operation:
      target: {kind: Deployment, name: web, namespace: done}
      type: RestartRollout
  - operation:
      scale: {replicas: 2}
      target: {kind: Deployment, name: web, namespace: done}
      type: Scale
  symptoms: {alertname: HighLatency, container: web}
  title: 'HighLatency: RestartRollout Deployment/web; Scale Deployment/web'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:29:39Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:description: {}
        f:dryRun: {}
        f:operation:
          .: {}
          f:scale:
            .: {}
            f:replicas: {}
          f:targets: {}
          f:type: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:undoes: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:29:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:29:40Z'
  name: open-undo
  namespace: done
  uid: c45c7f4c-5127-41ea-a6c2-071129d73a45
spec:
  cancelled: false
  description: Undoes done/several.
  dryRun: false
  operation:
    scale: {replicas: 1}
    targets:
    - {kind: Deployment, name: tills, namespace: done}
    - {kind: Deployment, name: cart, namespace: done}
    type: Scale
  requestedBy: agent
  requesterGroups: [agents]
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  undoes: several
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:39.998033Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:29:39.998033Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas. Waiting for approval (0 of 1).'
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment done/cart, needsRestart: false, pods: 1}
      - {allReplicas: false, name: Deployment done/tills, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 2
      services: []
      workloads: ['Deployment done/cart: 1 pod', 'Deployment done/tills: 1 pod']
    digest: sha256:108acc6e52089b14d2560462b19992264ff92807fe3a70e17d2286b660510106
    plannedAt: '2027-01-02T20:29:39.998033Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/tills}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/tills from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: da272769-ecbb-4405-be00-58e7c9c3022b, kind: Deployment, name: tills, namespace: done, resourceVersion: '1030', uid: 2ede3ee8-a6c6-411d-8b76-f0f646056942}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment done/cart}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/cart from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: da272769-ecbb-4405-be00-58e7c9c3022b, kind: Deployment, name: cart, namespace: done, resourceVersion: '1014', uid: bdf3dffd-67c4-493b-bcd3-32e71e81d0f3}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
    summary: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/tills, cart
  timeline:
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2027-01-02T20:29:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2027-01-02T20:29:39.998033Z', title: Planned, type: plan}
  uid: c45c7f4c-5127-41ea-a6c2-071129d73a45
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:29:17Z', generation: 2, name: scaled, namespace: done, uid: 74a44a48-2294-4b86-95e6-16daadb8a33c}
spec:
  action: kubectl scale deployment/stock --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:3d51dd55d9bac4ec999d5f383a63769d94faa245e1681a72afc9980318338869
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:29:22.537387Z'
  attempts:
  - {finishedAt: '2027-01-02T20:29:23.364739Z', startedAt: '2027-01-02T20:29:22.594047Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:17.178505Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:29:22.537387Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:29:23.395950Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:29:23.395950Z', message: stock is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:29:23.395950Z', message: stock is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:29:23.565804Z', message: 'ConfigMap countersign-system/countersign-knowledge-13, key 74a44a48-2294-4b86-95e6-16daadb8a33c', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:29:23.565804Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:29:23.418634Z', state: Skipped}
  knowledge: {entry: 74a44a48-2294-4b86-95e6-16daadb8a33c, location: 'ConfigMap countersign-system/countersign-knowledge-13, key 74a44a48-2294-4b86-95e6-16daadb8a33c', store: configmap}
  message: stock is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:29:23.395950Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:3d51dd55d9bac4ec999d5f383a63769d94faa245e1681a72afc9980318338869
    plannedAt: '2027-01-02T20:29:17.178505Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/stock}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: stock, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '941', uid: 6a4c4c20-ca18-4a64-9d16-517d24437a11}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: stock, namespace: done}
        type: Scale
    summary: Scale Deployment done/stock from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 771
    health: Healthy
    message: stock is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: stock is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment done/stock: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/stock}
    workloads:
    - {desired: 2, name: Deployment done/stock, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:29:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2027-01-02T20:29:17.178505Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:29:22.537387Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 771 ms', status: success, time: '2027-01-02T20:29:23.395950Z', title: Executed, type: exec}
  uid: 74a44a48-2294-4b86-95e6-16daadb8a33c
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-02T20:29:22.607223Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 67c776d775edeb45
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/stock
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:29:23.215207Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:29:03Z', generation: 2, name: several, namespace: done, uid: da272769-ecbb-4405-be00-58e7c9c3022b}
spec:
  action: kubectl scale deployment/cart deployment/tills --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ac9bb413d96cf88dd1f7993a7c2bf23a2083fa64641841f00dda003cba8b1d57
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:29:09.928617Z'
  attempts:
  - {finishedAt: '2027-01-02T20:29:10.883126Z', startedAt: '2027-01-02T20:29:09.996251Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:03.911855Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:29:09.928617Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:29:10.888687Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:29:10.888687Z', message: cart and tills are healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:29:10.888687Z', message: cart and tills are healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:29:10.942419Z', message: 'ConfigMap countersign-system/countersign-knowledge-03, key da272769-ecbb-4405-be00-58e7c9c3022b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:29:10.942419Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:29:10.890621Z', state: Skipped}
  knowledge: {entry: da272769-ecbb-4405-be00-58e7c9c3022b, location: 'ConfigMap countersign-system/countersign-knowledge-03, key da272769-ecbb-4405-be00-58e7c9c3022b', store: configmap}
  message: cart and tills are healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:29:10.888687Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ac9bb413d96cf88dd1f7993a7c2bf23a2083fa64641841f00dda003cba8b1d57
    plannedAt: '2027-01-02T20:29:03.911855Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/cart}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '929', uid: bdf3dffd-67c4-493b-bcd3-32e71e81d0f3}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: done}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment done/tills}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '939', uid: 2ede3ee8-a6c6-411d-8b76-f0f646056942}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: done}
        type: Scale
    summary: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 887
    health: Healthy
    message: cart and tills are healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: cart and tills are healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment done/cart: 884a14fd2268fb6b, Deployment done/tills: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/cart}
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/tills}
    workloads:
    - {desired: 2, name: Deployment done/cart, ready: 2}
    - {desired: 2, name: Deployment done/tills, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:29:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2027-01-02T20:29:03.911855Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:29:09.928617Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 887 ms', status: success, time: '2027-01-02T20:29:10.888687Z', title: Executed, type: exec}
  uid: da272769-ecbb-4405-be00-58e7c9c3022b
  workloads:
  - baseline:
      at: '2027-01-02T20:29:10.012341Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 0de3c0ad0c69a39a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/cart
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:29:10.753126Z', ready: 2}
  - baseline:
      at: '2027-01-02T20:29:10.012341Z'
      desired: 1
      failingPods: []
      probes: 0ca9bc99ab23448c
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/tills
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:29:10.722095Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: a3054c3e-caf4-4392-9153-1e5454c3d0c3}
  creationTimestamp: '2027-01-02T20:29:30Z'
  generation: 1
  name: undo
  namespace: done
  uid: a3054c3e-caf4-4392-9153-1e5454c3d0c3
spec:
  cancelled: false
  description: Undoes done/undone.
  dryRun: false
  operation:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  requestedBy: alice
  requesterGroups: [sre]
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  undoes: undone
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Automatic
    reason: undoAlone of done-undo-alone
    signers: []
  approvedAt: '2027-01-02T20:29:31.112629Z'
  attempts:
  - {finishedAt: '2027-01-02T20:29:31.694501Z', startedAt: '2027-01-02T20:29:31.254132Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:30.661089Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:29:31.112629Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:29:31.704448Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:29:31.704448Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:29:31.704448Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:29:31.939486Z', message: 'ConfigMap countersign-system/countersign-knowledge-20, key a3054c3e-caf4-4392-9153-1e5454c3d0c3', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:29:31.764055Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:29:31.705175Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2027-01-02T20:29:31.939486Z', state: Done}
  knowledge: {entry: a3054c3e-caf4-4392-9153-1e5454c3d0c3, location: 'ConfigMap countersign-system/countersign-knowledge-20, key a3054c3e-caf4-4392-9153-1e5454c3d0c3', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:29:31.704448Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment done/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment done/web: 1 pod']
    digest: sha256:1c988731cbe43977b9487af60915824398ee358f9fb8ab7d3ed58b4864c13b81
    plannedAt: '2027-01-02T20:29:30.661089Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/web}
      allChanges: []
      changes:
      - {after: '1', before: '2', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
      format: 2
      operation:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/web from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: ba465188-1270-4cee-b74e-1b9441168f06, kind: Deployment, name: web, namespace: done, resourceVersion: '980', uid: 1a162a4e-15ee-4d7f-96c2-6eada0187291}
      undo:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
    summary: Scale Deployment done/web from 2 to 1 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:4fc1dcd221cb9d0bdf2acb3d8dc7c402da1e8ee8f482c9ea4ab7269e62bb1ab6', name: done-undo-alone}
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 440
    health: Healthy
    message: web is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: web is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 1 of 1 replicas are available, outcome: Succeeded, target: Deployment/web}
    workloads:
    - {desired: 1, name: Deployment done/web, ready: 1}
  riskLevel: medium
  signed: automatic
  target: Deployment/web
  timeline:
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2027-01-02T20:29:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2027-01-02T20:29:30.661089Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2027-01-02T20:29:31.112629Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 440 ms', status: success, time: '2027-01-02T20:29:31.704448Z', title: Executed, type: exec}
  uid: a3054c3e-caf4-4392-9153-1e5454c3d0c3
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2027-01-02T20:29:31.307326Z'
      desired: 2
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 2
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment done/web
    ready: 1
    readyChanges:
    - {at: '2027-01-02T20:29:31.656455Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:28:50Z', generation: 2, name: undone, namespace: done, uid: ba465188-1270-4cee-b74e-1b9441168f06}
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:39986cba16e6a3c91dd85b5804fec8c124f570f26e7f720d28549d37b4a54b80
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:28:55.443277Z'
  attempts:
  - {finishedAt: '2027-01-02T20:28:56.033719Z', startedAt: '2027-01-02T20:28:55.513357Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:28:50.514940Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:28:55.443277Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:28:56.047122Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:28:56.047122Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:28:56.047122Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:29:32.012492Z', message: 'ConfigMap countersign-system/countersign-knowledge-16, key ba465188-1270-4cee-b74e-1b9441168f06', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:29:32.012492Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:28:56.048493Z', state: Skipped}
  knowledge: {entry: ba465188-1270-4cee-b74e-1b9441168f06, location: 'ConfigMap countersign-system/countersign-knowledge-16, key ba465188-1270-4cee-b74e-1b9441168f06', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Undone, health: Unknown, observedAt: '2027-01-02T20:29:31.704448Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:39986cba16e6a3c91dd85b5804fec8c124f570f26e7f720d28549d37b4a54b80
    plannedAt: '2027-01-02T20:28:50.514940Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment done/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '937', uid: 1a162a4e-15ee-4d7f-96c2-6eada0187291}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: done}
        type: Scale
    summary: Scale Deployment done/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:4fc1dcd221cb9d0bdf2acb3d8dc7c402da1e8ee8f482c9ea4ab7269e62bb1ab6', name: done-undo-alone}
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 520
    health: Healthy
    message: web is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: web is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment done/web: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/web}
    workloads:
    - {desired: 2, name: Deployment done/web, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:28:50.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:28:50.514940Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:28:55.443277Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 520 ms', status: success, time: '2027-01-02T20:28:56.047122Z', title: Executed, type: exec}
  uid: ba465188-1270-4cee-b74e-1b9441168f06
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {at: '2027-01-02T20:29:31.704448Z', by: undo, step: 0}
  workloads:
  - baseline:
      at: '2027-01-02T20:28:55.524595Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment done/web
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:28:55.982781Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:29:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: 4d6d7c15-130d-417f-89b7-b5b4c40ff43c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:29:50Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 897ed6f2-0d76-417a-9586-3b1dfcb94cbc
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:29:50Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: 6fa51143-3f78-484b-8f91-bf6c9c994380
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-approver-critical, namespace: open, uid: e00c35a3-9938-4dac-b539-7dbc3efaf156}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-approver-high, namespace: open, uid: dbfe8dfa-0fbc-4a94-9897-ba9c96250457}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-approver-low, namespace: open, uid: a9e6b43d-cc7b-416e-ab38-b790782501f0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-approver-medium, namespace: open, uid: f0ae64d5-a139-44f4-9eab-c5e55a753405}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-gitops-signer, namespace: open, uid: 72b27e3f-ed0f-4713-8bfb-e0358c664329}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-proposer, namespace: open, uid: ba8f2b7e-6204-4ec4-8ca7-73deb454f3ca}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-countersign-viewer, namespace: open, uid: d6918eab-5ae8-4c95-b1d9-a00ae6450eaa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:29:41Z', name: test-users-view, namespace: open, uid: b046a846-0926-4086-a4a6-aa01eded0b86}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:41Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: 9cd4bf91-5ac7-4bca-b750-dca930f82f76
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:42Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: 6e02dc6d-54c3-46b7-82cf-792523a61f39
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: day}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: day}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:42Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: 2745e037-7081-493b-aad9-d13e348cbb13
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: night}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: night}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:42Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 3219d674-8033-4235-ac83-94b1aea54e82
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: search}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: search}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:42Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 4560dcaa-fad7-4057-86b7-a91b2f59c5ea
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stock}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stock}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:42Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: 085eb91f-88bf-4958-8bdd-11e83d5fc016
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: tills}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: tills}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:29:41Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: efcb0076-325c-42b4-acd8-0c105720795d
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:29:42Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:29:41Z', lastUpdateTime: '2027-01-02T20:29:42Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:30:03Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:30:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:30:03Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:30:10Z'
  name: half-approved
  namespace: open
  uid: 08f3e2f7-8a20-419d-bd81-9f14d24a44d8
spec:
  action: kubectl rollout restart deployment/web
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:fb8db34b1e4ed3bf555dd2bc92c7fcf08b1cfbd7e12bbd7829dcec3fe35d50da
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:03.347219Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:30:03.347219Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {comment: true, count: 1, what: any approver}
  operation: RestartRollout
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment open/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment open/web: 1 pod']
    digest: sha256:fb8db34b1e4ed3bf555dd2bc92c7fcf08b1cfbd7e12bbd7829dcec3fe35d50da
    plannedAt: '2027-01-02T20:30:03.347219Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/web}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 2
      operation:
        target: {kind: Deployment, name: web, namespace: open}
        type: RestartRollout
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment open/web (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '1195', uid: efcb0076-325c-42b4-acd8-0c105720795d}
    summary: Restart Deployment open/web (1 pod)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:feb5fdae1dc16f047de7f614d7f21957e74fe4d738ed4c3f8a5ab5917ec48237', name: open-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:30:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2027-01-02T20:30:03.347219Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:30:10.891566Z'
    title: Approvals 1/2
    type: sign
  uid: 08f3e2f7-8a20-419d-bd81-9f14d24a44d8
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:30:16Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:30:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:30:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:30:22Z'
  name: half-approved-several
  namespace: open
  uid: e74e45df-0c75-4ab4-b12c-7bc925daa478
spec:
  action: kubectl scale deployment/cart deployment/tills --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ddc938d8e88b879f065ad3d3268561f83a9fe8308ac4c38a12ac80ae5104c1dd
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:16.588644Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:30:16.588644Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {comment: true, count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ddc938d8e88b879f065ad3d3268561f83a9fe8308ac4c38a12ac80ae5104c1dd
    plannedAt: '2027-01-02T20:30:16.588644Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/cart}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: cart, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '1194', uid: 9cd4bf91-5ac7-4bca-b750-dca930f82f76}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: cart, namespace: open}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment open/tills}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: tills, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1207', uid: 085eb91f-88bf-4958-8bdd-11e83d5fc016}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: tills, namespace: open}
        type: Scale
    summary: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:feb5fdae1dc16f047de7f614d7f21957e74fe4d738ed4c3f8a5ab5917ec48237', name: open-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/cart, tills
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:30:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2027-01-02T20:30:16.588644Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:30:22.689990Z'
    title: Approvals 1/2
    type: sign
  uid: e74e45df-0c75-4ab4-b12c-7bc925daa478
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:30:41Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:30:41Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:30:42Z'
  name: long
  namespace: open
  uid: 68f510db-09fd-469a-8636-8dfa54214a90
spec:
  action: kubectl set env deployment/search 'BANNER=A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is
    too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.'
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:41.896476Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:30:41.896476Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Set BANNER in all containers of Deployment open/search (1 pod). Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: SetEnv
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment open/search, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment open/search: 1 pod']
    digest: sha256:ecd79b2e563289190472f26091357fcd072d610e0472bd35f39956b878e088a3
    plannedAt: '2027-01-02T20:30:41.896476Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/search}
      allChanges:
      - {after: A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan., field: 'spec.template.spec.containers[main].env[BANNER].value'}
      changes:
      - {after: 'A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.
          A value t… (sha256:94e3efdf11f87d5d)', field: 'spec.template.spec.containers[main].env[BANNER].value'}
      dangers: []
      deletes: []
      effect: sha256:66daec3f46c58cf840369ab7bafec1e8cb366cd5844f6a0d7691b27832e8434f
      format: 2
      operation:
        setEnv:
          set: {BANNER: A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of
              a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan. A value that is too long for the changes of a plan.}
        target: {kind: Deployment, name: search, namespace: open}
        type: SetEnv
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Set BANNER in all containers of Deployment open/search (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1204', uid: 3219d674-8033-4235-ac83-94b1aea54e82}
      undo:
        setEnv:
          container: main
          remove: [BANNER]
        target: {kind: Deployment, name: search, namespace: open}
        type: SetEnv
    summary: Set BANNER in all containers of Deployment open/search (1 pod)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/search
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:30:41.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2027-01-02T20:30:41.896476Z', title: Planned, type: plan}
  uid: 68f510db-09fd-469a-8636-8dfa54214a90
  undo:
    setEnv:
      container: main
      remove: [BANNER]
    target: {kind: Deployment, name: search, namespace: open}
    type: SetEnv
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:30:33Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:30:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:30:33Z'
  name: unsigned
  namespace: open
  uid: 9ca13a51-f3de-4960-af4c-e9f76d047603
spec:
  action: kubectl scale deployment/stock --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:33.279190Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:30:33.279190Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment open/stock from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:42fea72d65d9f9e1a7cbc63103ffe9acf75c0b463419c710cd44dedd1f861593
    plannedAt: '2027-01-02T20:30:33.279190Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment open/stock}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: stock, namespace: open}
        type: Scale
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '1210', uid: 4560dcaa-fad7-4057-86b7-a91b2f59c5ea}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: stock, namespace: open}
        type: Scale
    summary: Scale Deployment open/stock from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/stock
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:30:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2027-01-02T20:30:33.279190Z', title: Planned, type: plan}
  uid: 9ca13a51-f3de-4960-af4c-e9f76d047603
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: open}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:30:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: 6ab7ad8c-079b-4f12-b594-de4bb3760bf2
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:30:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: 7be7de90-680d-44e9-969a-b826b073fe41
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:30:46Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 1509565d-7d72-400d-85af-fe40d4bd14b0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: other-edits, namespace: protected, uid: 6fa8322b-3fb1-4c0c-b28a-9e5145d9b804}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-approver-critical, namespace: protected, uid: ac74f7ca-b686-418c-bb69-1091d641c3d3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-approver-high, namespace: protected, uid: a5e14dcf-9367-4769-8ce1-7d3d06d7fdfb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-approver-low, namespace: protected, uid: f44e55e7-37c9-489e-a68c-c20c8c83ce2a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-approver-medium, namespace: protected, uid: 40f2250f-6148-4b89-9d80-0cf70eb1d8db}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: 6472472f-0a2e-4357-8912-de6a1e82a2f4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-proposer, namespace: protected, uid: 55f95400-03eb-4135-bbe4-7224cbac4fa7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-countersign-viewer, namespace: protected, uid: f8cbced1-a710-41d1-8d42-8202fbb0ae83}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:42Z', name: test-users-view, namespace: protected, uid: 358c1202-9114-4d78-a393-65bc26a42bc2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: writer-edits, namespace: protected, uid: dfecd655-4325-45c9-9ab2-151bd679a51c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:30:42Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: a15f4e67-45e3-4fb2-a9db-09f879f30b0d
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:42Z', lastUpdateTime: '2027-01-02T20:30:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:30:42Z', lastUpdateTime: '2027-01-02T20:30:42Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:31:10Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:31:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:31:10Z'
  name: unsigned
  namespace: protected
  uid: e72eac87-5534-45b5-bf0a-a02bbd6ac31e
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:31:10.752728Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:31:10.752728Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment protected/web from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:2e56a2b2a231e7229e8a77e2d17a87cd0c2df820854bf20d3f2098db309140d0
    plannedAt: '2027-01-02T20:31:10.752728Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment protected/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: protected}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment protected/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1309', uid: a15f4e67-45e3-4fb2-a9db-09f879f30b0d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: protected}
        type: Scale
    summary: Scale Deployment protected/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:31:10.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:31:10.752728Z', title: Planned, type: plan}
  uid: e72eac87-5534-45b5-bf0a-a02bbd6ac31e
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: protected}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:30:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: 80b2249d-80c5-4f91-a7a4-03443d5b71fe
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:30:50Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 147d8680-76ce-48fe-898d-6eadf1ff7749
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:30:50Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: b854bc7e-2d4d-49be-a1d8-51876d297682
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-approver-critical, namespace: warned, uid: f29c6a49-76a9-4702-b2aa-c2948cc6f6ca}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-approver-high, namespace: warned, uid: 8a8310f7-1151-4aaf-bcf5-c48b7bb8ad48}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-approver-low, namespace: warned, uid: 863745dc-d4ca-4523-ba52-82f8a7c973bc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-approver-medium, namespace: warned, uid: c39fe076-ca24-4609-a58e-d09d8e28f377}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: b4b546a2-ec01-4cc5-b288-9cc1023f8006}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-proposer, namespace: warned, uid: fbf12d92-8f2c-4834-8add-a0a60181f349}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-countersign-viewer, namespace: warned, uid: 9683143d-cd4f-4ae4-b32e-af0ef4d1f6ed}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:46Z', name: test-users-view, namespace: warned, uid: 0600cbfe-362c-44c8-b257-9d0625b179c8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:30:46Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: 87b551f5-ec96-4fcc-bf87-468405a4d030
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:30:46Z', lastUpdateTime: '2027-01-02T20:30:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:30:46Z', lastUpdateTime: '2027-01-02T20:30:46Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: other, namespace: programs, uid: 2d4887ec-1154-4110-84a3-bc3eab3f6775}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: writer, namespace: programs, uid: d59f154e-8a9b-484b-8668-fdd6d230746d}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-approver-critical, namespace: programs, uid: fe38a68c-c481-4133-8dd1-b470ffcef545}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-approver-high, namespace: programs, uid: ae563925-d89e-4994-a919-508ea34a8aad}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-approver-low, namespace: programs, uid: 95d56dce-963a-43e7-a108-6342f6a0711d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-approver-medium, namespace: programs, uid: 1b840b7f-39f8-41f7-a08a-0d4956970556}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: 338a6470-a186-4eb6-b73c-b3f93fc5fa46}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-proposer, namespace: programs, uid: 77ab74a4-54e4-4912-8ef4-309942c8bbf6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-countersign-viewer, namespace: programs, uid: 278407ea-da12-42a5-a922-1a3b84a04f3c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:30:50Z', name: test-users-view, namespace: programs, uid: 0125ff42-0921-4a38-ab44-7d839555c8c1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:38:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: 21e57c2e-8a5e-4100-a622-eaa2df084416
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: 61b29b04-beae-45fe-a49c-eb565ed022a0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:56Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: 49e5608e-c9cf-49bd-a533-c2ea2bb72bac
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-approver-critical, namespace: moving, uid: f912b71e-3a9f-4486-9337-ca148394d251}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-approver-high, namespace: moving, uid: 702a27f7-2f90-4ac1-9411-aa6fec77f90c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-approver-low, namespace: moving, uid: 15fc3d81-be3b-49ef-ae17-b5c324dd9b89}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-approver-medium, namespace: moving, uid: 7a09621b-d513-4364-a141-6158253b4d56}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: c1daf127-7213-4e30-a3c2-2594c600cd31}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-proposer, namespace: moving, uid: 02a09beb-bf28-4ec1-ad83-065dcd1a7725}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-countersign-viewer, namespace: moving, uid: 8e4f04f0-b30b-4d7b-8b26-e2df05fb2512}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:54Z', name: test-users-view, namespace: moving, uid: bfe76657-eba8-43ff-8e4c-ed76526f6bf9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b0d115c4-5c88-47e6-9f32-fe96c7977649, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: 2ea508ff-7077-4b39-bd63-604058a009d6
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: changed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: changed}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:40:16Z', lastUpdateTime: '2027-01-02T20:40:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: 8cb4d553-b4cb-432f-b18f-c7209efd6c77
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: claimed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: claimed}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:54Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 101de85e-7cd9-44a0-afde-25d1c85d8958, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: cd514d80-3e5e-49ff-9eeb-501250d3ed71
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: executing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: executing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:40:47Z', lastUpdateTime: '2027-01-02T20:40:47Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 2
  terminatingReplicas: 0
  unavailableReplicas: 1
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 62ad82be-c424-4609-a80c-055749b5eda2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 0452cc34-0293-4f43-a4c1-9a7bf2e679f4
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: first}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: first}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:55Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:39:44Z', lastUpdateTime: '2027-01-02T20:39:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: d928f26a-16ef-40b6-aaae-4120ebc48a2b
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: retrying}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: retrying}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:55Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:55Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 55a57607-6b59-4237-a4dd-3cead427de41
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: second}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: second}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:55Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:55Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3327ad8a-b2fd-4c06-9768-88b87cd879ea, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:54Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: b2eb037f-9d97-41b9-a8f6-e9edfa6153cf
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: unrecorded}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: unrecorded}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:55Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:39:11Z', lastUpdateTime: '2027-01-02T20:39:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:39:09Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:39:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:39:09Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:39:44Z'
  name: between
  namespace: moving
  uid: 62ad82be-c424-4609-a80c-055749b5eda2
spec:
  action: kubectl scale deployment/first deployment/second --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:c17c0f0383cd5064bffbc721de38f180dff157fb75b6d4f2c533bb5b9d9bb794
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:39:44.190846Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:09.321311Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:39:44.190846Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  outcome: {change: None}
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:c17c0f0383cd5064bffbc721de38f180dff157fb75b6d4f2c533bb5b9d9bb794
    plannedAt: '2027-01-02T20:39:09.321311Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/first}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: first, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '4067', uid: 0452cc34-0293-4f43-a4c1-9a7bf2e679f4}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: first, namespace: moving}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment moving/second}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: second, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/second from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '4066', uid: 55a57607-6b59-4237-a4dd-3cead427de41}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: second, namespace: moving}
        type: Scale
    summary: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, second
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:09.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2027-01-02T20:39:09.321311Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:39:44.190846Z'
    title: Approved
    type: sign
  uid: 62ad82be-c424-4609-a80c-055749b5eda2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:39:01Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:40:15Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:39:01Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:40:15Z'
  name: changed
  namespace: moving
  uid: b0d115c4-5c88-47e6-9f32-fe96c7977649
spec:
  action: kubectl scale deployment/changed --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:804e305baf78d11d2695e89ad9752be35d0080b34658fd0e277829e398ce87f1
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:40:15.955911Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:01.916306Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:40:15.955911Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  outcome: {change: None}
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:804e305baf78d11d2695e89ad9752be35d0080b34658fd0e277829e398ce87f1
    plannedAt: '2027-01-02T20:39:01.916306Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/changed}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: changed, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/changed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '4046', uid: 2ea508ff-7077-4b39-bd63-604058a009d6}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: changed, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/changed from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/changed
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:01.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2027-01-02T20:39:01.916306Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:40:15.955911Z'
    title: Approved
    type: sign
  uid: b0d115c4-5c88-47e6-9f32-fe96c7977649
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:39:00Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:39:12Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:39:00Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:39:12Z'
  name: claimed
  namespace: moving
  uid: 789e50a7-855e-4448-aa7c-d716085ade2d
spec:
  action: kubectl scale deployment/claimed --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:108ab8f25998f59b08c2067aeb80f896e1d5bc732a37a953fb2a6f49d1e5a903
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:39:12.659671Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:00.328192Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:39:12.659671Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: Approved by alice.
  missingSignatures: []
  operation: Scale
  outcome: {change: None}
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:108ab8f25998f59b08c2067aeb80f896e1d5bc732a37a953fb2a6f49d1e5a903
    plannedAt: '2027-01-02T20:39:00.328192Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/claimed}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: claimed, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/claimed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '4012', uid: 8cb4d553-b4cb-432f-b18f-c7209efd6c77}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: claimed, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/claimed from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/claimed
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:00.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2027-01-02T20:39:00.328192Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:39:12.659671Z'
    title: Approved
    type: sign
  uid: 789e50a7-855e-4448-aa7c-d716085ade2d
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:39:04Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:40:47Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:39:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:40:49Z'
  name: executing
  namespace: moving
  uid: 101de85e-7cd9-44a0-afde-25d1c85d8958
spec:
  action: kubectl scale deployment/executing --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:0fba6a74d18a00b9b7f8fdad58f18fbb8c734966677ffbdbfe29e91d1cb54792
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:40:47.383447Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:04.047212Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:40:47.383447Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:40:49.491409Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:40:49.491409Z', message: Applied; 1 of 2 replicas are available., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: executing is partly down. New pods could not be scheduled. Applied; 1 of 2 replicas are available. It has no automatic rollback. To reverse it, stop it first.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Failing, observedAt: '2027-01-02T20:40:49.496332Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:0fba6a74d18a00b9b7f8fdad58f18fbb8c734966677ffbdbfe29e91d1cb54792
    plannedAt: '2027-01-02T20:39:04.047212Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/executing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: executing, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/executing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '4057', uid: cd514d80-3e5e-49ff-9eeb-501250d3ed71}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: executing, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/executing from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/executing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2027-01-02T20:39:04.047212Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:40:47.383447Z'
    title: Approved
    type: sign
  uid: 101de85e-7cd9-44a0-afde-25d1c85d8958
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2027-01-02T20:40:47.490352Z'
  workloads:
  - baseline:
      at: '2027-01-02T20:40:47.435550Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: e7bbebb28cbcd928
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    fault: Unschedulable
    faultOfNewPods: Unschedulable
    interruptions: []
    name: Deployment moving/executing
    ready: 1
    readyChanges: []
    trouble: Pod executing-7c474487bd-8zxhm is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:39:07Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:40:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:39:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:40:51Z'
  name: retrying
  namespace: moving
  uid: 3b184407-7c2e-412a-8866-900a87c8933c
spec:
  action: kubectl scale deployment/retrying --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:6421b78f5befa1d1afaaba2514fc71c50daf8c234a91250e8a6677b4c3de49a0
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:40:51.174946Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-02T20:40:51.293127Z', startedAt: '2027-01-02T20:40:51.209569Z', transient: true}
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:07.387781Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:40:51.174946Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:40:51.293274Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2027-01-02T20:41:21.293274Z'
  operation: Scale
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:40:51.293660Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6421b78f5befa1d1afaaba2514fc71c50daf8c234a91250e8a6677b4c3de49a0
    plannedAt: '2027-01-02T20:39:07.387781Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/retrying}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: retrying, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/retrying from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '4065', uid: d928f26a-16ef-40b6-aaae-4120ebc48a2b}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: retrying, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/retrying from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/retrying
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:07.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2027-01-02T20:39:07.387781Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:40:51.174946Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2027-01-02T20:40:51.293274Z', title: Retry 1/2, type: exec}
  uid: 3b184407-7c2e-412a-8866-900a87c8933c
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-02T20:40:51.237725Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 3c547bd48b007f3b
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment moving/retrying
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:39:05Z', generation: 2, name: unrecorded, namespace: moving, uid: 3327ad8a-b2fd-4c06-9768-88b87cd879ea}
spec:
  action: kubectl scale deployment/unrecorded --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:a7bcc2ced8ca91372267a4f2232f7f56cbd0df01c0ba974f46b827eabe5f00d4
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:39:10.907293Z'
  attempts:
  - {finishedAt: '2027-01-02T20:39:11.166600Z', startedAt: '2027-01-02T20:39:10.950562Z'}
  conditions:
  - {lastTransitionTime: '2027-01-02T20:39:05.773840Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:39:10.907293Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:39:11.168746Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:39:11.168746Z', message: unrecorded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:39:11.168746Z', message: unrecorded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:39:11.169423Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2027-01-02T20:39:11.169423Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:39:11.169423Z', state: Skipped}
  message: unrecorded is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:39:11.168746Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:a7bcc2ced8ca91372267a4f2232f7f56cbd0df01c0ba974f46b827eabe5f00d4
    plannedAt: '2027-01-02T20:39:05.773840Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment moving/unrecorded}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: unrecorded, namespace: moving}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/unrecorded from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '4055', uid: b2eb037f-9d97-41b9-a8f6-e9edfa6153cf}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: unrecorded, namespace: moving}
        type: Scale
    summary: Scale Deployment moving/unrecorded from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 216
    health: Healthy
    message: unrecorded is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: unrecorded is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment moving/unrecorded: 884a14fd2268fb6b}
    steps:
    - {changed: true, message: 2 of 2 replicas are available, outcome: Succeeded, target: Deployment/unrecorded}
    workloads:
    - {desired: 2, name: Deployment moving/unrecorded, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/unrecorded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:39:05.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2027-01-02T20:39:05.773840Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:39:10.907293Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 216 ms', status: success, time: '2027-01-02T20:39:11.168746Z', title: Executed, type: exec}
  uid: 3327ad8a-b2fd-4c06-9768-88b87cd879ea
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-02T20:39:10.952212Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a98a1ea014b096b6
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment moving/unrecorded
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:39:11.127059Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:27:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: a6b07de9-d04c-43f8-b2b4-09c2c1ddf892
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:27:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: f8e55625-3d91-4970-9af4-182bb58bc245
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:27:49Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 92c03a38-d4d3-4223-96d1-9ad85fd11f97
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: 22145fbb-ed7b-4cf5-b4e6-ed6beebad04b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 5ba3f0ac-e335-42a6-9c6f-9342b8815f48}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 55631162-54d3-4d37-8a3b-53d1ad4e95b2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: 13d8c129-aa60-4bf9-a6ae-60e2ae719d7f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: 05d78c8f-bd3d-4412-ae4d-8955c0194f3f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-proposer, namespace: configmap, uid: 70e13413-f400-4862-836a-7e4746b3e003}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-countersign-viewer, namespace: configmap, uid: aa2191f3-86de-4e99-980e-c9587c8b1428}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:27:46Z', name: test-users-view, namespace: configmap, uid: f66dc1e3-ae78-469f-897c-a8ba11084763}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:27:46Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: 2c844b4c-0491-465c-b89c-33fb891ac689
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: cart}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:27:46Z', lastUpdateTime: '2027-01-02T20:27:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:27:46Z', lastUpdateTime: '2027-01-02T20:27:46Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 32b72436-a743-4f63-adbc-44771d012c0b, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-02T20:27:46Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: fd57a09c-59b2-4fe7-8bd0-8b8fe1b240a9
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-02T20:27:59.101728Z'}
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:27:46Z', lastUpdateTime: '2027-01-02T20:27:46Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:27:46Z', lastUpdateTime: '2027-01-02T20:27:59Z', message: ReplicaSet "web-64c4f6c6df" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: afb44867-4b98-4501-9f06-d466c5792eef}
  creationTimestamp: '2027-01-02T20:27:50Z'
  generation: 1
  name: inc-1
  namespace: configmap
  uid: afb44867-4b98-4501-9f06-d466c5792eef
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-02T20:27:50.251030Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2027-01-02T20:27:59.862778Z', disposition: human_approved, request: repair, uid: 32b72436-a743-4f63-adbc-44771d012c0b}
  knowledge: {entry: afb44867-4b98-4501-9f06-d466c5792eef, location: 'ConfigMap countersign-system/countersign-knowledge-05, key afb44867-4b98-4501-9f06-d466c5792eef', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2027-01-02T20:27:59.862778Z'
  scoreAtRepair: 0
  uid: afb44867-4b98-4501-9f06-d466c5792eef
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-02T20:27:59Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 17cf43b6-5f86-4e10-8283-6cbf118193fc}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2027-01-02.'
  sourceIncidents: [inc-1]
  state: Draft
  steps:
  - operation:
      target: {kind: Deployment, name: web, namespace: configmap}
      type: RestartRollout
  symptoms: {alertname: KubePodOOMKilled, container: web}
  title: 'KubePodOOMKilled: Restart Deployment configmap/web (1 pod)'
status:
  executions: 1
  lastUsed: '2027-01-02T20:27:59.696026Z'
  outcomes:
  - {at: '2027-01-02T20:27:59.696026Z', success: true, uid: 32b72436-a743-4f63-adbc-44771d012c0b}
  successes: 1
  trust: 0.2065
  uid: 17cf43b6-5f86-4e10-8283-6cbf118193fc
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:38:19Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: 556d402e-c32c-45d6-8570-dd93a81f0588
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:19Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: 60650020-823d-44d2-8f52-b4ae9b0579ce
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:19Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: 4fb9c41b-5cb3-4eee-96f0-da9817d89155
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 5e1c6eef-19ab-4dcb-bf5a-db28368c71ff}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-approver-high, namespace: steps, uid: e806cd86-0303-42d5-b289-513c710879f8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-approver-low, namespace: steps, uid: a805970a-85f9-4755-9e6a-37940b094981}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-approver-medium, namespace: steps, uid: 4486edf3-1d33-4f26-a6cc-c590e3472819}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: 56e69dce-3d8a-4133-a151-548fdd6ebfec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-proposer, namespace: steps, uid: e994b53e-5bce-4658-aa7b-4ee2a2e69c2e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-countersign-viewer, namespace: steps, uid: 3fd0fff1-68bb-47d4-a98c-bc6e4d2ea7c6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:16Z', name: test-users-view, namespace: steps, uid: 135132dc-10d3-4e98-a774-890f3676875d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c7a118a1-3685-404a-b683-6c5d57b150e5.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: 76d06fb3-1ae2-4a28-af9c-18773ba3b7f1
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:39Z', lastUpdateTime: '2027-01-02T20:38:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c7a118a1-3685-404a-b683-6c5d57b150e5.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: 35001a95-09f4-4cb3-8cdf-1224b5a9b5d4
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:40Z', lastUpdateTime: '2027-01-02T20:38:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: 8e79d4f4-d8b4-4519-b73c-cae0cd4f883c
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-2-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-2-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: 3a5cae15-0213-46ab-bd40-24264909d3d3
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:49Z', lastUpdateTime: '2027-01-02T20:38:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: a1b679e0-539e-48d5-a6d1-991a5478d218
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:49Z', lastUpdateTime: '2027-01-02T20:38:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: c3551be0-391f-48c4-9bc0-95b48c227db2
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: after-back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: after-back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:18Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3fa51da8-7c73-4788-8df8-de004a0adc7b.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: c18628e4-4ec4-49fc-a39e-a18b16c67ea5
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:30Z', lastUpdateTime: '2027-01-02T20:38:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3fa51da8-7c73-4788-8df8-de004a0adc7b.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 53c70a7a-e409-4cf7-881f-a5cb07b3058e
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:30Z', lastUpdateTime: '2027-01-02T20:38:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 09866c8c-bde4-4577-8cd4-3d4be41792c2
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:18Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:18Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1340f1fe-baf2-48b8-acc7-92c99084d354.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: f2b1550c-d23d-4a73-94d4-0495c3188b0e
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:35Z', lastUpdateTime: '2027-01-02T20:38:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: a1e3dddf-5be3-4429-a049-06619f6dd4a8
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: b391bd19-5478-4982-92e0-f8da72fb6575
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-2-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-2-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 97f91942-0485-451f-849c-3fba75d2e277.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: 43e8ab34-5832-4bc8-9868-86e36864757a
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:44Z', lastUpdateTime: '2027-01-02T20:38:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 97f91942-0485-451f-849c-3fba75d2e277.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 0025d646-2996-4c45-8fcf-06be7eb366d8
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:44Z', lastUpdateTime: '2027-01-02T20:38:44Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: daf75998-2609-4eca-ba8b-2f2df18bd455
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: before-back-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: before-back-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 057394da-32ae-46db-93d3-df3743cd6950.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 40e57593-d6ab-46de-a79f-b0d44daab0dc
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 057394da-32ae-46db-93d3-df3743cd6950.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: bc846407-cdb5-4cc0-8b43-8942d0015e3d
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 057394da-32ae-46db-93d3-df3743cd6950.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:17Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 006437e0-85cc-47ec-b51a-a7e3f087179e
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:54Z', lastUpdateTime: '2027-01-02T20:38:54Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 9713db00-ce38-4982-b72c-a0d6ba7c2dcc
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:16Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 28f7f591-6ba2-4608-bfc1-51ff94bf2af5
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:16Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:16Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 18aa0b0f-a6a3-42da-8f04-76bdd10eeb07
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-3}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-3}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:17Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:16Z', lastUpdateTime: '2027-01-02T20:38:17Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:36Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:40Z'
  name: after-2
  namespace: steps
  uid: c7a118a1-3685-404a-b683-6c5d57b150e5
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:b2b18205b6eec327d4aa19d198ae5c3b1ff5a6b2043f75cdeee07c1bccafc820
    signer: alice
  steps:
  - {action: kubectl scale deployment/after-2-1 --replicas=2}
  - {action: kubectl scale deployment/after-2-2 --replicas=2}
  - {action: kubectl scale deployment/after-2-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:39.352728Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:36.772068Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:39.352728Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:39.651402Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:38:40.045630Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:b2b18205b6eec327d4aa19d198ae5c3b1ff5a6b2043f75cdeee07c1bccafc820
    plannedAt: '2027-01-02T20:38:36.772068Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/after-2-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '3459', uid: 76d06fb3-1ae2-4a28-af9c-18773ba3b7f1}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-2-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '3471', uid: 35001a95-09f4-4cb3-8cdf-1224b5a9b5d4}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-2-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-2-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '3514', uid: 8e79d4f4-d8b4-4519-b73c-cae0cd4f883c}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-2-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment steps/after-2-1: 884a14fd2268fb6b, Deployment steps/after-2-2: 884a14fd2268fb6b, Deployment steps/after-2-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:39.651316Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:40.015426Z'}
    - {startedAt: '2027-01-02T20:38:40.045326Z', state: Started, step: 1}
    urlChecks: []
    writer: adaee4eee8d6880f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:36.772068Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:39.352728Z'
    title: Approved
    type: sign
  uid: c7a118a1-3685-404a-b683-6c5d57b150e5
  workloads:
  - baseline:
      at: '2027-01-02T20:38:39.546526Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: f03a1ceec4d771a7
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-02T20:38:39.546526Z'
      desired: 1
      failingPods: []
      probes: ad940cfe38a55baa
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-02T20:38:39.546526Z'
      desired: 1
      failingPods: []
      probes: 136b175c6ada0114
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-2-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:47Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:47Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:50Z'
  name: after-back
  namespace: steps
  uid: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:621d1d40250dc9c28347eb4e7ba34e9b74ecb5df3ad1ab2a493421ac4e999ac0
    signer: alice
  steps:
  - {action: kubectl scale deployment/after-back-1 --replicas=2}
  - {action: kubectl scale deployment/after-back-2 --replicas=2}
  - {action: kubectl scale deployment/after-back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:48.927907Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:47.026092Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:48.927907Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:49.225390Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:38:50.007029Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:621d1d40250dc9c28347eb4e7ba34e9b74ecb5df3ad1ab2a493421ac4e999ac0
    plannedAt: '2027-01-02T20:38:47.026092Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/after-back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3580', uid: 3a5cae15-0213-46ab-bd40-24264909d3d3}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3588', uid: a1b679e0-539e-48d5-a6d1-991a5478d218}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/after-back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: after-back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '3595', uid: c3551be0-391f-48c4-9bc0-95b48c227db2}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: after-back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/after-back-1: 884a14fd2268fb6b, Deployment steps/after-back-2: 884a14fd2268fb6b, Deployment steps/after-back-3: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3866', uid: a1b679e0-539e-48d5-a6d1-991a5478d218}
      startedAt: '2027-01-02T20:38:49.916620Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3848', uid: 3a5cae15-0213-46ab-bd40-24264909d3d3}
      startedAt: '2027-01-02T20:38:50.006669Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:49.225250Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:49.469937Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:49.504921Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:49.725400Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-02T20:38:49.746618Z', state: Failed, step: 2}
    urlChecks: []
    writer: 84ce64cc149222a4
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:47.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:47.026092Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:48.927907Z'
    title: Approved
    type: sign
  uid: cc9ce07a-e181-4def-8db8-ba5fb7c1fbb0
  workloads:
  - baseline:
      at: '2027-01-02T20:38:49.106612Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: c29b2362bc78530e
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/after-back-1
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:49.856915Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:49.106612Z'
      desired: 1
      failingPods: []
      probes: debc9db3333a2944
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/after-back-2
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:49.856915Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:49.106612Z'
      desired: 1
      failingPods: []
      probes: b401cbeb8bef8cf1
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/after-back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:38:28Z', generation: 2, name: back, namespace: steps, uid: 3fa51da8-7c73-4788-8df8-de004a0adc7b}
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:e9a063786766c0e78674dc09eed31436c8bb8eebd2b86c60032f906b535f6116
    signer: alice
  steps:
  - {action: kubectl scale deployment/back-1 --replicas=2}
  - {action: kubectl scale deployment/back-2 --replicas=2}
  - {action: kubectl scale deployment/back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:30.287488Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-02T20:38:31.295998Z', startedAt: '2027-01-02T20:38:30.322420Z', transient: false}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:28.670043Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:30.287488Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:31.337958Z', message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:38:31.337958Z', message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:38:31.365571Z', message: 'ConfigMap countersign-system/countersign-knowledge-30, key 3fa51da8-7c73-4788-8df8-de004a0adc7b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:38:31.365571Z', state: Done}
  knowledge: {entry: 3fa51da8-7c73-4788-8df8-de004a0adc7b, location: 'ConfigMap countersign-system/countersign-knowledge-30, key 3fa51da8-7c73-4788-8df8-de004a0adc7b', store: configmap}
  message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.'
  missingSignatures: []
  operation: Steps
  outcome: {change: RolledBack, health: Healthy, observedAt: '2027-01-02T20:38:31.337958Z'}
  phase: Failed
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:e9a063786766c0e78674dc09eed31436c8bb8eebd2b86c60032f906b535f6116
    plannedAt: '2027-01-02T20:38:28.670043Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '3594', uid: c18628e4-4ec4-49fc-a39e-a18b16c67ea5}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '3597', uid: 53c70a7a-e409-4cf7-881f-a5cb07b3058e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '3596', uid: 09866c8c-bde4-4577-8cd4-3d4be41792c2}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    recoveringSince: '2027-01-02T20:38:31.163669Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 3fa51da8-7c73-4788-8df8-de004a0adc7b.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '3657', uid: 53c70a7a-e409-4cf7-881f-a5cb07b3058e}
      startedAt: '2027-01-02T20:38:30.970865Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 3fa51da8-7c73-4788-8df8-de004a0adc7b.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '3640', uid: c18628e4-4ec4-49fc-a39e-a18b16c67ea5}
      startedAt: '2027-01-02T20:38:31.093457Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:30.451535Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:30.609408Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:30.628021Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:30.820909Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-02T20:38:30.842489Z', state: Failed, step: 2}
    urlChecks: []
    writer: 57acd0282534bed0
  requiredSignatures: 1
  result:
    cause: ActionFailed
    change: RolledBack
    changed: true
    durationMilliseconds: 974
    health: Healthy
    message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. No action is needed now.'
    note: {cause: 'The API server rejected the change: injected.', happened: 'The change was rolled back. Step 3 failed. The API server rejected the change: injected.', needsAttention: false, state: back-1 and 2 more are healthy.}
    podSpecs: {Deployment steps/back-1: 884a14fd2268fb6b, Deployment steps/back-2: 884a14fd2268fb6b, Deployment steps/back-3: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 1, name: Deployment steps/back-1, ready: 1}
    - {desired: 1, name: Deployment steps/back-2, ready: 1}
  riskLevel: medium
  signed: 1/1
  target: Deployment/back-1, back-2, back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:28.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:28.670043Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:30.287488Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-02T20:38:31.337958Z', title: Failed, type: exec}
  uid: 3fa51da8-7c73-4788-8df8-de004a0adc7b
  workloads:
  - baseline:
      at: '2027-01-02T20:38:30.397243Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 16fd7a9bf5f877a3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-1
    ready: 1
    readyChanges:
    - {at: '2027-01-02T20:38:30.903118Z', ready: 2}
    - {at: '2027-01-02T20:38:31.266278Z', ready: 1}
  - baseline:
      at: '2027-01-02T20:38:30.397243Z'
      desired: 1
      failingPods: []
      probes: ff58408d0284d681
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-2
    ready: 1
    readyChanges:
    - {at: '2027-01-02T20:38:30.903118Z', ready: 2}
    - {at: '2027-01-02T20:38:31.271662Z', ready: 1}
  - baseline:
      at: '2027-01-02T20:38:30.397243Z'
      desired: 1
      failingPods: []
      probes: ec6e0ee5e481379f
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:33Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:34Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:35Z'
  name: before-2
  namespace: steps
  uid: 1340f1fe-baf2-48b8-acc7-92c99084d354
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:b25bf61698e63c22b4f577c6e6318c11646dec5513f7595e9913fe44ce4a9543
    signer: alice
  steps:
  - {action: kubectl scale deployment/before-2-1 --replicas=2}
  - {action: kubectl scale deployment/before-2-2 --replicas=2}
  - {action: kubectl scale deployment/before-2-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:34.842121Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:33.253073Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:34.842121Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:35.021320Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:38:35.206926Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:b25bf61698e63c22b4f577c6e6318c11646dec5513f7595e9913fe44ce4a9543
    plannedAt: '2027-01-02T20:38:33.253073Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/before-2-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '3447', uid: f2b1550c-d23d-4a73-94d4-0495c3188b0e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-2-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '3463', uid: a1e3dddf-5be3-4429-a049-06619f6dd4a8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-2-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-2-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '3475', uid: b391bd19-5478-4982-92e0-f8da72fb6575}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-2-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment steps/before-2-1: 884a14fd2268fb6b, Deployment steps/before-2-2: 884a14fd2268fb6b, Deployment steps/before-2-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:35.021254Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:35.192750Z'}
    - {startedAt: '2027-01-02T20:38:35.206702Z', state: Started, step: 1}
    urlChecks: []
    writer: b3bd18d1d5fab1fa
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:33.253073Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:34.842121Z'
    title: Approved
    type: sign
  uid: 1340f1fe-baf2-48b8-acc7-92c99084d354
  workloads:
  - baseline:
      at: '2027-01-02T20:38:34.949269Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b33de0d46cf7870b
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-1
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-02T20:38:34.949269Z'
      desired: 1
      failingPods: []
      probes: d152532b61e4b782
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-2
    ready: 1
    readyChanges: []
  - baseline:
      at: '2027-01-02T20:38:34.949269Z'
      desired: 1
      failingPods: []
      probes: 6d3066a37fd231bb
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-2-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:42Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:45Z'
  name: before-back
  namespace: steps
  uid: 97f91942-0485-451f-849c-3fba75d2e277
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:90ce42321d229f76b3e8682b67deb8fcf3b54a72645fc572b345de9083f4eea4
    signer: alice
  steps:
  - {action: kubectl scale deployment/before-back-1 --replicas=2}
  - {action: kubectl scale deployment/before-back-2 --replicas=2}
  - {action: kubectl scale deployment/before-back-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:44.413007Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:42.351749Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:44.413007Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:44.609874Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:38:45.240994Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:90ce42321d229f76b3e8682b67deb8fcf3b54a72645fc572b345de9083f4eea4
    plannedAt: '2027-01-02T20:38:42.351749Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/before-back-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3552', uid: 43e8ab34-5832-4bc8-9868-86e36864757a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-back-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3573', uid: 0025d646-2996-4c45-8fcf-06be7eb366d8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/before-back-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: before-back-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '3577', uid: daf75998-2609-4eca-ba8b-2f2df18bd455}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: before-back-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment steps/before-back-1: 884a14fd2268fb6b, Deployment steps/before-back-2: 884a14fd2268fb6b, Deployment steps/before-back-3: 884a14fd2268fb6b}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 97f91942-0485-451f-849c-3fba75d2e277.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3807', uid: 0025d646-2996-4c45-8fcf-06be7eb366d8}
      startedAt: '2027-01-02T20:38:45.149533Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 97f91942-0485-451f-849c-3fba75d2e277.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3790', uid: 43e8ab34-5832-4bc8-9868-86e36864757a}
      startedAt: '2027-01-02T20:38:45.240315Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:44.609761Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:44.845155Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:44.870479Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:45.005097Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-02T20:38:45.035226Z', state: Failed, step: 2}
    urlChecks: []
    writer: cb761abc937ef4dc
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:42.351749Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:44.413007Z'
    title: Approved
    type: sign
  uid: 97f91942-0485-451f-849c-3fba75d2e277
  workloads:
  - baseline:
      at: '2027-01-02T20:38:44.561199Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a5713fa0c1f7f824
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/before-back-1
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:45.098638Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:44.561199Z'
      desired: 1
      failingPods: []
      probes: 1d9ddbe923f4a381
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment steps/before-back-2
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:45.098638Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:44.561199Z'
      desired: 1
      failingPods: []
      probes: c9cf81d960a60153
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment steps/before-back-3
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:51Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:53Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:39:25Z'
  name: observing
  namespace: steps
  uid: 057394da-32ae-46db-93d3-df3743cd6950
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:88c96f42bbc963db39f23c8ab20f2f85d3914604cf3422c03b97527ac21add78
    signer: alice
  steps:
  - {action: kubectl scale deployment/observing-1 --replicas=2}
  - {action: kubectl scale deployment/observing-2 --replicas=2}
  - {action: kubectl scale deployment/observing-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:53.755630Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:51.854554Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:53.755630Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:54.407670Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:38:54.407670Z', message: 'Observing until 2027-01-02T20:48:54Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: observing-1 and 2 more are healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:48:54Z.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:39:25.471270Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:88c96f42bbc963db39f23c8ab20f2f85d3914604cf3422c03b97527ac21add78
    plannedAt: '2027-01-02T20:38:51.854554Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/observing-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '3525', uid: 40e57593-d6ab-46de-a79f-b0d44daab0dc}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/observing-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '3524', uid: bc846407-cdb5-4cc0-8b43-8942d0015e3d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/observing-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: observing-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '3570', uid: 006437e0-85cc-47ec-b51a-a7e3f087179e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: observing-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-02T20:38:54.526442Z'
    observedUntil: '2027-01-02T20:48:54.526442Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:53.928769Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:54.132662Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:54.145036Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:54.313086Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:54.337610Z', state: Succeeded, step: 2, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:54.519657Z'}
    urlChecks: []
    writer: d99d5912be8756b6
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:51.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:51.854554Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:53.755630Z'
    title: Approved
    type: sign
  uid: 057394da-32ae-46db-93d3-df3743cd6950
  workloads:
  - baseline:
      at: '2027-01-02T20:38:53.863467Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a3276d1558b41488
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment steps/observing-1
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:54.618021Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:53.863467Z'
      desired: 1
      failingPods: []
      probes: 1741a6d3474f8577
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [1]
    interruptions: []
    name: Deployment steps/observing-2
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:54.618021Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:53.863467Z'
      desired: 1
      failingPods: []
      probes: 2dcf3c60c6b603b4
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [2]
    interruptions: []
    name: Deployment steps/observing-3
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:54.618021Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:25Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:26Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:26Z'
  name: pending
  namespace: steps
  uid: 63b574fa-c442-42bb-901c-68c957685b8f
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ba82c042238060cc22af480a0ee53de9bd964b8d7dfcf2ecf7babf621eb59f7c
    signer: alice
  steps:
  - {action: kubectl scale deployment/pending-1 --replicas=2}
  - {action: kubectl scale deployment/pending-2 --replicas=2}
  - {action: kubectl scale deployment/pending-3 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads, sre]
    names: sre-leads, sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:25.118050Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:25.118050Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ba82c042238060cc22af480a0ee53de9bd964b8d7dfcf2ecf7babf621eb59f7c
    plannedAt: '2027-01-02T20:38:25.118050Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: steps}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: steps, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment steps/pending-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-1, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '3375', uid: 9713db00-ce38-4982-b72c-a0d6ba7c2dcc}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-1, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/pending-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-2, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '3387', uid: 28f7f591-6ba2-4608-bfc1-51ff94bf2af5}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-2, namespace: steps}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment steps/pending-3}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-3, namespace: steps}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '3431', uid: 18aa0b0f-a6a3-42da-8f04-76bdd10eeb07}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-3, namespace: steps}
        type: Scale
    summary: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:5d931568f50dde8e2b3ccc0a785d8532a6db6eaffeb520e72b65d0851e7887ac', name: steps-steps}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending-1, pending-2, pending-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:25.118050Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:26.828433Z'
    title: Approvals 1/2
    type: sign
  uid: 63b574fa-c442-42bb-901c-68c957685b8f
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:31:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: 48d778d4-4189-422b-8595-2a2816cb0002
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:31:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: c78cdddb-311c-43d9-92f3-3c21d93e43d4
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:31:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: 5e194af3-5dde-44bf-90f4-e7832c6ad245
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-approver-critical, namespace: held, uid: dc57f5c9-2958-48fb-8495-94582b7010a4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-approver-high, namespace: held, uid: 12f967bf-ff04-41f8-bb46-f5cdb5a0bfc3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-approver-low, namespace: held, uid: 1c16f06d-4afb-4262-afd8-ac77e3a7a06e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-approver-medium, namespace: held, uid: 57ccb499-6a78-4e5b-a1c0-e79149b2311f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-gitops-signer, namespace: held, uid: fb94b2dd-9e8a-4c59-acac-fbe4bd1715c0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-proposer, namespace: held, uid: f9d0a562-cc08-456b-998f-9dd74393ec6d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-countersign-viewer, namespace: held, uid: 5aff2a31-a030-4686-9d61-891e5210ae68}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:11Z', name: test-users-view, namespace: held, uid: 514edd47-e972-48e9-9495-1f8e39f0c305}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 76ed40fe-af12-49a5-9a39-695976215b52.0, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-03T20:31:27Z\t76ed40fe-af12-49a5-9a39-695976215b52", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:31:15Z'
  generation: 2
  labels: {app: web, countersign.dev/held: 1fc4a954-c0f3-4b06-bf63-c01832275b1f}
  managedFields:
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:labels:
          f:app: {}
      f:spec:
        f:selector: {}
        f:template:
          f:metadata:
            f:labels:
              f:app: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:image: {}
                f:name: {}
            f:terminationGracePeriodSeconds: {}
    manager: kustomize-controller
    operation: Apply
    time: '2027-01-02T20:31:15Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:countersign.dev/executed: {}
          f:countersign.dev/hold: {}
        f:labels:
          f:countersign.dev/held: {}
      f:spec:
        f:replicas: {}
    manager: countersign
    operation: Update
    time: '2027-01-02T20:31:27Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:deployment.kubernetes.io/revision: {}
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:terminatingReplicas: {}
        f:updatedReplicas: {}
    manager: kube-controller-manager
    operation: Update
    subresource: status
    time: '2027-01-02T20:31:27Z'
  name: web
  namespace: held
  uid: 1fc4a954-c0f3-4b06-bf63-c01832275b1f
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:31:15Z', lastUpdateTime: '2027-01-02T20:31:15Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:31:27Z', lastUpdateTime: '2027-01-02T20:31:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:31:21Z', generation: 2, name: hold, namespace: held, uid: 76ed40fe-af12-49a5-9a39-695976215b52}
spec:
  cancelled: false
  dryRun: false
  hold: 24h
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:0bc6b29775f0b4dd03b53cf5efa0c6795860c58ba3c05a3cfa873d2ec136e221
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:31:27.093875Z'
  attempts:
  - {finishedAt: '2027-01-02T20:31:48.023578Z', startedAt: '2027-01-02T20:31:27.180826Z'}
  conditions:
  - {lastTransitionTime: '2027-01-02T20:31:21.653171Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:31:27.093875Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:31:27.566933Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:31:48.110348Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:31:48.110348Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:36:48.248345Z', message: 'ConfigMap countersign-system/countersign-knowledge-28, key 76ed40fe-af12-49a5-9a39-695976215b52', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    hold: {since: '2027-01-02T20:31:48.111207Z', state: Pending}
    knowledge: {since: '2027-01-02T20:31:48.186930Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:31:48.111207Z', state: Skipped}
    revert-check: {message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', since: '2027-01-02T20:36:48.248345Z', state: Done}
  helped: {answer: Unknown, at: '2027-01-02T20:36:48.140395Z', message: 'Deployment held/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', reason: NotObservable}
  hold:
    message: The change is held until 2027-01-03T20:31:27Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2027-01-03T20:31:27.000000Z'
  knowledge: {entry: 76ed40fe-af12-49a5-9a39-695976215b52, location: 'ConfigMap countersign-system/countersign-knowledge-28, key 76ed40fe-af12-49a5-9a39-695976215b52', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:31:48.110348Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:0bc6b29775f0b4dd03b53cf5efa0c6795860c58ba3c05a3cfa873d2ec136e221
    managedBy: [Flux]
    plannedAt: '2027-01-02T20:31:21.653171Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held, uid: 00000000-0000-0000-0000-000000000000}
    - affects:
      - {how: Spec, name: Deployment held/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      held: true
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1413', uid: 1fc4a954-c0f3-4b06-bf63-c01832275b1f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: held}
        type: Scale
    summary: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 20s: The change is still in effect.'
    observedSince: '2027-01-02T20:31:27.831346Z'
    observedUntil: '2027-01-02T20:31:47.831346Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:31:27.419975Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:31:27.822582Z'}
    urlChecks: []
    writer: 03ce68806c98b779
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 20843
    health: Healthy
    message: web is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: web is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment held/web, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:31:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2027-01-02T20:31:21.653171Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:31:27.093875Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20843 ms', status: success, time: '2027-01-02T20:31:48.110348Z', title: Executed, type: exec}
  uid: 76ed40fe-af12-49a5-9a39-695976215b52
  workloads:
  - baseline:
      at: '2027-01-02T20:31:27.272393Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment held/web
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:31:27.824610Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:31:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: 6296f8ab-a380-4a8d-bf0f-066bfd221b4e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:31:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 877a11db-b68e-4132-97f9-97902b37fa16
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:31:53Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: 5687db7f-b63a-4301-a5ee-82200bb93563
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: ef5efbf7-2503-4ca9-afe6-acabd7606d92}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: a882f46a-c74e-42dc-b2ee-de6fb22230c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: 3b541d66-ae91-40ef-b72b-00ed4088d660}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: da415d7f-297b-48a9-80a2-1a51c0a24f0c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: 670bc701-7018-4308-b87b-4c9860811273}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: e024d401-5e2d-41b6-8a38-1a5f20f72a18}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: 9c35281a-45ee-485e-a89f-4b7c99b5e9e2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:31:48Z', name: test-users-view, namespace: held-client-side, uid: e78e7ebc-d9c0-4240-9b0a-84217ddc4e7b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1c65a770-e10c-469f-b665-b89c266cf36d.1, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-03T20:32:03Z\t1c65a770-e10c-469f-b665-b89c266cf36d\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2027-01-03T20:32:03Z\t1c65a770-e10c-469f-b665-b89c266cf36d", countersign.dev/hold-marker.01527: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01527":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2027-01-02T20:31:54Z'
  generation: 3
  labels: {app: web, countersign.dev/held: b085ae25-d5f6-4496-96f1-3a2c2108e4b6}
  managedFields:
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:countersign.dev/executed: {}
          f:countersign.dev/hold: {}
        f:labels:
          f:countersign.dev/held: {}
    manager: countersign
    operation: Update
    time: '2027-01-02T20:32:04Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          f:deployment.kubernetes.io/revision: {}
      f:status:
        f:availableReplicas: {}
        f:conditions:
          .: {}
          k:{"type":"Available"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
          k:{"type":"Progressing"}:
            .: {}
            f:lastTransitionTime: {}
            f:lastUpdateTime: {}
            f:message: {}
            f:reason: {}
            f:status: {}
            f:type: {}
        f:observedGeneration: {}
        f:readyReplicas: {}
        f:replicas: {}
        f:terminatingReplicas: {}
        f:updatedReplicas: {}
    manager: kube-controller-manager
    operation: Update
    subresource: status
    time: '2027-01-02T20:32:04Z'
  - apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations:
          .: {}
          f:kubectl.kubernetes.io/last-applied-configuration: {}
        f:labels:
          .: {}
          f:app: {}
      f:spec:
        f:progressDeadlineSeconds: {}
        f:replicas: {}
        f:revisionHistoryLimit: {}
        f:selector: {}
        f:strategy:
          f:rollingUpdate:
            .: {}
            f:maxSurge: {}
            f:maxUnavailable: {}
          f:type: {}
        f:template:
          f:metadata:
            f:labels:
              .: {}
              f:app: {}
          f:spec:
            f:containers:
              k:{"name":"main"}:
                .: {}
                f:env:
                  .: {}
                  k:{"name":"QUEUE"}:
                    .: {}
                    f:name: {}
                    f:value: {}
                f:image: {}
                f:imagePullPolicy: {}
                f:name: {}
                f:resources: {}
                f:terminationMessagePath: {}
                f:terminationMessagePolicy: {}
            f:dnsPolicy: {}
            f:restartPolicy: {}
            f:schedulerName: {}
            f:securityContext: {}
            f:terminationGracePeriodSeconds: {}
    manager: argocd-controller
    operation: Update
    time: '2027-01-02T20:32:26Z'
  name: web
  namespace: held-client-side
  uid: b085ae25-d5f6-4496-96f1-3a2c2108e4b6
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - env:
        - {name: QUEUE, value: new}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:32:04Z', lastUpdateTime: '2027-01-02T20:32:04Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:31:54Z', lastUpdateTime: '2027-01-02T20:32:04Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:31:59Z', generation: 2, name: hold, namespace: held-client-side, uid: 1c65a770-e10c-469f-b665-b89c266cf36d}
spec:
  cancelled: false
  dryRun: false
  hold: 24h
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:74c557323164e97eecc56936f9dc3617993b6fbbfb87e1082d2cd28b38104d0e
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:32:03.367470Z'
  attempts:
  - {finishedAt: '2027-01-02T20:32:25.116457Z', startedAt: '2027-01-02T20:32:03.465587Z'}
  conditions:
  - {lastTransitionTime: '2027-01-02T20:31:59.096125Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:32:03.367470Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:32:04.383974Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:32:25.234734Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:32:25.234734Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:37:25.315677Z', message: 'ConfigMap countersign-system/countersign-knowledge-07, key 1c65a770-e10c-469f-b665-b89c266cf36d', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    hold: {since: '2027-01-02T20:32:25.242265Z', state: Pending}
    knowledge: {since: '2027-01-02T20:32:25.300755Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:32:25.242265Z', state: Skipped}
    revert-check: {message: 'Deployment held-client-side/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', since: '2027-01-02T20:37:25.315677Z', state: Done}
  helped: {answer: Unknown, at: '2027-01-02T20:37:25.259991Z', message: 'Deployment held-client-side/web has 2 of 2 pods ready, and had 1 before the request. Changed probes, added replicas or starting pods can explain that.', reason: NotObservable}
  hold:
    message: The change is held until 2027-01-03T20:32:03Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2027-01-03T20:32:03.000000Z'
  knowledge: {entry: 1c65a770-e10c-469f-b665-b89c266cf36d, location: 'ConfigMap countersign-system/countersign-knowledge-07, key 1c65a770-e10c-469f-b665-b89c266cf36d', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:32:25.234734Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment held-client-side/web, needsRestart: false, pods: 2}
      allReplicas: false
      disruptionBudgets: []
      pods: 2
      services: []
      workloads: ['Deployment held-client-side/web: 2 pods']
    digest: sha256:74c557323164e97eecc56936f9dc3617993b6fbbfb87e1082d2cd28b38104d0e
    managedBy: [Argo CD]
    plannedAt: '2027-01-02T20:31:59.096125Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {holdSeconds: 86400}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.3.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.3.0, namespace: held-client-side, uid: 00000000-0000-0000-0000-000000000000}
    - affects:
      - {how: Spec, name: Deployment held-client-side/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 3
      held: true
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held-client-side/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1497', uid: b085ae25-d5f6-4496-96f1-3a2c2108e4b6}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment held-client-side/web}
      allChanges: []
      changes:
      - {after: new, before: old, field: 'spec.template.spec.containers[main].env[QUEUE].value'}
      dangers: []
      deletes: []
      effect: sha256:b7d69d0f7bc2e028438fbbe98a051bf309534ffae3be7bd1728abfb976015840
      format: 3
      held: true
      operation:
        setEnv:
          set: {QUEUE: new}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
      pods: 2
      risk: medium
      serverWarnings: []
      summary: Set QUEUE in all containers of Deployment held-client-side/web (2 pods)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1497', uid: b085ae25-d5f6-4496-96f1-3a2c2108e4b6}
      undo:
        setEnv:
          container: main
          set: {QUEUE: old}
        target: {kind: Deployment, name: web, namespace: held-client-side}
        type: SetEnv
    summary: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 20s: The change is still in effect.'
    observedSince: '2027-01-02T20:32:05.024425Z'
    observedUntil: '2027-01-02T20:32:25.024425Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:32:03.736821Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:32:04.181247Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:32:04.202965Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:32:04.901339Z'}
    urlChecks: []
    writer: 512fce0cf56b50b1
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 21651
    health: Healthy
    message: web is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: web is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    steps: []
    workloads:
    - {desired: 2, name: Deployment held-client-side/web, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:31:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2027-01-02T20:31:59.096125Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:32:03.367470Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 21651 ms', status: success, time: '2027-01-02T20:32:25.234734Z', title: Executed, type: exec}
  uid: 1c65a770-e10c-469f-b665-b89c266cf36d
  workloads:
  - baseline:
      at: '2027-01-02T20:32:03.659245Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 430adcde9c8fa52d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0, 1]
    interruptions: []
    name: Deployment held-client-side/web
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:32:05.002692Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:32:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 92718639-7dbd-4794-a0a6-c0448e07a44f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:32:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: b66538f3-dc27-40d7-834d-2854c9b96f84
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:32:27Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: d1af5970-2e0b-4b79-b080-0782cfa6b688
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:28Z', name: countersign-relay-low, namespace: chat, uid: c03f13b4-bf60-4dfe-8772-78c22cdb2449}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:28Z', name: countersign-relay-medium, namespace: chat, uid: e443ee17-036a-4875-8dd9-f5edb89d58c2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-approver-critical, namespace: chat, uid: 10b83687-0e98-4f44-9456-1fd1969e3b94}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-approver-high, namespace: chat, uid: e53ea6f3-eb07-4e1f-8efe-dc445a7567ac}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-approver-low, namespace: chat, uid: 19815595-5631-404f-8fcf-8549ffdb045a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-approver-medium, namespace: chat, uid: 1d4cff26-4f66-445c-ba92-b4f04cd9210b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: 4eb41deb-ee12-42fd-8a47-0e7a61221f72}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-proposer, namespace: chat, uid: 01ac352a-08b4-4f04-9afa-c8743bd6faa7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-countersign-viewer, namespace: chat, uid: fcf20c88-d4fb-4e4a-869d-cf7f93676282}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:32:26Z', name: test-users-view, namespace: chat, uid: 442b9851-00b8-4a75-bfeb-19234fce6270}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:32:26Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: 781b89b1-01cb-4139-9841-4b92b65ea519
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:32:26Z', lastUpdateTime: '2027-01-02T20:32:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:32:26Z', lastUpdateTime: '2027-01-02T20:32:26Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:32:34Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:32:34Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:32:34Z'
  name: unsigned
  namespace: chat
  uid: dbca3931-b7af-4d84-98a2-f68710918f07
spec:
  action: kubectl scale deployment/web --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:32:34.194787Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:32:34.194787Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment chat/web from 1 to 2 replicas. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:912ea301962c70343047e7123bf2aefaec27361409b2629761cf698d8edc6431
    plannedAt: '2027-01-02T20:32:34.194787Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - affects:
      - {how: Spec, name: Deployment chat/web}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 2
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: web, namespace: chat}
        type: Scale
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment chat/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1617', uid: 781b89b1-01cb-4139-9841-4b92b65ea519}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: web, namespace: chat}
        type: Scale
    summary: Scale Deployment chat/web from 1 to 2 replicas
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:32:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2027-01-02T20:32:34.194787Z', title: Planned, type: plan}
  uid: dbca3931-b7af-4d84-98a2-f68710918f07
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: chat}
    type: Scale
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-02T20:36:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 01a8c5a9-91bc-4dc2-a60c-2ea6f612fe3e
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: 295c3c5e-cb25-470e-b056-6e5729733d66
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:14Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: aed80ff6-74e4-4604-b6b6-136606fc088e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:14Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: b8155288-8207-4c15-9819-3444880e58e9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-approver-critical, namespace: waits, uid: a113b67a-3ecd-42d7-853f-1d136b6a89f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-approver-high, namespace: waits, uid: ee578b62-e6fd-44bf-b07c-039c669f26e1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-approver-low, namespace: waits, uid: 5c1c4ca9-804a-45b6-8198-190f2ef669b1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-approver-medium, namespace: waits, uid: 42f7e3b0-fddb-459d-8202-4aa83c661015}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: 8adc7382-ea47-4a93-95fe-637e3c32d60a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-proposer, namespace: waits, uid: 84962aec-7155-42c4-b0dd-b20b1f19e2f4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-countersign-viewer, namespace: waits, uid: 25089686-e655-4068-961d-a20dca5dbe9a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:07Z', name: test-users-view, namespace: waits, uid: b801eb20-1455-46a5-a17d-ae7f94e9ea0d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 0b09f643-0177-4b37-9b8e-fffda1150d48
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:08Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:07Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: 382f2f73-df43-40f8-ad2f-b4fa6178128f
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:08Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:07Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5d8bf4fa-a6e5-4b39-b309-e9351198ed36.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 55f2ee1f-7eea-4034-8249-a05e3f53defd
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: suspended-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: suspended-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:07Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:36:33Z', lastUpdateTime: '2027-01-02T20:36:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: 8bfd6e7d-e75d-4c53-990d-1ef67def2152
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: suspended-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: suspended-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:08Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:08Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b455661d-bdfe-4a8c-a3c8-56f1e26e5eed.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 48d88e01-1a30-4a40-88ed-ac5258fda588
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: waiting-1}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: waiting-1}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:07Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:36:29Z', lastUpdateTime: '2027-01-02T20:36:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:07Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: 8889e482-66b3-48ba-8d17-e7ff8315fe4d
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: waiting-2}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: waiting-2}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:08Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:07Z', lastUpdateTime: '2027-01-02T20:36:08Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:22Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:36:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:25Z'
  name: pending
  namespace: waits
  uid: 1040ee28-c087-48f5-89c2-63d78a2cb652
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:44d01890fe3113e349ec6c6e9731a061d4c4a6628761abd568c420f5c81d18d8
    signer: alice
  steps:
  - {action: kubectl scale deployment/pending-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/pending --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/pending-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:22.305991Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:22.305991Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:44d01890fe3113e349ec6c6e9731a061d4c4a6628761abd568c420f5c81d18d8
    plannedAt: '2027-01-02T20:36:22.305991Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/pending-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '2396', uid: 0b09f643-0177-4b37-9b8e-fffda1150d48}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: pending, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/pending-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '2397', uid: 382f2f73-df43-40f8-ad2f-b4fa6178128f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:f88c184ba24067513bce280f1f551eda8f800ec7f325f0c8e7c1a782b6886e59', name: waits-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending-1, pending-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:22.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2027-01-02T20:36:22.305991Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:25.472974Z'
    title: Approvals 1/2
    type: sign
  uid: 1040ee28-c087-48f5-89c2-63d78a2cb652
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:31Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:36:31Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:36Z'
  name: suspended
  namespace: waits
  uid: 5d8bf4fa-a6e5-4b39-b309-e9351198ed36
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:d2eb95341ff0263908044043c0307eb87539091c65ddd3b4f59e2527e88d659c
    signer: alice
  steps:
  - {action: kubectl scale deployment/suspended-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/suspended --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/suspended-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:36:33.088472Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:31.308330Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:33.088472Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:36:33.220259Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
  message: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-02T20:36:36.579286Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:d2eb95341ff0263908044043c0307eb87539091c65ddd3b4f59e2527e88d659c
    plannedAt: '2027-01-02T20:36:31.308330Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/suspended-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '2406', uid: 55f2ee1f-7eea-4034-8249-a05e3f53defd}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: suspended-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: suspended, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/suspended-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: suspended-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '2408', uid: 8bfd6e7d-e75d-4c53-990d-1ef67def2152}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: suspended-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment waits/suspended-1: 884a14fd2268fb6b, Deployment waits/suspended-2: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:36:33.220180Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-02T20:36:33.285424Z', waited: 2}
    urlChecks: []
    writer: 44c18c71825fafa6
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2027-01-02T20:36:31.308330Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:33.088472Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2027-01-02T20:36:36.578667Z', title: Suspended, type: exec}
  uid: 5d8bf4fa-a6e5-4b39-b309-e9351198ed36
  workloads:
  - baseline:
      at: '2027-01-02T20:36:33.177758Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: fcdae772acd8849d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment waits/suspended-1
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:36:34.993512Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:36:33.177758Z'
      desired: 1
      failingPods: []
      probes: cecfc09e8cc7d280
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment waits/suspended-2
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:27Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:36:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:01Z'
  name: waiting
  namespace: waits
  uid: b455661d-bdfe-4a8c-a3c8-56f1e26e5eed
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:376961775c92144978033953f484bc90b1c2d9fe9a07c58c5117c6dde6b0a9ab
    signer: alice
  steps:
  - {action: kubectl scale deployment/waiting-1 --replicas=2}
  - {action: kubectl wait --for=delete configmap/waiting --timeout=14m}
  - {action: sleep 1}
  - {action: kubectl scale deployment/waiting-2 --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:36:29.460810Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:27.878897Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:29.460810Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:36:29.609995Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-02T20:50:29Z at most.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-02T20:50:29Z at most.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-02T20:37:01.766403Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:376961775c92144978033953f484bc90b1c2d9fe9a07c58c5117c6dde6b0a9ab
    plannedAt: '2027-01-02T20:36:27.878897Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: waits, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment waits/waiting-1}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-1, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '2398', uid: 48d88e01-1a30-4a40-88ed-ac5258fda588}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: waiting-1, namespace: waits}
        type: Scale
      waits:
      - objects:
        - {kind: ConfigMap, name: waiting, namespace: waits}
        seconds: 840
        until: deleted
      - {seconds: 1, until: time}
    - affects:
      - {how: Spec, name: Deployment waits/waiting-2}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: waiting-2, namespace: waits}
        type: Scale
      pods: 0
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '2407', uid: 8889e482-66b3-48ba-8d17-e7ff8315fe4d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: waiting-2, namespace: waits}
        type: Scale
    summary: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment waits/waiting-1: 884a14fd2268fb6b, Deployment waits/waiting-2: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:36:29.609917Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-02T20:36:29.679168Z', waitingSince: '2027-01-02T20:36:29.810099Z'}
    urlChecks: []
    writer: 7a6e2c7d2f2dbbc3
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2027-01-02T20:36:27.878897Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:29.460810Z'
    title: Approved
    type: sign
  uid: b455661d-bdfe-4a8c-a3c8-56f1e26e5eed
  workloads:
  - baseline:
      at: '2027-01-02T20:36:29.561774Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 8829565beae19934
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment waits/waiting-1
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:36:31.360564Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:36:29.561774Z'
      desired: 1
      failingPods: []
      probes: ef79581766e7b99a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment waits/waiting-2
    ready: 1
    readyChanges: []
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-02T20:36:18Z', name: pending, namespace: waits, uid: f703444d-16ac-49ed-bc84-3f2fc6bee7d3}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-02T20:36:18Z', name: waiting, namespace: waits, uid: 5b28cda0-aac5-493b-bdf4-66460f048de7}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-02T20:36:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: da3ad998-0961-4f51-97b6-51d228bb7173
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: 073133d4-2798-4f62-b8b8-a7687ab70e1e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: da9909aa-e773-4829-9347-7300128f5c5b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:38Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: bbc12a1b-90a5-4169-b3c2-344ad142dbf3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-approver-critical, namespace: copies, uid: a4fe5e90-b62e-430f-a859-0189965b00b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-approver-high, namespace: copies, uid: 0bced251-227a-4a4d-af26-a102b976e5d6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-approver-low, namespace: copies, uid: e8ff2332-fca1-4fdf-91c4-2612a6b0c557}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-approver-medium, namespace: copies, uid: 16fb7d77-9621-4a0c-870a-04daebed89a6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: 4f4cb21b-e746-4c87-baea-b96b48288d6d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-proposer, namespace: copies, uid: c4b2b0ca-62aa-4a7c-a632-c809520d0bdd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-countersign-viewer, namespace: copies, uid: d55a4521-c46b-457e-95f2-ddb15b36ddc7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:36Z', name: test-users-view, namespace: copies, uid: de4a553e-2265-4be7-9212-09def8cf4ca8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:36Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 79bd9828-3702-4896-98b3-163dd57463d3
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rejected}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: rejected}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:37Z', lastUpdateTime: '2027-01-02T20:36:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:36Z', lastUpdateTime: '2027-01-02T20:36:37Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 233a8ac8-4690-44e3-b14d-2612857e7b5a.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-02T20:36:36Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: b3866e27-f2ef-4564-a5e6-8089ec4d1aee
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rolling-back}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-02T20:36:51.206491Z'}
      labels: {app: rolling-back}
    spec:
      containers:
      - env:
        - name: POOL
          valueFrom:
            configMapKeyRef: {key: pool, name: rolling-back}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:37Z', lastUpdateTime: '2027-01-02T20:36:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:36Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: ReplicaSet "rolling-back-694f4669cb" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9a2f4dea-2739-4458-99f8-d9ee69525109.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-02T20:36:36Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: 162c6320-fbba-4ced-8769-cdced2e5b050
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: succeeded}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-02T20:36:44.348551Z'}
      labels: {app: succeeded}
    spec:
      containers:
      - env:
        - name: POOL
          valueFrom:
            configMapKeyRef: {key: pool, name: succeeded}
        image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:37Z', lastUpdateTime: '2027-01-02T20:36:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:36Z', lastUpdateTime: '2027-01-02T20:36:44Z', message: ReplicaSet "succeeded-64bc6bccb" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:48Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:36:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:52Z'
  name: rolling-back
  namespace: copies
  uid: 233a8ac8-4690-44e3-b14d-2612857e7b5a
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:945cd8a1257738a4c56aa054e5486fd82b61896d4a0ea958734405b71a9666b3
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/rolling-back -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/rolling-back}
  - {action: kubectl scale deployment/rejected --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:36:51.206491Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:48.524786Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:51.206491Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:36:51.511201Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-02T20:36:52.237986Z'}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment copies/rolling-back, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment copies/rolling-back: 1 pod']
    digest: sha256:945cd8a1257738a4c56aa054e5486fd82b61896d4a0ea958734405b71a9666b3
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-02T20:36:48.524786Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Configuration, name: Deployment copies/rolling-back}
      allChanges: []
      changes:
      - {after: new, before: (hidden) version 2570, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:7f9b9d2b08793e2a0b2cc4f22b97691350f7be4f9ba05e987213857a41c2f576
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/rolling-back: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2570', uid: cc9746f3-0112-47ea-9b20-76b2eb26a1b3}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-233a8ac8-4690-44e3-b14d-2612857e7b5a-1}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment copies/rolling-back}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: rolling-back, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/rolling-back (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '2662', uid: b3866e27-f2ef-4564-a5e6-8089ec4d1aee}
    - affects:
      - {how: Spec, name: Deployment copies/rejected}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: rejected, namespace: copies}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment copies/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '2561', uid: 79bd9828-3702-4896-98b3-163dd57463d3}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: rejected, namespace: copies}
        type: Scale
    summary: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    improved: []
    podSpecs: {Deployment copies/rejected: 884a14fd2268fb6b, Deployment copies/rolling-back: 29c58dab6fc6f046}
    rollback:
    - reversal:
        changes:
        - {after: (hidden), before: (hidden), field: data.pool}
        effect: sha256:47234f4c14bd8e5c24eac2345dda8ea2057078c55b0d9e4f0b2c7472d2b7f323
        target: {apiVersion: v1, executed: 233a8ac8-4690-44e3-b14d-2612857e7b5a.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2676', uid: cc9746f3-0112-47ea-9b20-76b2eb26a1b3}
      startedAt: '2027-01-02T20:36:52.237553Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 9383a973-5520-4891-8e3a-3752e05cf8c5, startedAt: '2027-01-02T20:36:51.511056Z', state: Succeeded, step: 0, verifyingSince: '2027-01-02T20:36:51.780005Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-02T20:36:51.850455Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-02T20:36:52.081566Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-02T20:36:52.153035Z', state: Failed, step: 2}
    urlChecks: []
    writer: 9428ec49118e86d4
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:36:48.524786Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:51.206491Z'
    title: Approved
    type: sign
  uid: 233a8ac8-4690-44e3-b14d-2612857e7b5a
  workloads:
  - baseline:
      at: '2027-01-02T20:36:51.466761Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 7f07510d1526d52c
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/rolling-back
    ready: 1
    readyChanges: []
    starting: 0
  - baseline:
      at: '2027-01-02T20:36:51.466761Z'
      desired: 1
      failingPods: []
      probes: 92ffb90f60dcfaec
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/rejected
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:36:42Z', generation: 2, name: succeeded, namespace: copies, uid: 9a2f4dea-2739-4458-99f8-d9ee69525109}
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:c420c05d88bf7b3fa29353f6175057015e63f94782890a563ec70d1606c9943a
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:36:44.348551Z'
  attempts:
  - {finishedAt: '2027-01-02T20:36:46.013045Z', startedAt: '2027-01-02T20:36:44.387887Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:42.422753Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:44.348551Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:36:44.799803Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:36:46.074507Z', message: succeeded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:36:46.074507Z', message: succeeded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:36:46.119457Z', message: 'ConfigMap countersign-system/countersign-knowledge-31, key 9a2f4dea-2739-4458-99f8-d9ee69525109', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:36:46.119457Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:36:46.076964Z', state: Skipped}
  knowledge: {entry: 9a2f4dea-2739-4458-99f8-d9ee69525109, location: 'ConfigMap countersign-system/countersign-knowledge-31, key 9a2f4dea-2739-4458-99f8-d9ee69525109', store: configmap}
  message: succeeded is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-09T20:36:46.074507Z'}
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:36:46.074507Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment copies/succeeded, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment copies/succeeded: 1 pod']
    digest: sha256:c420c05d88bf7b3fa29353f6175057015e63f94782890a563ec70d1606c9943a
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-02T20:36:42.422753Z'
    revision: 1
    riskReasons: [a ConfigMap is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: copies}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: copies, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Configuration, name: Deployment copies/succeeded}
      allChanges: []
      changes:
      - {after: new, before: (hidden) version 2569, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:8ae06a596313820df6a69fa8a02150e10ed647c19dc8bef0990c04911b6d7371
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/succeeded: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '2569', uid: bec13bd8-d8a3-4c39-9c4e-f3aa178b8c40}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-9a2f4dea-2739-4458-99f8-d9ee69525109-1}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment copies/succeeded}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: succeeded, namespace: copies}
        type: RestartRollout
      pods: 1
      restartAfter: [0]
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/succeeded (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '2592', uid: 162c6320-fbba-4ced-8769-cdced2e5b050}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2027-01-02T20:36:44.955655Z'
    observedUntil: '2027-01-02T20:36:45.955655Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: c90e469c-72d1-40be-9bff-29ad9cacff01, startedAt: '2027-01-02T20:36:44.564750Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-02T20:36:44.726761Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-02T20:36:44.759944Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-02T20:36:44.927039Z'}
    urlChecks: []
    writer: efc4b75a39a26a04
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1625
    health: Healthy
    message: succeeded is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: succeeded is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    steps: []
    workloads:
    - {desired: 1, name: Deployment copies/succeeded, ready: 1}
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/succeeded, Deployment/succeeded
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2027-01-02T20:36:42.422753Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:44.348551Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1625 ms', status: success, time: '2027-01-02T20:36:46.074507Z', title: Executed, type: exec}
  uid: 9a2f4dea-2739-4458-99f8-d9ee69525109
  workloads:
  - baseline:
      at: '2027-01-02T20:36:44.512365Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 58400b824dc00c31
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment copies/succeeded
    ready: 1
    readyChanges: []
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:36:51Z'
  name: countersign-233a8ac8-4690-44e3-b14d-2612857e7b5a-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 233a8ac8-4690-44e3-b14d-2612857e7b5a}
  uid: 9383a973-5520-4891-8e3a-3752e05cf8c5
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-02T20:36:44Z'
  name: countersign-9a2f4dea-2739-4458-99f8-d9ee69525109-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 9a2f4dea-2739-4458-99f8-d9ee69525109}
  uid: c90e469c-72d1-40be-9bff-29ad9cacff01
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 233a8ac8-4690-44e3-b14d-2612857e7b5a.0}
  creationTimestamp: '2027-01-02T20:36:40Z'
  name: rolling-back
  namespace: copies
  uid: cc9746f3-0112-47ea-9b20-76b2eb26a1b3
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 9a2f4dea-2739-4458-99f8-d9ee69525109.0}
  creationTimestamp: '2027-01-02T20:36:40Z'
  name: succeeded
  namespace: copies
  uid: bec13bd8-d8a3-4c39-9c4e-f3aa178b8c40
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-02T20:36:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 26e2e68e-fb8f-4203-b8b8-d5d5a2b8efa0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:57Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: 3d21d457-0a40-497d-afa9-e14db3b05272
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: b859fb61-7603-4980-8b6f-b5ff4cd2708a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:36:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: 72bacd02-bb9e-406a-bc57-321047c414ef
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-approver-critical, namespace: checks, uid: f8479809-4c72-4b53-a58c-7c33e67d4254}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-approver-high, namespace: checks, uid: 9b4595c8-d81c-45c2-9cfb-6374cce4c9ee}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-approver-low, namespace: checks, uid: a1b738e8-02ea-4596-8889-5cfb94b26ebd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-approver-medium, namespace: checks, uid: 8d5fcef7-039b-4c47-b533-a0e44f0e8c22}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: 0c600480-6489-4bc1-bbe9-8d721ebc55f2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-proposer, namespace: checks, uid: 7a3da745-8316-4e9c-8d22-07e943adc0f8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-countersign-viewer, namespace: checks, uid: d265d8fc-f4fe-4136-abc8-f23144cfad01}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:36:52Z', name: test-users-view, namespace: checks, uid: a2dedccf-65ce-44bf-8150-adaec290d3a2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:52Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: 617da656-0c17-4cfc-8005-071faa1715cd
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: between}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: between}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:52Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: d81565c6-8a53-4bd2-ae19-20e08e11aca0
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: checking}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: checking}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 16e7abf5-d13d-40f0-ab7b-a03b600e9e07.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:52Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: 80a0bcac-4983-40ce-b2ea-22b7ab316a61
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: first}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: first}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:37:10Z', lastUpdateTime: '2027-01-02T20:37:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:36:52Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: 1f59b35b-b5ad-4f90-ab06-ee8e5d2068a0
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:36:52Z', lastUpdateTime: '2027-01-02T20:36:52Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:08Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:37:10Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:08Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:42Z'
  name: between
  namespace: checks
  uid: 16e7abf5-d13d-40f0-ab7b-a03b600e9e07
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:ceb34d7c3485de2efc9ec9394d4600ef1c5663427fd6c39b4f6341b76c69e0a7
    signer: alice
  steps:
  - {action: kubectl scale deployment/first --replicas=2}
  - {action: kubectl wait --for=create configmap/between --timeout=14m &&}
  - {action: kubectl scale deployment/between --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:37:10.241296Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:08.814907Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:10.241296Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:37:10.494435Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-02T20:51:10Z at most.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-02T20:51:10Z at most.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-02T20:37:42.528698Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ceb34d7c3485de2efc9ec9394d4600ef1c5663427fd6c39b4f6341b76c69e0a7
    plannedAt: '2027-01-02T20:37:08.814907Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/first}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: first, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '2771', uid: 80a0bcac-4983-40ce-b2ea-22b7ab316a61}
      timeoutSeconds: 840
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: first, namespace: checks}
        type: Scale
      waits:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: between, namespace: checks}
        seconds: 840
        until: condition
    - affects:
      - {how: Spec, name: Deployment checks/between}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: between, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/between from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '2772', uid: 617da656-0c17-4cfc-8005-071faa1715cd}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: between, namespace: checks}
        type: Scale
    summary: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment checks/between: 884a14fd2268fb6b, Deployment checks/first: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:10.494278Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-02T20:37:10.580040Z', waitingSince: '2027-01-02T20:37:10.779130Z'}
    urlChecks: []
    writer: 226a4abfc2900cd3
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:08.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:37:08.814907Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:37:10.241296Z'
    title: Approved
    type: sign
  uid: 16e7abf5-d13d-40f0-ab7b-a03b600e9e07
  workloads:
  - baseline:
      at: '2027-01-02T20:37:10.388760Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 27af853a488b7cb8
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment checks/first
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:37:12.315381Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:37:10.388760Z'
      desired: 1
      failingPods: []
      probes: 6ab93fa956e2a57d
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment checks/between
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:03Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:37:04Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:03Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:05Z'
  name: checking
  namespace: checks
  uid: c4451891-b287-4257-b7d5-e8810a391f71
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:46a66bff7b44675207c66f976ae86fd8885f2817ad8e7e851f38e241ac01b01c
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:37:04.964064Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:03.303618Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:04.964064Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2027-01-02T20:51:05Z at most.'
  missingSignatures: []
  operation: Scale
  outcome: {change: None}
  phase: Approved
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:46a66bff7b44675207c66f976ae86fd8885f2817ad8e7e851f38e241ac01b01c
    plannedAt: '2027-01-02T20:37:03.303618Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/checking}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: checking, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/checking from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '2758', uid: d81565c6-8a53-4bd2-ae19-20e08e11aca0}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: checking, namespace: checks}
        type: Scale
      waitsBefore:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: checking, namespace: checks}
        seconds: 840
        until: condition
    summary: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/checking
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-02T20:37:03.303618Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:37:04.964064Z'
    title: Approved
    type: sign
  uid: c4451891-b287-4257-b7d5-e8810a391f71
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:59Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:37:01Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:36:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:01Z'
  name: pending
  namespace: checks
  uid: a0d58e66-19fe-478c-a319-10410d40adbe
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:b40446d548917abcd04d852b05e0dab84143ea975b6752dbcf65ab905ce9c542
    signer: alice
  steps:
  - {action: kubectl get configmap/pending &&}
  - {action: kubectl scale deployment/pending --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:59.269728Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:59.269728Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:b40446d548917abcd04d852b05e0dab84143ea975b6752dbcf65ab905ce9c542
    plannedAt: '2027-01-02T20:36:59.269728Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: checks}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: checks, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment checks/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: checks}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '2770', uid: 1f59b35b-b5ad-4f90-ab06-ee8e5d2068a0}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: checks}
        type: Scale
      waitsBefore:
      - condition: been created
        exists: true
        objects:
        - {kind: ConfigMap, name: pending, namespace: checks}
        seconds: 0
        until: condition
    summary: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:1d46a0810cac88b86bda5d0738d8ff1721e923cf1dc689648e2f2db3f1b5ffe5', name: checks-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-02T20:36:59.269728Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:37:01.215681Z'
    title: Approvals 1/2
    type: sign
  uid: a0d58e66-19fe-478c-a319-10410d40adbe
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2027-01-02T20:38:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: ffcc152a-758c-4606-80b1-739a6882cd93
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: 4816527b-10e7-41bc-9b0f-d9291c34759d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:38:07Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: 34f951b5-9153-4772-acb4-ecd461ced055
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: 3e9b9ffa-b9f8-4965-b419-aa98447151eb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-approver-high, namespace: baselines, uid: 801eac10-1fac-4fef-86bc-cb1a19c04c82}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-approver-low, namespace: baselines, uid: b01b72ce-1e3f-4127-bd80-1e74874fa7a6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: 0b11a452-b0eb-4564-b145-b317a32ef5e1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: 5f0bee7f-e585-43cd-9e1b-117143d4941d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-proposer, namespace: baselines, uid: 3b9ccc50-639f-44f2-9315-f2616a6b4c32}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-countersign-viewer, namespace: baselines, uid: 95262402-84f2-4864-8580-62359496aeee}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:38:05Z', name: test-users-view, namespace: baselines, uid: 1db2edd9-7ac9-48b3-8ac6-2ba4688a6dfb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 8b1773e2-b0c8-47be-99a8-2676ab3dc179.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:05Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: b48023de-286b-4efe-a5b3-017aa9081809
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: healthy}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: healthy}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:05Z', lastUpdateTime: '2027-01-02T20:38:05Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:16Z', lastUpdateTime: '2027-01-02T20:38:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5cf9539b-90bd-4654-98cd-1cd7c469b2af.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-02T20:38:09Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: 3ce50376-ce7c-482b-8a06-a45aac437580
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: observing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources:
          requests: {cpu: 10m}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:12Z', lastUpdateTime: '2027-01-02T20:38:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:09Z', lastUpdateTime: '2027-01-02T20:38:13Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:38:05Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: 16bff647-1de0-43ee-ae89-39b08f706b5f
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: rejected}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: rejected}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:05Z', lastUpdateTime: '2027-01-02T20:38:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:05Z', lastUpdateTime: '2027-01-02T20:38:05Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 8b1773e2-b0c8-47be-99a8-2676ab3dc179.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-02T20:38:13Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: a1d263ba-cb1e-4818-8d37-c82aea054455
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: weighing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: weighing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources:
          requests: {cpu: 10m}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:16Z', lastUpdateTime: '2027-01-02T20:38:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:38:13Z', lastUpdateTime: '2027-01-02T20:38:16Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:11Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:12Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:11Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:43Z'
  name: observing
  namespace: baselines
  uid: 5cf9539b-90bd-4654-98cd-1cd7c469b2af
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:405cb618582bc6a4832ed6210070d73682fb40f2f6b7f8e8440f2c75b94d85d3
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:12.719271Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:11.025848Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:12.719271Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:12.896973Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:38:12.896973Z', message: 'Observing until 2027-01-02T20:48:13Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: observing is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:48:13Z.
  missingSignatures: []
  operation: SetResources
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:38:43.299708Z'}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment baselines/observing, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment baselines/observing: 1 pod']
    digest: sha256:405cb618582bc6a4832ed6210070d73682fb40f2f6b7f8e8440f2c75b94d85d3
    plannedAt: '2027-01-02T20:38:11.025848Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment baselines/observing}
      allChanges: []
      changes:
      - {after: 10m, before: 9k, field: 'spec.template.spec.containers[main].resources.requests.cpu'}
      dangers: []
      deletes: []
      effect: sha256:2cec4fd99746db46d1507a38290ff7e664a074876f5de2edb4766871448a9297
      format: 5
      operation:
        setResources:
          requests: {cpu: 10m}
        target: {kind: Deployment, name: observing, namespace: baselines}
        type: SetResources
      pods: 1
      risk: medium
      rollback: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '3203', uid: 3ce50376-ce7c-482b-8a06-a45aac437580}
      undo:
        setResources:
          container: main
          requests: {cpu: 9k}
        target: {kind: Deployment, name: observing, namespace: baselines}
        type: SetResources
    summary: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure'
    unhealthy:
    - {desired: 1, fault: Unschedulable, name: Deployment baselines/observing, ready: 0}
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-02T20:38:13.032884Z'
    observedUntil: '2027-01-02T20:48:13.032884Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-02T20:38:12.829370Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-02T20:38:13.028428Z'}
    urlChecks: []
    writer: 8b375fabd0b05aa6
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2027-01-02T20:38:11.025848Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:12.719271Z'
    title: Approved
    type: sign
  uid: 5cf9539b-90bd-4654-98cd-1cd7c469b2af
  workloads:
  - baseline:
      at: '2027-01-02T20:38:12.786776Z'
      desired: 1
      failingPods: [observing-cb5b94c89-g25k5]
      fault: Unschedulable
      idleNeighbors: 81b7168
      probes: 970df4c04b0ecc13
      ready: 0
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    gain:
      earned: true
      ready: 1
      steps: [0]
    interruptions: []
    name: Deployment baselines/observing
    ready: 1
    readyChanges:
    - {at: '2027-01-02T20:38:13.091862Z', ready: 1}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:38:14Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:38:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:38:14Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:16Z'
  name: weighing
  namespace: baselines
  uid: 8b1773e2-b0c8-47be-99a8-2676ab3dc179
spec:
  cancelled: false
  dryRun: false
  observeFor: 10m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:35f5648a652cae7814eb90d76e87c7d300f2e94557b86c44e5dcfb800dbebb4e
    signer: alice
  steps:
  - {action: kubectl scale deployment/healthy --replicas=2}
  - {action: kubectl set resources deployment/weighing --requests=cpu=10m}
  - {action: kubectl scale deployment/rejected --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:38:16.104338Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:38:14.572782Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:38:16.104338Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:16.264343Z', message: A failure has occurred. Checking whether the change has helped before rolling it back., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'The health of healthy and 2 more is not known yet. Step 3 failed. The API server rejected the change: injected. Part of the change is in place. The operator is deciding whether to roll it back.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-02T20:38:16.765303Z'}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment baselines/weighing, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment baselines/weighing: 1 pod']
    digest: sha256:35f5648a652cae7814eb90d76e87c7d300f2e94557b86c44e5dcfb800dbebb4e
    plannedAt: '2027-01-02T20:38:14.572782Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: baselines, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment baselines/healthy}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: healthy, namespace: baselines}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '3182', uid: b48023de-286b-4efe-a5b3-017aa9081809}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: healthy, namespace: baselines}
        type: Scale
    - affects:
      - {how: Spec, name: Deployment baselines/weighing}
      allChanges: []
      changes:
      - {after: 10m, before: 9k, field: 'spec.template.spec.containers[main].resources.requests.cpu'}
      dangers: []
      deletes: []
      effect: sha256:2cec4fd99746db46d1507a38290ff7e664a074876f5de2edb4766871448a9297
      format: 5
      operation:
        setResources:
          requests: {cpu: 10m}
        target: {kind: Deployment, name: weighing, namespace: baselines}
        type: SetResources
      pods: 1
      risk: medium
      rollback: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '3252', uid: a1d263ba-cb1e-4818-8d37-c82aea054455}
      undo:
        setResources:
          container: main
          requests: {cpu: 9k}
        target: {kind: Deployment, name: weighing, namespace: baselines}
        type: SetResources
    - affects:
      - {how: Spec, name: Deployment baselines/rejected}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: rejected, namespace: baselines}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '3185', uid: 16bff647-1de0-43ee-ae89-39b08f706b5f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: rejected, namespace: baselines}
        type: Scale
    summary: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure'
    unhealthy:
    - {desired: 1, fault: Unschedulable, name: Deployment baselines/weighing, ready: 0}
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    failure: {cause: ActionFailed, message: 'The API server rejected the change: injected', reason: Blocked, rollBack: true, step: 2}
    podSpecs: {Deployment baselines/healthy: 884a14fd2268fb6b, Deployment baselines/rejected: 884a14fd2268fb6b, Deployment baselines/weighing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:38:16.264276Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:16.442111Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-02T20:38:16.460255Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-02T20:38:16.668503Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-02T20:38:16.686981Z', state: Failed, step: 2}
    urlChecks: []
    writer: 4a5fff7357fdf96b
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:38:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-02T20:38:14.572782Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:38:16.104338Z'
    title: Approved
    type: sign
  uid: 8b1773e2-b0c8-47be-99a8-2676ab3dc179
  workloads:
  - baseline:
      at: '2027-01-02T20:38:16.217761Z'
      desired: 1
      failingPods: []
      idleNeighbors: fdcf827
      probes: 07d8d6b2d5ac0396
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment baselines/healthy
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:16.733853Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:16.217761Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-vnwjz]
      fault: Unschedulable
      probes: 817ba512ec28b19d
      ready: 0
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment baselines/weighing
    ready: 1
    readyChanges:
    - {at: '2027-01-02T20:38:16.733853Z', ready: 1}
    starting: 0
  - baseline:
      at: '2027-01-02T20:38:16.217761Z'
      desired: 1
      failingPods: []
      probes: 92ffb90f60dcfaec
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment baselines/rejected
    ready: 1
    readyChanges: []
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds, DeletePod, EvictPod'}
  creationTimestamp: '2027-01-02T20:37:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: tests
  uid: 8642a936-c275-44ff-aaca-8745d4edd180
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:37:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: tests
  uid: c8b44a07-1ffa-45ea-9d3b-9e16a4565f10
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:37:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-pods
  namespace: tests
  uid: e7f1a4a9-20f9-45f4-be0c-71a512b375c0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-pods}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:37:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: tests
  uid: c8e030a6-055d-4d44-bf85-51250d36e012
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:37:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: tests
  uid: 0ebd762d-f265-4c4f-8d51-4515cc8dce27
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-approver-critical, namespace: tests, uid: ce13a029-1572-42e3-8038-1d5df40ce358}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-approver-high, namespace: tests, uid: bd0e5cc1-03dd-4104-8f3b-091c24bb0d96}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-approver-low, namespace: tests, uid: 273418e5-0b96-45a9-aa8e-74fb33f21415}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-approver-medium, namespace: tests, uid: c9a55df1-bdde-43c6-91a5-1d7a54810c52}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-gitops-signer, namespace: tests, uid: 16f576b3-ca66-4616-a523-c962b0885f38}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-proposer, namespace: tests, uid: 1ce27047-a03b-4fb9-a79d-b05cbd965f07}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-countersign-viewer, namespace: tests, uid: 623f6184-c470-49d8-b5ba-6b97871409da}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:37:10Z', name: test-users-view, namespace: tests, uid: ffab344e-9e43-4c13-ba0f-7a13d7246cdc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5e4dddc1-61da-42fb-b40b-f6dfd50aa9bc.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:10Z'
  generation: 2
  labels: {app: created}
  name: created
  namespace: tests
  uid: ce621014-a20f-491a-b9d9-8dd958de1137
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: created}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: created}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "created-7b9b9b5bd8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:37:26Z', lastUpdateTime: '2027-01-02T20:37:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f1dc419c-a0f4-402e-adef-d865e19fdd0b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:11Z'
  generation: 2
  labels: {app: exited}
  name: exited
  namespace: tests
  uid: e021fe47-4dfe-4dbc-87c1-e438344d8d3e
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: exited}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: exited}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "exited-84c67d7949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:37:40Z', lastUpdateTime: '2027-01-02T20:37:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3f116ca6-1a9f-4ee6-8103-5a8483038826.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:11Z'
  generation: 2
  labels: {app: failing}
  name: failing
  namespace: tests
  uid: f8713fb2-bdd7-4a64-a832-974a0b9d4ef2
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: failing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: failing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "failing-7bc8df8df6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:38:00Z', lastUpdateTime: '2027-01-02T20:38:00Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 6948e296-0c3a-4eeb-a9ce-7ed4f75ba68b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:11Z'
  generation: 2
  labels: {app: gated}
  name: gated
  namespace: tests
  uid: edd1ea2a-8e61-49bf-8945-eeba981cb0a2
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: gated}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: gated}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "gated-679d48785c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:37:31Z', lastUpdateTime: '2027-01-02T20:37:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 06a89624-e0c5-4245-b5c6-384918e064e6.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:11Z'
  generation: 2
  labels: {app: passing}
  name: passing
  namespace: tests
  uid: d9672b85-7930-41a9-84ea-59ad55fb79f7
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: passing}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: passing}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "passing-865fd46b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:37:50Z', lastUpdateTime: '2027-01-02T20:37:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:10Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: tests
  uid: 5374997f-81c6-4eaa-8717-325ba2f3ada6
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:37:10Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:37:11Z'
  generation: 1
  labels: {app: timeout}
  name: timeout
  namespace: tests
  uid: a077b3e9-46cb-49be-bf9d-55aa76a9efc4
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: timeout}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: timeout}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:37:11Z', lastUpdateTime: '2027-01-02T20:37:11Z', message: ReplicaSet "timeout-bc5d6f47" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:24Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:26Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:24Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:26Z'
  name: created
  namespace: tests
  uid: 5e4dddc1-61da-42fb-b40b-f6dfd50aa9bc
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:48ba384c157458ff609861fe8260eec646e1ac4f6c2367cdd9b7f166cf826cd6
    signer: carol
  steps:
  - {action: kubectl scale deployment/created --replicas=2}
  - {action: 'kubectl run created --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-02T20:37:26.559716Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:24.995498Z', message: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:26.559716Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:37:26.750925Z', message: 'Step 2 of 2: Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 2: Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:37:26.967489Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/created-5eebc on pods and their traffic
      workloads: []
    digest: sha256:48ba384c157458ff609861fe8260eec646e1ac4f6c2367cdd9b7f166cf826cd6
    plannedAt: '2027-01-02T20:37:24.995498Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/created}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/created from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: created, namespace: tests, resourceVersion: '2909', uid: ce621014-a20f-491a-b9d9-8dd958de1137}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/created-5eebc, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: created, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[created].args'}
      - {after: example/passes, field: 'spec.containers[created].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:1e9957951197e6fd1ebfd24ee96c9fd8261b184dc3d66c95fe3ae99e6463091c
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "created"}, "name": "created-5eebc", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "created", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: created-5eebc, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: created-5eebc, namespace: tests}
    summary: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/created: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:26.750813Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:37:26.959133Z'}
    - {startedAt: '2027-01-02T20:37:26.967263Z', state: Started, step: 1}
    urlChecks: []
    writer: 1e21aab965b96929
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/created, Pod/created-5eebc
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-5eebc once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:24.995498Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:26.559716Z'
    title: Approved
    type: sign
  uid: 5e4dddc1-61da-42fb-b40b-f6dfd50aa9bc
  workloads:
  - baseline:
      at: '2027-01-02T20:37:26.714027Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b0b4c35f2e35a11a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment tests/created
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:38Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:46Z'
  name: exited
  namespace: tests
  uid: f1dc419c-a0f4-402e-adef-d865e19fdd0b
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:4729c80a944d048c19554c299674aa6528a7c192969a28dd6c14c849914e43c0
    signer: carol
  steps:
  - {action: kubectl scale deployment/exited --replicas=2}
  - {action: 'kubectl run exited --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-02T20:37:39.756150Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:38.146663Z', message: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c6280 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:39.756150Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:37:40.200611Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:37:40.200611Z', message: 'Step 2 of 2: applied; deleting its pod.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; deleting its pod.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:37:46.306456Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/exited-c6280 on pods and their traffic
      workloads: []
    digest: sha256:4729c80a944d048c19554c299674aa6528a7c192969a28dd6c14c849914e43c0
    plannedAt: '2027-01-02T20:37:38.146663Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/exited}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/exited from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: exited, namespace: tests, resourceVersion: '2935', uid: e021fe47-4dfe-4dbc-87c1-e438344d8d3e}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/exited-c6280, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: exited, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[exited].args'}
      - {after: example/passes, field: 'spec.containers[exited].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:b36b2f5f9d9943660658969928f3208009625eeffd6a4fb2cad2fec3415c4104
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "exited"}, "name": "exited-c6280", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "exited", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: exited-c6280, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/exited-c6280 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: exited-c6280, namespace: tests}
    summary: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c6280 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    output: '(its log cannot be read: pods "exited-c6280" is forbidden: User "system:serviceaccount:tests:countersign-executor" cannot get resource "pods/log" in API group "" in the namespace "tests")'
    podSpecs: {Deployment tests/exited: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:39.936836Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:37:40.112958Z'}
    - {changed: true, message: the test passed, startedAt: '2027-01-02T20:37:40.123369Z', state: Succeeded, step: 1, uid: 48003682-7d73-4475-a371-dc939250e881, verified: true, verifyingSince: '2027-01-02T20:37:40.200481Z'}
    urlChecks: []
    writer: dc45a5aaa58e262b
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/exited, Pod/exited-c6280
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-c6280 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:38.146663Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:39.756150Z'
    title: Approved
    type: sign
  uid: f1dc419c-a0f4-402e-adef-d865e19fdd0b
  workloads:
  - baseline:
      at: '2027-01-02T20:37:39.875491Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: fac784777e167542
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment tests/exited
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:37:41.744365Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:57Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:57Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:37Z'
  name: failing
  namespace: tests
  uid: 3f116ca6-1a9f-4ee6-8103-5a8483038826
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:856e70679fff326a5c3080a21113ee6433c26a88fd284a8e74538dc7faa87fcc
    signer: carol
  steps:
  - {action: kubectl scale deployment/failing --replicas=2}
  - {action: 'kubectl run failing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-02T20:37:59.573419Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:57.911316Z', message: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-963a3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:59.573419Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:38:00.258602Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:38:00.258602Z', message: 'Step 2 of 2: applied; the test is running. Pod failing-963a3: not ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod failing-963a3: not ready.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:38:37.480130Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/failing-963a3 on pods and their traffic
      workloads: []
    digest: sha256:856e70679fff326a5c3080a21113ee6433c26a88fd284a8e74538dc7faa87fcc
    plannedAt: '2027-01-02T20:37:57.911316Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/failing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/failing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: failing, namespace: tests, resourceVersion: '2933', uid: f8713fb2-bdd7-4a64-a832-974a0b9d4ef2}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/failing-963a3, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: failing, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[failing].args'}
      - {after: example/runs, field: 'spec.containers[failing].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:ffe89bb7744581c075210040a86e1700cb406ef6487f36aa97fd4c1190835cba
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "failing"}, "name": "failing-963a3", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "failing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: failing-963a3, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/failing-963a3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: failing-963a3, namespace: tests}
    summary: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-963a3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/failing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:59.885643Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:38:00.105612Z'}
    - {changed: true, startedAt: '2027-01-02T20:38:00.140170Z', state: Applied, step: 1, uid: 2a277e6f-3849-45a1-99f6-c1ee310db751, verifyingSince: '2027-01-02T20:38:00.256582Z'}
    urlChecks: []
    writer: 350891ce28864052
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/failing, Pod/failing-963a3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:57.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-963a3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:57.911316Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:59.573419Z'
    title: Approved
    type: sign
  uid: 3f116ca6-1a9f-4ee6-8103-5a8483038826
  workloads:
  - baseline:
      at: '2027-01-02T20:37:59.825444Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 172baaaed3c7fa67
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/failing
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:38:01.820238Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:28Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:30Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:28Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:03Z'
  name: gated
  namespace: tests
  uid: 6948e296-0c3a-4eeb-a9ce-7ed4f75ba68b
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:c8d0e131e2144b7736bcbed7938a5c8aa2e30a9862b90636fd343a32ee12da7f
    signer: carol
  steps:
  - {action: kubectl scale deployment/gated --replicas=2}
  - {action: 'kubectl run gated --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-02T20:37:30.746680Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:28.763709Z', message: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-6d639 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:30.746680Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:37:31.297336Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:37:31.297336Z', message: 'Step 2 of 2: applied; Pod gated-6d639: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; Pod gated-6d639: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:38:03.406693Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/gated-6d639 on pods and their traffic
      workloads: []
    digest: sha256:c8d0e131e2144b7736bcbed7938a5c8aa2e30a9862b90636fd343a32ee12da7f
    plannedAt: '2027-01-02T20:37:28.763709Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/gated}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/gated from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: gated, namespace: tests, resourceVersion: '2929', uid: edd1ea2a-8e61-49bf-8945-eeba981cb0a2}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/gated-6d639, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: gated, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[gated].args'}
      - {after: example/passes, field: 'spec.containers[gated].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:be63c87f7ce9c0b0202d5c8600c25be3fb7cd0247a95fd7c8284a3ecfda6e136
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "gated"}, "name": "gated-6d639", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "gated", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: gated-6d639, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/gated-6d639 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: gated-6d639, namespace: tests}
    summary: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-6d639 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/gated: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:30.924053Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:37:31.160900Z'}
    - {changed: true, startedAt: '2027-01-02T20:37:31.169924Z', state: Applied, step: 1, uid: db3aea6e-5844-47ad-ad35-381dfde0532a, verifyingSince: '2027-01-02T20:37:31.297285Z'}
    urlChecks: []
    writer: cc0b5933ba9d72bc
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/gated, Pod/gated-6d639
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:28.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-6d639 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:28.763709Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:30.746680Z'
    title: Approved
    type: sign
  uid: 6948e296-0c3a-4eeb-a9ce-7ed4f75ba68b
  workloads:
  - baseline:
      at: '2027-01-02T20:37:30.894102Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: b52621de83c804e9
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/gated
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:37:32.847175Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:48Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:50Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:38:28Z'
  name: passing
  namespace: tests
  uid: 06a89624-e0c5-4245-b5c6-384918e064e6
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:c47d227c77c704c8b97585fb42e89c1997d9b5f46a492ee6a9857e2db37ed065
    signer: carol
  steps:
  - {action: kubectl scale deployment/passing --replicas=2}
  - {action: 'kubectl run passing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-02T20:37:50.385274Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:48.640201Z', message: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-eb423 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:50.385274Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:37:50.827950Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:37:50.827950Z', message: 'Step 2 of 2: applied; the test is running. Pod passing-eb423: not ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod passing-eb423: not ready.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:38:28.016537Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/passing-eb423 on pods and their traffic
      workloads: []
    digest: sha256:c47d227c77c704c8b97585fb42e89c1997d9b5f46a492ee6a9857e2db37ed065
    plannedAt: '2027-01-02T20:37:48.640201Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/passing}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/passing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: passing, namespace: tests, resourceVersion: '2934', uid: d9672b85-7930-41a9-84ea-59ad55fb79f7}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/passing-eb423, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: passing, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[passing].args'}
      - {after: example/runs, field: 'spec.containers[passing].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:03fa93c4e19fa5ae7b2e72fab94c163b066c1fa62afdbf82d2155cd653f55458
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "passing"}, "name": "passing-eb423", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "passing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: passing-eb423, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/passing-eb423 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: passing-eb423, namespace: tests}
    summary: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-eb423 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/passing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:37:50.593323Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:37:50.750805Z'}
    - {changed: true, startedAt: '2027-01-02T20:37:50.765087Z', state: Applied, step: 1, uid: 7cf1d744-153d-47e2-ad47-9fec9f7fea0e, verifyingSince: '2027-01-02T20:37:50.827856Z'}
    urlChecks: []
    writer: 3939f27528ab458b
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/passing, Pod/passing-eb423
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-eb423 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:48.640201Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:50.385274Z'
    title: Approved
    type: sign
  uid: 06a89624-e0c5-4245-b5c6-384918e064e6
  workloads:
  - baseline:
      at: '2027-01-02T20:37:50.553082Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 0f8842730effb3df
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment tests/passing
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:37:52.360920Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:20Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:22Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:observeFor: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:rollbackOnFailure: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:22Z'
  name: pending
  namespace: tests
  uid: 294c70f3-3cdc-492f-9ebf-9787e084c904
spec:
  cancelled: false
  dryRun: false
  observeFor: 1s
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:91294b8d48c3a6cf603e1fd9776508202f1fc4839a93d6b866326f714f126afe
    signer: carol
  steps:
  - {action: kubectl scale deployment/pending --replicas=2}
  - {action: 'kubectl run pending --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approvers:
    groups: [sre, sre-leads]
    names: sre, sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:20.617898Z', message: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-5acf3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:20.617898Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by carol).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/pending-5acf3 on pods and their traffic
      workloads: []
    digest: sha256:91294b8d48c3a6cf603e1fd9776508202f1fc4839a93d6b866326f714f126afe
    plannedAt: '2027-01-02T20:37:20.617898Z'
    revision: 1
    riskReasons: [a Pod is created]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects:
      - {how: Spec, name: Deployment tests/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 6
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: tests, resourceVersion: '2927', uid: 5374997f-81c6-4eaa-8717-325ba2f3ada6}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/pending-5acf3, field: (new object)}
      - {after: '"true"', field: 'metadata.annotations[countersign.dev/test]'}
      - {after: pending, field: metadata.labels.run}
      - {after: '["curl","http://web"]', field: 'spec.containers[pending].args'}
      - {after: example/passes, field: 'spec.containers[pending].image'}
      - {after: Never, field: spec.restartPolicy}
      dangers: []
      deletes: []
      effect: sha256:fa16e49aec8ed7133907ecc7bfc0fd02fb8549a47b70aff749525adb800519ca
      format: 6
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "pending"}, "name": "pending-5acf3", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "pending", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: pending-5acf3, namespace: tests}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/pending-5acf3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: pending-5acf3, namespace: tests}
    summary: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-5acf3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending, Pod/pending-5acf3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-5acf3 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-02T20:37:20.617898Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:22.736958Z'
    title: Approvals 1/2
    type: sign
  uid: 294c70f3-3cdc-492f-9ebf-9787e084c904
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:37:17Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"carol"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: carol
    operation: Apply
    time: '2027-01-02T20:37:18Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:37:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:37:18Z'
  name: timeout
  namespace: tests
  uid: 0a9bccfe-29cd-4da3-ba54-0847a68830e5
spec:
  action: kubectl delete deployment/timeout --timeout=1m
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre-leads]
    plan: sha256:67da157fe73efaf7115641849438e3c79723f02e484e1560b069e8e34da4f65e
    signer: carol
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads]
    names: sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-02T20:37:17.206992Z', message: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:37:17.206992Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by carol).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: DeleteResource
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: true, name: Deployment tests/timeout, needsRestart: false, pods: 1}
      allReplicas: true
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment tests/timeout: 1 pod, all ready replicas']
    digest: sha256:67da157fe73efaf7115641849438e3c79723f02e484e1560b069e8e34da4f65e
    plannedAt: '2027-01-02T20:37:17.206992Z'
    revision: 1
    riskReasons: [a Deployment is deleted]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.6.0, namespace: tests}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.6.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.6.0, namespace: tests, uid: 00000000-0000-0000-0000-000000000006}
    - affects: []
      allChanges: []
      changes:
      - {before: generation 1, field: object}
      - {after: '0', before: '1', field: replicas}
      dangers: []
      deletes: []
      effect: sha256:d0463b65f90dece8e6fe0d12777c2275916409304e5616eeb2b9e9210f3e8ea3
      format: 6
      operation:
        target: {kind: Deployment, name: timeout, namespace: tests}
        type: DeleteResource
      pods: 1
      risk: high
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone
      target: {apiVersion: apps/v1, kind: Deployment, name: timeout, namespace: tests, resourceVersion: '2936', uid: a077b3e9-46cb-49be-bf9d-55aa76a9efc4}
      timeoutSeconds: 60
    summary: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: high
  signed: 1/2
  target: Deployment/timeout
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:37:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, status: success, time: '2027-01-02T20:37:17.206992Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-02T20:37:18.705822Z'
    title: Approvals 1/2
    type: sign
  uid: 0a9bccfe-29cd-4da3-ba54-0847a68830e5
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:34:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: urls
  uid: b1f2513a-6a14-4088-a257-2f19893c887b
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:34:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: urls
  uid: a53fbf8a-7cf8-4fa7-9b26-72063cd9e07d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:34:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: urls
  uid: b87ae341-7002-4f5d-97e0-8164f4a54875
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-approver-critical, namespace: urls, uid: 3bb58a76-569b-4044-8294-f9bcd731121c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-approver-high, namespace: urls, uid: 1be0a419-7a96-4a5f-ae55-7eb60824ef32}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-approver-low, namespace: urls, uid: d6392847-43b4-4afd-82de-37d1f76582ef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-approver-medium, namespace: urls, uid: 3b06d887-0d3b-4bb7-80cc-6dcb0334a1f4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-gitops-signer, namespace: urls, uid: dcba587c-fa92-4745-9b9d-c7cf67e0e0ed}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-proposer, namespace: urls, uid: d14472f4-3ff8-4dbf-9c97-49c975918555}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-countersign-viewer, namespace: urls, uid: 8d971617-ff30-4b25-b8fd-2cf273b8e7a5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:58Z', name: test-users-view, namespace: urls, uid: e9842543-0bfc-4f56-b9c6-70798518f46b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f69e158f-44b5-42c4-93ce-eed453ed08d1.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:58Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: urls
  uid: b2675bd3-cd39-44af-b7d1-ffd82c42f931
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: harmful}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: harmful}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:34:51Z', lastUpdateTime: '2027-01-02T20:34:51Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 21310825-8c8d-472f-b6fd-07a187f0e867.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:58Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: urls
  uid: 19a30039-7ad7-4fe0-b8d8-0270aba15368
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: healthy}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: healthy}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:34:37Z', lastUpdateTime: '2027-01-02T20:34:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 02529e3d-6a7e-4034-a257-9b5291ea3118.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:58Z'
  generation: 2
  labels: {app: kept}
  name: kept
  namespace: urls
  uid: d4a93a3a-33af-4122-bbe7-683123f6641d
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: kept}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: kept}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: ReplicaSet "kept-79fc6ff856" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:35:02Z', lastUpdateTime: '2027-01-02T20:35:02Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:58Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: urls
  uid: 17c9b857-607d-4e93-9e7f-663a721fe691
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:58Z'
  generation: 1
  labels: {app: stated}
  name: stated
  namespace: urls
  uid: 59614b41-dccb-4eea-b880-66375b214934
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: stated}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: stated}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:33:58Z', lastUpdateTime: '2027-01-02T20:33:58Z', message: ReplicaSet "stated-5bb5d44dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:34:44Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:34:50Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:34:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:35:21Z'
  name: harmful
  namespace: urls
  uid: f69e158f-44b5-42c4-93ce-eed453ed08d1
spec:
  action: kubectl scale deployment/harmful --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:13247ad82c3de0d5e9ef925b89d9d09be1ab66274e0b1c8b69353be977f973e6
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:34:50.300695Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:44.071826Z', message: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:34:50.300695Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:34:50.761135Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:34:50.761135Z', message: 'Observing until 2027-01-02T20:44:51Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: harmful is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:44:51Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:35:21.776476Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:13247ad82c3de0d5e9ef925b89d9d09be1ab66274e0b1c8b69353be977f973e6
    plannedAt: '2027-01-02T20:34:44.071826Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://harmful.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/harmful}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: harmful, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/harmful from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: urls, resourceVersion: '1917', uid: b2675bd3-cd39-44af-b7d1-ffd82c42f931}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: harmful, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:298e510eda2583561d8acfd598dd1f6460b0c70ad70ae2bc0423fcfa0fb4a91f', name: urls-harmful}
  progress:
    checks: []
    observedSince: '2027-01-02T20:34:51.096941Z'
    observedUntil: '2027-01-02T20:44:51.096941Z'
    podSpecs: {Deployment urls/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:34:50.641102Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:34:51.089212Z'}
    urlChecks:
    - rateLimitIsFailure: false
      rounds:
      - {at: '2027-01-02T20:34:50.516161Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:34:55.424288Z', failures: 0, requests: 2}
    writer: 7546237719f88afa
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:34:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:34:44.071826Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:34:50.300695Z'
    title: Approved
    type: sign
  uid: f69e158f-44b5-42c4-93ce-eed453ed08d1
  workloads:
  - baseline:
      at: '2027-01-02T20:34:50.563832Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a8fa49ffb02dfcd3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment urls/harmful
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:34:51.267474Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:34:29Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:34:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:34:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:35:07Z'
  name: healthy
  namespace: urls
  uid: 21310825-8c8d-472f-b6fd-07a187f0e867
spec:
  action: kubectl scale deployment/healthy --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:8a072a12e5f04661c13a0806898882b49d02fce6bbd1cb688f166c173e738ccf
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:34:35.838023Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:29.691694Z', message: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:34:35.838023Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:34:36.769485Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:34:36.769485Z', message: 'Observing until 2027-01-02T20:44:37Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: healthy is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:44:37Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:35:07.881193Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:8a072a12e5f04661c13a0806898882b49d02fce6bbd1cb688f166c173e738ccf
    plannedAt: '2027-01-02T20:34:29.691694Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://healthy.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/healthy}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: healthy, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: urls, resourceVersion: '1911', uid: 19a30039-7ad7-4fe0-b8d8-0270aba15368}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: healthy, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:2f1182820b1ea474af2bb99ab9f654d643adab7671321f27bc6bfa26911f1f7a', name: urls-healthy}
  progress:
    checks: []
    observedSince: '2027-01-02T20:34:37.043481Z'
    observedUntil: '2027-01-02T20:44:37.043481Z'
    podSpecs: {Deployment urls/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:34:36.613383Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:34:37.037346Z'}
    urlChecks:
    - rateLimitIsFailure: false
      rounds:
      - {at: '2027-01-02T20:34:36.420212Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:34:40.980263Z', failures: 0, requests: 2}
    writer: ca2b7e8d463ae347
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:34:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:34:29.691694Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:34:35.838023Z'
    title: Approved
    type: sign
  uid: 21310825-8c8d-472f-b6fd-07a187f0e867
  workloads:
  - baseline:
      at: '2027-01-02T20:34:36.497217Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 07d8d6b2d5ac0396
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment urls/healthy
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:34:37.164779Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:34:57Z', generation: 3, name: kept, namespace: urls, uid: 02529e3d-6a7e-4034-a257-9b5291ea3118}
spec:
  action: kubectl scale deployment/kept --replicas=2
  cancelComment: Looks good.
  cancelled: true
  cancelledBy: alice
  dryRun: false
  keep: true
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:680c0d64e480bcfb193f110679ef1d46454fe50ed6248fc09248d091e5326250
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:35:02.061512Z'
  attempts:
  - {finishedAt: '2027-01-02T20:35:07.474505Z', startedAt: '2027-01-02T20:35:02.131332Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:57.428491Z', message: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:35:02.061512Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:35:02.644332Z', message: The change has been applied., observedGeneration: 3, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:35:07.592478Z', message: kept is healthy. The change is in place. alice ended the observation early., observedGeneration: 3, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:35:07.840317Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key 02529e3d-6a7e-4034-a257-9b5291ea3118', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:35:07.840317Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:35:07.594004Z', state: Skipped}
  knowledge: {entry: 02529e3d-6a7e-4034-a257-9b5291ea3118, location: 'ConfigMap countersign-system/countersign-knowledge-00, key 02529e3d-6a7e-4034-a257-9b5291ea3118', store: configmap}
  message: kept is healthy. The change is in place. alice ended the observation early.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:35:07.592478Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:680c0d64e480bcfb193f110679ef1d46454fe50ed6248fc09248d091e5326250
    plannedAt: '2027-01-02T20:34:57.428491Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://kept.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/kept}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: kept, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/kept from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: kept, namespace: urls, resourceVersion: '1916', uid: d4a93a3a-33af-4122-bbe7-683123f6641d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: kept, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:df51549b443242df69b438688e57216da0f42ebe631443f11f3a1d1381353bc6', name: urls-kept}
  progress:
    checks: []
    keptBy: alice
    observation: 'Kept by alice, so it is not verified. The observation ended after 4s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
    observedSince: '2027-01-02T20:35:02.834967Z'
    observedUntil: '2027-01-02T20:45:02.834967Z'
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:35:02.583990Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:35:02.829327Z'}
    urlChecks:
    - rounds:
      - {at: '2027-01-02T20:35:02.454005Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:35:07.224942Z', failures: 0, requests: 2}
    writer: 2bd47033108da1f9
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 5343
    health: Healthy
    message: kept is healthy. The change is in place. alice ended the observation early.
    note: {needsAttention: false, state: kept is healthy. The change is in place. alice ended the observation early.}
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment urls/kept, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/kept
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:34:57.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:34:57.428491Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:35:02.061512Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/kept @ urls, 5343 ms', status: success, time: '2027-01-02T20:35:07.592478Z', title: Executed, type: exec}
  uid: 02529e3d-6a7e-4034-a257-9b5291ea3118
  workloads:
  - baseline:
      at: '2027-01-02T20:35:02.493188Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 4e795024975eb190
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment urls/kept
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:35:02.962190Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:34:13Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:34:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:34:13Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:34:16Z'
  name: pending
  namespace: urls
  uid: 1438f798-da04-4b60-a77b-ff99bfbdd735
spec:
  action: kubectl scale deployment/pending --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:e71528a17fb9fd31186de2f58999738d397a69441c13b43c48ca6d0a635525a3
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:13.567205Z', message: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:34:13.567205Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:e71528a17fb9fd31186de2f58999738d397a69441c13b43c48ca6d0a635525a3
    plannedAt: '2027-01-02T20:34:13.567205Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 1
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://pending.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: urls}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: urls, resourceVersion: '1895', uid: 17c9b857-607d-4e93-9e7f-663a721fe691}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: urls}
        type: Scale
    summary: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:51eced8730ef1163f048c4653df73700660c63d1936c37ad461c7a6027451470', name: urls-pending}
  - {digest: 'sha256:998b34bcf55ec7413d17b340ba2e5f96ee8b1ad8848e2444a2064489f075e140', name: urls-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:34:13.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:34:13.567205Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:34:16.863846Z'
    title: Approvals 1/2
    type: sign
  uid: 1438f798-da04-4b60-a77b-ff99bfbdd735
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:34:21Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:34:24Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:notPasswords: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:34:21Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:34:25Z'
  name: stated
  namespace: urls
  uid: 295ed4ea-0b20-4e5e-9cd5-3fbf160ed1f9
spec:
  action: kubectl set env deployment/stated TOKEN=eos
  cancelled: false
  dryRun: false
  notPasswords: [TOKEN]
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:6b9244a1e7ba63589159a4d9e7c49a6a3abbae8f191949d481a4d03c3bfa170b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:21.201074Z', message: Set TOKEN in all containers of Deployment urls/stated (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:34:21.201074Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: SetEnv
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment urls/stated, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment urls/stated: 1 pod']
    digest: sha256:6b9244a1e7ba63589159a4d9e7c49a6a3abbae8f191949d481a4d03c3bfa170b
    managedBy: []
    notices:
    - {reason: NotAPassword, text: The requester states that there is no password in TOKEN. Check that.}
    plannedAt: '2027-01-02T20:34:21.201074Z'
    revision: 1
    riskReasons: [pods may be replaced]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: urls}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: urls, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment urls/stated}
      allChanges: []
      changes:
      - {after: eos, field: 'spec.template.spec.containers[main].env[TOKEN].value'}
      dangers: []
      deletes: []
      effect: sha256:6bfce9f1b92bf5b0813ae9404e5668d62a85e8a3f14f58dc90ff2ef8f1f9410c
      format: 7
      operation:
        setEnv:
          set: {TOKEN: eos}
        target: {kind: Deployment, name: stated, namespace: urls}
        type: SetEnv
      pods: 1
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Set TOKEN in all containers of Deployment urls/stated (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: stated, namespace: urls, resourceVersion: '1918', uid: 59614b41-dccb-4eea-b880-66375b214934}
      undo:
        setEnv:
          container: main
          remove: [TOKEN]
        target: {kind: Deployment, name: stated, namespace: urls}
        type: SetEnv
    summary: Set TOKEN in all containers of Deployment urls/stated (1 pod)
    warnings: [The requester states that there is no password in TOKEN. Check that.]
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:998b34bcf55ec7413d17b340ba2e5f96ee8b1ad8848e2444a2064489f075e140', name: urls-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/stated
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:34:21.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set TOKEN in all containers of Deployment urls/stated (1 pod), status: success, time: '2027-01-02T20:34:21.201074Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:34:25.036519Z'
    title: Approvals 1/2
    type: sign
  uid: 295ed4ea-0b20-4e5e-9cd5-3fbf160ed1f9
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:34:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: url-waits
  uid: 25dd2f26-0919-4493-9def-bed361ee5dbb
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:34:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: url-waits
  uid: 39c06db0-8c3e-43fa-935e-d047a8920dae
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:34:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: url-waits
  uid: c86526e3-1256-4e19-abfd-c3783a8152ec
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-approver-critical, namespace: url-waits, uid: 9bdd8d18-47d6-4a3f-8d39-ff739d8b362f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-approver-high, namespace: url-waits, uid: 128f6b9d-1445-4266-b9ba-91b2a7579be1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-approver-low, namespace: url-waits, uid: e069a917-5805-4302-be72-78fb4da38098}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-approver-medium, namespace: url-waits, uid: 01e10c0b-ce04-4976-b2ba-50f701f2257e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-gitops-signer, namespace: url-waits, uid: acd286db-547e-4fce-b697-1ab64b4139a3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-proposer, namespace: url-waits, uid: fb99463a-2679-4663-863a-c972121bace5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-countersign-viewer, namespace: url-waits, uid: 6d7eaa59-cf22-4f24-85a8-08e3aa79eca4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:34:04Z', name: test-users-view, namespace: url-waits, uid: 095ddcef-2ac5-4c88-8cdf-88182b205160}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 84abe1f4-363c-4d8e-988b-46b399ce8565.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:34:04Z'
  generation: 2
  labels: {app: sleeping}
  name: sleeping
  namespace: url-waits
  uid: 3eafacc4-a1ee-4849-9ea0-b5621130cbd5
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: sleeping}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: sleeping}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:34:04Z', lastUpdateTime: '2027-01-02T20:34:04Z', message: ReplicaSet "sleeping-66d85b4c89" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:35:22Z', lastUpdateTime: '2027-01-02T20:35:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:35:11Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:35:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:steps: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:35:11Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:35:54Z'
  name: sleeping
  namespace: url-waits
  uid: 84abe1f4-363c-4d8e-988b-46b399ce8565
spec:
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:6639dfbb55e4895036e686d67f8e166173d50112ca61a7eaaae888af06f69cb1
    signer: alice
  steps:
  - {action: kubectl scale deployment/sleeping --replicas=2}
  - {action: sleep 14m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:35:20.941543Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:11.801824Z', message: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:35:20.941543Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:35:21.885026Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:35:21.885026Z', message: 'Applied; waiting until 2027-01-02T20:49:22Z.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; waiting until 2027-01-02T20:49:22Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-02T20:35:54.272075Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6639dfbb55e4895036e686d67f8e166173d50112ca61a7eaaae888af06f69cb1
    plannedAt: '2027-01-02T20:35:11.801824Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 1
      rollback: true
      rollbackRequired: true
      urlChecks:
      - {initialDelaySeconds: 0, name: cart, timeoutSeconds: 2, url: 'http://sleeping.example/cart'}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.7.0, namespace: url-waits}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.7.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.7.0, namespace: url-waits, uid: 00000000-0000-0000-0000-000000000007}
    - affects:
      - {how: Spec, name: Deployment url-waits/sleeping}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 7
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: sleeping, namespace: url-waits}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment url-waits/sleeping from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: sleeping, namespace: url-waits, resourceVersion: '1950', uid: 3eafacc4-a1ee-4849-9ea0-b5621130cbd5}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: sleeping, namespace: url-waits}
        type: Scale
      waits:
      - {seconds: 840, until: time}
    summary: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:8bc6751212b9dca2a32e4d1ad819446166256f54d851ab168e0c3821287be7cc', name: url-waits-sleeping}
  progress:
    checks: []
    podSpecs: {Deployment url-waits/sleeping: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:35:21.740193Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:35:22.192959Z', waitingSince: '2027-01-02T20:35:22.199818Z'}
    urlChecks:
    - rateLimitIsFailure: false
      rounds:
      - {at: '2027-01-02T20:35:21.496762Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:35:26.142741Z', failures: 0, requests: 2}
    writer: c91a07ceb072fc53
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/sleeping
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:35:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:35:11.801824Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:35:20.941543Z'
    title: Approved
    type: sign
  uid: 84abe1f4-363c-4d8e-988b-46b399ce8565
  workloads:
  - baseline:
      at: '2027-01-02T20:35:21.575867Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 564c47436c83c39a
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment url-waits/sleeping
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:35:23.765695Z', ready: 2}
    starting: 0
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Exec'}
  creationTimestamp: '2027-01-02T20:24:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: commands
  uid: 91cf8311-dd7c-4acd-a16a-aea43e8a8d80
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:24:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-exec
  namespace: commands
  uid: 4be11494-86af-44a7-ab42-ce2a31891b0e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-exec}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:24:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: commands
  uid: 8860ba82-0948-43de-bda0-b31258d39291
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:24:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: commands
  uid: 42c858b2-3299-4f3c-ad10-6793114a4a0c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-countersign-approver-critical, namespace: commands, uid: 786dc8ad-17f8-4665-89a8-61b48b8adf16}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-countersign-approver-high, namespace: commands, uid: ff9761b1-babb-4414-aaa3-349e89fc2d64}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-countersign-approver-low, namespace: commands, uid: 330cebd3-5a2e-4c6f-b53a-639de37ef801}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-countersign-approver-medium, namespace: commands, uid: 4ddbbfc9-67bb-49a1-bf13-f1ebfca66f2f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:24Z', name: test-users-countersign-gitops-signer, namespace: commands, uid: 2ea05c4b-43bf-4779-ad06-cdbbf03dd986}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-countersign-proposer, namespace: commands, uid: 66202d53-ec31-499a-80c2-5bed1728f224}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:24Z', name: test-users-countersign-viewer, namespace: commands, uid: dd7489a5-95fd-476b-928d-b2c10d69ea4d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:24:25Z', name: test-users-view, namespace: commands, uid: 7003c3bc-a988-40e4-8c4f-82d7dcfa1906}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:24:25Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: commands
  uid: 28c871d2-21ad-40e5-914f-5c606c2373e5
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:24:26Z', lastUpdateTime: '2027-01-02T20:24:26Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:24:25Z', lastUpdateTime: '2027-01-02T20:24:26Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: cdde8cad-1d55-4329-bd4c-cbc8baf7fd54}
  creationTimestamp: '2027-01-02T20:24:37Z'
  generation: 1
  name: listed
  namespace: commands
  uid: cdde8cad-1d55-4329-bd4c-cbc8baf7fd54
spec:
  action: kubectl exec deployment/web -- echo hello
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    listedCommand: true
    mode: Automatic
    reason: approvedCommands of commands-policy
    signers: []
  approvedAt: '2027-01-02T20:24:37.423280Z'
  attempts:
  - {finishedAt: '2027-01-02T20:24:37.647367Z', startedAt: '2027-01-02T20:24:37.505322Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:24:37.135317Z', message: 'Run in Pod commands/web-68679955d6-fgtb7, container main: echo hello', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:24:37.423280Z', message: Approved automatically (approvedCommands of commands-policy)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:24:37.680280Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:24:37.680280Z', message: The command has run., observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:24:37.680280Z', message: The command has run., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:24:37.740489Z', message: 'ConfigMap countersign-system/countersign-knowledge-06, key cdde8cad-1d55-4329-bd4c-cbc8baf7fd54', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:24:37.740489Z', state: Done}
  knowledge: {entry: cdde8cad-1d55-4329-bd4c-cbc8baf7fd54, location: 'ConfigMap countersign-system/countersign-knowledge-06, key cdde8cad-1d55-4329-bd4c-cbc8baf7fd54', store: configmap}
  message: The command has run.
  operation: Exec
  outcome: {change: Applied, observedAt: '2027-01-02T20:24:37.680280Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Pod commands/web-68679955d6-fgtb7, needsRestart: false, pods: 0}
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of the code that it runs
      workloads: [Pod commands/web-68679955d6-fgtb7]
    digest: sha256:1a35a4c563358d41522f4c864373bc72593f079ce7460349d295061fbb8ecbfa
    plannedAt: '2027-01-02T20:24:37.135317Z'
    revision: 1
    riskReasons: [a command runs with all permissions of the pod]
    steps:
    - affects: []
      allChanges: []
      changes:
      - {after: echo hello, field: command in container main}
      dangers: []
      deletes: []
      effect: sha256:c5bbac09946923a3b4214d80a9a382569f5b0e19aa49f82e7654cbd332c4cc34
      format: 2
      operation:
        exec:
          command: [echo, hello]
        target: {kind: Pod, name: web-68679955d6-fgtb7, namespace: commands}
        type: Exec
      serverWarnings: []
      state: Its phase is Running; it is ready.
      summary: 'Run in Pod commands/web-68679955d6-fgtb7, container main: echo hello'
      target: {apiVersion: v1, kind: Pod, name: web-68679955d6-fgtb7, namespace: commands, resourceVersion: '417', uid: cad9eeb7-9fd1-4d58-adcc-2ba4cdde120d}
    summary: 'Run in Pod commands/web-68679955d6-fgtb7, container main: echo hello'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:916db02524171d11738652acef297eac0c6c25059eba3bb82f92ebbbc30c17ca', name: commands-policy}
  requiredSignatures: 2
  result:
    change: Applied
    changed: true
    command: {altered: false, exitCode: 0, stdout: 'hello

        ', truncated: false}
    durationMilliseconds: 142
    message: The command has run.
    note: {needsAttention: false, state: The command has run.}
    output: hello
    podSpecs: {}
    steps:
    - {changed: true, message: exit status 0, outcome: Succeeded, target: Pod/web-68679955d6-fgtb7}
    workloads: []
  riskLevel: high
  signed: automatic
  target: Pod/web-68679955d6-fgtb7
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:24:37.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Run in Pod commands/web-68679955d6-fgtb7, container main: echo hello', status: success, time: '2027-01-02T20:24:37.135317Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: approvedCommands of commands-policy., status: success, time: '2027-01-02T20:24:37.423280Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Pod/web-68679955d6-fgtb7 @ commands, 142 ms', status: success, time: '2027-01-02T20:24:37.680280Z', title: Executed, type: exec}
  uid: cdde8cad-1d55-4329-bd4c-cbc8baf7fd54
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-02T20:35:26Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: headers
  uid: 990a1144-445c-4333-a535-22a3df8465d5
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:35:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: headers
  uid: aaf5378c-9fb2-4c2c-bbf8-bc5d662d82af
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:35:26Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: headers
  uid: 0dd1c3a8-0c71-442c-8dbf-bf6619cde00c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:35:26Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: headers
  uid: f80bc51c-5a3c-4ea2-948d-4af37a4b9632
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-approver-critical, namespace: headers, uid: 2460e79e-138c-413f-a3c6-2a69c77ef2ce}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-approver-high, namespace: headers, uid: 57718026-36e0-455e-b32f-26892742ae1c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-approver-low, namespace: headers, uid: 7ff89b54-2de5-4aa9-835f-f6fe522cd79c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-approver-medium, namespace: headers, uid: 5cbc2a17-95cf-4ace-8417-8e65c9f0991b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-gitops-signer, namespace: headers, uid: f0ad976a-ceb0-479e-bbd0-0255c18a512c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-proposer, namespace: headers, uid: 7ea72efa-e740-4ccf-b40e-c8d32d2472cf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-countersign-viewer, namespace: headers, uid: 8844f8b6-922e-483f-bd17-9e3a265ade8a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:35:22Z', name: test-users-view, namespace: headers, uid: adcb130b-8ca8-4533-ae40-9a693c41e0dc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cade5111-6e07-4772-a3f3-23f126b1789e.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:35:22Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: headers
  uid: ef39e300-b3e5-40ad-b41e-f5acdfc4a6d9
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: harmful}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: harmful}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:22Z', lastUpdateTime: '2027-01-02T20:35:22Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:36:03Z', lastUpdateTime: '2027-01-02T20:36:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 6f7c602a-42fa-4873-b5b5-22b2e5bd7271.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:35:22Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: headers
  uid: 99b774a2-a7ef-43f5-8ef3-69a9887c886c
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: healthy}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: healthy}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:22Z', lastUpdateTime: '2027-01-02T20:35:22Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:35:55Z', lastUpdateTime: '2027-01-02T20:35:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:35:22Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: headers
  uid: b7146fa2-7e2f-4426-9b1f-4827c0ffa33a
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:22Z', lastUpdateTime: '2027-01-02T20:35:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:35:22Z', lastUpdateTime: '2027-01-02T20:35:22Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:36:03Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:07Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:cancelled: {}
        f:dryRun: {}
        f:operation:
          .: {}
          f:apply:
            .: {}
            f:forceConflicts: {}
            f:manifest: {}
          f:type: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-create
    operation: Update
    time: '2027-01-02T20:36:03Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:07Z'
  name: file
  namespace: headers
  uid: 0adb9f77-654f-4d96-8e7a-03fde8ec277d
spec:
  cancelled: false
  dryRun: false
  operation:
    apply: {forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}, "data": {"colour": "red"}}

        ---

        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "old"}, "data": {"colour": "blue"}}

        '}
    type: Apply
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - decision: Approve
    groups: [sre]
    plan: sha256:ed9e91a0619fdb34c0136223ef21317cfde7a487176d60edb7b960d0e46a23bf
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:36:03.604746Z', message: '2 steps: Create ConfigMap headers/new; Apply ConfigMap headers/old: data.colour; this cannot be undone', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:03.604746Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Steps
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:ed9e91a0619fdb34c0136223ef21317cfde7a487176d60edb7b960d0e46a23bf
    managedBy: []
    notices:
    - {reason: Helm, target: ConfigMap headers/old, text: 'Helm manages ConfigMap headers/old. If this change stays, a helm upgrade with another value for data.colour needs --force-conflicts, and then overwrites it. Update the release as well.'}
    plannedAt: '2027-01-02T20:36:03.604746Z'
    revision: 1
    riskReasons: [a ConfigMap is created]
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.8.0, namespace: headers}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.8.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.8.0, namespace: headers, uid: 00000000-0000-0000-0000-000000000008}
    - affects: []
      allChanges: []
      changes:
      - {after: ConfigMap headers/new, field: (new object)}
      - {after: red, field: data.colour}
      dangers: []
      deletes: []
      effect: sha256:c91d58d5fb069bb936e3f51b432120395762ab580bd3e7b5ec5a22d30ef4b675
      format: 8
      operation:
        apply: {forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}, "data": {"colour": "red"}}'}
        target: {kind: ConfigMap, name: new, namespace: headers}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: Create ConfigMap headers/new
      target: {apiVersion: v1, kind: ConfigMap, name: new, namespace: headers}
      undo:
        target: {kind: ConfigMap, name: new, namespace: headers}
        type: DeleteResource
      verifiedAfter: 1
    - affects: []
      allChanges: []
      changes:
      - {after: blue, before: (hidden) version 2297, field: data.colour}
      dangers: []
      deletes: []
      effect: sha256:2932b8613754f0f44378a588fbffe9ea2219f190fd67f79ecbdd6a5125a101a2
      format: 8
      operation:
        apply: {forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "old"}, "data": {"colour": "blue"}}'}
        target: {kind: ConfigMap, name: old, namespace: headers}
        type: Apply
      pods: 0
      risk: medium
      serverWarnings: []
      summary: 'Apply ConfigMap headers/old: data.colour; this cannot be undone'
      target: {apiVersion: v1, kind: ConfigMap, name: old, namespace: headers, resourceVersion: '2297', uid: e94e3fe4-2f20-41c0-bc02-77e488047a1e}
    summary: '2 steps: Create ConfigMap headers/new; Apply ConfigMap headers/old: data.colour; this cannot be undone'
    warnings: ['Helm manages ConfigMap headers/old. If this change stays, a helm upgrade with another value for data.colour needs --force-conflicts, and then overwrites it. Update the release as well.']
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d8bc293be0de2f3102f56c3e8c0f210177e0b579d40e5eff59159efae1908ace', name: headers-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: ConfigMap/new, old
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:36:03.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Create ConfigMap headers/new; Apply ConfigMap headers/old: data.colour; this cannot be undone', status: success, time: '2027-01-02T20:36:03.604746Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:07.291920Z'
    title: Approvals 1/2
    type: sign
  uid: 0adb9f77-654f-4d96-8e7a-03fde8ec277d
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:35:59Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:36:02Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:35:59Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:33Z'
  name: harmful
  namespace: headers
  uid: cade5111-6e07-4772-a3f3-23f126b1789e
spec:
  action: kubectl scale deployment/harmful --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:cb9cbd6b375cec57655fdecfc7d38899977eeda990db65e9dbcedb052bf7fa10
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:36:02.304573Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:59.061303Z', message: Scale Deployment headers/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:36:02.304573Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:36:02.959080Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:36:02.959080Z', message: 'Observing until 2027-01-02T20:46:03Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: harmful is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:46:03Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:36:33.905932Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:cb9cbd6b375cec57655fdecfc7d38899977eeda990db65e9dbcedb052bf7fa10
    plannedAt: '2027-01-02T20:35:59.061303Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - expectStatus: 200
        httpHeaders:
        - {name: Host, value: www.harmful.example}
        initialDelaySeconds: 0
        name: cart
        timeoutSeconds: 2
        url: http://harmful.example/cart
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.8.0, namespace: headers}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.8.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.8.0, namespace: headers, uid: 00000000-0000-0000-0000-000000000008}
    - affects:
      - {how: Spec, name: Deployment headers/harmful}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 8
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: harmful, namespace: headers}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/harmful from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: headers, resourceVersion: '2195', uid: ef39e300-b3e5-40ad-b41e-f5acdfc4a6d9}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: harmful, namespace: headers}
        type: Scale
    summary: Scale Deployment headers/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:08bc7c8e75e58a042799c72900f71e825f306ac011379bd89031ce8868b3e0ce', name: headers-harmful}
  progress:
    checks: []
    observedSince: '2027-01-02T20:36:03.336575Z'
    observedUntil: '2027-01-02T20:46:03.336575Z'
    podSpecs: {Deployment headers/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:36:02.842394Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:36:03.332394Z'}
    urlChecks:
    - rateLimitIsFailure: false
      rounds:
      - {at: '2027-01-02T20:36:02.670860Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:36:07.507565Z', failures: 0, requests: 2}
    writer: e37b4635ce73af37
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:35:59.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:35:59.061303Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:36:02.304573Z'
    title: Approved
    type: sign
  uid: cade5111-6e07-4772-a3f3-23f126b1789e
  workloads:
  - baseline:
      at: '2027-01-02T20:36:02.725186Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: a8fa49ffb02dfcd3
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment headers/harmful
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:36:03.524699Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:35:49Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:35:53Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:35:49Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:36:26Z'
  name: healthy
  namespace: headers
  uid: 6f7c602a-42fa-4873-b5b5-22b2e5bd7271
spec:
  action: kubectl scale deployment/healthy --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:fbfe4229b993cbbd49dc612ed2fddc10655681d3dbeecb16622362965906966c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-02T20:35:53.528761Z'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:49.573746Z', message: Scale Deployment headers/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:35:53.528761Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:35:54.990723Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:35:54.990723Z', message: 'Observing until 2027-01-02T20:45:55Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: healthy is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-02T20:45:55Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:36:26.168638Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:fbfe4229b993cbbd49dc612ed2fddc10655681d3dbeecb16622362965906966c
    plannedAt: '2027-01-02T20:35:49.573746Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 600
      rollback: true
      rollbackRequired: true
      urlChecks:
      - expectStatus: 200
        httpHeaders:
        - {name: Host, value: www.healthy.example}
        initialDelaySeconds: 0
        name: cart
        timeoutSeconds: 2
        url: http://healthy.example/cart
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.8.0, namespace: headers}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.8.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.8.0, namespace: headers, uid: 00000000-0000-0000-0000-000000000008}
    - affects:
      - {how: Spec, name: Deployment headers/healthy}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 8
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: healthy, namespace: headers}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: headers, resourceVersion: '2192', uid: 99b774a2-a7ef-43f5-8ef3-69a9887c886c}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: healthy, namespace: headers}
        type: Scale
    summary: Scale Deployment headers/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:295ce503ee660909c85897c240bb7fd7604abee6403b6a67a92cd29552205c9c', name: headers-healthy}
  progress:
    checks: []
    observedSince: '2027-01-02T20:35:55.636896Z'
    observedUntil: '2027-01-02T20:45:55.636896Z'
    podSpecs: {Deployment headers/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:35:54.683420Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:35:55.607360Z'}
    urlChecks:
    - rateLimitIsFailure: false
      rounds:
      - {at: '2027-01-02T20:35:53.934535Z', failures: 0, requests: 20}
      - {at: '2027-01-02T20:35:58.733553Z', failures: 0, requests: 2}
    writer: 7cb04771a51f123f
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:35:49.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:35:49.573746Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-02T20:35:53.528761Z'
    title: Approved
    type: sign
  uid: 6f7c602a-42fa-4873-b5b5-22b2e5bd7271
  workloads:
  - baseline:
      at: '2027-01-02T20:35:54.349826Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 07d8d6b2d5ac0396
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    gain:
      earned: false
      ready: 2
      steps: [0]
    interruptions: []
    name: Deployment headers/healthy
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:35:55.698604Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:35:42Z'
  generation: 2
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:signatures:
          k:{"signer":"alice"}:
            .: {}
            f:comment: {}
            f:decision: {}
            f:groups: {}
            f:plan: {}
            f:signer: {}
    manager: alice
    operation: Apply
    time: '2027-01-02T20:35:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:35:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:35:46Z'
  name: pending
  namespace: headers
  uid: 312936cc-e0b4-44ec-945b-ed71081f081d
spec:
  action: kubectl scale deployment/pending --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:0d8eab132e02f760033e94c6ca135224a985956b612c6b5ae0df0d99f48ea77e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:35:42.340517Z', message: Scale Deployment headers/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:35:42.340517Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Waiting for approval (1 of 2, approved by alice).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:0d8eab132e02f760033e94c6ca135224a985956b612c6b5ae0df0d99f48ea77e
    plannedAt: '2027-01-02T20:35:42.340517Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards:
      observeSeconds: 1
      rollback: true
      rollbackRequired: true
      urlChecks:
      - expectStatus: 200
        httpHeaders:
        - {name: Host, value: www.pending.example}
        initialDelaySeconds: 0
        name: cart
        timeoutSeconds: 2
        url: http://pending.example/cart
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.8.0, namespace: headers}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.8.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.8.0, namespace: headers, uid: 00000000-0000-0000-0000-000000000008}
    - affects:
      - {how: Spec, name: Deployment headers/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 8
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: headers}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: headers, resourceVersion: '2194', uid: b7146fa2-7e2f-4426-9b1f-4827c0ffa33a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: headers}
        type: Scale
    summary: Scale Deployment headers/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart)
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:f584c459784d68e3c79b7e7ceabb9c4b9b7cf22b27d3ab02c1dad02e04da1fa7', name: headers-pending}
  - {digest: 'sha256:d8bc293be0de2f3102f56c3e8c0f210177e0b579d40e5eff59159efae1908ace', name: headers-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-02T20:35:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-02T20:35:42.340517Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-02T20:35:46.099155Z'
    title: Approvals 1/2
    type: sign
  uid: 312936cc-e0b4-44ec-945b-ed71081f081d
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-02T20:36:03Z', name: old, namespace: headers, uid: e94e3fe4-2f20-41c0-bc02-77e488047a1e}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-02T20:33:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: reviews
  uid: 61523d71-8afe-4291-8e5a-aa6db2353532
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:33:13Z'
  labels: {app.kubernetes.io/component: group, app.kubernetes.io/name: countersign}
  name: countersign-break-glass-own:on-call
  namespace: reviews
  uid: 488ff050-df88-442f-b424-4a6bf65f018b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-break-glass-own}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: on-call}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:33:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: reviews
  uid: d6448c6f-20bb-4647-860f-ffce529546cf
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reviews}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:33:11Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: reviews
  uid: fff60b31-7a51-4370-904c-15df25472657
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reviews}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-02T20:33:13Z'
  labels: {app.kubernetes.io/component: group, app.kubernetes.io/name: countersign}
  name: countersign-proposer:on-call
  namespace: reviews
  uid: e6510d24-00d5-4478-866d-df103e0c4f4b
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: on-call}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-countersign-approver-critical, namespace: reviews, uid: dff28511-8b3b-4557-b335-a2589014c745}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-countersign-approver-high, namespace: reviews, uid: 0b9b95bc-e1f4-4056-8e10-7a9b3845d02c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-countersign-approver-low, namespace: reviews, uid: 1793a59d-7000-4fa6-bf13-b3b9737021ab}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-countersign-approver-medium, namespace: reviews, uid: 387f30ea-608d-44e7-8936-35a55030689d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:03Z', name: test-users-countersign-gitops-signer, namespace: reviews, uid: 690183b5-5593-4caa-add2-caff30e4772e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-countersign-proposer, namespace: reviews, uid: 0593742a-077f-47cc-a0ab-3a666f4e723b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:03Z', name: test-users-countersign-viewer, namespace: reviews, uid: 5031cf1a-c366-4065-88e4-2a34261daffa}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-02T20:33:04Z', name: test-users-view, namespace: reviews, uid: 1f83156c-971d-40cb-8166-dc3f57de570e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: b2d29507-1a75-49a0-a36d-8d17165071e5.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:04Z'
  generation: 2
  labels: {app: closed}
  name: closed
  namespace: reviews
  uid: 69611cf1-7419-4968-999e-89071b7b5a8a
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: closed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: closed}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:04Z', lastUpdateTime: '2027-01-02T20:33:05Z', message: ReplicaSet "closed-dc66cc7d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:33:52Z', lastUpdateTime: '2027-01-02T20:33:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 53015cb6-2d3a-4433-adf4-05cb93579c2b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:04Z'
  generation: 2
  labels: {app: open}
  name: open
  namespace: reviews
  uid: 73b88698-e950-4f75-b6d2-e20aec55c920
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: open}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: open}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 2
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:04Z', lastUpdateTime: '2027-01-02T20:33:05Z', message: ReplicaSet "open-5d4687689b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-02T20:33:47Z', lastUpdateTime: '2027-01-02T20:33:47Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:04Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: reviews
  uid: 2f35cbc1-3fcb-43e3-9089-d0f381def36d
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: pending}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: pending}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:05Z', lastUpdateTime: '2027-01-02T20:33:05Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:33:04Z', lastUpdateTime: '2027-01-02T20:33:05Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-02T20:33:12Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: reviews
  uid: 84e75c82-66ff-4e75-abee-02db75433a09
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: web}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - image: example/web:1
        imagePullPolicy: IfNotPresent
        name: main
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 0
status:
  availableReplicas: 1
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:12Z', lastUpdateTime: '2027-01-02T20:33:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-02T20:33:12Z', lastUpdateTime: '2027-01-02T20:33:12Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:33:30Z', generation: 3, name: closed, namespace: reviews, uid: b2d29507-1a75-49a0-a36d-8d17165071e5}
spec:
  action: kubectl scale deployment/closed --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: olga
  retry: {delay: 30s, limit: 2}
  review: {comment: It could wait., reviewer: alice, verdict: Object}
  serviceAccountName: countersign-executor
  signatures:
  - breakGlass: true
    comment: It is down.
    decision: Approve
    groups: [on-call]
    plan: sha256:4c3ab335cded65658c2f22b0ebd54c63e3b1817735b31124d716566afb62c43e
    signer: olga
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: BreakGlass
    ownRequest: true
    reason: It is down.
    reviewWithin: 72h
    signers: [olga]
  approvedAt: '2027-01-02T20:33:51.457030Z'
  attempts:
  - {finishedAt: '2027-01-02T20:33:53.283902Z', startedAt: '2027-01-02T20:33:51.549695Z'}
  completedOn: '2027-01-02'
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:30.767328Z', message: Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:33:51.457030Z', message: 'Proposed and approved by olga alone: It is down.', observedGeneration: 2, reason: BreakGlass, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:33:51.929070Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:33:53.348894Z', message: closed is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:33:53.348894Z', message: closed is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:33:53.414588Z', message: 'ConfigMap countersign-system/countersign-knowledge-22, key b2d29507-1a75-49a0-a36d-8d17165071e5', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:33:53.414588Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:33:53.360044Z', state: Skipped}
    review: {since: '2027-01-02T20:33:57.668739Z', state: Done}
  knowledge: {entry: b2d29507-1a75-49a0-a36d-8d17165071e5, location: 'ConfigMap countersign-system/countersign-knowledge-22, key b2d29507-1a75-49a0-a36d-8d17165071e5', store: configmap}
  message: closed is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:33:53.348894Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:4c3ab335cded65658c2f22b0ebd54c63e3b1817735b31124d716566afb62c43e
    plannedAt: '2027-01-02T20:33:30.767328Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true, rollbackRequired: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment reviews/closed}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: closed, namespace: reviews}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/closed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: closed, namespace: reviews, resourceVersion: '1711', uid: 69611cf1-7419-4968-999e-89071b7b5a8a}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: closed, namespace: reviews}
        type: Scale
    summary: Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:6da11270d5a9117280b0e2de99dcfaca7572b62796208a83afd601a4e8e8d1f8', name: reviews-policy}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment reviews/closed has 2 of 2 pods ready, and had 1 before the request.'
    observedSince: '2027-01-02T20:33:52.187183Z'
    observedUntil: '2027-01-02T20:33:53.187183Z'
    podSpecs: {Deployment reviews/closed: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:33:51.752407Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:33:52.178959Z'}
    urlChecks: []
    writer: 46df20d7989b5ba7
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1734
    health: Healthy
    message: closed is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: closed is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment reviews/closed: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment reviews/closed, ready: 2}
  review: {closedAt: '2027-01-02T20:33:57.623060Z', dueAt: '2027-01-05T20:33:53.348894Z', overdue: false, state: Objected}
  riskLevel: medium
  signed: alone
  target: Deployment/closed
  timeline:
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-02T20:33:30.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-02T20:33:30.767328Z', title: Planned, type: plan}
  - actor: olga
    actorRole: signer
    description: 'Proposed and approved by olga alone: It is down.'
    signers: [olga]
    status: warning
    time: '2027-01-02T20:33:51.457030Z'
    title: Emergency approval
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/closed @ reviews, 1734 ms', status: success, time: '2027-01-02T20:33:53.348894Z', title: Executed, type: exec}
  - {actor: alice, actorRole: signer, description: 'Reviewed by alice: It could wait.', status: warning, time: '2027-01-02T20:33:57.668739Z', title: Objection in the review, type: record}
  uid: b2d29507-1a75-49a0-a36d-8d17165071e5
  workloads:
  - baseline:
      at: '2027-01-02T20:33:51.665324Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 8ba01b44819e3dd6
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment reviews/closed
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:33:52.357239Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-02T20:33:20Z', generation: 2, name: open, namespace: reviews, uid: 53015cb6-2d3a-4433-adf4-05cb93579c2b}
spec:
  action: kubectl scale deployment/open --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: olga
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  signatures:
  - breakGlass: true
    comment: It is down.
    decision: Approve
    groups: [on-call]
    plan: sha256:07971f6e0f32d1d6989a1f56bf618b62329a86d021edbe832e752dd6a8c8145d
    signer: olga
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: BreakGlass
    ownRequest: true
    reason: It is down.
    reviewWithin: 72h
    signers: [olga]
  approvedAt: '2027-01-02T20:33:47.121441Z'
  attempts:
  - {finishedAt: '2027-01-02T20:33:48.736387Z', startedAt: '2027-01-02T20:33:47.201322Z'}
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:20.198030Z', message: Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:33:47.121441Z', message: 'Proposed and approved by olga alone: It is down.', observedGeneration: 2, reason: BreakGlass, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-02T20:33:47.333596Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-02T20:33:48.763978Z', message: open is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-02T20:33:48.763978Z', message: open is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-02T20:33:48.796019Z', message: 'ConfigMap countersign-system/countersign-knowledge-22, key 53015cb6-2d3a-4433-adf4-05cb93579c2b', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-02T20:33:48.796019Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-02T20:33:48.764948Z', state: Skipped}
    review: {since: '2027-01-02T20:33:48.764948Z', state: Pending}
  knowledge: {entry: 53015cb6-2d3a-4433-adf4-05cb93579c2b, location: 'ConfigMap countersign-system/countersign-knowledge-22, key 53015cb6-2d3a-4433-adf4-05cb93579c2b', store: configmap}
  message: open is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-02T20:33:48.763978Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:07971f6e0f32d1d6989a1f56bf618b62329a86d021edbe832e752dd6a8c8145d
    plannedAt: '2027-01-02T20:33:20.198030Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true, rollbackRequired: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment reviews/open}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: open, namespace: reviews}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/open from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: open, namespace: reviews, resourceVersion: '1712', uid: 73b88698-e950-4f75-b6d2-e20aec55c920}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: open, namespace: reviews}
        type: Scale
    summary: Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:6da11270d5a9117280b0e2de99dcfaca7572b62796208a83afd601a4e8e8d1f8', name: reviews-policy}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment reviews/open has 2 of 2 pods ready, and had 1 before the request.'
    observedSince: '2027-01-02T20:33:47.570597Z'
    observedUntil: '2027-01-02T20:33:48.570597Z'
    podSpecs: {Deployment reviews/open: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-02T20:33:47.279749Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-02T20:33:47.565040Z'}
    urlChecks: []
    writer: bfd62d7f6a43dd6b
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1535
    health: Healthy
    message: open is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: open is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment reviews/open: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment reviews/open, ready: 2}
  review: {dueAt: '2027-01-05T20:33:48.763978Z', overdue: false, state: Open}
  riskLevel: medium
  signed: alone
  target: Deployment/open
  timeline:
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-02T20:33:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-02T20:33:20.198030Z', title: Planned, type: plan}
  - actor: olga
    actorRole: signer
    description: 'Proposed and approved by olga alone: It is down.'
    signers: [olga]
    status: warning
    time: '2027-01-02T20:33:47.121441Z'
    title: Emergency approval
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/open @ reviews, 1535 ms', status: success, time: '2027-01-02T20:33:48.763978Z', title: Executed, type: exec}
  uid: 53015cb6-2d3a-4433-adf4-05cb93579c2b
  workloads:
  - baseline:
      at: '2027-01-02T20:33:47.236494Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 0afbaff6c86e14f8
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 2
    interruptions: []
    name: Deployment reviews/open
    ready: 2
    readyChanges:
    - {at: '2027-01-02T20:33:47.624034Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-02T20:33:37Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:action: {}
        f:cancelled: {}
        f:dryRun: {}
        f:retry:
          .: {}
          f:delay: {}
          f:limit: {}
        f:serviceAccountName: {}
        f:verify:
          .: {}
          f:enabled: {}
          f:timeout: {}
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-02T20:33:37Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-02T20:33:38Z'
  name: pending
  namespace: reviews
  uid: 8bca3002-6a74-428f-bf78-50dc9f980f00
spec:
  action: kubectl scale deployment/pending --replicas=2
  cancelled: false
  dryRun: false
  requestedBy: olga
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-02T20:33:37.710825Z', message: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-02T20:33:37.710825Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure. Waiting for approval (0 of 1).
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Scale
  outcome: {change: None}
  ownApproval:
    groups: [on-call]
  phase: Pending
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:2737b67461799b194eefe7a68edbd7fa2f57f71b4e0705573a251d99f4d1d5d9
    plannedAt: '2027-01-02T20:33:37.710825Z'
    revision: 1
    riskReasons: [the number of replicas changes]
    safeguards: {observeSeconds: 1, rollback: true, rollbackRequired: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: reviews, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment reviews/pending}
      allChanges: []
      changes:
      - {after: '2', before: '1', field: spec.replicas}
      dangers: []
      deletes: []
      effect: sha256:ec5dcf1315dc4fe746842c725d5910adbb148e6f694017ab8de67716785b4665
      format: 5
      operation:
        scale: {replicas: 2}
        target: {kind: Deployment, name: pending, namespace: reviews}
        type: Scale
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: reviews, resourceVersion: '1713', uid: 2f35cbc1-3fcb-43e3-9089-d0f381def36d}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: reviews}
        type: Scale
    summary: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:6da11270d5a9117280b0e2de99dcfaca7572b62796208a83afd601a4e8e8d1f8', name: reviews-policy}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/pending
  timeline:
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-02T20:33:37.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-02T20:33:37.710825Z', title: Planned, type: plan}
  uid: 8bca3002-6a74-428f-bf78-50dc9f980f00
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 5e4dddc1-61da-42fb-b40b-f6dfd50aa9bc.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-02T20:37:27Z'
  generation: 1
  labels: {run: created}
  name: created-5eebc
  namespace: tests
  uid: ac6b5807-3684-4b37-a158-c8dca856155d
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: created
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-4st4c, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  schedulingGates:
  - {name: countersign.dev/test}
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-4st4c
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:27Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: f1dc419c-a0f4-402e-adef-d865e19fdd0b.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-02T20:37:40Z'
  generation: 2
  labels: {run: exited}
  name: exited-c6280
  namespace: tests
  uid: 48003682-7d73-4475-a371-dc939250e881
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: exited
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-lltwt, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-lltwt
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:45Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:45Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:45Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:45Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/passes
    imageID: ''
    lastState: {}
    name: exited
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2027-01-02T20:37:45Z', startedAt: null}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Succeeded
  podIP: 10.244.0.77
  podIPs:
  - {ip: 10.244.0.77}
  qosClass: BestEffort
  startTime: '2027-01-02T20:37:45Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 3f116ca6-1a9f-4ee6-8103-5a8483038826.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-02T20:38:00Z'
  generation: 2
  labels: {run: failing}
  name: failing-963a3
  namespace: tests
  uid: 2a277e6f-3849-45a1-99f6-c1ee310db751
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/runs
    imagePullPolicy: Always
    name: failing
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-hq5gl, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-hq5gl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:38:05Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:38:05Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:38:05Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:38:05Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: failing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-02T20:38:05Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.81
  podIPs:
  - {ip: 10.244.0.81}
  qosClass: BestEffort
  startTime: '2027-01-02T20:38:05Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 6948e296-0c3a-4eeb-a9ce-7ed4f75ba68b.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-02T20:37:31Z'
  generation: 1
  labels: {run: gated}
  name: gated-6d639
  namespace: tests
  uid: db3aea6e-5844-47ad-ad35-381dfde0532a
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/passes
    imagePullPolicy: Always
    name: gated
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-h2l8k, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  schedulingGates:
  - {name: countersign.dev/test}
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-h2l8k
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:31Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 06a89624-e0c5-4245-b5c6-384918e064e6.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-02T20:37:50Z'
  generation: 2
  labels: {run: passing}
  name: passing-eb423
  namespace: tests
  uid: 7cf1d744-153d-47e2-ad47-9fec9f7fea0e
spec:
  containers:
  - args: [curl, 'http://web']
    image: example/runs
    imagePullPolicy: Always
    name: passing
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-cg4j4, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: node-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Never
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 30
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 300}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 300}
  volumes:
  - name: kube-api-access-cg4j4
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:55Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:55Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:55Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-02T20:37:55Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: passing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-02T20:37:55Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.79
  podIPs:
  - {ip: 10.244.0.79}
  qosClass: BestEffort
  startTime: '2027-01-02T20:37:55Z'
