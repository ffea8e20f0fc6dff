apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:12Z'
  labels: {kubernetes.io/metadata.name: done}
  name: done
  uid: 5350ab88-0ce4-4e73-921c-595a558e5d5b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:20Z'
  labels: {kubernetes.io/metadata.name: open, pod-security.kubernetes.io/warn: restricted}
  name: open
  uid: a3e6b607-b2af-40cd-bfb9-77d5ff109897
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  annotations: {countersign.dev/writers: programs/writer}
  creationTimestamp: '2027-01-04T17:26:27Z'
  labels: {countersign.dev/protection: refuse, kubernetes.io/metadata.name: protected}
  name: protected
  uid: 97ac6274-9caa-43d4-91aa-899210e64c24
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:28Z'
  labels: {countersign.dev/protection: warn, kubernetes.io/metadata.name: warned}
  name: warned
  uid: b1df0e68-f536-469e-a16f-dac2d1aaf2aa
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:29Z'
  labels: {kubernetes.io/metadata.name: programs}
  name: programs
  uid: 2620e491-35c9-4815-b31f-2ffa35496a52
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:29:39Z'
  labels: {kubernetes.io/metadata.name: moving}
  name: moving
  uid: 86526a69-9ec3-4ab2-80bf-40b32635ea6b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:01Z'
  labels: {kubernetes.io/metadata.name: configmap}
  name: configmap
  uid: 0edf1d4a-2c9b-4d22-b74d-9c2204839a04
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:29:21Z'
  labels: {kubernetes.io/metadata.name: steps}
  name: steps
  uid: ccd1ccbb-8f1b-47f8-a4ef-1657508a8405
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:32Z'
  labels: {kubernetes.io/metadata.name: held}
  name: held
  uid: 0a7e00fd-c546-4277-abe0-c2f9ee50c284
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:26:54Z'
  labels: {kubernetes.io/metadata.name: held-client-side}
  name: held-client-side
  uid: 24c082ab-c9c9-43c2-8bc1-b3d873fea7d2
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:18Z'
  labels: {kubernetes.io/metadata.name: chat}
  name: chat
  uid: a3314df6-6244-4259-b3dc-34e5950e4b5e
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:12Z'
  labels: {kubernetes.io/metadata.name: waits}
  name: waits
  uid: 61a14f0e-4227-435b-a88c-0b418c9527d8
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:23Z'
  labels: {kubernetes.io/metadata.name: copies}
  name: copies
  uid: 3caaacda-c16b-4ade-ab4e-8ec26246611b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:30Z'
  labels: {kubernetes.io/metadata.name: checks}
  name: checks
  uid: f02a700d-3699-4e6a-9e66-47ff82055883
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:29:15Z'
  labels: {kubernetes.io/metadata.name: baselines}
  name: baselines
  uid: 8baf120c-bff2-4a60-a52c-92f2637967f4
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:39Z'
  labels: {kubernetes.io/metadata.name: tests}
  name: tests
  uid: 45b292f4-7832-4e4e-957c-e865f2fadc3f
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:31Z'
  labels: {kubernetes.io/metadata.name: urls}
  name: urls
  uid: 9d0a4fdc-e0dd-47a4-81cc-78dd28015f04
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:33Z'
  labels: {kubernetes.io/metadata.name: url-waits}
  name: url-waits
  uid: ebd9e99f-9639-43ca-af54-f9cec62b3700
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:25:11Z'
  labels: {kubernetes.io/metadata.name: commands}
  name: commands
  uid: 4e744655-1447-471f-9219-a23bd2b1698c
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:45Z'
  labels: {kubernetes.io/metadata.name: headers}
  name: headers
  uid: ab5baa93-5553-47c4-a9a8-e4f1b61edf27
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:22Z'
  labels: {kubernetes.io/metadata.name: reviews}
  name: reviews
  uid: 416ecdd5-8db0-4dfc-b6f2-b39d8d510b4a
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:27:53Z'
  labels: {kubernetes.io/metadata.name: later}
  name: later
  uid: 7e038212-80f3-4abf-85b7-5c3b3953d406
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:01Z'
  labels: {kubernetes.io/metadata.name: reports}
  name: reports
  uid: 423a5d5a-80c5-40d6-9d0b-82c820c16f6b
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-04T17:28:08Z'
  labels: {kubernetes.io/metadata.name: pipeline}
  name: pipeline
  uid: febbfc45-21df-43f4-a406-2789c83c9cff
spec:
  finalizers: [kubernetes]
status: {phase: Active}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:28:32Z', generation: 1, name: checks-two, uid: 5ea7ffd0-56e1-4107-a63f-52a89b85b709}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: checks}
    targetNames: [pending]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:32.996089Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:25:13Z', generation: 1, name: commands-policy, uid: 21dac143-d8f1-4afd-b4c3-ee39ab5910ef}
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
  - {lastTransitionTime: '2027-01-04T17:25:13.929210Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:26:13Z', generation: 1, name: done-undo-alone, uid: 8f7edead-fd2d-4b37-b0b4-1586abd98c6a}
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
  - {lastTransitionTime: '2027-01-04T17:26:13.622817Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:50Z', generation: 1, name: headers-harmful, uid: 507fc9f2-07e2-4552-9992-b2f9d82319e2}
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
  - {lastTransitionTime: '2027-01-04T17:27:50.772393Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:49Z', generation: 1, name: headers-healthy, uid: 311712a6-316f-4096-b4b9-6954a13e123a}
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
  - {lastTransitionTime: '2027-01-04T17:27:49.099267Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:47Z', generation: 1, name: headers-pending, uid: 85f8e2fc-9275-46c3-993e-6b4ed595f723}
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
  - {lastTransitionTime: '2027-01-04T17:27:47.564815Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:47Z', generation: 1, name: headers-two, uid: ab1c5877-1d39-4eee-9156-7e1879f62be4}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: headers}
    targetNames: [pending, old]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:47.506596Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:26:22Z', generation: 1, name: open-day, uid: 7b35e167-ea6b-417d-9913-53fcd5e08e32}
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
  - {lastTransitionTime: '2027-01-04T17:26:22.934640Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:26:22Z', generation: 1, name: open-night, uid: 07044c6b-9730-411a-a278-164660c0b8cd}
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
  - {lastTransitionTime: '2027-01-04T17:26:22.994429Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:26:22Z', generation: 1, name: open-two, uid: a9edcb58-6259-4e47-ab5f-1a182ca2f93b}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: open}
    targetNames: [web, cart, tills]
  require: {comment: true, signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:22.875205Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:24Z', generation: 1, name: reviews-policy, uid: f13d5143-dde8-42e4-9046-3d6a459dd3ad}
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
  - {lastTransitionTime: '2027-01-04T17:27:24.051665Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:29:26Z', generation: 1, name: steps-steps, uid: 9ee21c81-e922-4cd1-9400-581e3389a839}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: steps}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:26.331503Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:28:42Z', generation: 1, name: tests-two, uid: 775fb570-3b70-4326-b1ae-23de089bfe15}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: tests}
    targetNames: [pending, timeout]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:42.671404Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:43Z', generation: 1, name: url-waits-sleeping, uid: 3db4bcbd-082a-4d7e-94a1-6c5c2506a343}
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
  - {lastTransitionTime: '2027-01-04T17:27:43.524748Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:39Z', generation: 1, name: urls-harmful, uid: 20dd4fdf-7da2-45d5-8a8d-7cbf0d6777de}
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
  - {lastTransitionTime: '2027-01-04T17:27:39.221545Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:37Z', generation: 1, name: urls-healthy, uid: b89aa9e9-2501-4252-9bad-2092b198fe58}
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
  - {lastTransitionTime: '2027-01-04T17:27:37.520104Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:40Z', generation: 1, name: urls-kept, uid: 17682eab-8c6e-4902-8bd1-897dd1fa4382}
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
  - {lastTransitionTime: '2027-01-04T17:27:41.004034Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:34Z', generation: 1, name: urls-pending, uid: 86613e7c-ab86-4d3e-8fa5-aaa3e4115eb9}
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
  - {lastTransitionTime: '2027-01-04T17:27:34.373588Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
  safeguards: rollback; checks cart
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:27:34Z', generation: 1, name: urls-two, uid: 336357ae-5e9c-4a8f-b499-0b4a7acca1e9}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: urls}
    targetNames: [pending, stated]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:34.314851Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:28:20Z', generation: 1, name: waits-stop, uid: 60942883-a3bf-4058-84ee-f697c4fc8ad6}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [suspended-2]
  require: {suspend: true}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:20.281296Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata: {creationTimestamp: '2027-01-04T17:28:15Z', generation: 1, name: waits-two, uid: 890ba051-e702-4d55-a6e3-da23e7179cf6}
spec:
  match:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: waits}
    targetNames: [pending-1]
  require: {signatures: 2}
status:
  automatic: nothing
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:15.333208Z', message: '', observedGeneration: 1, reason: Accepted, status: 'True', type: Accepted}
  namespaces: '1'
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-04T17:27:21Z', generateName: slack-, generation: 1, name: slack-tns6l, uid: 73a19bc5-30be-4d58-99a0-6247093f818a}
spec:
  codeHash: debc6fb0465129838c87a668f8687f2af78055e5b0e7e4bdbb772581a0ffdf49
  groups: [sre]
  service: slack
  user: alice
status: {account: UALICE, accountName: Alice}
---
apiVersion: countersign.dev/v1alpha1
kind: ChatLink
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', generateName: telegram-, generation: 1, name: telegram-v7662, uid: 53f34df9-c171-4a61-8ac4-d1bace40a450}
spec:
  codeHash: 5386368feec4e2d5c9b1a774da041c6a7ae178699fee1499326ddd20a91eca8f
  groups: [sre]
  service: telegram
  user: bob
---
apiVersion: v1
data: {660af810-f3bd-413e-8fc6-2e276ccc2da0: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "at": "2027-01-04T17:26:02.000000Z", "id": "660af810-f3bd-413e-8fc6-2e276ccc2da0", "namespace": "configmap"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:02Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-00
  namespace: countersign-system
  uid: b96e1d58-a50d-44ed-b48f-8efa393029b0
---
apiVersion: v1
data: {da20b38a-1770-4e85-bf3e-d91931768e83: '{"anomaly": "HighLatency/54aaa365f5e3", "at": "2027-01-04T17:26:20.000000Z", "id": "da20b38a-1770-4e85-bf3e-d91931768e83", "namespace": "done"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:20Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: anomalies}
  name: countersign-anomalies-02
  namespace: countersign-system
  uid: 028aa051-11bd-4096-aa24-adeb33a98dc7
---
apiVersion: v1
data: {report: '{"removed":[{"place":"the table countersign_request","witnesses":["49d242ef-030a-4121-a51d-dec8b57be240","232f63cf-d306-4ad7-865d-d5e1bdd03ea6","232f63cf-d306-4ad7-865d-d5e1bdd03ea6"],"othersUntil":"2027-01-04T17:25:29.084225Z","earliest":"2027-01-04T17:25:25.981946Z"},{"place":"the table countersign_request","witnesses":["324003eb-6218-4fcf-a524-e2b22feaa6ce","640c3893-f74a-42be-88f7-8142a19ae61a","640c3893-f74a-42be-88f7-8142a19ae61a"],"othersUntil":"2027-01-04T17:25:48.229067Z","earliest":"2027-01-04T17:25:45.233370Z"},{"place":"/tmp/tmpm3rd4907/archive.jsonl","witnesses":["c2f61273-76e3-4258-aa53-42a18df18eea","66deacbd-e450-465b-b364-3b2d5882e8db","66deacbd-e450-465b-b364-3b2d5882e8db"],"othersUntil":"2027-01-04T17:26:07.830142Z","earliest":"2027-01-04T17:26:04.622572Z"}],"lastSuccess":{"at":"2027-02-03T17:26:08.039665Z","managed":0,"onlyCommands":false}}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:25:35Z'
  labels: {app.kubernetes.io/name: countersign, countersign.dev/store: archive}
  name: countersign-archive
  namespace: countersign-system
  uid: 47bbe649-3b16-4599-a8f1-64911d2ca7dc
---
apiVersion: v1
data: {526f6959-d7d0-4fc2-92ff-7f405464f2d8: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart deployment/tills --replicas=2`\n- **Result**: cart and tills are healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/several (526f6959-d7d0-4fc2-92ff-7f405464f2d8)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:16Z)", "createdAt": "2027-01-04T17:26:16.954150Z", "createdBy": "approval_execution", "id": "526f6959-d7d0-4fc2-92ff-7f405464f2d8", "namespace": "done", "request": "several", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/cart deployment/tills --replicas=2", "type": "INCIDENT_CASE"}', 526f6959-d7d0-4fc2-92ff-7f405464f2d8.execution: '{"disposition": "human_approved",
    "durationSeconds": 0.124, "finishedAt": "2027-01-04T17:26:16.950896Z", "id": "526f6959-d7d0-4fc2-92ff-7f405464f2d8", "namespace": "done", "operation": "Scale", "request": "several", "success": true, "targets": ["done/Deployment/cart", "done/Deployment/tills"]}', 526f6959-d7d0-4fc2-92ff-7f405464f2d8.timeline-00fa01dcd00d6ae2af77704e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:26:16.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:26:16.107871Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:16.814883Z", "title": "Approved", "type": "sign"}, {"actor": "countersign",
    "actorRole": "executor", "description": "Deployment/cart, tills @ done, 124 ms", "status": "success", "time": "2027-01-04T17:26:16.953316Z", "title": "Executed", "type": "exec"}]}', 578f4da8-1036-43be-9b9c-b7b8758f19ab: '{"category": "general", "content": "# ✅ Automatic repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=1 --namespace=done`\n- **Result**: web is healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: automatic: undoAlone of done-undo-alone\n- **Approval ID**: done/undo (578f4da8-1036-43be-9b9c-b7b8758f19ab)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:19Z)\n\n## Description\n\nUndoes done/undone.", "createdAt": "2027-01-04T17:26:19.744067Z", "createdBy": "auto_execute", "id": "578f4da8-1036-43be-9b9c-b7b8758f19ab", "namespace": "done", "request": "undo", "source": "AI_EXTRACTED", "tags": ["auto_executed", "success", "general", "execution"], "title": "[Automatic
    repair] kubectl scale deployment/web --replicas=1 --namespace=done", "type": "INCIDENT_CASE"}', 578f4da8-1036-43be-9b9c-b7b8758f19ab.execution: '{"disposition": "auto_executed", "durationSeconds": 0.157, "finishedAt": "2027-01-04T17:26:19.741397Z", "id": "578f4da8-1036-43be-9b9c-b7b8758f19ab", "namespace": "done", "operation": "Scale", "request": "undo", "success": true, "targets": ["done/Deployment/web"]}', 578f4da8-1036-43be-9b9c-b7b8758f19ab.timeline-dcc6009bf4080dcad5a8516e: '{"events": [{"actor": "alice", "actorRole": "requester", "description": "Undoes done/undone.", "status": "success", "time": "2027-01-04T17:26:19.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 2 to 1 replicas", "status": "success", "time": "2027-01-04T17:26:19.497007Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "undoAlone of done-undo-alone.", "status":
    "success", "time": "2027-01-04T17:26:19.559399Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done, 157 ms", "status": "success", "time": "2027-01-04T17:26:19.743247Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:16Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-00
  namespace: countersign-system
  uid: 5d5e07db-610d-4f82-90ba-0e87cc53acdb
---
apiVersion: v1
data: {0c59ea7c-43a6-4c99-8c58-2aadce79c3dc: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl patch hpa/ended -p ''{\"spec\": {\"maxReplicas\": 3}}'' && kubectl rollout restart deployment/ended`\n- **Result**: ended is healthy. The change is in place. Only readiness was checked. Its controller has seen the change. Observed for 1s: Deployment reports/ended has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: reports/ended (0c59ea7c-43a6-4c99-8c58-2aadce79c3dc)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:28:08Z)\n\n## Steps\n\n- Step 1 (Succeeded, not verified): Change the maximum replicas of ended\n- Step 2 (Succeeded): Restart ended\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed ended for 1s.", "createdAt": "2027-01-04T17:28:08.286929Z", "createdBy": "approval_execution", "id":
    "0c59ea7c-43a6-4c99-8c58-2aadce79c3dc", "namespace": "reports", "request": "ended", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch hpa/ended -p ''{\"spec\": {\"maxReplicas\": …", "type": "INCIDENT_CASE"}', 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc.execution: '{"disposition": "human_approved", "durationSeconds": 3.161, "finishedAt": "2027-01-04T17:28:08.275141Z", "id": "0c59ea7c-43a6-4c99-8c58-2aadce79c3dc", "namespace": "reports", "operation": "Steps", "request": "ended", "success": true, "targets": ["reports/HorizontalPodAutoscaler/ended", "reports/Deployment/ended"]}', 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc.timeline-848037d1ee1170f6b8d3606b: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:28:04.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "2 steps: Patch HorizontalPodAutoscaler
    reports/ended: spec.maxReplicas; Restart Deployment reports/ended (1 pod); rolls back on failure", "status": "success", "time": "2027-01-04T17:28:04.343535Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:28:05.102343Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "HorizontalPodAutoscaler/ended, Deployment/ended @ reports, 3161 ms", "status": "success", "time": "2027-01-04T17:28:08.286049Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:28:08Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-04
  namespace: countersign-system
  uid: 0aedae35-1971-49a0-b84e-c8bb482939ae
---
apiVersion: v1
data: {644a1072-8b76-436d-be23-02bf55fcfa66: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2 && kubectl set env deployment/web QUEUE=new`\n- **Result**: web is healthy. The change is in place. Only readiness was checked. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: held-client-side/hold (644a1072-8b76-436d-be23-02bf55fcfa66)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:27:17Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n- Step 2 (Succeeded): Set QUEUE of web\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held-client-side/hold", "createdAt": "2027-01-04T17:27:17.897033Z", "createdBy": "approval_execution", "id": "644a1072-8b76-436d-be23-02bf55fcfa66", "namespace":
    "held-client-side", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2 kubectl …", "type": "INCIDENT_CASE"}', 644a1072-8b76-436d-be23-02bf55fcfa66.execution: '{"disposition": "human_approved", "durationSeconds": 20.272, "finishedAt": "2027-01-04T17:27:17.884341Z", "id": "644a1072-8b76-436d-be23-02bf55fcfa66", "inconclusive": true, "namespace": "held-client-side", "operation": "Steps", "request": "hold", "success": true, "targets": ["held-client-side/Deployment/web"]}', 644a1072-8b76-436d-be23-02bf55fcfa66.timeline-7f279267ab656562ca802367: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:26:56.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to
    2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)", "status": "success", "time": "2027-01-04T17:26:56.822529Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:57.600333Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held-client-side, 20272 ms", "status": "success", "time": "2027-01-04T17:27:17.896046Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:27:17Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-06
  namespace: countersign-system
  uid: ff81ff91-90d7-4f43-945e-2d2ada82a20f
---
apiVersion: v1
data: {f6048ba6-1f5d-4604-9a88-26f8c6da2cf0: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/open --replicas=2`\n- **Result**: open is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment reviews/open has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: break-glass by the requester alone: It is down.\n- **Approved by**: olga\n- **Approval ID**: reviews/open (f6048ba6-1f5d-4604-9a88-26f8c6da2cf0)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:27:28Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale open from 1 to 2 replicas\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed open for 1s.", "createdAt": "2027-01-04T17:27:28.765761Z", "createdBy": "approval_execution", "id": "f6048ba6-1f5d-4604-9a88-26f8c6da2cf0", "namespace": "reviews", "request": "open", "source": "AI_EXTRACTED", "tags": ["human_approved",
    "success", "general", "execution", "break_glass"], "title": "[Human-approved repair] kubectl scale deployment/open --replicas=2", "type": "INCIDENT_CASE"}', f6048ba6-1f5d-4604-9a88-26f8c6da2cf0.execution: '{"disposition": "human_approved", "durationSeconds": 1.116, "finishedAt": "2027-01-04T17:27:28.753555Z", "id": "f6048ba6-1f5d-4604-9a88-26f8c6da2cf0", "inconclusive": true, "namespace": "reviews", "operation": "Scale", "request": "open", "success": true, "targets": ["reviews/Deployment/open"]}', f6048ba6-1f5d-4604-9a88-26f8c6da2cf0.timeline-383fc5ae7b2b4344c9a1fb78: '{"events": [{"actor": "olga", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:27:24.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-04T17:27:24.809893Z", "title": "Planned", "type": "plan"}, {"actor":
    "olga", "actorRole": "signer", "description": "Proposed and approved by olga alone: It is down.", "signers": ["olga"], "status": "warning", "time": "2027-01-04T17:27:27.625484Z", "title": "Emergency approval", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/open @ reviews, 1116 ms", "status": "success", "time": "2027-01-04T17:27:28.764092Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:27:28Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-07
  namespace: countersign-system
  uid: 5c1d936d-5f02-4e17-bf3a-cba4c5f810da
---
apiVersion: v1
data: {4a2dec2f-7b6e-448b-b3b1-10cafd230d09: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/cart --replicas=2`\n- **Result**: failed: The request failed, and nothing was changed. The API server rejected the change: injected.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: configmap/failed (4a2dec2f-7b6e-448b-b3b1-10cafd230d09)\n- **Outcome**: Change: None (at 2027-01-04T17:26:06Z)\n\n## Description\n\nSale at noon.", "createdAt": "2027-01-04T17:26:06.239982Z", "createdBy": "approval_execution", "id": "4a2dec2f-7b6e-448b-b3b1-10cafd230d09", "namespace": "configmap", "request": "failed", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/cart --replicas=2", "type": "INCIDENT_CASE"}', 4a2dec2f-7b6e-448b-b3b1-10cafd230d09.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.03, "error": "The request failed, and nothing was changed. The API server rejected the change: injected.", "finishedAt": "2027-01-04T17:26:06.237819Z", "id": "4a2dec2f-7b6e-448b-b3b1-10cafd230d09", "namespace": "configmap", "operation": "Scale", "request": "failed", "success": false, "targets": ["configmap/Deployment/cart"]}', 4a2dec2f-7b6e-448b-b3b1-10cafd230d09.timeline-9f704346fa3b03d0e0f241c0: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Sale at noon.", "status": "success", "time": "2027-01-04T17:26:05.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment configmap/cart from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:26:05.433289Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:06.194591Z",
    "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-04T17:26:06.239373Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:06Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-08
  namespace: countersign-system
  uid: 4813daa1-77b3-49d4-bc1a-86aacbc8b294
---
apiVersion: v1
data: {2048c744-188f-4752-9fc8-fc2e31641680: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/stock --replicas=2`\n- **Result**: stock is healthy. The change is in place. Only readiness was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/scaled (2048c744-188f-4752-9fc8-fc2e31641680)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:18Z)", "createdAt": "2027-01-04T17:26:18.699660Z", "createdBy": "approval_execution", "id": "2048c744-188f-4752-9fc8-fc2e31641680", "namespace": "done", "request": "scaled", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/stock --replicas=2", "type": "INCIDENT_CASE"}', 2048c744-188f-4752-9fc8-fc2e31641680.execution: '{"disposition": "human_approved", "durationSeconds": 0.112, "finishedAt": "2027-01-04T17:26:18.697154Z",
    "id": "2048c744-188f-4752-9fc8-fc2e31641680", "namespace": "done", "operation": "Scale", "request": "scaled", "success": true, "targets": ["done/Deployment/stock"]}', 2048c744-188f-4752-9fc8-fc2e31641680.timeline-fa1de2662d29f20af9037b26: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:26:17.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/stock from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:26:17.893199Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:18.574024Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/stock @ done, 112 ms", "status": "success", "time": "2027-01-04T17:26:18.698990Z", "title":
    "Executed", "type": "exec"}]}', eb801cac-130c-452f-9fd6-1150fc748094: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: The change was undone by undo. web was healthy when this request ended. The result of request undo has the health since then.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: done/undone (eb801cac-130c-452f-9fd6-1150fc748094)\n- **Outcome**: Health: Unknown, Change: Undone (at 2027-01-04T17:26:19Z)", "createdAt": "2027-01-04T17:26:19.789633Z", "createdBy": "approval_execution", "id": "eb801cac-130c-452f-9fd6-1150fc748094", "namespace": "done", "request": "undone", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', eb801cac-130c-452f-9fd6-1150fc748094.execution: '{"disposition":
    "human_approved", "durationSeconds": 0.122, "finishedAt": "2027-01-04T17:26:15.292479Z", "id": "eb801cac-130c-452f-9fd6-1150fc748094", "namespace": "done", "operation": "Scale", "request": "undone", "success": true, "targets": ["done/Deployment/web"]}', eb801cac-130c-452f-9fd6-1150fc748094.timeline-83553324bcdfba05e0c4339e: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:26:14.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment done/web from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:26:14.428529Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:15.156693Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ done,
    122 ms", "status": "success", "time": "2027-01-04T17:26:15.294418Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:15Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-13
  namespace: countersign-system
  uid: 928112f1-8b45-467d-83ad-fbf370a9f857
---
apiVersion: v1
data: {42661391-ce73-45c3-b1f8-c9cea87207c7: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/closed --replicas=2`\n- **Result**: closed is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment reviews/closed has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: break-glass by the requester alone: It is down.\n- **Approved by**: olga\n- **Approval ID**: reviews/closed (42661391-ce73-45c3-b1f8-c9cea87207c7)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:27:30Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale closed from 1 to 2 replicas\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed closed for 1s.", "createdAt": "2027-01-04T17:27:30.739405Z", "createdBy": "approval_execution", "id": "42661391-ce73-45c3-b1f8-c9cea87207c7", "namespace": "reviews", "request": "closed", "source": "AI_EXTRACTED", "tags":
    ["human_approved", "success", "general", "execution", "break_glass"], "title": "[Human-approved repair] kubectl scale deployment/closed --replicas=2", "type": "INCIDENT_CASE"}', 42661391-ce73-45c3-b1f8-c9cea87207c7.execution: '{"disposition": "human_approved", "durationSeconds": 1.114, "finishedAt": "2027-01-04T17:27:30.727425Z", "id": "42661391-ce73-45c3-b1f8-c9cea87207c7", "inconclusive": true, "namespace": "reviews", "operation": "Scale", "request": "closed", "success": true, "targets": ["reviews/Deployment/closed"]}', 42661391-ce73-45c3-b1f8-c9cea87207c7.timeline-f044c75f58fad64ef576dc82: '{"events": [{"actor": "olga", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:27:25.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-04T17:27:25.794963Z", "title": "Planned",
    "type": "plan"}, {"actor": "olga", "actorRole": "signer", "description": "Proposed and approved by olga alone: It is down.", "signers": ["olga"], "status": "warning", "time": "2027-01-04T17:27:29.599992Z", "title": "Emergency approval", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/closed @ reviews, 1114 ms", "status": "success", "time": "2027-01-04T17:27:30.738366Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:27:30Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-14
  namespace: countersign-system
  uid: 9ae90b92-7e8d-42d6-943f-7914247c20c3
---
apiVersion: v1
data: {9e007d55-53a4-4ce2-9ebc-5c39c2952d7d: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/web --replicas=2`\n- **Result**: web is healthy. The change is in place. Only readiness was checked. Observed for 20s: The change is still in effect.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: held/hold (9e007d55-53a4-4ce2-9ebc-5c39c2952d7d)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:54Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale web from 1 to 2 replicas\n\n## Hold\n\n- Argo CD and Flux cannot revert the held fields for up to 24h.\n- To end it now: kubectl countersign release held/hold", "createdAt": "2027-01-04T17:26:54.622008Z", "createdBy": "approval_execution", "id": "9e007d55-53a4-4ce2-9ebc-5c39c2952d7d", "namespace": "held", "request": "hold", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"],
    "title": "[Human-approved repair] kubectl scale deployment/web --replicas=2", "type": "INCIDENT_CASE"}', 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d.execution: '{"disposition": "human_approved", "durationSeconds": 20.11, "finishedAt": "2027-01-04T17:26:54.609640Z", "id": "9e007d55-53a4-4ce2-9ebc-5c39c2952d7d", "inconclusive": true, "namespace": "held", "operation": "Scale", "request": "hold", "success": true, "targets": ["held/Deployment/web"]}', 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d.timeline-d7c6452c5e4f8d92d529e920: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:26:33.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas", "status": "success", "time": "2027-01-04T17:26:33.770064Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.",
    "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:34.483346Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ held, 20110 ms", "status": "success", "time": "2027-01-04T17:26:54.621187Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:54Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-15
  namespace: countersign-system
  uid: 627aee8c-8444-4c9d-a28e-62f87ff7720e
---
apiVersion: v1
data: {1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9: '{"category": "general", "content": "# ✅ Listed command\n\n- **Category**: general\n- **Command**: `kubectl exec deployment/web -- echo hello`\n- **Result**: The command has run. Exit status 0.\n- **Risk level**: high\n- **Path**: automatic: approvedCommands of commands-policy\n- **Approval ID**: commands/listed (1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9)\n- **Outcome**: Change: Applied (at 2027-01-04T17:25:14Z)", "createdAt": "2027-01-04T17:25:14.926893Z", "createdBy": "auto_execute", "id": "1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9", "namespace": "commands", "request": "listed", "source": "AI_EXTRACTED", "tags": ["listed_command", "success", "general"], "title": "[Listed command] kubectl exec deployment/web -- echo hello", "type": "INCIDENT_CASE"}', 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9.timeline-e6852809f085d337db2c4a1f: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:25:14.000000Z",
    "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Run in Pod commands/web-68679955d6-fn989, container main: echo hello", "status": "success", "time": "2027-01-04T17:25:14.700090Z", "title": "Planned", "type": "plan"}, {"actor": "countersign", "actorRole": "policy", "description": "approvedCommands of commands-policy.", "status": "success", "time": "2027-01-04T17:25:14.757849Z", "title": "Approved automatically", "type": "decide"}, {"actor": "countersign", "actorRole": "executor", "description": "Pod/web-68679955d6-fn989 @ commands, 82 ms", "status": "success", "time": "2027-01-04T17:25:14.922846Z", "title": "Executed", "type": "exec"}]}', 66deacbd-e450-465b-b364-3b2d5882e8db: '{"category": "memory", "content": "# ✅ Human-approved repair: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Command**: `kubectl rollout restart deployment/web`\n- **Result**: web is healthy. The change was made. Only readiness
    was checked.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Incident ID**: inc-1\n- **Approval ID**: configmap/repair (66deacbd-e450-465b-b364-3b2d5882e8db)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:26:04Z)\n\n## Description\n\nMemory grows. 記憶體不足.", "createdAt": "2027-01-04T17:26:04.623710Z", "createdBy": "approval_execution", "id": "66deacbd-e450-465b-b364-3b2d5882e8db", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "execution"], "title": "[Human-approved repair] KubePodOOMKilled: kubectl rollout restart deployment/web", "type": "INCIDENT_CASE"}', 66deacbd-e450-465b-b364-3b2d5882e8db.execution: '{"anomaly": "KubePodOOMKilled/9ea1363f15d4", "disposition": "human_approved", "durationSeconds": 0.123, "finishedAt": "2027-01-04T17:26:04.615906Z", "id": "66deacbd-e450-465b-b364-3b2d5882e8db", "incident": "inc-1", "namespace":
    "configmap", "operation": "RestartRollout", "playbook": "kube-pod-oom-killed-restart-rollout-d5a02bf22c", "request": "repair", "success": true, "targets": ["configmap/Deployment/web"]}', 66deacbd-e450-465b-b364-3b2d5882e8db.timeline-2cc9a307a99c8cbe96149443: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "Memory grows. 記憶體不足.", "status": "success", "time": "2027-01-04T17:26:03.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Restart Deployment configmap/web (1 pod)", "status": "success", "time": "2027-01-04T17:26:03.720582Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:26:04.481224Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/web @ configmap, 123 ms", "status": "success", "time": "2027-01-04T17:26:04.622572Z",
    "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:25:14Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-18
  namespace: countersign-system
  uid: 3ce49ec7-e4c2-40e7-8e5d-3fb55356747c
---
apiVersion: v1
data: {03832884-0860-444d-9d60-dad4a536a6fe: '{"category": "general", "content": "# ❌ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/back-1 --replicas=2 && kubectl scale deployment/back-2 --replicas=2 && kubectl scale deployment/back-3 --replicas=2`\n- **Result**: failed: back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: steps/back (03832884-0860-444d-9d60-dad4a536a6fe)\n- **Outcome**: Health: Healthy, Change: RolledBack (at 2027-01-04T17:29:30Z)\n\n## Steps\n\n- Step 1 (Rolled back): Scale back-1 from 1 to 2 replicas\n- Step 2 (Rolled back): Scale back-2 from 1 to 2 replicas\n- Step 3 (Failed, changed nothing): Scale back-3 from 1 to 2 replicas\n\n## Rollback\n\n- All changes were rolled back.", "createdAt": "2027-01-04T17:29:30.280487Z", "createdBy": "approval_execution",
    "id": "03832884-0860-444d-9d60-dad4a536a6fe", "namespace": "steps", "request": "back", "source": "AI_EXTRACTED", "tags": ["human_approved", "failure", "general", "execution", "execution_failed"], "title": "[Human-approved repair] kubectl scale deployment/back-1 --replicas=2 kubectl …", "type": "INCIDENT_CASE"}', 03832884-0860-444d-9d60-dad4a536a6fe.execution: '{"disposition": "human_approved", "durationSeconds": 0.821, "error": "back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.", "finishedAt": "2027-01-04T17:29:30.264769Z", "id": "03832884-0860-444d-9d60-dad4a536a6fe", "namespace": "steps", "operation": "Steps", "request": "back", "success": false, "targets": ["steps/Deployment/back-1", "steps/Deployment/back-2", "steps/Deployment/back-3"]}', 03832884-0860-444d-9d60-dad4a536a6fe.timeline-ef39d3bd84fc1ceaa3c77428: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status":
    "success", "time": "2027-01-04T17:29:28.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure", "status": "success", "time": "2027-01-04T17:29:28.677096Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:29:29.425412Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "The API server rejected the change: injected.", "status": "error", "time": "2027-01-04T17:29:30.279398Z", "title": "Failed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:29:30Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-20
  namespace: countersign-system
  uid: b70d4a84-3db7-4d56-9cee-3273eafab60b
---
apiVersion: v1
data: {da20b38a-1770-4e85-bf3e-d91931768e83: '{"category": "general", "content": "# ✅ Resolved incident: HighLatency\n\n- **Alert name**: HighLatency\n- **Category**: general\n- **Effectiveness**: 4/5\n- **Incident ID**: done/inc-2\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web\nkubectl scale deployment/web --replicas=2", "createdAt": "2027-01-04T17:26:20.576772Z", "createdBy": "approval_execution", "id": "da20b38a-1770-4e85-bf3e-d91931768e83", "namespace": "done", "relatedIncident": "inc-2", "request": "", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "incident"], "title": "[Resolved incident] HighLatency: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:20Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-22
  namespace: countersign-system
  uid: 1ced25f9-abed-4e75-9522-e048cca85083
---
apiVersion: v1
data: {fcbdc3f5-d3b9-4db9-96d0-205394318f4f: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl scale deployment/kept --replicas=2`\n- **Result**: The health of kept is unknown. The change is in place. alice ended the observation early. Check whether it works. Kept by alice, so it is not verified. The observation ended after 0s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: urls/kept (fcbdc3f5-d3b9-4db9-96d0-205394318f4f)\n- **Outcome**: Health: Unknown, Change: Applied (at 2027-01-04T17:27:43Z)\n\n## Steps\n\n- Step 1 (Succeeded): Scale kept from 1 to 2 replicas\n\n## URLs\n\n- cart: 20 of 20 requests succeeded before.\n- cart: http://kept.example/cart\n\n## Rollback\n\n- Approved with the plan, and not run.", "createdAt": "2027-01-04T17:27:43.443858Z", "createdBy":
    "approval_execution", "id": "fcbdc3f5-d3b9-4db9-96d0-205394318f4f", "namespace": "urls", "request": "kept", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl scale deployment/kept --replicas=2", "type": "INCIDENT_CASE"}', fcbdc3f5-d3b9-4db9-96d0-205394318f4f.execution: '{"disposition": "human_approved", "durationSeconds": 0.798, "finishedAt": "2027-01-04T17:27:43.421231Z", "id": "fcbdc3f5-d3b9-4db9-96d0-205394318f4f", "inconclusive": true, "namespace": "urls", "operation": "Scale", "request": "kept", "success": true, "targets": ["urls/Deployment/kept"]}', fcbdc3f5-d3b9-4db9-96d0-205394318f4f.timeline-eb3ce8e6ee4ec41fcdacac12: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:27:41.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner", "description": "Scale Deployment urls/kept from 1 to 2 replicas;
    rolls back on failure; checks URLs (cart)", "status": "success", "time": "2027-01-04T17:27:41.779394Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:27:42.605998Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "Deployment/kept @ urls, 798 ms", "status": "success", "time": "2027-01-04T17:27:43.443084Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:27:43Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-23
  namespace: countersign-system
  uid: 6dfd8557-cae9-46b1-af7b-70a945dab696
---
apiVersion: v1
data: {660af810-f3bd-413e-8fc6-2e276ccc2da0: '{"category": "memory", "content": "# ✅ Resolved incident: KubePodOOMKilled\n\n- **Alert name**: KubePodOOMKilled\n- **Category**: memory\n- **Repaired by**: repair (human_approved)\n- **Effectiveness**: 4/5\n- **Incident ID**: configmap/inc-1\n\n## Description\n\nweb 記憶體不足. It began at noon.\n\n## What repaired it\n\nkubectl rollout restart deployment/web", "createdAt": "2027-01-04T17:26:04.655154Z", "createdBy": "approval_execution", "id": "660af810-f3bd-413e-8fc6-2e276ccc2da0", "namespace": "configmap", "relatedIncident": "inc-1", "request": "repair", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "memory", "incident"], "title": "[Resolved incident] KubePodOOMKilled: web 記憶體不足. It began at noon.", "type": "INCIDENT_CASE"}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:26:04Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-28
  namespace: countersign-system
  uid: ead522d9-6d7c-4575-8cea-0b1f10e40cda
---
apiVersion: v1
data: {46a8efcf-3c8e-482d-b34f-3f2047977b69: '{"category": "general", "content": "# ✅ Human-approved repair\n\n- **Category**: general\n- **Command**: `kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": \"new\"}}'' && kubectl rollout restart deployment/succeeded`\n- **Result**: succeeded is healthy. The change is in place. Only readiness was checked. Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.\n- **Risk level**: medium\n- **Path**: approved manually\n- **Approved by**: alice\n- **Approval ID**: copies/succeeded (46a8efcf-3c8e-482d-b34f-3f2047977b69)\n- **Outcome**: Health: Healthy, Change: Applied (at 2027-01-04T17:28:28Z)\n\n## Steps\n\n- Step 1 (Succeeded): Change pool of succeeded\n- Step 2 (Succeeded): Restart succeeded\n\n## Rollback\n\n- Approved with the plan, and not run.\n- Observed succeeded for 1s.\n- The old values of succeeded were saved for an undo, and expire at 2027-01-11T17:28:28Z.", "createdAt": "2027-01-04T17:28:28.497377Z",
    "createdBy": "approval_execution", "id": "46a8efcf-3c8e-482d-b34f-3f2047977b69", "namespace": "copies", "request": "succeeded", "source": "AI_EXTRACTED", "tags": ["human_approved", "success", "general", "execution"], "title": "[Human-approved repair] kubectl patch configmap/succeeded -p ''{\"data\": {\"pool\": …", "type": "INCIDENT_CASE"}', 46a8efcf-3c8e-482d-b34f-3f2047977b69.execution: '{"disposition": "human_approved", "durationSeconds": 1.185, "finishedAt": "2027-01-04T17:28:28.483117Z", "id": "46a8efcf-3c8e-482d-b34f-3f2047977b69", "namespace": "copies", "operation": "Steps", "request": "succeeded", "success": true, "targets": ["copies/ConfigMap/succeeded", "copies/Deployment/succeeded"]}', 46a8efcf-3c8e-482d-b34f-3f2047977b69.timeline-160377dce3b4da53484161c3: '{"events": [{"actor": "agent", "actorRole": "requester", "description": "", "status": "success", "time": "2027-01-04T17:28:26.000000Z", "title": "Proposed", "type": "propose"}, {"actor": "countersign", "actorRole": "planner",
    "description": "2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure", "status": "success", "time": "2027-01-04T17:28:26.538561Z", "title": "Planned", "type": "plan"}, {"actor": "alice", "actorRole": "signer", "description": "Approved by alice.", "signers": ["alice"], "status": "success", "time": "2027-01-04T17:28:27.283869Z", "title": "Approved", "type": "sign"}, {"actor": "countersign", "actorRole": "executor", "description": "ConfigMap/succeeded, Deployment/succeeded @ copies, 1185 ms", "status": "success", "time": "2027-01-04T17:28:28.496534Z", "title": "Executed", "type": "exec"}]}'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:28:28Z'
  labels: {app.kubernetes.io/part-of: countersign, countersign.dev/store: knowledge}
  name: countersign-knowledge-31
  namespace: countersign-system
  uid: 9a86fd86-1ad1-44f7-8326-425fd7caf499
---
apiVersion: v1
data: {cluster: '', knowledgeSince: '', knowledgeStore: configmap, namespaces: 'baselines

    chat

    checks

    commands

    configmap

    copies

    done

    headers

    held

    held-client-side

    later

    moving

    open

    pipeline

    postgresql

    protected

    reports

    reviews

    sqlite

    steps

    tests

    url-waits

    urls

    waits'}
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:25:11Z'
  labels: {app.kubernetes.io/name: countersign}
  name: countersign-namespaces
  namespace: countersign-system
  uid: 189ac099-0e1b-4f32-8e12-34bba19ee697
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:26:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: done
  uid: c4d96ed2-50dc-41d3-8fd4-f43f25544723
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: done
  uid: 22b96df7-bbdc-4c06-991b-f441668d555d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: done
  uid: ba051fb9-5a74-4d74-9619-2ac1b76d35f8
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: done}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-approver-critical, namespace: done, uid: 56b17fb2-3528-4117-94e2-03e08b346a36}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-approver-high, namespace: done, uid: 40ba87bb-8947-48c2-8e31-7d08839dcea1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-approver-low, namespace: done, uid: 8482a766-c22c-4e25-88a8-03d0cc5e66cc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-approver-medium, namespace: done, uid: e7977ec9-da0d-4e73-9c2a-9a0e57ee82f1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-gitops-signer, namespace: done, uid: 157ac1ab-c643-4cdb-bf75-0a2730265095}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-proposer, namespace: done, uid: 37e90b86-6328-48e6-96d0-cda8ce293c80}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-countersign-viewer, namespace: done, uid: 6569c901-33fa-4859-937c-e849f75c8878}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:12Z', name: test-users-view, namespace: done, uid: fc1ca253-a365-4120-8027-d90d4903e879}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 526f6959-d7d0-4fc2-92ff-7f405464f2d8, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:12Z'
  generation: 2
  labels: {app: cart}
  name: cart
  namespace: done
  uid: 2e16d114-0e01-467f-ac96-b0872c103769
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
  - {lastTransitionTime: '2027-01-04T17:26:12Z', lastUpdateTime: '2027-01-04T17:26:12Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:26:16Z', lastUpdateTime: '2027-01-04T17:26:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 2048c744-188f-4752-9fc8-fc2e31641680, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:12Z'
  generation: 2
  labels: {app: stock}
  name: stock
  namespace: done
  uid: ce3aed07-b265-4759-a74c-69972b203930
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
  - {lastTransitionTime: '2027-01-04T17:26:12Z', lastUpdateTime: '2027-01-04T17:26:12Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:26:18Z', lastUpdateTime: '2027-01-04T17:26:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 526f6959-d7d0-4fc2-92ff-7f405464f2d8, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:12Z'
  generation: 2
  labels: {app: tills}
  name: tills
  namespace: done
  uid: 3f461035-c952-41a5-96d8-457acb2c6e23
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
  - {lastTransitionTime: '2027-01-04T17:26:12Z', lastUpdateTime: '2027-01-04T17:26:12Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:26:16Z', lastUpdateTime: '2027-01-04T17:26:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '578f4da8-1036-43be-9b9c-b7b8758f19ab,eb801cac-130c-452f-9fd6-1150fc748094', deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:12Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: done
  uid: 57c17b7e-ccce-4c5e-af67-dd303b3360fc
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
  - {lastTransitionTime: '2027-01-04T17:26:12Z', lastUpdateTime: '2027-01-04T17:26:12Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:26:15Z', lastUpdateTime: '2027-01-04T17:26:15Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: da20b38a-1770-4e85-bf3e-d91931768e83}
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  name: inc-2
  namespace: done
  uid: da20b38a-1770-4e85-bf3e-d91931768e83
spec:
  closed: true
  learningNotes: 'kubectl rollout restart deployment/web

    kubectl scale deployment/web --replicas=2'
  signals:
  - labels: {alertname: HighLatency, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-04T17:26:20.582119Z', humanApproved: 0, key: HighLatency/54aaa365f5e3, lastDay: 1, lastHour: 1, lastWeek: 1}
  knowledge: {entry: da20b38a-1770-4e85-bf3e-d91931768e83, location: 'ConfigMap countersign-system/countersign-knowledge-22, key da20b38a-1770-4e85-bf3e-d91931768e83', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: 'kubectl rollout restart deployment/web

      kubectl scale deployment/web --replicas=2'}
  phase: Closed
  uid: da20b38a-1770-4e85-bf3e-d91931768e83
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', generation: 1, name: high-latency-restart-rollout-9188827a65, namespace: done, uid: ae389fd6-89c1-4bca-9ec3-96fc5fdb4ee1}
spec:
  description: 'web 記憶體不足.

    It began at noon.


    Created from the notes of Incident inc-2 on 2027-01-04.'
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:20Z'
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
    time: '2027-01-04T17:26:20Z'
  name: open-undo
  namespace: done
  uid: f66ad6b3-4d32-44c7-ba8e-9e0f4a7ee56f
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
  - {lastTransitionTime: '2027-01-04T17:26:20.401383Z', message: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:20.401383Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:bd299abfa3c4affcba85e408361efe7f3b0198ba2cf3190de10cd8f2d5708bcc
    plannedAt: '2027-01-04T17:26:20.401383Z'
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
      reachesNode: false
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/tills from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: 526f6959-d7d0-4fc2-92ff-7f405464f2d8, kind: Deployment, name: tills, namespace: done, resourceVersion: '917', uid: 3f461035-c952-41a5-96d8-457acb2c6e23}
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
      reachesNode: false
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/cart from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: 526f6959-d7d0-4fc2-92ff-7f405464f2d8, kind: Deployment, name: cart, namespace: done, resourceVersion: '901', uid: 2e16d114-0e01-467f-ac96-b0872c103769}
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
  - {actor: agent, actorRole: requester, description: Undoes done/several., status: success, time: '2027-01-04T17:26:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/tills from 2 to 1 replicas; Scale Deployment done/cart from 2 to 1 replicas', status: success, time: '2027-01-04T17:26:20.401383Z', title: Planned, type: plan}
  uid: f66ad6b3-4d32-44c7-ba8e-9e0f4a7ee56f
  undoneOperation: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:26:17Z', generation: 2, name: scaled, namespace: done, uid: 2048c744-188f-4752-9fc8-fc2e31641680}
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
    plan: sha256:086a8f23692a32579a3ae549dc4bbd04b1f1e9cb00f824f62a7405b82fb6ef3d
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:26:18.574024Z'
  attempts:
  - {finishedAt: '2027-01-04T17:26:18.697154Z', startedAt: '2027-01-04T17:26:18.585357Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:17.893199Z', message: Scale Deployment done/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:18.574024Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:18.698990Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:26:18.698990Z', message: stock is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:26:18.698990Z', message: stock is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:26:18.706748Z', message: 'ConfigMap countersign-system/countersign-knowledge-13, key 2048c744-188f-4752-9fc8-fc2e31641680', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:26:18.706748Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:26:18.699467Z', state: Skipped}
  knowledge: {entry: 2048c744-188f-4752-9fc8-fc2e31641680, location: 'ConfigMap countersign-system/countersign-knowledge-13, key 2048c744-188f-4752-9fc8-fc2e31641680', store: configmap}
  message: stock is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:26:18.698990Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:086a8f23692a32579a3ae549dc4bbd04b1f1e9cb00f824f62a7405b82fb6ef3d
    plannedAt: '2027-01-04T17:26:17.893199Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: done, resourceVersion: '846', uid: ce3aed07-b265-4759-a74c-69972b203930}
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
    durationMilliseconds: 112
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/stock from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:17.893199Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:18.574024Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/stock @ done, 112 ms', status: success, time: '2027-01-04T17:26:18.698990Z', title: Executed, type: exec}
  uid: 2048c744-188f-4752-9fc8-fc2e31641680
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: stock, namespace: done}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-04T17:26:18.586132Z'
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
    - {at: '2027-01-04T17:26:18.636246Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:26:16Z', generation: 2, name: several, namespace: done, uid: 526f6959-d7d0-4fc2-92ff-7f405464f2d8}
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
    plan: sha256:884d7c403db0c8ed8842976df5198fa7a7904db1a508c4c83651356d4b14423e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  appliedSteps: [0, 1]
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:26:16.814883Z'
  attempts:
  - {finishedAt: '2027-01-04T17:26:16.950896Z', startedAt: '2027-01-04T17:26:16.827120Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:16.107871Z', message: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:16.814883Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:16.953316Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:26:16.953316Z', message: cart and tills are healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:26:16.953316Z', message: cart and tills are healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:26:16.963273Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key 526f6959-d7d0-4fc2-92ff-7f405464f2d8', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:26:16.963273Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:26:16.953888Z', state: Skipped}
  knowledge: {entry: 526f6959-d7d0-4fc2-92ff-7f405464f2d8, location: 'ConfigMap countersign-system/countersign-knowledge-00, key 526f6959-d7d0-4fc2-92ff-7f405464f2d8', store: configmap}
  message: cart and tills are healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:26:16.953316Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:884d7c403db0c8ed8842976df5198fa7a7904db1a508c4c83651356d4b14423e
    plannedAt: '2027-01-04T17:26:16.107871Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: done, resourceVersion: '845', uid: 2e16d114-0e01-467f-ac96-b0872c103769}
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: done, resourceVersion: '842', uid: 3f461035-c952-41a5-96d8-457acb2c6e23}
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
    durationMilliseconds: 124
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment done/cart from 1 to 2 replicas; Scale Deployment done/tills from 1 to 2 replicas', status: success, time: '2027-01-04T17:26:16.107871Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:16.814883Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/cart, tills @ done, 124 ms', status: success, time: '2027-01-04T17:26:16.953316Z', title: Executed, type: exec}
  uid: 526f6959-d7d0-4fc2-92ff-7f405464f2d8
  workloads:
  - baseline:
      at: '2027-01-04T17:26:16.827928Z'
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
    - {at: '2027-01-04T17:26:16.931798Z', ready: 2}
  - baseline:
      at: '2027-01-04T17:26:16.827928Z'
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
    - {at: '2027-01-04T17:26:16.927359Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: 578f4da8-1036-43be-9b9c-b7b8758f19ab}
  creationTimestamp: '2027-01-04T17:26:19Z'
  generation: 1
  name: undo
  namespace: done
  uid: 578f4da8-1036-43be-9b9c-b7b8758f19ab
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
  approvedAt: '2027-01-04T17:26:19.559399Z'
  attempts:
  - {finishedAt: '2027-01-04T17:26:19.741397Z', startedAt: '2027-01-04T17:26:19.584022Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:19.497007Z', message: Scale Deployment done/web from 2 to 1 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:19.559399Z', message: Approved automatically (undoAlone of done-undo-alone)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:19.743247Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:26:19.743247Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:26:19.743247Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:26:19.784406Z', message: 'ConfigMap countersign-system/countersign-knowledge-00, key 578f4da8-1036-43be-9b9c-b7b8758f19ab', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:26:19.752068Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:26:19.743682Z', state: Skipped}
    undo: {message: Request undone was marked as undone., since: '2027-01-04T17:26:19.784406Z', state: Done}
  knowledge: {entry: 578f4da8-1036-43be-9b9c-b7b8758f19ab, location: 'ConfigMap countersign-system/countersign-knowledge-00, key 578f4da8-1036-43be-9b9c-b7b8758f19ab', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:26:19.743247Z'}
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
    digest: sha256:7d2a794c591ea5760da5da6d3d5327487257334fc4bb914b152aee1f4b3d5f84
    plannedAt: '2027-01-04T17:26:19.497007Z'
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
      reachesNode: false
      serverWarnings: []
      state: 2 of 2 replicas are ready.
      summary: Scale Deployment done/web from 2 to 1 replicas
      target: {apiVersion: apps/v1, executed: eb801cac-130c-452f-9fd6-1150fc748094, kind: Deployment, name: web, namespace: done, resourceVersion: '873', uid: 57c17b7e-ccce-4c5e-af67-dd303b3360fc}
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
    durationMilliseconds: 157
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
  - {actor: alice, actorRole: requester, description: Undoes done/undone., status: success, time: '2027-01-04T17:26:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 2 to 1 replicas, status: success, time: '2027-01-04T17:26:19.497007Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: undoAlone of done-undo-alone., status: success, time: '2027-01-04T17:26:19.559399Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 157 ms', status: success, time: '2027-01-04T17:26:19.743247Z', title: Executed, type: exec}
  uid: 578f4da8-1036-43be-9b9c-b7b8758f19ab
  undo:
    scale: {replicas: 2}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneOperation: Scale
  workloads:
  - baseline:
      at: '2027-01-04T17:26:19.594207Z'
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
    - {at: '2027-01-04T17:26:19.679718Z', ready: 1}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:26:14Z', generation: 2, name: undone, namespace: done, uid: eb801cac-130c-452f-9fd6-1150fc748094}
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
    plan: sha256:4af7ce06a5339d41fd2d65f5765bf0f43ebd5db97a77b790d7d7c6ad5a8a17ee
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:26:15.156693Z'
  attempts:
  - {finishedAt: '2027-01-04T17:26:15.292479Z', startedAt: '2027-01-04T17:26:15.170784Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:14.428529Z', message: Scale Deployment done/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:15.156693Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:15.294418Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:26:15.294418Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:26:15.294418Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:26:19.799588Z', message: 'ConfigMap countersign-system/countersign-knowledge-13, key eb801cac-130c-452f-9fd6-1150fc748094', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:26:19.799588Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:26:15.294850Z', state: Skipped}
  knowledge: {entry: eb801cac-130c-452f-9fd6-1150fc748094, location: 'ConfigMap countersign-system/countersign-knowledge-13, key eb801cac-130c-452f-9fd6-1150fc748094', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Undone, health: Unknown, observedAt: '2027-01-04T17:26:19.743247Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:4af7ce06a5339d41fd2d65f5765bf0f43ebd5db97a77b790d7d7c6ad5a8a17ee
    plannedAt: '2027-01-04T17:26:14.428529Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment done/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: done, resourceVersion: '844', uid: 57c17b7e-ccce-4c5e-af67-dd303b3360fc}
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
    durationMilliseconds: 122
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment done/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:14.428529Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:15.156693Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ done, 122 ms', status: success, time: '2027-01-04T17:26:15.294418Z', title: Executed, type: exec}
  uid: eb801cac-130c-452f-9fd6-1150fc748094
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: web, namespace: done}
    type: Scale
  undoneBy: undo
  undoneSteps:
  - {at: '2027-01-04T17:26:19.743247Z', by: undo, step: 0}
  workloads:
  - baseline:
      at: '2027-01-04T17:26:15.171897Z'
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
    - {at: '2027-01-04T17:26:15.228155Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:26:21Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: open
  uid: 2a07b057-c332-4390-ada5-cf9d7ee21e47
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:21Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: open
  uid: 1f558835-e0f5-4c27-9af9-cdbd5796cbad
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:21Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: open
  uid: f880601e-5cd7-4bcd-9608-84835a424044
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: open}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-approver-critical, namespace: open, uid: 4d850a1d-951b-4194-aa28-bc3e1c44bbc7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-approver-high, namespace: open, uid: a6c7c0b9-8343-4f0d-b9bc-ba01477a12f2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-approver-low, namespace: open, uid: c9d83e1e-0cf7-4559-b904-4b5a64ea7392}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-approver-medium, namespace: open, uid: f436270e-54a6-4ae3-8cc3-838e82b99e2d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-gitops-signer, namespace: open, uid: 5c107da9-b655-4587-be10-70abfa7298e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-proposer, namespace: open, uid: 5f23c6b4-326c-4ebe-b1a4-22fae18ee861}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-countersign-viewer, namespace: open, uid: 506e13fd-453b-4b46-9473-ee9b81835321}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:20Z', name: test-users-view, namespace: open, uid: 48612088-60ce-4c7e-92ae-f07b15075d5b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: open
  uid: ca38498a-c543-4833-8e1d-8a7ab64aa3bf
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: day}
  name: day
  namespace: open
  uid: f471f42e-d48a-4bb0-8c49-669292a4112c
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "day-6b7997d974" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: night}
  name: night
  namespace: open
  uid: 5ade30ed-89d9-44fa-aed0-e9aecf6aa1f4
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "night-7bbd65cc5d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: search}
  name: search
  namespace: open
  uid: 4a5b0d88-6377-4279-b674-b8de732c3aff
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "search-75b884b9d8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: stock}
  name: stock
  namespace: open
  uid: 56e14eb9-a585-41bf-bf84-9d3044a64098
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "stock-59fc764c78" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: tills}
  name: tills
  namespace: open
  uid: a46cb265-07e5-482f-b3db-1e041b941bf7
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "tills-94d9747d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:26:20Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: open
  uid: 4c38b4c9-f2ed-432e-a59a-22bb0f872845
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
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:20Z', lastUpdateTime: '2027-01-04T17:26:20Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:26:23Z'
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
    time: '2027-01-04T17:26:24Z'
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
    time: '2027-01-04T17:26:23Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:24Z'
  name: half-approved
  namespace: open
  uid: d9265580-2d63-48bf-9386-df572f3efd39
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
    plan: sha256:0ebc82f72e48ba77fc5d97bc910660d426c66c20fe1e1ace0472b944960ff4f5
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:23.749959Z', message: Restart Deployment open/web (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:23.749959Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:0ebc82f72e48ba77fc5d97bc910660d426c66c20fe1e1ace0472b944960ff4f5
    plannedAt: '2027-01-04T17:26:23.749959Z'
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
      reachesNode: false
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment open/web (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: open, resourceVersion: '1066', uid: 4c38b4c9-f2ed-432e-a59a-22bb0f872845}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:23.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Restart Deployment open/web (1 pod), status: success, time: '2027-01-04T17:26:23.749959Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:24.486856Z'
    title: Approvals 1/2
    type: sign
  uid: d9265580-2d63-48bf-9386-df572f3efd39
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:26:25Z'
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
    time: '2027-01-04T17:26:26Z'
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
    time: '2027-01-04T17:26:25Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:26Z'
  name: half-approved-several
  namespace: open
  uid: 8995599e-74d4-4f8e-a833-d6c05b8d1d3a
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
    plan: sha256:66b730dc0e673a696bf056c8a21265ac35b15e9153d2023a01c956b72197628b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:25.274951Z', message: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:25.274951Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:66b730dc0e673a696bf056c8a21265ac35b15e9153d2023a01c956b72197628b
    plannedAt: '2027-01-04T17:26:25.274951Z'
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
      reachesNode: false
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/cart from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: cart, namespace: open, resourceVersion: '1084', uid: ca38498a-c543-4833-8e1d-8a7ab64aa3bf}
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
      reachesNode: false
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/tills from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: tills, namespace: open, resourceVersion: '1075', uid: a46cb265-07e5-482f-b3db-1e041b941bf7}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment open/cart from 1 to 2 replicas; Scale Deployment open/tills from 1 to 2 replicas', status: success, time: '2027-01-04T17:26:25.274951Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:26.026370Z'
    title: Approvals 1/2
    type: sign
  uid: 8995599e-74d4-4f8e-a833-d6c05b8d1d3a
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:26:27Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:27Z'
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
    time: '2027-01-04T17:26:27Z'
  name: long
  namespace: open
  uid: ed99d50e-470c-470e-9aea-fd3eac297fcc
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
  - {lastTransitionTime: '2027-01-04T17:26:27.587546Z', message: Set BANNER in all containers of Deployment open/search (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:27.587546Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:022f6bfb1ecffaaa3cc349da72d8de98753b6260d00f3bc702fcc73a4599280b
    plannedAt: '2027-01-04T17:26:27.587546Z'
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
      reachesNode: false
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Set BANNER in all containers of Deployment open/search (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: search, namespace: open, resourceVersion: '1092', uid: 4a5b0d88-6377-4279-b674-b8de732c3aff}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set BANNER in all containers of Deployment open/search (1 pod), status: success, time: '2027-01-04T17:26:27.587546Z', title: Planned, type: plan}
  uid: ed99d50e-470c-470e-9aea-fd3eac297fcc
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
  creationTimestamp: '2027-01-04T17:26:26Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:26Z'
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
    time: '2027-01-04T17:26:26Z'
  name: unsigned
  namespace: open
  uid: af7292df-0342-4255-8d12-a703ee1a01f5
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
  - {lastTransitionTime: '2027-01-04T17:26:26.797726Z', message: Scale Deployment open/stock from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:26.797726Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:5ff9ef5ef17c04aa672f22eb3cf581dc39a4f1683bc2787f3fffcf25c2e9ae54
    plannedAt: '2027-01-04T17:26:26.797726Z'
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
      reachesNode: false
      serverWarnings: ['would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "main" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "main" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "main" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "main" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")']
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment open/stock from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: stock, namespace: open, resourceVersion: '1093', uid: 56e14eb9-a585-41bf-bf84-9d3044a64098}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:26.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment open/stock from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:26.797726Z', title: Planned, type: plan}
  uid: af7292df-0342-4255-8d12-a703ee1a01f5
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
  creationTimestamp: '2027-01-04T17:26:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: protected
  uid: 8bf651be-40bd-4646-818f-47efe365409c
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: protected
  uid: c99134dd-5915-48c6-bb88-bc79cca968b4
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:28Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: protected
  uid: 49b0136c-ca22-445f-b9a9-d23da7e67331
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: protected}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: other-edits, namespace: protected, uid: 1437be09-0f12-4588-805c-3e809c901031}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: other, namespace: programs}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-approver-critical, namespace: protected, uid: df33b9c3-3271-46da-b143-497ff7fb8dcf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-approver-high, namespace: protected, uid: abea249a-e0ef-4630-91c0-57b60eccdad8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-approver-low, namespace: protected, uid: 4313c76e-3cd1-4c3d-b91c-e1b3390371cc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-approver-medium, namespace: protected, uid: 0d8e12c7-6d40-4e4e-a628-635a2ae8e372}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-gitops-signer, namespace: protected, uid: f8c9ae93-d016-4214-87e3-e6b3be90dd7b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-proposer, namespace: protected, uid: ce4ccd7f-1ace-424f-a7c6-0b376215eefc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-countersign-viewer, namespace: protected, uid: 665764cd-833e-40a4-b139-e116f94c9821}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:27Z', name: test-users-view, namespace: protected, uid: 889674f7-386a-40de-aa43-8662fd6667f7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: writer-edits, namespace: protected, uid: 8afdfe93-2eb3-4a51-8884-86a18f8245e5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects:
- {kind: ServiceAccount, name: writer, namespace: programs}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:27Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: protected
  uid: e195f660-c919-44dc-910e-ef8fe6d7e804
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
  - {lastTransitionTime: '2027-01-04T17:26:27Z', lastUpdateTime: '2027-01-04T17:26:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:27Z', lastUpdateTime: '2027-01-04T17:26:27Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:26:31Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:26:31Z'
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
    time: '2027-01-04T17:26:31Z'
  name: unsigned
  namespace: protected
  uid: de15b804-6832-4119-a46b-175485f7c35f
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
  - {lastTransitionTime: '2027-01-04T17:26:31.958233Z', message: Scale Deployment protected/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:31.958233Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:57b3232a6c08adf55aa1df57d8309034284dd92ab7c2c2f22ff8e833c81fa60b
    plannedAt: '2027-01-04T17:26:31.958233Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment protected/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: protected, resourceVersion: '1152', uid: e195f660-c919-44dc-910e-ef8fe6d7e804}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment protected/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:26:31.958233Z', title: Planned, type: plan}
  uid: de15b804-6832-4119-a46b-175485f7c35f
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
  creationTimestamp: '2027-01-04T17:26:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: warned
  uid: a44f80c7-82b1-4779-b37f-557f1087dcc0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: warned
  uid: 722b3b94-d9be-4690-a005-8233b92f7e98
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:29Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: warned
  uid: 0a4937d4-ec66-4282-9369-332b9c38cb20
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: warned}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-approver-critical, namespace: warned, uid: 7ae59e3c-595e-4c71-a2dc-c1c350542a14}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-approver-high, namespace: warned, uid: 5c9cc3f8-4c7d-43ad-a1f7-71ca2d45b16a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-approver-low, namespace: warned, uid: 5b992e4e-d1a2-4793-9059-9941dd2f439f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-approver-medium, namespace: warned, uid: 2d470580-6e45-42b9-8a45-3ac0874d02eb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-gitops-signer, namespace: warned, uid: f063d572-2eff-4976-980a-2e1e2101b37f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-proposer, namespace: warned, uid: 3c3a0320-4a33-47ab-b8ae-230f53a7b1df}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-countersign-viewer, namespace: warned, uid: 52812c8d-e730-4731-aebf-7f030269233b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:28Z', name: test-users-view, namespace: warned, uid: cfe9061e-54ee-4cf4-b250-a35282e9da97}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:28Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: warned
  uid: e2097f1c-72c7-42b0-9e07-b1bc8a2ea268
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
  - {lastTransitionTime: '2027-01-04T17:26:28Z', lastUpdateTime: '2027-01-04T17:26:28Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:28Z', lastUpdateTime: '2027-01-04T17:26:28Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: other, namespace: programs, uid: 01ac6a56-1a74-44f8-8843-d52ce64b9a05}
---
apiVersion: v1
kind: ServiceAccount
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: writer, namespace: programs, uid: 42745ae8-58fe-47c0-95a7-351b2495fd99}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-approver-critical, namespace: programs, uid: b0046b61-7650-4255-9aa7-22a6d6315542}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-approver-high, namespace: programs, uid: e8c99ca6-046d-44ce-9c99-6493610a9b2f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-approver-low, namespace: programs, uid: 24af9511-5cd1-41a0-845c-9f59b58fd67e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-approver-medium, namespace: programs, uid: f670353d-80eb-43d9-922a-20726c8f9aaf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-gitops-signer, namespace: programs, uid: 69ed1ead-8af3-4084-aca6-7e18a35011c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-proposer, namespace: programs, uid: 086075b6-de34-42db-b1ff-426762d46f1a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-countersign-viewer, namespace: programs, uid: 156d0364-95fe-453a-b4f7-1482ee5acf09}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:29Z', name: test-users-view, namespace: programs, uid: f43f58e1-e8c9-4785-a0b6-15dcb2d2ab6e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:29:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: moving
  uid: e37f2472-630f-477b-a472-61748a7a2506
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: moving
  uid: 7faca49d-231c-447b-bd5b-4da6941e6a3c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: moving
  uid: 5fc47720-a221-44b1-8666-6f427214b226
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: moving}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-approver-critical, namespace: moving, uid: 8239cb16-d20f-4d0a-8c43-599ef1c2a7c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-approver-high, namespace: moving, uid: 883830c1-38b0-4dde-8e07-4fa97dd7f7bf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-approver-low, namespace: moving, uid: 7e70b7b6-802c-459d-8249-0be0c4579eb1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-approver-medium, namespace: moving, uid: 5498ec95-bf77-4b87-93c5-f7488ab84096}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-gitops-signer, namespace: moving, uid: 6d6be1c1-31d5-4799-bf36-90fbdaf7398a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-proposer, namespace: moving, uid: 5960d0bd-7c35-48a1-935c-c0d8519816a0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-countersign-viewer, namespace: moving, uid: 6a1b0a8b-0a1c-479e-b7e6-c80a4f7a3c7b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:39Z', name: test-users-view, namespace: moving, uid: b9505e52-d40f-421b-a8a6-52b2f2ed0998}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 5bf578db-d8f7-45c7-a72b-f65a00b193d3, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 2
  labels: {app: changed}
  name: changed
  namespace: moving
  uid: 812921d2-c45f-4796-adb9-530033ced1f6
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "changed-5796c78496" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:30:49Z', lastUpdateTime: '2027-01-04T17:30:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 1
  labels: {app: claimed}
  name: claimed
  namespace: moving
  uid: a041ad71-8485-4735-9e70-192fdaa13463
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "claimed-979db76b5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 3a439e87-8fee-4fb5-81ef-0f7838061663, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 2
  labels: {app: executing}
  name: executing
  namespace: moving
  uid: f4c21940-c1bd-4b87-8cb2-ab34a915ac81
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "executing-7c474487bd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:31:20Z', lastUpdateTime: '2027-01-04T17:31:20Z', message: Deployment does not have minimum availability., reason: MinimumReplicasUnavailable, status: 'False', type: Available}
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
  annotations: {countersign.dev/executed: 1968e1bb-98ac-4a8e-8a1f-d93ff6fffcd6, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: moving
  uid: 70347632-8838-4eb9-a36f-6d76c2dd63f1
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:30:18Z', lastUpdateTime: '2027-01-04T17:30:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 1
  labels: {app: retrying}
  name: retrying
  namespace: moving
  uid: 6ef050df-6725-4bf9-a61a-4fbf7acb4bc2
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "retrying-5d5cc48fc4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 1
  labels: {app: second}
  name: second
  namespace: moving
  uid: 6175f81e-94ea-4a28-a2e2-c8d9e14f29c1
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "second-845db44fb8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ba9ce7a8-9e62-440e-a177-bfe344386ffc, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:39Z'
  generation: 2
  labels: {app: unrecorded}
  name: unrecorded
  namespace: moving
  uid: 768454ca-c727-4235-bb2e-00cb664da83e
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
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: ReplicaSet "unrecorded-65f75f59c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:47Z', lastUpdateTime: '2027-01-04T17:29:47Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:46Z'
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
    time: '2027-01-04T17:30:18Z'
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
    time: '2027-01-04T17:29:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:30:18Z'
  name: between
  namespace: moving
  uid: 1968e1bb-98ac-4a8e-8a1f-d93ff6fffcd6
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
    plan: sha256:2fb364bac45158d678a73f31d278963a2fd5d4eca4de92a5e726c19e113ce4f0
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:30:18.696351Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:46.397295Z', message: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:30:18.696351Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:2fb364bac45158d678a73f31d278963a2fd5d4eca4de92a5e726c19e113ce4f0
    plannedAt: '2027-01-04T17:29:46.397295Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: moving, resourceVersion: '4079', uid: 70347632-8838-4eb9-a36f-6d76c2dd63f1}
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/second from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: second, namespace: moving, resourceVersion: '4081', uid: 6175f81e-94ea-4a28-a2e2-c8d9e14f29c1}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 objects: Scale Deployment moving/first from 1 to 2 replicas; Scale Deployment moving/second from 1 to 2 replicas', status: success, time: '2027-01-04T17:29:46.397295Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:30:18.696351Z'
    title: Approved
    type: sign
  uid: 1968e1bb-98ac-4a8e-8a1f-d93ff6fffcd6
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:43Z'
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
    time: '2027-01-04T17:30:49Z'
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
    time: '2027-01-04T17:29:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:30:49Z'
  name: changed
  namespace: moving
  uid: 5bf578db-d8f7-45c7-a72b-f65a00b193d3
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
    plan: sha256:d1e1caa050a13aeac48b9f033a726779ff800deb3c9ee5e9b28b9d772e182f10
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:30:49.364323Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:43.010421Z', message: Scale Deployment moving/changed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:30:49.364323Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:d1e1caa050a13aeac48b9f033a726779ff800deb3c9ee5e9b28b9d772e182f10
    plannedAt: '2027-01-04T17:29:43.010421Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/changed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: changed, namespace: moving, resourceVersion: '4067', uid: 812921d2-c45f-4796-adb9-530033ced1f6}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/changed from 1 to 2 replicas, status: success, time: '2027-01-04T17:29:43.010421Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:30:49.364323Z'
    title: Approved
    type: sign
  uid: 5bf578db-d8f7-45c7-a72b-f65a00b193d3
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: changed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:42Z'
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
    time: '2027-01-04T17:29:48Z'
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
    time: '2027-01-04T17:29:42Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:48Z'
  name: claimed
  namespace: moving
  uid: 0670af25-cc8e-43f8-910e-4c481bf80e1b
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
    plan: sha256:e3f2a29174556d0478a843ddb6f07d568b6c7cc17d4fdd00d4b6ec7ee5ce5d33
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:29:48.017206Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:42.185558Z', message: Scale Deployment moving/claimed from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:48.017206Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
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
    digest: sha256:e3f2a29174556d0478a843ddb6f07d568b6c7cc17d4fdd00d4b6ec7ee5ce5d33
    plannedAt: '2027-01-04T17:29:42.185558Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/claimed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: claimed, namespace: moving, resourceVersion: '4075', uid: a041ad71-8485-4735-9e70-192fdaa13463}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:42.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/claimed from 1 to 2 replicas, status: success, time: '2027-01-04T17:29:42.185558Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:48.017206Z'
    title: Approved
    type: sign
  uid: 0670af25-cc8e-43f8-910e-4c481bf80e1b
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: claimed, namespace: moving}
    type: Scale
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:43Z'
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
    time: '2027-01-04T17:31:20Z'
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
    time: '2027-01-04T17:29:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:31:22Z'
  name: executing
  namespace: moving
  uid: 3a439e87-8fee-4fb5-81ef-0f7838061663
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
    plan: sha256:7c6833192f48c1046d76b6b01c08810a5545a9588cab1d9570c529a12bdad0f4
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:31:20.109397Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:43.846354Z', message: Scale Deployment moving/executing from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:31:20.109397Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:31:22.171950Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:31:22.171950Z', message: Applied; 1 of 2 replicas are available., observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: executing is partly down. New pods could not be scheduled. Applied; 1 of 2 replicas are available. It has no automatic rollback. To reverse it, stop it first.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Failing, observedAt: '2027-01-04T17:31:22.173994Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:7c6833192f48c1046d76b6b01c08810a5545a9588cab1d9570c529a12bdad0f4
    plannedAt: '2027-01-04T17:29:43.846354Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/executing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: executing, namespace: moving, resourceVersion: '4057', uid: f4c21940-c1bd-4b87-8cb2-ab34a915ac81}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/executing from 1 to 2 replicas, status: success, time: '2027-01-04T17:29:43.846354Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:31:20.109397Z'
    title: Approved
    type: sign
  uid: 3a439e87-8fee-4fb5-81ef-0f7838061663
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: executing, namespace: moving}
    type: Scale
  waitingSince: '2027-01-04T17:31:20.169423Z'
  workloads:
  - baseline:
      at: '2027-01-04T17:31:20.146734Z'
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
    trouble: Pod executing-7c474487bd-58jt2 is failing (Unschedulable).
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:45Z'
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
    time: '2027-01-04T17:31:22Z'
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
    time: '2027-01-04T17:29:45Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:31:22Z'
  name: retrying
  namespace: moving
  uid: d5b6713f-84c5-4765-b31d-ced633f79120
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
    plan: sha256:6a3fc940b8ff75a7db952cf544d5e395083070697d20366f24634f52062b7ed1
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:31:22.819741Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-04T17:31:22.861920Z', startedAt: '2027-01-04T17:31:22.830406Z', transient: true}
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:45.551205Z', message: Scale Deployment moving/retrying from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:31:22.819741Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:31:22.862030Z', message: 'Retry 1/2 in 30 s: injected', observedGeneration: 2, reason: Retrying, status: Unknown, type: Executed}
  message: 'Retry 1/2 in 30 s: injected'
  missingSignatures: []
  nextAttemptAt: '2027-01-04T17:31:52.862030Z'
  operation: Scale
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:31:22.862281Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6a3fc940b8ff75a7db952cf544d5e395083070697d20366f24634f52062b7ed1
    plannedAt: '2027-01-04T17:29:45.551205Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/retrying from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: retrying, namespace: moving, resourceVersion: '4080', uid: 6ef050df-6725-4bf9-a61a-4fbf7acb4bc2}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:45.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/retrying from 1 to 2 replicas, status: success, time: '2027-01-04T17:29:45.551205Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:31:22.819741Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Retry 1/2 in 30 s: injected', status: warning, time: '2027-01-04T17:31:22.862030Z', title: Retry 1/2, type: exec}
  uid: d5b6713f-84c5-4765-b31d-ced633f79120
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: retrying, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-04T17:31:22.839994Z'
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
metadata: {creationTimestamp: '2027-01-04T17:29:44Z', generation: 2, name: unrecorded, namespace: moving, uid: ba9ce7a8-9e62-440e-a177-bfe344386ffc}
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
    plan: sha256:e519b3d58bcc8c093d9f6bd2b52a041578ef12899805fd1aad0e69dcaedc871e
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:29:47.159338Z'
  attempts:
  - {finishedAt: '2027-01-04T17:29:47.286146Z', startedAt: '2027-01-04T17:29:47.172529Z'}
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:44.694375Z', message: Scale Deployment moving/unrecorded from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:47.159338Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:47.287992Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:47.287992Z', message: unrecorded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:29:47.287992Z', message: unrecorded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:29:47.288454Z', message: The knowledge entry could not be written. The operator keeps retrying., observedGeneration: 2, reason: StoreUnavailable, status: 'False', type: Recorded}
  effects:
    knowledge: {message: injected, since: '2027-01-04T17:29:47.288454Z', state: Pending}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:29:47.288454Z', state: Skipped}
  message: unrecorded is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:29:47.287992Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:e519b3d58bcc8c093d9f6bd2b52a041578ef12899805fd1aad0e69dcaedc871e
    plannedAt: '2027-01-04T17:29:44.694375Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment moving/unrecorded from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: unrecorded, namespace: moving, resourceVersion: '4055', uid: 768454ca-c727-4235-bb2e-00cb664da83e}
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
    durationMilliseconds: 114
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment moving/unrecorded from 1 to 2 replicas, status: success, time: '2027-01-04T17:29:44.694375Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:47.159338Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/unrecorded @ moving, 114 ms', status: success, time: '2027-01-04T17:29:47.287992Z', title: Executed, type: exec}
  uid: ba9ce7a8-9e62-440e-a177-bfe344386ffc
  undo:
    scale: {replicas: 1}
    target: {kind: Deployment, name: unrecorded, namespace: moving}
    type: Scale
  workloads:
  - baseline:
      at: '2027-01-04T17:29:47.174123Z'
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
    - {at: '2027-01-04T17:29:47.231034Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:26:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: configmap
  uid: d875b2b2-3a8d-43c3-84f0-553553c651a0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: configmap
  uid: 901791db-07cf-4090-8a97-6c629c59d73c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: configmap
  uid: 769a8b94-90d7-426e-9e27-261131fd7398
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: configmap}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-approver-critical, namespace: configmap, uid: 8731b163-026d-44f3-b880-767aa5d6901b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-approver-high, namespace: configmap, uid: 8fef7366-b1ec-4a1b-a149-3fde31f2891a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-approver-low, namespace: configmap, uid: 17f3faf2-9d0e-4ba8-98b9-af70cf82fba9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-approver-medium, namespace: configmap, uid: 8f19fff1-609e-4f9d-a661-900cf95eede3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-gitops-signer, namespace: configmap, uid: 4717cc23-6449-4f21-a7bd-879be0cfe9d3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-proposer, namespace: configmap, uid: c4a7c0db-bef0-49b5-a6b1-1f3d56e49d12}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-countersign-viewer, namespace: configmap, uid: 735ea2b8-56aa-489a-b77e-23cad52c7ebe}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:01Z', name: test-users-view, namespace: configmap, uid: c436ca56-7cd5-461c-a926-6e45090ad8c4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:01Z'
  generation: 1
  labels: {app: cart}
  name: cart
  namespace: configmap
  uid: 4c91df6f-a261-4c73-8799-e5cc3d8939ff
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
  - {lastTransitionTime: '2027-01-04T17:26:01Z', lastUpdateTime: '2027-01-04T17:26:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:01Z', lastUpdateTime: '2027-01-04T17:26:01Z', message: ReplicaSet "cart-5b57b9898b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 66deacbd-e450-465b-b364-3b2d5882e8db, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-04T17:26:01Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: configmap
  uid: 3b9780da-b7ee-4793-9918-c9f23a32b9dc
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-04T17:26:04.481224Z'}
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
  - {lastTransitionTime: '2027-01-04T17:26:01Z', lastUpdateTime: '2027-01-04T17:26:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:01Z', lastUpdateTime: '2027-01-04T17:26:04Z', message: ReplicaSet "web-68f495c6db" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: Incident
metadata:
  annotations: {countersign.dev/original: 660af810-f3bd-413e-8fc6-2e276ccc2da0}
  creationTimestamp: '2027-01-04T17:26:02Z'
  generation: 1
  name: inc-1
  namespace: configmap
  uid: 660af810-f3bd-413e-8fc6-2e276ccc2da0
spec:
  alertCategory: memory
  closed: false
  signals:
  - labels: {alertname: KubePodOOMKilled, container: web}
  summary: 'web 記憶體不足.

    It began at noon.'
status:
  anomaly: {autoExecuted: 0, countedAt: '2027-01-04T17:26:02.989366Z', humanApproved: 0, key: KubePodOOMKilled/9ea1363f15d4, lastDay: 1, lastHour: 1, lastWeek: 1}
  dispositions:
  - {at: '2027-01-04T17:26:04.655154Z', disposition: human_approved, request: repair, uid: 66deacbd-e450-465b-b364-3b2d5882e8db}
  knowledge: {entry: 660af810-f3bd-413e-8fc6-2e276ccc2da0, location: 'ConfigMap countersign-system/countersign-knowledge-28, key 660af810-f3bd-413e-8fc6-2e276ccc2da0', store: configmap}
  outcome: {effectivenessScore: 4, executionSuccess: true, learningNotes: kubectl rollout restart deployment/web}
  phase: Resolved
  resolvedAt: '2027-01-04T17:26:04.655154Z'
  scoreAtRepair: 0
  uid: 660af810-f3bd-413e-8fc6-2e276ccc2da0
---
apiVersion: countersign.dev/v1alpha1
kind: Playbook
metadata: {creationTimestamp: '2027-01-04T17:26:04Z', generation: 1, name: kube-pod-oom-killed-restart-rollout-d5a02bf22c, namespace: configmap, uid: 653cb06e-d8a1-44a7-ad4b-7fc60882a9f3}
spec:
  category: memory
  description: 'web 記憶體不足.

    It began at noon.


    Memory grows. 記憶體不足.


    Created from Incident inc-1 and ApprovalRequest repair on 2027-01-04.'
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
  lastUsed: '2027-01-04T17:26:04.615906Z'
  outcomes:
  - {at: '2027-01-04T17:26:04.615906Z', success: true, uid: 66deacbd-e450-465b-b364-3b2d5882e8db}
  successes: 1
  trust: 0.2065
  uid: 653cb06e-d8a1-44a7-ad4b-7fc60882a9f3
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:29:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: steps
  uid: 306181e6-7a7e-451f-b6e9-9cfdeea9b4a1
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: steps
  uid: 888ac491-2178-4b3d-8de4-e72ba8b693b1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:22Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: steps
  uid: ede0701c-e399-4621-9bba-c3ba6439222e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: steps}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-approver-critical, namespace: steps, uid: 55b3a42f-3dc2-4b7a-8653-4fe4c17fd0df}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-approver-high, namespace: steps, uid: f5cee323-e16d-4804-b3dd-1803dddfc1a9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-approver-low, namespace: steps, uid: f2e2be66-61b6-44fc-aaa3-fc72cf2cca07}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-approver-medium, namespace: steps, uid: e86c13fe-64b1-4667-af17-0d334b2144fd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-gitops-signer, namespace: steps, uid: a2ad3585-644e-4cfe-9201-45a089b249a6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-proposer, namespace: steps, uid: c51db6c8-7d3b-4524-9f38-20cd008b6f26}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-countersign-viewer, namespace: steps, uid: c0d5dfc1-c24b-4db5-a06d-b5bedc9cc475}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:21Z', name: test-users-view, namespace: steps, uid: f7634bd5-51d1-41a5-afe5-bb1a8bd2fd9e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 618af38c-78df-4400-869e-d69a0cb1c933.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: after-2-1}
  name: after-2-1
  namespace: steps
  uid: ba7cafeb-ab51-4305-ba1f-b24447d9b369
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "after-2-1-58cdc7c475" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:33Z', lastUpdateTime: '2027-01-04T17:29:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 618af38c-78df-4400-869e-d69a0cb1c933.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: after-2-2}
  name: after-2-2
  namespace: steps
  uid: c3b08366-a158-4e77-8506-828979d4cfa7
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "after-2-2-65cc4759c8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:33Z', lastUpdateTime: '2027-01-04T17:29:33Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: after-2-3}
  name: after-2-3
  namespace: steps
  uid: ad36aeb1-cfe5-4aec-a391-ef38141a609f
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "after-2-3-77c9b96b7c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 818a5a66-5d9e-4447-b0ac-051bb4a91664.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 3
  labels: {app: after-back-1}
  name: after-back-1
  namespace: steps
  uid: 13f046fa-7a60-4341-8668-2984bcd645b8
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "after-back-1-68c49fcb4d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:37Z', lastUpdateTime: '2027-01-04T17:29:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 818a5a66-5d9e-4447-b0ac-051bb4a91664.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 3
  labels: {app: after-back-2}
  name: after-back-2
  namespace: steps
  uid: 6505cff5-597f-4115-af8e-fabda775c0d9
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "after-back-2-bdd795df7" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:37Z', lastUpdateTime: '2027-01-04T17:29:37Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: after-back-3}
  name: after-back-3
  namespace: steps
  uid: 1d7a236d-e496-43e6-bcfd-8bc9683f7b0f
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "after-back-3-6b7f7d755d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 03832884-0860-444d-9d60-dad4a536a6fe.64, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 3
  labels: {app: back-1}
  name: back-1
  namespace: steps
  uid: ec6a1b74-474b-4707-8263-d80345d11a68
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "back-1-549b844985" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:29Z', lastUpdateTime: '2027-01-04T17:29:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 03832884-0860-444d-9d60-dad4a536a6fe.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 3
  labels: {app: back-2}
  name: back-2
  namespace: steps
  uid: 9c049ab4-1974-4773-9230-a279b5a66dc6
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "back-2-6d58fbdbdd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:29Z', lastUpdateTime: '2027-01-04T17:29:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: back-3}
  name: back-3
  namespace: steps
  uid: 34215f2e-06b9-48b7-ab08-6c9fbaf9aa32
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "back-3-7898896675" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ac2a6c5e-3ab3-4c05-866a-8662560268ec.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: before-2-1}
  name: before-2-1
  namespace: steps
  uid: 7b0f56eb-7298-4a9c-b44c-038cd02cd81f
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "before-2-1-78cbc9cbd6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:32Z', lastUpdateTime: '2027-01-04T17:29:32Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: before-2-2}
  name: before-2-2
  namespace: steps
  uid: 22c79557-712f-44b6-a540-85c7ab3bb9b6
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "before-2-2-5cccf6d687" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: before-2-3}
  name: before-2-3
  namespace: steps
  uid: f7359821-75a5-4468-b13c-cb18b7cc2655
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "before-2-3-cb6659b56" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a5e4c3dc-1e13-4a80-8084-f75c086f6558.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: before-back-1}
  name: before-back-1
  namespace: steps
  uid: f4cb4a83-94c0-4c55-a7a3-2df4e9bb0ff9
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "before-back-1-78977b5c5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:35Z', lastUpdateTime: '2027-01-04T17:29:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: a5e4c3dc-1e13-4a80-8084-f75c086f6558.63, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 3
  labels: {app: before-back-2}
  name: before-back-2
  namespace: steps
  uid: 931ea1de-8d68-4d59-8654-f1b3759f42a3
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "before-back-2-7889fcf77d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:35Z', lastUpdateTime: '2027-01-04T17:29:35Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: before-back-3}
  name: before-back-3
  namespace: steps
  uid: 865cda8d-738e-4347-b76c-fd2a32159e4b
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
  - {lastTransitionTime: '2027-01-04T17:29:22Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "before-back-3-855bb568fc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 453bb8c7-d751-4bd1-85aa-97abb5ed639d.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: observing-1}
  name: observing-1
  namespace: steps
  uid: 0aad1f5c-e3b2-4757-8e30-e093547cc875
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "observing-1-d97bc4d49" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 453bb8c7-d751-4bd1-85aa-97abb5ed639d.1, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: observing-2}
  name: observing-2
  namespace: steps
  uid: 2718095b-f721-4113-98dc-ffddbd1785f7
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "observing-2-6b79f5b964" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 453bb8c7-d751-4bd1-85aa-97abb5ed639d.2, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 2
  labels: {app: observing-3}
  name: observing-3
  namespace: steps
  uid: 36141898-fe8a-450c-bd13-f9899f5da0d4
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:22Z', message: ReplicaSet "observing-3-5844f47b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:39Z', lastUpdateTime: '2027-01-04T17:29:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: steps
  uid: 7482e3db-6758-490d-8703-ab74e155c3ae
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: steps
  uid: 4889913b-59f7-48e3-a8e0-f39f5c741a7d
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:29:21Z'
  generation: 1
  labels: {app: pending-3}
  name: pending-3
  namespace: steps
  uid: 1dd6083f-6228-41d4-ac1c-566497f88821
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "pending-3-84b545d98c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:32Z'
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
    time: '2027-01-04T17:29:33Z'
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
    time: '2027-01-04T17:29:32Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:33Z'
  name: after-2
  namespace: steps
  uid: 618af38c-78df-4400-869e-d69a0cb1c933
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
    plan: sha256:65e3dec56e9f19ec10a752d584375fa301dda9ab39dd5c6537d96e1cd9f90381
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
  approvedAt: '2027-01-04T17:29:33.698967Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:32.945975Z', message: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:33.698967Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:33.774333Z', message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/after-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:29:33.848362Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:65e3dec56e9f19ec10a752d584375fa301dda9ab39dd5c6537d96e1cd9f90381
    plannedAt: '2027-01-04T17:29:32.945975Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-1, namespace: steps, resourceVersion: '3496', uid: ba7cafeb-ab51-4305-ba1f-b24447d9b369}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-2, namespace: steps, resourceVersion: '3530', uid: c3b08366-a158-4e77-8506-828979d4cfa7}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-2-3, namespace: steps, resourceVersion: '3582', uid: ad36aeb1-cfe5-4aec-a391-ef38141a609f}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:33.774284Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:33.842564Z'}
    - {startedAt: '2027-01-04T17:29:33.848239Z', state: Started, step: 1}
    urlChecks: []
    writer: 4c4aec4e7ba01fff
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-2-1, after-2-2, after-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:32.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-2-1 from 1 to 2 replicas; Scale Deployment steps/after-2-2 from 1 to 2 replicas; Scale Deployment steps/after-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:32.945975Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:33.698967Z'
    title: Approved
    type: sign
  uid: 618af38c-78df-4400-869e-d69a0cb1c933
  workloads:
  - baseline:
      at: '2027-01-04T17:29:33.746574Z'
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
      at: '2027-01-04T17:29:33.746574Z'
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
      at: '2027-01-04T17:29:33.746574Z'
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
  creationTimestamp: '2027-01-04T17:29:36Z'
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
    time: '2027-01-04T17:29:37Z'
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
    time: '2027-01-04T17:29:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:37Z'
  name: after-back
  namespace: steps
  uid: 818a5a66-5d9e-4447-b0ac-051bb4a91664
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
    plan: sha256:560e37506c0fec3f194f7c0d871555e9efa6e418847b5cd127cb7f5d6e0f9ce2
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
  approvedAt: '2027-01-04T17:29:37.163574Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:36.432545Z', message: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:37.163574Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:37.238296Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/after-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:29:37.462069Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:560e37506c0fec3f194f7c0d871555e9efa6e418847b5cd127cb7f5d6e0f9ce2
    plannedAt: '2027-01-04T17:29:36.432545Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3596', uid: 13f046fa-7a60-4341-8668-2984bcd645b8}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3597', uid: 6505cff5-597f-4115-af8e-fabda775c0d9}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/after-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: after-back-3, namespace: steps, resourceVersion: '3615', uid: 1d7a236d-e496-43e6-bcfd-8bc9683f7b0f}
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
        target: {apiVersion: apps/v1, executed: 818a5a66-5d9e-4447-b0ac-051bb4a91664.1, kind: Deployment, name: after-back-2, namespace: steps, resourceVersion: '3880', uid: 6505cff5-597f-4115-af8e-fabda775c0d9}
      startedAt: '2027-01-04T17:29:37.424511Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 818a5a66-5d9e-4447-b0ac-051bb4a91664.0, kind: Deployment, name: after-back-1, namespace: steps, resourceVersion: '3862', uid: 13f046fa-7a60-4341-8668-2984bcd645b8}
      startedAt: '2027-01-04T17:29:37.461848Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:37.238250Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:37.310570Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:37.316553Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:37.373688Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-04T17:29:37.381605Z', state: Failed, step: 2}
    urlChecks: []
    writer: d6287767002b731e
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/after-back-1, after-back-2, after-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/after-back-1 from 1 to 2 replicas; Scale Deployment steps/after-back-2 from 1 to 2 replicas; Scale Deployment steps/after-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:36.432545Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:37.163574Z'
    title: Approved
    type: sign
  uid: 818a5a66-5d9e-4447-b0ac-051bb4a91664
  workloads:
  - baseline:
      at: '2027-01-04T17:29:37.213432Z'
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
    - {at: '2027-01-04T17:29:37.400461Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:37.213432Z'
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
    - {at: '2027-01-04T17:29:37.400461Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:37.213432Z'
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
metadata: {creationTimestamp: '2027-01-04T17:29:28Z', generation: 2, name: back, namespace: steps, uid: 03832884-0860-444d-9d60-dad4a536a6fe}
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
    plan: sha256:f7b337312d072a3d273506d88f7c2b5a03366e331f5227a3ce66c3a733f37dae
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
  approvedAt: '2027-01-04T17:29:29.425412Z'
  attempts:
  - {error: injected, finishedAt: '2027-01-04T17:29:30.264769Z', startedAt: '2027-01-04T17:29:29.443885Z', transient: false}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:28.677096Z', message: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:29.425412Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:30.279398Z', message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.', observedGeneration: 2, reason: Blocked, status: 'False', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:30.279398Z', message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.', observedGeneration: 2, reason: Failed, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:29:30.296328Z', message: 'ConfigMap countersign-system/countersign-knowledge-20, key 03832884-0860-444d-9d60-dad4a536a6fe', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:29:30.296328Z', state: Done}
  knowledge: {entry: 03832884-0860-444d-9d60-dad4a536a6fe, location: 'ConfigMap countersign-system/countersign-knowledge-20, key 03832884-0860-444d-9d60-dad4a536a6fe', store: configmap}
  message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.'
  missingSignatures: []
  operation: Steps
  outcome: {change: RolledBack, health: Healthy, observedAt: '2027-01-04T17:29:30.279398Z'}
  phase: Failed
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:f7b337312d072a3d273506d88f7c2b5a03366e331f5227a3ce66c3a733f37dae
    plannedAt: '2027-01-04T17:29:28.677096Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '3612', uid: ec6a1b74-474b-4707-8263-d80345d11a68}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '3621', uid: 9c049ab4-1974-4773-9230-a279b5a66dc6}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: back-3, namespace: steps, resourceVersion: '3623', uid: 34215f2e-06b9-48b7-ab08-6c9fbaf9aa32}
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
    recoveringSince: '2027-01-04T17:29:29.718712Z'
    recovery:
    - {recovered: true, workload: Deployment steps/back-1}
    - {recovered: true, workload: Deployment steps/back-2}
    rollback:
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 03832884-0860-444d-9d60-dad4a536a6fe.1, kind: Deployment, name: back-2, namespace: steps, resourceVersion: '3680', uid: 9c049ab4-1974-4773-9230-a279b5a66dc6}
      startedAt: '2027-01-04T17:29:29.659256Z'
      state: Succeeded
      step: 1
    - changed: true
      reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: 03832884-0860-444d-9d60-dad4a536a6fe.0, kind: Deployment, name: back-1, namespace: steps, resourceVersion: '3662', uid: ec6a1b74-474b-4707-8263-d80345d11a68}
      startedAt: '2027-01-04T17:29:29.688298Z'
      state: Succeeded
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:29.497025Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:29.555896Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:29.563458Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:29.616449Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-04T17:29:29.621810Z', state: Failed, step: 2}
    urlChecks: []
    writer: fccf367d09ea4e71
  requiredSignatures: 1
  result:
    cause: ActionFailed
    change: RolledBack
    changed: true
    durationMilliseconds: 821
    health: Healthy
    message: 'back-1 and 2 more are healthy. The change was rolled back. Step 3 failed. The API server rejected the change: injected. Nothing is urgent.'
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:28.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/back-1 from 1 to 2 replicas; Scale Deployment steps/back-2 from 1 to 2 replicas; Scale Deployment steps/back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:28.677096Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:29.425412Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'The API server rejected the change: injected.', status: error, time: '2027-01-04T17:29:30.279398Z', title: Failed, type: exec}
  uid: 03832884-0860-444d-9d60-dad4a536a6fe
  workloads:
  - baseline:
      at: '2027-01-04T17:29:29.475926Z'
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
    - {at: '2027-01-04T17:29:29.641629Z', ready: 2}
    - {at: '2027-01-04T17:29:29.733693Z', ready: 1}
  - baseline:
      at: '2027-01-04T17:29:29.475926Z'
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
    - {at: '2027-01-04T17:29:29.641629Z', ready: 2}
    - {at: '2027-01-04T17:29:29.733908Z', ready: 1}
  - baseline:
      at: '2027-01-04T17:29:29.475926Z'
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
  creationTimestamp: '2027-01-04T17:29:31Z'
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
    time: '2027-01-04T17:29:31Z'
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
    time: '2027-01-04T17:29:31Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:32Z'
  name: before-2
  namespace: steps
  uid: ac2a6c5e-3ab3-4c05-866a-8662560268ec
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
    plan: sha256:6ef27b1949591f30210b9bbc8f55f80dadc4e7b38a0a0cfa86fdde379afacd12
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
  approvedAt: '2027-01-04T17:29:31.920362Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:31.097617Z', message: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:31.920362Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:32.080690Z', message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 3: Scale Deployment steps/before-2-2 from 1 to 2 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:29:32.151324Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6ef27b1949591f30210b9bbc8f55f80dadc4e7b38a0a0cfa86fdde379afacd12
    plannedAt: '2027-01-04T17:29:31.097617Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-1, namespace: steps, resourceVersion: '3516', uid: 7b0f56eb-7298-4a9c-b44c-038cd02cd81f}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-2, namespace: steps, resourceVersion: '3470', uid: 22c79557-712f-44b6-a540-85c7ab3bb9b6}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-2-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-2-3, namespace: steps, resourceVersion: '3473', uid: f7359821-75a5-4468-b13c-cb18b7cc2655}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:32.080643Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:32.145327Z'}
    - {startedAt: '2027-01-04T17:29:32.151204Z', state: Started, step: 1}
    urlChecks: []
    writer: f87efaf65ff00b1c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-2-1, before-2-2, before-2-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:31.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-2-1 from 1 to 2 replicas; Scale Deployment steps/before-2-2 from 1 to 2 replicas; Scale Deployment steps/before-2-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:31.097617Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:31.920362Z'
    title: Approved
    type: sign
  uid: ac2a6c5e-3ab3-4c05-866a-8662560268ec
  workloads:
  - baseline:
      at: '2027-01-04T17:29:31.973555Z'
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
      at: '2027-01-04T17:29:31.973555Z'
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
      at: '2027-01-04T17:29:31.973555Z'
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
  creationTimestamp: '2027-01-04T17:29:34Z'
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
    time: '2027-01-04T17:29:35Z'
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
    time: '2027-01-04T17:29:34Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:35Z'
  name: before-back
  namespace: steps
  uid: a5e4c3dc-1e13-4a80-8084-f75c086f6558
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
    plan: sha256:a0cb1a57b21231ffc0c7102d3c770810dc3a39b35a08a971790d138b4f721d34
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
  approvedAt: '2027-01-04T17:29:35.403160Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:34.635457Z', message: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:35.403160Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:35.479364Z', message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Scale Deployment steps/before-back-1 from 2 to 1 replicas.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:29:35.654806Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:a0cb1a57b21231ffc0c7102d3c770810dc3a39b35a08a971790d138b4f721d34
    plannedAt: '2027-01-04T17:29:34.635457Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3608', uid: f4cb4a83-94c0-4c55-a7a3-2df4e9bb0ff9}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3589', uid: 931ea1de-8d68-4d59-8654-f1b3759f42a3}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/before-back-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: before-back-3, namespace: steps, resourceVersion: '3570', uid: 865cda8d-738e-4347-b76c-fd2a32159e4b}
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
        target: {apiVersion: apps/v1, executed: a5e4c3dc-1e13-4a80-8084-f75c086f6558.1, kind: Deployment, name: before-back-2, namespace: steps, resourceVersion: '3822', uid: 931ea1de-8d68-4d59-8654-f1b3759f42a3}
      startedAt: '2027-01-04T17:29:35.628323Z'
      state: Succeeded
      step: 1
    - reversal:
        changes:
        - {after: '1', before: '2', field: spec.replicas}
        effect: sha256:0babb88059f39bfad71d4980fea6d0efab96930a96780514cdc557ff2e99686f
        target: {apiVersion: apps/v1, executed: a5e4c3dc-1e13-4a80-8084-f75c086f6558.0, kind: Deployment, name: before-back-1, namespace: steps, resourceVersion: '3804', uid: f4cb4a83-94c0-4c55-a7a3-2df4e9bb0ff9}
      startedAt: '2027-01-04T17:29:35.654663Z'
      state: Started
      step: 0
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:35.479319Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:35.533937Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:35.539756Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:35.586009Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-04T17:29:35.591477Z', state: Failed, step: 2}
    urlChecks: []
    writer: 1512c2f82b7d6ed6
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/before-back-1, before-back-2, before-back-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:34.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/before-back-1 from 1 to 2 replicas; Scale Deployment steps/before-back-2 from 1 to 2 replicas; Scale Deployment steps/before-back-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:34.635457Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:35.403160Z'
    title: Approved
    type: sign
  uid: a5e4c3dc-1e13-4a80-8084-f75c086f6558
  workloads:
  - baseline:
      at: '2027-01-04T17:29:35.450348Z'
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
    - {at: '2027-01-04T17:29:35.612320Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:35.450348Z'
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
    - {at: '2027-01-04T17:29:35.612320Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:35.450348Z'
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
  creationTimestamp: '2027-01-04T17:29:38Z'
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
    time: '2027-01-04T17:29:38Z'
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
    time: '2027-01-04T17:29:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:30:09Z'
  name: observing
  namespace: steps
  uid: 453bb8c7-d751-4bd1-85aa-97abb5ed639d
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
    plan: sha256:f8672f16f3537845eb9b93a2c27148b852f9181c9d5d9cd6b5f89e3c7df6c8f0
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
  approvedAt: '2027-01-04T17:29:38.958183Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:38.223729Z', message: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:38.958183Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:39.208245Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:39.208245Z', message: 'Observing until 2027-01-04T17:39:39Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: observing-1 and 2 more are healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:39:39Z.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:30:09.417531Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:f8672f16f3537845eb9b93a2c27148b852f9181c9d5d9cd6b5f89e3c7df6c8f0
    plannedAt: '2027-01-04T17:29:38.223729Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-1, namespace: steps, resourceVersion: '3533', uid: 0aad1f5c-e3b2-4757-8e30-e093547cc875}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-2, namespace: steps, resourceVersion: '3590', uid: 2718095b-f721-4113-98dc-ffddbd1785f7}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/observing-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: observing-3, namespace: steps, resourceVersion: '3543', uid: 36141898-fe8a-450c-bd13-f9899f5da0d4}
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
    observedSince: '2027-01-04T17:29:39.247284Z'
    observedUntil: '2027-01-04T17:39:39.247284Z'
    podSpecs: {Deployment steps/observing-1: 884a14fd2268fb6b, Deployment steps/observing-2: 884a14fd2268fb6b, Deployment steps/observing-3: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:39.050440Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:39.115173Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:39.123566Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:39.176268Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:39.181694Z', state: Succeeded, step: 2, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:39.246407Z'}
    urlChecks: []
    writer: aa97888fc0fef6f7
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing-1, observing-2, observing-3
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/observing-1 from 1 to 2 replicas; Scale Deployment steps/observing-2 from 1 to 2 replicas; Scale Deployment steps/observing-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:38.223729Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:38.958183Z'
    title: Approved
    type: sign
  uid: 453bb8c7-d751-4bd1-85aa-97abb5ed639d
  workloads:
  - baseline:
      at: '2027-01-04T17:29:39.007030Z'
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
    - {at: '2027-01-04T17:29:39.275737Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:39.007030Z'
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
    - {at: '2027-01-04T17:29:39.275737Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:39.007030Z'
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
    - {at: '2027-01-04T17:29:39.275737Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:27Z'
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
    time: '2027-01-04T17:29:27Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:27Z'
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
    time: '2027-01-04T17:29:27Z'
  name: pending
  namespace: steps
  uid: dcda4663-f198-4c6e-b4e7-2d46d7b91e00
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
    plan: sha256:84859b563ce78e0dfe3207388b7b4bbdfc8b9b76ff7c224a34e9cb2aac2bb498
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
  - {lastTransitionTime: '2027-01-04T17:29:27.113612Z', message: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:27.113612Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:84859b563ce78e0dfe3207388b7b4bbdfc8b9b76ff7c224a34e9cb2aac2bb498
    plannedAt: '2027-01-04T17:29:27.113612Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: steps, resourceVersion: '3381', uid: 7482e3db-6758-490d-8703-ab74e155c3ae}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: steps, resourceVersion: '3424', uid: 4889913b-59f7-48e3-a8e0-f39f5c741a7d}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment steps/pending-3 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-3, namespace: steps, resourceVersion: '3447', uid: 1dd6083f-6228-41d4-ac1c-566497f88821}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:27.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment steps/pending-1 from 1 to 2 replicas; Scale Deployment steps/pending-2 from 1 to 2 replicas; Scale Deployment steps/pending-3 from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:27.113612Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:27.897506Z'
    title: Approvals 1/2
    type: sign
  uid: dcda4663-f198-4c6e-b4e7-2d46d7b91e00
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:26:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held
  uid: d8f7be2b-124e-47ff-9c37-8c62a7e4c154
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held
  uid: 88ab29ed-9aa5-4c12-82ea-f47ac16468b3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held
  uid: e52d4877-7cc3-48c9-ae34-98d78d264610
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-approver-critical, namespace: held, uid: 63f2ebc0-e959-4ed7-8394-2c08efc9a62d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-approver-high, namespace: held, uid: f4e3ae25-06e2-40fa-bb15-54de5b84e857}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-approver-low, namespace: held, uid: f7f379ab-507c-4008-9c3e-eeb080f07835}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-approver-medium, namespace: held, uid: 80cfdbb6-edd3-4de3-9296-9178a28519ed}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-gitops-signer, namespace: held, uid: bd15d591-8a3e-49f5-b7ce-13fde7b7ce50}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-proposer, namespace: held, uid: 9c23b776-7892-41ea-8ca7-27a2510ad467}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-countersign-viewer, namespace: held, uid: 705402f6-5b76-4a57-8dbc-9e0fc9c6a2cb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:32Z', name: test-users-view, namespace: held, uid: f12448ff-319b-49d9-afe5-ca4b4d7a2fa1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d.0, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-05T17:26:34Z\t9e007d55-53a4-4ce2-9ebc-5c39c2952d7d", deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:26:32Z'
  generation: 2
  labels: {app: web, countersign.dev/held: b6a116fc-e8bc-4184-885f-8ac4759c597e}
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
    time: '2027-01-04T17:26:32Z'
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
    time: '2027-01-04T17:26:34Z'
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
    time: '2027-01-04T17:26:34Z'
  name: web
  namespace: held
  uid: b6a116fc-e8bc-4184-885f-8ac4759c597e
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
  - {lastTransitionTime: '2027-01-04T17:26:32Z', lastUpdateTime: '2027-01-04T17:26:32Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:26:34Z', lastUpdateTime: '2027-01-04T17:26:34Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:26:33Z', generation: 2, name: hold, namespace: held, uid: 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d}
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
    plan: sha256:2aaa1d601c0f6f39437efe41a8988c0eb234042b92c000fb3872c848b1218ff9
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:26:34.483346Z'
  attempts:
  - {finishedAt: '2027-01-04T17:26:54.609640Z', startedAt: '2027-01-04T17:26:34.499937Z'}
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:33.770064Z', message: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:34.483346Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:34.553474Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:26:54.621187Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:26:54.621187Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:26:54.621785Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2027-01-04T17:26:54.621785Z', state: Pending}
    knowledge: {since: '2027-01-04T17:26:54.633471Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:26:54.621785Z', state: Skipped}
    revert-check: {since: '2027-01-04T17:26:54.621785Z', state: Pending}
  hold:
    message: The change is held until 2027-01-05T17:26:34Z.
    objects:
    - fields: [spec.replicas]
      state: Held
      step: 0
    state: Held
    until: '2027-01-05T17:26:34.000000Z'
  knowledge: {entry: 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d, location: 'ConfigMap countersign-system/countersign-knowledge-15, key 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:26:54.621187Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:2aaa1d601c0f6f39437efe41a8988c0eb234042b92c000fb3872c848b1218ff9
    managedBy: [Flux]
    plannedAt: '2027-01-04T17:26:33.770064Z'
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held, resourceVersion: '1237', uid: b6a116fc-e8bc-4184-885f-8ac4759c597e}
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
    observedSince: '2027-01-04T17:26:34.594053Z'
    observedUntil: '2027-01-04T17:26:54.594053Z'
    podSpecs: {Deployment held/web: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:26:34.530563Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:26:34.593127Z'}
    urlChecks: []
    writer: 8c8bb1ae83b0c324
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 20110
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: Scale Deployment held/web from 1 to 2 replicas', status: success, time: '2027-01-04T17:26:33.770064Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:34.483346Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held, 20110 ms', status: success, time: '2027-01-04T17:26:54.621187Z', title: Executed, type: exec}
  uid: 9e007d55-53a4-4ce2-9ebc-5c39c2952d7d
  workloads:
  - baseline:
      at: '2027-01-04T17:26:34.511143Z'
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
    - {at: '2027-01-04T17:26:34.593471Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:26:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: held-client-side
  uid: db0e7ae1-0d05-4f70-b24b-0c47d862eb6f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: held-client-side
  uid: 747211ed-1026-40a6-b6d7-68d269be56bc
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:26:55Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: held-client-side
  uid: 2f558ff1-4482-4d3f-8f52-a69cfeeaf3f2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: held-client-side}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-approver-critical, namespace: held-client-side, uid: a1853abf-c6db-45e7-bb62-914f3c236e1e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-approver-high, namespace: held-client-side, uid: 5e1d7c2c-8907-401c-ba00-6c8999c2dc1a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-approver-low, namespace: held-client-side, uid: 98c9de46-3645-4425-bfa0-b6d35ab9f3f3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-approver-medium, namespace: held-client-side, uid: 6f73f14c-6ae1-4f31-bdba-01bcf104062f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-gitops-signer, namespace: held-client-side, uid: decb206d-970e-469c-86d9-f0fecad6d26a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-proposer, namespace: held-client-side, uid: 96c04589-76e6-4945-b04a-e11c426d2fb1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-countersign-viewer, namespace: held-client-side, uid: c739aee9-94f2-4a4a-a7a7-2acc7797bf60}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:26:54Z', name: test-users-view, namespace: held-client-side, uid: 45cf3a40-670c-47e5-bc12-d7a159ba92c9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 644a1072-8b76-436d-be23-02bf55fcfa66.1, countersign.dev/hold: "spec/replicas\t1\t2\t2027-01-05T17:26:57Z\t644a1072-8b76-436d-be23-02bf55fcfa66\nspec/template/spec/containers/main/env/QUEUE/value\t\"old\"\t\"new\"\t2027-01-05T17:26:57Z\t644a1072-8b76-436d-be23-02bf55fcfa66", countersign.dev/hold-marker.01335: '', deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{"countersign.dev/hold-marker.01335":""},"labels":{"app":"web"},"name":"web","namespace":"held-client-side"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"env":[{"name":"QUEUE","value":"old"}],"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2027-01-04T17:26:55Z'
  generation: 3
  labels: {app: web, countersign.dev/held: 10d47c1f-3a0d-4933-9e32-fd67e12c806b}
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
    time: '2027-01-04T17:26:57Z'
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
    time: '2027-01-04T17:26:57Z'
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
    time: '2027-01-04T17:27:18Z'
  name: web
  namespace: held-client-side
  uid: 10d47c1f-3a0d-4933-9e32-fd67e12c806b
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
  - {lastTransitionTime: '2027-01-04T17:26:57Z', lastUpdateTime: '2027-01-04T17:26:57Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:26:55Z', lastUpdateTime: '2027-01-04T17:26:57Z', message: ReplicaSet "web-7ccf87c55c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:26:56Z', generation: 2, name: hold, namespace: held-client-side, uid: 644a1072-8b76-436d-be23-02bf55fcfa66}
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
    plan: sha256:17addb7db9b5784de12c5eabc66c3deadca44786982f76fad87df261c0392e65
    signer: alice
  steps:
  - {action: kubectl scale deployment/web --replicas=2}
  - {action: kubectl set env deployment/web QUEUE=new}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:26:57.600333Z'
  attempts:
  - {finishedAt: '2027-01-04T17:27:17.884341Z', startedAt: '2027-01-04T17:26:57.612342Z'}
  conditions:
  - {lastTransitionTime: '2027-01-04T17:26:56.822529Z', message: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:26:57.600333Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:26:57.774014Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:17.896046Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:27:17.896046Z', message: web is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:27:17.896831Z', message: 'Pending tasks: revert-check.', observedGeneration: 2, reason: Outstanding, status: 'False', type: Recorded}
  effects:
    hold: {since: '2027-01-04T17:27:17.896831Z', state: Pending}
    knowledge: {since: '2027-01-04T17:27:17.907135Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:27:17.896831Z', state: Skipped}
    revert-check: {since: '2027-01-04T17:27:17.896831Z', state: Pending}
  hold:
    message: The change is held until 2027-01-05T17:26:57Z.
    objects:
    - fields: [spec.replicas, spec.template.spec.containers.main.env.QUEUE.value]
      state: Held
      step: 0
    state: Held
    until: '2027-01-05T17:26:57.000000Z'
  knowledge: {entry: 644a1072-8b76-436d-be23-02bf55fcfa66, location: 'ConfigMap countersign-system/countersign-knowledge-06, key 644a1072-8b76-436d-be23-02bf55fcfa66', store: configmap}
  message: web is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:27:17.896046Z'}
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
    digest: sha256:17addb7db9b5784de12c5eabc66c3deadca44786982f76fad87df261c0392e65
    managedBy: [Argo CD]
    plannedAt: '2027-01-04T17:26:56.822529Z'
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment held-client-side/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1309', uid: 10d47c1f-3a0d-4933-9e32-fd67e12c806b}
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
      reachesNode: false
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      summary: Set QUEUE in all containers of Deployment held-client-side/web (2 pods)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: held-client-side, resourceVersion: '1309', uid: 10d47c1f-3a0d-4933-9e32-fd67e12c806b}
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
    observedSince: '2027-01-04T17:26:57.868935Z'
    observedUntil: '2027-01-04T17:27:17.868935Z'
    podSpecs: {Deployment held-client-side/web: c40e892c49410127}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:26:57.662874Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:26:57.740644Z'}
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:26:57.743874Z', state: Succeeded, step: 1, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:26:57.845303Z'}
    urlChecks: []
    writer: d4cac6214ee195a0
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 20272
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:26:56.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'With a hold of 24h: 2 steps: Scale Deployment held-client-side/web from 1 to 2 replicas; Set QUEUE in all containers of Deployment held-client-side/web (2 pods)', status: success, time: '2027-01-04T17:26:56.822529Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:26:57.600333Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/web @ held-client-side, 20272 ms', status: success, time: '2027-01-04T17:27:17.896046Z', title: Executed, type: exec}
  uid: 644a1072-8b76-436d-be23-02bf55fcfa66
  workloads:
  - baseline:
      at: '2027-01-04T17:26:57.644555Z'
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
    - {at: '2027-01-04T17:26:57.864196Z', ready: 2}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:27:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: chat
  uid: 67f638c4-5ea8-4459-8651-45a769d4f7d8
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: chat
  uid: ac0d0b05-d493-43ed-8261-6fe59ddda521
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:18Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: chat
  uid: 84599e16-9001-4977-9731-71a30ec3efcb
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: chat}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:19Z', name: countersign-relay-low, namespace: chat, uid: faac181c-e40e-4635-9035-2cecd6db4dba}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-low}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:19Z', name: countersign-relay-medium, namespace: chat, uid: 3c186742-f4ff-4ac0-af1d-306639aef1ce}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-relay-medium}
subjects:
- {kind: ServiceAccount, name: countersign-relay, namespace: countersign-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-approver-critical, namespace: chat, uid: e75e6456-b92a-41d1-92fc-9d67a2ce5b76}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-approver-high, namespace: chat, uid: cdd109bb-c0f3-4a1e-9c34-334b6e5e5372}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-approver-low, namespace: chat, uid: b4011efe-f2f5-4732-82b1-6f3473b761c4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-approver-medium, namespace: chat, uid: c467b9b0-54b5-416a-aaa2-afea94ec2a60}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-gitops-signer, namespace: chat, uid: f72a4024-9268-4a5d-b744-d7c77a8c5428}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-proposer, namespace: chat, uid: 09d26fc6-6b46-4117-9b64-c968f9034a2f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-countersign-viewer, namespace: chat, uid: 2efa36e2-2143-4f8c-aa6a-c3987e1a27ec}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:18Z', name: test-users-view, namespace: chat, uid: 100bca4d-ba6b-4c03-8668-cd4550ac5d2d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:18Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: chat
  uid: df2ff890-8364-47e9-bde7-85f0ecebb5aa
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
  - {lastTransitionTime: '2027-01-04T17:27:18Z', lastUpdateTime: '2027-01-04T17:27:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:18Z', lastUpdateTime: '2027-01-04T17:27:18Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:20Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:20Z'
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
    time: '2027-01-04T17:27:20Z'
  name: unsigned
  namespace: chat
  uid: f11a8775-5db4-40f9-b91f-e5c2b9aef187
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
  - {lastTransitionTime: '2027-01-04T17:27:20.221753Z', message: Scale Deployment chat/web from 1 to 2 replicas, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:20.221753Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a3eee911ac1f3d6f876d4931df4d2a07f4fe36a140b025f3662998aa8c2a5144
    plannedAt: '2027-01-04T17:27:20.221753Z'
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
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment chat/web from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: chat, resourceVersion: '1427', uid: df2ff890-8364-47e9-bde7-85f0ecebb5aa}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment chat/web from 1 to 2 replicas, status: success, time: '2027-01-04T17:27:20.221753Z', title: Planned, type: plan}
  uid: f11a8775-5db4-40f9-b91f-e5c2b9aef187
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
  creationTimestamp: '2027-01-04T17:28:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: waits
  uid: 853836b7-5183-4b1e-abe0-24b71bb90050
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:15Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: waits
  uid: 17c12d20-ce32-4ac5-ab1d-0ff54b5cdc4a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: waits
  uid: 66a5349e-8c3d-42eb-a578-b05ea63cd20d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: waits
  uid: b7a49814-8f67-40fc-a524-4d2f2e791f8c
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-approver-critical, namespace: waits, uid: f2d3456d-0a82-428d-86e3-0817b83ad427}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-approver-high, namespace: waits, uid: e34d0059-6ffc-45b3-b522-1f5f7319562f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-approver-low, namespace: waits, uid: b974730a-6967-497d-ad42-6c899827b545}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-approver-medium, namespace: waits, uid: 71970a7e-aaaf-45ed-84fc-b7ba3291bcef}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-gitops-signer, namespace: waits, uid: 6257f2ff-3a58-474c-936a-e4cd8d417837}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-proposer, namespace: waits, uid: d392d726-d367-44b2-9925-be9e1d4de8cf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-countersign-viewer, namespace: waits, uid: 8f195036-6d5d-4c9a-975b-bc71578904f0}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', name: test-users-view, namespace: waits, uid: 1c1e2d8c-9988-45f8-a196-9222e4f94603}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 1
  labels: {app: pending-1}
  name: pending-1
  namespace: waits
  uid: 1c7a43da-5df1-470b-bc29-9a1a7a2ccea0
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "pending-1-5b4fcc685" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 1
  labels: {app: pending-2}
  name: pending-2
  namespace: waits
  uid: fcbe550a-d0af-4d49-b772-a328538a957b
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "pending-2-7489749f5b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ec79a5ce-7696-4a1e-913e-ceba9cb96481.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 2
  labels: {app: suspended-1}
  name: suspended-1
  namespace: waits
  uid: 0c74113d-c62a-4c44-9c63-73de4c8aa0fe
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "suspended-1-c4785b7bc" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:20Z', lastUpdateTime: '2027-01-04T17:28:20Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 1
  labels: {app: suspended-2}
  name: suspended-2
  namespace: waits
  uid: a691f2bd-01ff-4c06-83ae-061f67d1286e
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "suspended-2-6769667546" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0937230b-cd24-4b11-a313-fa23294fc918.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 2
  labels: {app: waiting-1}
  name: waiting-1
  namespace: waits
  uid: 257f9bef-53da-4f4c-8e74-3a6aa484fb9f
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "waiting-1-6c9d457d57" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:18Z', lastUpdateTime: '2027-01-04T17:28:18Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 1
  labels: {app: waiting-2}
  name: waiting-2
  namespace: waits
  uid: 4791d32e-433a-4f39-871d-50a3045e4792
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
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:12Z', lastUpdateTime: '2027-01-04T17:28:12Z', message: ReplicaSet "waiting-2-5c6c648484" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:16Z'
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
    time: '2027-01-04T17:28:16Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:16Z'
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
    time: '2027-01-04T17:28:16Z'
  name: pending
  namespace: waits
  uid: 9209d28b-f83c-4a38-a521-2f3701ea62cc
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
    plan: sha256:4a61dc3d479a998e2b7b9305fd4f8650a85b73eb4f2bf571277718d0fad9266e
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
  - {lastTransitionTime: '2027-01-04T17:28:16.131667Z', message: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:16.131667Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:4a61dc3d479a998e2b7b9305fd4f8650a85b73eb4f2bf571277718d0fad9266e
    plannedAt: '2027-01-04T17:28:16.131667Z'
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-1, namespace: waits, resourceVersion: '2424', uid: 1c7a43da-5df1-470b-bc29-9a1a7a2ccea0}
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/pending-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending-2, namespace: waits, resourceVersion: '2429', uid: fcbe550a-d0af-4d49-b772-a328538a957b}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:16.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/pending-1 from 1 to 2 replicas; Scale Deployment waits/pending-2 from 1 to 2 replicas', status: success, time: '2027-01-04T17:28:16.131667Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:16.884125Z'
    title: Approvals 1/2
    type: sign
  uid: 9209d28b-f83c-4a38-a521-2f3701ea62cc
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:19Z'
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
    time: '2027-01-04T17:28:20Z'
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
    time: '2027-01-04T17:28:19Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:23Z'
  name: suspended
  namespace: waits
  uid: ec79a5ce-7696-4a1e-913e-ceba9cb96481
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
    plan: sha256:1ddc28e50186ca36470490e99c2c889475ed1ddb8e0e637b234d0b951f88a234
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
  approvedAt: '2027-01-04T17:28:20.014505Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:19.236820Z', message: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:20.014505Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:20.154867Z', message: Suspended by policy waits-stop., observedGeneration: 2, reason: Suspended, status: Unknown, type: Executed}
  message: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-04T17:28:23.265641Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:1ddc28e50186ca36470490e99c2c889475ed1ddb8e0e637b234d0b951f88a234
    plannedAt: '2027-01-04T17:28:19.236820Z'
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-1, namespace: waits, resourceVersion: '2440', uid: 0c74113d-c62a-4c44-9c63-73de4c8aa0fe}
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/suspended-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: suspended-2, namespace: waits, resourceVersion: '2444', uid: a691f2bd-01ff-4c06-83ae-061f67d1286e}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:20.154816Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-04T17:28:20.179197Z', waited: 2}
    urlChecks: []
    writer: 8c0c96731da892f9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/suspended-1, suspended-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:19.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/suspended-1 from 1 to 2 replicas; Scale Deployment waits/suspended-2 from 1 to 2 replicas', status: success, time: '2027-01-04T17:28:19.236820Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:20.014505Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: policy, description: 'Applied: step 1. Waiting before step 2. Suspended by policy waits-stop.', status: warning, time: '2027-01-04T17:28:23.265370Z', title: Suspended, type: exec}
  uid: ec79a5ce-7696-4a1e-913e-ceba9cb96481
  workloads:
  - baseline:
      at: '2027-01-04T17:28:20.069449Z'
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
    - {at: '2027-01-04T17:28:21.738645Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:28:20.069449Z'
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
  creationTimestamp: '2027-01-04T17:28:17Z'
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
    time: '2027-01-04T17:28:18Z'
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
    time: '2027-01-04T17:28:17Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:50Z'
  name: waiting
  namespace: waits
  uid: 0937230b-cd24-4b11-a313-fa23294fc918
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
    plan: sha256:6d42119fd55976c305ad86efef1a5c322ddac8bf358cbc019b2ba5b2e73dd85b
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
  approvedAt: '2027-01-04T17:28:18.383758Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:17.666703Z', message: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:18.383758Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:18.439880Z', message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-04T17:42:18Z at most.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap waits/waiting, until 2027-01-04T17:42:18Z at most.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-04T17:28:50.132597Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:6d42119fd55976c305ad86efef1a5c322ddac8bf358cbc019b2ba5b2e73dd85b
    plannedAt: '2027-01-04T17:28:17.666703Z'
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-1 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-1, namespace: waits, resourceVersion: '2437', uid: 257f9bef-53da-4f4c-8e74-3a6aa484fb9f}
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
      reachesNode: false
      risk: medium
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment waits/waiting-2 from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: waiting-2, namespace: waits, resourceVersion: '2442', uid: 4791d32e-433a-4f39-871d-50a3045e4792}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:18.439830Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-04T17:28:18.463730Z', waitingSince: '2027-01-04T17:28:18.513170Z'}
    urlChecks: []
    writer: 7d857e7fbf89395d
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/waiting-1, waiting-2
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:17.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment waits/waiting-1 from 1 to 2 replicas; Scale Deployment waits/waiting-2 from 1 to 2 replicas', status: success, time: '2027-01-04T17:28:17.666703Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:18.383758Z'
    title: Approved
    type: sign
  uid: 0937230b-cd24-4b11-a313-fa23294fc918
  workloads:
  - baseline:
      at: '2027-01-04T17:28:18.419878Z'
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
    - {at: '2027-01-04T17:28:20.029427Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:28:18.419878Z'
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
metadata: {creationTimestamp: '2027-01-04T17:28:15Z', name: pending, namespace: waits, uid: 9defd914-7a28-491d-8726-0a121f7a41f4}
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-04T17:28:15Z', name: waiting, namespace: waits, uid: 651d67a8-0ac8-41b4-892c-11be40591d00}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-04T17:28:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: copies
  uid: 3da7be27-ea46-4989-ab25-c0a916fc5549
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:25Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: copies
  uid: 201eb480-475d-4a53-adff-2b3a31e2dc90
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: copies
  uid: ef9c4134-dbbc-406f-8dfb-c0c9e271a864
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: copies
  uid: eafa8dcf-f995-4b27-b6df-6437115d00ea
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: copies}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-approver-critical, namespace: copies, uid: 417a9d1e-11f6-47c0-87c5-a0a398b5999b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-approver-high, namespace: copies, uid: c826c061-bf9e-4a81-8741-5658e01392c4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-approver-low, namespace: copies, uid: a3f8251a-3ff6-4a1f-9d9a-8ffb427aef91}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-approver-medium, namespace: copies, uid: ebb8c8a0-676f-4b0d-9719-af820c6cd5cd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-gitops-signer, namespace: copies, uid: 792338c0-9544-40f3-a1d3-18ac55b790ff}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-proposer, namespace: copies, uid: 9b45c726-781a-4961-ac97-45a6100b5f88}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-countersign-viewer, namespace: copies, uid: 862ce50f-9bb1-418c-a4f3-5259217cd935}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:23Z', name: test-users-view, namespace: copies, uid: d6dba82f-8fb5-4f30-8b69-65e9a566d53c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:23Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: copies
  uid: 91668596-f317-4afc-af40-61115664543c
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
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:23Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 45285de9-7d7a-45a3-ad74-2c3daffb2906.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-04T17:28:23Z'
  generation: 3
  labels: {app: rolling-back}
  name: rolling-back
  namespace: copies
  uid: 21576611-661c-4194-9651-7e8dd96a966d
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-04T17:28:30.273149Z'}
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
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: ReplicaSet "rolling-back-54f4749bb" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 46a8efcf-3c8e-482d-b34f-3f2047977b69.1, deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-04T17:28:23Z'
  generation: 3
  labels: {app: succeeded}
  name: succeeded
  namespace: copies
  uid: dadf0d03-cd3c-466d-93f6-ea1628e00881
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
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-04T17:28:27.283869Z'}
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
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:23Z', lastUpdateTime: '2027-01-04T17:28:27Z', message: ReplicaSet "succeeded-868bb7fc76" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:29Z'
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
    time: '2027-01-04T17:28:30Z'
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
    time: '2027-01-04T17:28:29Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:30Z'
  name: rolling-back
  namespace: copies
  uid: 45285de9-7d7a-45a3-ad74-2c3daffb2906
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
    plan: sha256:1905c055703322da1029a824580775afb3326f55f2da623ae15e1cfa971d5913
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
  approvedAt: '2027-01-04T17:28:30.273149Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:29.508757Z', message: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:30.273149Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:30.343332Z', message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.', observedGeneration: 2, reason: RollingBack, status: Unknown, type: Executed}
  message: 'Rolling back step 1 of 3: Restore ConfigMap copies/rolling-back: data.pool.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Unknown, health: Progressing, observedAt: '2027-01-04T17:28:30.495564Z'}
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
    digest: sha256:1905c055703322da1029a824580775afb3326f55f2da623ae15e1cfa971d5913
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-04T17:28:29.508757Z'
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
      - {after: new, before: (hidden) version 2602, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:499824bd96ca3a38fce47e07cadd989954794f702b5bf9c44f4e43ee3317cf20
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: rolling-back, namespace: copies}
        type: Patch
      pods: 0
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/rolling-back: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2602', uid: aa0ab903-420b-4b30-a5ac-1bbc98891f03}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-45285de9-7d7a-45a3-ad74-2c3daffb2906-1}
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
      reachesNode: false
      restartAfter: [0]
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/rolling-back (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: rolling-back, namespace: copies, resourceVersion: '2693', uid: 21576611-661c-4194-9651-7e8dd96a966d}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment copies/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: copies, resourceVersion: '2595', uid: 91668596-f317-4afc-af40-61115664543c}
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
        target: {apiVersion: v1, executed: 45285de9-7d7a-45a3-ad74-2c3daffb2906.0, kind: ConfigMap, name: rolling-back, namespace: copies, resourceVersion: '2705', uid: aa0ab903-420b-4b30-a5ac-1bbc98891f03}
      startedAt: '2027-01-04T17:28:30.495411Z'
      state: Started
      step: 0
    steps:
    - {changed: true, copyUid: 3e529651-9fef-4335-9acf-0f8cff8c2862, startedAt: '2027-01-04T17:28:30.343285Z', state: Succeeded, step: 0, verifyingSince: '2027-01-04T17:28:30.386370Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:28:30.400781Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:28:30.449548Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-04T17:28:30.463906Z', state: Failed, step: 2}
    urlChecks: []
    writer: 65dd7a71e77508d9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: ConfigMap/rolling-back, Deployment/rolling-back, Deployment/rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:29.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Patch ConfigMap copies/rolling-back: data.pool; Restart Deployment copies/rolling-back (1 pod); Scale Deployment copies/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:28:29.508757Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:30.273149Z'
    title: Approved
    type: sign
  uid: 45285de9-7d7a-45a3-ad74-2c3daffb2906
  workloads:
  - baseline:
      at: '2027-01-04T17:28:30.331011Z'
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
      at: '2027-01-04T17:28:30.331011Z'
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
metadata: {creationTimestamp: '2027-01-04T17:28:26Z', generation: 2, name: succeeded, namespace: copies, uid: 46a8efcf-3c8e-482d-b34f-3f2047977b69}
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
    plan: sha256:27346de6bfd352174d6a15e7b49bd7fc204871ab6cf235da9a2a9913acd9a139
    signer: alice
  steps:
  - {action: 'kubectl patch configmap/succeeded -p ''{"data": {"pool": "new"}}'''}
  - {action: kubectl rollout restart deployment/succeeded}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:28:27.283869Z'
  attempts:
  - {finishedAt: '2027-01-04T17:28:28.483117Z', startedAt: '2027-01-04T17:28:27.298034Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:26.538561Z', message: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:27.283869Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:27.416380Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:28:28.496534Z', message: succeeded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:28:28.496534Z', message: succeeded is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:28:28.506333Z', message: 'ConfigMap countersign-system/countersign-knowledge-31, key 46a8efcf-3c8e-482d-b34f-3f2047977b69', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:28:28.506333Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:28:28.497206Z', state: Skipped}
  knowledge: {entry: 46a8efcf-3c8e-482d-b34f-3f2047977b69, location: 'ConfigMap countersign-system/countersign-knowledge-31, key 46a8efcf-3c8e-482d-b34f-3f2047977b69', store: configmap}
  message: succeeded is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  oldValues: {state: Kept, until: '2027-01-11T17:28:28.496534Z'}
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:28.496534Z'}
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
    digest: sha256:27346de6bfd352174d6a15e7b49bd7fc204871ab6cf235da9a2a9913acd9a139
    keepsOldValuesSeconds: 604800
    plannedAt: '2027-01-04T17:28:26.538561Z'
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
      - {after: new, before: (hidden) version 2601, field: data.pool}
      dangers: []
      deletes: []
      effect: sha256:0a32c4f2a2b1ef4385176ab1af4499abf30addb83efd823bb338242a79fbc0ce
      format: 5
      operation:
        patch: {patch: '{"data": {"pool": "new"}}', type: strategic}
        target: {kind: ConfigMap, name: succeeded, namespace: copies}
        type: Patch
      pods: 0
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      summary: 'Patch ConfigMap copies/succeeded: data.pool'
      target: {apiVersion: v1, kind: ConfigMap, name: succeeded, namespace: copies, resourceVersion: '2601', uid: 2fb87955-263b-42a5-97b3-1898970fd7f4}
      undo:
        patch:
          patch: '[{"op":"restore","path":["data","pool"],"saved":true,"was":"new"}]'
          type: json
          valuesFrom: {name: countersign-46a8efcf-3c8e-482d-b34f-3f2047977b69-1}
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
      reachesNode: false
      restartAfter: [0]
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment copies/succeeded (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: succeeded, namespace: copies, resourceVersion: '2625', uid: dadf0d03-cd3c-466d-93f6-ea1628e00881}
    summary: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment copies/succeeded has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2027-01-04T17:28:27.462804Z'
    observedUntil: '2027-01-04T17:28:28.462804Z'
    podSpecs: {Deployment copies/succeeded: 958057866b9e5f6d}
    rollback: []
    steps:
    - {changed: true, copyUid: 36abc6a6-cc6c-43cf-895d-598befc04be9, startedAt: '2027-01-04T17:28:27.345716Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-04T17:28:27.386751Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:28:27.401300Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:28:27.450509Z'}
    urlChecks: []
    writer: 33038954f772adbf
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1185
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:26.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch ConfigMap copies/succeeded: data.pool; Restart Deployment copies/succeeded (1 pod); rolls back on failure', status: success, time: '2027-01-04T17:28:26.538561Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:27.283869Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'ConfigMap/succeeded, Deployment/succeeded @ copies, 1185 ms', status: success, time: '2027-01-04T17:28:28.496534Z', title: Executed, type: exec}
  uid: 46a8efcf-3c8e-482d-b34f-3f2047977b69
  workloads:
  - baseline:
      at: '2027-01-04T17:28:27.332062Z'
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
  creationTimestamp: '2027-01-04T17:28:30Z'
  name: countersign-45285de9-7d7a-45a3-ad74-2c3daffb2906-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: rolling-back, uid: 45285de9-7d7a-45a3-ad74-2c3daffb2906}
  uid: 3e529651-9fef-4335-9acf-0f8cff8c2862
---
apiVersion: v1
data: {values.json: '[{"path":["data","pool"],"value":"old"}]'}
immutable: true
kind: ConfigMap
metadata:
  creationTimestamp: '2027-01-04T17:28:27Z'
  name: countersign-46a8efcf-3c8e-482d-b34f-3f2047977b69-1
  namespace: copies
  ownerReferences:
  - {apiVersion: countersign.dev/v1alpha1, kind: ApprovalRequest, name: succeeded, uid: 46a8efcf-3c8e-482d-b34f-3f2047977b69}
  uid: 36abc6a6-cc6c-43cf-895d-598befc04be9
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 45285de9-7d7a-45a3-ad74-2c3daffb2906.0}
  creationTimestamp: '2027-01-04T17:28:25Z'
  name: rolling-back
  namespace: copies
  uid: aa0ab903-420b-4b30-a5ac-1bbc98891f03
---
apiVersion: v1
data: {pool: new}
kind: ConfigMap
metadata:
  annotations: {countersign.dev/executed: 46a8efcf-3c8e-482d-b34f-3f2047977b69.0}
  creationTimestamp: '2027-01-04T17:28:25Z'
  name: succeeded
  namespace: copies
  uid: 2fb87955-263b-42a5-97b3-1898970fd7f4
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-04T17:28:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: checks
  uid: 1cc100ab-821f-4726-964c-7fd0afe827b4
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: checks
  uid: 6e4e6aa2-b925-485f-87da-b8f322467050
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: checks
  uid: 5b579f92-ea38-4bb6-a7a1-990fc4c243bd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:31Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: checks
  uid: fc670b0c-8e91-4de9-b138-a110c5f2c2c1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: checks}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-approver-critical, namespace: checks, uid: c3e30035-6015-4c06-b4f8-326a53ae99c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-approver-high, namespace: checks, uid: c01d79d3-cbed-4a27-bdfa-8281292047b4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-approver-low, namespace: checks, uid: dd4e4e31-c7fb-4ef7-a7e6-87a63b2feec8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-approver-medium, namespace: checks, uid: 5cdf085f-b5a7-49a9-8df0-22642dcc9896}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-gitops-signer, namespace: checks, uid: a1f6bec5-95b1-4c0f-b0df-f59ad722d83e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-proposer, namespace: checks, uid: 558189f8-4f39-47b4-b037-474b9fbf77b3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-countersign-viewer, namespace: checks, uid: 727de41b-7400-4b0e-b25a-fd71ce5dd1b9}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:30Z', name: test-users-view, namespace: checks, uid: a74495e6-de48-44e9-a8bc-40f58d12ff8f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:30Z'
  generation: 1
  labels: {app: between}
  name: between
  namespace: checks
  uid: e1e7a1f6-e8ef-4d93-8e0b-bc36fa1351cc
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
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: ReplicaSet "between-75587f796d" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:28:30Z'
  generation: 1
  labels: {app: checking}
  name: checking
  namespace: checks
  uid: b5a4766b-cbad-4b52-beb0-58797ed12a18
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
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: ReplicaSet "checking-84f8d84bbd" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 713308b2-f1ff-4c1f-aee6-2b7204d60f04.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:30Z'
  generation: 2
  labels: {app: first}
  name: first
  namespace: checks
  uid: f8522fa3-a575-4c78-834c-d72412f739af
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
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: ReplicaSet "first-6bb88d7df4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:28:30Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: checks
  uid: 00724f54-43fe-4c84-8669-2f531ad155fe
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
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:30Z', lastUpdateTime: '2027-01-04T17:28:30Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:38Z'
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
    time: '2027-01-04T17:28:39Z'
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
    time: '2027-01-04T17:28:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:11Z'
  name: between
  namespace: checks
  uid: 713308b2-f1ff-4c1f-aee6-2b7204d60f04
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
    plan: sha256:a83e2c11c62db2b966bbe7f7b7b924b43eba44a03e2828b3d432e65ca6688cdd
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
  approvedAt: '2027-01-04T17:28:39.484315Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:38.775257Z', message: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:39.484315Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:39.686066Z', message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-04T17:42:39Z at most.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 1 of 2: applied; waiting for ConfigMap checks/between, until 2027-01-04T17:42:39Z at most.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-04T17:29:11.315718Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:a83e2c11c62db2b966bbe7f7b7b924b43eba44a03e2828b3d432e65ca6688cdd
    plannedAt: '2027-01-04T17:28:38.775257Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/first from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: first, namespace: checks, resourceVersion: '2804', uid: f8522fa3-a575-4c78-834c-d72412f739af}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/between from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: between, namespace: checks, resourceVersion: '2801', uid: e1e7a1f6-e8ef-4d93-8e0b-bc36fa1351cc}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:39.686018Z', state: Succeeded, step: 0, verified: true, verifyingSince: '2027-01-04T17:28:39.707019Z', waitingSince: '2027-01-04T17:28:39.746381Z'}
    urlChecks: []
    writer: 0207e608aa19dc9c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/first, between
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment checks/first from 1 to 2 replicas; Scale Deployment checks/between from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:28:38.775257Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:39.484315Z'
    title: Approved
    type: sign
  uid: 713308b2-f1ff-4c1f-aee6-2b7204d60f04
  workloads:
  - baseline:
      at: '2027-01-04T17:28:39.577789Z'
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
    - {at: '2027-01-04T17:28:41.257890Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:28:39.577789Z'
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
  creationTimestamp: '2027-01-04T17:28:35Z'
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
    time: '2027-01-04T17:28:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:35Z'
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
    time: '2027-01-04T17:28:35Z'
  name: checking
  namespace: checks
  uid: 8cd1ed0f-c4fc-47a7-b93a-56a49bf08ec2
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
    plan: sha256:6ed955bcf4ebddf6fc76950ea781986a6926080cb9bf5144a1a2fcc73730febd
    signer: alice
  steps:
  - {action: kubectl wait --for=create configmap/checking --timeout=14m &&}
  - {action: kubectl scale deployment/checking --replicas=2}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:28:35.926945Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:35.246994Z', message: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:35.926945Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  message: 'Before step 1: waiting for ConfigMap checks/checking, until 2027-01-04T17:42:35Z at most.'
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
    digest: sha256:6ed955bcf4ebddf6fc76950ea781986a6926080cb9bf5144a1a2fcc73730febd
    plannedAt: '2027-01-04T17:28:35.246994Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/checking from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: checking, namespace: checks, resourceVersion: '2800', uid: b5a4766b-cbad-4b52-beb0-58797ed12a18}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/checking from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-04T17:28:35.246994Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:35.926945Z'
    title: Approved
    type: sign
  uid: 8cd1ed0f-c4fc-47a7-b93a-56a49bf08ec2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:33Z'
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
    time: '2027-01-04T17:28:34Z'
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
    time: '2027-01-04T17:28:33Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:34Z'
  name: pending
  namespace: checks
  uid: 3834dbbd-76e8-40ca-90db-4badbaef63db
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
    plan: sha256:61ca61cc68af90b191ad65d0e6cda14a65288b9810b6adba9a4d6f7afa3bdbd1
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
  - {lastTransitionTime: '2027-01-04T17:28:33.769764Z', message: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:33.769764Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:61ca61cc68af90b191ad65d0e6cda14a65288b9810b6adba9a4d6f7afa3bdbd1
    plannedAt: '2027-01-04T17:28:33.769764Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment checks/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: checks, resourceVersion: '2799', uid: 00724f54-43fe-4c84-8669-2f531ad155fe}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:33.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment checks/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-04T17:28:33.769764Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:34.493010Z'
    title: Approvals 1/2
    type: sign
  uid: 3834dbbd-76e8-40ca-90db-4badbaef63db
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, SetResources'}
  creationTimestamp: '2027-01-04T17:29:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: baselines
  uid: b61a34f1-48d8-439d-8117-8541a55b7175
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: baselines
  uid: 9e171973-d567-4c96-b26c-71ea931975b2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:29:16Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: baselines
  uid: c71f4004-040e-4fc3-8cfb-e9021c77bf25
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: baselines}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-approver-critical, namespace: baselines, uid: f4dbce66-43c8-49fc-aa53-693b4f009773}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-approver-high, namespace: baselines, uid: 96d1f251-0f89-4e29-9b9f-084e86c3930a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-approver-low, namespace: baselines, uid: 94e72235-13f2-43fa-94b2-c7e951ca2348}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-approver-medium, namespace: baselines, uid: 33a92a2b-d135-4b3c-a356-724986a8edc2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-gitops-signer, namespace: baselines, uid: b687be61-267c-47e9-8b5a-509646c8b056}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-proposer, namespace: baselines, uid: be3626a6-cbe3-41d0-b81a-90850027cce1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-countersign-viewer, namespace: baselines, uid: 6f1373f8-fc0c-4954-8fb0-7e0c930ebe42}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:29:15Z', name: test-users-view, namespace: baselines, uid: 7177fc1c-83e4-4cfb-a2ff-1b2ddc61ab93}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 11b88125-02a3-4c18-8555-b6cc507cde4c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:29:15Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: baselines
  uid: 5d5145b8-3594-4a5b-9419-7249268ed60c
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
  - {lastTransitionTime: '2027-01-04T17:29:15Z', lastUpdateTime: '2027-01-04T17:29:16Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cb62526c-1d31-4ece-8333-29b437e75441.0, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-04T17:29:18Z'
  generation: 2
  labels: {app: observing}
  name: observing
  namespace: baselines
  uid: 231ba7da-cc9a-4988-b4fe-aadbac21cfc1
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
  - {lastTransitionTime: '2027-01-04T17:29:19Z', lastUpdateTime: '2027-01-04T17:29:19Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:18Z', lastUpdateTime: '2027-01-04T17:29:19Z', message: ReplicaSet "observing-5fd95b498" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:29:15Z'
  generation: 1
  labels: {app: rejected}
  name: rejected
  namespace: baselines
  uid: c177fe84-bf49-43a3-9fe7-143ee4e97eb2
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
  - {lastTransitionTime: '2027-01-04T17:29:16Z', lastUpdateTime: '2027-01-04T17:29:16Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:15Z', lastUpdateTime: '2027-01-04T17:29:16Z', message: ReplicaSet "rejected-54c4895bc8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 11b88125-02a3-4c18-8555-b6cc507cde4c.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-04T17:29:19Z'
  generation: 2
  labels: {app: weighing}
  name: weighing
  namespace: baselines
  uid: c948222f-d040-4dff-a0aa-3572edd00605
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
  - {lastTransitionTime: '2027-01-04T17:29:21Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:29:19Z', lastUpdateTime: '2027-01-04T17:29:21Z', message: ReplicaSet "weighing-76d4cd6dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:18Z'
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
    time: '2027-01-04T17:29:19Z'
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
    time: '2027-01-04T17:29:18Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:49Z'
  name: observing
  namespace: baselines
  uid: cb62526c-1d31-4ece-8333-29b437e75441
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
    plan: sha256:d8e5ac3d8f2657bce81dc586e2ae3c881c36fde2cc939f7634d80841e5883b3a
    signer: alice
  steps:
  - {action: kubectl set resources deployment/observing --requests=cpu=10m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:29:19.635745Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:18.897561Z', message: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:19.635745Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:19.714478Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:19.714478Z', message: 'Observing until 2027-01-04T17:39:19Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: observing is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:39:19Z.
  missingSignatures: []
  operation: SetResources
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:29:49.892553Z'}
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
    digest: sha256:d8e5ac3d8f2657bce81dc586e2ae3c881c36fde2cc939f7634d80841e5883b3a
    plannedAt: '2027-01-04T17:29:18.897561Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      rollingUpdate: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: observing, namespace: baselines, resourceVersion: '3225', uid: 231ba7da-cc9a-4988-b4fe-aadbac21cfc1}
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
    observedSince: '2027-01-04T17:29:19.774471Z'
    observedUntil: '2027-01-04T17:39:19.774471Z'
    podSpecs: {Deployment baselines/observing: d9b86c0bcb708e59}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:29:19.689783Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:29:19.772727Z'}
    urlChecks: []
    writer: 8aa40c6c0aaacf2c
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/observing
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:18.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Set resources of all containers of Deployment baselines/observing: requests cpu=10m (1 pod); rolls back on failure', status: success, time: '2027-01-04T17:29:18.897561Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:19.635745Z'
    title: Approved
    type: sign
  uid: cb62526c-1d31-4ece-8333-29b437e75441
  workloads:
  - baseline:
      at: '2027-01-04T17:29:19.674816Z'
      desired: 1
      failingPods: [observing-cb5b94c89-qpk9b]
      fault: Unschedulable
      idleNeighbors: d3ea30d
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
    - {at: '2027-01-04T17:29:19.787832Z', ready: 1}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:20Z'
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
    time: '2027-01-04T17:29:21Z'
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
    time: '2027-01-04T17:29:20Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:21Z'
  name: weighing
  namespace: baselines
  uid: 11b88125-02a3-4c18-8555-b6cc507cde4c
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
    plan: sha256:b071c5f58fcbabdd7f7f80530d7210e524f740d4a92f94aa36485917f2738bba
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
  approvedAt: '2027-01-04T17:29:21.444659Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:20.633365Z', message: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:21.444659Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:21.511572Z', message: A failure has occurred. Checking whether the change has helped before rolling it back., observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'The health of healthy and 2 more is not known yet. Step 3 failed. The API server rejected the change: injected. Part of the change is in place. The operator is deciding whether to roll it back.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Partial, health: Progressing, observedAt: '2027-01-04T17:29:21.703593Z'}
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
    digest: sha256:b071c5f58fcbabdd7f7f80530d7210e524f740d4a92f94aa36485917f2738bba
    plannedAt: '2027-01-04T17:29:20.633365Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: baselines, resourceVersion: '3206', uid: 5d5145b8-3594-4a5b-9419-7249268ed60c}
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
      reachesNode: false
      risk: medium
      rollback: true
      rollingUpdate: true
      serverWarnings: []
      state: 0 of 1 replicas are ready.
      summary: 'Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: weighing, namespace: baselines, resourceVersion: '3271', uid: c948222f-d040-4dff-a0aa-3572edd00605}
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment baselines/rejected from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: rejected, namespace: baselines, resourceVersion: '3207', uid: c177fe84-bf49-43a3-9fe7-143ee4e97eb2}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:21.511511Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:21.577982Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:29:21.583266Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:29:21.658316Z'}
    - {changed: false, message: 'The API server rejected the change: injected', startedAt: '2027-01-04T17:29:21.663931Z', state: Failed, step: 2}
    urlChecks: []
    writer: f88691632745e390
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy, weighing, rejected
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:20.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '3 steps: Scale Deployment baselines/healthy from 1 to 2 replicas; Set resources of all containers of Deployment baselines/weighing: requests cpu=10m (1 pod); Scale Deployment baselines/rejected from 1 to 2 replicas; rolls back on failure', status: success, time: '2027-01-04T17:29:20.633365Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:29:21.444659Z'
    title: Approved
    type: sign
  uid: 11b88125-02a3-4c18-8555-b6cc507cde4c
  workloads:
  - baseline:
      at: '2027-01-04T17:29:21.493519Z'
      desired: 1
      failingPods: []
      idleNeighbors: cd255c7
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
    - {at: '2027-01-04T17:29:21.691890Z', ready: 2}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:21.493519Z'
      desired: 1
      failingPods: [weighing-77d4c5f446-2zzjr]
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
    - {at: '2027-01-04T17:29:21.691890Z', ready: 1}
    starting: 0
  - baseline:
      at: '2027-01-04T17:29:21.493519Z'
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
  creationTimestamp: '2027-01-04T17:28:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: tests
  uid: e2ed4fe2-d919-434b-aa84-c52c6fa46e9a
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: tests
  uid: 0e2e0702-9b87-4016-ab5c-633247a44790
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:42Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-pods
  namespace: tests
  uid: 0424adeb-5b59-4126-a6a4-cca7194933d3
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-pods}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: tests
  uid: 662b5fb5-3ef5-4835-915b-b389acc56853
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:40Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: tests
  uid: b5e70566-a51e-49c9-bc3c-e0fc210a27cd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: tests}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-approver-critical, namespace: tests, uid: f62dfa4f-6d0e-422c-a148-0d2cc8f44cf3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-approver-high, namespace: tests, uid: 7cbf8965-107c-4c60-b191-28b7fbb506c5}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-approver-low, namespace: tests, uid: c6a95d5c-6f86-4f42-a17b-cb33bd6d1aa3}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-approver-medium, namespace: tests, uid: 60841dfb-8da4-46dd-a134-ee99f35659eb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-gitops-signer, namespace: tests, uid: b1d32a4e-ae2c-4715-a717-e9573dd17859}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-proposer, namespace: tests, uid: 5876b047-9e22-48cb-9f6e-56231027e8fb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-countersign-viewer, namespace: tests, uid: e9a3af84-622f-4d9e-b403-dbf6b1163d99}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:39Z', name: test-users-view, namespace: tests, uid: 4c3af79c-823e-4d9e-8ceb-347a510f295a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: c35ba2d9-f1b1-4cd5-b3d2-d7acd7876a01.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 2
  labels: {app: created}
  name: created
  namespace: tests
  uid: 224722a7-2a0d-4f6b-85e5-0e8eac3781a5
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "created-7b9b9b5bd8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:47Z', lastUpdateTime: '2027-01-04T17:28:47Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 229f25b9-f39f-4d7b-81f4-cd4526b0e0f7.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 2
  labels: {app: exited}
  name: exited
  namespace: tests
  uid: 807538d5-8436-4122-810d-c242a6ed6740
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "exited-84c67d7949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:55Z', lastUpdateTime: '2027-01-04T17:28:55Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1de4cf7c-fde3-4a5c-bd05-0ff53560b83b.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 2
  labels: {app: failing}
  name: failing
  namespace: tests
  uid: acd30bc1-e6d2-4eeb-b76d-d5300d1f57d8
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "failing-7bc8df8df6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:10Z', lastUpdateTime: '2027-01-04T17:29:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 844edb20-2f10-441f-a680-45b5c2ae8b3d.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 2
  labels: {app: gated}
  name: gated
  namespace: tests
  uid: f784c05b-6479-4ba5-9a5b-b3b0796d0608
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "gated-679d48785c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:28:49Z', lastUpdateTime: '2027-01-04T17:28:49Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 128533f1-90b5-4d3f-9d4d-576b25b6282c.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 2
  labels: {app: passing}
  name: passing
  namespace: tests
  uid: 7474bb74-d054-4b2e-8caf-d09cb2267e3f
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "passing-865fd46b59" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:29:03Z', lastUpdateTime: '2027-01-04T17:29:03Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: tests
  uid: ed7af12d-6f9f-4bb1-bb47-10919bb30993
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:28:39Z'
  generation: 1
  labels: {app: timeout}
  name: timeout
  namespace: tests
  uid: 7bb0b115-9dae-47e4-a5d8-18ca14c3822a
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
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:39Z', lastUpdateTime: '2027-01-04T17:28:39Z', message: ReplicaSet "timeout-bc5d6f47" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:46Z'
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
    time: '2027-01-04T17:28:47Z'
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
    time: '2027-01-04T17:28:46Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:47Z'
  name: created
  namespace: tests
  uid: c35ba2d9-f1b1-4cd5-b3d2-d7acd7876a01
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
    plan: sha256:46dd5758bbdcaeb3a4440704d0f1993b451ec6e80223980411e3c182107ff2dc
    signer: carol
  steps:
  - {action: kubectl scale deployment/created --replicas=2}
  - {action: 'kubectl run created --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-04T17:28:47.068828Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:46.346457Z', message: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:47.068828Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:47.122010Z', message: 'Step 2 of 2: Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.', observedGeneration: 2, reason: Running, status: Unknown, type: Executed}
  message: 'Step 2 of 2: Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:28:47.188210Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/created-f6060 on pods and their traffic
      workloads: []
    digest: sha256:46dd5758bbdcaeb3a4440704d0f1993b451ec6e80223980411e3c182107ff2dc
    plannedAt: '2027-01-04T17:28:46.346457Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/created from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: created, namespace: tests, resourceVersion: '2940', uid: 224722a7-2a0d-4f6b-85e5-0e8eac3781a5}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: created, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/created-f6060, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "created"}, "name": "created-f6060", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "created", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: created-f6060, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: created-f6060, namespace: tests}
    summary: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/created: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:47.121960Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:28:47.184438Z'}
    - {startedAt: '2027-01-04T17:28:47.188076Z', state: Started, step: 1}
    urlChecks: []
    writer: ac450562c897bd66
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/created, Pod/created-f6060
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:46.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/created from 1 to 2 replicas; Run Pod tests/created-f6060 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:28:46.346457Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-04T17:28:47.068828Z'
    title: Approved
    type: sign
  uid: c35ba2d9-f1b1-4cd5-b3d2-d7acd7876a01
  workloads:
  - baseline:
      at: '2027-01-04T17:28:47.106220Z'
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
  creationTimestamp: '2027-01-04T17:28:55Z'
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
    time: '2027-01-04T17:28:55Z'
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
    time: '2027-01-04T17:28:55Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:02Z'
  name: exited
  namespace: tests
  uid: 229f25b9-f39f-4d7b-81f4-cd4526b0e0f7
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
    plan: sha256:f9a171903f2e827614aec34f2d824cc0424b3974ec6ec7d4ab06c456b5551ca2
    signer: carol
  steps:
  - {action: kubectl scale deployment/exited --replicas=2}
  - {action: 'kubectl run exited --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-04T17:28:55.870207Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:55.140154Z', message: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-7173c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:55.870207Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:56.006990Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:28:56.006990Z', message: 'Step 2 of 2: applied; deleting its pod.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; deleting its pod.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:29:02.035881Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/exited-7173c on pods and their traffic
      workloads: []
    digest: sha256:f9a171903f2e827614aec34f2d824cc0424b3974ec6ec7d4ab06c456b5551ca2
    plannedAt: '2027-01-04T17:28:55.140154Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/exited from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: exited, namespace: tests, resourceVersion: '2969', uid: 807538d5-8436-4122-810d-c242a6ed6740}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: exited, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/exited-7173c, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "exited"}, "name": "exited-7173c", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "exited", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: exited-7173c, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/exited-7173c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: exited-7173c, namespace: tests}
    summary: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-7173c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    output: '(its log cannot be read: pods "exited-7173c" is forbidden: User "system:serviceaccount:tests:countersign-executor" cannot get resource "pods/log" in API group "" in the namespace "tests")'
    podSpecs: {Deployment tests/exited: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:55.921345Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:28:55.978614Z'}
    - {changed: true, message: the test passed, startedAt: '2027-01-04T17:28:55.983057Z', state: Succeeded, step: 1, uid: c4470579-29e7-41ac-95b5-37133d0ece7e, verified: true, verifyingSince: '2027-01-04T17:28:56.006922Z'}
    urlChecks: []
    writer: 0ab4a984ce5f2d7a
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/exited, Pod/exited-7173c
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/exited from 1 to 2 replicas; Run Pod tests/exited-7173c once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:28:55.140154Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-04T17:28:55.870207Z'
    title: Approved
    type: sign
  uid: 229f25b9-f39f-4d7b-81f4-cd4526b0e0f7
  workloads:
  - baseline:
      at: '2027-01-04T17:28:55.912935Z'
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
    - {at: '2027-01-04T17:28:57.516369Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:09Z'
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
    time: '2027-01-04T17:29:10Z'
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
    time: '2027-01-04T17:29:09Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:47Z'
  name: failing
  namespace: tests
  uid: 1de4cf7c-fde3-4a5c-bd05-0ff53560b83b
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
    plan: sha256:c13a671c190825b0aad7cf62780af04253d6cae727a65501767cb410f91e713a
    signer: carol
  steps:
  - {action: kubectl scale deployment/failing --replicas=2}
  - {action: 'kubectl run failing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-04T17:29:10.443619Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:09.694054Z', message: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-c219a once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:10.443619Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:10.598195Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:10.598195Z', message: 'Step 2 of 2: applied; the test is running. Pod failing-c219a: not ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod failing-c219a: not ready.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:29:47.682159Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/failing-c219a on pods and their traffic
      workloads: []
    digest: sha256:c13a671c190825b0aad7cf62780af04253d6cae727a65501767cb410f91e713a
    plannedAt: '2027-01-04T17:29:09.694054Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/failing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: failing, namespace: tests, resourceVersion: '2968', uid: acd30bc1-e6d2-4eeb-b76d-d5300d1f57d8}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: failing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/failing-c219a, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "failing"}, "name": "failing-c219a", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "failing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: failing-c219a, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/failing-c219a once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: failing-c219a, namespace: tests}
    summary: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-c219a once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/failing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:10.508555Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:10.572443Z'}
    - {changed: true, startedAt: '2027-01-04T17:29:10.577042Z', state: Applied, step: 1, uid: 88dfffcd-67f9-461e-a828-bc7da486dc6f, verifyingSince: '2027-01-04T17:29:10.598150Z'}
    urlChecks: []
    writer: dd07104705eff657
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/failing, Pod/failing-c219a
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:09.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/failing from 1 to 2 replicas; Run Pod tests/failing-c219a once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:29:09.694054Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-04T17:29:10.443619Z'
    title: Approved
    type: sign
  uid: 1de4cf7c-fde3-4a5c-bd05-0ff53560b83b
  workloads:
  - baseline:
      at: '2027-01-04T17:29:10.492700Z'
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
    - {at: '2027-01-04T17:29:12.109583Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:48Z'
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
    time: '2027-01-04T17:28:48Z'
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
    time: '2027-01-04T17:28:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:21Z'
  name: gated
  namespace: tests
  uid: 844edb20-2f10-441f-a680-45b5c2ae8b3d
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
    plan: sha256:59cebfb0a395b4a7dd69dc0d0648d39b1bd373e9c775906827407173e6908bd2
    signer: carol
  steps:
  - {action: kubectl scale deployment/gated --replicas=2}
  - {action: 'kubectl run gated --rm -i --restart=Never --image=example/passes -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-04T17:28:48.934677Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:48.041521Z', message: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-01fd4 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:48.934677Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:49.112686Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:28:49.112686Z', message: 'Step 2 of 2: applied; Pod gated-01fd4: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; Pod gated-01fd4: SchedulingGated: Scheduling is blocked due to non-empty scheduling gates.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:29:21.152225Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/gated-01fd4 on pods and their traffic
      workloads: []
    digest: sha256:59cebfb0a395b4a7dd69dc0d0648d39b1bd373e9c775906827407173e6908bd2
    plannedAt: '2027-01-04T17:28:48.041521Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/gated from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: gated, namespace: tests, resourceVersion: '2952', uid: f784c05b-6479-4ba5-9a5b-b3b0796d0608}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: gated, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/gated-01fd4, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "gated"}, "name": "gated-01fd4", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "gated", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: gated-01fd4, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/gated-01fd4 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: gated-01fd4, namespace: tests}
    summary: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-01fd4 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/gated: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:28:48.997090Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:28:49.084644Z'}
    - {changed: true, startedAt: '2027-01-04T17:28:49.088974Z', state: Applied, step: 1, uid: 68a47663-5b0d-4f02-b62d-83062d088d19, verifyingSince: '2027-01-04T17:28:49.112647Z'}
    urlChecks: []
    writer: e6aae559fddf6326
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/gated, Pod/gated-01fd4
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/gated from 1 to 2 replicas; Run Pod tests/gated-01fd4 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:28:48.041521Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-04T17:28:48.934677Z'
    title: Approved
    type: sign
  uid: 844edb20-2f10-441f-a680-45b5c2ae8b3d
  workloads:
  - baseline:
      at: '2027-01-04T17:28:48.984527Z'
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
    - {at: '2027-01-04T17:28:50.623523Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:29:02Z'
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
    time: '2027-01-04T17:29:03Z'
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
    time: '2027-01-04T17:29:02Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:29:40Z'
  name: passing
  namespace: tests
  uid: 128533f1-90b5-4d3f-9d4d-576b25b6282c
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
    plan: sha256:b06d99de97bade8be80a869619ca8d66ee149635f352c2dde8f9ccf461b62716
    signer: carol
  steps:
  - {action: kubectl scale deployment/passing --replicas=2}
  - {action: 'kubectl run passing --rm -i --restart=Never --image=example/runs -- curl http://web'}
  verify: {enabled: true, timeout: 14m}
status:
  approval:
    mode: Signatures
    signers: [carol]
  approvedAt: '2027-01-04T17:29:03.565019Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:29:02.851030Z', message: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-71e07 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:29:03.565019Z', message: Approved by carol., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:29:03.700219Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:29:03.700219Z', message: 'Step 2 of 2: applied; the test is running. Pod passing-71e07: not ready.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: 'Step 2 of 2: applied; the test is running. Pod passing-71e07: not ready.'
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:29:40.762816Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of Pod tests/passing-71e07 on pods and their traffic
      workloads: []
    digest: sha256:b06d99de97bade8be80a869619ca8d66ee149635f352c2dde8f9ccf461b62716
    plannedAt: '2027-01-04T17:29:02.851030Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/passing from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: passing, namespace: tests, resourceVersion: '2963', uid: 7474bb74-d054-4b2e-8caf-d09cb2267e3f}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: passing, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/passing-71e07, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "passing"}, "name": "passing-71e07", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "passing", "image": "example/runs", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: passing-71e07, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/passing-71e07 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: passing-71e07, namespace: tests}
    summary: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-71e07 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    podSpecs: {Deployment tests/passing: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:29:03.618398Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:29:03.676703Z'}
    - {changed: true, startedAt: '2027-01-04T17:29:03.680322Z', state: Applied, step: 1, uid: 31315794-837c-4214-8b9b-a57ddb52d1ca, verifyingSince: '2027-01-04T17:29:03.700156Z'}
    urlChecks: []
    writer: 07f1708dd6969de9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/passing, Pod/passing-71e07
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:29:02.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/passing from 1 to 2 replicas; Run Pod tests/passing-71e07 once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:29:02.851030Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Approved by carol.
    signers: [carol]
    status: success
    time: '2027-01-04T17:29:03.565019Z'
    title: Approved
    type: sign
  uid: 128533f1-90b5-4d3f-9d4d-576b25b6282c
  workloads:
  - baseline:
      at: '2027-01-04T17:29:03.603803Z'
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
    - {at: '2027-01-04T17:29:05.209634Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:44Z'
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
    time: '2027-01-04T17:28:45Z'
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
    time: '2027-01-04T17:28:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:45Z'
  name: pending
  namespace: tests
  uid: 1034387d-39b0-4364-99d9-8db342a42130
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
    plan: sha256:605dd313a0ac68e29032a170d0ef1b71356b84c890128bede80350b3517f9a62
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
  - {lastTransitionTime: '2027-01-04T17:28:44.868866Z', message: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-b9b1e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:44.868866Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
      unknown: the effect of Pod tests/pending-b9b1e on pods and their traffic
      workloads: []
    digest: sha256:605dd313a0ac68e29032a170d0ef1b71356b84c890128bede80350b3517f9a62
    plannedAt: '2027-01-04T17:28:44.868866Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment tests/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: tests, resourceVersion: '2950', uid: ed7af12d-6f9f-4bb1-bb47-10919bb30993}
      undo:
        scale: {replicas: 1}
        target: {kind: Deployment, name: pending, namespace: tests}
        type: Scale
    - affects: []
      allChanges: []
      changes:
      - {after: Pod tests/pending-b9b1e, field: (new object)}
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
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": {"run": "pending"}, "name": "pending-b9b1e", "annotations": {"countersign.dev/test": "true"}}, "spec": {"containers": [{"name": "pending", "image": "example/passes", "args": ["curl", "http://web"]}], "restartPolicy": "Never"}}'}
        target: {kind: Pod, name: pending-b9b1e, namespace: tests}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: Run Pod tests/pending-b9b1e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back
      target: {apiVersion: v1, kind: Pod, name: pending-b9b1e, namespace: tests}
    summary: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-b9b1e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  - {digest: 'sha256:d6faba633d51435aed20c16842c92ea7a4ecb27c48328d14fb265f290da9e795', name: tests-two}
  requiredSignatures: 2
  riskLevel: medium
  signed: 1/2
  target: Deployment/pending, Pod/pending-b9b1e
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Scale Deployment tests/pending from 1 to 2 replicas; Run Pod tests/pending-b9b1e once as a test, and delete it; it is stopped after 14m, and what it does is not rolled back; rolls back on failure', status: success, time: '2027-01-04T17:28:44.868866Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-04T17:28:45.590710Z'
    title: Approvals 1/2
    type: sign
  uid: 1034387d-39b0-4364-99d9-8db342a42130
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:43Z'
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
    time: '2027-01-04T17:28:44Z'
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
    time: '2027-01-04T17:28:43Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:44Z'
  name: timeout
  namespace: tests
  uid: e40cc224-00bf-421f-b760-045804dfc643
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
    plan: sha256:b1462c804276b02760d4d10a6a9e88f7cdff194c7c2c1197ed6569b22775a7f0
    signer: carol
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre-leads]
    names: sre-leads
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:43.436217Z', message: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:43.436217Z', message: 'Waiting for approval (1 of 2, approved by carol).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:b1462c804276b02760d4d10a6a9e88f7cdff194c7c2c1197ed6569b22775a7f0
    plannedAt: '2027-01-04T17:28:43.436217Z'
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
      reachesNode: false
      risk: high
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone
      target: {apiVersion: apps/v1, kind: Deployment, name: timeout, namespace: tests, resourceVersion: '2970', uid: 7bb0b115-9dae-47e4-a5d8-18ca14c3822a}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:43.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Delete Deployment tests/timeout (1 of 1 replicas are ready); this cannot be undone, status: success, time: '2027-01-04T17:28:43.436217Z', title: Planned, type: plan}
  - actor: carol
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by carol).
    signers: [carol]
    status: success
    time: '2027-01-04T17:28:44.119604Z'
    title: Approvals 1/2
    type: sign
  uid: e40cc224-00bf-421f-b760-045804dfc643
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:27:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: urls
  uid: 355c89d7-2852-4c65-b85c-d9d5d870a06f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: urls
  uid: e59d3142-45dc-40b7-8d6c-0fcc30a396c0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:32Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: urls
  uid: 9adda793-86f5-4f36-9406-99995987d03a
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: urls}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-approver-critical, namespace: urls, uid: fcef8daa-bc5f-4b5a-8aaa-92b3deb35415}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-approver-high, namespace: urls, uid: f5c97800-cb6b-4c9e-b149-d41e549f7948}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-approver-low, namespace: urls, uid: af7a5b8a-bc27-46f7-b60b-38a844bd073f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-approver-medium, namespace: urls, uid: ea454a07-11df-4336-b62e-aec568696904}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-gitops-signer, namespace: urls, uid: 7e38a040-f066-4619-ba85-ec97d4c528f4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-proposer, namespace: urls, uid: 7a328e82-4cd5-45c5-aece-53ce98e1b7b7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-countersign-viewer, namespace: urls, uid: 6c73bbee-cf4f-48c3-8fb6-d1b70360c497}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:31Z', name: test-users-view, namespace: urls, uid: a526819f-413e-42df-8a6c-6ef76aeac720}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: abc943c9-a610-421b-92da-9e0b7dff98b7.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:31Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: urls
  uid: de480cd3-71e3-44d8-a6da-4aea2af09f0e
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
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:40Z', lastUpdateTime: '2027-01-04T17:27:40Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: adde3a77-4e13-4543-9864-a5dd7215555a.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:31Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: urls
  uid: f7d72ba9-1e80-42a1-b77b-cf149a0d8053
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
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:39Z', lastUpdateTime: '2027-01-04T17:27:39Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: fcbdc3f5-d3b9-4db9-96d0-205394318f4f.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:31Z'
  generation: 2
  labels: {app: kept}
  name: kept
  namespace: urls
  uid: 28893e66-197e-4104-a821-12d90def8658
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
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: ReplicaSet "kept-79fc6ff856" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:42Z', lastUpdateTime: '2027-01-04T17:27:42Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:27:31Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: urls
  uid: 8dcc7b7f-22d1-4805-9431-fc2e704d5825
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
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:27:31Z'
  generation: 1
  labels: {app: stated}
  name: stated
  namespace: urls
  uid: 13886bfc-7bf7-4162-833a-28c067efd3e2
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
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:31Z', lastUpdateTime: '2027-01-04T17:27:31Z', message: ReplicaSet "stated-5bb5d44dff" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:39Z'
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
    time: '2027-01-04T17:27:40Z'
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
    time: '2027-01-04T17:27:39Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:11Z'
  name: harmful
  namespace: urls
  uid: abc943c9-a610-421b-92da-9e0b7dff98b7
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
    plan: sha256:0ed91d1b455216bedb7b84939c32d513228dae25f799775666df1080cf451b5c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:40.789642Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:40.003701Z', message: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:40.789642Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:40.896924Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:40.896924Z', message: 'Observing until 2027-01-04T17:37:40Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: harmful is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:37:40Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:11.027840Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:0ed91d1b455216bedb7b84939c32d513228dae25f799775666df1080cf451b5c
    plannedAt: '2027-01-04T17:27:40.003701Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/harmful from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: urls, resourceVersion: '1664', uid: de480cd3-71e3-44d8-a6da-4aea2af09f0e}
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
    observedSince: '2027-01-04T17:27:40.939970Z'
    observedUntil: '2027-01-04T17:37:40.939970Z'
    podSpecs: {Deployment urls/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:40.879103Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:40.938699Z'}
    urlChecks:
    - rateLimitIsFailure: false
      requestedAt: '2027-01-04T17:28:05.812281Z'
      rounds:
      - {at: '2027-01-04T17:27:40.846461Z', failures: 0, requests: 20}
      - {at: '2027-01-04T17:27:45.813234Z', failures: 0, requests: 2}
    writer: 773484e7321bcf39
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:39.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:40.003701Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:40.789642Z'
    title: Approved
    type: sign
  uid: abc943c9-a610-421b-92da-9e0b7dff98b7
  workloads:
  - baseline:
      at: '2027-01-04T17:27:40.860856Z'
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
    - {at: '2027-01-04T17:27:40.956787Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:38Z'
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
    time: '2027-01-04T17:27:39Z'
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
    time: '2027-01-04T17:27:38Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:09Z'
  name: healthy
  namespace: urls
  uid: adde3a77-4e13-4543-9864-a5dd7215555a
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
    plan: sha256:a5abf019b777e3565adfcef5a65f2b60e1f74cf71844cab56ae9d29118a8c74c
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:39.031389Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:38.288584Z', message: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:39.031389Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:39.137302Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:39.137302Z', message: 'Observing until 2027-01-04T17:37:39Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: healthy is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:37:39Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:09.274940Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:a5abf019b777e3565adfcef5a65f2b60e1f74cf71844cab56ae9d29118a8c74c
    plannedAt: '2027-01-04T17:27:38.288584Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: urls, resourceVersion: '1666', uid: f7d72ba9-1e80-42a1-b77b-cf149a0d8053}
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
    observedSince: '2027-01-04T17:27:39.180131Z'
    observedUntil: '2027-01-04T17:37:39.180131Z'
    podSpecs: {Deployment urls/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:39.114939Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:39.179226Z'}
    urlChecks:
    - rateLimitIsFailure: false
      requestedAt: '2027-01-04T17:28:04.052147Z'
      rounds:
      - {at: '2027-01-04T17:27:39.086929Z', failures: 0, requests: 20}
      - {at: '2027-01-04T17:27:44.050135Z', failures: 0, requests: 2}
    writer: 769db552dd2611db
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:38.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:38.288584Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:39.031389Z'
    title: Approved
    type: sign
  uid: adde3a77-4e13-4543-9864-a5dd7215555a
  workloads:
  - baseline:
      at: '2027-01-04T17:27:39.101017Z'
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
    - {at: '2027-01-04T17:27:39.193867Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:27:41Z', generation: 3, name: kept, namespace: urls, uid: fcbdc3f5-d3b9-4db9-96d0-205394318f4f}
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
    plan: sha256:90cab120251c2df125d620a99440596f209977f60bac3ab139ca2b9f3b0b2b19
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:42.605998Z'
  attempts:
  - {finishedAt: '2027-01-04T17:27:43.421231Z', startedAt: '2027-01-04T17:27:42.622819Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:41.779394Z', message: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:42.605998Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:42.716642Z', message: The change has been applied., observedGeneration: 3, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:43.443084Z', message: The health of kept is unknown. The change is in place. alice ended the observation early. Check whether it works., observedGeneration: 3, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:27:43.456205Z', message: 'ConfigMap countersign-system/countersign-knowledge-23, key fcbdc3f5-d3b9-4db9-96d0-205394318f4f', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:27:43.456205Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:27:43.443652Z', state: Skipped}
  knowledge: {entry: fcbdc3f5-d3b9-4db9-96d0-205394318f4f, location: 'ConfigMap countersign-system/countersign-knowledge-23, key fcbdc3f5-d3b9-4db9-96d0-205394318f4f', store: configmap}
  message: The health of kept is unknown. The change is in place. alice ended the observation early. Check whether it works.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Unknown, observedAt: '2027-01-04T17:27:43.443084Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:90cab120251c2df125d620a99440596f209977f60bac3ab139ca2b9f3b0b2b19
    plannedAt: '2027-01-04T17:27:41.779394Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/kept from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: kept, namespace: urls, resourceVersion: '1675', uid: 28893e66-197e-4104-a821-12d90def8658}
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
    observation: 'Kept by alice, so it is not verified. The observation ended after 0s of 10m. Checks that were cut short: cart. Deployment urls/kept has 2 of 2 pods ready, and had 1 before the request.'
    observedSince: '2027-01-04T17:27:42.755332Z'
    observedUntil: '2027-01-04T17:37:42.755332Z'
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:42.690836Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:42.754366Z'}
    urlChecks:
    - requestedAt: '2027-01-04T17:27:42.663396Z'
      rounds:
      - {at: '2027-01-04T17:27:42.663396Z', failures: 0, requests: 20}
    writer: be11ae50a192b4e6
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 798
    health: Unknown
    message: The health of kept is unknown. The change is in place. alice ended the observation early. Check whether it works.
    note:
      advice:
      - {reason: NextStep, text: Check whether it works.}
      needsAttention: false
      state: The health of kept is unknown. The change is in place. alice ended the observation early.
    podSpecs: {Deployment urls/kept: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment urls/kept, ready: 2}
  riskLevel: medium
  signed: 1/1
  target: Deployment/kept
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:41.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/kept from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:41.779394Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:42.605998Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/kept @ urls, 798 ms', status: success, time: '2027-01-04T17:27:43.443084Z', title: Executed, type: exec}
  uid: fcbdc3f5-d3b9-4db9-96d0-205394318f4f
  workloads:
  - baseline:
      at: '2027-01-04T17:27:42.676125Z'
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
    - {at: '2027-01-04T17:27:42.770919Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:35Z'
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
    time: '2027-01-04T17:27:35Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:35Z'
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
    time: '2027-01-04T17:27:35Z'
  name: pending
  namespace: urls
  uid: 1800441c-d7da-441d-9dff-91fbee55fb25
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
    plan: sha256:d334168413b48f363722855447881217d9e6a57ccf9b2f62b4a553bbbb1d110d
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:35.138149Z', message: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:35.138149Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:d334168413b48f363722855447881217d9e6a57ccf9b2f62b4a553bbbb1d110d
    plannedAt: '2027-01-04T17:27:35.138149Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment urls/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: urls, resourceVersion: '1655', uid: 8dcc7b7f-22d1-4805-9431-fc2e704d5825}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:35.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment urls/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:35.138149Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:35.938220Z'
    title: Approvals 1/2
    type: sign
  uid: 1800441c-d7da-441d-9dff-91fbee55fb25
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:36Z'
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
    time: '2027-01-04T17:27:37Z'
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
    time: '2027-01-04T17:27:36Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:37Z'
  name: stated
  namespace: urls
  uid: 7d7f2ae2-c2d9-438d-a325-7cb900f69f1f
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
    plan: sha256:a1cf136c9dc7d3e64502bc857bc1bdf56aaec2f408640d283c8c0ed7217f5f5b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:36.714351Z', message: Set TOKEN in all containers of Deployment urls/stated (1 pod), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:36.714351Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a1cf136c9dc7d3e64502bc857bc1bdf56aaec2f408640d283c8c0ed7217f5f5b
    managedBy: []
    notices:
    - {reason: NotAPassword, text: The requester states that there is no password in TOKEN. Check that.}
    plannedAt: '2027-01-04T17:27:36.714351Z'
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
      reachesNode: false
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Set TOKEN in all containers of Deployment urls/stated (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: stated, namespace: urls, resourceVersion: '1674', uid: 13886bfc-7bf7-4162-833a-28c067efd3e2}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:36.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set TOKEN in all containers of Deployment urls/stated (1 pod), status: success, time: '2027-01-04T17:27:36.714351Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:37.430245Z'
    title: Approvals 1/2
    type: sign
  uid: 7d7f2ae2-c2d9-438d-a325-7cb900f69f1f
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:27:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: url-waits
  uid: 50862ac8-9f1c-40c7-bfc2-34e4982dc7f0
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: url-waits
  uid: 94977ce3-b24b-478b-8067-e914e09f6191
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:33Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: url-waits
  uid: 698ba75b-df49-42e9-9249-bd0e132a93f2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: url-waits}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-approver-critical, namespace: url-waits, uid: 968d1c11-83d1-44d8-bea6-cafca85e9aa6}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-approver-high, namespace: url-waits, uid: 74ad0dc1-1182-493c-8142-fa7fc3911d6b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-approver-low, namespace: url-waits, uid: f1b81db1-6591-40d5-9c86-e25f9d00f1b4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-approver-medium, namespace: url-waits, uid: 22346b6e-309a-4e35-8cf4-466f9eb91a68}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-gitops-signer, namespace: url-waits, uid: 8a4a7cb6-0e62-4951-a7d0-9095b85c5687}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-proposer, namespace: url-waits, uid: 4b5cbef7-398c-47ea-8499-4f67f635e2a8}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-countersign-viewer, namespace: url-waits, uid: df7a96bd-498f-4414-9a5e-728512c17e50}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:33Z', name: test-users-view, namespace: url-waits, uid: f96b9da6-7631-4d77-9108-0ec3e8fc87d2}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0a1e102b-8f77-4978-a59b-eeb40d277d68.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:33Z'
  generation: 2
  labels: {app: sleeping}
  name: sleeping
  namespace: url-waits
  uid: 28cdc198-0d16-4b9e-af90-db6df624faf0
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
  - {lastTransitionTime: '2027-01-04T17:27:33Z', lastUpdateTime: '2027-01-04T17:27:33Z', message: ReplicaSet "sleeping-66d85b4c89" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:45Z', lastUpdateTime: '2027-01-04T17:27:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:44Z'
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
    time: '2027-01-04T17:27:45Z'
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
    time: '2027-01-04T17:27:44Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:16Z'
  name: sleeping
  namespace: url-waits
  uid: 0a1e102b-8f77-4978-a59b-eeb40d277d68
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
    plan: sha256:b5c601e2607d4838dd6b26e1dab9ca723c4429c24c3a9c97eccffc47470a66d6
    signer: alice
  steps:
  - {action: kubectl scale deployment/sleeping --replicas=2}
  - {action: sleep 14m}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:45.082198Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:44.306898Z', message: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:45.082198Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:45.183842Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:45.183842Z', message: 'Applied; waiting until 2027-01-04T17:41:45Z.', observedGeneration: 2, reason: Verifying, status: Unknown, type: Verified}
  message: Applied; waiting until 2027-01-04T17:41:45Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Progressing, observedAt: '2027-01-04T17:28:16.816694Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:b5c601e2607d4838dd6b26e1dab9ca723c4429c24c3a9c97eccffc47470a66d6
    plannedAt: '2027-01-04T17:27:44.306898Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment url-waits/sleeping from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: sleeping, namespace: url-waits, resourceVersion: '1705', uid: 28cdc198-0d16-4b9e-af90-db6df624faf0}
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
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:45.162530Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:45.228597Z', waitingSince: '2027-01-04T17:27:45.230723Z'}
    urlChecks:
    - rateLimitIsFailure: false
      requestedAt: '2027-01-04T17:28:10.105174Z'
      rounds:
      - {at: '2027-01-04T17:27:45.135179Z', failures: 0, requests: 20}
      - {at: '2027-01-04T17:27:50.101824Z', failures: 0, requests: 2}
    writer: e43e0d3fa6767851
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/sleeping
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:44.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment url-waits/sleeping from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:44.306898Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:45.082198Z'
    title: Approved
    type: sign
  uid: 0a1e102b-8f77-4978-a59b-eeb40d277d68
  workloads:
  - baseline:
      at: '2027-01-04T17:27:45.148084Z'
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
    - {at: '2027-01-04T17:27:46.743375Z', ready: 2}
    starting: 0
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Exec'}
  creationTimestamp: '2027-01-04T17:25:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: commands
  uid: 2c7c0190-14de-4171-8cc4-6c4392ce1b5f
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:25:13Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-exec
  namespace: commands
  uid: 7d0d0a57-14ba-4f2b-a111-5ddd1d659df0
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-exec}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:25:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: commands
  uid: ebfabb58-ccc1-45c4-ba96-8b8ded263be4
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:25:12Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: commands
  uid: 604d0a56-6400-448c-9476-acd190385614
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: commands}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-approver-critical, namespace: commands, uid: 4e5d805c-ca86-49d5-8bab-4e96f982eb83}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-approver-high, namespace: commands, uid: 0a61c668-7f45-46a1-9640-76e47f681e66}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-approver-low, namespace: commands, uid: c1e4b41a-0259-4ef5-ba19-de1c16ff8c3e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-approver-medium, namespace: commands, uid: 5674e498-420d-4bb6-8b90-79a1ae584387}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-gitops-signer, namespace: commands, uid: 3a949d1a-1ec9-40af-adf0-87f20d875f35}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-proposer, namespace: commands, uid: 47882c4a-8637-4f97-a367-891b7c7935ed}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-countersign-viewer, namespace: commands, uid: 54d4153a-e6d5-4237-a6e3-7b08278ffcfd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:25:11Z', name: test-users-view, namespace: commands, uid: 0ea5df25-f9e7-4d4f-9df3-e1614db9f73e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:25:11Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: commands
  uid: f929395f-87fc-4b50-9e7e-2568ba8dad72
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
  - {lastTransitionTime: '2027-01-04T17:25:11Z', lastUpdateTime: '2027-01-04T17:25:11Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:25:11Z', lastUpdateTime: '2027-01-04T17:25:11Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  annotations: {countersign.dev/original: 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9}
  creationTimestamp: '2027-01-04T17:25:14Z'
  generation: 1
  name: listed
  namespace: commands
  uid: 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9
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
  approvedAt: '2027-01-04T17:25:14.757849Z'
  attempts:
  - {finishedAt: '2027-01-04T17:25:14.870126Z', startedAt: '2027-01-04T17:25:14.788515Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:25:14.700090Z', message: 'Run in Pod commands/web-68679955d6-fn989, container main: echo hello', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:25:14.757849Z', message: Approved automatically (approvedCommands of commands-policy)., observedGeneration: 1, reason: AutoApproved, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:25:14.922846Z', message: The change has been applied., observedGeneration: 1, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:25:14.922846Z', message: The command has run., observedGeneration: 1, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:25:14.922846Z', message: The command has run., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:25:14.966217Z', message: 'ConfigMap countersign-system/countersign-knowledge-18, key 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9', observedGeneration: 1, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:25:14.966217Z', state: Done}
  knowledge: {entry: 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9, location: 'ConfigMap countersign-system/countersign-knowledge-18, key 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9', store: configmap}
  message: The command has run.
  operation: Exec
  outcome: {change: Applied, observedAt: '2027-01-04T17:25:14.922846Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Pod commands/web-68679955d6-fn989, needsRestart: false, pods: 0}
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      unknown: the effect of the code that it runs
      workloads: [Pod commands/web-68679955d6-fn989]
    digest: sha256:ab8639561c77deb87f96559e51efdb80bdf7712a589c437238ebb3eb1dcde807
    plannedAt: '2027-01-04T17:25:14.700090Z'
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
        target: {kind: Pod, name: web-68679955d6-fn989, namespace: commands}
        type: Exec
      reachesNode: false
      serverWarnings: []
      state: Its phase is Running; it is ready.
      summary: 'Run in Pod commands/web-68679955d6-fn989, container main: echo hello'
      target: {apiVersion: v1, kind: Pod, name: web-68679955d6-fn989, namespace: commands, resourceVersion: '410', uid: adf75a90-09a2-41ee-8008-f7c0ff6d63c4}
    summary: 'Run in Pod commands/web-68679955d6-fn989, container main: echo hello'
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
    durationMilliseconds: 82
    message: The command has run.
    note: {needsAttention: false, state: The command has run.}
    output: hello
    podSpecs: {}
    steps:
    - {changed: true, message: exit status 0, outcome: Succeeded, target: Pod/web-68679955d6-fn989}
    workloads: []
  riskLevel: high
  signed: automatic
  target: Pod/web-68679955d6-fn989
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:25:14.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Run in Pod commands/web-68679955d6-fn989, container main: echo hello', status: success, time: '2027-01-04T17:25:14.700090Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: policy, description: approvedCommands of commands-policy., status: success, time: '2027-01-04T17:25:14.757849Z', title: Approved automatically, type: decide}
  - {actor: countersign, actorRole: executor, description: 'Pod/web-68679955d6-fn989 @ commands, 82 ms', status: success, time: '2027-01-04T17:25:14.922846Z', title: Executed, type: exec}
  uid: 1bd9ed34-55bd-4fef-9610-7ed3fc0a91c9
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-04T17:27:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: headers
  uid: d31a25a3-be91-450b-8803-c697f60aa85b
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:47Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: headers
  uid: 165918af-c23c-4ee9-9dba-a1d92c43c56e
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: headers
  uid: 2900775e-fe34-47bf-afe5-3f8b5f7e3e98
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:45Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: headers
  uid: 6ce5e4b9-f82e-4dae-af3b-e68c1e83b067
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: headers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-approver-critical, namespace: headers, uid: 2300fc19-edff-4c4a-8e81-0a1c5167be4d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-approver-high, namespace: headers, uid: b022f83e-43dc-462c-ba24-7f8ca27b243a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-approver-low, namespace: headers, uid: 6f49c587-eb59-4e1d-be2e-32ba90bf3d79}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-approver-medium, namespace: headers, uid: a67f8e2a-04ba-4559-8e69-01c6de45b59a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-gitops-signer, namespace: headers, uid: f75e15a3-6c52-4006-904d-7144b8de5838}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-proposer, namespace: headers, uid: b48f3b8d-afc6-4d7d-bdef-36159beb286d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-countersign-viewer, namespace: headers, uid: b2da1a92-8a66-43b6-8548-7567e4c3b950}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:45Z', name: test-users-view, namespace: headers, uid: 69ee64b9-6ab8-4cf8-89a8-ef14ffa1c4af}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: cf4eb2c3-51f1-4f03-b047-2bf687df4b5d.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:45Z'
  generation: 2
  labels: {app: harmful}
  name: harmful
  namespace: headers
  uid: c413f3c6-aae3-45b2-b375-e08d0e507b66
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
  - {lastTransitionTime: '2027-01-04T17:27:45Z', lastUpdateTime: '2027-01-04T17:27:45Z', message: ReplicaSet "harmful-849b9b8b77" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:52Z', lastUpdateTime: '2027-01-04T17:27:52Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: ccd5c4c0-e9d8-4a3f-85e4-d6d6202b8018.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:45Z'
  generation: 2
  labels: {app: healthy}
  name: healthy
  namespace: headers
  uid: bcf36242-d104-4508-a682-b2065f22bb51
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
  - {lastTransitionTime: '2027-01-04T17:27:45Z', lastUpdateTime: '2027-01-04T17:27:45Z', message: ReplicaSet "healthy-5887974d9c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:50Z', lastUpdateTime: '2027-01-04T17:27:50Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:27:45Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: headers
  uid: 9ce75f4c-41b6-49ab-83ee-ae2e40124840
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
  - {lastTransitionTime: '2027-01-04T17:27:45Z', lastUpdateTime: '2027-01-04T17:27:45Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:45Z', lastUpdateTime: '2027-01-04T17:27:45Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:52Z'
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
    time: '2027-01-04T17:27:53Z'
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
    time: '2027-01-04T17:27:52Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:53Z'
  name: file
  namespace: headers
  uid: ae825af0-58d8-40c4-91da-10f12f60fb12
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
    plan: sha256:51e19823b59c92e66bbb71dc7a2b2fb08b816ec9b8efefeefb79e9e1fe11a35b
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:52.553995Z', message: '2 steps: Create ConfigMap headers/new; Apply ConfigMap headers/old: data.colour; this cannot be undone', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:52.553995Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:51e19823b59c92e66bbb71dc7a2b2fb08b816ec9b8efefeefb79e9e1fe11a35b
    managedBy: []
    notices:
    - {reason: Helm, target: ConfigMap headers/old, text: 'Helm manages ConfigMap headers/old. If this change stays, a helm upgrade with another value for data.colour needs --force-conflicts, and then overwrites it. Update the release as well.'}
    plannedAt: '2027-01-04T17:27:52.553995Z'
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
      reachesNode: false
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
      - {after: blue, before: (hidden) version 1981, field: data.colour}
      dangers: []
      deletes: []
      effect: sha256:eb48967b6b3935642e18f067e9d48acee31aaf5e7d9ef439623799fe4893f2a0
      format: 8
      operation:
        apply: {forceConflicts: false, manifest: '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "old"}, "data": {"colour": "blue"}}'}
        target: {kind: ConfigMap, name: old, namespace: headers}
        type: Apply
      pods: 0
      reachesNode: false
      risk: medium
      serverWarnings: []
      summary: 'Apply ConfigMap headers/old: data.colour; this cannot be undone'
      target: {apiVersion: v1, kind: ConfigMap, name: old, namespace: headers, resourceVersion: '1981', uid: 17e08e0b-c928-44df-92a4-4cc87cda6d8f}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:52.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Create ConfigMap headers/new; Apply ConfigMap headers/old: data.colour; this cannot be undone', status: success, time: '2027-01-04T17:27:52.553995Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:53.419350Z'
    title: Approvals 1/2
    type: sign
  uid: ae825af0-58d8-40c4-91da-10f12f60fb12
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:51Z'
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
    time: '2027-01-04T17:27:52Z'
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
    time: '2027-01-04T17:27:51Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:22Z'
  name: harmful
  namespace: headers
  uid: cf4eb2c3-51f1-4f03-b047-2bf687df4b5d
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
    plan: sha256:1e2681f4a97502c5533d85658c9716ba87cb77edc2f350758448dd909bcb9feb
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:52.343660Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:51.541886Z', message: Scale Deployment headers/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:52.343660Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:52.444559Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:52.444559Z', message: 'Observing until 2027-01-04T17:37:52Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: harmful is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:37:52Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:22.604027Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:1e2681f4a97502c5533d85658c9716ba87cb77edc2f350758448dd909bcb9feb
    plannedAt: '2027-01-04T17:27:51.541886Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/harmful from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: harmful, namespace: headers, resourceVersion: '1902', uid: c413f3c6-aae3-45b2-b375-e08d0e507b66}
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
    observedSince: '2027-01-04T17:27:52.487594Z'
    observedUntil: '2027-01-04T17:37:52.487594Z'
    podSpecs: {Deployment headers/harmful: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:52.426127Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:52.486463Z'}
    urlChecks:
    - rateLimitIsFailure: false
      requestedAt: '2027-01-04T17:28:17.366684Z'
      rounds:
      - {at: '2027-01-04T17:27:52.398359Z', failures: 0, requests: 20}
      - {at: '2027-01-04T17:27:57.364875Z', failures: 0, requests: 2}
    writer: f3a8bc1a8584ddbb
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/harmful
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:51.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/harmful from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:51.541886Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:52.343660Z'
    title: Approved
    type: sign
  uid: cf4eb2c3-51f1-4f03-b047-2bf687df4b5d
  workloads:
  - baseline:
      at: '2027-01-04T17:27:52.411693Z'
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
    - {at: '2027-01-04T17:27:52.500679Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:49Z'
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
    time: '2027-01-04T17:27:50Z'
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
    time: '2027-01-04T17:27:49Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:20Z'
  name: healthy
  namespace: headers
  uid: ccd5c4c0-e9d8-4a3f-85e4-d6d6202b8018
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
    plan: sha256:13d7ac028c7a462264ab1a446e277aad5d97fe61b4a241ac9359c7d5937e1515
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:50.575447Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:49.859938Z', message: Scale Deployment headers/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:50.575447Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:50.681931Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:50.681931Z', message: 'Observing until 2027-01-04T17:37:50Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: healthy is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:37:50Z.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:20.810237Z'}
  phase: Executing
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:13d7ac028c7a462264ab1a446e277aad5d97fe61b4a241ac9359c7d5937e1515
    plannedAt: '2027-01-04T17:27:49.859938Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/healthy from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: healthy, namespace: headers, resourceVersion: '1901', uid: bcf36242-d104-4508-a682-b2065f22bb51}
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
    observedSince: '2027-01-04T17:27:50.718961Z'
    observedUntil: '2027-01-04T17:37:50.718961Z'
    podSpecs: {Deployment headers/healthy: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:50.659532Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:50.718103Z'}
    urlChecks:
    - rateLimitIsFailure: false
      requestedAt: '2027-01-04T17:28:15.599864Z'
      rounds:
      - {at: '2027-01-04T17:27:50.631693Z', failures: 0, requests: 20}
      - {at: '2027-01-04T17:27:55.596645Z', failures: 0, requests: 2}
    writer: 478cc4eb4fef67f2
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/healthy
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:49.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/healthy from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:49.859938Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:50.575447Z'
    title: Approved
    type: sign
  uid: ccd5c4c0-e9d8-4a3f-85e4-d6d6202b8018
  workloads:
  - baseline:
      at: '2027-01-04T17:27:50.644434Z'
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
    - {at: '2027-01-04T17:27:50.731929Z', ready: 2}
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:48Z'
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
    time: '2027-01-04T17:27:49Z'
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
    time: '2027-01-04T17:27:48Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:49Z'
  name: pending
  namespace: headers
  uid: c57f8963-09c0-43a1-b24a-8308909d6e2c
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
    plan: sha256:a260a61d8d2f64747ada7f925e552d050acefac2346803721be79ae38af88d74
    signer: alice
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:48.312655Z', message: Scale Deployment headers/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:48.312655Z', message: 'Waiting for approval (1 of 2, approved by alice).', observedGeneration: 2, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:a260a61d8d2f64747ada7f925e552d050acefac2346803721be79ae38af88d74
    plannedAt: '2027-01-04T17:27:48.312655Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment headers/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: headers, resourceVersion: '1903', uid: 9ce75f4c-41b6-49ab-83ee-ae2e40124840}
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
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:48.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment headers/pending from 1 to 2 replicas; rolls back on failure; checks URLs (cart), status: success, time: '2027-01-04T17:27:48.312655Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Waiting for approval (1 of 2, approved by alice).
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:49.042984Z'
    title: Approvals 1/2
    type: sign
  uid: c57f8963-09c0-43a1-b24a-8308909d6e2c
---
apiVersion: v1
data: {colour: red}
kind: ConfigMap
metadata: {creationTimestamp: '2027-01-04T17:27:52Z', name: old, namespace: headers, uid: 17e08e0b-c928-44df-92a4-4cc87cda6d8f}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:27:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: reviews
  uid: 1c397458-14c0-44ea-8f6b-1c2725dd41e7
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:24Z'
  labels: {app.kubernetes.io/component: group, app.kubernetes.io/name: countersign}
  name: countersign-break-glass-own:on-call
  namespace: reviews
  uid: 647de571-ed04-4458-988f-5db2d451577f
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-break-glass-own}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: on-call}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: reviews
  uid: 6109f04c-01f8-494a-ae66-85678049e218
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reviews}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:23Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: reviews
  uid: e04ebd91-b208-40cc-a5b5-14db2d4269c2
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reviews}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:24Z'
  labels: {app.kubernetes.io/component: group, app.kubernetes.io/name: countersign}
  name: countersign-proposer:on-call
  namespace: reviews
  uid: 599e83ea-4067-4ce8-bbfa-aef80f69311d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: on-call}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-approver-critical, namespace: reviews, uid: 4cfbd57f-119d-4f86-a6f3-45f8e396d332}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-approver-high, namespace: reviews, uid: e50bb20e-0a83-438e-b9eb-a59e79344133}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-approver-low, namespace: reviews, uid: cf8a68f1-99da-4755-a9fd-8aa1ab5f32f7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-approver-medium, namespace: reviews, uid: 19f8a139-2c79-4850-bdcb-11ec783cac93}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-gitops-signer, namespace: reviews, uid: 4029aff0-3f45-47b0-822b-4ac49f709291}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-proposer, namespace: reviews, uid: 3e849e93-7343-41ea-9c57-6e41c9a4cc49}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-countersign-viewer, namespace: reviews, uid: 344d0970-aec5-41d0-896c-587530b43685}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:22Z', name: test-users-view, namespace: reviews, uid: 85329c07-9f0d-483a-ab3c-03a9728b7b60}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 42661391-ce73-45c3-b1f8-c9cea87207c7.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:22Z'
  generation: 2
  labels: {app: closed}
  name: closed
  namespace: reviews
  uid: 90516b6c-2ac7-4603-880b-80f1db84ed9e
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
  - {lastTransitionTime: '2027-01-04T17:27:22Z', lastUpdateTime: '2027-01-04T17:27:22Z', message: ReplicaSet "closed-dc66cc7d4" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:29Z', lastUpdateTime: '2027-01-04T17:27:29Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  observedGeneration: 2
  readyReplicas: 2
  replicas: 2
  terminatingReplicas: 0
  updatedReplicas: 2
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: f6048ba6-1f5d-4604-9a88-26f8c6da2cf0.0, deployment.kubernetes.io/revision: '1'}
  creationTimestamp: '2027-01-04T17:27:22Z'
  generation: 2
  labels: {app: open}
  name: open
  namespace: reviews
  uid: 05cd5c01-b779-4538-8510-f439426c57bc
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
  - {lastTransitionTime: '2027-01-04T17:27:22Z', lastUpdateTime: '2027-01-04T17:27:22Z', message: ReplicaSet "open-5d4687689b" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  - {lastTransitionTime: '2027-01-04T17:27:27Z', lastUpdateTime: '2027-01-04T17:27:27Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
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
  creationTimestamp: '2027-01-04T17:27:22Z'
  generation: 1
  labels: {app: pending}
  name: pending
  namespace: reviews
  uid: 1e9306ac-0f49-4763-98d3-acbc44cf2fc4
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
  - {lastTransitionTime: '2027-01-04T17:27:22Z', lastUpdateTime: '2027-01-04T17:27:22Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:22Z', lastUpdateTime: '2027-01-04T17:27:22Z', message: ReplicaSet "pending-6cd7f8ccf5" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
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
  creationTimestamp: '2027-01-04T17:27:23Z'
  generation: 1
  labels: {app: web}
  name: web
  namespace: reviews
  uid: 998b36e8-b541-4b2e-9b30-7b49c72b9ac9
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
  - {lastTransitionTime: '2027-01-04T17:27:23Z', lastUpdateTime: '2027-01-04T17:27:23Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:23Z', lastUpdateTime: '2027-01-04T17:27:23Z', message: ReplicaSet "web-68679955d6" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:27:25Z', generation: 3, name: closed, namespace: reviews, uid: 42661391-ce73-45c3-b1f8-c9cea87207c7}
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
    plan: sha256:795a64eededa0657f874b9730866672b50b07414dd233d43e2bae6f9c694328f
    signer: olga
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: BreakGlass
    ownRequest: true
    reason: It is down.
    reviewWithin: 72h
    signers: [olga]
  approvedAt: '2027-01-04T17:27:29.599992Z'
  attempts:
  - {finishedAt: '2027-01-04T17:27:30.727425Z', startedAt: '2027-01-04T17:27:29.613277Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:25.794963Z', message: Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:29.599992Z', message: 'Proposed and approved by olga alone: It is down.', observedGeneration: 2, reason: BreakGlass, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:29.669074Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:30.738366Z', message: closed is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:27:30.738366Z', message: closed is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:27:30.749208Z', message: 'ConfigMap countersign-system/countersign-knowledge-14, key 42661391-ce73-45c3-b1f8-c9cea87207c7', observedGeneration: 3, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:27:30.749208Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:27:30.739004Z', state: Skipped}
    review: {since: '2027-01-04T17:27:31.486945Z', state: Done}
  knowledge: {entry: 42661391-ce73-45c3-b1f8-c9cea87207c7, location: 'ConfigMap countersign-system/countersign-knowledge-14, key 42661391-ce73-45c3-b1f8-c9cea87207c7', store: configmap}
  message: closed is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:27:30.738366Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:795a64eededa0657f874b9730866672b50b07414dd233d43e2bae6f9c694328f
    plannedAt: '2027-01-04T17:27:25.794963Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/closed from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: closed, namespace: reviews, resourceVersion: '1495', uid: 90516b6c-2ac7-4603-880b-80f1db84ed9e}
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
    observedSince: '2027-01-04T17:27:29.712543Z'
    observedUntil: '2027-01-04T17:27:30.712543Z'
    podSpecs: {Deployment reviews/closed: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:29.646160Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:29.711610Z'}
    urlChecks: []
    writer: 0421456877fc4326
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1114
    health: Healthy
    message: closed is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: closed is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment reviews/closed: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment reviews/closed, ready: 2}
  review: {closedAt: '2027-01-04T17:27:31.482107Z', dueAt: '2027-01-07T17:27:30.738366Z', overdue: false, state: Objected}
  riskLevel: medium
  signed: alone
  target: Deployment/closed
  timeline:
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:25.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/closed from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-04T17:27:25.794963Z', title: Planned, type: plan}
  - actor: olga
    actorRole: signer
    description: 'Proposed and approved by olga alone: It is down.'
    signers: [olga]
    status: warning
    time: '2027-01-04T17:27:29.599992Z'
    title: Emergency approval
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/closed @ reviews, 1114 ms', status: success, time: '2027-01-04T17:27:30.738366Z', title: Executed, type: exec}
  - {actor: alice, actorRole: signer, description: 'Reviewed by alice: It could wait.', status: warning, time: '2027-01-04T17:27:31.486945Z', title: Objection in the review, type: record}
  uid: 42661391-ce73-45c3-b1f8-c9cea87207c7
  workloads:
  - baseline:
      at: '2027-01-04T17:27:29.626317Z'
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
    - {at: '2027-01-04T17:27:29.725369Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:27:24Z', generation: 2, name: open, namespace: reviews, uid: f6048ba6-1f5d-4604-9a88-26f8c6da2cf0}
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
    plan: sha256:97b2fb6b60080e9672ea3d607cdfbf4331ed427687da5997e1d32f8007648740
    signer: olga
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: BreakGlass
    ownRequest: true
    reason: It is down.
    reviewWithin: 72h
    signers: [olga]
  approvedAt: '2027-01-04T17:27:27.625484Z'
  attempts:
  - {finishedAt: '2027-01-04T17:27:28.753555Z', startedAt: '2027-01-04T17:27:27.637929Z'}
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:24.809893Z', message: Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:27.625484Z', message: 'Proposed and approved by olga alone: It is down.', observedGeneration: 2, reason: BreakGlass, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:27.685340Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:28.764092Z', message: open is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Done, status: 'True', type: Verified}
  - {lastTransitionTime: '2027-01-04T17:27:28.764092Z', message: open is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:27:28.775362Z', message: 'ConfigMap countersign-system/countersign-knowledge-07, key f6048ba6-1f5d-4604-9a88-26f8c6da2cf0', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  effects:
    knowledge: {since: '2027-01-04T17:27:28.775362Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:27:28.764714Z', state: Skipped}
    review: {since: '2027-01-04T17:27:28.764714Z', state: Pending}
  knowledge: {entry: f6048ba6-1f5d-4604-9a88-26f8c6da2cf0, location: 'ConfigMap countersign-system/countersign-knowledge-07, key f6048ba6-1f5d-4604-9a88-26f8c6da2cf0', store: configmap}
  message: open is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Scale
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:27:28.764092Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:97b2fb6b60080e9672ea3d607cdfbf4331ed427687da5997e1d32f8007648740
    plannedAt: '2027-01-04T17:27:24.809893Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/open from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: open, namespace: reviews, resourceVersion: '1497', uid: 05cd5c01-b779-4538-8510-f439426c57bc}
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
    observedSince: '2027-01-04T17:27:27.730713Z'
    observedUntil: '2027-01-04T17:27:28.730713Z'
    podSpecs: {Deployment reviews/open: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: 2 of 2 replicas are available, startedAt: '2027-01-04T17:27:27.662734Z', state: Succeeded, step: 0, updatedPods: 2, verified: true, verifyingSince: '2027-01-04T17:27:27.729169Z'}
    urlChecks: []
    writer: 15f5b3b5cfca28ea
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 1116
    health: Healthy
    message: open is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: open is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment reviews/open: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 2, name: Deployment reviews/open, ready: 2}
  review: {dueAt: '2027-01-07T17:27:28.764092Z', overdue: false, state: Open}
  riskLevel: medium
  signed: alone
  target: Deployment/open
  timeline:
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:24.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/open from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-04T17:27:24.809893Z', title: Planned, type: plan}
  - actor: olga
    actorRole: signer
    description: 'Proposed and approved by olga alone: It is down.'
    signers: [olga]
    status: warning
    time: '2027-01-04T17:27:27.625484Z'
    title: Emergency approval
    type: sign
  - {actor: countersign, actorRole: executor, description: 'Deployment/open @ reviews, 1116 ms', status: success, time: '2027-01-04T17:27:28.764092Z', title: Executed, type: exec}
  uid: f6048ba6-1f5d-4604-9a88-26f8c6da2cf0
  workloads:
  - baseline:
      at: '2027-01-04T17:27:27.652408Z'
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
    - {at: '2027-01-04T17:27:27.743966Z', ready: 2}
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:26Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:26Z'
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
    time: '2027-01-04T17:27:26Z'
  name: pending
  namespace: reviews
  uid: 1dd0ab95-a28a-4e3e-9d6b-f94935f06347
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
  - {lastTransitionTime: '2027-01-04T17:27:26.713250Z', message: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:26.713250Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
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
    digest: sha256:231fe3412f189d3ed5bec45ffc76b3e5d1977fd6a609cfe1ae89421122317a42
    plannedAt: '2027-01-04T17:27:26.713250Z'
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
      reachesNode: false
      risk: medium
      rollback: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Scale Deployment reviews/pending from 1 to 2 replicas
      target: {apiVersion: apps/v1, kind: Deployment, name: pending, namespace: reviews, resourceVersion: '1496', uid: 1e9306ac-0f49-4763-98d3-acbc44cf2fc4}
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
  - {actor: olga, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:26.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Scale Deployment reviews/pending from 1 to 2 replicas; rolls back on failure, status: success, time: '2027-01-04T17:27:26.713250Z', title: Planned, type: plan}
  uid: 1dd0ab95-a28a-4e3e-9d6b-f94935f06347
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv'}
  creationTimestamp: '2027-01-04T17:27:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: later
  uid: e6b86d2e-27b6-4643-a6d3-889abd0434cc
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: later
  uid: b7510f09-3b38-480b-b91a-ef32431d4ac1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: later}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:27:54Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: later
  uid: 25d0e9e5-8ecb-46b6-97b3-fb5930bc5fa9
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: later}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-approver-critical, namespace: later, uid: f385242b-46ac-4381-bc9b-33bab36d465e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-approver-high, namespace: later, uid: 7bc22ec7-3e45-4181-8c74-ca2df87635e7}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-approver-low, namespace: later, uid: 9f7df625-a155-4c6e-b1b1-e860cdbd8d8e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-approver-medium, namespace: later, uid: 3b7c54e7-08b9-40cc-b44e-91ba67b0bd7e}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-gitops-signer, namespace: later, uid: e54406be-80aa-4907-8e89-803e5f49723b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-proposer, namespace: later, uid: 5fcf3cd6-c954-4f5d-a293-59884576ff6c}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-countersign-viewer, namespace: later, uid: ab888513-7973-4e30-be83-f1a626e90a1f}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:27:53Z', name: test-users-view, namespace: later, uid: ebd54e65-5291-41bf-9ffc-e5adde342cb1}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: '4ca46550-4c6b-4b1e-99b6-ce025e5baef2.0,77bfcda0-d719-49ab-9ef3-f11ed5952dd6.0', deployment.kubernetes.io/revision: '3'}
  creationTimestamp: '2027-01-04T17:27:53Z'
  generation: 3
  labels: {app: web}
  name: web
  namespace: later
  uid: b6a9e479-9c92-445c-ab9c-2cc3d5ef0ffe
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
      - env:
        - {name: ATTEMPT, value: second}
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
  - {lastTransitionTime: '2027-01-04T17:27:53Z', lastUpdateTime: '2027-01-04T17:27:53Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:27:53Z', lastUpdateTime: '2027-01-04T17:27:57Z', message: ReplicaSet "web-78ff546665" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 3
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:55Z'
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
    time: '2027-01-04T17:27:55Z'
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
    time: '2027-01-04T17:27:55Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:01Z'
  name: first
  namespace: later
  uid: 77bfcda0-d719-49ab-9ef3-f11ed5952dd6
spec:
  cancelled: false
  dryRun: false
  observeFor: 14m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:52c388243f6d330a816eef4c8da4936c3a5378573b9bcf7ffa883e58db63053a
    signer: alice
  steps:
  - {action: kubectl set env deployment/web ATTEMPT=first}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:55.970046Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:55.247606Z', message: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:55.970046Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:56.048290Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:56.048290Z', message: Waiting until request second has ended., observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: The health of web is not known yet. The change was replaced by request second. This request stays open until second has ended, in case that is rolled back.
  missingSignatures: []
  operation: SetEnv
  outcome: {by: second, change: Overwritten, health: Progressing, observedAt: '2027-01-04T17:28:01.137544Z'}
  overwrittenSteps:
  - {at: '2027-01-04T17:28:01.125996Z', request: second, step: 0}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment later/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment later/web: 1 pod']
    digest: sha256:52c388243f6d330a816eef4c8da4936c3a5378573b9bcf7ffa883e58db63053a
    plannedAt: '2027-01-04T17:27:55.247606Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 840, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: later}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: later, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment later/web}
      allChanges: []
      changes:
      - {after: first, field: 'spec.template.spec.containers[main].env[ATTEMPT].value'}
      dangers: []
      deletes: []
      effect: sha256:1bb380ea2f9e0d06a586d1db191329b92271e3177087ae8df53567cfd4b6a9cb
      format: 5
      operation:
        setEnv:
          set: {ATTEMPT: first}
        target: {kind: Deployment, name: web, namespace: later}
        type: SetEnv
      pods: 1
      reachesNode: false
      risk: medium
      rollback: true
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Set ATTEMPT in all containers of Deployment later/web (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: later, resourceVersion: '2014', uid: b6a9e479-9c92-445c-ab9c-2cc3d5ef0ffe}
      undo:
        setEnv:
          container: main
          remove: [ATTEMPT]
        target: {kind: Deployment, name: web, namespace: later}
        type: SetEnv
    summary: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    laterRequests:
      ended: []
      running: [second]
      since: '2027-01-04T17:28:01.129953Z'
      steps: [0]
    observedSince: '2027-01-04T17:27:56.094780Z'
    podSpecs: {Deployment later/web: 4e066a2ca6c888a8}
    rollback: []
    steps:
    - {changed: true, leftToLaterRequest: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:27:56.015550Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:27:56.083018Z'}
    urlChecks: []
    writer: c4fb380d787d0c27
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:55.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure, status: success, time: '2027-01-04T17:27:55.247606Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:55.970046Z'
    title: Approved
    type: sign
  uid: 77bfcda0-d719-49ab-9ef3-f11ed5952dd6
  workloads:
  - baseline:
      at: '2027-01-04T17:27:56.000581Z'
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
    name: Deployment later/web
    ready: 1
    readyChanges: []
    starting: 0
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:27:56Z'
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
    time: '2027-01-04T17:27:57Z'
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
    time: '2027-01-04T17:27:56Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:27:57Z'
  name: second
  namespace: later
  uid: 4ca46550-4c6b-4b1e-99b6-ce025e5baef2
spec:
  cancelled: false
  dryRun: false
  observeFor: 14m
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  rollbackOnFailure: true
  serviceAccountName: countersign-executor
  signatures:
  - comment: Go ahead.
    decision: Approve
    groups: [sre]
    plan: sha256:77c79ded48f4d358f5f5fa0f2027350cffc82ffbc0d2d4ce8611cbb42e7cb9d3
    signer: alice
  steps:
  - {action: kubectl set env deployment/web ATTEMPT=second}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:27:57.541578Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:27:56.847572Z', message: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure, observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:27:57.541578Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:27:57.669476Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:27:57.669476Z', message: 'Observing until 2027-01-04T17:41:57Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  message: web is healthy so far. The change is in place. If it fails, it is rolled back. It is observed until 2027-01-04T17:41:57Z.
  missingSignatures: []
  operation: SetEnv
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:27:57.745782Z'}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment later/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment later/web: 1 pod']
    digest: sha256:77c79ded48f4d358f5f5fa0f2027350cffc82ffbc0d2d4ce8611cbb42e7cb9d3
    plannedAt: '2027-01-04T17:27:56.847572Z'
    revision: 1
    riskReasons: [pods may be replaced]
    safeguards: {observeSeconds: 840, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: later}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: later, uid: 00000000-0000-0000-0000-000000000005}
    - affects:
      - {how: Spec, name: Deployment later/web}
      allChanges: []
      changes:
      - {after: second, before: first, field: 'spec.template.spec.containers[main].env[ATTEMPT].value'}
      dangers: []
      deletes: []
      effect: sha256:6b7b6e8a3f4827ed3ca1f32c36de6982099bc2e99cf3bfa7d32896b1deab028b
      format: 5
      operation:
        setEnv:
          set: {ATTEMPT: second}
        target: {kind: Deployment, name: web, namespace: later}
        type: SetEnv
      pods: 1
      reachesNode: false
      risk: medium
      rollback: true
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Set ATTEMPT in all containers of Deployment later/web (1 pod)
      target: {apiVersion: apps/v1, executed: 77bfcda0-d719-49ab-9ef3-f11ed5952dd6.0, kind: Deployment, name: web, namespace: later, resourceVersion: '2053', uid: b6a9e479-9c92-445c-ab9c-2cc3d5ef0ffe}
      undo:
        setEnv:
          container: main
          set: {ATTEMPT: first}
        target: {kind: Deployment, name: web, namespace: later}
        type: SetEnv
    summary: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-04T17:27:57.727168Z'
    observedUntil: '2027-01-04T17:41:57.727168Z'
    podSpecs: {Deployment later/web: e6c20182a93bb5b8}
    rollback: []
    steps:
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:27:57.644689Z', state: Succeeded, step: 0, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:27:57.715004Z'}
    urlChecks: []
    writer: f079c964ca69e3d9
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:27:56.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Set ATTEMPT in all containers of Deployment later/web (1 pod); rolls back on failure, status: success, time: '2027-01-04T17:27:56.847572Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:27:57.541578Z'
    title: Approved
    type: sign
  uid: 4ca46550-4c6b-4b1e-99b6-ce025e5baef2
  workloads:
  - baseline:
      at: '2027-01-04T17:27:57.569389Z'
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
    name: Deployment later/web
    ready: 1
    readyChanges: []
    starting: 0
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-04T17:28:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: reports
  uid: 3e3e3565-76c9-4523-aa1f-5b8c6ad43c1a
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:03Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: reports
  uid: cac61ac5-3346-4e15-971b-978a2d01c4d1
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reports}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: reports
  uid: 7431ec34-71a5-4c54-9b02-e10548b7a86d
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reports}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:02Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: reports
  uid: aaacbf32-cf13-4807-b7e7-13a38aaa3101
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: reports}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-approver-critical, namespace: reports, uid: 61f77af6-aa75-45f0-a6b1-9d4150e70289}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-approver-high, namespace: reports, uid: 5902d04b-a766-46aa-b5a5-c4fed9fb2102}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-approver-low, namespace: reports, uid: 9034940b-4928-47a8-91fb-b3e87eecf8c4}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-approver-medium, namespace: reports, uid: 1a99d040-92bc-4b31-b80f-114a157bd848}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-gitops-signer, namespace: reports, uid: a274dd97-dea5-4083-8fac-93916843f2fc}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-proposer, namespace: reports, uid: 0b654970-9142-4609-9677-b5628ec07b98}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-countersign-viewer, namespace: reports, uid: ecadefad-9fbd-44a6-9eb8-4359dfd35513}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:01Z', name: test-users-view, namespace: reports, uid: 6a20a01c-6801-487b-848c-a152b95bc355}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-04T17:28:01Z'
  generation: 2
  labels: {app: ended}
  name: ended
  namespace: reports
  uid: 51e55163-2623-492a-a360-bbbab91b45eb
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: ended}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-04T17:28:05.102343Z'}
      labels: {app: ended}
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
  - {lastTransitionTime: '2027-01-04T17:28:01Z', lastUpdateTime: '2027-01-04T17:28:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:01Z', lastUpdateTime: '2027-01-04T17:28:05Z', message: ReplicaSet "ended-66d8896d5c" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {countersign.dev/executed: 1731ea87-1992-4df2-bded-fcb9ff8e92c7.1, deployment.kubernetes.io/revision: '2'}
  creationTimestamp: '2027-01-04T17:28:01Z'
  generation: 2
  labels: {app: observed}
  name: observed
  namespace: reports
  uid: efebf0b8-f092-4925-b8e3-5c0007698334
spec:
  progressDeadlineSeconds: 600
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app: observed}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}
    type: RollingUpdate
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/restartedAt: '2027-01-04T17:28:06.806551Z'}
      labels: {app: observed}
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
  - {lastTransitionTime: '2027-01-04T17:28:01Z', lastUpdateTime: '2027-01-04T17:28:01Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:01Z', lastUpdateTime: '2027-01-04T17:28:07Z', message: ReplicaSet "observed-7599565df8" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  annotations: {countersign.dev/executed: 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc.0}
  creationTimestamp: '2027-01-04T17:28:03Z'
  generation: 2
  name: ended
  namespace: reports
  uid: 8b93f5ac-a633-4e38-921a-b9b5341282a3
spec:
  maxReplicas: 3
  metrics:
  - resource:
      name: cpu
      target: {averageUtilization: 80, type: Utilization}
    type: Resource
  minReplicas: 1
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ended}
status:
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:03Z', message: the HPA controller was able to get the target's current scale, reason: SucceededGetScale, status: 'True', type: AbleToScale}
  - {lastTransitionTime: '2027-01-04T17:28:03Z', message: 'the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)', reason: FailedGetResourceMetric, status: 'False', type: ScalingActive}
  currentMetrics:
  - {type: ''}
  currentReplicas: 1
  desiredReplicas: 0
  observedGeneration: 2
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  annotations: {countersign.dev/executed: 1731ea87-1992-4df2-bded-fcb9ff8e92c7.0}
  creationTimestamp: '2027-01-04T17:28:05Z'
  generation: 2
  name: observed
  namespace: reports
  uid: 5ca3e69f-00cc-4900-a495-8fb7a5c94eb1
spec:
  maxReplicas: 3
  metrics:
  - resource:
      name: cpu
      target: {averageUtilization: 80, type: Utilization}
    type: Resource
  minReplicas: 1
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: observed}
status:
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:05Z', message: the HPA controller was able to get the target's current scale, reason: SucceededGetScale, status: 'True', type: AbleToScale}
  - {lastTransitionTime: '2027-01-04T17:28:05Z', message: 'the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)', reason: FailedGetResourceMetric, status: 'False', type: ScalingActive}
  currentMetrics:
  - {type: ''}
  currentReplicas: 1
  desiredReplicas: 0
  observedGeneration: 2
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:28:04Z', generation: 2, name: ended, namespace: reports, uid: 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc}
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
    plan: sha256:59a7bbe85946ee2cbe07da42a3269d7f0ba050e288fb9798017203544bb2cac7
    signer: alice
  steps:
  - {action: 'kubectl patch hpa/ended -p ''{"spec": {"maxReplicas": 3}}'''}
  - {action: kubectl rollout restart deployment/ended}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:28:05.102343Z'
  attempts:
  - {finishedAt: '2027-01-04T17:28:08.275141Z', startedAt: '2027-01-04T17:28:05.114362Z'}
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:04.343535Z', message: '2 steps: Patch HorizontalPodAutoscaler reports/ended: spec.maxReplicas; Restart Deployment reports/ended (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:05.102343Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:05.203056Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:28:08.286049Z', message: ended is healthy. The change is in place. Only readiness was checked., observedGeneration: 2, reason: Succeeded, status: 'True', type: Finished}
  - {lastTransitionTime: '2027-01-04T17:28:08.295921Z', message: 'ConfigMap countersign-system/countersign-knowledge-04, key 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc', observedGeneration: 2, reason: Recorded, status: 'True', type: Recorded}
  controllerReports:
  - {changedAt: '2027-01-04T17:28:05.270886Z', health: Healthy, message: Deployment ended has 1 of at least 1 pods ready, since: '2027-01-04T17:28:05.270886Z', step: 0}
  effects:
    knowledge: {since: '2027-01-04T17:28:08.295921Z', state: Done}
    playbook: {message: 'No incident is linked: spec.incident is not set, and the request mentions no INC-… ID.', since: '2027-01-04T17:28:08.286590Z', state: Skipped}
  knowledge: {entry: 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc, location: 'ConfigMap countersign-system/countersign-knowledge-04, key 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc', store: configmap}
  message: ended is healthy. The change is in place. Only readiness was checked.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:08.286049Z'}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment reports/ended, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      unknown: the effect of HorizontalPodAutoscaler reports/ended on pods and their traffic
      workloads: ['Deployment reports/ended: 1 pod']
    digest: sha256:59a7bbe85946ee2cbe07da42a3269d7f0ba050e288fb9798017203544bb2cac7
    plannedAt: '2027-01-04T17:28:04.343535Z'
    revision: 1
    riskReasons: [a HorizontalPodAutoscaler is changed]
    safeguards: {observeSeconds: 1, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: reports}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: reports, uid: 00000000-0000-0000-0000-000000000005}
    - affects: []
      allChanges: []
      changes:
      - {after: '3', before: '2', field: spec.maxReplicas}
      dangers: []
      deletes: []
      effect: sha256:ad679752053ab913d3ac0dd22d7ca2eea5de01c885c751795c7aad2cd52eba3e
      format: 5
      operation:
        patch: {patch: '{"spec": {"maxReplicas": 3}}', type: strategic}
        target: {kind: HorizontalPodAutoscaler, name: ended, namespace: reports}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: Its current replica count is 1.
      summary: 'Patch HorizontalPodAutoscaler reports/ended: spec.maxReplicas'
      target: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: ended, namespace: reports, resourceVersion: '2145', uid: 8b93f5ac-a633-4e38-921a-b9b5341282a3}
      undo:
        patch: {patch: '{"spec":{"maxReplicas":2}}', type: merge}
        target: {kind: HorizontalPodAutoscaler, name: ended, namespace: reports}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment reports/ended}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: ended, namespace: reports}
        type: RestartRollout
      pods: 1
      reachesNode: false
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment reports/ended (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: ended, namespace: reports, resourceVersion: '2135', uid: 51e55163-2623-492a-a360-bbbab91b45eb}
    summary: '2 steps: Patch HorizontalPodAutoscaler reports/ended: spec.maxReplicas; Restart Deployment reports/ended (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observation: 'Observed for 1s: Deployment reports/ended has 1 of 1 pods ready, and had 1 before the request.'
    observedSince: '2027-01-04T17:28:05.244247Z'
    observedUntil: '2027-01-04T17:28:06.244247Z'
    podSpecs: {Deployment reports/ended: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: its controller has seen the change, startedAt: '2027-01-04T17:28:05.146592Z', state: Succeeded, step: 0, verifyingSince: '2027-01-04T17:28:05.169538Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:28:05.189956Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:28:05.233973Z'}
    urlChecks: []
    writer: 760754b84038e16d
  requiredSignatures: 1
  result:
    change: Applied
    changed: true
    durationMilliseconds: 3161
    health: Healthy
    message: ended is healthy. The change is in place. Only readiness was checked.
    note: {needsAttention: false, state: ended is healthy. The change is in place. Only readiness was checked.}
    podSpecs: {Deployment reports/ended: 884a14fd2268fb6b}
    steps: []
    workloads:
    - {desired: 1, name: Deployment reports/ended, ready: 1}
  riskLevel: medium
  signed: 1/1
  target: HorizontalPodAutoscaler/ended, Deployment/ended
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:04.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch HorizontalPodAutoscaler reports/ended: spec.maxReplicas; Restart Deployment reports/ended (1 pod); rolls back on failure', status: success, time: '2027-01-04T17:28:04.343535Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:05.102343Z'
    title: Approved
    type: sign
  - {actor: countersign, actorRole: executor, description: 'HorizontalPodAutoscaler/ended, Deployment/ended @ reports, 3161 ms', status: success, time: '2027-01-04T17:28:08.286049Z', title: Executed, type: exec}
  uid: 0c59ea7c-43a6-4c99-8c58-2aadce79c3dc
  workloads:
  - baseline:
      at: '2027-01-04T17:28:05.137512Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 8fbeffbcb1834f55
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment reports/ended
    ready: 1
    readyChanges: []
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:06Z'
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
    time: '2027-01-04T17:28:06Z'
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
    time: '2027-01-04T17:28:06Z'
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:07Z'
  name: observed
  namespace: reports
  uid: 1731ea87-1992-4df2-bded-fcb9ff8e92c7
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
    plan: sha256:5e379bef12404d96e553c10905839a58594b87114a7c21eab65e94a91e5ffe01
    signer: alice
  steps:
  - {action: 'kubectl patch hpa/observed -p ''{"spec": {"maxReplicas": 3}}'''}
  - {action: kubectl rollout restart deployment/observed}
  verify: {enabled: true, timeout: 5m}
status:
  approval:
    mode: Signatures
    signers: [alice]
  approvedAt: '2027-01-04T17:28:06.806551Z'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:06.060954Z', message: '2 steps: Patch HorizontalPodAutoscaler reports/observed: spec.maxReplicas; Restart Deployment reports/observed (1 pod); rolls back on failure', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:06.806551Z', message: Approved by alice., observedGeneration: 2, reason: QuorumReached, status: 'True', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:06.998384Z', message: The change has been applied., observedGeneration: 2, reason: Applied, status: 'True', type: Executed}
  - {lastTransitionTime: '2027-01-04T17:28:06.998384Z', message: 'Observing until 2027-01-04T17:38:07Z.', observedGeneration: 2, reason: Observing, status: Unknown, type: Verified}
  controllerReports:
  - {changedAt: '2027-01-04T17:28:07.067006Z', health: Healthy, message: Deployment observed has 1 of at least 1 pods ready, since: '2027-01-04T17:28:07.067006Z', step: 0}
  message: observed is healthy so far. The change is in place. It is observed until 2027-01-04T17:38:07Z.
  missingSignatures: []
  operation: Steps
  outcome: {change: Applied, health: Healthy, observedAt: '2027-01-04T17:28:07.080512Z'}
  phase: Executing
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment reports/observed, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      unknown: the effect of HorizontalPodAutoscaler reports/observed on pods and their traffic
      workloads: ['Deployment reports/observed: 1 pod']
    digest: sha256:5e379bef12404d96e553c10905839a58594b87114a7c21eab65e94a91e5ffe01
    plannedAt: '2027-01-04T17:28:06.060954Z'
    revision: 1
    riskReasons: [a HorizontalPodAutoscaler is changed]
    safeguards: {observeSeconds: 600, rollback: true}
    steps:
    - operation:
        target: {kind: Deployment, name: requires-countersign-0.5.0, namespace: reports}
        type: RestartRollout
      summary: (No action. This step stops operators older than 0.5.0.)
      target: {apiVersion: apps/v1, kind: Deployment, name: requires-countersign-0.5.0, namespace: reports, uid: 00000000-0000-0000-0000-000000000005}
    - affects: []
      allChanges: []
      changes:
      - {after: '3', before: '2', field: spec.maxReplicas}
      dangers: []
      deletes: []
      effect: sha256:ad679752053ab913d3ac0dd22d7ca2eea5de01c885c751795c7aad2cd52eba3e
      format: 5
      operation:
        patch: {patch: '{"spec": {"maxReplicas": 3}}', type: strategic}
        target: {kind: HorizontalPodAutoscaler, name: observed, namespace: reports}
        type: Patch
      pods: 0
      risk: medium
      rollback: true
      serverWarnings: []
      state: Its current replica count is 1.
      summary: 'Patch HorizontalPodAutoscaler reports/observed: spec.maxReplicas'
      target: {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, name: observed, namespace: reports, resourceVersion: '2191', uid: 5ca3e69f-00cc-4900-a495-8fb7a5c94eb1}
      undo:
        patch: {patch: '{"spec":{"maxReplicas":2}}', type: merge}
        target: {kind: HorizontalPodAutoscaler, name: observed, namespace: reports}
        type: Patch
    - affects:
      - {how: Spec, name: Deployment reports/observed}
      allChanges: []
      changes:
      - {after: the time of the approval, field: 'spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt]'}
      dangers: []
      deletes: []
      effect: sha256:754742b7451fdc6230b21a1b8553b314cbd52b425008db8ec8730909d271e141
      format: 5
      operation:
        target: {kind: Deployment, name: observed, namespace: reports}
        type: RestartRollout
      pods: 1
      reachesNode: false
      risk: medium
      rollingUpdate: true
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Restart Deployment reports/observed (1 pod)
      target: {apiVersion: apps/v1, kind: Deployment, name: observed, namespace: reports, resourceVersion: '2136', uid: efebf0b8-f092-4925-b8e3-5c0007698334}
    summary: '2 steps: Patch HorizontalPodAutoscaler reports/observed: spec.maxReplicas; Restart Deployment reports/observed (1 pod); rolls back on failure'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  progress:
    checks: []
    observedSince: '2027-01-04T17:28:07.043492Z'
    observedUntil: '2027-01-04T17:38:07.043492Z'
    podSpecs: {Deployment reports/observed: 884a14fd2268fb6b}
    rollback: []
    steps:
    - {changed: true, message: its controller has seen the change, startedAt: '2027-01-04T17:28:06.916327Z', state: Succeeded, step: 0, verifyingSince: '2027-01-04T17:28:06.952082Z'}
    - {changed: true, message: 1 of 1 replicas are available, startedAt: '2027-01-04T17:28:06.981814Z', state: Succeeded, step: 1, updatedPods: 1, verified: true, verifyingSince: '2027-01-04T17:28:07.035720Z'}
    urlChecks: []
    writer: 40af1893c70022fc
  requiredSignatures: 1
  riskLevel: medium
  signed: 1/1
  target: HorizontalPodAutoscaler/observed, Deployment/observed
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:06.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: '2 steps: Patch HorizontalPodAutoscaler reports/observed: spec.maxReplicas; Restart Deployment reports/observed (1 pod); rolls back on failure', status: success, time: '2027-01-04T17:28:06.060954Z', title: Planned, type: plan}
  - actor: alice
    actorRole: signer
    description: Approved by alice.
    signers: [alice]
    status: success
    time: '2027-01-04T17:28:06.806551Z'
    title: Approved
    type: sign
  uid: 1731ea87-1992-4df2-bded-fcb9ff8e92c7
  workloads:
  - baseline:
      at: '2027-01-04T17:28:06.885548Z'
      desired: 1
      failingPods: []
      idleNeighbors: ''
      probes: 037eed98f2c8339c
      ready: 1
      starting: 0
      startupSeconds: 0
      stayUpSeconds: 0
    desired: 1
    interruptions: []
    name: Deployment reports/observed
    ready: 1
    readyChanges: []
    starting: 0
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations: {countersign.dev/operations: 'RestartRollout, Scale, SetEnv, Apply, DeleteResource, Label, Annotate, Patch, SetBounds'}
  creationTimestamp: '2027-01-04T17:28:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-executor
  namespace: pipeline
  uid: 62ed80b7-4e72-456b-b9c6-6a7294334042
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:09Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-objects
  namespace: pipeline
  uid: 25a5f0d4-66a5-487a-9e3a-333e38540acd
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-objects}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: pipeline}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-restart-and-scale
  namespace: pipeline
  uid: a9ef6528-56b3-4512-a6bb-6b2e25a45914
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-restart-and-scale}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: pipeline}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  creationTimestamp: '2027-01-04T17:28:08Z'
  labels: {app.kubernetes.io/component: executor, app.kubernetes.io/name: countersign}
  name: countersign-can-rollouts
  namespace: pipeline
  uid: 93aa6afe-9985-47a0-a718-654e86dc3630
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-can-rollouts}
subjects:
- {kind: ServiceAccount, name: countersign-executor, namespace: pipeline}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-approver-critical, namespace: pipeline, uid: ec44b913-eb99-44f8-9a20-3bd82cf9da05}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-critical}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-approver-high, namespace: pipeline, uid: aaad2552-ad85-4460-af8f-a56b17f977bf}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-high}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-approver-low, namespace: pipeline, uid: caf3a819-b5c1-42be-b055-00b632ffa023}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-low}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-approver-medium, namespace: pipeline, uid: dd00ff71-a31c-4574-a916-721d6df4b324}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-approver-medium}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: owners}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-gitops-signer, namespace: pipeline, uid: 07d94f95-9bf5-4cbd-9a0f-69da5a6df97a}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-gitops-signer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-proposer, namespace: pipeline, uid: c7107cd9-4add-499d-94bc-7db2fe1f1584}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-proposer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: sre-leads}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: gitops}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-countersign-viewer, namespace: pipeline, uid: 5977b63c-2ea8-4d3d-9c70-217a075b7a11}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: countersign-viewer}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: viewers}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {creationTimestamp: '2027-01-04T17:28:08Z', name: test-users-view, namespace: pipeline, uid: f1054dff-8034-43cf-82cc-9661b5533b5d}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {apiGroup: rbac.authorization.k8s.io, kind: Group, name: agents}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations: {deployment.kubernetes.io/revision: '2', kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web","namespace":"pipeline"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"example/web:1","name":"main"}],"terminationGracePeriodSeconds":0}}}}

      '}
  creationTimestamp: '2027-01-04T17:28:10Z'
  generation: 2
  labels: {app: web}
  name: web
  namespace: pipeline
  uid: 66e467a7-91ba-4873-b36e-2e394e4f6c6a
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
      - env:
        - {name: HOTFIX, value: 'on'}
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
  - {lastTransitionTime: '2027-01-04T17:28:10Z', lastUpdateTime: '2027-01-04T17:28:10Z', message: Deployment has minimum availability., reason: MinimumReplicasAvailable, status: 'True', type: Available}
  - {lastTransitionTime: '2027-01-04T17:28:10Z', lastUpdateTime: '2027-01-04T17:28:11Z', message: ReplicaSet "web-5b85c96949" has successfully progressed., reason: NewReplicaSetAvailable, status: 'True', type: Progressing}
  observedGeneration: 2
  readyReplicas: 1
  replicas: 1
  terminatingReplicas: 0
  updatedReplicas: 1
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:28:11Z', generateName: dry-run-, generation: 1, name: dry-run-7hfzn, namespace: pipeline, uid: e84dc869-f977-4820-b32d-fac42135942b}
spec:
  cancelled: false
  dryRun: true
  operation:
    apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:1"}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
    type: Apply
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:11.121998Z', message: Applying the manifest does not change Deployment pipeline/web, observedGeneration: 1, reason: NoChange, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:11.121998Z', message: Planned only (spec.dryRun); nothing was done., observedGeneration: 1, reason: DryRun, status: 'False', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:11.121998Z', message: Planned only (spec.dryRun); nothing was done., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  message: Planned only (spec.dryRun); nothing was done.
  operation: Apply
  outcome: {change: None}
  phase: Succeeded
  plan:
    blastRadius:
      affected: []
      allReplicas: false
      disruptionBudgets: []
      pods: 0
      services: []
      workloads: []
    digest: sha256:1af3ab48386f3b51c80fe0574b5d04713ccabc0d49fdf867e599d60cc84933f9
    plannedAt: '2027-01-04T17:28:11.121998Z'
    presentHealth: {health: Healthy, message: Deployment pipeline/web has 1 of 1 pods ready.}
    revision: 1
    riskReasons: [a Deployment is changed]
    steps:
    - affects: []
      allChanges: []
      changes: []
      dangers: []
      deletes: []
      effect: sha256:4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945
      format: 2
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:1"}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
        target: {kind: Deployment, name: web, namespace: pipeline}
        type: Apply
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: Applying the manifest does not change Deployment pipeline/web
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: pipeline, resourceVersion: '2294', uid: 66e467a7-91ba-4873-b36e-2e394e4f6c6a}
    summary: Applying the manifest does not change Deployment pipeline/web
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:11.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: Applying the manifest does not change Deployment pipeline/web, status: success, time: '2027-01-04T17:28:11.121998Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: executor, description: Planned only (spec.dryRun); nothing was done., status: success, time: '2027-01-04T17:28:11.121998Z', title: DryRun, type: decide}
  uid: e84dc869-f977-4820-b32d-fac42135942b
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata: {creationTimestamp: '2027-01-04T17:28:12Z', generateName: dry-run-, generation: 1, name: dry-run-jrxgz, namespace: pipeline, uid: e64c2841-0c9c-40fe-89b1-10ec12c3e139}
spec:
  cancelled: false
  dryRun: true
  operation:
    apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:2", "env": [{"name": "HOTFIX", "value": "on"}]}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
    type: Apply
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  completedOn: '2027-01-04'
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:12.339691Z', message: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:12.339691Z', message: Planned only (spec.dryRun); nothing was done., observedGeneration: 1, reason: DryRun, status: 'False', type: Approved}
  - {lastTransitionTime: '2027-01-04T17:28:12.339691Z', message: Planned only (spec.dryRun); nothing was done., observedGeneration: 1, reason: Succeeded, status: 'True', type: Finished}
  message: Planned only (spec.dryRun); nothing was done.
  operation: Apply
  outcome: {change: None}
  phase: Succeeded
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment pipeline/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment pipeline/web: 1 pod']
    digest: sha256:6f74a378e50c7ddad1daa69e9b8dd9a66f5d107375c2a40a01e3a23af588bb68
    plannedAt: '2027-01-04T17:28:12.339691Z'
    revision: 1
    riskReasons: [a Deployment is changed]
    steps:
    - affects:
      - {how: Spec, name: Deployment pipeline/web}
      allChanges: []
      changes:
      - {after: 'example/web:2', before: 'example/web:1', field: 'spec.template.spec.containers[main].image'}
      dangers: []
      deletes: []
      effect: sha256:ce096b0cee092f8a94746cfda81226517a5cd8ac78e7900ab3a2b61684feb027
      format: 2
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:2", "env": [{"name": "HOTFIX", "value": "on"}]}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
        target: {kind: Deployment, name: web, namespace: pipeline}
        type: Apply
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: pipeline, resourceVersion: '2330', uid: 66e467a7-91ba-4873-b36e-2e394e4f6c6a}
      undo:
        patch: {patch: '[{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"env"],"was":[{"name":"HOTFIX","value":"on"}]},{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"},{"op":"restore","path":["spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"}]', type: json}
        target: {kind: Deployment, name: web, namespace: pipeline}
        type: Patch
    summary: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:12.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)', status: success, time: '2027-01-04T17:28:12.339691Z', title: Planned, type: plan}
  - {actor: countersign, actorRole: executor, description: Planned only (spec.dryRun); nothing was done., status: success, time: '2027-01-04T17:28:12.339691Z', title: DryRun, type: decide}
  uid: e64c2841-0c9c-40fe-89b1-10ec12c3e139
---
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  creationTimestamp: '2027-01-04T17:28:12Z'
  generation: 1
  managedFields:
  - apiVersion: countersign.dev/v1alpha1
    fieldsType: FieldsV1
    fieldsV1:
      f:status: {}
    manager: countersign
    operation: Update
    subresource: status
    time: '2027-01-04T17:28:12Z'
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
            f:clientSide: {}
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
    manager: kubectl-countersign
    operation: Update
    time: '2027-01-04T17:28:12Z'
  name: release
  namespace: pipeline
  uid: 06657f14-003f-4f52-a07e-6a907b505b20
spec:
  cancelled: false
  dryRun: false
  operation:
    apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:2", "env": [{"name": "HOTFIX", "value": "on"}]}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
    type: Apply
  requestedBy: agent
  retry: {delay: 30s, limit: 2}
  serviceAccountName: countersign-executor
  verify: {enabled: true, timeout: 5m}
status:
  approvers:
    groups: [sre]
    names: sre
  conditions:
  - {lastTransitionTime: '2027-01-04T17:28:12.429976Z', message: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)', observedGeneration: 1, reason: Planned, status: 'True', type: Planned}
  - {lastTransitionTime: '2027-01-04T17:28:12.429976Z', message: Waiting for approval (0 of 1)., observedGeneration: 1, reason: SignaturesMissing, status: 'False', type: Approved}
  message: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod). Waiting for approval (0 of 1).'
  missingSignatures:
  - {count: 1, what: any approver}
  operation: Apply
  outcome: {change: None}
  phase: Pending
  plan:
    blastRadius:
      affected:
      - {allReplicas: false, name: Deployment pipeline/web, needsRestart: false, pods: 1}
      allReplicas: false
      disruptionBudgets: []
      pods: 1
      services: []
      workloads: ['Deployment pipeline/web: 1 pod']
    digest: sha256:6f74a378e50c7ddad1daa69e9b8dd9a66f5d107375c2a40a01e3a23af588bb68
    plannedAt: '2027-01-04T17:28:12.429976Z'
    revision: 1
    riskReasons: [a Deployment is changed]
    steps:
    - affects:
      - {how: Spec, name: Deployment pipeline/web}
      allChanges: []
      changes:
      - {after: 'example/web:2', before: 'example/web:1', field: 'spec.template.spec.containers[main].image'}
      dangers: []
      deletes: []
      effect: sha256:ce096b0cee092f8a94746cfda81226517a5cd8ac78e7900ab3a2b61684feb027
      format: 2
      operation:
        apply: {clientSide: true, forceConflicts: false, manifest: '{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "example/web:2", "env": [{"name": "HOTFIX", "value": "on"}]}], "terminationGracePeriodSeconds": 0}}, "replicas": 1}}'}
        target: {kind: Deployment, name: web, namespace: pipeline}
        type: Apply
      reachesNode: false
      serverWarnings: []
      state: 1 of 1 replicas are ready.
      summary: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)'
      target: {apiVersion: apps/v1, kind: Deployment, name: web, namespace: pipeline, resourceVersion: '2330', uid: 66e467a7-91ba-4873-b36e-2e394e4f6c6a}
      undo:
        patch: {patch: '[{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"env"],"was":[{"name":"HOTFIX","value":"on"}]},{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"},{"op":"restore","path":["spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"}]', type: json}
        target: {kind: Deployment, name: web, namespace: pipeline}
        type: Patch
    summary: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)'
    warnings: []
  policies:
  - {digest: 'sha256:1bbedcdb849147ef7648b476ee79e7d59e664d7ac6bee32e6a1f0f68d2d65110', name: default}
  requiredSignatures: 1
  riskLevel: medium
  signed: 0/1
  target: Deployment/web
  timeline:
  - {actor: agent, actorRole: requester, description: '', status: success, time: '2027-01-04T17:28:12.000000Z', title: Proposed, type: propose}
  - {actor: countersign, actorRole: planner, description: 'Apply Deployment pipeline/web: spec.template.spec.containers[main].image (1 pod)', status: success, time: '2027-01-04T17:28:12.429976Z', title: Planned, type: plan}
  uid: 06657f14-003f-4f52-a07e-6a907b505b20
  undo:
    patch: {patch: '[{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"env"],"was":[{"name":"HOTFIX","value":"on"}]},{"op":"restore","path":["metadata","annotations","kubectl.kubernetes.io/last-applied-configuration","spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"},{"op":"restore","path":["spec","template","spec","containers",{"name":"main"},"image"],"value":"example/web:1","was":"example/web:2"}]', type: json}
    target: {kind: Deployment, name: web, namespace: pipeline}
    type: Patch
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: c35ba2d9-f1b1-4cd5-b3d2-d7acd7876a01.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-04T17:28:47Z'
  generation: 1
  labels: {run: created}
  name: created-f6060
  namespace: tests
  uid: 2c676d6d-de87-475a-bbc5-b8802eaa494d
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-ns5xx, readOnly: true}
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
  - name: kube-api-access-ns5xx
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:28:47Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 229f25b9-f39f-4d7b-81f4-cd4526b0e0f7.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-04T17:28:56Z'
  generation: 2
  labels: {run: exited}
  name: exited-7173c
  namespace: tests
  uid: c4470579-29e7-41ac-95b5-37133d0ece7e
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6fsxj, readOnly: true}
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
  - name: kube-api-access-6fsxj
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:01Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:01Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:01Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:01Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/passes
    imageID: ''
    lastState: {}
    name: exited
    ready: false
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2027-01-04T17:29:01Z', startedAt: null}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Succeeded
  podIP: 10.244.0.81
  podIPs:
  - {ip: 10.244.0.81}
  qosClass: BestEffort
  startTime: '2027-01-04T17:29:01Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 1de4cf7c-fde3-4a5c-bd05-0ff53560b83b.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-04T17:29:10Z'
  generation: 2
  labels: {run: failing}
  name: failing-c219a
  namespace: tests
  uid: 88dfffcd-67f9-461e-a828-bc7da486dc6f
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-cz7mm, readOnly: true}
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
  - name: kube-api-access-cz7mm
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:15Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:15Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:15Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:15Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: failing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-04T17:29:15Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.85
  podIPs:
  - {ip: 10.244.0.85}
  qosClass: BestEffort
  startTime: '2027-01-04T17:29:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 844edb20-2f10-441f-a680-45b5c2ae8b3d.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-04T17:28:49Z'
  generation: 1
  labels: {run: gated}
  name: gated-01fd4
  namespace: tests
  uid: 68a47663-5b0d-4f02-b62d-83062d088d19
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-8w4v7, readOnly: true}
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
  - name: kube-api-access-8w4v7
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:28:49Z', message: Scheduling is blocked due to non-empty scheduling gates, reason: SchedulingGated, status: 'False', type: PodScheduled}
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {countersign.dev/executed: 128533f1-90b5-4d3f-9d4d-576b25b6282c.1, countersign.dev/test: 'true'}
  creationTimestamp: '2027-01-04T17:29:03Z'
  generation: 2
  labels: {run: passing}
  name: passing-71e07
  namespace: tests
  uid: 31315794-837c-4214-8b9b-a57ddb52d1ca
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
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-gtj4f, readOnly: true}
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
  - name: kube-api-access-gtj4f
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
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:08Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:08Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:08Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2027-01-04T17:29:08Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: example/runs
    imageID: ''
    lastState: {}
    name: passing
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2027-01-04T17:29:08Z'}
  hostIP: 127.0.0.1
  hostIPs:
  - {ip: 127.0.0.1}
  phase: Running
  podIP: 10.244.0.83
  podIPs:
  - {ip: 10.244.0.83}
  qosClass: BestEffort
  startTime: '2027-01-04T17:29:08Z'
